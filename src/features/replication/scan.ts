import { readFailureCode, readRejectedUpdates } from '../../guests/index.ts';
import { addGuestAccess, readClusterFacts, type ClusterFacts } from '../../inventory/cluster-facts.ts';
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
import { readTemplateRows, readTrackedTemplates } from '../../inventory/template-rows.ts';
import { finalPhases, guardStore, type EngineCluster, type Lease } from '../../jobs/index.ts';
import type { Limiter } from '../../lib/concurrency.ts';
import { parseCause } from '../../lib/reason.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import { readTrustRule, recordFilePolicies } from '../../store/clusters.ts';
import type { Database } from '../../store/database.ts';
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
import { formatPlacementKey } from './plan/cluster-model.ts';
import { planReplication } from './plan/planner.ts';
import { deferRemovals, listSelectedRemovals } from './plan/removals.ts';
import type { PastRejection, Plan, PlanInput, PlanRequest } from './plan/types.ts';
import { partitionPlannedRemovals } from './removals.ts';
import type { PendingScan, ReplicationRuntime } from './runtime.ts';

export interface ScanOptions {
  engine: ReplicationRuntime;
  cluster: EngineCluster;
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

/**
 * Scans a cluster, records the result and computes a plan. Proxmox's cluster-wide lists can be stale, so the
 * plan is recomputed from per-node data if it contains work or was requested manually. Planned copies are
 * also checked against privileges and host resources.
 */
export async function scanAndPlan(options: ScanOptions): Promise<ClusterPlan> {
  if (options.request !== undefined) expireCache(options.cluster.cache);
  const purpose = options.isRun ? 'run' : 'preview';
  const attempt = async () =>
    planScan(options, await observe(options), (observation) =>
      processScan(options, { observation }, purpose),
    );
  const result = await attempt();
  const { listings } = options.cluster.cache;
  if (!options.isRun || !listings.hasOlderThan(result.observation.at)) return result;
  if (!(await hasExecutableWork(options, result.plan))) return result;
  // A run acts only on volumes that it has listed itself: a source or a successor may have lost a disk since.
  listings.expire();
  return attempt();
}

/** Returns whether a plan would change anything. A removal can be planned but blocked for months. */
async function hasExecutableWork({ cluster: { client }, signal }: ScanOptions, plan: Plan): Promise<boolean> {
  if (plan.blocker !== undefined) return false;
  if (plan.steps.length > 0 || plan.updates.length > 0) return true;
  for (const removal of plan.removals)
    if ((await partitionPlannedRemovals({ client, signal }, [removal])).remove.length > 0) return true;
  return false;
}

/** @param prepare - Updates the database for `first`, a confirmed version of it, or both, before they are planned. */
async function planScan(
  options: ScanOptions,
  first: ClusterObservation,
  prepare: (observation: ClusterObservation) => Promise<unknown>,
): Promise<ClusterPlan> {
  const { engine, cluster, request, signal } = options;
  const policy = options.policy ?? (await readPolicy(engine, cluster.id));
  // Include rejected and large copies: only the facts read below show whether they are possible now.
  const draft = await computePlan(options, {
    observation: assumeSmallestSizes(first),
    policy,
    ignoreRejections: true,
  });
  if (isIdle(draft) && (request === undefined || draft.blocker !== undefined)) {
    await prepare(first);
    const plan = await computePlan(options, { observation: first, policy, isRecorded: true });
    // Recording the scan may reveal new work, for example if a template has been a regular guest in the
    // meantime.
    if (isIdle(plan)) return { observation: first, policy, plan };
  }
  const { client, cache } = cluster;
  const nodes = first.nodes.map(({ name }) => name);
  // A replica that is about to be changed may have been edited since it was cached.
  const sources = draft.placements.flatMap(({ method, sourceVmid, vmid }) =>
    method ? [sourceVmid, vmid ?? sourceVmid] : [],
  );
  const confirmed = await confirmObservation({ client, observation: first, cache, nodes, sources, signal });
  const observation = await proveObservation({ ...engine, client, signal }, confirmed);
  await prepare(observation);
  const checked = await readFacts(options, { observation, policy });
  return { observation, policy, plan: await computePlan(options, { ...checked, isRecorded: true }) };
}

function isIdle({ steps, updates, removals }: Plan): boolean {
  return steps.length === 0 && updates.length === 0 && removals.length === 0;
}

/**
 * Adds the privileges, host resources and sizes needed to check the candidate copies, if there are any.
 */
async function readFacts(options: ScanOptions, { observation, policy }: PlanSources): Promise<PlanSources> {
  const { cluster, signal } = options;
  const { steps, updates } = await computePlan(options, {
    observation: assumeSmallestSizes(observation),
    policy,
    ignoreRejections: true,
  });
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

/** Scans a cluster and records the result, without planning. */
export function scanOnce(options: ScanOptions): Promise<ScanResult> {
  return withSpan({ name: 'scan', about: { cluster: options.cluster.id } }, async () => {
    const observation = await observe(options);
    await processScan(options, { observation }, 'inventory');
    return { observation };
  });
}

/**
 * Scans a cluster, records the result and brings its stored blockers up to date, without starting any work. Only
 * this kind of scan stops early if nothing has changed.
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

interface ScanResult {
  observation: ClusterObservation;
}

function processScan(options: ScanOptions, scan: ProvenScan, purpose: PendingScan['purpose']) {
  const { observation } = scan;
  const { engine, cluster, lease, signal } = options;
  const store = lease ? guardStore(engine.store, lease) : engine.store;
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

/** The evaluations that a scan has found nothing to plan for, or has planned. */
const planned = new WeakSet<ClusterEvaluation>();

/**
 * Plans a recorded scan if the cluster has a blocker, because only Proxmox shows whether that still applies, or if its
 * state has changed and a copy or removal is outstanding. If a Proxmox request fails, the blockers stay as they are.
 */
async function refreshBlockers(
  options: ScanOptions,
  first: ClusterObservation,
  beforePlan: () => Promise<void>,
): Promise<void> {
  const { engine, cluster, lease, signal } = options;
  const { id: clusterId, client } = cluster;
  const evaluation = await readClusterEvaluation(engine, clusterId);
  if (!evaluation || (planned.has(evaluation) && !evaluation.hasStoredBlockers)) return;
  const isOutstanding =
    evaluation.hasStoredBlockers ||
    evaluation.originals.some(({ placements }) => placements.some(isAwaitingPlan)) ||
    (await engine.store.prisma.pendingRemoval.count({ where: { clusterId } })) > 0;
  try {
    if (isOutstanding) {
      const { plan, observation } = await planScan(options, first, beforePlan);
      if (plan.blocker !== undefined && plan.blocker.code !== 'PAUSED') return;
      const { keep } = await partitionPlannedRemovals({ client, signal }, plan.removals);
      const copies = listPlanBlockers(plan).filter(({ kind }) => kind !== 'DEGRADED');
      const failed = evaluation.originals.flatMap(({ failedSteps }) => failedSteps);
      const lifted = listLiftedFailures(failed, plan, observation);
      const found = [...copies, ...lifted, ...keep.map(toRemovalBlocker)];
      await unlessScanSuperseded(
        lease ? guardStore(engine.store, lease) : engine.store,
        observation,
        (store) =>
          store.transaction((database) =>
            savePlanBlockers(database, clusterId, found, ({ subject }) => subject !== 'link'),
          ),
      );
    }
    planned.add(evaluation);
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    engine.logger.warn({ clusterId, code: error.code }, `Failed to plan after a scan: ${error.message}`);
  }
}

function isAwaitingPlan({ lack, exclusion, nodeState }: NodePlacement): boolean {
  const isOpen = lack?.status === 'MISSING' || lack?.status === 'OUTDATED' || lack?.status === 'FAILED';
  return isOpen && !exclusion && nodeState === 'ONLINE';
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

/** Records a scan, unless a newer scan has already been recorded. */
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

/** The planning inputs that do not come from the database. */
interface PlanSources {
  observation: ClusterObservation;
  policy: ReplicationPolicy;
  facts?: ClusterFacts;
  ignoreRejections?: boolean;
  /** Whether the scan is recorded, so that the plan may update the list of pending removals. */
  isRecorded?: boolean;
}

async function computePlan(
  options: ScanOptions,
  { isRecorded = false, ...sources }: PlanSources,
): Promise<Plan> {
  const { engine, cluster, request, lease } = options;
  const input = await readPlanInput(options, sources);
  const plan = planReplication(input);
  if (plan.blocker !== undefined) return plan;
  // The gate sees the whole cluster, so that a series of narrow requests cannot bypass its limit.
  const whole = coversCluster(request) ? plan : planReplication({ ...input, request: {} });
  const decision = await engine.planning.gateRemovals(cluster.id, listSelectedRemovals(whole));
  // The preview of another policy must not change the list.
  if (isRecorded && options.policy === undefined)
    await decision.save(lease ? guardStore(engine.store, lease) : engine.store);
  return deferRemovals(plan, decision.reasons);
}

/** Combines a scan and a policy with the planning inputs from the database. */
export async function readPlanInput(
  { engine, cluster, request }: ScanOptions,
  { ignoreRejections = false, ...basis }: PlanSources,
): Promise<PlanInput> {
  const { prisma } = engine.store;
  const unfinished = { clusterId: cluster.id, phase: { notIn: [...finalPhases] } };
  const [rows, running, rejections, versions, pendingRemovals, findFamily] = await Promise.all([
    readTemplateRows(prisma, await readClusterKey(engine, cluster.id)),
    prisma.replicationStep.findMany({ where: unfinished }),
    ignoreRejections ? [] : readRejections(prisma, cluster.id),
    readVersionFacts(engine, cluster.id),
    engine.planning.listOriginalRemovals(cluster.id),
    engine.planning.loadFamilyLookup(cluster.id),
  ]);
  return {
    ...basis,
    rows,
    running,
    rejections,
    rejectedUpdates: await readRejectedUpdates(prisma, cluster.id),
    ...versions,
    pendingRemovals,
    findFamily,
    request,
  };
}

/** Reads the columns that identify a cluster's template rows, and its name. */
export function readClusterKey({ store }: Pick<ReplicationRuntime, 'store'>, id: string) {
  const select = { id: true, host: true, name: true };
  return store.prisma.cluster.findUniqueOrThrow({ where: { id }, select });
}

/**
 * Returns, for each placement, the latest copy that Proxmox rejected permanently, unless a later copy
 * succeeded.
 */
async function readRejections(
  database: Pick<Database, 'replicationStep'>,
  clusterId: string,
): Promise<PastRejection[]> {
  const rejected = await database.replicationStep.findMany({
    where: { clusterId, kind: 'REPLICA', rejectedAt: { not: null }, basis: { not: null } },
    orderBy: { id: 'asc' },
  });
  if (rejected.length === 0) return [];
  const sources = [...new Set(rejected.map(({ sourceVmid }) => sourceVmid))];
  const completed = await database.replicationStep.groupBy({
    by: ['sourceVmid', 'targetNode'],
    where: { clusterId, kind: 'REPLICA', phase: 'DONE', sourceVmid: { in: sources } },
    _max: { id: true },
  });
  const lastCompleted = new Map(
    completed.map((row) => [formatPlacementKey(row.sourceVmid, row.targetNode), row._max.id ?? 0]),
  );
  const last = new Map(rejected.map((row) => [formatPlacementKey(row.sourceVmid, row.targetNode), row]));
  return [...last].flatMap(([pair, row]) => {
    const { id, sourceVmid, targetNode, runId, errorMessage, basis } = row;
    if (basis === null || id < (lastCompleted.get(pair) ?? 0)) return [];
    const message = errorMessage ?? 'Proxmox rejected the copy';
    const code = readFailureCode(row) ?? 'TASK_FAILED';
    return [{ sourceVmid, targetNode, runId, code, message, cause: parseCause(row.errorCause), basis }];
  });
}

/** Returns the planning inputs that depend on the versions and aliases of families. */
export async function readVersionFacts(
  context: Pick<ReplicationRuntime, 'store' | 'clock'>,
  clusterId: string,
) {
  const {
    originals = [],
    abandoned,
    reservedNames,
    aliasHolders,
  } = (await readClusterEvaluation(context, clusterId)) ?? {};
  return {
    retired: new Set(originals.flatMap(({ vmid, withdrawal }) => (withdrawal === 'RETIRED' ? vmid : []))),
    revoked: new Set(originals.flatMap(({ vmid, isRevoked }) => (isRevoked ? vmid : []))),
    aliases: new Map(originals.flatMap(({ vmid, demand }) => (demand ? [[vmid, demand] as const] : []))),
    abandoned,
    reservedNames,
    aliasHolders,
  };
}
