/**
 * Scans a cluster and plans its replication. A scan **observes** Proxmox, **proves** which templates are copies, and
 * **records** the result. Its purpose decides the rest:
 *
 * | Purpose     | Function         | Plans                                | Example                         |
 * | ----------- | ---------------- | ------------------------------------ | ------------------------------- |
 * | `inventory` | `scanOnce`       | never                                | Checking the VMIDs of a request |
 * | `blockers`  | `scanAndRefresh` | if `needsRefresh`, to store blockers | The scan timer                  |
 * | `preview`   | `scanAndPlan`    | always                               | A dry run                       |
 * | `run`       | `scanAndPlan`    | always, and may scan twice           | The run at startup              |
 *
 * A plan's **work** is its copies (`steps`), updates and removals; nothing in this file executes it. A **blocker** says
 * why a copy or removal cannot proceed. `plan.blocker` stops the whole cluster, which is then unreachable, paused,
 * without quorum or without visible guests. Such a plan has no work.
 */

import { addGuestAccess, readClusterFacts } from '../../inventory/cluster-facts.ts';
import type { ProvenScan } from '../../inventory/early-stop.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import type { ProofContext } from '../../inventory/proof/first-use.ts';
import { proveObservation } from '../../inventory/proof/verification.ts';
import {
  recordObservation,
  unlessScanSuperseded,
  type RecordSummary,
} from '../../inventory/record/recorder.ts';
import { expireCache } from '../../inventory/scan/cache.ts';
import { confirmObservation } from '../../inventory/scan/confirmation.ts';
import { observeCluster, type ObserveOptions } from '../../inventory/scan/scanner.ts';
import { assumeSmallestSizes, countGuests, readSizes } from '../../inventory/storage-sizes.ts';
import { readTrackedTemplates } from '../../inventory/template-rows.ts';
import { guardStore, type EngineCluster, type Lease } from '../../jobs/index.ts';
import type { Limiter } from '../../lib/concurrency.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import { readTrustRule, recordFilePolicies } from '../../store/clusters.ts';
import type { Store } from '../../store/store.ts';
import { withSpan } from '../../telemetry/tracing.ts';
import {
  readClusterEvaluation,
  savePlanBlockers,
  type ClusterEvaluation,
  type NodePlacement,
  type ReplicationPolicy,
} from '../placements/index.ts';
import { readPolicy } from './effective-policy.ts';
import { coversCluster, listLiftedFailures, listPlanBlockers, toRemovalBlocker } from './findings.ts';
import { readClusterKey, readPlanInput, type PlanSources } from './plan-input.ts';
import { planReplication } from './plan/planner.ts';
import { deferRemovals, listSelectedRemovals } from './plan/removals.ts';
import type { Plan, PlanRequest } from './plan/types.ts';
import { partitionPlannedRemovals } from './removals.ts';
import type { GateDecision, PendingScan, ReplicationRuntime } from './runtime.ts';

export interface ScanOptions {
  engine: ReplicationRuntime;
  cluster: EngineCluster;
  /** What someone has asked to replicate or preview. Undefined for automatic runs and scans. */
  request?: PlanRequest;
  /** The policy to apply. Defaults to the cluster's effective policy. */
  policy?: ReplicationPolicy;
  /** The lease that guards database writes. Writes fail once the lease is lost. */
  lease?: Pick<Lease, 'guard'>;
  /** Whether a run will execute the plan. Other plans must not change anything in Proxmox. */
  isRun?: boolean;
  /** Limits concurrent scans. Defaults to the engine's limiter. */
  limiter?: Pick<Limiter, 'run'>;
  signal?: AbortSignal;
}

export interface ClusterPlan {
  observation: ClusterObservation;
  policy: ReplicationPolicy;
  plan: Plan;
}

interface ScanResult {
  observation: ClusterObservation;
}

/** Scans a cluster and records the result, without planning. */
export function scanOnce(options: ScanOptions): Promise<ScanResult> {
  return withSpan({ name: 'scan', about: { cluster: options.cluster.id } }, async () => {
    const observation = await observe(options);
    await processScan(options, { observation }, 'inventory');
    return { observation };
  });
}

/**
 * Scans a cluster, records the result and brings its stored blockers up to date, without starting any work.
 *
 * Only this kind of scan can **stop early**. If neither Proxmox nor the database has changed, it reuses the last proof
 * and does not compare the templates with their rows. It still reads Proxmox, records the times, nodes and storages, and
 * runs the later stages of `processScan`.
 */
export function scanAndRefresh(options: ScanOptions): Promise<ScanResult> {
  const { engine, cluster, signal } = options;
  return withSpan({ name: 'scan', about: { cluster: cluster.id } }, async () => {
    const scanned = await readCluster(engine, toReadOptions(options));
    const context = { ...engine, client: cluster.client, signal };
    const observation = await engine.withEarlyStop(context, scanned, (scan) =>
      processScan(options, scan, 'blockers'),
    );
    return { observation };
  });
}

/**
 * Scans a cluster, records the result and computes a plan. Volume listings are cached for up to an hour, but a run acts
 * only on volumes that it has listed itself: a source, or the replacement of a template, may have lost a disk since.
 * So may the original of a retired link copy, which is then the last copy. The first matching row applies.
 *
 * | Case                        | Scans                  | Example                                             |
 * | --------------------------- | ---------------------- | --------------------------------------------------- |
 * | Not a run                   | once                   | A dry run                                           |
 * | No executable work          | once                   | Linked clones block the only planned removal        |
 * | A link copy is retired      | its source, then again | The copy may go only if its original is intact      |
 * | No listing can be reused    | once                   | A manual run, whose request expires the cache       |
 * | Otherwise                   | again, listing volumes | A timer's run is about to replace a deleted replica |
 */
export async function scanAndPlan(options: ScanOptions): Promise<ClusterPlan> {
  const { engine, cluster, request, isRun } = options;
  if (request !== undefined) expireCache(cluster.cache);
  const attempt = async () =>
    planScan(options, await observe(options), (observation) =>
      processScan(options, { observation }, isRun ? 'run' : 'preview'),
    );
  // Decided before the scan, because a concurrent scan can expire or renew the listings that this one has used.
  const reusesListings = cluster.cache.listings.hasReusable(engine.clock.now());
  const first = await attempt();
  if (!isRun) return first;
  const sources = await listSourceClusters(options, first.plan);
  if (!reusesListings && sources.length === 0) return first;
  if (!(await hasExecutableWork(options, first.plan))) return first;
  for (const source of sources) {
    source.cache.listings.expire();
    await scanOnce({ engine, cluster: source, signal: options.signal });
  }
  cluster.cache.listings.expire();
  return attempt();
}

/** Lists the other clusters that have the originals of the retired copies that a plan removes. */
async function listSourceClusters({ engine, cluster }: ScanOptions, plan: Plan): Promise<EngineCluster[]> {
  const vmids = plan.removals.flatMap(({ cause, vmid, sourceVmid }) =>
    cause === 'RETIRED' ? [vmid, sourceVmid] : [],
  );
  if (vmids.length === 0) return [];
  const rows = await engine.store.prisma.template.findMany({
    where: { clusterId: cluster.id, vmid: { in: vmids } },
    select: { sourceClusterId: true },
  });
  return [...engine.clusters.values()].filter(({ id }) => rows.some((row) => row.sourceClusterId === id));
}

/** Returns whether a plan would change anything. A removal can be planned but blocked for months. */
async function hasExecutableWork({ cluster: { client }, signal }: ScanOptions, plan: Plan): Promise<boolean> {
  if (plan.blocker !== undefined) return false;
  if (plan.steps.length > 0 || plan.updates.length > 0) return true;
  for (const removal of plan.removals)
    if ((await partitionPlannedRemovals({ client, signal }, [removal])).remove.length > 0) return true;
  return false;
}

/**
 * Turns an observation into a plan. A draft decides whether the observation is good enough, or must be confirmed.
 *
 * @param updateDatabase - Awaited before each final plan, with the observation that the plan will use.
 */
async function planScan(
  options: ScanOptions,
  unconfirmed: ClusterObservation,
  updateDatabase: (observation: ClusterObservation) => Promise<unknown>,
): Promise<ClusterPlan> {
  const policy = options.policy ?? (await readPolicy(options.engine, options.cluster.id));
  const draft = await computeDraft(options, { observation: unconfirmed, policy });
  if (!needsConfirmation(draft, options.request)) {
    await updateDatabase(unconfirmed);
    const plan = await computeFinalPlan(options, { observation: unconfirmed, policy });
    if (!hasWork(plan)) return { observation: unconfirmed, policy, plan };
    // Unlike the draft, this plan saw the updated rows and found work, which must be confirmed like any other.
    // For example, recording a new version of a family can retire the old one, whose replicas are then removed.
  }
  const observation = await confirm(options, unconfirmed, draft);
  await updateDatabase(observation);
  const sources = await addCopyFacts(options, { observation, policy });
  return { observation, policy, plan: await computeFinalPlan(options, sources) };
}

/**
 * Proxmox's cluster-wide lists lag by seconds, but asking each node costs requests. The first matching row applies.
 *
 * | Case                   | Confirm | Example                                                   |
 * | ---------------------- | ------- | --------------------------------------------------------- |
 * | The draft has work     | yes     | pve2 seems to lack a replica, which may just have arrived |
 * | The cluster is blocked | no      | There is no quorum, so nothing could start                |
 * | Someone has asked      | yes     | `replicate` is called a second after a template was made  |
 * | Otherwise              | no      | A timer's run finds every replica in place                |
 */
function needsConfirmation(draft: Plan, request: PlanRequest | undefined): boolean {
  if (hasWork(draft)) return true;
  if (draft.blocker !== undefined) return false;
  return request !== undefined;
}

function hasWork({ steps, updates, removals }: Plan): boolean {
  return steps.length > 0 || updates.length > 0 || removals.length > 0;
}

/** Asks each online node for its current state, and rereads the templates that the draft would copy or change. */
async function confirm(
  { engine, cluster: { client, cache }, signal }: ScanOptions,
  observation: ClusterObservation,
  draft: Plan,
): Promise<ClusterObservation> {
  const nodes = observation.nodes.map(({ name }) => name);
  // A replica that is about to be changed may have been edited since it was cached.
  const sources = draft.placements.flatMap(({ method, sourceVmid, vmid }) =>
    method ? [sourceVmid, vmid ?? sourceVmid] : [],
  );
  const confirmed = await confirmObservation({ client, observation, cache, nodes, sources, signal });
  return proveObservation({ ...engine, client, signal }, confirmed);
}

/** Adds the privileges, host resources and sizes that show which copies of a draft are possible, if it has any. */
async function addCopyFacts(
  options: ScanOptions,
  { observation, policy }: PlanSources,
): Promise<PlanSources> {
  const { cluster, signal } = options;
  const { steps, updates } = await computeDraft(options, { observation, policy });
  // An update becomes a copy if the account lacks a privilege.
  const work = [...steps, ...updates.map((update) => ({ ...update, cloneSourceVmid: update.sourceVmid }))];
  if (work.length === 0) return { observation, policy };
  const vmids = new Set(work.flatMap(({ sourceVmid, cloneSourceVmid }) => [sourceVmid, cloneSourceVmid]));
  const guests = observation.templates.flatMap(({ vmid, details }) =>
    details && vmids.has(vmid) ? [details] : [],
  );
  const nodes = [...new Set(work.map(({ targetNode }) => targetNode))];
  const { client } = cluster;
  const facts = await readClusterFacts({ client, guests, nodes, storages: observation.storages, signal });
  const { listings } = cluster.cache;
  const sized = await readSizes(client, observation, { vmids: [...vmids], listings, signal });
  return {
    observation: await countGuests(client, sized, { listings, signal }),
    policy,
    facts: await addGuestAccess(client, facts, signal),
  };
}

/**
 * A draft is an optimistic plan that stores nothing. It includes copies that wait after a failure or that may
 * not fit, such as a thin 100 GiB disk for 20 GiB of free space, because only `addCopyFacts` shows what is possible.
 */
async function computeDraft(options: ScanOptions, { observation, policy }: PlanSources): Promise<Plan> {
  const optimistic = { observation: assumeSmallestSizes(observation), policy, ignoreFailures: true };
  return (await computePlan(options, optimistic)).plan;
}

/**
 * Plans a recorded scan and stores the pending removals. Stores nothing if the cluster is blocked, or if the caller has
 * passed any `options.policy`, as a dry run does to try one out.
 */
async function computeFinalPlan(options: ScanOptions, sources: PlanSources): Promise<Plan> {
  const { plan, gate } = await computePlan(options, sources);
  if (gate !== undefined && options.policy === undefined) await gate.save(getGuardedStore(options));
  return plan;
}

/** Removals that the removal gate holds back, for example until they are approved, are deferred and are not work. */
async function computePlan(
  options: ScanOptions,
  sources: PlanSources,
): Promise<{ plan: Plan; gate?: GateDecision }> {
  const { engine, cluster, request } = options;
  const input = await readPlanInput(options, sources);
  const plan = planReplication(input);
  if (plan.blocker !== undefined) return { plan };
  // The gate sees the whole cluster, so that a series of narrow requests cannot bypass its limit.
  const whole = coversCluster(request) ? plan : planReplication({ ...input, request: {} });
  const gate = await engine.planning.gateRemovals(cluster.id, listSelectedRemovals(whole));
  return { plan: deferRemovals(plan, gate.reasons), gate };
}

/** The evaluations that a refresh has dealt with. A cluster gets a new evaluation object when its state changes. */
const refreshed = new WeakSet<ClusterEvaluation>();

/**
 * Replaces the stored blockers with those of a new plan. If a Proxmox request fails, or if anything but a pause blocks
 * the whole cluster, they stay as they are and the next scan tries again.
 *
 * @param beforePlan - Updates the families' versions and channels, which a plan reads. Awaited before each final plan.
 */
async function refreshBlockers(
  options: ScanOptions,
  observation: ClusterObservation,
  beforePlan: () => Promise<void>,
): Promise<void> {
  const { engine, cluster } = options;
  const evaluation = await readClusterEvaluation(engine, cluster.id);
  if (evaluation === undefined) return;
  if (!(await needsRefresh(options, evaluation))) {
    refreshed.add(evaluation);
    return;
  }
  try {
    const result = await planScan(options, observation, beforePlan);
    const { blocker } = result.plan;
    if (blocker !== undefined && blocker.code !== 'PAUSED') return;
    await storeBlockers(options, result);
    refreshed.add(evaluation);
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    const { code, message } = error;
    engine.logger.warn({ clusterId: cluster.id, code }, `Failed to plan after a scan: ${message}`);
  }
}

/**
 * Returns whether a recorded scan must be planned to bring the blockers up to date. The first matching row applies.
 *
 * | Case                             | Plan | Example                                                       |
 * | -------------------------------- | ---- | ------------------------------------------------------------- |
 * | A blocker is stored              | yes  | pve2 lacked a bridge, and only Proxmox shows if it still does |
 * | Unchanged since the last refresh | no   | A copy was found possible, and waits for the next run         |
 * | An online node awaits a copy     | yes  | A new template has appeared                                   |
 * | A removal is pending             | yes  | A version was retired, and may have linked clones             |
 * | Otherwise                        | no   | Only a node that is off lacks a replica                       |
 */
async function needsRefresh(
  { engine, cluster }: ScanOptions,
  evaluation: ClusterEvaluation,
): Promise<boolean> {
  if (evaluation.hasStoredBlockers) return true;
  if (refreshed.has(evaluation)) return false;
  if (evaluation.originals.some(({ placements }) => placements.some(awaitsCopy))) return true;
  return (await engine.store.prisma.pendingRemoval.count({ where: { clusterId: cluster.id } })) > 0;
}

function awaitsCopy({ lack, exclusion, nodeState }: NodePlacement): boolean {
  const isOpen = lack?.status === 'MISSING' || lack?.status === 'OUTDATED' || lack?.status === 'FAILED';
  return isOpen && !exclusion && nodeState === 'ONLINE';
}

/** Replaces the cluster's blockers, except those of links. If a newer scan is recorded, drops the write without an error. */
async function storeBlockers(options: ScanOptions, { plan, observation }: ClusterPlan): Promise<void> {
  const { cluster, signal } = options;
  const removals = await partitionPlannedRemovals({ client: cluster.client, signal }, plan.removals);
  // DEGRADED marks a warning about a copy that can proceed. Only a run stores those.
  const blockedCopies = listPlanBlockers(plan).filter(({ kind }) => kind !== 'DEGRADED');
  const found = [...blockedCopies, ...listLiftedFailures(plan), ...removals.keep.map(toRemovalBlocker)];
  await unlessScanSuperseded(getGuardedStore(options), observation, (store) =>
    store.transaction((database) =>
      savePlanBlockers(database, cluster.id, found, ({ subject }) => subject !== 'link'),
    ),
  );
}

function observe(options: ScanOptions) {
  return observeAndProve(options.engine, toReadOptions(options));
}

type ReadContext = Pick<ProofContext, 'store' | 'logger'> & Pick<ObserveOptions, 'clock'>;
type ReadOptions = Omit<ObserveOptions, 'known' | 'trust' | 'clock'>;

function toReadOptions({ engine, cluster, limiter = engine.scanLimiter, signal }: ScanOptions): ReadOptions {
  const { client, cache, id: clusterId } = cluster;
  return { client, clusterId, cache, limiter, signal };
}

/** Reads the state of a cluster and checks the origin of its templates, without recording the scan. */
export async function observeAndProve(
  context: ReadContext,
  options: ReadOptions,
): Promise<ClusterObservation> {
  const { client, signal } = options;
  return proveObservation({ ...context, client, signal }, await readCluster(context, options));
}

async function readCluster(context: ReadContext, options: ReadOptions): Promise<ClusterObservation> {
  const { store, clock } = context;
  const { clusterId } = options;
  const known = await readTrackedTemplates(store.prisma, await readClusterKey(context, clusterId));
  const trust = await readTrustRule(store.prisma, clusterId);
  return observeCluster({ ...options, known, trust, clock });
}

/**
 * Hands a scan to `app/stages.ts`, which calls back in this order: `record`, the scan listeners of other features,
 * `refreshBlockers` (only for the purpose `blockers`) and `announce`. The first matching row applies.
 *
 * | Case                       | Recorded | Listeners, blockers | `scan` event     | Example                      |
 * | -------------------------- | -------- | ------------------- | ---------------- | ---------------------------- |
 * | A newer scan is recorded   | no       | no                  | none             | A dry run overtook this scan |
 * | The cluster is not reached | yes      | no                  | `reached: false` | The token sees no guests     |
 * | Otherwise                  | yes      | yes                 | `reached: true`  | One of three nodes is off    |
 *
 * "Newer" compares start times. If a newer scan is recorded while the listeners of this one run, their next transaction
 * is rolled back and the remaining listeners are skipped. The caller gets no error in either case.
 */
function processScan(options: ScanOptions, scan: ProvenScan, purpose: PendingScan['purpose']) {
  const { observation } = scan;
  const { engine, cluster, signal } = options;
  const store = getGuardedStore(options);
  return engine.processScan({
    store,
    client: cluster.client,
    observation,
    signal,
    purpose,
    isReached: isReached(observation),
    record: () => record(options, store, scan),
    refreshBlockers: (beforePlan) => refreshBlockers(options, observation, beforePlan),
    announce: (summary) => announce(options, observation, summary),
  });
}

function getGuardedStore({ engine, lease }: ScanOptions): Store {
  return lease ? guardStore(engine.store, lease) : engine.store;
}

/**
 * Records a scan, or returns `isRecorded: false` if a newer one is already recorded. `unchangedIds` is set only if the
 * scan stops early. These template rows just get a new `lastVerifiedAt`, so no family has to be looked up.
 */
async function record({ engine, cluster }: ScanOptions, store: Store, scan: ProvenScan) {
  const { observation, unchangedIds } = scan;
  const { host, name } = await readClusterKey(engine, cluster.id);
  const findFamily = unchangedIds ? undefined : await engine.planning.loadFamilyLookup(cluster.id);
  const summary = await engine.recordLimiter.run(() =>
    recordObservation(store, observation, { host, name, now: engine.clock.now(), findFamily, unchangedIds }),
  );
  if (!summary.isRecorded || !isReached(observation)) return summary;
  // With several servers, the policy that counts is that of the server which scans and plans the cluster.
  await recordFilePolicies(store.prisma, [{ id: cluster.id, replication: engine.policies.get(cluster.id) }]);
  return summary;
}

function announce(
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

function isReached({ reachable, guestsHidden }: ClusterObservation): boolean {
  return reachable && !guestsHidden;
}
