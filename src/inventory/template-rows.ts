import type { GuestKind as RowKind, Template } from '../../prisma/types.ts';
import type { GuestKind } from '../proxmox/guests/address.ts';
import type { Database } from '../store/database.ts';

export type TemplateRow = Template;

/** Selects a cluster's template rows by cluster ID or, for imported legacy rows, by host address. */
export interface ClusterKey {
  id: string;
  host: string;
}

/** Reads a cluster's template rows in ID order, including legacy rows not yet assigned to a cluster. */
export function readTemplateRows(
  database: Pick<Database, 'template'>,
  { id, host }: ClusterKey,
): Promise<TemplateRow[]> {
  return database.template.findMany({ where: whereInCluster({ id, host }), orderBy: { id: 'asc' } });
}

export function whereInCluster({ id, host }: ClusterKey) {
  return { OR: [{ clusterId: id }, { clusterId: null, clusterIp: host }] };
}

const trackedColumns = {
  vmid: true,
  node: true,
  isReplica: true,
  configDigest: true,
  integrity: true,
  integrityCode: true,
  diskCreatedAt: true,
  contentStamp: true,
  isClassTemplate: true,
  isBaseCopy: true,
  replicate: true,
  sourceClusterId: true,
  sourceVmid: true,
  generation: true,
  inheritance: true,
  trustVerdict: true,
  trustFacts: true,
  poolClaim: true,
  lastVerifiedAt: true,
} as const;

/** Reads the templates whose existence a scan must check, which are all templates not marked MISSING. */
export async function readTrackedTemplates(
  database: Pick<Database, 'template'>,
  cluster: ClusterKey,
): Promise<Pick<TemplateRow, keyof typeof trackedColumns>[]> {
  return database.template.findMany({
    where: { ...whereInCluster(cluster), state: { not: 'MISSING' } },
    select: trackedColumns,
    distinct: 'vmid',
    orderBy: { vmid: 'asc' },
  });
}

/** Converts a Proxmox guest type to the database enum. */
export function toRowKind(kind: GuestKind): RowKind {
  return kind === 'qemu' ? 'QEMU' : 'LXC';
}

/** Converts the database enum to a Proxmox guest type. */
export function fromRowKind(kind: RowKind): GuestKind {
  return kind === 'QEMU' ? 'qemu' : 'lxc';
}

/**
 * Returns a cluster's host without the port (`cluster_ip` in the REST API), or null if the cluster does not
 * exist.
 */
export async function readClusterAddress(
  { cluster }: Pick<Database, 'cluster'>,
  id: string,
): Promise<string | null> {
  const found = await cluster.findUnique({ where: { id }, select: { host: true } });
  return found?.host ?? null;
}

/** The columns that turn a class base into an original. The next scan assigns its build ID. */
export const releasedBaseColumns = {
  classId: null,
  isClassTemplate: false,
  isBaseCopy: false,
  replicate: false,
  isReplica: false,
  sourceVmid: null,
  sourceNode: null,
  sourceGeneration: null,
  buildId: null,
} as const;

/** Detaches the recorded changes from rows that are taken over by an unrelated template with the same VMID. */
export async function unlinkHistory(
  database: Pick<Database, 'templateChange'>,
  ids: readonly number[],
): Promise<void> {
  for (const templateId of ids)
    await database.templateChange.updateMany({ where: { templateId }, data: { templateId: null } });
}
