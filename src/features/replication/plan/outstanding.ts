/** Lists the copies, updates, transfers and clean-ups that a cluster needs. `run-start.ts` decides when they start a run. */
import {
  findFailure,
  findRetryTime,
  isAwaitingRetry,
  listLinkGaps,
  type Blocker,
  type ClusterEvaluation,
  type EvaluatedOriginal,
  type Evaluation,
  type FailedAttempt,
  type NodePlacement,
  type WorkTarget,
} from '../../placements/index.ts';
import { needsRepair, permitsUpdate } from './drift.ts';

/** A copy, update or transfer that is needed, or the removal of a replica that is surplus or has been replaced. */
export interface OutstandingWork {
  readonly target: WorkTarget;
  /** Changes whenever the original is edited or moved, another unusable copy is in the way, or an alias moves. */
  readonly fingerprint: string;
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
 * @param conditions.pausedIds - The paused clusters, to which no link transfers anything.
 */
export function listOutstandingWork(
  cluster: ClusterEvaluation,
  evaluation: Evaluation,
  { pausedIds, now }: { pausedIds: readonly string[]; now: number },
): OutstandingWork[] {
  const links = evaluation.links.filter(({ fromId }) => fromId === cluster.id);
  const context = { cluster, built: evaluation.built, families: evaluation.families, now };
  return [
    ...cluster.originals.flatMap((original) =>
      original.placements.flatMap((placement) => describeCopy(context, original, placement) ?? []),
    ),
    ...listCleanUps(cluster),
    ...links.flatMap((link) =>
      listTransfers(context, { ...link, paused: link.paused || pausedIds.includes(link.toId) }, evaluation),
    ),
  ];
}

function fingerprintWork({ id, node, generation, configDigest }: EvaluatedOriginal, copy?: { id: number }) {
  return JSON.stringify([id, node, generation, configDigest, copy?.id]);
}

/** Tells one move of a channel from the next, so that a rollback does not count as work that keeps coming back. */
function fingerprintChannels({ versionId }: EvaluatedOriginal, families: Evaluation['families']): string {
  return JSON.stringify(
    families.flatMap(({ channels }) => channels.filter((channel) => channel.versionId === versionId)),
  );
}

/**
 * Says whether some work is possible, and from when it may be tried again.
 *
 * @param findings - What the last plan has found about the work. PENDING means that the cause of the failure is gone.
 * @param now - In epoch milliseconds.
 */
export function assessWork(
  findings: readonly Pick<Blocker, 'kind'>[],
  failure: FailedAttempt | undefined,
  now: number,
): Pick<OutstandingWork, 'isPossible' | 'retryAt'> {
  const kinds = new Set(findings.map(({ kind }) => kind));
  const isLifted = kinds.has('PENDING');
  if (kinds.has('BLOCKED')) return { isPossible: false };
  if (failure === undefined) return { isPossible: isLifted || !kinds.has('FAILED') };
  const retryAt = findRetryTime(failure);
  return {
    isPossible: true,
    retryAt: isLifted || (retryAt > now && !isAwaitingRetry(failure, now)) ? 0 : retryAt,
  };
}

interface WorkContext extends Pick<Evaluation, 'built' | 'families'> {
  readonly cluster: ClusterEvaluation;
  readonly now: number;
}

/** Returns whether Template Hub has built or transferred an original itself. Nobody is still working on such a template. */
function isOwnTemplate({ sourceClusterId, buildId }: EvaluatedOriginal, built: Evaluation['built']): boolean {
  return sourceClusterId !== null || built.has(buildId ?? '');
}

/** An edit would have made the replicas outdated, so a current replica shows that the original has not been edited. */
function hasCurrentReplica({ placements }: EvaluatedOriginal): boolean {
  return placements.some(
    ({ original, isUsable, integrity }) => !original && isUsable && integrity === 'VERIFIED',
  );
}

function describeCopy(
  { cluster: { isAvailable, blockers }, built, families, now }: WorkContext,
  original: EvaluatedOriginal,
  { node, nodeState, lack, exclusion, isUsable }: NodePlacement,
): OutstandingWork | undefined {
  if (lack === undefined) return undefined;
  const { vmid, failures } = original;
  const isUpdate = lack.unusable?.state === 'PRESENT' && lack.unusable.integrity === 'DRIFTED';
  if (exclusion && !(isUpdate && permitsUpdate(exclusion))) return undefined;
  const failure =
    (isUpdate ? findFailure(failures, { kind: 'UPDATE', sourceVmid: vmid, node }) : undefined) ??
    (lack.isFailure ? findFailure(failures, { kind: 'REPLICA', sourceVmid: vmid, node }) : undefined);
  const isPlainGap =
    (lack.status === 'MISSING' || lack.status === 'OUTDATED') &&
    lack.reasonCode === (exclusion?.code ?? null);
  const isOpen = lack.isFailure ? failure !== undefined : isPlainGap;
  const findings = blockers.filter(
    (item) => item.subject === 'replicas' && item.vmid === vmid && item.node === node,
  );
  const { isPossible, retryAt } = assessWork(findings, failure, now);
  // If the node can already clone the template, the copy is for an alias that has moved.
  const isForAlias = isUsable && hasCurrentReplica(original);
  return {
    target: { vmid, node },
    fingerprint:
      fingerprintWork(original, lack.unusable) + (isForAlias ? fingerprintChannels(original, families) : ''),
    isUpdate,
    needsDebounce: !isOwnTemplate(original, built) && !isForAlias,
    isPossible: isAvailable && nodeState === 'ONLINE' && isOpen && isPossible,
    retryAt,
  };
}

/**
 * Lists the replicas that make a name ambiguous on their node. The target of such work is the replica's own VMID. Other
 * removals, such as those of orphans and retired versions, are not urgent and wait for any run.
 */
function listCleanUps(cluster: ClusterEvaluation): OutstandingWork[] {
  const { surplus, replaced, policy, nodes, blockers, isAvailable, isReplicating } = cluster;
  // No run removes a legacy or an edited replica, or one that a channel needs.
  const removable = [...surplus, ...(policy.outdated === 'replace' ? replaced : [])].filter(
    ({ sourceGeneration, integrity, versionId }) =>
      sourceGeneration !== null && integrity !== 'MODIFIED' && versionId === null,
  );
  return removable.map(({ id, vmid, node }) => ({
    target: { vmid, node: node ?? undefined },
    fingerprint: String(id),
    isUpdate: false,
    // Someone may still be moving guests.
    needsDebounce: true,
    isPossible:
      isAvailable &&
      // A run ends with the removal of what it has replaced.
      !isReplicating &&
      nodes.some(({ name, state }) => name === node && state === 'ONLINE') &&
      !blockers.some((blocker) => blocker.vmid === vmid),
  }));
}

function listTransfers(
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
  const findings = from.blockers.filter(({ linkTo }) => linkTo === to.id);
  // A link with a schedule starts no run. Its transfers are part of the first run after the scheduled time.
  const isOpen = from.isAvailable && to.isAvailable && !link.paused && link.schedule === undefined;
  return from.originals.flatMap((original) => {
    const { id, vmid, buildId, failures } = original;
    const copy = broken.find((row) => row.buildId === buildId);
    if (original.withdrawal || !(copy ?? untransferred.has(id))) return [];
    // A finding without a template concerns the whole link.
    const own = findings.filter(({ templateId }) => (templateId ?? id) === id);
    const failure = failures.find(({ linkTo }) => linkTo === to.id);
    const { isPossible, retryAt } = assessWork(own, failure, now);
    return {
      target: { vmid, linkTo: to.id },
      fingerprint: fingerprintWork(original, copy),
      isUpdate: copy?.integrity === 'DRIFTED',
      needsDebounce: !isOwnTemplate(original, built),
      isPossible: isOpen && isPossible && !original.transfersTo.includes(to.id),
      retryAt,
    };
  });
}
