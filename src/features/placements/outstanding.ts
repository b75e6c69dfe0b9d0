/**
 * Lists the copies, updates, transfers and clean-ups that a cluster needs. `replication/plan/run-start.ts` decides
 * when this work starts a run.
 */
import { isExposed } from '../../inventory/exposure.ts';
import type { Blocker } from './blockers.ts';
import type { WorkTarget } from './due-work.ts';
import type { EvaluatedBase } from './evaluate-bases.ts';
import type { ClusterEvaluation, EvaluatedOriginal, Evaluation } from './evaluate.ts';
import { awaitsRun, isWanted, needsRepair, needsUpdate, type NodePlacement } from './placement.ts';
import { listLinkGaps } from './readiness.ts';
import { findFailure, findRetryTime, isAwaitingRetry, type FailedAttempt } from './retries.ts';

/** A copy, update or transfer that is needed, or the removal of a replica that is surplus or has been replaced. */
export interface OutstandingWork {
  readonly target: WorkTarget;
  /**
   * Identifies the state from which the work arises. It changes if the original is edited, written to or moved, or if
   * an alias moves. A change restarts the debounce and resets the repetition backoff (see `run-start.ts`).
   */
  readonly fingerprint: string;
  /** The row ID of the outdated or damaged copy, if any. A change resets the repetition backoff, but not the debounce. */
  readonly copyId?: number;
  /** Whether only the settings of an existing copy differ. */
  readonly isUpdate: boolean;
  /** Whether someone may still be editing the original, so that it must not be cloned just after a change. */
  readonly needsDebounce: boolean;
  /** False if the work is blocked or is being done. */
  readonly isPossible: boolean;
  /** Set if the last attempt has failed: the end of its backoff in epoch milliseconds, which may be in the past. */
  readonly retryAt?: number;
}

/**
 * Lists the outstanding work of a cluster, on its nodes and over the links from it.
 *
 * @param now - In epoch milliseconds.
 */
export function listOutstandingWork(
  cluster: ClusterEvaluation,
  evaluation: Evaluation,
  now: number,
): OutstandingWork[] {
  const links = evaluation.links.filter(({ fromId }) => fromId === cluster.id);
  const context = { cluster, built: evaluation.built, families: evaluation.families, now };
  return [
    ...[...cluster.originals, ...cluster.bases].flatMap((original) =>
      original.placements.flatMap((placement) => describeCopy(context, original, placement) ?? []),
    ),
    ...listCleanUps(cluster),
    ...links.flatMap((link) => listTransfers(context, link, evaluation)),
  ];
}

type Source = EvaluatedOriginal | EvaluatedBase;

function fingerprintWork({ id, node, generation, configDigest, reopenedAt }: Source) {
  return JSON.stringify([id, node, generation, configDigest, reopenedAt]);
}

/**
 * Returns a string that changes whenever a channel moves to or from the original's version. As part of the work's
 * fingerprint, it makes a copy after a channel's rollback count as new work, which the repetition backoff does not
 * delay.
 */
function fingerprintChannels({ versionId }: Source, families: Evaluation['families']): string {
  return JSON.stringify(
    families.flatMap(({ channels }) => channels.filter((channel) => channel.versionId === versionId)),
  );
}

/**
 * Returns whether a copy, update or transfer is possible. If its last attempt has failed, also returns the earliest
 * time of the retry, or 0 if the retry need not wait.
 *
 * @param planBlockers - The blockers that the last plan stored for the work. A blocker of kind PENDING means that the
 *   cause of the last failure is gone.
 * @param now - In epoch milliseconds.
 */
export function assessWork(
  planBlockers: readonly Pick<Blocker, 'kind'>[],
  failure: FailedAttempt | undefined,
  now: number,
): Pick<OutstandingWork, 'isPossible' | 'retryAt'> {
  const kinds = new Set(planBlockers.map(({ kind }) => kind));
  const canRetryEarly = kinds.has('PENDING');
  if (kinds.has('BLOCKED')) return { isPossible: false };
  if (failure === undefined) return { isPossible: canRetryEarly || !kinds.has('FAILED') };
  const retryAt = findRetryTime(failure);
  return {
    isPossible: true,
    retryAt: canRetryEarly || (retryAt > now && !isAwaitingRetry(failure, now)) ? 0 : retryAt,
  };
}

interface WorkContext extends Pick<Evaluation, 'built' | 'families'> {
  readonly cluster: ClusterEvaluation;
  readonly now: number;
}

/**
 * Returns whether Template Hub has built or recovered an original, or transferred it over a link. Such a template is complete
 * when it appears, so there is no need to wait for further edits.
 */
function isOwnTemplate(source: Source, built: Evaluation['built']): boolean {
  // People make a class base, although it has the build ID of its original.
  if ('copies' in source) return false;
  const { sourceClusterId, buildId, profile } = source;
  return sourceClusterId !== null || profile.history === 'RECOVERED' || built.has(buildId ?? '');
}

/**
 * Returns whether any other node has a usable, verified replica of the original. If so, the original has not been
 * edited since that copy was made, because an edit would have made the replica outdated.
 */
function hasCurrentReplica({ placements }: Source): boolean {
  return placements.some(
    ({ original, isUsable, integrity }) => !original && isUsable && integrity === 'VERIFIED',
  );
}

function describeCopy(
  { cluster: { isAvailable, blockers }, built, families, now }: WorkContext,
  original: Source,
  { node, nodeState, missingReplica, exclusion, isUsable }: NodePlacement,
): OutstandingWork | undefined {
  if (missingReplica === undefined || !isWanted(missingReplica, exclusion)) return undefined;
  const { vmid, failures } = original;
  const isUpdate = needsUpdate(missingReplica);
  const failure =
    (isUpdate ? findFailure(failures, { kind: 'UPDATE', sourceVmid: vmid, node }) : undefined) ??
    (missingReplica.isFailure
      ? findFailure(failures, { kind: 'REPLICA', sourceVmid: vmid, node })
      : undefined);
  const isEligible = missingReplica.isFailure ? failure !== undefined : awaitsRun(missingReplica, exclusion);
  const planBlockers = blockers.filter(
    (item) => item.subject === 'replicas' && item.vmid === vmid && item.node === node,
  );
  const { isPossible, retryAt } = assessWork(planBlockers, failure, now);
  // If the node can already clone the template, the copy is for an alias that has moved.
  const isForAlias = isUsable && !missingReplica.misplaced && hasCurrentReplica(original);
  // The original's pool is part of the fingerprint, so that each move to another pool counts as a new change.
  const access = missingReplica.misplaced
    ? `${original.pool} ${missingReplica.misplaced[0]?.integrityCode}`
    : '';
  return {
    target: { vmid, node },
    fingerprint:
      fingerprintWork(original) + (isForAlias ? fingerprintChannels(original, families) : '') + access,
    copyId: missingReplica.unusable?.id,
    isUpdate,
    needsDebounce: !isOwnTemplate(original, built) && !isForAlias,
    isPossible: isAvailable && nodeState === 'ONLINE' && isEligible && isPossible,
    retryAt,
  };
}

/**
 * Lists the removals of surplus and replaced replicas. They are urgent enough to start a run, because such a
 * replica can have the same name as another template on its node. The `target.vmid` of this work is the replica's
 * VMID, not the original's.
 *
 * Other removals, such as those of orphans and retired versions, start no run. The next run makes them, whatever
 * its trigger.
 */
function listCleanUps(cluster: ClusterEvaluation): OutstandingWork[] {
  const { surplus, replaced, bases, policy, nodes, blockers, isAvailable, isReplicating } = cluster;
  // Skip the replicas that a run would not remove: those made by the legacy application (no source generation),
  // those edited by hand or without a marker, those that need approval, and those that represent a version of their
  // own, which a channel may need.
  const removable = [
    ...surplus,
    ...(policy.outdated === 'replace' ? replaced : replaced.filter(isExposed)),
    ...bases.flatMap(({ unneeded }) => unneeded),
  ].filter(
    ({ sourceGeneration, integrity, hasLostMarker, mayBeNewer, versionId }) =>
      sourceGeneration !== null &&
      integrity !== 'MODIFIED' &&
      !hasLostMarker &&
      !mayBeNewer &&
      versionId === null,
  );
  return removable.map(({ id, vmid, node }) => ({
    target: { vmid, node: node ?? undefined },
    fingerprint: String(id),
    isUpdate: false,
    // A replica may be surplus only for a moment, while someone is moving guests between nodes.
    needsDebounce: true,
    isPossible:
      isAvailable &&
      // A run in progress removes the replicas that it has replaced before it ends, so no further run is needed.
      !isReplicating &&
      nodes.some(({ name, state }) => name === node && state === 'ONLINE') &&
      !blockers.some((blocker) => blocker.vmid === vmid),
  }));
}

/** Lists the outstanding transfers and updates of one link. */
export function listTransfers(
  { cluster: from, built, now }: WorkContext,
  link: Evaluation['links'][number],
  evaluation: Evaluation,
): OutstandingWork[] {
  const to = evaluation.clusters.find(({ id }) => id === link.toId);
  if (to === undefined) return [];
  const gaps = listLinkGaps({ ...evaluation, links: [link] }, () => true);
  const untransferred = new Set(
    gaps.flatMap(({ kind, templateId }) => (kind === 'ORPHANED' ? [] : templateId)),
  );
  const broken = to.originals.filter((copy) => copy.sourceClusterId === from.id && needsRepair(copy));
  const planBlockers = from.blockers.filter(({ linkTo }) => linkTo === to.id);
  // A link with a schedule starts no run. Its transfers are part of the first run after the scheduled time.
  const isEligible =
    from.isAvailable && to.isAvailable && !to.isPaused && !link.paused && link.schedule === undefined;
  return from.originals.flatMap((original) => {
    const { id, vmid, buildId, failures } = original;
    const copy = broken.find((row) => row.buildId === buildId);
    if (original.withdrawal || !(copy ?? untransferred.has(id))) return [];
    // A blocker without a template concerns the whole link.
    const ownBlockers = planBlockers.filter(({ templateId }) => (templateId ?? id) === id);
    const failure = failures.find(({ linkTo }) => linkTo === to.id);
    const { isPossible, retryAt } = assessWork(ownBlockers, failure, now);
    return {
      target: { vmid, linkTo: to.id },
      fingerprint: fingerprintWork(original),
      copyId: copy?.id,
      isUpdate: copy?.integrity === 'OUTDATED',
      needsDebounce: !isOwnTemplate(original, built),
      isPossible: isEligible && isPossible && !original.transfersTo.includes(to.id),
      retryAt,
    };
  });
}
