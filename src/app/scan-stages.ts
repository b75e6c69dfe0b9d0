/** The order of the work within a scan. A failure ends the scan, so that no plan uses incomplete records. */
import { reconcileUntrackedGuests, syncScannedMachines } from '../features/classes/index.ts';
import { createReadinessMonitor } from '../features/doctor/index.ts';
import {
  readClusterEvaluation,
  readServedTemplates,
  recordConflictingGuests,
  recordFreeSpaceAfterRollbacks,
  type ClusterEvaluation,
} from '../features/placements/index.ts';
import { recordDatabaseLoss } from '../features/removals/index.ts';
import {
  addCopyFacts,
  emitScanEvents,
  computeDraft,
  computeFinalPlan,
  confirmWithNodes,
  getGuardedStore,
  hasExecutableWork,
  hasWork,
  isReached,
  listSourceClusters,
  needsConfirmation,
  needsRefresh,
  readObservation,
  verifyLineage,
  readPolicy,
  recordScan,
  storeBlockers,
  toProofContext,
  type ClusterPlan,
  type RecordedScan,
  type ScanOptions,
  type ScanStages,
} from '../features/replication/index.ts';
import { updateLeftoverReports } from '../guests/index.ts';
import type { ProvenScan } from '../inventory/early-stop.ts';
import type { ClusterObservation } from '../inventory/observation.ts';
import { unlessScanSuperseded, type RecordSummary } from '../inventory/record/recorder.ts';
import { expireCache } from '../inventory/scan/cache.ts';
import { isProxmoxError } from '../proxmox/errors.ts';
import { withSpan } from '../telemetry/tracing.ts';
import type { LinkJobOptions, LinkJobs, OptionalFeatures } from './optional-features.ts';
import { runStage, type Stages } from './stages.ts';

export type ScanListener = (scan: RecordedScan) => Promise<void>;

export interface ScanStageOptions extends LinkJobOptions {
  readonly features: OptionalFeatures;
  /** Without it, versions and channels do not change during a scan or run. */
  readonly reconcile?: Stages['reconcile'];
  /** Additional scan listeners, which are called after the built-in listeners. */
  readonly scanListeners?: readonly ScanListener[];
}

/** One scan, with what the other features contribute to it. */
interface Scan extends ScanOptions {
  readonly listeners: readonly ScanListener[];
  readonly links: LinkJobs;
  readonly reconcile: Stages['reconcile'];
  /** See `needsRefresh`. */
  readonly refreshed: WeakSet<ClusterEvaluation>;
}

export function createScanStages(options: ScanStageOptions, links: LinkJobs): ScanStages {
  const { reconcile = async () => undefined } = options;
  const shared = { listeners: createScanListeners(options), links, reconcile, refreshed: new WeakSet() };
  const toStage =
    <Result>(run: (scan: Scan) => Promise<Result>) =>
    async (scan: ScanOptions) => {
      const { cache } = scan.cluster;
      cache.activeScans += 1;
      try {
        return await run({ ...scan, ...shared });
      } finally {
        cache.activeScans -= 1;
      }
    };
  return {
    scanOnce: toStage(scanOnce),
    scanAndRefresh: toStage(scanAndRefresh),
    scanAndPlan: toStage(scanAndPlan),
  };
}

function scanOnce(scan: Scan): Promise<ClusterObservation> {
  return withSpan({ name: 'scan', about: { cluster: scan.cluster.id } }, async () => {
    const observation = await verifyLineage(scan, await readObservation(scan));
    emitScanEvents(scan, observation, await recordEverywhere(scan, { observation }));
    return observation;
  });
}

/**
 * Only this kind of scan can **stop early**. If neither Proxmox nor the database has changed, it reuses the last proof
 * and does not compare the templates with their rows. It still records the times, nodes and storages, and does the rest.
 */
function scanAndRefresh(scan: Scan): Promise<ClusterObservation> {
  const { engine, cluster, signal } = scan;
  return withSpan({ name: 'scan', about: { cluster: cluster.id } }, async () =>
    engine.withEarlyStop(toProofContext(scan), await readObservation(scan), async (proven) => {
      const { observation } = proven;
      const summary = await recordEverywhere(scan, proven);
      if (summary.isRecorded && isReached(observation)) {
        await scan.reconcile('families');
        await runStage(engine, { stage: 'blockers', clusterId: cluster.id, signal }, async () => {
          await refreshBlockers(scan, observation);
          await scan.links.refreshBlockers({ observation, signal });
        });
      }
      // The announcement comes last, so that nobody sees new facts with old blockers.
      emitScanEvents(scan, observation, summary);
      return summary;
    }),
  );
}

/**
 * Volume listings are cached for up to an hour, but a run acts only on volumes that it has listed itself: a source, or
 * the replacement of a template, may have lost a disk since. So may the original of a retired link copy, which is then
 * the last copy. A run with executable work therefore lists them, and scans again.
 */
async function scanAndPlan(scan: Scan): Promise<ClusterPlan> {
  const { engine, cluster, request, isRun, signal } = scan;
  if (request !== undefined) expireCache(cluster.cache);
  const updateDatabase = async (observation: ClusterObservation) => {
    emitScanEvents(scan, observation, await recordEverywhere(scan, { observation }));
    // A run also waits for names, so that it can remove replaced holders of aliases.
    await scan.reconcile(isRun ? 'names' : 'families');
  };
  const attempt = async () =>
    plan(scan, await verifyLineage(scan, await readObservation(scan)), updateDatabase);
  // Decided before the scan, because a concurrent scan can expire or renew the listings that this one has used.
  const reusesListings = cluster.cache.listings.hasReusable(engine.clock.now());
  const first = await attempt();
  if (!isRun) return first;
  const sources = await listSourceClusters(scan, first.plan);
  if (!reusesListings && sources.length === 0) return first;
  if (!(await hasExecutableWork(scan, first.plan))) return first;
  for (const source of sources) {
    source.cache.listings.expire();
    await engine.stages.scanOnce({ engine, cluster: source, signal });
  }
  cluster.cache.listings.expire();
  return attempt();
}

/**
 * Updates the inventory, and then the records of the other features. A scan that started later takes precedence: once
 * it is recorded, this one's next transaction is rolled back and the rest is skipped, without an error.
 */
async function recordEverywhere(scan: Scan, proven: ProvenScan): Promise<RecordSummary> {
  const { engine, cluster, listeners, signal } = scan;
  const { observation } = proven;
  const summary = await recordScan(scan, proven);
  if (summary.isRecorded && isReached(observation))
    await runStage(engine, { stage: 'records', clusterId: cluster.id, signal }, () =>
      unlessScanSuperseded(getGuardedStore(scan), observation, async (store) => {
        for (const listener of listeners)
          await listener({ store, client: cluster.client, observation, signal });
      }),
    );
  return summary;
}

/**
 * Replaces the stored blockers with those of a new plan. If a Proxmox request fails, or if anything but a pause blocks
 * the whole cluster, they stay as they are and the next scan tries again.
 */
async function refreshBlockers(scan: Scan, observation: ClusterObservation): Promise<void> {
  const { engine, cluster, refreshed } = scan;
  const evaluation = await readClusterEvaluation(engine, cluster.id);
  if (evaluation === undefined) return;
  if (!(await needsRefresh(scan, evaluation, refreshed))) {
    refreshed.add(evaluation);
    return;
  }
  try {
    // Confirming the scan takes time, in which versions and channels may have changed.
    const result = await plan(scan, observation, () => scan.reconcile('families'));
    const { blocker } = result.plan;
    if (blocker !== undefined && blocker.code !== 'PAUSED') return;
    await storeBlockers(scan, result);
    refreshed.add(evaluation);
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    const { code, message } = error;
    engine.logger.warn({ clusterId: cluster.id, code }, `Failed to plan after a scan: ${message}`);
  }
}

/**
 * Turns an observation into a plan. A draft decides whether the observation is good enough, or must be confirmed.
 *
 * @param updateDatabase - Awaited before each final plan, with the observation that the plan will use.
 */
async function plan(
  options: ScanOptions,
  unconfirmed: ClusterObservation,
  updateDatabase: (observation: ClusterObservation) => Promise<unknown>,
): Promise<ClusterPlan> {
  const policy = options.policy ?? (await readPolicy(options.engine, options.cluster.id));
  const draft = await computeDraft(options, { observation: unconfirmed, policy });
  if (!needsConfirmation(draft, options.request)) {
    await updateDatabase(unconfirmed);
    const first = await computeFinalPlan(options, { observation: unconfirmed, policy });
    if (!hasWork(first.plan)) return { observation: unconfirmed, policy, ...first };
    // Unlike the draft, this plan saw the updated rows and found work, which must be confirmed like any other.
    // For example, recording a new version of a family can retire the old one, whose replicas are then removed.
  }
  const observation = await confirmWithNodes(options, unconfirmed, draft);
  await updateDatabase(observation);
  const sources = await addCopyFacts(options, { observation, policy });
  return { observation, policy, ...(await computeFinalPlan(options, sources)) };
}

function createScanListeners(options: ScanStageOptions): ScanListener[] {
  const { store, clock, random, features } = options;
  const now = () => new Date(clock.now());
  return [
    (scan) => features.builds.restoreBuilds(options, scan),
    (scan) => recordDatabaseLoss(scan, now()),
    (scan) => updateLeftoverReports(scan, now()),
    (scan) => reconcileUntrackedGuests(scan, now(), random),
    syncScannedMachines,
    recordConflictingGuests,
    recordFreeSpaceAfterRollbacks,
    features.families.createRevokedCloneTracker({ clock }),
    createReadinessMonitor({
      readPolicy: (clusterId) => readPolicy(options, clusterId),
      loadFamilyLookup: (clusterId) => features.families.loadFamilyLookup(store.prisma, clusterId),
      readServed: (clusterId) => readServedTemplates(options, clusterId),
      readUse: async (clusterId) => ({
        links: options.links?.some(({ from }) => from === clusterId) ?? false,
        builds: (await features.builds.listSources(store.prisma, clusterId)).length > 0,
        classes:
          (await store.prisma.classMachine.count({
            where: { clusterId, managed: true, vmid: { not: null } },
          })) > 0,
      }),
    }),
    ...(options.scanListeners ?? []),
  ];
}
