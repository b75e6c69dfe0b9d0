import { z } from 'zod';
import type {
  Node,
  PlanVerdict,
  ReplicationStep,
  Template,
} from '../../../../prisma/generated/sqlite/client.ts';
import {
  NodeState,
  PlanVerdictStatus,
  StepPhase,
  TemplateState,
} from '../../../../prisma/generated/sqlite/enums.ts';
import {
  computePlacementStatus,
  formerMemberCode,
  hasPlacements,
  isPlacementNode,
  noGuestsVisibleCode,
  selectDecision,
  selectLatestStep,
  selectReplica,
  type PlacementStatus,
} from '../../../features/replication/index.ts';
import { encodeColumns } from '../../../store/sql/json-codec.ts';
import type { RowRef } from '../../../store/sql/row-ref.ts';
import { all, join, sql, type Sql } from '../../../store/sql/sql.ts';
import type { SubqueryRead } from '../descriptors.ts';

/** What is the case for an original on one node. */
export interface Placement {
  readonly node: string;
  readonly status: PlacementStatus;
  /** The original itself is there. */
  readonly original: boolean;
  /** Of the guest that is there, else of the one that is being made. */
  readonly vmid: number | null;
  /** Row of the original or replica that is there; null when none is. */
  readonly templateId: number | null;
  /** Row of the last step that waits, is under way or failed; null when there is none. */
  readonly stepId: number | null;
  readonly reasonCode: string | null;
  readonly reason: string | null;
}

export type PlacementNode = Pick<Node, 'name' | 'state' | 'lastErrorCode' | 'lastErrorMessage'>;

/** What the store knows of an original on a node. */
export interface PlacementRecords {
  /** The original or replica that is there; null when none is. */
  readonly guest: Pick<Template, 'id' | 'vmid' | 'state' | 'isReplica'> | null;
  /** The last step that copies the original there; null when there was none. */
  readonly step: Pick<ReplicationStep, 'id' | 'phase' | 'vmid' | 'errorCode' | 'errorMessage'> | null;
  /** What the last plan says where no current replica is; null where it knows of no reason. */
  readonly verdict: Pick<PlanVerdict, 'status' | 'reasonCode' | 'reason'> | null;
}

/** Works out what is the case for an original on one node of its cluster. */
export function computePlacement(
  node: PlacementNode,
  { guest, step: last, verdict }: PlacementRecords,
): Placement {
  const step = last?.phase === 'DONE' || last?.phase === 'CANCELLED' ? null : last;
  const status = computePlacementStatus({
    nodeState: node.state,
    nodeErrorCode: node.lastErrorCode,
    guest: guest?.state ?? null,
    phase: step?.phase ?? null,
    verdict: verdict?.status ?? null,
    verdictCode: verdict?.reasonCode ?? null,
  });
  return {
    node: node.name,
    status,
    original: guest?.isReplica === false,
    vmid: guest?.vmid ?? step?.vmid ?? null,
    templateId: guest?.id ?? null,
    stepId: step?.phase === 'FAILED' && settledStatuses.has(status) ? null : (step?.id ?? null),
    ...findReason(status, node, { step, verdict }),
  };
}

/** Where it is as it should be, nobody asks what failed before. */
const settledStatuses: ReadonlySet<PlacementStatus> = new Set(['PRESENT', 'SHARED', 'NOT_WANTED']);

type Reason = Pick<Placement, 'reasonCode' | 'reason'>;

function findReason(
  status: PlacementStatus,
  node: PlacementNode,
  { step, verdict }: Pick<PlacementRecords, 'step' | 'verdict'>,
): Reason {
  const planned = { reasonCode: verdict?.reasonCode ?? null, reason: verdict?.reason ?? null };
  const tried = { reasonCode: step?.errorCode ?? null, reason: step?.errorMessage ?? null };
  switch (status) {
    case 'UNKNOWN':
      return explainNode(node);
    case 'NOT_POSSIBLE':
      return node.state === 'ONLINE' ? planned : explainNode(node);
    case 'WAITING':
    case 'BEING_MADE':
      return tried;
    case 'FAILED':
      return step ? { ...tried, reasonCode: tried.reasonCode ?? 'STEP_FAILED' } : planned;
    case 'OUTDATED':
      return verdict ? planned : tried;
    case 'NOT_WANTED':
    case 'SHARED':
      return planned;
    default:
      return { reasonCode: null, reason: null };
  }
}

/** Other errors of a node are of a time when more was known of it: of a cluster that is not reached they stay. */
const currentNodeErrorCodes: ReadonlySet<string> = new Set([
  'NODE_UNKNOWN',
  formerMemberCode,
  noGuestsVisibleCode,
]);

function explainNode({ name, state, lastErrorCode, lastErrorMessage }: PlacementNode): Reason {
  if (state === 'OFFLINE') return { reasonCode: 'NODE_OFFLINE', reason: `the node ${name} is offline` };
  if (lastErrorCode !== null && currentNodeErrorCodes.has(lastErrorCode))
    return { reasonCode: lastErrorCode, reason: lastErrorMessage };
  const reason = `nobody knows how the node ${name} is: the last scan did not see it`;
  return { reasonCode: 'NODE_UNKNOWN', reason };
}

const text = z.string().nullable();
const guestSchema = z
  .tuple([z.int(), z.int(), z.enum(TemplateState)])
  .transform(([id, vmid, state]) => ({ id, vmid, state }));
const stepSchema = z
  .tuple([z.int(), z.enum(StepPhase), z.int().nullable(), text, text])
  .transform(([id, phase, vmid, errorCode, errorMessage]) => ({ id, phase, vmid, errorCode, errorMessage }));
const decisionSchema = z
  .tuple([z.enum(PlanVerdictStatus), z.string(), z.string()])
  .transform(([status, reasonCode, reason]) => ({ status, reasonCode, reason }));
const nodeSchema = z
  .tuple([z.string(), z.enum(NodeState), text, text])
  .transform(([name, state, lastErrorCode, lastErrorMessage]) => ({
    name,
    state,
    lastErrorCode,
    lastErrorMessage,
  }));
const placementSchema = z.tuple([
  nodeSchema,
  guestSchema.nullable(),
  stepSchema.nullable(),
  decisionSchema.nullable(),
]);
const resultSchema = z.tuple([guestSchema, z.tuple([text]), z.array(placementSchema)]);

/**
 * What is the case for an original on every node of its cluster, by name. A replica whose original is gone has one
 * placement, where it is; others have none of their own.
 */
export const placements: SubqueryRead<Placement[]> = {
  kind: 'subquery',
  write: (template) =>
    writeList([writeGuest(template), encodeColumns(template, ['node']), writePlacements(template)]),
  finish: (gathered) => {
    const [template, [home], places] = resultSchema.parse(gathered);
    if (template.state === 'ORPHANED') return home === null ? [] : [toOrphanPlacement(template, home)];
    return places.map(([node, replica, step, verdict]) => {
      const there = node.name === home ? { ...template, isReplica: false } : null;
      const guest = there ?? (replica && { ...replica, isReplica: true });
      return computePlacement(node, { guest, step, verdict });
    });
  },
};

function toOrphanPlacement({ id, vmid }: { id: number; vmid: number }, node: string): Placement {
  const nothing = { original: false, stepId: null, reasonCode: null, reason: null };
  return { node, status: 'ORPHANED', vmid, templateId: id, ...nothing };
}

function writeGuest(row: RowRef): Sql {
  return encodeColumns(row, ['id', 'vmid', 'state']);
}

function writePlacements(original: RowRef): Sql {
  const node = original.sibling('Node');
  const place = { original, node };
  const facts = writeList([
    encodeColumns(node, ['name', 'state', 'lastErrorCode', 'lastErrorMessage']),
    orNull(selectReplica(place, writeGuest)),
    orNull(
      selectLatestStep(place, (step) =>
        encodeColumns(step, ['id', 'phase', 'vmid', 'errorCode', 'errorMessage']),
      ),
    ),
    orNull(selectDecision(place, (verdict) => encodeColumns(verdict, ['status', 'reasonCode', 'reason']))),
  ]);
  return sql`(SELECT concat('[', string_agg(facts, ','), ']') FROM (
    SELECT ${facts} AS facts FROM ${node.from}
    WHERE ${all([hasPlacements(original), isPlacementNode(node, original)])} ORDER BY ${node.column('name')}) AS places)`;
}

function writeList(facts: readonly Sql[]): Sql {
  return sql`concat('[', ${join([...facts], `, ',', `)}, ']')`;
}

function orNull(select: Sql): Sql {
  return sql`coalesce(${select}, 'null')`;
}
