/** What the other features contribute to a scan. A failure ends the scan, so that no plan uses incomplete records. */
import { reconcileUntrackedGuests, syncScannedMachines } from '../features/classes/index.ts';
import { createReadinessMonitor } from '../features/doctor/index.ts';
import {
  readClusterEvaluation,
  readServedTemplates,
  recordConflictingGuests,
  recordFreeSpaceAfterRollbacks,
} from '../features/placements/index.ts';
import { recordDatabaseLoss } from '../features/removals/index.ts';
import { readPolicy, type ScanFeatures, type ScanListener } from '../features/replication/index.ts';
import { updateLeftoverReports } from '../guests/index.ts';
import type { LinkJobOptions, LinkJobs, OptionalFeatures } from './optional-features.ts';
import { runStage, type Stages } from './stages.ts';

export interface ScanFeatureOptions extends LinkJobOptions {
  readonly features: OptionalFeatures;
  /** Without it, versions and channels do not change during a scan or run. */
  readonly reconcile?: Stages['reconcile'];
  /** Additional scan listeners, which are called after the built-in listeners. */
  readonly scanListeners?: readonly ScanListener[];
}

export function createScanFeatures(options: ScanFeatureOptions, links: LinkJobs): ScanFeatures {
  const { reconcile = async () => undefined } = options;
  return {
    listeners: createScanListeners(options),
    reconcile,
    refreshLinkBlockers: (scan) => links.refreshBlockers(scan),
    runStage: (scope, work) => runStage(options, scope, work),
  };
}

function createScanListeners(options: ScanFeatureOptions): ScanListener[] {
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
      readUpdating: async (clusterId) =>
        (await readClusterEvaluation(options, clusterId))?.updating ?? new Set(),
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
