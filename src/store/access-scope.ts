import type { Prisma } from '../../prisma/types.ts';
import { whereActsAsOriginal } from '../domain/template-role.ts';
import type { Table } from './tables.ts';

/** The clusters and global resources that a caller may access. */
export interface AccessScope {
  /** IDs of the accessible clusters, or null for all clusters. */
  readonly clusters: readonly string[] | null;
  /** Whether global resources, such as webhooks and tokens, are accessible. */
  readonly hub: boolean;
  /** For a teacher, the owner of the accessible classes. Other callers may read every class. */
  readonly ownerId?: string;
}

/** The rows of a table that a caller may read: all, none, or those whose `column` is in `values`. */
export type TableScope = 'all' | 'none' | { readonly column: string; readonly values: readonly string[] };

/** Webhooks are global resources. Their `clusterId` column filters events and does not control access. */
const hubOwnedModel = 'Webhook';

/** The models that span clusters, and that only `getRowCondition` restricts. */
const crossClusterModels: ReadonlySet<string> = new Set([
  'Family',
  'FamilyVersion',
  'FamilyChannel',
  'ChannelMove',
  'RevokedBuild',
]);

/** Determines the accessible rows of a table. Tables without a cluster column are global resources. */
export function getTableScope(
  { model, columns }: Pick<Table, 'model' | 'columns'>,
  scope: AccessScope,
): TableScope {
  if (scope.ownerId !== undefined && !getTeacherCondition(model, scope)) return 'none';
  if (crossClusterModels.has(model)) return 'all';
  const column = model === 'Cluster' ? 'id' : 'clusterId';
  if (!columns.has(column) || model === hubOwnedModel) return scope.hub ? 'all' : 'none';
  return scope.clusters === null ? 'all' : { column, values: scope.clusters };
}

/**
 * Returns the condition that accessible rows meet in addition to their table scope, if any. A version is accessible if
 * it has a template in an accessible cluster, and a family if it has such a version.
 */
export function getRowCondition(model: string, scope: AccessScope): object | undefined {
  if (scope.ownerId !== undefined) return getTeacherCondition(model, scope);
  if (scope.clusters === null) return undefined;
  const version = { templates: { some: { clusterId: { in: [...scope.clusters] } } } };
  const family = { versions: { some: version } };
  const conditions: Partial<Record<string, object>> = {
    Family: family,
    FamilyVersion: version,
    FamilyChannel: { family },
    ChannelMove: { family },
  };
  return conditions[model];
}

/**
 * Returns the condition that a teacher's rows meet in addition to their table scope: they belong to the teacher's
 * classes, or can be the source of a class. The target of a required relation of such a row is always accessible.
 *
 * @returns Undefined if the caller is not a teacher, or if teachers cannot read the model.
 */
function getTeacherCondition(model: string, { ownerId, clusters }: AccessScope): object | undefined {
  if (ownerId === undefined) return undefined;
  const owned = { class: { ownerId } };
  const source: Prisma.TemplateWhereInput = {
    clusterId: clusters ? { in: [...clusters] } : { not: null },
    classId: null,
    ...whereActsAsOriginal,
    state: { not: 'MISSING' },
    integrity: 'VERIFIED',
    version: { isNot: { revokedFrom: { not: null }, revokesLater: false } },
  };
  const version = { templates: { some: source } };
  const conditions: Partial<Record<string, object>> = {
    Cluster: {},
    Node: {},
    Class: { ownerId },
    ClassMachine: owned,
    LeftoverGuest: owned,
    ReplicationRun: owned,
    ReplicationStep: { run: owned },
    Template: { OR: [owned, source] },
    Family: { versions: { some: version } },
    FamilyVersion: version,
    FamilyChannel: { version },
    RevokedBuild: {},
  };
  return conditions[model];
}

/**
 * Columns with data about the cluster whose ID is in `clusterColumn`. They are hidden from callers who cannot
 * access that cluster.
 */
export const crossClusterColumns = {
  Template: {
    clusterColumn: 'sourceClusterId',
    columns: ['sourceClusterId', 'sourceNode', 'sourceVmid', 'sourceGeneration', 'sourceProfile'],
  },
  ReplicationStep: {
    clusterColumn: 'remoteClusterId',
    columns: ['remoteClusterId', 'remoteNode', 'remoteVmid', 'remoteUpid', 'errorDetail'],
  },
} as const;

/**
 * If `column` holds data about another cluster, returns the column with that cluster's ID. Otherwise returns
 * undefined.
 */
export function findClusterColumn(model: string, column: string): string | undefined {
  const models: Partial<Record<string, { clusterColumn: string; columns: readonly string[] }>> =
    crossClusterColumns;
  const rule = models[model];
  return rule?.columns.includes(column) ? rule.clusterColumn : undefined;
}
