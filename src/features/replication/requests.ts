import { z } from 'zod';
import { actsAsOriginal } from '../../domain/template-role.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import { inspectRequestedGuests, lacksTemplates } from '../../inventory/scan/new-templates.ts';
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
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import type { Database } from '../../store/database.ts';
import { coversCluster, type PlacementKey } from '../placements/index.ts';
import type { PlanRequest } from './plan/types.ts';
import type { ReplicationRuntime } from './runtime.ts';
import { scanOnce } from './scan.ts';
import type { ReplicationRequest } from './types.ts';

/**
 * Queues a replication run for each cluster that the request applies to. See `Replicator.request`.
 *
 * @param assertAllowed - Throws to refuse the request. A repeated request skips it, and gets the first one's runs.
 */
export async function requestReplication(
  engine: ReplicationRuntime,
  request: ReplicationRequest,
  assertAllowed?: () => void,
): Promise<RunRow[]> {
  const ids = request.clusterId === undefined ? [...engine.clusters.keys()] : [request.clusterId];
  const requested = ids.map((id) => getCluster(engine, id));
  const { idempotencyKey, ...input } = request;
  const clusters = await resolveClusters(engine, { ...request, clusters: requested });
  const runIds = await runIdempotent(
    engine,
    { key: idempotencyKey, mutation: 'replicate', input },
    async (database) => {
      assertAllowed?.();
      const runs: RunRow[] = [];
      for (const { id } of clusters)
        runs.push(await joinOrQueue(engine, database, { clusterId: id, request }));
      return runs.map(({ id }) => id);
    },
  );
  const runs = await engine.store.prisma.replicationRun.findMany({ where: { id: { in: runIds } } });
  announceRuns(engine, runs);
  return runs.toSorted((a, b) => runIds.indexOf(a.id) - runIds.indexOf(b.id));
}

interface ClusterRequest {
  clusterId: string;
  request: ReplicationRequest;
}

/** Queues a replication run for one cluster and wakes its worker. */
export async function queueReplication(engine: JobRuntime, request: ClusterRequest): Promise<RunRow> {
  const run = await engine.store.transaction((database) => joinOrQueue(engine, database, request));
  announceRuns(engine, [run]);
  return run;
}

/** Merges the request into a queued run if possible, or else creates a run. */
async function joinOrQueue(
  { clock }: JobRuntime,
  database: Database,
  { clusterId, request }: ClusterRequest,
): Promise<RunRow> {
  const { vmids, nodes, places, trigger, retry = false } = request;
  const queued = await database.replicationRun.findFirst({
    // A run that was started and requeued already has its steps.
    where: { clusterId, kind: 'REPLICATION', status: 'QUEUED', cancelRequestedAt: null, startedAt: null },
    orderBy: { id: 'desc' },
  });
  const isManual = trigger === 'MUTATION' || trigger === 'COMMAND';
  const incoming = { vmids, nodes, places, asked: isManual, retry };
  const merged = queued && mergeRequests(storedRequestSchema.parse(JSON.parse(queued.request)), incoming);
  if (merged) {
    // Another server may have started or extended the run since it was read.
    const whereUnchanged = {
      id: queued.id,
      startedAt: null,
      cancelRequestedAt: null,
      request: queued.request,
    };
    // A startup (BOOT) run must not postpone any work, whereas an automatic run does. If the startup request joins
    // an automatic run that was queued before the restart, that run therefore becomes a BOOT run.
    const data = { request: JSON.stringify(merged), trigger: trigger === 'BOOT' ? trigger : queued.trigger };
    const { count } = await database.replicationRun.updateMany({ where: whereUnchanged, data });
    if (count === 1) return { ...queued, ...data };
  }
  const createdAt = new Date(clock.now());
  return database.replicationRun.create({
    data: { clusterId, trigger, createdAt, request: JSON.stringify(incoming) },
  });
}

/** Retries a replication run by planning the same scope again. */
export async function retryReplication(
  engine: JobRuntime,
  run: RunRow,
  trigger: ManualTrigger,
): Promise<RunRow> {
  const { vmids, nodes, places } = storedRequestSchema.parse(JSON.parse(run.request));
  // Skip validation: the original request was validated, possibly against several clusters.
  return queueReplication(engine, {
    clusterId: run.clusterId,
    request: { vmids, nodes, places, trigger, retry: true },
  });
}

/** The JSON in a replication run's `request` column. */
export const storedRequestSchema = z.object({
  vmids: z.array(z.int()).optional(),
  nodes: z.array(z.string()).optional(),
  places: z.array(z.object({ vmid: z.int(), node: z.string() })).optional(),
  /** Whether a user requested the run. Only such runs copy templates in ON_DEMAND mode. */
  asked: z.boolean().default(false),
  /** Whether to skip the wait after a failure. */
  retry: z.boolean().default(false),
});

/**
 * The templates and nodes, or the individual placements, that a request covers. An empty scope covers
 * everything.
 */
export type RequestScope = Omit<PlanRequest, 'retry'>;

type StoredRequest = RequestScope & { asked: boolean; retry: boolean };

/** Returns one request that covers both, if possible. A user's request is never merged with an automatic one. */
function mergeRequests(a: StoredRequest, b: StoredRequest): StoredRequest | undefined {
  if (a.asked !== b.asked) return undefined;
  const scope = mergeScopes(a, b);
  return scope && { ...scope, asked: a.asked, retry: a.retry || b.retry };
}

/**
 * Returns the smallest scope that covers both scopes. Returns undefined if only one of them lists individual
 * placements, because merging would add placements that were not requested.
 */
export function mergeScopes(a: RequestScope, b: RequestScope): RequestScope | undefined {
  if (coversCluster(a) || coversCluster(b)) return {};
  if (a.places && b.places) return { places: mergePlacements(a.places, b.places) };
  if (a.places || b.places) return undefined;
  return { vmids: mergeLists(a.vmids, b.vmids), nodes: mergeLists(a.nodes, b.nodes) };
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

/** The templates, nodes and clusters that a replication request applies to. */
export interface NamedScope extends RequestScope {
  readonly clusters: readonly EngineCluster[];
}

/** The VMIDs and node names of one cluster, for validating requests. */
interface ClusterNames {
  readonly clusterId: string;
  /** Includes the class bases with a standing order. */
  readonly originals: ReadonlySet<number>;
  readonly classBases: ReadonlySet<number>;
  /** Maps each replica's VMID to the VMID of its source. */
  readonly replicas: ReadonlyMap<number, number | null>;
  /** VMIDs of the guests that are not templates. Populated only if the data comes from a live scan. */
  readonly guests: ReadonlySet<number>;
  /** Guests that may be templates but are unreadable or on an offline node. */
  readonly unreadable: ReadonlySet<number>;
  readonly nodes: ReadonlySet<string>;
  /** Whether the VMID and node lists may be incomplete because the scan failed or returned no guests. */
  readonly mayBeIncomplete: boolean;
}

/**
 * Returns the clusters that a request applies to, starting with those that are known to have what it names.
 *
 * Rejects VMIDs and nodes that none of them has, so that a typo does not produce an empty, successful run. Scans the
 * clusters before rejecting, and accepts the request if any of them cannot be read.
 *
 * @throws {JobError} `TEMPLATE_NOT_FOUND`, `NODE_NOT_FOUND`
 */
export async function resolveClusters(
  engine: ReplicationRuntime,
  request: NamedScope,
): Promise<readonly EngineCluster[]> {
  if (listNames(request).length === 0) return request.clusters;
  const scope = { ...request, clusters: await narrowClusters(request) };
  const stored = await Promise.all(scope.clusters.map((cluster) => readClusterNames(engine, cluster.id)));
  if (findUnknownName(stored, scope) === undefined) return orderClusters(stored, scope);
  const vmids = listNames(scope).flatMap(({ vmid }) => vmid ?? []);
  const scanned = await Promise.all(
    scope.clusters.map(async (cluster) => {
      // The scan reports a cluster that cannot be read.
      const requested = await ignoreProxmoxError(inspectRequestedGuests(cluster.client, vmids));
      if (requested?.refusal) throw new JobError('TEMPLATE_NOT_FOUND', requested.refusal);
      const observation = await cluster.reader.withNewTemplates(requested?.templates ?? [], () =>
        scanOnce({ engine, cluster }),
      );
      return readClusterNames(engine, cluster.id, observation);
    }),
  );
  const error = findUnknownName(scanned, scope);
  if (error && scanned.every(({ mayBeIncomplete }) => !mayBeIncomplete)) throw error;
  return orderClusters(scanned, scope);
}

/**
 * Omits the clusters in which none of the requested VMIDs is a template. Only Proxmox can tell, because a template may
 * be newer than the last scan. If no cluster would remain, all do, so that the refusal can say what each VMID is.
 */
async function narrowClusters({ clusters, vmids = [] }: NamedScope): Promise<readonly EngineCluster[]> {
  if (clusters.length === 1 || vmids.length === 0) return clusters;
  const isSkipped = await Promise.all(clusters.map(({ client }) => lacksTemplates(client, vmids)));
  const remaining = clusters.filter((_cluster, index) => !isSkipped[index]);
  return remaining.length > 0 ? remaining : clusters;
}

/** A VMID counts for more than a node, because node names often repeat. Equal clusters keep their order. */
function orderClusters(clusterNames: readonly ClusterNames[], scope: NamedScope): EngineCluster[] {
  const names = listNames(scope);
  const hasVmid = ({ originals }: ClusterNames) =>
    names.some(({ vmid }) => vmid !== undefined && originals.has(vmid));
  const hasNode = ({ nodes }: ClusterNames) =>
    names.some(({ node }) => node !== undefined && nodes.has(node));
  return clusterNames
    .toSorted((a, b) => Number(hasVmid(b)) - Number(hasVmid(a)) || Number(hasNode(b)) - Number(hasNode(a)))
    .flatMap(({ clusterId }) => scope.clusters.filter(({ id }) => id === clusterId));
}

async function readClusterNames(
  { store: { prisma } }: ReplicationRuntime,
  clusterId: string,
  observation?: ClusterObservation,
): Promise<ClusterNames> {
  const cluster = await prisma.cluster.findUniqueOrThrow({ where: { id: clusterId } });
  const rows = (await readTemplateRows(prisma, cluster)).filter(({ state }) => state !== 'MISSING');
  const nodes = await prisma.node.findMany({ where: { clusterId }, select: { name: true } });
  const guests = observation?.guests ?? [];
  return {
    clusterId,
    originals: new Set(rows.filter((row) => actsAsOriginal(row) || row.replicate).map(({ vmid }) => vmid)),
    classBases: new Set(rows.filter(({ isClassTemplate }) => isClassTemplate).map(({ vmid }) => vmid)),
    replicas: new Map(
      rows.filter(({ isReplica }) => isReplica).map(({ vmid, sourceVmid }) => [vmid, sourceVmid]),
    ),
    guests: new Set(guests.filter(({ template }) => template === false).map(({ vmid }) => vmid)),
    unreadable: new Set(guests.filter(({ template }) => template === undefined).map(({ vmid }) => vmid)),
    nodes: new Set(nodes.map(({ name }) => name)),
    mayBeIncomplete:
      observation !== undefined && (!observation.reachable || observation.guestsHidden !== undefined),
  };
}

/** A VMID or node name from a request, with the input field to report if the value is unknown. */
interface RequestedName {
  readonly vmid?: number;
  readonly node?: string;
  readonly field?: readonly string[];
}

function listNames({ vmids = [], nodes = [], places = [] }: RequestScope): RequestedName[] {
  return [
    ...vmids.map((vmid) => ({ vmid })),
    ...nodes.map((node) => ({ node })),
    ...places.flatMap(({ vmid, node }, index) => [
      { vmid, field: ['placements', String(index), 'vmid'] },
      { node, field: ['placements', String(index), 'node'] },
    ]),
  ];
}

/** Returns an error for the first requested VMID or node that does not exist in any of the clusters. */
function findUnknownName(clusterNames: readonly ClusterNames[], scope: RequestScope): JobError | undefined {
  const originals = new Set(clusterNames.flatMap((cluster) => [...cluster.originals, ...cluster.unreadable]));
  const nodes = new Set(clusterNames.flatMap((cluster) => [...cluster.nodes]));
  const unknown = listNames(scope).find(({ vmid, node }) =>
    vmid === undefined ? !nodes.has(node ?? '') : !originals.has(vmid),
  );
  if (unknown === undefined) return undefined;
  const where = clusterNames.map(({ clusterId }) => clusterId).join(' or ');
  const { vmid, node = '', field } = unknown;
  if (vmid !== undefined)
    return new JobError('TEMPLATE_NOT_FOUND', describeVmid(vmid, clusterNames, where), { field }).suggest(
      clusterNames.some(({ classBases }) => classBases.has(vmid))
        ? 'template-hub class register-template --replicate'
        : 'template-hub template list',
    );
  const names = [...nodes].sort();
  const message = `Node "${node}" does not exist in ${where}${didYouMean(node, names) || `; available nodes: ${names.join(', ')}`}`;
  return new JobError('NODE_NOT_FOUND', message, { field });
}

function describeVmid(vmid: number, clusterNames: readonly ClusterNames[], where: string): string {
  const withBase = clusterNames.find(({ classBases }) => classBases.has(vmid));
  if (withBase)
    return `Template ${vmid} in ${withBase.clusterId} is the base template of a class. To copy a registered base to the nodes of its class, call registerClassTemplate with replicate: true.`;
  const owner = clusterNames.find(({ replicas }) => replicas.has(vmid));
  const source = owner?.replicas.get(vmid);
  if (owner)
    return `Template ${vmid} in ${owner.clusterId} is a replica${source ? ` of ${source}; request the original instead` : ''}`;
  const guest = clusterNames.find(({ guests }) => guests.has(vmid));
  if (guest) return `Guest ${vmid} in ${guest.clusterId} is not a template`;
  return `Template ${vmid} does not exist in ${where}.`;
}

/** Returns the templates and nodes requested for a manual run, or undefined for an automatic run. */
export function readManualRequest(run: RunRow): PlanRequest | undefined {
  const { asked: isManual, ...request } = storedRequestSchema.parse(JSON.parse(run.request));
  return isManual ? request : undefined;
}
