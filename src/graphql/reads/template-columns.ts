/**
 * Finds the columns that a query of templates needs, because converting unused columns is expensive.
 * A field loads what `columnsByField` lists, or else the column with the field's name, or else the whole row.
 */
import { queryFromInfo } from '@pothos/plugin-prisma';
import { Kind, type FieldNode, type GraphQLResolveInfo, type SelectionNode } from 'graphql';
import type { Prisma, Template } from '../../../prisma/types.ts';
import { relativeColumns } from '../../inventory/lineage/relatives.ts';
import { findClusterColumn } from '../../store/access-scope.ts';
import type { Store } from '../../store/store.ts';
import type { GraphqlContext } from '../context.ts';
import type { TemplateQuery } from '../loaders.ts';
import { rowPaths } from './pagination.ts';

/** The fields of `Template` that read other columns than the one with their name. */
const columnsByField: Partial<Record<string, readonly (keyof Template)[] | 'all'>> = {
  __typename: [],
  databaseId: ['id'],
  name: ['proxmoxName'],
  versionedName: ['name'],
  role: ['isReplica', 'isClassTemplate', 'sourceClusterId'],
  cluster: ['clusterId'],
  clusterNode: ['clusterId', 'node'],
  sourceCluster: ['sourceClusterId'],
  class: ['classId'],
  source: relativeColumns,
  replicas: relativeColumns,
  storages: ['storageNames'],
  onSharedStorage: 'all',
  placements: ['id'],
  displacedByVmid: ['id'],
};

/** Returns the columns to load for a connection of templates, or undefined if a selected field needs whole rows. */
export function selectTemplateColumns(
  info: GraphQLResolveInfo,
  store: Store,
): Prisma.TemplateSelect | undefined {
  return selectColumns(
    rowPaths.flatMap((path) => listFieldsAt(path, info)),
    store,
  );
}

/** Returns the columns and relations to load for a field whose type is `Template`, or a list of it. */
export function planTemplateQuery(context: GraphqlContext, info: GraphQLResolveInfo): TemplateQuery {
  const { include }: TemplateQuery = queryFromInfo({ context, info });
  const columns = selectColumns(listFieldsAt([], info), context.store);
  return columns ? { select: { id: true, ...columns, ...include } } : { include };
}

function selectColumns(fields: readonly FieldNode[], store: Store): Prisma.TemplateSelect | undefined {
  const select: Record<string, true> = {};
  for (const { name } of fields) {
    const columns = columnsByField[name.value] ?? listDefaultColumns(name.value, store);
    if (columns === 'all') return undefined;
    for (const column of columns) select[column] = true;
  }
  return select;
}

function listDefaultColumns(field: string, { tables }: Store): string[] | 'all' {
  if (!tables.get('Template')?.columns.has(field)) return 'all';
  // `crossClusterField` also reads the ID of the other cluster, to check the caller's access.
  const clusterColumn = findClusterColumn('Template', field);
  return clusterColumn === undefined ? [field] : [field, clusterColumn];
}

/** Lists the fields that are selected at a path of field names below the current field, under any alias. */
function listFieldsAt(path: readonly string[], info: GraphQLResolveInfo): FieldNode[] {
  let fields = info.fieldNodes.flatMap((field) => listSubfields(field, info));
  for (const step of path) {
    fields = fields.filter(({ name }) => name.value === step).flatMap((field) => listSubfields(field, info));
  }
  return fields;
}

/** Expands fragments. Directives and type conditions are ignored, which at worst loads more than is needed. */
function listSubfields(
  parent: SelectionNode,
  info: GraphQLResolveInfo,
  visited = new Set<unknown>(),
): FieldNode[] {
  const definition = parent.kind === Kind.FRAGMENT_SPREAD ? info.fragments[parent.name.value] : parent;
  // Fragments that spread each other twice would otherwise take exponential time.
  if (visited.has(definition)) return [];
  visited.add(definition);
  return (definition?.selectionSet?.selections ?? []).flatMap((selection) =>
    selection.kind === Kind.FIELD ? [selection] : listSubfields(selection, info, visited),
  );
}
