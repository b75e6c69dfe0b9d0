import { getTemplateRole } from '../../domain/template-role.ts';
import { finalPhases } from '../../jobs/index.ts';
import type { Store } from '../../store/store.ts';

/** Provisioned disk sizes in one cluster. Thin-provisioned disks may occupy less space. */
export interface StorageUsage {
  readonly clusterId: string;
  readonly originalBytes: bigint;
  readonly replicaBytes: bigint;
  readonly classBytes: bigint;
  readonly plannedBytes: bigint;
}

/** Sums the template sizes and unfinished copies of each configured cluster in the store's access scope. */
export async function readStorageUsage({ prisma }: Store): Promise<StorageUsage[]> {
  const [clusters, templates, steps] = await Promise.all([
    prisma.cluster.findMany({ where: { configured: true }, select: { id: true }, orderBy: { id: 'asc' } }),
    prisma.template.groupBy({
      by: ['clusterId', 'isReplica', 'isClassTemplate'],
      where: { state: { not: 'MISSING' } },
      _sum: { diskBytes: true },
    }),
    prisma.replicationStep.findMany({
      where: { kind: 'REPLICA', phase: { notIn: [...finalPhases] } },
      select: { clusterId: true, bytesTotal: true },
    }),
  ]);
  return clusters.map(({ id }) => {
    const usage = { clusterId: id, originalBytes: 0n, replicaBytes: 0n, classBytes: 0n, plannedBytes: 0n };
    for (const { clusterId, _sum: sum, ...flags } of templates) {
      // Link copies count as originals.
      const role = getTemplateRole({ ...flags, sourceClusterId: null });
      const category =
        role === 'class-base' ? 'classBytes' : role === 'replica' ? 'replicaBytes' : 'originalBytes';
      if (clusterId === id) usage[category] += sum.diskBytes ?? 0n;
    }
    for (const step of steps) if (step.clusterId === id) usage.plannedBytes += step.bytesTotal;
    return usage;
  });
}

/** The provisioned size of the templates on one node that use the same storages. */
export interface TemplateSizes {
  readonly clusterId: string | null;
  readonly node: string | null;
  readonly storages: readonly string[];
  readonly bytes: bigint;
}

/** Reads the sizes of the existing templates in some clusters. */
export async function readTemplateSizes(
  { prisma }: Store,
  clusterIds: readonly string[],
): Promise<TemplateSizes[]> {
  const groups = await prisma.template.groupBy({
    by: ['clusterId', 'node', 'storageNames'],
    where: { clusterId: { in: [...new Set(clusterIds)] }, state: { not: 'MISSING' } },
    _sum: { diskBytes: true },
  });
  return groups.map(({ clusterId, node, storageNames, _sum: sum }) => ({
    clusterId,
    node,
    storages: storageNames?.split(',') ?? [],
    bytes: sum.diskBytes ?? 0n,
  }));
}

/**
 * Sums the provisioned bytes of a cluster's templates on one storage. Returns null if one of them also uses another
 * storage, because the inventory has only each template's total.
 */
export function sumTemplateBytes(
  sizes: readonly TemplateSizes[],
  { node, name, shared }: { node: string; name: string; shared: boolean },
): bigint | null {
  const own = sizes.filter((group) => group.storages.includes(name) && (shared || group.node === node));
  if (own.some(({ storages }) => storages.length > 1)) return null;
  return own.reduce((sum, { bytes }) => sum + bytes, 0n);
}
