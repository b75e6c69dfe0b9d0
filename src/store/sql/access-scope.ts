import type { Table } from './tables.ts';

/** What there is for somebody. */
export interface AccessScope {
  /** Ids of the only clusters that there are; null for all. */
  readonly clusters: readonly string[] | null;
  /** Whether there is what belongs to no cluster: webhooks, tokens and the like. */
  readonly hub: boolean;
}

/** What there is of a table: all rows, none, or those that have one of these values in a column (by Prisma's name). */
export type TableScope = 'all' | 'none' | { readonly column: string; readonly values: readonly string[] };

/** Has a column for a cluster, which says what it is about and not whose it is. */
const hubOwnedModel = 'Webhook';

/**
 * Families span clusters. Whoever shows them leaves out what has no template that there is for the caller: see
 * families/read-for.ts.
 */
const crossClusterModels: ReadonlySet<string> = new Set([
  'Family',
  'FamilyVersion',
  'FamilyChannel',
  'ChannelMove',
]);

/** Says what there is of a table. One that has no cluster belongs to the hub. */
export function getTableScope(
  { model, columns }: Pick<Table, 'model' | 'columns'>,
  scope: AccessScope,
): TableScope {
  if (crossClusterModels.has(model)) return 'all';
  const column = model === 'Cluster' ? 'id' : 'clusterId';
  if (!columns.has(column) || model === hubOwnedModel) return scope.hub ? 'all' : 'none';
  return scope.clusters === null ? 'all' : { column, values: scope.clusters };
}

/** Columns that describe the cluster named in `clusterColumn`. They are hidden from callers without access to it. */
export const crossClusterColumns = {
  Template: {
    clusterColumn: 'sourceClusterId',
    columns: ['sourceClusterId', 'sourceNode', 'sourceVmid', 'sourceGeneration'],
  },
  ReplicationStep: {
    clusterColumn: 'remoteClusterId',
    columns: ['remoteClusterId', 'remoteNode', 'remoteVmid', 'remoteUpid', 'errorDetail'],
  },
} as const;

/** Returns the column that names the cluster described by `column`, or undefined for an ordinary column. */
export function findClusterColumn(model: string, column: string): string | undefined {
  const models: Partial<Record<string, { clusterColumn: string; columns: readonly string[] }>> =
    crossClusterColumns;
  const rule = models[model];
  return rule?.columns.includes(column) ? rule.clusterColumn : undefined;
}
