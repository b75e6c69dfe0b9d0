/** The first step of a lookup by VMID. */
import type { Prisma } from '../../../prisma/generated/sqlite/client.ts';
import { isSameCluster } from '../../inventory/lineage/relatives.ts';
import type { Clock } from '../../lib/clock.ts';
import { loadClusterPreference, whereListed, type ClusterPreference } from '../../store/clusters.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { readClusterEvaluation } from '../placements/index.ts';
import { readClassBases } from './bases.ts';
import { listBaseCandidates, type ClassBase } from './plan/bases.ts';
import {
  listDistributionMembers,
  listSubstituteIds,
  toDistribution,
  type Distribution,
} from './plan/distribution.ts';
import type { Candidates, ServableTemplate } from './plan/types.ts';
import {
  attachedReplica,
  findServable,
  readWithUsability,
  whereCluster,
  type ClusterFilter,
} from './servable.ts';

interface OriginalFilter extends ClusterFilter {
  readonly vmid: number;
  /** The same VMID can exist in several clusters. Those that have this node are preferred. */
  readonly node?: string | null;
}

/** The templates that hold the image of a VMID, and their cluster. */
export interface VmidImage extends Candidates {
  readonly clusterId: string | null;
  /** Set if the VMID is that of an original or a replica. */
  readonly original?: ServableTemplate;
  /** Set if the VMID is that of a class base. */
  readonly base?: ClassBase;
}

/** Finds the image that the VMID of an original, a replica or a class base means. Null if there is none. */
export async function findImageByVmid(
  context: { store: Store; clock: Pick<Clock, 'now'> },
  filter: OriginalFilter,
): Promise<VmidImage | null> {
  const { prisma } = context.store;
  const distribution = await findDistribution(context, filter);
  if (distribution) return { ...distribution, clusterId: distribution.original.clusterId };
  const { matches, all } = await readClassBases(prisma, whereRequested(filter));
  const base = matches.find(await loadVmidPreference(prisma, filter));
  return base ? { clusterId: base.clusterId, base, ...listBaseCandidates([base], all) } : null;
}

/**
 * Finds the template to clone on each node for an original: the original itself, one of its replicas or, under
 * `sameName: merge`, the template of another original with the same name. Returns null if lookups must not return
 * the original.
 */
export async function findDistribution(
  context: { store: Store; clock: Pick<Clock, 'now'> },
  filter: OriginalFilter,
): Promise<Distribution | null> {
  const { prisma } = context.store;
  const own = await findInstances(prisma, filter);
  if (own === null || own.original.clusterId === null) return own;
  const cluster = await readClusterEvaluation(context, own.original.clusterId);
  const ids = cluster ? listSubstituteIds(cluster, own) : [];
  if (ids.length === 0) return own;
  return { ...own, instances: [...own.instances, ...(await findServable(prisma, { id: { in: ids } }))] };
}

/**
 * Locates an original and its replicas by the VMID of the original or, failing that, of a replica. Returns null if the
 * original may not be served, unless it has only lost a disk and still has an intact replica.
 */
export async function findInstances(prisma: Database, filter: OriginalFilter): Promise<Distribution | null> {
  const isPreferredCluster = await loadVmidPreference(prisma, filter);
  const found = toDistribution(await findCandidates(prisma, filter), isPreferredCluster);
  if (found) return found;
  const replicas = await findServable(prisma, { ...whereRequested(filter), ...attachedReplica });
  const replica = replicas.find(isPreferredCluster);
  if (!replica || replica.sourceVmid === null) return null;
  const rows = await findCandidates(prisma, { ...filter, vmid: replica.sourceVmid });
  return toDistribution(
    rows.filter((row) => isSameCluster(row, replica)),
    isPreferredCluster,
  );
}

/** Lists the originals with a VMID, which can exist in several clusters, and their replicas. */
async function findCandidates(
  prisma: Database,
  { vmid, ...cluster }: OriginalFilter,
): Promise<ServableTemplate[]> {
  const rows = await readWithUsability(prisma, {
    ...whereCluster(cluster),
    isClassTemplate: false,
    state: { not: 'ORPHANED' },
    OR: [
      { isReplica: false, vmid },
      { isReplica: true, sourceVmid: vmid },
    ],
  });
  return listDistributionMembers(rows);
}

/** Lists the IDs of the configured clusters that have both an existing template with the VMID and the node. */
export async function listClustersWithVmid(prisma: Database, filter: OriginalFilter): Promise<string[]> {
  const nodes = typeof filter.node === 'string' ? { some: { name: filter.node } } : undefined;
  const rows = await prisma.template.findMany({
    where: {
      AND: [whereRequested(filter), { state: { not: 'MISSING' }, cluster: { configured: true, nodes } }],
    },
    select: { clusterId: true },
  });
  return [...new Set(rows.flatMap(({ clusterId }) => clusterId ?? []))].sort();
}

/** Returns whether the template with the VMID holds a revoked build. */
export async function isVmidRevoked(prisma: Database, filter: OriginalFilter): Promise<boolean> {
  const isPreferredCluster = await loadVmidPreference(prisma, filter);
  const rows = await readWithUsability(prisma, whereRequested(filter));
  return rows.some((row) => isPreferredCluster(row) && row.unusableReason === 'REVOKED');
}

function whereRequested(filter: OriginalFilter): Prisma.TemplateWhereInput {
  return { ...whereCluster(filter), vmid: filter.vmid };
}

/** Narrows `loadClusterPreference` to the clusters that have the requested node, if any. The template's role is ignored. */
async function loadVmidPreference(prisma: Database, filter: OriginalFilter): Promise<ClusterPreference> {
  const isPreferredCluster = await loadClusterPreference(prisma, whereRequested(filter));
  if (typeof filter.node !== 'string') return isPreferredCluster;
  const withNode = await prisma.template.findMany({
    where: { AND: [whereRequested(filter), { cluster: { nodes: { some: { name: filter.node } } } }] },
    select: { clusterId: true },
  });
  const nearby = new Set(withNode.filter(isPreferredCluster).map(({ clusterId }) => clusterId));
  return nearby.size === 0 ? isPreferredCluster : ({ clusterId }) => nearby.has(clusterId);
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
