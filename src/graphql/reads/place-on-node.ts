import type {
  Node,
  PlanVerdict,
  ReplicationStep,
  Template,
} from '../../../prisma/generated/sqlite/client.ts';
import {
  blindCode,
  formerMemberCode,
  judgePlacement,
  type PlacementStatus,
} from '../../features/replication/places/judge-placement.ts';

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

export type PlacedNode = Pick<Node, 'name' | 'state' | 'lastErrorCode' | 'lastErrorMessage'>;

/** What the store knows of an original on a node. */
export interface KnownOfPlace {
  /** The original or replica that is there; null when none is. */
  readonly guest: Pick<Template, 'id' | 'vmid' | 'state' | 'isReplica'> | null;
  /** The last step that copies the original there; null when there was none. */
  readonly step: Pick<ReplicationStep, 'id' | 'phase' | 'vmid' | 'errorCode' | 'errorMessage'> | null;
  /** What the last plan says where no current replica is; null where it knows of no reason. */
  readonly verdict: Pick<PlanVerdict, 'status' | 'reasonCode' | 'reason'> | null;
}

/** Works out what is the case for an original on one node of its cluster. */
export function placeOnNode(node: PlacedNode, { guest, step: last, verdict }: KnownOfPlace): Placement {
  const step = last?.phase === 'DONE' || last?.phase === 'CANCELLED' ? null : last;
  const status = judgePlacement({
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
    stepId: step?.phase === 'FAILED' && settled.has(status) ? null : (step?.id ?? null),
    ...findReason(status, node, { step, verdict }),
  };
}

/** Where it is as it should be, nobody asks what failed before. */
const settled: ReadonlySet<PlacementStatus> = new Set(['PRESENT', 'SHARED', 'NOT_WANTED']);

type Reason = Pick<Placement, 'reasonCode' | 'reason'>;

function findReason(
  status: PlacementStatus,
  node: PlacedNode,
  { step, verdict }: Pick<KnownOfPlace, 'step' | 'verdict'>,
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
const saysOfNow: ReadonlySet<string> = new Set(['NODE_UNKNOWN', formerMemberCode, blindCode]);

function explainNode({ name, state, lastErrorCode, lastErrorMessage }: PlacedNode): Reason {
  if (state === 'OFFLINE') return { reasonCode: 'NODE_OFFLINE', reason: `the node ${name} is offline` };
  if (lastErrorCode !== null && saysOfNow.has(lastErrorCode))
    return { reasonCode: lastErrorCode, reason: lastErrorMessage };
  const reason = `nobody knows how the node ${name} is: the last scan did not see it`;
  return { reasonCode: 'NODE_UNKNOWN', reason };
}
