import { hash } from 'node:crypto';
import {
  Kind,
  visit,
  type DocumentNode,
  type FragmentDefinitionNode,
  type GraphQLField,
  type OperationDefinitionNode,
} from 'graphql';
import type { SqlTarget } from '../../../store/sql/row-ref.ts';
import {
  Parameter,
  prepareStatement,
  type PreparedStatement,
  type SqlValue,
} from '../../../store/sql/sql.ts';
import type { RootRead } from '../descriptors.ts';
import { Placeholders } from './json-parts.ts';
import { planRoot } from './root-fields.ts';
import { collectFields, type SelectedField, type SelectionContext } from './selections.ts';
import type { RootRequest, ResultRow } from './types.ts';

/** A compiled operation. Requests whose variables have the same shape can reuse it. */
export interface Plan {
  readonly fields: readonly PlannedField[];
  readonly placeholders: Placeholders;
}

/** A compiled root field. `key` is its response key (alias or name). */
export interface PlannedField {
  readonly key: string;
  /** The SQL statement of the field. Undefined for `__typename`, which needs no query. */
  readonly statement?: PreparedStatement;
  /** The key in the result cache, or undefined if the result is not cached. */
  readonly cacheKey?: ResultCacheKey | undefined;
  write(found: readonly ResultRow[], values: unknown): string;
}

export interface ResultCacheKey {
  /** Hash of the SQL text. */
  readonly statement: string;
  /** The Prisma models that the statement reads. Writing to any of them invalidates the result. */
  readonly models: readonly string[];
}

/** Compiles an operation. Returns undefined if any field needs a resolver. */
export function planOperation(
  roots: readonly (SelectedRoot & { request: RootRequest })[],
  { selectionContext, target }: { selectionContext: SelectionContext; target: SqlTarget },
): Plan | undefined {
  const placeholders = new Placeholders();
  const fields: PlannedField[] = [];
  for (const { selected, descriptor, request } of roots) {
    const { key } = selected;
    if (!descriptor) {
      fields.push({ key, write: () => JSON.stringify(selectionContext.schema.getQueryType()?.name) });
      continue;
    }
    const plan = planRoot(descriptor.read, {
      type: descriptor.field.type,
      selected,
      request: { form: request.form, values: parameterize(request.values) },
      scope: { selectionContext, placeholders, target },
    });
    if (!plan) return undefined;
    const statement = prepareStatement(plan.statement, target.provider);
    const cacheKey = plan.cacheModels && {
      statement: hash('sha256', statement.text, 'base64'),
      models: plan.cacheModels,
    };
    fields.push({ key, statement, cacheKey, write: (found, values) => plan.write(found, values) });
  }
  return { fields, placeholders };
}

export interface Operation {
  readonly definition: OperationDefinitionNode;
  readonly fragments: ReadonlyMap<string, FragmentDefinitionNode>;
  /** Names of the variables used by `@skip` and `@include`. */
  readonly directiveVariables: readonly string[];
}

/** Extracts the operation and fragments from a single-operation document. */
export function readOperation(document: DocumentNode): Operation | undefined {
  const definition = document.definitions.find((item) => item.kind === Kind.OPERATION_DEFINITION);
  const fragments = document.definitions.filter((item) => item.kind === Kind.FRAGMENT_DEFINITION);
  if (!definition) return undefined;
  return {
    definition,
    fragments: new Map(fragments.map((fragment) => [fragment.name.value, fragment])),
    directiveVariables: listDirectiveVariables(document),
  };
}

function listDirectiveVariables(document: DocumentNode): string[] {
  const names = new Set<string>();
  visit(document, {
    [Kind.DIRECTIVE]: ({ arguments: args = [] }) => {
      for (const { value } of args) if (value.kind === Kind.VARIABLE) names.add(value.name.value);
    },
  });
  return [...names];
}

/** A root field that the query selects, with the metadata needed to read it from the database. */
export interface SelectedRoot {
  readonly selected: SelectedField;
  /** The field definition and how to read the field with SQL. Undefined for `__typename`. */
  readonly descriptor?: { readonly field: GraphQLField<unknown, unknown>; readonly read: RootRead };
}

/** Collects the root fields of an operation. Returns undefined if any field has no SQL mapping. */
export function selectRoots(
  operation: Operation,
  selectionContext: SelectionContext,
): SelectedRoot[] | undefined {
  const query = selectionContext.schema.getQueryType();
  if (!query) return undefined;
  const roots: SelectedRoot[] = [];
  for (const selected of collectFields(query, [operation.definition.selectionSet], selectionContext)) {
    const field = query.getFields()[selected.name];
    const read = field?.extensions.rootRead;
    if (field && read) roots.push({ selected, descriptor: { field, read } });
    else if (selected.name === '__typename') roots.push({ selected });
    else return undefined;
  }
  return roots;
}

/** A value that is passed to a statement as a bind parameter. */
export type BindValue = Exclude<SqlValue, Parameter | boolean>;

/**
 * Returns the structure of a value as a plan cache key, and appends its scalars to `bindValues`. Booleans and
 * null are part of the key because they can change the SQL text.
 */
export function extractShape(value: unknown, bindValues: BindValue[]): string {
  if (isBindValue(value)) {
    bindValues.push(value);
    return '?';
  }
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map((item) => extractShape(item, bindValues)).join()}]`;
  let shape = '{';
  for (const [name, inner] of Object.entries(value)) shape += `${name}:${extractShape(inner, bindValues)},`;
  return `${shape}}`;
}

/** Replaces bind values with parameters, numbered in the order that `extractShape` collects them. */
function parameterize(value: unknown, count = { next: 0 }): unknown {
  if (isBindValue(value)) return new Parameter(count.next++);
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => parameterize(item, count));
  return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, parameterize(inner, count)]));
}

function isBindValue(value: unknown): value is BindValue {
  return (
    typeof value === 'string' ||
    typeof value === 'number' ||
    typeof value === 'bigint' ||
    value instanceof Date
  );
}
