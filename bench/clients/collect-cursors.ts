import {
  Kind,
  parse,
  print,
  visit,
  type ASTNode,
  type DocumentNode,
  type FieldNode,
  type SelectionSetNode,
} from 'graphql';
import { z } from 'zod';
import { fillVariables, values, type ValueFactory } from './fill-variables.ts';
import type { ClientDocument } from './read-documents.ts';

const responseSchema = z.object({
  data: z.record(z.string(), z.object({ pageInfo: z.object({ endCursor: z.string() }) })),
});

/** Maximum number of pages to collect cursors from. */
const pages = 100;

/**
 * Collects values for the `$CURSOR` and `$RUNCURSOR` placeholders by paging through the list that the
 * document queries.
 */
export async function collectCursors(
  document: ClientDocument,
  url: string,
): Promise<Record<string, ValueFactory>> {
  const [variable, name] =
    Object.entries(document.variables).find(([, value]) => value === '$CURSOR' || value === '$RUNCURSOR') ??
    [];
  if (variable === undefined || typeof name !== 'string') return values;
  const query = buildCursorQuery(parse(document.query), variable);
  const cursors: string[] = [];
  for (let page = 0; page < pages; page += 1) {
    const variables = Object(fillVariables(document.variables, values, page));
    const response = await fetch(`${url}/graphql`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ query, variables: { ...variables, [variable]: cursors.at(-1) ?? null } }),
    });
    const [list] = Object.values(responseSchema.safeParse(await response.json()).data?.data ?? {});
    if (!list) break;
    cursors.push(list.pageInfo.endCursor);
  }
  if (cursors.length < 2)
    throw new Error(`${document.name}: cannot collect cursors because the list has fewer than two pages`);
  return { ...values, [name]: (iteration) => cursors[iteration % (cursors.length - 1)] ?? '' };
}

/** Builds a query for the end cursor of the root field that is paginated by the given variable. */
function buildCursorQuery(document: DocumentNode, cursorVariable: string): string {
  const operation = document.definitions.find((node) => node.kind === Kind.OPERATION_DEFINITION);
  const list = listFields(document, operation?.selectionSet)
    .map((field) => ({ ...field, selectionSet: undefined }))
    .find((field) => listVariables(field).has(cursorVariable));
  if (!operation?.variableDefinitions || !list) throw new TypeError(`No root field uses $${cursorVariable}`);
  const used = listVariables(list);
  const definitions = operation.variableDefinitions.filter(({ variable }) => used.has(variable.name.value));
  return `query (${definitions.map(print).join(' ')}) { ${print(list)} { pageInfo { endCursor } } }`;
}

/** Lists the fields of a selection set, with fragments expanded. */
function listFields(document: DocumentNode, selectionSet: SelectionSetNode | undefined): FieldNode[] {
  const fragments = document.definitions.filter((node) => node.kind === Kind.FRAGMENT_DEFINITION);
  return (selectionSet?.selections ?? []).flatMap((node) => {
    if (node.kind === Kind.FIELD) return [node];
    const fragment =
      node.kind === Kind.INLINE_FRAGMENT
        ? node
        : fragments.find(({ name }) => name.value === node.name.value);
    return listFields(document, fragment?.selectionSet);
  });
}

function listVariables(node: ASTNode): Set<string> {
  const names = new Set<string>();
  visit(node, {
    Variable: ({ name }) => {
      names.add(name.value);
    },
  });
  return names;
}
