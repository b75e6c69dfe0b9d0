import { z } from 'zod';
import type { ClusterObservation } from '../../inventory/observation.ts';
import { readTemplateRows } from '../../inventory/template-rows.ts';
import {
  announceRuns,
  getCluster,
  JobError,
  runIdempotent,
  type EngineCluster,
  type JobRuntime,
  type ManualTrigger,
  type RunRow,
} from '../../jobs/index.ts';
import { didYouMean } from '../../lib/suggestions.ts';
import type { Database } from '../../store/database.ts';
import type { PlacementKey } from './plan/types.ts';
import type { ReplicationRuntime } from './runtime.ts';
import { scanOnce } from './scan.ts';
import type { ReplicationRequest } from './types.ts';

/** Asks for runs of every cluster that a request means. @throws ReplicationError */
export async function requestReplication(
  engine: ReplicationRuntime,
  request: ReplicationRequest,
): Promise<RunRow[]> {
  const ids = request.clusterId === undefined ? [...engine.clusters.keys()] : [request.clusterId];
  const clusters = ids.map((id) => getCluster(engine, id));
  const { idempotencyKey, ...input } = request;
  await validateRequest(engine, { ...request, clusters });
  const runIds = await runIdempotent(
    engine,
    { key: idempotencyKey, mutation: 'replicate', input },
    async (database) => {
      const runs: RunRow[] = [];
      for (const { id } of clusters)
        runs.push(await joinOrQueue(engine, database, { clusterId: id, request }));
      return runs.map(({ id }) => id);
    },
  );
  const runs = await engine.store.prisma.replicationRun.findMany({
    where: { id: { in: runIds } },
    orderBy: { id: 'asc' },
  });
  announceRuns(engine, runs);
  return runs;
}

interface ClusterRequest {
  clusterId: string;
  request: ReplicationRequest;
}

/** Asks for a run of one cluster, and tells of it. */
export async function queueReplication(engine: JobRuntime, request: ClusterRequest): Promise<RunRow> {
  const run = await engine.store.transaction((database) => joinOrQueue(engine, database, request));
  announceRuns(engine, [run]);
  return run;
}

/**
 * A request that comes while a run of its kind (asked for by somebody, or by the clock) is queued becomes part of it; one
 * that runs already is not changed any more.
 */
async function joinOrQueue(
  { clock }: JobRuntime,
  database: Database,
  { clusterId, request }: ClusterRequest,
): Promise<RunRow> {
  const { vmids, nodes, places, trigger, retry = false } = request;
  const queued = await database.replicationRun.findFirst({
    // One that was begun and is held has its steps already.
    where: { clusterId, kind: 'REPLICATION', status: 'QUEUED', cancelRequestedAt: null, startedAt: null },
    orderBy: { id: 'desc' },
  });
  const asked = trigger === 'MUTATION' || trigger === 'COMMAND';
  const scope = { vmids, nodes, places, asked, retry };
  const planned = queued === null ? undefined : storedRequestSchema.parse(JSON.parse(queued.request));
  const both = planned?.asked === asked ? mergeScopes(planned, scope) : undefined;
  if (queued !== null && both !== undefined) {
    const joined = JSON.stringify({ ...both, asked, retry: retry || planned?.retry });
    // Another server may have begun it meanwhile, or added to it.
    const asRead = { id: queued.id, startedAt: null, cancelRequestedAt: null, request: queued.request };
    const data = { request: joined };
    const { count } = await database.replicationRun.updateMany({ where: asRead, data });
    if (count === 1) return { ...queued, ...data };
  }
  const createdAt = new Date(clock.now());
  return database.replicationRun.create({
    data: { clusterId, trigger, createdAt, request: JSON.stringify(scope) },
  });
}

/** Retries a replication run by planning the same scope again. */
export async function retryReplication(
  engine: JobRuntime,
  run: RunRow,
  trigger: ManualTrigger,
): Promise<RunRow> {
  const { vmids, nodes, places } = storedRequestSchema.parse(JSON.parse(run.request));
  // Its names were checked when it was asked for, of several clusters perhaps.
  return queueReplication(engine, {
    clusterId: run.clusterId,
    request: { vmids, nodes, places, trigger, retry: true },
  });
}

/** What a request asked for, as stored in its run. */
export const storedRequestSchema = z.object({
  vmids: z.array(z.int()).optional(),
  nodes: z.array(z.string()).optional(),
  places: z.array(z.object({ vmid: z.int(), node: z.string() })).optional(),
  /** Somebody asked for it: it covers templates that are replicated on demand only. */
  asked: z.boolean().default(false),
  /** Also what was refused before. */
  retry: z.boolean().default(false),
});

/** What a request is about: templates and nodes, or single places; nothing given = everything. */
export interface RequestScope {
  readonly vmids?: readonly number[];
  readonly nodes?: readonly string[];
  readonly places?: readonly PlacementKey[];
}

/**
 * The smallest scope that covers both; whoever asks for everything gets everything. undefined where it would cover places
 * that nobody asked for: single places do not go together with lists of templates and nodes.
 */
export function mergeScopes(a: RequestScope, b: RequestScope): RequestScope | undefined {
  if (isEverything(a) || isEverything(b)) return {};
  if (a.places && b.places) return { places: mergePlacements(a.places, b.places) };
  if (a.places || b.places) return undefined;
  return { vmids: mergeLists(a.vmids, b.vmids), nodes: mergeLists(a.nodes, b.nodes) };
}

function isEverything({ vmids, nodes, places }: RequestScope): boolean {
  return vmids === undefined && nodes === undefined && places === undefined;
}

function mergePlacements(a: readonly PlacementKey[], b: readonly PlacementKey[]): PlacementKey[] {
  return [...new Map([...a, ...b].map((place) => [`${place.vmid} ${place.node}`, place])).values()];
}

function mergeLists<Item>(
  a: readonly Item[] | undefined,
  b: readonly Item[] | undefined,
): Item[] | undefined {
  return a === undefined || b === undefined ? undefined : [...new Set([...a, ...b])];
}

/** What a request names, and the clusters that it is about. */
export interface NamedScope extends RequestScope {
  readonly clusters: readonly EngineCluster[];
}

/** What one cluster knows of the names in a request. */
interface ClusterNames {
  readonly clusterId: string;
  /** Guests that are originals, or bases of classes. */
  readonly originals: ReadonlySet<number>;
  /** Replicas and their sources. */
  readonly replicas: ReadonlyMap<number, number | null>;
  /** Guests that are no templates; only a scan knows them. */
  readonly guests: ReadonlySet<number>;
  /** Guests of which nobody can tell: they are on a node that is offline, or may not be read. */
  readonly doubtful: ReadonlySet<number>;
  readonly nodes: ReadonlySet<string>;
  /** Nothing could be seen: what is not known here may be there all the same. */
  readonly hidden: boolean;
}

/**
 * Refuses names that no cluster of the request has: a typing error would find nothing to do, and succeed. What the store
 * does not know is looked for on the clusters first; where one cannot be seen, nothing is refused.
 * @throws ReplicationError TEMPLATE_NOT_FOUND, NODE_NOT_FOUND
 */
export async function validateRequest(engine: ReplicationRuntime, scope: NamedScope): Promise<void> {
  if (listNames(scope).length === 0) return;
  const stored = await Promise.all(scope.clusters.map((cluster) => readClusterNames(engine, cluster.id)));
  if (findUnknownName(stored, scope) === undefined) return;
  const seen = await Promise.all(scope.clusters.map((cluster) => scanClusterNames(engine, cluster)));
  const fault = findUnknownName(seen, scope);
  if (fault && seen.every(({ hidden }) => !hidden)) throw fault;
}

async function scanClusterNames(engine: ReplicationRuntime, cluster: EngineCluster): Promise<ClusterNames> {
  const { observation } = await scanOnce({ engine, cluster });
  return readClusterNames(engine, cluster.id, observation);
}

async function readClusterNames(
  { store: { prisma } }: ReplicationRuntime,
  clusterId: string,
  observation?: ClusterObservation,
): Promise<ClusterNames> {
  const cluster = await prisma.cluster.findUniqueOrThrow({ where: { id: clusterId } });
  const rows = (await readTemplateRows(prisma, cluster)).filter(({ state }) => state !== 'MISSING');
  const nodes = await prisma.node.findMany({ where: { clusterId }, select: { name: true } });
  return {
    clusterId,
    originals: new Set(rows.filter(({ isReplica }) => !isReplica).map(({ vmid }) => vmid)),
    replicas: new Map(
      rows.filter(({ isReplica }) => isReplica).map(({ vmid, sourceVmid }) => [vmid, sourceVmid]),
    ),
    guests: listVmids(observation, false),
    doubtful: listVmids(observation, undefined),
    nodes: new Set(nodes.map(({ name }) => name)),
    hidden: observation !== undefined && (!observation.reachable || observation.guestsHidden !== undefined),
  };
}

function listVmids(observation: ClusterObservation | undefined, template: boolean | undefined): Set<number> {
  const found = observation?.guests.filter((guest) => guest.template === template) ?? [];
  return new Set(found.map(({ vmid }) => vmid));
}

/** A template or a node that a request names, and where it does so; undefined where its code says that. */
interface RequestedName {
  readonly vmid?: number;
  readonly node?: string;
  readonly field?: readonly string[];
}

function listNames({ vmids = [], nodes = [], places = [] }: RequestScope): RequestedName[] {
  return [
    ...vmids.map((vmid) => ({ vmid })),
    ...nodes.map((node) => ({ node })),
    ...places.flatMap(({ vmid, node }, place) => [
      { vmid, field: ['places', String(place), 'vmid'] },
      { node, field: ['places', String(place), 'node'] },
    ]),
  ];
}

/** What is wrong with a request; undefined when every name in it is known. Pure. */
function findUnknownName(known: readonly ClusterNames[], scope: RequestScope): JobError | undefined {
  const originals = new Set(known.flatMap((one) => [...one.originals, ...one.doubtful]));
  const nodes = new Set(known.flatMap((one) => [...one.nodes]));
  const wrong = listNames(scope).find(({ vmid, node }) =>
    vmid === undefined ? !nodes.has(node ?? '') : !originals.has(vmid),
  );
  if (wrong === undefined) return undefined;
  const where = known.map(({ clusterId }) => clusterId).join(' or ');
  const { vmid, node = '', field } = wrong;
  if (vmid !== undefined)
    return new JobError('TEMPLATE_NOT_FOUND', describeVmid(vmid, { known, where }), { field });
  const names = [...nodes].sort();
  const message = `There is no node "${node}" in ${where}${didYouMean(node, names) || `; there are ${names.join(', ')}`}`;
  return new JobError('NODE_NOT_FOUND', message, { field });
}

function describeVmid(
  vmid: number,
  { known, where }: { known: readonly ClusterNames[]; where: string },
): string {
  const copies = known.find(({ replicas }) => replicas.has(vmid));
  const source = copies?.replicas.get(vmid);
  if (copies)
    return `Template ${vmid} of ${copies.clusterId} is a replica${source ? ` of ${source}: ask for that` : ''}`;
  const guest = known.find(({ guests }) => guests.has(vmid));
  if (guest) return `Guest ${vmid} of ${guest.clusterId} is no template`;
  return `There is no template ${vmid} in ${where}: hub template list shows those that are there`;
}
