import { readTemplateRows } from '../../../inventory/observe/known-templates.ts';
import type { ClusterObservation } from '../../../inventory/observe/observation.ts';
import { suggest } from '../../../lib/did-you-mean.ts';
import type { Engine, EngineCluster } from '../engine.ts';
import { ReplicationError } from '../replication-error.ts';
import { scanOnce } from '../run/survey.ts';
import type { Scope } from '../run/join-scopes.ts';

/** What a request names, and the clusters that it is about. */
export interface NamedScope extends Scope {
  readonly clusters: readonly EngineCluster[];
}

/** What one cluster knows of the names in a request. */
interface Known {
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
export async function checkRequest(engine: Engine, scope: NamedScope): Promise<void> {
  if (listNames(scope).length === 0) return;
  const stored = await Promise.all(scope.clusters.map((cluster) => readKnown(engine, cluster.id)));
  if (findFault(stored, scope) === undefined) return;
  const seen = await Promise.all(scope.clusters.map((cluster) => look(engine, cluster)));
  const fault = findFault(seen, scope);
  if (fault && seen.every(({ hidden }) => !hidden)) throw fault;
}

async function look(engine: Engine, cluster: EngineCluster): Promise<Known> {
  const { observation } = await scanOnce({ engine, cluster });
  return readKnown(engine, cluster.id, observation);
}

async function readKnown(
  { store: { prisma } }: Engine,
  clusterId: string,
  observation?: ClusterObservation,
): Promise<Known> {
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
    hidden: observation !== undefined && (!observation.reachable || observation.blind !== undefined),
  };
}

function listVmids(observation: ClusterObservation | undefined, template: boolean | undefined): Set<number> {
  const found = observation?.guests.filter((guest) => guest.template === template) ?? [];
  return new Set(found.map(({ vmid }) => vmid));
}

/** A template or a node that a request names, and where it does so; undefined where its code says that. */
interface Named {
  readonly vmid?: number;
  readonly node?: string;
  readonly field?: readonly string[];
}

function listNames({ vmids = [], nodes = [], places = [] }: Scope): Named[] {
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
function findFault(known: readonly Known[], scope: Scope): ReplicationError | undefined {
  const originals = new Set(known.flatMap((one) => [...one.originals, ...one.doubtful]));
  const nodes = new Set(known.flatMap((one) => [...one.nodes]));
  const wrong = listNames(scope).find(({ vmid, node }) =>
    vmid === undefined ? !nodes.has(node ?? '') : !originals.has(vmid),
  );
  if (wrong === undefined) return undefined;
  const where = known.map(({ clusterId }) => clusterId).join(' or ');
  const { vmid, node = '', field } = wrong;
  if (vmid !== undefined)
    return new ReplicationError('TEMPLATE_NOT_FOUND', describeVmid(vmid, { known, where }), { field });
  const names = [...nodes].sort();
  const message = `There is no node "${node}" in ${where}${suggest(node, names) || `; there are ${names.join(', ')}`}`;
  return new ReplicationError('NODE_NOT_FOUND', message, { field });
}

function describeVmid(vmid: number, { known, where }: { known: readonly Known[]; where: string }): string {
  const copies = known.find(({ replicas }) => replicas.has(vmid));
  const source = copies?.replicas.get(vmid);
  if (copies)
    return `Template ${vmid} of ${copies.clusterId} is a replica${source ? ` of ${source}: ask for that` : ''}`;
  const guest = known.find(({ guests }) => guests.has(vmid));
  if (guest) return `Guest ${vmid} of ${guest.clusterId} is no template`;
  return `There is no template ${vmid} in ${where}: hub template list shows those that are there`;
}
