import { z } from 'zod';
import type {
  Node,
  PlacementDecision,
  ReplicationStep,
  Template,
} from '../../../../prisma/generated/sqlite/client.ts';
import {
  NodeState,
  PlacementDecisionStatus,
  StepPhase,
  TemplateState,
} from '../../../../prisma/generated/sqlite/enums.ts';
import {
  computePlacementStatus,
  hasPlacements,
  isPlacementNode,
  noGuestsVisibleCode,
  selectDecision,
  selectLatestStep,
  selectPlacementState,
  selectReplica,
  type PlacementStatus,
} from '../../../features/replication/index.ts';
import { encodeColumns } from '../../../store/sql/json-codec.ts';
import type { RowRef } from '../../../store/sql/row-ref.ts';
import { all, join, sql, type Sql } from '../../../store/sql/sql.ts';
import type { SubqueryRead } from '../descriptors.ts';

/** The replication status of an original on one node. */
export interface Placement {
  readonly node: string;
  readonly status: PlacementStatus;
  /** Whether the original template is on this node. */
  readonly original: boolean;
  /** VMID of the template that exists or is being created on the node. */
  readonly vmid: number | null;
  /** Database ID of the original or replica on the node, if any. */
  readonly templateId: number | null;
  /** Database ID of the latest copy step. Null unless that step is pending, running or failed. */
  readonly stepId: number | null;
  readonly reasonCode: string | null;
  readonly reason: string | null;
}

export type PlacementNode = Pick<Node, 'name' | 'state' | 'lastErrorCode' | 'lastErrorMessage'>;

/** The database records that determine the replication status of a template on one node. */
export interface PlacementRecords {
  /** The original or replica on the node, if any. */
  readonly guest: Pick<Template, 'id' | 'vmid' | 'state' | 'isReplica'> | null;
  /** The latest step that copies the original to the node, if any. */
  readonly step: Pick<ReplicationStep, 'id' | 'phase' | 'vmid' | 'errorCode' | 'errorMessage'> | null;
  /** Why the node has no up-to-date replica, if the latest plan recorded a reason. */
  readonly verdict: Pick<PlacementDecision, 'status' | 'reasonCode' | 'reason'> | null;
}

/** Computes the replication status of an original template on one node, and the reason for that status. */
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

/** Statuses in which a placement is in its desired state, so earlier failures no longer matter. */
const settledStatuses: ReadonlySet<PlacementStatus> = new Set(['PRESENT', 'SHARED', 'EXCLUDED']);

type Reason = Pick<Placement, 'reasonCode' | 'reason'>;

function findReason(
  status: PlacementStatus,
  node: PlacementNode,
  { step, verdict }: Pick<PlacementRecords, 'step' | 'verdict'>,
): Reason {
  const planned = { reasonCode: verdict?.reasonCode ?? null, reason: verdict?.reason ?? null };
  const stepError = { reasonCode: step?.errorCode ?? null, reason: step?.errorMessage ?? null };
  switch (status) {
    case 'UNKNOWN':
      return explainNode(node);
    case 'BLOCKED':
      return node.state === 'ONLINE' ? planned : explainNode(node);
    case 'WAITING':
    case 'IN_PROGRESS':
      return stepError;
    case 'FAILED':
      return step ? { ...stepError, reasonCode: stepError.reasonCode ?? 'STEP_FAILED' } : planned;
    case 'OUTDATED':
      return verdict ? planned : stepError;
    case 'EXCLUDED':
    case 'SHARED':
      return planned;
    default:
      return { reasonCode: null, reason: null };
  }
}

/**
 * Error codes that reliably explain why a node's state is unknown. Other codes may be stale, because node
 * errors are not cleared while a cluster is unreachable.
 */
const currentNodeErrorCodes: ReadonlySet<string> = new Set(['NODE_UNKNOWN', noGuestsVisibleCode]);

function explainNode({ name, state, lastErrorCode, lastErrorMessage }: PlacementNode): Reason {
  if (state === 'OFFLINE') return { reasonCode: 'NODE_OFFLINE', reason: `Node ${name} is offline` };
  if (lastErrorCode !== null && currentNodeErrorCodes.has(lastErrorCode))
    return { reasonCode: lastErrorCode, reason: lastErrorMessage };
  const reason = `The state of node ${name} is unknown because the last scan did not reach it`;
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
  .tuple([z.enum(PlacementDecisionStatus), z.string(), z.string()])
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
 * Reads the placements of an original on every node of its cluster, sorted by node name. An orphaned replica
 * has one placement, on its own node. Other replicas have none.
 */
export const placements: SubqueryRead<Placement[]> = {
  kind: 'subquery',
  write: (template) =>
    writeList([writeGuest(template), encodeColumns(template, ['node']), writePlacements(template)]),
  finish: (json) => {
    const [template, [ownNode], rows] = resultSchema.parse(json);
    if (template.state === 'ORPHANED') return ownNode === null ? [] : [toOrphanPlacement(template, ownNode)];
    return rows.map(([node, replica, step, verdict]) => {
      const original = node.name === ownNode ? { ...template, isReplica: false } : null;
      const guest = original ?? (replica && { ...replica, isReplica: true });
      return computePlacement(node, { guest, step, verdict });
    });
  },
};

function toOrphanPlacement({ id, vmid }: { id: number; vmid: number }, node: string): Placement {
  const defaults = { original: false, stepId: null, reasonCode: null, reason: null };
  return { node, status: 'ORPHANED', vmid, templateId: id, ...defaults };
}

function writeGuest(row: RowRef): Sql {
  return encodeColumns(row, ['id', 'vmid'], [selectPlacementState(row)]);
}

function writePlacements(original: RowRef): Sql {
  const node = original.sibling('Node');
  const placement = { original, node };
  const facts = writeList([
    encodeColumns(node, ['name', 'state', 'lastErrorCode', 'lastErrorMessage']),
    orNull(selectReplica(placement, writeGuest)),
    orNull(
      selectLatestStep(placement, (step) =>
        encodeColumns(step, ['id', 'phase', 'vmid', 'errorCode', 'errorMessage']),
      ),
    ),
    orNull(
      selectDecision(placement, (verdict) => encodeColumns(verdict, ['status', 'reasonCode', 'reason'])),
    ),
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
