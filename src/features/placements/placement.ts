/** Decides the replication status of an original on a node. */

import type { Integrity } from '../../../prisma/generated/sqlite/enums.ts';
import { parseProblemCode, type ProblemCode } from '../../domain/problem-codes.ts';
import { parseCause, type Cause, type Reason } from '../../domain/reason.ts';
import { nameState } from '../../domain/state-names.ts';
import { getTemplateRole } from '../../domain/template-role.ts';
import {
  findCloneObstacle,
  findCloneRefusal,
  type Availability,
  type CloneObstacle,
  type TemplateLocation,
} from '../../inventory/cloneable.ts';
import { compareStrings } from '../../lib/compare.ts';
import type { Blocker } from './blockers.ts';
import type { DueWork } from './due-work.ts';
import type { ReplicationPolicy } from './policy/policy.ts';
import { isUpToDate } from './replica-classes.ts';
import { describeModifiedCopy, outdatedKept, type Requirement } from './requirements.ts';
import { describeFailure, formatTime, type FailedAttempt } from './retries.ts';
import type { ClusterSnapshot, SnapshotLink, SnapshotNode, SnapshotTemplate } from './snapshot.ts';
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
 * an additional replica because the template's version has several aliases.
 */
export interface MissingReplica extends StatusWithReason {
  readonly cause?: Cause;
  /** Whether the node cannot receive the replica until something changes. */
  readonly isBlocked: boolean;
  /** Whether the reason is the failure of the last copy or update. */
  readonly isFailure?: boolean;
  /** A replica that exists on the node but must not be cloned, because it is outdated, modified or damaged. */
  readonly unusable: PlacementGuest | undefined;
}

export interface NodePlacement extends Placement {
  /**
   * Whether the node has an intact template to clone, or can use one on shared storage. Unlike `cloneable`, this
   * ignores revocations, the node's state and `cloneObstacle`.
   */
  readonly isUsable: boolean;
  /** Why Proxmox cannot clone a usable template on the node at present. */
  readonly cloneObstacle: CloneObstacle | undefined;
  readonly exclusion: Requirement['exclusion'];
  readonly servedBy?: Requirement['servedBy'];
  readonly missingReplica: MissingReplica | undefined;
  /** Whether the copy or update that the node lacks is in a run, or is about to start one. */
  readonly isImminent: boolean;
}

type PlacementGuest = Pick<
  SnapshotTemplate,
  'id' | 'vmid' | 'state' | 'integrity' | 'integrityDetail' | 'isReplica'
> &
  TemplateLocation;

export interface PlacementFacts {
  readonly original: PlacementGuest & { readonly isRevoked: boolean };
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
  readonly blocker?: Pick<Blocker, 'kind' | 'code' | 'message' | 'cause'>;
}

/** Computes the status of an original on one node, and the reason for that status. */
export function computePlacement(facts: PlacementFacts): NodePlacement {
  const { original, node, requirement, replicas, step } = facts;
  const { exclusion } = requirement;
  const isOwn = original.node === node.name;
  const current = replicas.filter(isUpToDate);
  const stale = replicas.filter((replica) => !isUpToDate(replica));
  const unusable = stale.find(({ state }) => state === 'PRESENT') ?? stale[0];
  const guest = isOwn ? original : (current.find((row) => !findCloneRefusal(row)) ?? current[0] ?? unusable);
  const hasTemplate = isOwn || current.length > 0;
  const lacksReplica = !hasTemplate || (!exclusion && current.length < requirement.replicas);
  const missingReplica = lacksReplica ? describeMissingReplica(facts, unusable) : undefined;
  const due = missingReplica && findDueWork(missingReplica, facts);
  const { status, reasonCode, reason } =
    !hasTemplate && missingReplica
      ? due
        ? describePlanned(due)
        : missingReplica
      : describePresence(node, guest);
  const isServedByOriginal = isOwn || (exclusion?.code === 'SHARED_STORAGE' && facts.isShared);
  const usable = [...current, ...(isServedByOriginal ? [original] : [])].filter(
    (row) => !findCloneRefusal({ ...row, isRevoked: false }),
  );
  const isUsable = usable.length > 0;
  const obstacles = usable.map((row) => findCloneObstacle(row, node.name, facts.availability));
  const cloneObstacle = obstacles.includes(undefined) ? undefined : obstacles[0];
  const isOffered =
    !original.isRevoked && original.integrity !== 'UNVERIFIED' && original.integrity !== 'UNTRUSTED';
  return {
    node: node.name,
    status,
    reasonCode,
    reason,
    cloneable:
      isUsable && !cloneObstacle && !original.isRevoked && node.state === 'ONLINE' && status !== 'UNKNOWN',
    required: isOffered && status !== 'EXCLUDED',
    original: isOwn,
    vmid: guest?.vmid ?? step?.vmid ?? null,
    templateId: guest?.id ?? null,
    stepId: step?.phase === 'FAILED' && completeStatuses.has(status) ? null : (step?.id ?? null),
    startsAt: due?.startsAt ?? null,
    nodeState: node.state,
    integrity: guest?.integrity,
    isUsable,
    cloneObstacle,
    exclusion,
    servedBy: requirement.servedBy,
    missingReplica,
    isImminent:
      missingReplica?.status === 'WAITING' ||
      missingReplica?.status === 'IN_PROGRESS' ||
      (due !== undefined && !due.isDeferred),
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
    blocker?.kind !== 'BLOCKED' &&
    isOpenGap(missingReplica, requirement.exclusion);
  const due = isPossible ? findDue?.() : undefined;
  return missingReplica.status === 'OUTDATED' && due?.isDeferred ? undefined : due;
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
  const copyOnly: ProblemCode[] = ['OUTDATED_KEPT', 'ON_DEMAND', 'SHARED_STORAGE'];
  return reason === undefined || copyOnly.includes(reason.code);
}

/** Returns whether a node has the replica that it needs, but with outdated settings. */
export function needsUpdate({ unusable }: MissingReplica): boolean {
  return unusable?.state === 'PRESENT' && unusable.integrity === 'OUTDATED';
}

/** Returns whether the policy lets an automatic run create or update a missing replica. */
export function isWanted(missingReplica: MissingReplica, exclusion: Requirement['exclusion']): boolean {
  return exclusion === undefined || (needsUpdate(missingReplica) && permitsUpdate(exclusion));
}

/** Returns whether a replica is wanted, and is missing or outdated only because no run has begun to work on it. */
export function isOpenGap(missingReplica: MissingReplica, exclusion: Requirement['exclusion']): boolean {
  const { status, reasonCode } = missingReplica;
  const isLacking = status === 'MISSING' || status === 'OUTDATED';
  return isLacking && isWanted(missingReplica, exclusion) && reasonCode === (exclusion?.code ?? null);
}

function describePlanned({ startsAt }: DueWork): StatusWithReason {
  const when = startsAt === undefined ? 'soon' : `at about ${formatTime(startsAt)}`;
  return explain('WAITING', {
    code: 'PLANNED',
    message: `The copy starts by itself ${when}, or after the run ahead of it`,
  });
}

/** Returns whether a node is known to lack a replica that it should have. */
export function needsReplica({ missingReplica, exclusion, required }: NodePlacement): boolean {
  if (!required || missingReplica === undefined || missingReplica.status === 'UNKNOWN') return false;
  // If `missingReplica` only repeats the exclusion, no replica is needed. The codes differ if someone has requested a
  // copy in ON_DEMAND mode: the exclusion is still set, but `missingReplica` then reports the state of the requested
  // copy.
  return missingReplica.reasonCode !== exclusion?.code;
}

/**
 * Returns why a node cannot get a usable template, or an additional replica for an alias. Returns undefined if
 * nothing is lacking, or if the copy is merely pending.
 */
export function findObstacle({
  missingReplica,
  isUsable,
  integrity,
  original,
}: NodePlacement): Reason | undefined {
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

/** Statuses in which a placement is in its desired state, so earlier failures no longer matter. */
const completeStatuses: ReadonlySet<PlacementStatus> = new Set(['PRESENT', 'SHARED', 'EXCLUDED']);

function explain(status: PlacementStatus, reason?: Reason): StatusWithReason & Pick<MissingReplica, 'cause'> {
  return { status, reasonCode: reason?.code ?? null, reason: reason?.message ?? null, cause: reason?.cause };
}

function describePresence(node: SnapshotNode, guest: PlacementGuest | undefined): StatusWithReason {
  if (!isObserved(node)) return explain('UNKNOWN', describeNode(node));
  // A link copy acts as an original, but can be outdated.
  return explain(guest?.state === 'OUTDATED' ? 'OUTDATED' : 'PRESENT');
}

/** Returns whether a blocker concerns the original and clears by itself, so that the copy is merely delayed. */
export function isSourceDelay(code: ProblemCode): boolean {
  return code === 'SOURCE_LOCKED' || code === 'SOURCE_UNAVAILABLE';
}

function describeMissingReplica(facts: PlacementFacts, unusable: PlacementGuest | undefined): MissingReplica {
  const { node, step, requirement } = facts;
  const isOffline = node.state === 'OFFLINE';
  const error = step?.errorCode
    ? {
        code: parseProblemCode(step.errorCode),
        message: facts.failure ? describeFailure(facts.failure) : (step.errorMessage ?? step.errorCode),
        cause: parseCause(step.errorCause),
      }
    : undefined;
  const failure: Reason | undefined =
    step?.phase === 'FAILED' ? (error ?? { code: 'STEP_FAILED', message: 'The copy failed' }) : undefined;
  const report = (
    status: PlacementStatus,
    reason: Reason | undefined,
    isBlocked: boolean,
  ): MissingReplica => ({
    ...explain(status, reason),
    isBlocked,
    unusable,
  });
  if (step && !failure) return report(step.phase === 'PLANNED' ? 'WAITING' : 'IN_PROGRESS', error, false);
  if (!isObserved(node)) return report('UNKNOWN', describeNode(node), false);
  // In ON_DEMAND mode, a failure or blocker shows that someone has requested the copy. Report that failure or
  // blocker instead of the exclusion.
  const wasRequested = requirement.exclusion?.code === 'ON_DEMAND' && (failure ?? facts.blocker);
  const exclusion = wasRequested ? undefined : requirement.exclusion;
  if (exclusion) {
    const status = exclusion.code === 'SHARED_STORAGE' ? 'SHARED' : 'EXCLUDED';
    return report(unusable ? 'OUTDATED' : status, exclusion, false);
  }
  if (isOffline) return report(unusable ? 'OUTDATED' : 'BLOCKED', describeNode(node), true);
  // A plan has found that the cause of the last failure is gone.
  if (facts.blocker?.kind === 'PENDING') return report(unusable ? 'OUTDATED' : 'MISSING', undefined, false);
  const blocker = findLocalBlocker(facts, unusable);
  // A current blocker normally takes precedence over an earlier failure. The failure comes first if the blocker is
  // only the wait before the retry, or if the failed step has left a guest behind, which only its error reports.
  const isFailureFirst = facts.blocker?.kind === 'FAILED' || Boolean(step?.vmid);
  const reason = isFailureFirst ? (failure ?? blocker) : (blocker ?? failure);
  if (!reason) return report(unusable ? 'OUTDATED' : 'MISSING', undefined, false);
  const status = reason === failure || facts.blocker?.kind === 'FAILED' ? 'FAILED' : 'BLOCKED';
  const missingReplica = report(unusable ? 'OUTDATED' : status, reason, !isSourceDelay(reason.code));
  return status === 'FAILED' ? { ...missingReplica, isFailure: true } : missingReplica;
}

function findLocalBlocker({ blocker, outdated }: PlacementFacts, unusable: PlacementGuest | undefined) {
  if (unusable?.state === 'PRESENT' && unusable.integrity === 'MODIFIED')
    return describeModifiedCopy(unusable);
  return blocker ?? (unusable?.state === 'OUTDATED' && outdated === 'keep' ? outdatedKept : undefined);
}

/** The error code recorded for a node if Proxmox listed no guests during the scan. */
const noGuestsVisibleCode = 'NO_GUESTS_VISIBLE';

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

interface PlacedCluster {
  readonly id: string;
  readonly nodes: readonly SnapshotNode[];
  readonly originals: readonly (SnapshotTemplate & { readonly placements: readonly Placement[] })[];
  readonly orphans: readonly SnapshotTemplate[];
}

/**
 * Lists the placements of a cluster by template ID. An original has one for each node, sorted by node name. An orphaned
 * replica has one, on its own node. Other replicas have none.
 */
export function listPlacements({
  nodes,
  originals,
  orphans,
}: PlacedCluster): Map<number, readonly Placement[]> {
  const unset = {
    original: false,
    cloneable: false,
    required: false,
    stepId: null,
    startsAt: null,
    ...explain('ORPHANED'),
  };
  return new Map([
    ...originals.map(({ id, placements }) => [id, placements] as const),
    ...orphans.map(({ id, vmid, node, integrity }) => {
      const nodeState = nodes.find(({ name }) => name === node)?.state ?? 'UNKNOWN';
      return [
        id,
        node === null ? [] : [{ ...unset, node, nodeState, integrity, vmid, templateId: id }],
      ] as const;
    }),
  ]);
}

/**
 * Lists the IDs of a cluster's outdated copies whose update or replacement is running or about to start. These
 * copies keep their names in the meantime.
 */
export function listUpdatingCopies(
  { id: clusterId, isReplicating, templates }: Pick<ClusterSnapshot, 'id' | 'isReplicating' | 'templates'>,
  originals: readonly (SnapshotTemplate & { readonly placements: readonly NodePlacement[] })[],
  links: readonly SnapshotLink[],
): Set<number> {
  const incoming = links.filter(({ toId }) => toId === clusterId);
  const copies = originals.flatMap((original) => {
    const link = incoming.find(({ fromId }) => fromId === original.sourceClusterId);
    // The replicas of a link copy are updated just after it.
    const isDue = link?.transfers?.some(
      ({ vmid, isDeferred }) => vmid === original.sourceVmid && !isDeferred,
    );
    const replicas = original.placements.flatMap(({ missingReplica, isImminent }) =>
      isDue || isImminent ? (missingReplica?.unusable ?? []) : [],
    );
    return isDue ? [original, ...replicas] : replicas;
  });
  // A run creates the replacement before it removes the old replica. Until that removal, the node lacks nothing,
  // but the old replica must still count as being replaced.
  const replaced = templates.filter(
    ({ integrity, isReplica, sourceVmid, node }) =>
      isReplicating &&
      isReplica &&
      integrity === 'OUTDATED' &&
      originals
        .find(({ vmid }) => vmid === sourceVmid)
        ?.placements.some((item) => item.node === node && !item.missingReplica),
  );
  return new Set(
    [...copies, ...replaced].flatMap(({ id, state, integrity }) =>
      integrity === 'OUTDATED' || (state === 'OUTDATED' && integrity === 'VERIFIED') ? id : [],
    ),
  );
}

/** The number of placements in a cluster that have a particular status. */
export interface PlacementCount {
  readonly clusterId: string;
  readonly status: PlacementStatus;
  readonly count: number;
  readonly required: number;
  /** The number of required placements that can be cloned. */
  readonly cloneable: number;
}

/** Counts a cluster's placements, with orphaned replicas and without class templates. Sorted by status. */
export function countPlacements({ id, nodes, originals, orphans }: PlacedCluster): PlacementCount[] {
  const isCounted = (row: SnapshotTemplate) => getTemplateRole(row) !== 'class-base';
  const all = listPlacements({
    id,
    nodes,
    originals: originals.filter(isCounted),
    orphans: orphans.filter(isCounted),
  });
  return [...Map.groupBy([...all.values()].flat(), ({ status }) => status)]
    .sort(([a], [b]) => compareStrings(a, b))
    .map(([status, placements]) => {
      const required = placements.filter((placement) => placement.required);
      const cloneable = required.filter((placement) => placement.cloneable).length;
      return { clusterId: id, status, count: placements.length, required: required.length, cloneable };
    });
}
