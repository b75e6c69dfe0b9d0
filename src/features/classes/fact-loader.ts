import {
  createStorageMap,
  findHostBlocker,
  findPrivilegeBlocker,
  findStartBlockers,
  readReservedVmids,
} from '../../guests/index.ts';
import { readClusterFacts } from '../../inventory/cluster-facts.ts';
import { findMeasurement } from '../../inventory/measurements.ts';
import type { ObservedStorage } from '../../inventory/observation.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { GuestKind } from '../../proxmox/guests/address.ts';
import type { Database } from '../../store/database.ts';
import { findManagedBaseVmids, readBases } from './bases.ts';
import { getRetryingClient, refreshInventory, type ClassContext, type DeployableClass } from './context.ts';
import { ClassError } from './errors.ts';
import { inspectPendingRemovals } from './leftover-guests.ts';
import { hasTeacher, listStudents, syncMachines } from './machines.ts';
import { parseClassSettings, splitList, type TemplateRow } from './model.ts';
import type { BaseFacts, ClassFacts, ClassSpec, NodeFacts, SourceFacts } from './plan/facts.ts';
import { readSource, readFallbackSource } from './source.ts';

/**
 * Scans the cluster and reads everything that decides about a class's machines.
 *
 * @throws ClassError CLUSTER_NOT_FOUND, CLUSTER_UNREACHABLE, NO_QUORUM, SOURCE_NOT_FOUND, CLASS_TEMPLATE_AS_SOURCE
 */
export async function loadClassFacts(context: ClassContext, found: DeployableClass): Promise<ClassFacts> {
  const { prisma } = context.store;
  const { clusterId } = found;
  const client = getRetryingClient(context, clusterId);
  await refreshInventory(context, clusterId);
  const original = await readOriginal(context, client, found);
  const order = toClassSpec(found);
  const { nodes, cloneBlocker } = await readNodeFacts(prisma, client, { found, order, source: original });
  const source = { ...original, cloneBlocker };
  const { machines, taken } = await syncMachines(context.store, client, found.id);
  const claimed = await readReservedVmids(prisma, clusterId);
  const pendingRemovals = await inspectPendingRemovals(context.store, client, found.id);
  const isLeaving = ({ vmid }: { vmid: number }) => pendingRemovals.some((guest) => guest.vmid === vmid);
  return {
    order,
    source,
    nodes,
    taken: new Set([...taken, ...claimed]),
    teacherPresent: hasTeacher(machines),
    bases: (await readBaseFacts(prisma, found)).filter((base) => !isLeaving(base)),
    students: listStudents(machines),
    pendingRemovals,
  };
}

/** The original; where it is gone, one of the bases that were made from it. */
async function readOriginal(
  { store: { prisma } }: ClassContext,
  client: ProxmoxClient,
  found: DeployableClass,
): Promise<SourceFacts> {
  const bases = await readBases(prisma, found);
  // A base is orphaned if an unrelated template has taken the VMID of its original.
  const orphan = bases.find(
    ({ state, sourceVmid }) => state === 'ORPHANED' && sourceVmid === found.sourceVmid,
  );
  if (orphan) return readFallbackSource(client, orphan);
  try {
    return await readSource(prisma, client, { clusterId: found.clusterId, vmid: found.sourceVmid });
  } catch (error) {
    const [base] = bases;
    const isGone = error instanceof ClassError && error.code === 'SOURCE_NOT_FOUND';
    if (!isGone || base === undefined) throw error;
    return readFallbackSource(client, base);
  }
}

interface NodeFactsQuery {
  found: DeployableClass;
  order: ClassSpec;
  source: SourceFacts;
}

/** The nodes with what stands in the way of copies there, and why there can be none at all. */
async function readNodeFacts(
  database: Database,
  client: ProxmoxClient,
  { found: { clusterId, pool }, order, source }: NodeFactsQuery,
): Promise<Pick<ClassFacts, 'nodes'> & Pick<SourceFacts, 'cloneBlocker'>> {
  const rows = await readNodes(database, clusterId, source.kind);
  const nodes = rows.filter(({ online }) => online).map(({ name }) => name);
  const asked = { vmids: order.vmids, clusterId, pool };
  const { cloneBlocker, nodes: known } = await readBlockers(database, client, {
    order: asked,
    source,
    nodes,
  });
  return {
    cloneBlocker,
    nodes: rows.map((node) => ({ ...node, startBlockers: [], ...known.get(node.name) })),
  };
}

function toClassSpec(found: DeployableClass): ClassSpec {
  const { storage, snapshot, start, allowFullClones } = parseClassSettings(found);
  return {
    classId: found.id,
    name: found.name,
    teacher: found.teacher,
    namePattern: found.namePattern,
    vmids: { first: found.vmidFirst, last: found.vmidLast },
    nodes: splitList(found.nodes),
    storage,
    snapshot,
    start,
    allowFullClones,
  };
}

async function readBaseFacts(database: Database, found: DeployableClass): Promise<BaseFacts[]> {
  const rows = await readBases(database, found);
  const made = await findManagedBaseVmids(database, found.id);
  return rows.map((row) => toBase(row, made));
}

function toBase(row: TemplateRow & { node: string }, made: ReadonlySet<number>): BaseFacts {
  const { vmid, node, name, generation, sourceGeneration } = row;
  return {
    vmid,
    node,
    name,
    generation: generation ?? undefined,
    sourceGeneration: sourceGeneration ?? undefined,
    removable: made.has(vmid),
  };
}

/** The nodes of a cluster with their storages, as the last scan saw them. */
export async function readNodes(
  database: Pick<Database, 'cluster' | 'node' | 'storage'>,
  clusterId: string,
  kind: GuestKind,
): Promise<Omit<NodeFacts, 'startBlockers' | 'migrationBlocker'>[]> {
  const nodes = await database.node.findMany({ where: { clusterId }, orderBy: { name: 'asc' } });
  const storages = await database.storage.findMany({ where: { clusterId }, orderBy: { name: 'asc' } });
  const cluster = await database.cluster.findUnique({ where: { id: clusterId }, select: { measures: true } });
  const measures = cluster?.measures;
  const content = kind === 'qemu' ? 'images' : 'rootdir';
  return nodes.map(({ name, state, memoryTotal }) => ({
    name,
    online: state === 'ONLINE',
    freeMemory: subtract(memoryTotal, findMeasurement(measures, { name }).used),
    storages: storages
      .filter(({ node }) => node === name)
      .map((storage) => ({
        name: storage.name,
        type: storage.type,
        shared: storage.shared,
        usable: storage.active && storage.enabled && splitList(storage.content).includes(content),
        available: findMeasurement(measures, storage).available ?? undefined,
      })),
  }));
}

function subtract(total: bigint | null, used: number | null | undefined): number | undefined {
  return total === null || used === null || used === undefined ? undefined : Number(total) - used;
}

/** What is asked about copies of an original. */
export interface BlockerQuery {
  order: Pick<ClassSpec, 'vmids'> & { clusterId: string; pool: string | null };
  source: Pick<SourceFacts, 'vmid' | 'node' | 'guest'>;
  /** Those that answer. */
  nodes: readonly string[];
}

/** What stands in the way of copies, and of their start. */
export interface CloneBlockers {
  /** Why there can be none at all. */
  cloneBlocker?: string;
  /** By node: what they would miss there, and why they cannot be moved there. */
  nodes: Map<string, Pick<NodeFacts, 'startBlockers' | 'migrationBlocker'>>;
}

/** What Proxmox would refuse, and what machines would miss. What cannot be asked is not known, and not told. */
async function readBlockers(
  database: Pick<Database, 'storage'>,
  client: ProxmoxClient,
  { order, source, nodes }: BlockerQuery,
): Promise<CloneBlockers> {
  const { vmid, node: home, guest } = source;
  const storages = await readStorages(database, order.clusterId);
  const facts = await readClusterFacts({ client, guests: [guest], nodes, storages });
  const map = createStorageMap(storages);
  const findRefusal = (target: string, migrates: boolean) =>
    findHostBlocker({ vmid, guest, node: home, target, migrates, facts })?.message;
  const right = findPrivilegeBlocker(facts, { pool: order.pool ?? undefined, vmidRange: order.vmids });
  return {
    cloneBlocker: right?.message ?? findRefusal(home, false),
    nodes: new Map(
      nodes.map((node) => {
        const missing = findStartBlockers({ guest, node, facts, storages: map });
        const startBlockers = missing.map(({ message }) => message);
        return [node, { startBlockers, migrationBlocker: findRefusal(node, true) }];
      }),
    ),
  };
}

async function readStorages(
  database: Pick<Database, 'storage'>,
  clusterId: string,
): Promise<ObservedStorage[]> {
  const rows = await database.storage.findMany({ where: { clusterId }, orderBy: { name: 'asc' } });
  return rows.map(({ node, name, type, shared, content, active }) => ({
    node,
    name,
    type,
    shared,
    content: splitList(content),
    active,
  }));
}
