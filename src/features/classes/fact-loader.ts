import { getImageKey } from '../../domain/class-image.ts';
import { readFormerVmids, readReservedVmids } from '../../guests/index.ts';
import { readAvailability, readRevocations } from '../../inventory/cloneable.ts';
import { readClusterFacts } from '../../inventory/cluster-facts.ts';
import { findMeasurement } from '../../inventory/measurements.ts';
import { readSizes } from '../../inventory/storage-sizes.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { Database } from '../../store/database.ts';
import { defaultPolicy, expandAlias } from '../placements/index.ts';
import { readBases } from './bases.ts';
import { getRetryingClient, refreshInventory, type ClassContext, type DeployableClass } from './context.ts';
import { ClassError } from './errors.ts';
import { describeBases, describeHistory, readBaseRecords } from './image-loader.ts';
import { findTeacher, listReservedVmids, listStudents, syncMachines } from './machines.ts';
import { parseClassSettings, splitList } from './model.ts';
import { inspectPendingRemovals } from './pending-removals.ts';
import { toImageFacts } from './plan/bases.ts';
import type { ClassFacts, ClassSpec, NodeFacts, SourceFacts } from './plan/facts.ts';
import { listOffers } from './plan/images.ts';
import { listNodeStorages } from './plan/storage.ts';
import {
  assertSameSource,
  readBaseSource,
  readFallbackSource,
  readPublishedSource,
  readSource,
  selectCloneable,
} from './source.ts';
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
  await refreshInventory(context, clusterId, classRow.sourceVmid);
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
  const records = await readBaseRecords(prisma, [classRow.id]);
  const bases = describeBases(classRow, records, await readAvailability(prisma, clusterId));
  // Read again, because the scan may have noticed a lost base. The preview of a new class has no row.
  const stored = await prisma.class.findUnique({ where: { id: classRow.id } });
  const facts: ClassFacts = {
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
    bases: bases.filter((base) => !isPendingRemoval(base)),
    students: listStudents(machines),
    history: describeHistory(stored ?? classRow, records, machines),
    roster: machines.flatMap(({ number, assignedTo, proxmoxUser }) =>
      number === null ? [] : { number, assignedTo, proxmoxUser },
    ),
    pendingRemovals,
  };
  return { ...facts, earlierSources: await readEarlierSources(prisma, client, classRow, facts) };
}

/**
 * Reads the latest publication, or the original if the class has none or has lost its bases. If the original is missing
 * or unusable, reads one of the bases.
 */
async function readClassSource(
  { store: { prisma } }: ClassContext,
  client: ProxmoxClient,
  { copyFrom, ...classRow }: DeployableClass & { copyFrom: 'any' | 'originals' },
): Promise<SourceFacts> {
  const { clusterId, sourceVmid: vmid } = classRow;
  const bases = await readBases(prisma, classRow);
  const intact = bases.filter(({ integrity }) => integrity !== 'DISK_MISSING');
  const cloneable = selectCloneable(intact, await readAvailability(prisma, clusterId));
  const { publication: generation } = parseClassSettings(classRow);
  if (generation !== undefined && intact.some(({ sourceGeneration }) => sourceGeneration === generation))
    return readPublishedSource(client, { vmid, generation, cloneable });
  try {
    await assertSameSource(prisma, classRow, bases);
    return await readSource(prisma, client, { clusterId, vmid, copyFrom });
  } catch (error) {
    const base = cloneable[0] ?? bases[0];
    if (!(error instanceof ClassError) || base === undefined) throw error;
    return readFallbackSource(client, base);
  }
}

/** Reads the sources of the images that only the class's own bases still have. A revoked build is not copied. */
async function readEarlierSources(
  database: Database,
  client: ProxmoxClient,
  classRow: DeployableClass,
  facts: ClassFacts,
): Promise<Map<string, SourceFacts>> {
  const sources = new Map<string, SourceFacts>();
  if (facts.source.gone || facts.source.publication) return sources;
  const earlier = listOffers(toImageFacts(facts)).filter(
    ({ image, vmid }) => !('vmid' in image) && vmid !== classRow.sourceVmid,
  );
  if (earlier.length === 0) return sources;
  const rows = await readBases(database, classRow);
  const isRevoked = await readRevocations(database, rows);
  const usable = selectCloneable(rows, await readAvailability(database, classRow.clusterId)).filter(
    (row) => row.integrity === 'VERIFIED' && !isRevoked(row),
  );
  for (const { image, holders } of earlier) {
    const bases = usable.filter((row) => holders.some(({ vmid }) => vmid === row.vmid));
    const generation = image.generation ?? '';
    const source = await readBaseSource(client, { vmid: classRow.sourceVmid, generation, bases });
    if (source) sources.set(getImageKey(image), source);
  }
  return sources;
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
