import type { Template } from '../../prisma/generated/sqlite/client.ts';
import type { GuestKind as RowKind } from '../../prisma/generated/sqlite/enums.ts';
import type { GuestKind } from '../proxmox/guests/address.ts';
import type { Database } from '../store/database.ts';

/** A row of the `Template` model. */
export type TemplateRow = Template;

/** What names a cluster in the store: its id, and the host that rows of the predecessor know it by. */
export interface ClusterKey {
  id: string;
  host: string;
}

/** All rows of a cluster's templates, those of the predecessor that no cluster was given to yet included; by id. */
export function readTemplateRows(
  database: Pick<Database, 'template'>,
  { id, host }: ClusterKey,
): Promise<TemplateRow[]> {
  return database.template.findMany({ where: whereInCluster({ id, host }), orderBy: { id: 'asc' } });
}

function whereInCluster({ id, host }: ClusterKey) {
  return { OR: [{ clusterId: id }, { clusterId: null, clusterIp: host }] };
}

/** The vmids that a scan has to account for: templates that are not held for missing. */
export async function readTrackedTemplates(
  database: Pick<Database, 'template'>,
  cluster: ClusterKey,
): Promise<{ vmid: number }[]> {
  return database.template.findMany({
    where: { ...whereInCluster(cluster), state: { not: 'MISSING' } },
    select: { vmid: true },
    distinct: 'vmid',
    orderBy: { vmid: 'asc' },
  });
}

/** The store's word for a kind of guest. */
export function toRowKind(kind: GuestKind): RowKind {
  return kind === 'qemu' ? 'QEMU' : 'LXC';
}

/** Proxmox's word for a kind of guest. */
export function fromRowKind(kind: RowKind): GuestKind {
  return kind === 'QEMU' ? 'qemu' : 'lxc';
}

/**
 * What rows name a cluster by besides its id, `cluster_ip` of the REST routes: its host, whoever else is there on another
 * port. null when there is no such cluster.
 */
export async function readClusterAddress(
  { cluster }: Pick<Database, 'cluster'>,
  id: string,
): Promise<string | null> {
  const found = await cluster.findUnique({ where: { id }, select: { host: true } });
  return found?.host ?? null;
}
