/** Lookups that tell clients which template to clone. They return only templates that are safe to clone. */
import type { Prisma, Template } from '../../prisma/generated/sqlite/client.ts';
import { whereActsAsOriginal, whereReplica } from '../domain/template-role.ts';
import { whereListed } from '../store/clusters.ts';
import type { Database } from '../store/database.ts';
import { hasYieldedName } from './assigned-name.ts';
import { findCloneObstacle, findCloneRefusal, readAvailability, readRevocations } from './cloneable.ts';
import { wherePublished } from './lineage/publication.ts';
import { isSameCluster, listCopyConditions } from './lineage/relatives.ts';
import { areShared, readCloneStorages } from './shared-storage.ts';

/** Identifies a cluster. As in the REST API, `clusterId` takes precedence over `clusterIp`. */
export interface ClusterFilter {
  readonly clusterIp?: string | null;
  readonly clusterId?: string | null;
}

/** Matches the listed templates of a cluster, or of all clusters if none is given. */
export function whereCluster({ clusterId, clusterIp }: ClusterFilter): Prisma.TemplateWhereInput {
  const inCluster = typeof clusterId === 'string' ? { clusterId } : { clusterIp: clusterIp ?? undefined };
  return { ...whereListed, ...inCluster };
}

const columns = {
  id: true,
  name: true,
  proxmoxName: true,
  vmid: true,
  clusterIp: true,
  clusterId: true,
  node: true,
  isReplica: true,
  sourceVmid: true,
  buildId: true,
  integrity: true,
  storageNames: true,
  cloneStorageNames: true,
  lastVerifiedAt: true,
} as const;

/** An original or a replica that a lookup may return. */
export type ServableTemplate = Pick<Template, keyof typeof columns>;

/** Lists the matching templates that may be cloned, sorted by ID. */
export async function findServable(
  prisma: Database,
  where: Prisma.TemplateWhereInput,
): Promise<ServableTemplate[]> {
  return (await readWithRefusals(prisma, where)).filter(({ refusal }) => !refusal);
}

async function readWithRefusals(prisma: Database, where: Prisma.TemplateWhereInput) {
  const select = { ...columns, state: true } as const;
  const rows = await prisma.template.findMany({ where, select, orderBy: { id: 'asc' } });
  const isRevoked = await readRevocations(prisma, rows);
  return rows.map((row) => ({ ...row, refusal: findCloneRefusal({ ...row, isRevoked: isRevoked(row) }) }));
}

/** An orphaned replica has lost its original, so an original that now has the same VMID is unrelated. */
const attachedReplica: Prisma.TemplateWhereInput = { ...whereReplica, state: { not: 'ORPHANED' } };

/**
 * Lists the templates that match a name, sorted by ID. A template matches if `name` is its name in Proxmox or its
 * regular name (see `assigned-name.ts`), or if it is a replica of an original with that regular name and has not
 * yielded it. Class templates do not count as replicas. If an original has the name, bases published from a teacher VM
 * are excluded.
 */
export async function findTemplatesByName(
  prisma: Database,
  { name, ...cluster }: ClusterFilter & { readonly name: string },
): Promise<ServableTemplate[]> {
  const inCluster = whereCluster(cluster);
  const originals = await prisma.template.findMany({
    where: { ...inCluster, name, ...whereActsAsOriginal, state: { not: 'MISSING' } },
    select: { vmid: true, clusterId: true, clusterIp: true },
  });
  const replicas = listCopyConditions(originals).map((copy) => ({ ...attachedReplica, ...copy }));
  const named = [{ name }, { proxmoxName: name }].map((match) =>
    originals.length > 0 ? { ...match, NOT: wherePublished } : match,
  );
  const found = await findServable(prisma, { ...inCluster, OR: [...named, ...replicas] });
  return found.filter((row) => !row.isReplica || !hasYieldedName(row.proxmoxName, name));
}

/** The locations of an original and its replicas. */
export interface Distribution {
  /** Not among the instances if it has lost a disk. */
  readonly original: ServableTemplate;
  /** The original, its replicas sorted by ID, and then any stand-ins. Excludes class templates. */
  readonly instances: readonly ServableTemplate[];
  /** Other clusters that have an original with the same VMID, by ID or, without one, by address. */
  readonly otherClusters: readonly string[];
}

export interface OriginalFilter extends ClusterFilter {
  readonly vmid: number;
  /** The same VMID can exist in several clusters. Those that have this node are preferred. */
  readonly node?: string;
}

/**
 * Locates an original and its replicas by the VMID of the original or, failing that, of a replica. Returns null if the
 * original may not be served, unless it has only lost a disk and still has an intact replica.
 */
export async function findInstances(prisma: Database, filter: OriginalFilter): Promise<Distribution | null> {
  const found = await toDistribution(
    prisma,
    await preferNode(prisma, await findCandidates(prisma, filter), filter),
  );
  if (found) return found;
  const where = { ...whereCluster(filter), ...attachedReplica, vmid: filter.vmid };
  const [replica] = await preferNode(prisma, await findServable(prisma, where), filter);
  if (!replica || replica.sourceVmid === null) return null;
  const rows = await findCandidates(prisma, { ...filter, vmid: replica.sourceVmid });
  return toDistribution(
    prisma,
    rows.filter((row) => isSameCluster(row, replica)),
  );
}

/** Lists the originals with a VMID, which can exist in several clusters, and their replicas. */
async function findCandidates(
  prisma: Database,
  { vmid, ...cluster }: OriginalFilter,
): Promise<ServableTemplate[]> {
  const rows = await readWithRefusals(prisma, {
    ...whereCluster(cluster),
    isClassTemplate: false,
    state: { not: 'ORPHANED' },
    OR: [
      { isReplica: false, vmid },
      { isReplica: true, sourceVmid: vmid },
    ],
  });
  const servable = rows.filter(({ refusal }) => !refusal);
  const damagedOriginals = rows.filter(
    (row) =>
      !row.isReplica &&
      row.refusal === 'DISK_MISSING' &&
      servable.some((replica) => isSameCluster(replica, row)),
  );
  return [...servable, ...damagedOriginals];
}

async function preferNode(
  prisma: Database,
  rows: readonly ServableTemplate[],
  { node: name }: OriginalFilter,
): Promise<readonly ServableTemplate[]> {
  if (name === undefined || new Set(rows.map(({ clusterId }) => clusterId)).size <= 1) return rows;
  const nodes = await prisma.node.findMany({ where: { name }, select: { clusterId: true } });
  const nearby = rows.filter((row) => nodes.some(({ clusterId }) => clusterId === row.clusterId));
  return nearby.length > 0 ? nearby : rows;
}

async function toDistribution(
  prisma: Database,
  rows: readonly ServableTemplate[],
): Promise<Distribution | null> {
  const originals = rows.filter(({ isReplica }) => !isReplica);
  const original = await chooseOriginal(prisma, originals);
  if (!original) return null;
  const replicas = rows.filter((row) => row.isReplica && isSameCluster(row, original));
  const others = originals.filter((row) => !isSameCluster(row, original));
  return {
    original,
    instances: original.integrity === 'DISK_MISSING' ? replicas : [original, ...replicas],
    otherClusters: [
      ...new Set(others.map(({ clusterId, clusterIp }) => clusterId ?? clusterIp ?? 'unknown')),
    ],
  };
}

/**
 * Prefers an original in a configured cluster. A cluster that exists only in imported data may be the same Proxmox
 * cluster under another ID.
 */
async function chooseOriginal(
  prisma: Database,
  originals: readonly ServableTemplate[],
): Promise<ServableTemplate | undefined> {
  if (originals.length <= 1) return originals[0];
  const others = await prisma.cluster.findMany({ where: { configured: false }, select: { id: true } });
  return originals.find(({ clusterId }) => !others.some(({ id }) => id === clusterId)) ?? originals[0];
}

/** Reads a node's storages, and returns a test for whether Proxmox clones a template of another node to it. */
export async function loadSharedStorageCheck(
  prisma: Database,
  node: string,
): Promise<(template: ServableTemplate) => boolean> {
  const storages = await prisma.storage.findMany({ where: { node, enabled: true } });
  return (template) =>
    areShared(readCloneStorages(template), (name) =>
      storages.find((storage) => storage.clusterId === template.clusterId && storage.name === name),
    ) === true;
}

/**
 * Chooses the instance to clone to a node: the one on that node, or else one on shared storage that the node has.
 * Returns null if Proxmox would refuse each of them. A node whose state is unknown is assumed to work.
 */
export async function chooseNearest(
  prisma: Database,
  { original: { clusterId }, instances }: Distribution,
  target: string,
): Promise<ServableTemplate | null> {
  const availability = await readAvailability(prisma, clusterId);
  const usable = instances.filter((row) => !findCloneObstacle(row, target, availability));
  const isOnline = ({ node }: ServableTemplate) =>
    availability.nodes.some(({ name, state }) => name === node && state === 'ONLINE');
  return usable.find(({ node }) => node === target) ?? usable.find(isOnline) ?? usable[0] ?? null;
}

/** Matches the link copies of an original, including those of a build that the original has replaced. */
export function whereRemoteCopyOf({ clusterId, vmid, buildId }: ServableTemplate): Prisma.TemplateWhereInput {
  return {
    ...whereListed,
    isReplica: false,
    sourceClusterId: { in: clusterId === null ? [] : [clusterId] },
    sourceVmid: vmid,
    state: { not: 'MISSING' },
    OR: [{ buildId }, { state: 'OUTDATED', orphanedAt: null }],
  };
}
