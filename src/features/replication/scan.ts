/**
 * A scan and its parts: reading the state from Proxmox, verifying which templates are copies, and recording the
 * result.
 */
import { whereRole } from '../../domain/template-role.ts';
import type { ProvenScan } from '../../inventory/early-stop.ts';
import { misplacedCodes } from '../../inventory/exposure.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import type { ProofContext } from '../../inventory/proof/first-use.ts';
import { proveObservation } from '../../inventory/proof/verification.ts';
import {
  recordObservation,
  unlessScanSuperseded,
  type RecordSummary,
} from '../../inventory/record/recorder.ts';
import type { ReadOptions } from '../../inventory/scan/reader.ts';
import { readTrackedTemplates } from '../../inventory/template-rows.ts';
import { guardStore, type EngineCluster } from '../../jobs/index.ts';
import { readTrustRule, recordFilePolicies } from '../../store/clusters.ts';
import type { Store } from '../../store/store.ts';
import { withSpan } from '../../telemetry/tracing.ts';
import { readClusterEvaluation, toPolicyRules } from '../placements/index.ts';
import { readPolicy } from './effective-policy.ts';
import { readClusterKey } from './plan-input.ts';
import type { ScanOptions } from './runtime.ts';

/** Records a scan without planning, for example to check the VMIDs of a request. Rejects if it cannot be fully recorded. */
export function scanOnce(options: ScanOptions): Promise<ClusterObservation> {
  const { cluster } = options;
  return cluster.reader.whileScanning(() =>
    withSpan({ name: 'scan', about: { cluster: cluster.id } }, async () => {
      const observation = await verifyLineage(options, await readObservation(options));
      emitScanEvents(options, observation, await recordEverywhere(options, { observation }));
      return observation;
    }),
  );
}

/** Reads the state of a cluster. An unreachable cluster is reported in the result. */
export function readObservation(options: ScanOptions): Promise<ClusterObservation> {
  const { engine, cluster, limiter = engine.scanLimiter, signal } = options;
  return readCluster(engine, cluster, { limiter, signal });
}

/** Checks the origin of the observed templates. */
export function verifyLineage(
  options: ScanOptions,
  observation: ClusterObservation,
): Promise<ClusterObservation> {
  return proveObservation(toProofContext(options), observation);
}

export function toProofContext({ engine, cluster: { id, client }, signal }: ScanOptions): ProofContext {
  return { ...engine, client, signal, trustSources: engine.planning.getTrustSources(id) };
}

type ReadCluster = Pick<EngineCluster, 'id' | 'client' | 'reader'>;

/** Reads the state of a cluster and checks the origin of its templates, without recording the scan. */
export async function observeAndProve(
  context: Required<Pick<ProofContext, 'store' | 'logger' | 'trustSources'>>,
  cluster: ReadCluster,
  signal?: AbortSignal,
): Promise<ClusterObservation> {
  const observation = await readCluster(context, cluster, { signal });
  return proveObservation({ ...context, client: cluster.client, signal }, observation);
}

async function readCluster(
  context: { store: Store },
  { id, reader }: ReadCluster,
  options: Pick<ReadOptions, 'limiter' | 'signal'>,
): Promise<ClusterObservation> {
  const { prisma } = context.store;
  const known = await readTrackedTemplates(prisma, await readClusterKey(context, id));
  const originals = await prisma.template.findMany({
    where: { clusterId: id, ...whereRole.original },
    select: { vmid: true, name: true, state: true, missingSince: true, comparedSettings: true },
  });
  return reader.observe({ ...options, known, originals, trust: await readTrustRule(prisma, id) });
}

/** Returns the store through which a scan writes. */
export function getGuardedStore({ engine, lease }: ScanOptions): Store {
  return lease ? guardStore(engine.store, lease) : engine.store;
}

/**
 * Updates the inventory, and then the records of the other features. A scan that started later takes precedence: once
 * it is recorded, this one's next transaction is rolled back and the rest is skipped, without an error.
 */
export async function recordEverywhere(options: ScanOptions, proven: ProvenScan): Promise<RecordSummary> {
  const {
    engine: { features },
    cluster,
    signal,
  } = options;
  const { observation } = proven;
  const summary = await recordScan(options, proven);
  if (summary.isRecorded && isReached(observation))
    await features.runStage({ stage: 'records', clusterId: cluster.id, signal }, () =>
      unlessScanSuperseded(getGuardedStore(options), observation, async (store) => {
        for (const listener of features.listeners)
          await listener({ store, client: cluster.client, reader: cluster.reader, observation, signal });
      }),
    );
  return summary;
}

/**
 * Records a scan, or returns `isRecorded: false` if a newer scan is already recorded.
 *
 * `scan.unchangedIds` is set if nothing has changed since the last full scan (see `inventory/early-stop.ts`). The
 * template rows with these IDs then only get a new `lastVerifiedAt`, so the families and the policy are not read.
 */
async function recordScan(options: ScanOptions, scan: ProvenScan): Promise<RecordSummary> {
  const { engine, cluster } = options;
  const store = getGuardedStore(options);
  const { observation, unchangedIds } = scan;
  const { host, name } = await readClusterKey(engine, cluster.id);
  const rules = unchangedIds
    ? { unchangedIds }
    : {
        findFamily: await engine.planning.loadFamilyLookup(cluster.id),
        policyRules: toPolicyRules(await readPolicy(engine, cluster.id), await readReplacedVmids(options)),
      };
  const summary = await engine.recordLimiter.run(() =>
    recordObservation(store, observation, { host, name, now: engine.clock.now(), ...rules }),
  );
  if (!summary.isRecorded || !isReached(observation)) return summary;
  // Servers that share a database may have different clusters files. Store this server's policy, because the server
  // that scans the cluster also plans its runs.
  await recordFilePolicies(store.prisma, [{ id: cluster.id, replication: engine.policies.get(cluster.id) }]);
  return summary;
}

/** Returns the VMIDs of the replaced replicas. Only a misplaced replica makes it worth evaluating the cluster for that. */
async function readReplacedVmids({ engine, cluster }: ScanOptions): Promise<Set<number> | undefined> {
  const where = { clusterId: cluster.id, integrityCode: { in: [...misplacedCodes] } };
  if ((await engine.store.prisma.template.count({ where })) === 0) return undefined;
  const evaluation = await readClusterEvaluation(engine, cluster.id);
  return new Set(evaluation?.replaced.map(({ vmid }) => vmid));
}

/** Emits the events of a scan, unless it was not recorded. */
export function emitScanEvents(
  { engine: { events } }: ScanOptions,
  observation: ClusterObservation,
  summary: RecordSummary,
): void {
  if (!summary.isRecorded) return;
  const { clusterId, failure, templates } = observation;
  const { code: errorCode, message: errorMessage } = failure ?? {};
  const reached = isReached(observation);
  events.emit('scan', { clusterId, reached, templates: templates.length, errorCode, errorMessage });
  if (summary.changes.length > 0) events.emit('template');
}

/** Returns whether a scan has seen the cluster's guests. A node that is off does not prevent that. */
export function isReached({ reachable, guestsHidden }: ClusterObservation): boolean {
  return reachable && !guestsHidden;
}
