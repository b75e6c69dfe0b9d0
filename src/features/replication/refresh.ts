/** The scan that a timer, the watch or `template-hub scan` starts. It brings the stored blockers up to date. */
import type { ProvenScan } from '../../inventory/early-stop.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import { unlessScanSuperseded, type RecordSummary } from '../../inventory/record/recorder.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import { withSpan } from '../../telemetry/tracing.ts';
import {
  readClusterEvaluation,
  savePlanBlockers,
  type ClusterEvaluation,
  type NodePlacement,
} from '../placements/index.ts';
import { readPolicy } from './effective-policy.ts';
import { readPlanInput } from './plan-input.ts';
import { computeDraft, hasWork } from './plan/draft.ts';
import { listEarlyRetries, listPlanBlockers, toRemovalBlocker } from './plan/findings.ts';
import { partitionPlannedRemovals } from './removals.ts';
import type { ClusterPlan, ScanOptions } from './runtime.ts';
import { addCopyFacts, computeFinalPlan, confirmWithNodes } from './scan-plans.ts';
import {
  emitScanEvents,
  getGuardedStore,
  isReached,
  readObservation,
  recordEverywhere,
  toProofContext,
} from './scan.ts';

/**
 * Only this kind of scan can **stop early**. If neither Proxmox nor the database has changed, it reuses the last proof
 * and does not compare the templates with their rows. It still records the times, nodes and storages, and does the rest.
 */
export function scanAndRefresh(options: ScanOptions): Promise<ClusterObservation> {
  const { engine, cluster } = options;
  return cluster.reader.whileScanning(() =>
    withSpan({ name: 'scan', about: { cluster: cluster.id } }, async () =>
      engine.withEarlyStop(toProofContext(options), await readObservation(options), (proven) =>
        recordAndRefresh(options, proven),
      ),
    ),
  );
}

async function recordAndRefresh(options: ScanOptions, proven: ProvenScan): Promise<RecordSummary> {
  const {
    engine: { features },
    cluster,
    signal,
  } = options;
  const { observation } = proven;
  const summary = await recordEverywhere(options, proven);
  if (summary.isRecorded && isReached(observation)) {
    await features.reconcile('families');
    await features.runStage({ stage: 'blockers', clusterId: cluster.id, signal }, async () => {
      await refreshBlockers(options, observation);
      await features.refreshLinkBlockers({ observation, signal });
    });
  }
  // The announcement comes last, so that nobody sees new facts with old blockers.
  emitScanEvents(options, observation, summary);
  return summary;
}

/**
 * Replaces the stored blockers with those of a new plan. If a Proxmox request fails, or if anything but a pause blocks
 * the whole cluster, they stay as they are and the next scan tries again.
 */
async function refreshBlockers(options: ScanOptions, observation: ClusterObservation): Promise<void> {
  const { engine, cluster } = options;
  const evaluation = await readClusterEvaluation(engine, cluster.id);
  if (evaluation === undefined) return;
  if (!(await needsRefresh(options, evaluation))) {
    engine.refreshed.add(evaluation);
    return;
  }
  try {
    const result = await planRecordedScan(options, observation);
    const { blocker } = result.plan;
    if (blocker !== undefined && blocker.code !== 'PAUSED') return;
    await storeBlockers(options, result);
    engine.refreshed.add(evaluation);
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    const { code, message } = error;
    engine.logger.warn({ clusterId: cluster.id, code }, `Failed to plan after a scan: ${message}`);
  }
}

/** Plans as a run would, but does not record the confirmation. */
async function planRecordedScan(options: ScanOptions, scanned: ClusterObservation): Promise<ClusterPlan> {
  const { engine, cluster } = options;
  const policy = await readPolicy(engine, cluster.id);
  const unconfirmed = await readPlanInput(options, { observation: scanned, policy });
  const draft = computeDraft(unconfirmed);
  if (!hasWork(draft))
    return { observation: scanned, policy, ...(await computeFinalPlan(options, unconfirmed)) };
  const observation = await confirmWithNodes(options, scanned, draft);
  // Confirming the scan takes time, in which versions and channels may have changed.
  await engine.features.reconcile('families');
  const input = await addCopyFacts(options, await readPlanInput(options, { observation, policy }));
  return { observation, policy, ...(await computeFinalPlan(options, input)) };
}

/**
 * Returns whether a recorded scan must be planned to bring the blockers up to date. The first matching row applies.
 *
 * | Case                             | Plan | Example                                                       |
 * | -------------------------------- | ---- | ------------------------------------------------------------- |
 * | A replication run is in progress | no   | The run's plan knows what space its own copies will take      |
 * | A blocker is stored              | yes  | pve2 lacked a bridge, and only Proxmox shows if it still does |
 * | Unchanged since the last refresh | no   | A copy was found possible, and waits for the next run         |
 * | An online node awaits a copy     | yes  | A new template has appeared                                   |
 * | A removal will need approval     | yes  | A backup was restored beside the last copy of a newer image   |
 * | A removal is pending             | yes  | A version was retired, and may have linked clones             |
 * | Otherwise                        | no   | Only a node that is off lacks a replica                       |
 */
async function needsRefresh(
  { engine, cluster }: ScanOptions,
  evaluation: ClusterEvaluation,
): Promise<boolean> {
  if (evaluation.isReplicating) return false;
  if (evaluation.hasStoredBlockers) return true;
  if (engine.refreshed.has(evaluation)) return false;
  if ([...evaluation.originals, ...evaluation.bases].some(({ placements }) => placements.some(awaitsCopy)))
    return true;
  if (evaluation.replaced.some(({ mayBeNewer }) => mayBeNewer)) return true;
  return (await engine.store.prisma.pendingRemoval.count({ where: { clusterId: cluster.id } })) > 0;
}

function awaitsCopy({ missingReplica, exclusion, nodeState }: NodePlacement): boolean {
  const isOpen =
    missingReplica?.status === 'MISSING' ||
    missingReplica?.status === 'OUTDATED' ||
    missingReplica?.status === 'FAILED';
  return isOpen && !exclusion && nodeState === 'ONLINE';
}

/**
 * Replaces the cluster's stored blockers, except those of links. If a newer scan has been recorded in the meantime,
 * stores nothing and does not throw.
 */
async function storeBlockers(options: ScanOptions, { plan, observation }: ClusterPlan): Promise<void> {
  const { cluster, signal } = options;
  const removals = await partitionPlannedRemovals({ client: cluster.client, signal }, plan.removals);
  // DEGRADED marks a warning about a copy that can proceed. Only a run stores those.
  const blockedCopies = listPlanBlockers(plan).filter(({ kind }) => kind !== 'DEGRADED');
  const found = [...blockedCopies, ...listEarlyRetries(plan), ...removals.keep.map(toRemovalBlocker)];
  await unlessScanSuperseded(getGuardedStore(options), observation, (store) =>
    store.transaction((database) =>
      savePlanBlockers(database, cluster.id, found, ({ subject }) => subject !== 'link'),
    ),
  );
}
