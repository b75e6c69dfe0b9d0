import type { Prisma, Template } from '../../../prisma/types.ts';
import { getTemplateRole, type RoleColumns } from '../../domain/template-role.ts';
import { isPublished, wherePublished } from './publication.ts';

/** The columns that relate a replica to its source. The two have no foreign key, because VMIDs are reused. */
export const relativeColumns = [
  'clusterId',
  'clusterIp',
  'vmid',
  'sourceVmid',
  'sourceClusterId',
  'sourceGeneration',
  'isReplica',
  'state',
] as const;

type Relative = Pick<Template, (typeof relativeColumns)[number]>;

type ClusterNames = Pick<Template, 'clusterId' | 'clusterIp'>;

/** Returns whether `source` is the original of `copy`. A transferred copy has no original in its cluster. */
export function isSourceOf(source: Relative, copy: Relative): boolean {
  return !source.isReplica && copy.sourceClusterId === null && isCopiedFrom(copy, source);
}

/** Returns whether `replica` is a replica of `source`. Class templates count, unless they are published. */
export function isReplicaOf(replica: Relative, source: Relative): boolean {
  return replica.isReplica && isCopiedFrom(replica, source);
}

/** Returns whether a template belongs to the family version of its original, rather than to its own or to none. */
export function inheritsVersion(row: RoleColumns & Pick<Template, 'versionId' | 'state'>): boolean {
  return getTemplateRole(row) === 'replica' && row.versionId === null && row.state === 'PRESENT';
}

function isCopiedFrom(copy: Relative, source: Relative): boolean {
  if (isPublished(copy)) return false;
  // An orphaned replica has lost its original, so a present template with that VMID is unrelated.
  const isReused = copy.state === 'ORPHANED' && source.state !== 'MISSING';
  return formatAddress(copy, copy.sourceVmid) === formatAddress(source, source.vmid) && !isReused;
}

/** Returns whether two templates belong to the same cluster. */
export function isSameCluster(left: ClusterNames, right: ClusterNames): boolean {
  return getClusterKey(left) === getClusterKey(right);
}

/** Identifies a VMID within the cluster of a template. */
export function formatAddress(template: ClusterNames, vmid: number | null): string {
  return `${getClusterKey(template)}/${vmid}`;
}

/** Legacy rows of unconfigured clusters have no cluster ID, and are compared by address. */
function getClusterKey({ clusterId, clusterIp }: ClusterNames): string | null {
  return clusterId ?? clusterIp;
}

/** Builds one condition per cluster for the copies of `sources`, which exclude published bases. */
export function listCopyConditions(sources: readonly (ClusterNames & Pick<Template, 'vmid'>)[]) {
  return groupByCluster(sources).map(({ cluster, rows }) => ({
    ...cluster,
    sourceVmid: { in: [...new Set(rows.map(({ vmid }) => vmid))], not: null },
    NOT: wherePublished,
  }));
}

/** Builds one condition per cluster for the templates that `copies` name as their source. */
export function listSourceConditions(copies: readonly Relative[]) {
  return groupByCluster(copies).map(({ cluster, rows }) => ({
    ...cluster,
    vmid: { in: [...new Set(rows.flatMap(({ sourceVmid }) => sourceVmid ?? []))] },
  }));
}

/** Groups templates by cluster. Each `cluster` condition can be negated, because it never evaluates to NULL. */
function groupByCluster<Row extends ClusterNames>(
  templates: readonly Row[],
): { cluster: Prisma.TemplateWhereInput; rows: Row[] }[] {
  const equals = (value: string | null) => (value === null ? null : { equals: value, not: null });
  return [...Map.groupBy(templates, getClusterKey).values()].map((rows) => {
    const { clusterId = null, clusterIp = null } = rows[0] ?? {};
    const cluster = {
      clusterId: equals(clusterId),
      ...(clusterId === null && { clusterIp: equals(clusterIp) }),
    };
    return { cluster, rows };
  });
}
