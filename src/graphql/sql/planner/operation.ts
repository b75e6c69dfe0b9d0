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

/** How an operation is answered, with values of a shape. */
export interface Plan {
  readonly fields: readonly PlannedField[];
  readonly placeholders: Placeholders;
}

/** A field of Query under the key of its answer. */
export interface PlannedField {
  readonly key: string;
  /** Absent where nothing has to be read. */
  readonly statement?: PreparedStatement;
  /** Absent where what was found is not kept. */
  readonly cacheKey?: ResultCacheKey | undefined;
  write(found: readonly ResultRow[], values: unknown): string;
}

/** How what a statement found is kept for others. */
export interface ResultCacheKey {
  /** Stands for its text, which is long. */
  readonly statement: string;
  /** The tables (by Prisma's names) that it is true of until they are written. */
  readonly models: readonly string[];
}

/** Plans an operation. undefined when one of its fields is left alone, and so the whole. */
export function planOperation(
  roots: readonly (SelectedRoot & { request: RootRequest })[],
  { selectionContext, target }: { selectionContext: SelectionContext; target: SqlTarget },
): Plan | undefined {
  const placeholders = new Placeholders();
  const fields: PlannedField[] = [];
  for (const { selected, described, request } of roots) {
    const { key } = selected;
    if (!described) {
      fields.push({ key, write: () => JSON.stringify(selectionContext.schema.getQueryType()?.name) });
      continue;
    }
    const plan = planRoot(described.read, {
      type: described.field.type,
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

/** An operation with its fragments. */
export interface Operation {
  readonly definition: OperationDefinitionNode;
  readonly fragments: ReadonlyMap<string, FragmentDefinitionNode>;
  /** The variables that `@skip` and `@include` go by. */
  readonly directiveVariables: readonly string[];
}

/** Reads a document of one operation. */
export function readOperation(document: DocumentNode): Operation | undefined {
  const definition = document.definitions.find((one) => one.kind === Kind.OPERATION_DEFINITION);
  const fragments = document.definitions.filter((one) => one.kind === Kind.FRAGMENT_DEFINITION);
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
    [Kind.DIRECTIVE]: ({ arguments: given = [] }) => {
      for (const { value } of given) if (value.kind === Kind.VARIABLE) names.add(value.name.value);
    },
  });
  return [...names];
}

/** A field of Query that is selected, and how it is read. */
export interface SelectedRoot {
  readonly selected: SelectedField;
  /** Absent for `__typename`. */
  readonly described?: { readonly field: GraphQLField<unknown, unknown>; readonly read: RootRead };
}

/** The fields that an operation selects. undefined when one is not described: the whole is left alone. */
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
    if (field && read) roots.push({ selected, described: { field, read } });
    else if (selected.name === '__typename') roots.push({ selected });
    else return undefined;
  }
  return roots;
}

/** Values in one place after another. */
export type BindValue = Exclude<SqlValue, Parameter | boolean>;

/**
 * Takes values apart: a text for their shape, which is the same for all that a statement of the same form answers, and
 * the values that are given to it. Truth values and null are part of the shape.
 */
export function extractShape(value: unknown, bindValues: BindValue[]): string {
  if (isBindValue(value)) {
    bindValues.push(value);
    return '?';
  }
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map((one) => extractShape(one, bindValues)).join()}]`;
  let shape = '{';
  for (const [name, inner] of Object.entries(value)) shape += `${name}:${extractShape(inner, bindValues)},`;
  return `${shape}}`;
}

/** The same values with parameters in place of those that are given to the statement, numbered in the same order. */
function parameterize(value: unknown, count = { places: 0 }): unknown {
  if (isBindValue(value)) return new Parameter(count.places++);
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((one) => parameterize(one, count));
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
