/** The first step of a lookup by VMID. */
import type { Prisma } from '../../../prisma/types.ts';
import { isSameCluster } from '../../inventory/lineage/relatives.ts';
import type { Clock } from '../../lib/clock.ts';
import { whereListed } from '../../store/clusters.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { readClusterEvaluation } from '../placements/index.ts';
import { readClassBases } from './bases.ts';
import type { LookupContext } from './context.ts';
import { hasSeveralOriginals } from './namesakes.ts';
import { listBaseCandidates, type ClassBase } from './plan/bases.ts';
import {
  listDistributionMembers,
  listSubstituteIds,
  toDistribution,
  type Distribution,
} from './plan/distribution.ts';
import { preferClusters, type VmidHolder } from './plan/holders.ts';
import type { Candidates, ServableTemplate } from './plan/types.ts';
import { findServable, readWithUsability, whereCluster, type ClusterFilter } from './servable.ts';

interface OriginalFilter extends ClusterFilter {
  readonly vmid: number;
  /** The same VMID can exist in several clusters. Those that have this node are preferred. */
  readonly node?: string | null;
  /** The result of `readVmidHolders` for this filter, if the caller has it already. */
  readonly holders?: readonly VmidHolder[];
}

/** The templates that hold the image of a VMID, and their cluster. */
export interface VmidImage extends Candidates {
  readonly clusterId: string | null;
  /** Set if the VMID is that of an original or a replica. */
  readonly original?: ServableTemplate;
  /** Set if the VMID is that of a class base. */
  readonly base?: ClassBase;
}

/** Reads the templates that have the requested VMID, whatever their role and state. */
export async function readVmidHolders(prisma: Database, filter: OriginalFilter): Promise<VmidHolder[]> {
  const nodes = { where: { name: filter.node ?? undefined } };
  const rows = await prisma.template.findMany({
    where: { ...whereCluster(filter), vmid: filter.vmid },
    select: {
      id: true,
      clusterId: true,
      classId: true,
      state: true,
      isReplica: true,
      isClassTemplate: true,
      sourceVmid: true,
      cluster: { select: { id: true, configured: true, quorate: true, _count: { select: { nodes } } } },
    },
  });
  return rows.map((row) => {
    const { _count: counts } = row.cluster ?? {};
    return { ...row, hasNode: typeof filter.node !== 'string' || Boolean(counts?.nodes) };
  });
}

/** Finds the image that the VMID of an original, a replica or a class base means. Null if there is none. */
export async function findImageByVmid(
  context: { store: Store; clock: Pick<Clock, 'now'> },
  filter: OriginalFilter,
): Promise<VmidImage | null> {
  const { store, clock } = context;
  const holders = filter.holders ?? (await readVmidHolders(store.prisma, filter));
  const distribution = await findDistribution(context, { ...filter, holders });
  if (distribution) return { ...distribution, clusterId: distribution.original.clusterId };
  const { matches, all } = await readClassBases(
    { store, now: clock.now() },
    holders.filter(preferClusters(holders)),
  );
  const [base] = matches;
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
  const lookup = { store: context.store, now: context.clock.now() };
  const own = await findInstances(lookup, filter);
  if (own === null || own.original.clusterId === null) return own;
  const { clusterId, name } = own.original;
  if (!(await hasSeveralOriginals(lookup, { clusterId, name }))) return own;
  const cluster = await readClusterEvaluation(context, clusterId);
  const ids = cluster ? listSubstituteIds(cluster, own) : [];
  if (ids.length === 0) return own;
  return { ...own, instances: [...own.instances, ...(await findServable(lookup, { id: { in: ids } }))] };
}

/**
 * Locates an original and its replicas by the VMID of the original or, failing that, of a replica. Returns null if the
 * original may not be served, unless it has only lost a disk and still has an intact replica.
 */
export async function findInstances(
  context: LookupContext,
  filter: OriginalFilter,
): Promise<Distribution | null> {
  const holders = filter.holders ?? (await readVmidHolders(context.store.prisma, filter));
  const isPreferredCluster = preferClusters(holders);
  const vmids = holders
    .filter((row) => isPreferredCluster(row) && !row.isClassTemplate && row.state !== 'MISSING')
    .flatMap(({ isReplica, sourceVmid }) => (isReplica ? (sourceVmid ?? []) : filter.vmid));
  if (vmids.length === 0) return null;
  const where = { ...whereCluster(filter), ...whereOriginalOrReplica(vmids) };
  const rows = await readWithUsability(context, where, { inClustersOf: holders });
  const listMembers = (vmid: number | null) =>
    listDistributionMembers(rows.filter((row) => (row.isReplica ? row.sourceVmid : row.vmid) === vmid));
  const found = toDistribution(listMembers(filter.vmid), isPreferredCluster);
  if (found) return found;
  const replica = rows
    .filter(({ isReplica, vmid, unusableReason }) => isReplica && vmid === filter.vmid && !unusableReason)
    .find(isPreferredCluster);
  if (!replica) return null;
  return toDistribution(
    listMembers(replica.sourceVmid).filter((row) => isSameCluster(row, replica)),
    isPreferredCluster,
  );
}

/** Matches the originals with some VMIDs, which can exist in several clusters, and their replicas. */
function whereOriginalOrReplica(vmids: number[]): Prisma.TemplateWhereInput {
  return {
    isClassTemplate: false,
    state: { not: 'ORPHANED' },
    OR: [...new Set(vmids)].flatMap((vmid) => [
      { isReplica: false, vmid },
      { isReplica: true, sourceVmid: vmid },
    ]),
  };
}

/** Returns whether the template with a VMID holds a revoked build. */
export async function isVmidRevoked(
  context: LookupContext,
  holders: readonly VmidHolder[],
): Promise<boolean> {
  const ids = holders.filter(preferClusters(holders)).map(({ id }) => id);
  const rows = await readWithUsability(context, { id: { in: ids } }, { inClustersOf: holders });
  return rows.some(({ unusableReason }) => unusableReason === 'REVOKED');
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
