import { readFailureCode } from '../../guests/index.ts';
import { readClusterFacts, type ClusterFacts } from '../../inventory/cluster-facts.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import {
  recordObservation,
  unlessScanSuperseded,
  type RecordSummary,
} from '../../inventory/record/recorder.ts';
import { confirmObservation } from '../../inventory/scan/confirmation.ts';
import { observeCluster } from '../../inventory/scan/scanner.ts';
import { readTrackedTemplates, readTemplateRows, type ClusterKey } from '../../inventory/template-rows.ts';
import { finalPhases, guardStore, type EngineCluster, type Lease } from '../../jobs/index.ts';
import type { Limiter } from '../../lib/concurrency.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import { chunk } from '../../store/chunk.ts';
import type { Database } from '../../store/database.ts';
import { readPolicy } from './effective-policy.ts';
import { diffPlacementDecisions } from './plan/decisions.ts';
import { planReplication } from './plan/planner.ts';
import type { PastRejection, Plan, PlanRequest } from './plan/types.ts';
import type { ReplicationPolicy } from './policy/policy.ts';
import type { ReplicationRunContext, ReplicationRuntime } from './runtime.ts';

export interface ScanOptions {
  engine: ReplicationRuntime;
  cluster: EngineCluster;
  request?: PlanRequest;
  /** To plan by; the one that holds for the cluster unless told. */
  policy?: ReplicationPolicy;
  /** While a lease is held: what is recorded is written under it. */
  lease?: Pick<Lease, 'guard'>;
  /** Where the cluster waits until others are read; the engine's unless told. */
  limiter?: Pick<Limiter, 'run'>;
  signal?: AbortSignal;
}

/** What is there and what is to be done about it. */
export interface ClusterPlan {
  observation: ClusterObservation;
  policy: ReplicationPolicy;
  plan: Plan;
}

/**
 * Observes a cluster, records what was seen, and plans. A plan that has something to do, or that somebody asked for, is
 * made again from what the nodes themselves say, because the cluster's lists lag behind; and where there are copies to
 * be made, from what they want of the nodes.
 */
export async function scanAndPlan(options: ScanOptions): Promise<ClusterPlan> {
  const { engine, cluster, request } = options;
  const policy = options.policy ?? (await readPolicy(engine, cluster.id));
  const first = await observe(options);
  // What was refused before may be possible by now: only what is read next can tell.
  const draft = await computePlan(options, { observation: first, policy, ignoreRejections: true });
  if (isIdle(draft) && (request === undefined || draft.blocker !== undefined)) {
    await record(options, first);
    const plan = await computePlan(options, { observation: first, policy });
    // What was recorded may have told something new: that a template was none in between, say.
    if (isIdle(plan)) return { observation: first, policy, plan };
  }
  const observation = await confirm(options, first, draft);
  await record(options, observation);
  const facts = await readFacts(options, { observation, policy });
  return { observation, policy, plan: await computePlan(options, { observation, policy, facts }) };
}

function isIdle({ steps, removals }: Plan): boolean {
  return steps.length === 0 && removals.length === 0;
}

function confirm(
  { cluster, signal }: ScanOptions,
  observation: ClusterObservation,
  draft: Plan,
): Promise<ClusterObservation> {
  const { client, cache } = cluster;
  const nodes = observation.nodes.map(({ name }) => name);
  const sources = draft.steps.map(({ sourceVmid }) => sourceVmid);
  return confirmObservation({ client, observation, cache, nodes, sources, signal });
}

/** What the copies that could be made want of their nodes; undefined when there are none. */
async function readFacts(
  options: ScanOptions,
  { observation, policy }: PlanSources,
): Promise<ClusterFacts | undefined> {
  const { cluster, signal } = options;
  const { steps } = await computePlan(options, { observation, policy, ignoreRejections: true });
  if (steps.length === 0) return undefined;
  const vmids = new Set(steps.flatMap(({ sourceVmid, copyVmid }) => [sourceVmid, copyVmid]));
  const guests = observation.templates.flatMap(({ vmid, details }) =>
    details && vmids.has(vmid) ? [details] : [],
  );
  const nodes = [...new Set(steps.map(({ targetNode }) => targetNode))];
  return readClusterFacts({ client: cluster.client, guests, nodes, storages: observation.storages, signal });
}

/** One scan: observes and records. */
export function scanOnce(
  options: ScanOptions,
): Promise<{ observation: ClusterObservation; summary: RecordSummary }> {
  const { engine, cluster } = options;
  return engine.tracing.withSpan({ name: 'scan', about: { cluster: cluster.id } }, async () => {
    const observation = await observe(options);
    return { observation, summary: await record(options, observation) };
  });
}

async function observe({
  engine,
  cluster,
  limiter = engine.scanLimiter,
  signal,
}: ScanOptions): Promise<ClusterObservation> {
  const { client, cache, id: clusterId } = cluster;
  const known = await readTrackedTemplates(engine.store.prisma, await readKey(engine, clusterId));
  return observeCluster({ client, clusterId, known, cache, clock: engine.clock, limiter, signal });
}

/** Where a later scan is recorded already nothing follows from this one, and nobody is told of it. */
async function record(
  { engine, cluster, lease, signal }: ScanOptions,
  observation: ClusterObservation,
): Promise<RecordSummary> {
  const { clock, events } = engine;
  const store = lease ? guardStore(engine.store, lease) : engine.store;
  const { host, name } = await readKey(engine, cluster.id);
  const findFamily = await engine.hooks.loadFamilyLookup(cluster.id);
  const summary = await recordObservation(store, observation, { host, name, now: clock.now(), findFamily });
  if (!summary.isRecorded) return summary;
  const { reachable, guestsHidden, failure, templates } = observation;
  const clusterId = cluster.id;
  const reached = reachable && !guestsHidden;
  const { code: errorCode, message: errorMessage } = failure ?? {};
  events.emit('scan', { clusterId, reached, templates: templates.length, errorCode, errorMessage });
  for (const { kind, vmid } of summary.changes) {
    const node = templates.find((template) => template.vmid === vmid)?.node;
    events.emit('template', { clusterId, vmid, node, change: kind });
  }
  if (reached)
    await unlessScanSuperseded(store, observation, async (following) => {
      for (const listener of engine.hooks.scanListeners)
        await listener({ store: following, client: cluster.client, observation, signal });
    });
  return summary;
}

/** What is planned from, beside the store. */
interface PlanSources {
  observation: ClusterObservation;
  policy: ReplicationPolicy;
  facts?: ClusterFacts;
  /** As if nothing had been refused before. */
  ignoreRejections?: boolean;
}

async function computePlan(
  { engine, cluster, request }: ScanOptions,
  { ignoreRejections = false, ...basis }: PlanSources,
): Promise<Plan> {
  const { prisma } = engine.store;
  const unfinished = { clusterId: cluster.id, phase: { notIn: [...finalPhases] } };
  const [rows, running, rejections, retired, leaving, findFamily] = await Promise.all([
    readTemplateRows(prisma, await readKey(engine, cluster.id)),
    prisma.replicationStep.findMany({ where: unfinished }),
    ignoreRejections ? [] : readRejections(prisma, cluster.id),
    readRetired(prisma, cluster.id),
    engine.hooks.listOriginalRemovals(cluster.id),
    engine.hooks.loadFamilyLookup(cluster.id),
  ]);
  return planReplication({ ...basis, rows, running, rejections, retired, leaving, findFamily, request });
}

function readKey({ store }: ReplicationRuntime, id: string): Promise<ClusterKey & { name: string }> {
  const select = { id: true, host: true, name: true };
  return store.prisma.cluster.findUniqueOrThrow({ where: { id }, select });
}

/** Copies that were refused for good, the last of each source and node, unless a later one was made. */
async function readRejections(
  database: Pick<Database, 'replicationStep'>,
  clusterId: string,
): Promise<PastRejection[]> {
  const refused = await database.replicationStep.findMany({
    where: { clusterId, kind: 'REPLICA', refusedAt: { not: null }, basis: { not: null } },
    orderBy: { id: 'asc' },
  });
  if (refused.length === 0) return [];
  const sources = [...new Set(refused.map(({ sourceVmid }) => sourceVmid))];
  const made = await database.replicationStep.groupBy({
    by: ['sourceVmid', 'targetNode'],
    where: { clusterId, kind: 'REPLICA', phase: 'DONE', sourceVmid: { in: sources } },
    _max: { id: true },
  });
  const lastMade = new Map(made.map((row) => [placementKey(row), row._max.id ?? 0]));
  const last = new Map(refused.map((row) => [placementKey(row), row]));
  return [...last].flatMap(([pair, row]) => {
    const { id, sourceVmid, targetNode, runId, errorMessage, basis } = row;
    if (basis === null || id < (lastMade.get(pair) ?? 0)) return [];
    const message = errorMessage ?? 'Proxmox refused the copy';
    const code = readFailureCode(row) ?? 'TASK_FAILED';
    return [{ sourceVmid, targetNode, runId, code, message, basis }];
  });
}

function placementKey({ sourceVmid, targetNode }: { sourceVmid: number; targetNode: string }): string {
  return `${sourceVmid}/${targetNode}`;
}

/** VMIDs of a cluster's originals whose version was retired, and that no channel points to. */
export async function readRetired(
  database: Pick<Database, 'template'>,
  clusterId: string,
): Promise<ReadonlySet<number>> {
  const rows = await database.template.findMany({
    where: { clusterId, isReplica: false, version: { retiredAt: { not: null }, channels: { none: {} } } },
    select: { vmid: true },
  });
  return new Set(rows.map(({ vmid }) => vmid));
}

/**
 * Plans once after a policy was set or reset, and begins nothing: what the policy wants is told at once, and not only by
 * the next run. Where the cluster fails meanwhile, that one tells it.
 */
export async function refreshPlan({
  engine,
  cluster,
  lease,
  journal,
  signal,
}: ReplicationRunContext): Promise<void> {
  try {
    const { plan } = await scanAndPlan({ engine, cluster, lease, signal });
    await journal.transaction((database) => savePlanDecisions(database, plan));
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    const { code, message } = error;
    engine.logger.warn({ clusterId: cluster.id, code }, `no plan by the new policy yet: ${message}`);
  }
}

/** Keeps what a plan says of originals on nodes where no current replica is. Only what has changed is written. */
export async function savePlanDecisions(database: Pick<Database, 'planVerdict'>, plan: Plan): Promise<void> {
  const { clusterId } = plan;
  const known = await database.planVerdict.findMany({ where: { clusterId } });
  const { written, taken } = diffPlacementDecisions(known, plan);
  for (const [sourceVmid, verdicts] of Map.groupBy(taken, (verdict) => verdict.sourceVmid)) {
    const nodes = verdicts.map(({ node }) => node);
    await database.planVerdict.deleteMany({ where: { clusterId, sourceVmid, node: { in: nodes } } });
  }
  for (const verdicts of chunk(written))
    await database.planVerdict.createMany({ data: verdicts.map((verdict) => ({ ...verdict, clusterId })) });
}
