/**
 * Finds the columns that a page of templates needs, because converting unused columns is expensive.
 * A field declares its columns, or gets the whole row.
 */
import { assertObjectType, Kind, type FieldNode, type GraphQLResolveInfo, type SelectionNode } from 'graphql';
import type { Prisma, Template } from '../../../prisma/generated/sqlite/client.ts';
import { rowPaths } from './pagination.ts';

/** Returns the `extensions` of a field whose resolver reads only these columns of its row. */
export function declareColumns<Row = Template>(...columns: NoInfer<keyof Row>[]): { columns: (keyof Row)[] } {
  return { columns };
}

/** Returns the columns to load for a connection of templates, or undefined if a selected field needs whole rows. */
export function selectTemplateColumns(info: GraphQLResolveInfo): Prisma.TemplateSelect | undefined {
  const definitions = assertObjectType(info.schema.getType('Template')).getFields();
  const select: Record<string, true> = {};
  for (const { name } of rowPaths.flatMap((path) => listFieldsAt(path, info))) {
    if (name.value === '__typename') continue;
    const columns = definitions[name.value]?.extensions['columns'];
    if (!Array.isArray(columns)) return undefined;
    for (const column of columns) select[String(column)] = true;
  }
  return select;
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
