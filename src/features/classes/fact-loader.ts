import { readFormerVmids, readReservedVmids } from '../../guests/index.ts';
import { findCloneBlocker, readAvailability } from '../../inventory/cloneable.ts';
import { readClusterFacts } from '../../inventory/cluster-facts.ts';
import { findMatchingBase } from '../../inventory/lineage/base-copies.ts';
import { findMeasurement } from '../../inventory/measurements.ts';
import { readSizes } from '../../inventory/storage-sizes.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { Database } from '../../store/database.ts';
import { defaultPolicy, expandAlias } from '../placements/index.ts';
import { findManagedBaseVmids, readDeployableBases } from './bases.ts';
import { getRetryingClient, refreshInventory, type ClassContext, type DeployableClass } from './context.ts';
import { ClassError } from './errors.ts';
import { findTeacher, listReservedVmids, listStudents, syncMachines } from './machines.ts';
import { parseClassSettings, splitList } from './model.ts';
import { inspectPendingRemovals } from './pending-removals.ts';
import type { BaseFacts, ClassFacts, ClassSpec, NodeFacts, SourceFacts } from './plan/facts.ts';
import { listNodeStorages } from './plan/storage.ts';
import {
  assertSameSource,
  readFallbackSource,
  readPublishedSource,
  readSource,
  selectCloneable,
} from './source.ts';
import { readStudentBases } from './student-bases.ts';
import { readOtherRanges } from './vmid-reservations.ts';

/**
 * Scans the cluster and loads the input for planning a class.
 *
 * @param readOtherSource - Replaces the class's source, which is its latest publication or else its original.
 * @throws {ClassError} `CLUSTER_NOT_FOUND`, `CLUSTER_UNREACHABLE`, `NO_QUORUM`, `SOURCE_NOT_FOUND` or
 * `CLASS_TEMPLATE_AS_SOURCE`
 */
export async function loadClassFacts(
  context: ClassContext,
  classRow: DeployableClass,
  readOtherSource?: () => Promise<SourceFacts>,
): Promise<ClassFacts> {
  const { prisma } = context.store;
  const { clusterId, sourceBuildId } = classRow;
  const client = getRetryingClient(context, clusterId);
  await refreshInventory(context, clusterId);
  const policy = (await context.replicator.readPolicies([clusterId])).get(clusterId)?.policy ?? defaultPolicy;
  const source = await (readOtherSource?.() ??
    readClassSource(context, client, { ...classRow, copyFrom: policy.copyFrom }));
  const nodes = await readNodes(prisma, clusterId);
  const cluster = await readClusterFacts({
    client,
    guests: [source.guest],
    nodes: nodes.filter(({ state }) => state === 'ONLINE').map(({ name }) => name),
    storages: listNodeStorages(nodes),
  });
  const copied = source.substitute ?? source;
  const subject = { storages: listNodeStorages(nodes), templates: [{ ...copied, details: source.guest }] };
  const { storages } = await readSizes(client, subject, { vmids: [copied.vmid] });
  const { machines, taken } = await syncMachines(context.store, client, classRow.id);
  const claimed = await readReservedVmids(prisma, clusterId);
  const pendingRemovals = await inspectPendingRemovals(context.store, client, classRow.id);
  const isPendingRemoval = ({ vmid }: { vmid: number }) =>
    pendingRemovals.some((guest) => guest.vmid === vmid);
  return {
    policy,
    spec: toClassSpec(classRow),
    source,
    build: sourceBuildId
      ? await context.familyFacts.readBuildSettings(context.store, sourceBuildId)
      : undefined,
    nodes: nodes.map((entry) => ({
      ...entry,
      storages: storages.filter((item) => item.node === entry.name),
    })),
    cluster,
    taken: new Set([...taken, ...claimed]),
    formerVmids: await readFormerVmids(prisma, clusterId, cluster.vmidRule),
    otherRanges: await readOtherRanges(prisma, {
      clusterId,
      classId: classRow.id,
      replicas: policy.vmidRange,
      rule: cluster.vmidRule,
    }),
    templateNames: await readTemplateNames(context, clusterId, nodes),
    reservedVmids: listReservedVmids(machines),
    teacher: findTeacher(machines),
    bases: (await readBaseFacts(prisma, classRow)).filter((base) => !isPendingRemoval(base)),
    ...(await readStudentBases(prisma, classRow.id, listStudents(machines))),
    roster: machines.flatMap(({ number, assignedTo, proxmoxUser }) =>
      number === null ? [] : { number, assignedTo, proxmoxUser },
    ),
    pendingRemovals,
  };
}

/** Reads the latest publication, or the original. If the original is missing or unusable, reads one of the bases. */
async function readClassSource(
  { store: { prisma } }: ClassContext,
  client: ProxmoxClient,
  { copyFrom, ...classRow }: DeployableClass & { copyFrom: 'any' | 'originals' },
): Promise<SourceFacts> {
  const bases = await readDeployableBases(prisma, classRow);
  const { publication: generation } = parseClassSettings(classRow);
  if (generation !== undefined) {
    const cloneable = selectCloneable(bases, await readAvailability(prisma, classRow.clusterId));
    return readPublishedSource(client, { vmid: classRow.sourceVmid, generation, cloneable });
  }
  // A base is orphaned if an unrelated template has taken the VMID of its original.
  const orphan = bases.find(
    ({ state, sourceVmid }) => state === 'ORPHANED' && sourceVmid === classRow.sourceVmid,
  );
  if (orphan) return readFallbackSource(client, orphan);
  if (bases.length === 0) await assertSameSource(prisma, classRow);
  try {
    return await readSource(prisma, client, {
      clusterId: classRow.clusterId,
      vmid: classRow.sourceVmid,
      copyFrom,
    });
  } catch (error) {
    const [base] = bases;
    const isUnavailable =
      error instanceof ClassError && ['SOURCE_NOT_FOUND', 'SOURCE_NOT_USABLE'].includes(error.code);
    if (!isUnavailable || base === undefined) throw error;
    return readFallbackSource(client, base);
  }
}

/** Returns the names by which tools can select a template on these nodes, including aliases that have no holder yet. */
async function readTemplateNames(
  { store: { prisma }, familyFacts }: ClassContext,
  clusterId: string,
  nodes: readonly NodeFacts[],
) {
  const templates = await prisma.template.findMany({ where: { clusterId, isClassTemplate: false } });
  const aliases = await familyFacts.listAliases(prisma);
  const expanded = aliases.flatMap((alias) => nodes.map(({ name }) => expandAlias(alias, name)));
  return new Set([...templates.map(({ name }) => name), ...expanded]);
}

function toClassSpec(classRow: DeployableClass): ClassSpec {
  const { storage, snapshot, start, allowFullClones, dhcp, isRangeAutomatic } = parseClassSettings(classRow);
  return {
    classId: classRow.id,
    name: classRow.name,
    teacher: classRow.teacher,
    namePattern: classRow.namePattern,
    vmids: { first: classRow.vmidFirst, last: classRow.vmidLast },
    isRangeAutomatic,
    pool: classRow.pool ?? undefined,
    nodes: splitList(classRow.nodes),
    storage,
    snapshot,
    start,
    allowFullClones,
    dhcp,
  };
}

async function readBaseFacts(database: Database, classRow: DeployableClass): Promise<BaseFacts[]> {
  const rows = await readDeployableBases(database, classRow);
  const managedVmids = await findManagedBaseVmids(database, classRow.id);
  const availability = await readAvailability(database, classRow.clusterId);
  const nodeNames = availability.nodes.map(({ name }) => name);
  return rows.map((row) => {
    const base = findMatchingBase(row, rows);
    const nodes = nodeNames.filter((node) => !findCloneBlocker(row, node, availability));
    return {
      vmid: row.vmid,
      node: row.node,
      name: row.name,
      generation: row.generation ?? undefined,
      // A copy is as current as its base, and stays for the clients that clone it.
      sourceGeneration: base?.sourceGeneration ?? undefined,
      removable: managedVmids.has(row.vmid) && !row.isBaseCopy,
      damaged: row.integrity === 'DISK_MISSING',
      order: base?.replicate
        ? { baseVmid: base.vmid, discoveredAt: base.discoveredAt?.getTime() ?? 0, nodes }
        : undefined,
    };
  });
}

/** Returns the nodes of a cluster and their storages as of the last scan. */
export async function readNodes(
  database: Pick<Database, 'cluster' | 'node' | 'storage'>,
  clusterId: string,
): Promise<NodeFacts[]> {
  const nodes = await database.node.findMany({ where: { clusterId }, orderBy: { name: 'asc' } });
  const storages = await database.storage.findMany({ where: { clusterId }, orderBy: { name: 'asc' } });
  const cluster = await database.cluster.findUnique({ where: { id: clusterId }, select: { measures: true } });
  const measures = cluster?.measures;
  return nodes.map(({ name, state, version, cpus, memoryTotal }) => ({
    name,
    state,
    version: version ?? undefined,
    cpus: cpus ?? undefined,
    freeMemory: subtract(memoryTotal, findMeasurement(measures, { name }).used),
    storages: storages
      .filter(({ node }) => node === name)
      .map((storage) => ({
        name: storage.name,
        type: storage.type,
        shared: storage.shared,
        content: splitList(storage.content),
        active: storage.active && storage.enabled,
        total: findMeasurement(measures, storage).total ?? undefined,
        available: findMeasurement(measures, storage).available ?? undefined,
      })),
  }));
}

function subtract(total: bigint | null, used: number | null | undefined): number | undefined {
  return total === null || used === null || used === undefined ? undefined : Number(total) - used;
}
