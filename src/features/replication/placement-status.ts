import type {
  Node,
  PlacementDecision,
  ReplicationStep,
  Template,
} from '../../../prisma/generated/sqlite/client.ts';
import type {
  Integrity,
  NodeState,
  PlacementDecisionStatus,
  StepPhase,
  TemplateState,
} from '../../../prisma/generated/sqlite/enums.ts';
import { findCloneRefusal } from '../../inventory/cloneable.ts';

/** The replication status of one original on one node. */
export type PlacementStatus =
  | 'PRESENT'
  | 'SHARED'
  | 'WAITING'
  | 'IN_PROGRESS'
  | 'MISSING'
  | 'OUTDATED'
  | 'FAILED'
  | 'BLOCKED'
  | 'EXCLUDED'
  | 'UNKNOWN'
  | 'ORPHANED';

export interface PlacementFacts {
  readonly nodeState: NodeState;
  /** The reason the last scan could not read the node or its guests. */
  readonly nodeErrorCode: string | null;
  /** The last observed state of the original or replica on the node, if any. */
  readonly guest: TemplateState | null;
  /** The phase of the most recent step for this template and node, if any. */
  readonly phase: StepPhase | null;
  /** The status that the most recent plan recorded to explain why the replica is missing, if any. */
  readonly decision: PlacementDecisionStatus | null;
  readonly decisionCode: string | null;
}

/** The error code recorded for a node if Proxmox listed no guests during the scan. */
const noGuestsVisibleCode = 'NO_GUESTS_VISIBLE';

/** Computes a placement's status. Observed guests and active steps take precedence over the last plan. */
export function computePlacementStatus(facts: PlacementFacts): PlacementStatus {
  const { guest, phase, decision, nodeState } = facts;
  const isObserved = nodeState !== 'UNKNOWN' && facts.nodeErrorCode !== noGuestsVisibleCode;
  if (guest !== null && guest !== 'OUTDATED') return isObserved ? 'PRESENT' : 'UNKNOWN';
  if (phase === 'PLANNED') return 'WAITING';
  if (phase !== null && !finishedPhases.has(phase)) return 'IN_PROGRESS';
  if (guest === 'OUTDATED') return isObserved ? 'OUTDATED' : 'UNKNOWN';
  if (!isObserved) return 'UNKNOWN';
  if (decision === 'EXCLUDED' || decision === 'SHARED') {
    // The failure of an on-demand copy is more informative than the exclusion.
    return phase === 'FAILED' && facts.decisionCode === 'ON_DEMAND' ? 'FAILED' : decision;
  }
  if (nodeState === 'OFFLINE' || decision === 'BLOCKED') return 'BLOCKED';
  return phase === 'FAILED' || decision === 'FAILED' ? 'FAILED' : 'MISSING';
}

const finishedPhases: ReadonlySet<StepPhase> = new Set(['DONE', 'FAILED', 'CANCELLED']);

/** The replication status of an original on one node. */
export interface Placement {
  readonly node: string;
  readonly status: PlacementStatus;
  /** Whether the node is online and a lookup for it returns the template. */
  readonly cloneable: boolean;
  /** Whether the node should be able to clone the template. */
  readonly required: boolean;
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

type PlacementGuest = Pick<Template, 'id' | 'vmid' | 'state' | 'integrity' | 'isReplica'>;

/** The database records that determine the replication status of a template on one node. */
export interface PlacementRecords {
  readonly source: {
    readonly isRevoked: boolean;
    /** False if the original is withheld on purpose, because it is revoked, unverified or untrusted. */
    readonly isOffered: boolean;
    /** Whether other nodes can clone the original through shared storage. */
    readonly isShared: boolean;
  };
  /** The original or replica on the node, if any. */
  readonly guest: PlacementGuest | null;
  /** The latest step that copies the original to the node, if any. */
  readonly step: Pick<ReplicationStep, 'id' | 'phase' | 'vmid' | 'errorCode' | 'errorMessage'> | null;
  /** Why the node has no up-to-date replica, if the latest plan recorded a reason. */
  readonly decision: Pick<PlacementDecision, 'status' | 'reasonCode' | 'reason'> | null;
}

/** Computes the replication status of an original template on one node, and the reason for that status. */
export function computePlacement(
  node: PlacementNode,
  { source, guest, step: last, decision }: PlacementRecords,
): Placement {
  const step = last?.phase === 'DONE' || last?.phase === 'CANCELLED' ? null : last;
  const status = computePlacementStatus({
    nodeState: node.state,
    nodeErrorCode: node.lastErrorCode,
    guest: guest && toPlacementState(guest),
    phase: step?.phase ?? null,
    decision: decision?.status ?? null,
    decisionCode: decision?.reasonCode ?? null,
  });
  const isLocal = guest !== null && !findCloneRefusal({ ...guest, isRevoked: source.isRevoked });
  const isServed = isLocal || (decision?.status === 'SHARED' && source.isShared);
  return {
    node: node.name,
    status,
    cloneable: isServed && node.state === 'ONLINE' && status !== 'UNKNOWN',
    required: source.isOffered && status !== 'EXCLUDED',
    original: guest?.isReplica === false,
    vmid: guest?.vmid ?? step?.vmid ?? null,
    templateId: guest?.id ?? null,
    stepId: step?.phase === 'FAILED' && settledStatuses.has(status) ? null : (step?.id ?? null),
    ...findReason(status, node, { step, decision }),
  };
}

const differentFromOriginal: ReadonlySet<Integrity> = new Set(['DRIFTED', 'MODIFIED', 'DISK_MISSING']);

/** Returns a template's state. A replica that differs from its original counts as OUTDATED. */
function toPlacementState({ isReplica, state, integrity }: PlacementGuest): TemplateState {
  return isReplica && state === 'PRESENT' && differentFromOriginal.has(integrity) ? 'OUTDATED' : state;
}

/** Statuses in which a placement is in its desired state, so earlier failures no longer matter. */
const settledStatuses: ReadonlySet<PlacementStatus> = new Set(['PRESENT', 'SHARED', 'EXCLUDED']);

type ReasonColumns = Pick<Placement, 'reasonCode' | 'reason'>;

function findReason(
  status: PlacementStatus,
  node: PlacementNode,
  { step, decision }: Pick<PlacementRecords, 'step' | 'decision'>,
): ReasonColumns {
  const planned = { reasonCode: decision?.reasonCode ?? null, reason: decision?.reason ?? null };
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
      return decision ? planned : stepError;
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

function explainNode({ name, state, lastErrorCode, lastErrorMessage }: PlacementNode): ReasonColumns {
  if (state === 'OFFLINE') return { reasonCode: 'NODE_OFFLINE', reason: `Node ${name} is offline` };
  if (lastErrorCode !== null && currentNodeErrorCodes.has(lastErrorCode))
    return { reasonCode: lastErrorCode, reason: lastErrorMessage };
  const reason = `The state of node ${name} is unknown because the last scan did not reach it`;
  return { reasonCode: 'NODE_UNKNOWN', reason };
}
