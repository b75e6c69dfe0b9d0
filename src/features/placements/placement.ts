/**
 * Decides the status of a placement, which is one original on one node. The first rule that applies wins:
 *
 * 1. The node has the original or an up-to-date replica: PRESENT, or UNKNOWN if the last scan did not see the node.
 *    A link copy that is behind its source is OUTDATED.
 * 2. A run has an unfinished step for the copy: WAITING or IN_PROGRESS.
 * 3. The last scan did not see the node: UNKNOWN.
 * 4. The node needs no replica: SHARED or EXCLUDED.
 * 5. The node is offline: BLOCKED.
 * 6. The last copy failed, or something prevents the next one: FAILED or BLOCKED.
 * 7. Otherwise: MISSING.
 *
 * Two adjustments follow. If the node has a replica that must not be cloned, rules 4 to 7 keep their reason, but the
 * status is OUTDATED. If the server is going to start the copy or update by itself, it is WAITING (see `findDueWork`).
 * A task that locks the original only delays the copy, so rule 6 does not count it (see `waitsForTask`).
 *
 * The exported functions at the end interpret a placement for readiness, problems and automatic runs.
 */
import type { Integrity } from '../../../prisma/types.ts';
import { parseProblemCode, type ProblemCode } from '../../domain/problem-codes.ts';
import { parseCause, type Cause, type Reason } from '../../domain/reason.ts';
import { nameState } from '../../domain/state-names.ts';
import {
  findCloneBlocker,
  findUnusableReason,
  type Availability,
  type CloneBlocker,
  type TemplateLocation,
} from '../../inventory/cloneable.ts';
import { isMisplaced } from '../../inventory/exposure.ts';
import { waitsForTask, type Blocker } from './blockers.ts';
import type { DueWork } from './due-work.ts';
import type { ReplicationPolicy } from './policy/policy.ts';
import { isEdited, isUpToDate, needsNewCopy, permitsReplacement } from './replica-classes.ts';
import { describeModifiedCopy, outdatedKept, type Requirement } from './requirements.ts';
import { describeFailure, formatTime, type FailedAttempt } from './retries.ts';
import type { SnapshotNode, SnapshotTemplate } from './snapshot.ts';
import type { SnapshotStep } from './steps.ts';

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
  // Only for a replica without an original: see `placement-lists.ts`.
  | 'ORPHANED';

interface StatusWithReason {
  readonly status: PlacementStatus;
  readonly reasonCode: ProblemCode | null;
  readonly reason: string | null;
}

/** The replication status of an original on one node. */
export interface Placement extends StatusWithReason {
  readonly node: string;
  readonly nodeState: SnapshotNode['state'];
  /** The integrity of the original or replica on the node, if there is one. */
  readonly integrity: Integrity | undefined;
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
  /** When the server will start the copy or update by itself, in epoch milliseconds. Null once a run has the step. */
  readonly startsAt: number | null;
}

/**
 * Describes a replica that a node lacks. Either the node has no up-to-date copy of the template at all, or it needs
 * an additional replica: because the template's version has several aliases, because the original `hasStaleBase`, or
 * because the one that it has is misplaced.
 */
export interface MissingReplica extends StatusWithReason {
  readonly cause?: Cause;
  /** Whether the node cannot receive the replica until something changes. */
  readonly isBlocked: boolean;
  /** Whether the reason is the failure of the last copy or update. */
  readonly isFailure: boolean;
  /** A replica that exists on the node but must not be cloned, because it is outdated, modified or damaged. */
  readonly unusable: PlacementGuest | undefined;
  /** Whether the node has an up-to-date replica already, and keeps it. */
  readonly isAdditional?: boolean;
  /** The misplaced replicas that serve the node until it has the new one. */
  readonly misplaced?: readonly PlacementGuest[];
  /** Whether a blocker, such as a lock on the original, delays the replacement of the misplaced replicas. */
  readonly isDelayed?: boolean;
}

/** A placement with the details that readiness, problems and automatic runs are derived from. */
export interface NodePlacement extends Placement {
  /**
   * Whether the node has an intact template to clone, or can use one on shared storage. Unlike `cloneable`, this
   * ignores revocations, the node's state and `cloneBlocker`.
   */
  readonly isUsable: boolean;
  /** Why Proxmox cannot clone a usable template on the node at present. */
  readonly cloneBlocker: CloneBlocker | undefined;
  /** Why the node gets no new replica automatically, such as shared storage or the policy. */
  readonly exclusion: Requirement['exclusion'];
  readonly servedBy?: Requirement['servedBy'];
  readonly inactiveStorage?: Requirement['inactiveStorage'];
  readonly missingReplica: MissingReplica | undefined;
  /** Whether the copy or update that the node lacks is in a run, or is about to start one. */
  readonly isImminent: boolean;
}

type PlacementGuest = Pick<
  SnapshotTemplate,
  'id' | 'vmid' | 'state' | 'integrity' | 'integrityDetail' | 'isReplica'
> &
  Partial<Pick<SnapshotTemplate, 'integrityCode'>> &
  TemplateLocation;

/** The input of `computePlacement`. */
export interface PlacementFacts {
  readonly original: PlacementGuest & { readonly isRevoked: boolean; readonly hasStaleBase?: boolean };
  /** Whether the original's node is online, and its volumes are on shared storage. */
  readonly isShared: boolean;
  readonly node: SnapshotNode;
  readonly availability: Availability;
  readonly requirement: Requirement;
  readonly outdated: ReplicationPolicy['outdated'];
  /** The original's replicas on the node, sorted by VMID. */
  readonly replicas: readonly PlacementGuest[];
  /** The latest step that copies the original to the node, if it is unfinished or has failed. */
  readonly step?: Pick<SnapshotStep, 'id' | 'phase' | 'vmid' | 'errorCode' | 'errorMessage' | 'errorCause'>;
  /** The details of the failure, if `step` has failed. */
  readonly failure?: FailedAttempt;
  /** Returns when the server would start a copy or update for this placement by itself. See `createDueFinder`. */
  readonly findDue?: () => DueWork | undefined;
  /**
   * The last plan's result for the copy. Its kind is BLOCKED if the copy is impossible, FAILED during the wait before a
   * retry, and PENDING if the cause of the last failure is gone.
   */
  readonly blocker?: Pick<Blocker, 'kind' | 'code' | 'message' | 'cause'>;
}

/** Statuses in which a placement is in its desired state, so earlier failures no longer matter. */
const completeStatuses: ReadonlySet<PlacementStatus> = new Set(['PRESENT', 'SHARED', 'EXCLUDED']);

/** Computes the status of an original on one node, and the reason for that status. */
export function computePlacement(facts: PlacementFacts): NodePlacement {
  const { original, node, requirement, replicas, step } = facts;
  const { exclusion } = requirement;
  const hasOriginal = original.node === node.name;
  const { wellPlaced = [], misplaced } = Object.groupBy(replicas.filter(isUpToDate), (replica) =>
    isMisplaced(replica) ? 'misplaced' : 'wellPlaced',
  );
  const upToDate = [...wellPlaced, ...(misplaced ?? [])];
  const stale = replicas.filter((replica) => !isUpToDate(replica));
  const repairable = stale.filter(({ state }) => state === 'PRESENT');
  const unusable =
    stale.find(isEdited) ?? repairable.find((replica) => !isMisplaced(replica)) ?? repairable[0] ?? stale[0];
  const bestReplica = upToDate.find((replica) => !findUnusableReason(replica)) ?? upToDate[0] ?? unusable;
  const prefersReplica = original.hasStaleBase && upToDate.some((replica) => !findUnusableReason(replica));
  const guest = hasOriginal && !prefersReplica ? original : bestReplica;

  // A node that has the template may still need a replica, for example to replace a misplaced one. That does not
  // change the node's status.
  const hasTemplate = hasOriginal || upToDate.length > 0;
  const lacksReplica = !hasTemplate || (!exclusion && wellPlaced.length < requirement.replicas);
  const missingReplica = lacksReplica
    ? {
        ...describeMissingReplica(facts, unusable),
        isAdditional: wellPlaced.length > 0 && !misplaced,
        ...(misplaced && { misplaced, isDelayed: facts.blocker?.kind === 'BLOCKED' }),
      }
    : undefined;
  const due = missingReplica && findDueWork(missingReplica, facts);
  const absence = due ? describePlanned(due, facts) : missingReplica;
  const { status, reasonCode, reason } = absence && !hasTemplate ? absence : describePresence(node, guest);

  const canUseOriginal = hasOriginal || (exclusion?.code === 'SHARED_STORAGE' && facts.isShared);
  const { isUsable, cloneBlocker } = checkCloning(canUseOriginal ? [...upToDate, original] : upToDate, facts);
  const isOffered =
    !original.isRevoked && original.integrity !== 'UNVERIFIED' && original.integrity !== 'UNTRUSTED';
  const isInRun = missingReplica?.status === 'WAITING' || missingReplica?.status === 'IN_PROGRESS';
  return {
    node: node.name,
    status,
    reasonCode,
    reason,
    cloneable:
      isUsable && !cloneBlocker && !original.isRevoked && node.state === 'ONLINE' && status !== 'UNKNOWN',
    required: isOffered && status !== 'EXCLUDED',
    original: hasOriginal,
    vmid: guest?.vmid ?? step?.vmid ?? null,
    templateId: guest?.id ?? null,
    stepId: step?.phase === 'FAILED' && completeStatuses.has(status) ? null : (step?.id ?? null),
    startsAt: due?.startsAt ?? null,
    nodeState: node.state,
    integrity: guest?.integrity,
    isUsable,
    cloneBlocker,
    exclusion,
    servedBy: requirement.servedBy,
    inactiveStorage: requirement.inactiveStorage,
    missingReplica,
    isImminent: isInRun || (due !== undefined && !due.isDeferred),
  };
}

/** Checks the templates that a node could clone. A blocker is reported only if every usable template has one. */
function checkCloning(
  templates: readonly PlacementGuest[],
  { node, availability }: PlacementFacts,
): Pick<NodePlacement, 'isUsable' | 'cloneBlocker'> {
  const usable = templates.filter((template) => !findUnusableReason({ ...template, isRevoked: false }));
  const blockers = usable.map((template) => findCloneBlocker(template, node.name, availability));
  return { isUsable: usable.length > 0, cloneBlocker: blockers.every(Boolean) ? blockers[0] : undefined };
}

/** Applies rule 1. */
function describePresence(node: SnapshotNode, guest: PlacementGuest | undefined): StatusWithReason {
  if (!isObserved(node)) return explain('UNKNOWN', describeNode(node));
  // A link copy acts as an original, but can be outdated.
  return explain(guest?.state === 'OUTDATED' ? 'OUTDATED' : 'PRESENT');
}

/** Applies rules 2 to 7, and the adjustment for an unusable replica. */
function describeMissingReplica(facts: PlacementFacts, unusable: PlacementGuest | undefined): MissingReplica {
  const { node, step } = facts;
  const unblocked = { isBlocked: false, isFailure: false, unusable };
  if (step && step.phase !== 'FAILED') {
    const status = step.phase === 'PLANNED' ? 'WAITING' : 'IN_PROGRESS';
    return { ...explain(status, readStepError(facts)), ...unblocked };
  }
  if (!isObserved(node)) return { ...explain('UNKNOWN', describeNode(node)), ...unblocked };

  const { status, reason } = explainMissingCopy(facts, unusable);
  const isOnlyDelayed = reason !== undefined && isSourceDelay(reason.code);
  return {
    ...explain(unusable ? 'OUTDATED' : status, reason),
    isBlocked: (status === 'BLOCKED' || status === 'FAILED') && !isOnlyDelayed,
    isFailure: status === 'FAILED',
    unusable,
  };
}

/** Applies rules 4 to 7. */
function explainMissingCopy(
  facts: PlacementFacts,
  unusable: PlacementGuest | undefined,
): { status: PlacementStatus; reason?: Reason } {
  const { node, step, blocker } = facts;
  const { exclusion } = facts.requirement;
  const hasFailed = step?.phase === 'FAILED';
  // In ON_DEMAND mode, a failure or blocker shows that someone has requested the copy, so the node does need it.
  const wasRequested = exclusion?.code === 'ON_DEMAND' && (hasFailed || blocker !== undefined);
  if (exclusion && !wasRequested)
    return { status: exclusion.code === 'SHARED_STORAGE' ? 'SHARED' : 'EXCLUDED', reason: exclusion };
  if (node.state === 'OFFLINE') return { status: 'BLOCKED', reason: describeNode(node) };
  // A plan has found that the cause of the last failure is gone, so rule 6 no longer applies.
  if (blocker?.kind === 'PENDING') return { status: 'MISSING' };

  // A current blocker takes precedence over an earlier failure, unless the copy only waits for its retry, or the
  // failed step has left a guest behind, which only its error reports.
  const copyBlocker = findCopyBlocker(facts, unusable);
  const awaitsRetry = blocker?.kind === 'FAILED';
  const hasLeftGuest = Boolean(step?.vmid);
  if (hasFailed && (!copyBlocker || awaitsRetry || hasLeftGuest)) {
    const reason = readStepError(facts) ?? { code: 'STEP_FAILED', message: 'The copy failed' };
    return { status: 'FAILED', reason };
  }
  if (copyBlocker) return { status: awaitsRetry ? 'FAILED' : 'BLOCKED', reason: copyBlocker };
  return { status: 'MISSING' };
}

/** Returns what prevents a copy: a modified replica, the plan's blocker, or a policy that keeps outdated replicas. */
function findCopyBlocker(
  { blocker, outdated, requirement }: PlacementFacts,
  unusable: PlacementGuest | undefined,
): Reason | undefined {
  if (unusable && isEdited(unusable)) return describeModifiedCopy(unusable);
  // No run repeats a request in ON_DEMAND mode, so even a task's lock must be reported.
  if (blocker && (requirement.exclusion || !waitsForTask(blocker))) return blocker;
  const isKept = unusable && needsNewCopy(unusable) && !permitsReplacement(unusable, outdated);
  return isKept ? outdatedKept : undefined;
}

function readStepError({ step, failure }: PlacementFacts): Reason | undefined {
  if (!step?.errorCode) return undefined;
  return {
    code: parseProblemCode(step.errorCode),
    message: failure ? describeFailure(failure) : (step.errorMessage ?? step.errorCode),
    cause: parseCause(step.errorCause),
  };
}

/**
 * Returns the automatic run that is planned for a missing or outdated replica, if the placement should be shown as
 * waiting for that run. Returns undefined in two cases:
 * - A step, an exclusion, a blocker or a failure describes the placement better.
 * - The replica is outdated and the run is deferred, for example by quiet hours. The replica cannot be cloned
 *   during that long wait, so the placement must stay OUTDATED.
 */
function findDueWork(
  missingReplica: MissingReplica,
  { requirement, node, blocker, findDue }: PlacementFacts,
): DueWork | undefined {
  const isPossible =
    node.state === 'ONLINE' &&
    (blocker?.kind !== 'BLOCKED' || waitsForTask(blocker)) &&
    awaitsRun(missingReplica, requirement.exclusion);
  const due = isPossible ? findDue?.() : undefined;
  return missingReplica.status === 'OUTDATED' && due?.isDeferred ? undefined : due;
}

function describePlanned({ startsAt }: DueWork, { blocker }: PlacementFacts): StatusWithReason {
  if (blocker && waitsForTask(blocker)) return explain('WAITING', blocker);
  const when = startsAt === undefined ? 'soon' : `at about ${formatTime(startsAt)}`;
  return explain('WAITING', {
    code: 'PLANNED',
    message: `The copy starts by itself ${when}, or after the run ahead of it`,
  });
}

function explain(status: PlacementStatus, reason?: Reason): StatusWithReason & Pick<MissingReplica, 'cause'> {
  return { status, reasonCode: reason?.code ?? null, reason: reason?.message ?? null, cause: reason?.cause };
}

/** The error code recorded for a node if Proxmox listed no guests during the scan. */
const noGuestsVisibleCode = 'NO_GUESTS_VISIBLE';

/** Returns whether the last scan saw the node. A node that is known to be offline counts as seen. */
function isObserved({ state, lastErrorCode }: SnapshotNode): boolean {
  return state !== 'UNKNOWN' && lastErrorCode !== noGuestsVisibleCode;
}

function describeNode({ name, state, lastErrorCode: code, lastErrorMessage }: SnapshotNode): Reason {
  if (state === 'OFFLINE') return { code: 'NODE_OFFLINE', message: `Node ${name} is offline` };
  // Other codes may be stale, because node errors are not cleared while a cluster is unreachable.
  if (code === 'NODE_UNKNOWN' || code === noGuestsVisibleCode)
    return { code, message: lastErrorMessage ?? code };
  const message = `The state of node ${name} is unknown because the last scan did not reach it`;
  return { code: 'NODE_UNKNOWN', message };
}

/** Returns whether a run must update or replace a copy. */
export function needsRepair({ integrity }: Pick<SnapshotTemplate, 'integrity'>): boolean {
  return integrity === 'OUTDATED' || integrity === 'DISK_MISSING';
}

/**
 * Returns whether a replica may be updated in place, given the reason (if any) why no new copy can be
 * created.
 */
export function permitsUpdate(reason: Reason | undefined): boolean {
  const preventingOnlyNewCopies: ProblemCode[] = ['OUTDATED_KEPT', 'ON_DEMAND', 'SHARED_STORAGE'];
  return reason === undefined || preventingOnlyNewCopies.includes(reason.code);
}

/** Returns whether a node has the replica that it needs, but with outdated settings. */
export function needsUpdate({ unusable }: MissingReplica): boolean {
  // The state OUTDATED means an older image, and the integrity OUTDATED older settings.
  return unusable?.state === 'PRESENT' && unusable.integrity === 'OUTDATED';
}

/** Returns whether the policy lets an automatic run create or update a missing replica. */
export function isWanted(missingReplica: MissingReplica, exclusion: Requirement['exclusion']): boolean {
  if (exclusion === undefined) return true;
  const { unusable } = missingReplica;
  if (unusable && needsNewCopy(unusable)) return false;
  return needsUpdate(missingReplica) && permitsUpdate(exclusion);
}

/** Returns whether a replica is wanted, and is missing or outdated only because no run has started to work on it. */
export function awaitsRun(missingReplica: MissingReplica, exclusion: Requirement['exclusion']): boolean {
  const { status, reasonCode } = missingReplica;
  const isLacking = status === 'MISSING' || status === 'OUTDATED';
  // Any reason other than the exclusion, which `isWanted` checks, is a failure or a blocker.
  const isUnblocked = exclusion ? reasonCode === exclusion.code : reasonCode === null;
  return isLacking && isUnblocked && isWanted(missingReplica, exclusion);
}

/** Returns whether the replica that a node lacks is being copied, or is due to be copied with nothing blocking it. */
export function expectsReplica(
  { missingReplica, isImminent }: NodePlacement,
  isReplicating: boolean,
): boolean {
  if (missingReplica === undefined || missingReplica.isDelayed) return false;
  const { reasonCode } = missingReplica;
  if (reasonCode !== null && isSourceDelay(reasonCode)) return false;
  // A run that someone has started plans the copy, although no server has announced it.
  return isImminent || (isReplicating && awaitsRun(missingReplica, undefined));
}

/** Returns whether a node is known to lack a replica that it should have. */
export function needsReplica({ missingReplica, exclusion, required }: NodePlacement): boolean {
  if (!required || missingReplica === undefined || missingReplica.status === 'UNKNOWN') return false;
  // No replica is needed if the exclusion is the reason for its absence. A copy that someone has requested in
  // ON_DEMAND mode still has the exclusion, but another reason.
  return !exclusion || missingReplica.reasonCode !== exclusion.code;
}

/**
 * Returns why a node cannot get a usable template, or an additional replica for an alias. Returns undefined if
 * nothing is lacking, or if the copy is merely pending.
 */
export function findPlacementBlocker({
  missingReplica,
  isUsable,
  integrity,
  original,
}: NodePlacement): Reason | undefined {
  // A new copy cannot help if the unusable template is the original, or a replica that counts as up to date.
  if (!isUsable && (original || !missingReplica) && integrity !== 'OUTDATED')
    return {
      code: 'NOT_VERIFIED',
      message: `The template cannot be cloned because its state is "${nameState(integrity ?? 'UNKNOWN')}"`,
    };
  return missingReplica?.isBlocked
    ? {
        code: missingReplica.reasonCode ?? 'REPLICA_BLOCKED',
        message: missingReplica.reason ?? missingReplica.status,
        cause: missingReplica.cause,
      }
    : undefined;
}

/** Returns whether a blocker concerns the original and clears by itself, so that the copy is merely delayed. */
export function isSourceDelay(code: ProblemCode): boolean {
  return code === 'SOURCE_LOCKED' || code === 'SOURCE_UNAVAILABLE';
}
