/** Reads the templates that a lookup may return, which are those that are safe to clone. */

import type { Prisma } from '../../../prisma/types.ts';
import { whereNotOfDeletedClass } from '../../domain/class-deletion.ts';
import { whereReplica } from '../../domain/template-role.ts';
import { findUnusableReason } from '../../inventory/cloneable.ts';
import { baseColumns, type BaseRow } from '../../inventory/lineage/base-copies.ts';
import { getBuildKey, isRevoked as isRevokedAt, type Build } from '../../inventory/revocations.ts';
import { areShared, readCloneStorages } from '../../inventory/shared-storage.ts';
import { whereListed } from '../../store/clusters.ts';
import type { Database } from '../../store/database.ts';
import { addDependencies } from '../../store/dependencies.ts';
import type { LookupContext } from './context.ts';
import { isDeleting } from './plan/deletions.ts';
import type { CheckedTemplate, ServableTemplate } from './plan/types.ts';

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
  ...baseColumns,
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
  hasStaleBase: true,
  storageNames: true,
  cloneStorageNames: true,
  lastVerifiedAt: true,
  state: true,
  isClassTemplate: true,
} as const;

interface ReadOptions {
  /** See `findUnusableReason`. */
  readonly allowOutdated?: boolean;
  /** Rows that include every cluster whose templates the caller will use. This saves listing the clusters. */
  readonly inClustersOf?: readonly Pick<ServableTemplate, 'clusterId'>[];
}

/** Lists the matching templates that may be cloned, sorted by ID. */
export async function findServable(
  context: LookupContext,
  where: Prisma.TemplateWhereInput,
  options?: ReadOptions,
): Promise<ServableTemplate[]> {
  const rows = await readWithUsability(context, { AND: [where, whereNotOfDeletedClass] }, options);
  return rows.filter(({ unusableReason }) => !unusableReason);
}

/** Lists the matching templates, sorted by ID, each with the reason why it may not be cloned, if any. */
export async function readWithUsability(
  { store: { prisma }, now }: LookupContext,
  where: Prisma.TemplateWhereInput,
  { allowOutdated, inClustersOf }: ReadOptions = {},
): Promise<(CheckedTemplate & BaseRow)[]> {
  // Steps are read before the templates, so that a removal that finishes in between is not overlooked.
  const isBeingDeleted = await readDeletions(prisma, inClustersOf);
  const rows = await prisma.template.findMany({ where, select: columns, orderBy: { id: 'asc' } });
  const revocations = await readRevokedBuilds(prisma, rows);
  return rows.map((row) => {
    const revocation = revocations.find(({ buildId }) => buildId === getBuildKey(row));
    // The column lags behind the clock, but stays false if the clock is set back.
    const isRevoked = revocation !== undefined && (!revocation.revokesLater || isRevokedAt(revocation, now));
    if (revocation && !isRevoked) addDependencies([], Number(revocation.revokedFrom));
    return {
      ...row,
      revokedFrom: revocation?.revokedFrom,
      unusableReason: isBeingDeleted(row)
        ? ('BEING_DELETED' as const)
        : findUnusableReason({ ...row, allowOutdated, isRevoked }),
    };
  });
}

/** Reads the revocations of some templates' builds, including those that start later. */
export function readRevokedBuilds(prisma: Database, templates: readonly Build[]) {
  return prisma.revokedBuild.findMany({
    where: { revokedFrom: { not: null }, buildId: { in: [...new Set(templates.map(getBuildKey))] } },
    select: { buildId: true, revokedFrom: true, revokesLater: true },
  });
}

/** Returns a test for whether a step is deleting a template at this moment. */
async function readDeletions(
  prisma: Database,
  inClustersOf: ReadOptions['inClustersOf'],
): Promise<(template: ServableTemplate) => boolean> {
  // The index on the phase starts with the cluster ID. Without the IDs, the query would read every step.
  const clusterIds = inClustersOf
    ? [...new Set(inClustersOf.flatMap(({ clusterId }) => clusterId ?? []))]
    : (await prisma.cluster.findMany({ select: { id: true } })).map(({ id }) => id);
  const steps = await prisma.replicationStep.findMany({
    where: { clusterId: { in: clusterIds }, phase: { in: ['REMOVING', 'ROLLING_BACK'] } },
    select: { clusterId: true, vmid: true, sourceVmid: true, kind: true, phase: true },
  });
  return (template) => steps.some((step) => isDeleting(step, template));
}

/** An orphaned replica has lost its original, so an original that now has the same VMID is unrelated. */
export const attachedReplica: Prisma.TemplateWhereInput = { ...whereReplica, state: { not: 'ORPHANED' } };

/** Lists the matching templates and their replicas that may be served, sorted by VMID. */
export async function findServableWithReplicas(
  context: LookupContext,
  where: Prisma.TemplateWhereInput,
): Promise<ServableTemplate[]> {
  // Besides originals, this matches the replicas of a promoted build whose original is gone.
  const whereMember = { ...where, ...whereListed, state: { not: 'MISSING' } } as const;
  const members = await context.store.prisma.template.findMany({
    where: whereMember,
    select: { clusterId: true, vmid: true, isReplica: true },
  });
  const wherePresentReplica = { ...whereReplica, state: 'PRESENT' } as const;
  const whereReplicas = members
    .filter(({ isReplica }) => !isReplica)
    .map(({ clusterId, vmid }) => ({ ...wherePresentReplica, clusterId, sourceVmid: vmid }));
  const rows = await readWithUsability(
    context,
    { OR: [whereMember, ...whereReplicas] },
    { allowOutdated: true, inClustersOf: members },
  );
  return rows.filter(({ unusableReason }) => !unusableReason).toSorted((a, b) => a.vmid - b.vmid);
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
