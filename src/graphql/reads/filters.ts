import type { InputRef } from '@pothos/core';
import type { Prisma } from '../../../prisma/types.ts';
import type { Clock } from '../../lib/clock.ts';
import { isStorable } from '../../lib/validation.ts';
import { splitNames } from '../../proxmox/lenient-schemas.ts';
import { findClusterColumn } from '../../store/access-scope.ts';
import { getScopeCondition } from '../../store/scoped-store.ts';
import type { Store } from '../../store/store.ts';
import { getColumn } from '../../store/tables.ts';
import { RequestError } from '../errors.ts';
import { all, any, getDelegate, not, type Condition } from './conditions.ts';

type Scalar = string | number | bigint | boolean | Date;

/** A filter argument, or any value nested in it. */
type FilterValue = Scalar | null | undefined | readonly FilterValue[] | FilterObject;
interface FilterObject {
  readonly [name: string]: FilterValue;
}

/** A group of filter conditions, combined with AND. */
export interface Where extends FilterObject {
  readonly AND?: readonly Where[] | null;
  readonly OR?: readonly Where[] | null;
  readonly NOT?: Where | null;
}

/** The model that a filter applies to, in the caller's scoped store. */
export interface FilterTarget {
  readonly store: Store;
  readonly clock: Clock;
  readonly model: Prisma.ModelName;
  /** The distinct values of the columns that this filter has read, keyed by `Model.column`. */
  readonly texts: Map<string, string[]>;
  /** The groups that enclose the condition being translated, from the model's outermost group inwards. */
  readonly path: readonly Where[];
}

/** The GraphQL type and Prisma translation of one filter field. */
interface FilterField {
  readonly description: string;
  type(): InputRef;
  /** Fields of the nested filter. Absent if the field takes operators such as `eq`. */
  readonly inner?: () => FilterFields;
  /** Translates the input into a condition that never evaluates to NULL. */
  translate(input: FilterObject, target: FilterTarget): Promise<Condition>;
}

export type FilterFields = Readonly<Record<string, FilterField>>;

/** Defines a filter field that applies operators to a column, identified by its Prisma name. */
export function columnFilter(column: string, type: InputRef, description: string): FilterField {
  return {
    description,
    type: () => type,
    translate: (operators, target) => translateOperators(operators, column, target),
  };
}

/** Defines a filter field for a column that holds a list of words, each of which matches only as a whole. */
export function wordFilter(column: string, type: InputRef, description: string): FilterField {
  return {
    description,
    type: () => type,
    translate: async ({ eq, ne, in: oneOf, notIn }: FilterOperators, target) => {
      // LIKE cannot match a whole word in the same way on both databases, so the distinct lists are searched here.
      const lists = await listTexts(column, target);
      const hasAny = (words: readonly Scalar[]) => {
        const matching = lists.filter((list) => splitNames(list).some((word) => words.includes(word)));
        return translateOperators({ in: matching }, column, target);
      };
      const wanted = [...(isDefined(eq) ? [[eq]] : []), ...(isDefined(oneOf) ? [oneOf] : [])];
      const unwanted = [...(isDefined(ne) ? [ne] : []), ...(notIn ?? [])];
      return all([...(await Promise.all(wanted.map(hasAny))), not(await hasAny(unwanted))]);
    },
  };
}

/** Returns whether a value satisfies the operators `eq`, `ne`, `in` and `notIn`. */
export function matchesValue({ eq, ne, in: oneOf, notIn }: FilterOperators, value: Scalar): boolean {
  return (
    (eq ?? value) === value && ne !== value && (oneOf?.includes(value) ?? true) && !notIn?.includes(value)
  );
}

/** Defines a nested filter on a to-one relation. A row never matches if its related row is absent or hidden. */
export function relationFilter(
  relation: string,
  type: InputRef<Where>,
  { model, fields, description }: { model: Prisma.ModelName; fields: FilterFields; description: string },
): FilterField {
  return {
    description,
    type: () => type,
    inner: () => fields,
    translate: async (where, target) => {
      const condition = await translateWhere(where, fields, { ...target, model, path: [] });
      return { [relation]: { is: all([condition, ...getScopeCondition(target.store, model)]) } };
    },
  };
}

/**
 * Translates a `where` argument into a Prisma condition. An empty AND matches all rows; an empty OR matches none.
 * @throws {RequestError} `BAD_USER_INPUT` if the filter exceeds a size limit or contains an out-of-range value.
 */
export function translateFilter(
  where: Where,
  fields: FilterFields,
  { store, clock, model }: Omit<FilterTarget, 'texts' | 'path'>,
): Promise<Condition> {
  validateFilter(where, fields);
  return translateWhere(where, fields, { store, clock, model, texts: new Map(), path: [] });
}

/**
 * Translates one group of a filter that has been validated.
 * @throws {RequestError} `BAD_USER_INPUT` if the condition has too many values for one statement.
 */
export async function translateWhere(
  where: Where,
  fields: FilterFields,
  outer: FilterTarget,
): Promise<Condition> {
  const target = { ...outer, path: [...outer.path, where] };
  const translateEach = async (groups: readonly Where[]) => {
    const conditions: Condition[] = [];
    for (const group of groups) conditions.push(await translateWhere(group, fields, target));
    return conditions;
  };
  const parts: Condition[] = [];
  for (const [name, field] of Object.entries(fields)) {
    const input = where[name];
    if (isGroup(input)) parts.push(await field.translate(input, target));
  }
  if (isDefined(where.AND)) parts.push(all(await translateEach(where.AND)));
  if (isDefined(where.OR)) parts.push(any(await translateEach(where.OR)));
  if (isDefined(where.NOT)) parts.push(not(await translateWhere(where.NOT, fields, target)));
  if (countValues(parts) > maxValues)
    rejectFilter(
      `A filter can compare at most ${maxValues} values, including the originals that "source" matches and the names that a search for "%", "_" or "\\" matches. Use a more specific filter.`,
    );
  return all(parts);
}

function countValues(condition: unknown): number {
  if (typeof condition !== 'object' || condition === null || condition instanceof Date) return 1;
  return Object.values(condition).reduce((sum: number, part) => sum + countValues(part), 0);
}

export function isGroup(input: FilterValue): input is FilterObject {
  return typeof input === 'object' && input !== null && !Array.isArray(input) && !(input instanceof Date);
}

/** The operators of a column filter. Omitted and null operators are ignored. */
export type FilterOperators<Value = Scalar> = {
  readonly [Operator in 'eq' | 'ne' | 'gt' | 'gte' | 'lt' | 'lte']?: Value | null;
} & {
  readonly in?: readonly Value[] | null;
  readonly notIn?: readonly Value[] | null;
  readonly contains?: string | null;
  readonly startsWith?: string | null;
  readonly isNull?: boolean | null;
};

/**
 * Translates filter operators, all of which must hold. A comparison with NULL evaluates to false rather than
 * NULL, so `ne`, `notIn` and NOT match rows in which the column is NULL.
 */
export async function translateOperators(
  operators: FilterOperators,
  column: string,
  target: FilterTarget,
): Promise<Condition> {
  const hasValue = listValueConditions(column, target);
  const matches = (filter: object) => all([...hasValue, { [column]: filter }]);
  const parts: Condition[] = [];
  if (isDefined(operators.eq)) parts.push(matches({ equals: operators.eq }));
  if (isDefined(operators.ne)) parts.push(not(matches({ equals: operators.ne })));
  if (isDefined(operators.notIn)) parts.push(not(matches({ in: operators.notIn })));
  if (isDefined(operators.isNull)) parts.push(operators.isNull ? not(all(hasValue)) : all(hasValue));
  for (const operator of ['in', 'gt', 'gte', 'lt', 'lte'] as const) {
    if (isDefined(operators[operator])) parts.push(matches({ [operator]: operators[operator] }));
  }
  for (const operator of ['contains', 'startsWith'] as const) {
    const text = operators[operator];
    if (isDefined(text)) parts.push(matches(await translateSearch({ operator, text }, column, target)));
  }
  return all(parts);
}

/** Lists the conditions under which a column has a value. A value that is hidden from the caller counts as NULL. */
function listValueConditions(column: string, { store, model }: FilterTarget): Condition[] {
  const conditions = getColumn(store.tables, model, column).nullable ? [{ [column]: { not: null } }] : [];
  const clusters = store.scope?.clusters;
  const clusterColumn = findClusterColumn(model, column);
  if (!clusters || clusterColumn === undefined) return conditions;
  return [...conditions, any([{ [clusterColumn]: null }, { [clusterColumn]: { in: clusters } }])];
}

/** Longest text that is passed to LIKE. SQLite rejects patterns of more than 50,000 bytes. */
const maxPatternLength = 10_000;

/** Builds the Prisma filter for a substring search that ignores ASCII case and has no wildcards. */
async function translateSearch(
  { operator, text }: { operator: 'contains' | 'startsWith'; text: string },
  column: string,
  target: FilterTarget,
): Promise<object> {
  if (text.length <= maxPatternLength && !/[%_\\]/.test(text)) {
    // SQLite's LIKE always ignores ASCII case. PostgreSQL's ILIKE does the same in our "C" collation.
    return { [operator]: text, ...(target.store.provider === 'postgresql' && { mode: 'insensitive' }) };
  }
  // Prisma cannot escape LIKE wildcards on SQLite, so search the column's distinct values here.
  const method = operator === 'contains' ? 'includes' : 'startsWith';
  const folded = foldCase(text);
  return { in: (await listTexts(column, target)).filter((value) => foldCase(value)[method](folded)) };
}

async function listTexts(column: string, { store, model, texts }: FilterTarget): Promise<string[]> {
  const key = `${model}.${column}`;
  const known = texts.get(key);
  if (known) return known;
  const groups = await getDelegate<Record<string, string | null>>(store, model).groupBy({ by: [column] });
  const values = groups.flatMap((group) => group[column] ?? []);
  texts.set(key, values);
  return values;
}

function foldCase(text: string): string {
  return text.replaceAll(/[A-Z]+/g, (letters) => letters.toLowerCase());
}

export function isDefined<Value>(value: Value | null | undefined): value is Value {
  return value !== null && value !== undefined;
}

/** Maximum number of condition groups in a filter, including the top-level group. */
const maxParts = 50;
/** Maximum nesting depth of a filter. */
const maxDepth = 15;
/** A statement can have 32,766 parameters, some of which the access scope and the cursor need. */
const maxValues = 32_000;

/** Rejects filters that would be slow or fail in the database. */
function validateFilter(where: Where, fields: FilterFields): void {
  let parts = 0;
  const queue = [{ part: where, level: 1, fields }];
  for (let next = queue.pop(); next; next = queue.pop()) {
    const { part, level } = next;
    parts += 1;
    if (level > maxDepth) rejectFilter(`A filter can be nested at most ${maxDepth} levels deep.`);
    if (parts > maxParts)
      rejectFilter(
        `A filter can have at most ${maxParts} condition groups. Use the "in" operator, or split the query.`,
      );
    for (const inner of listGroups(part, next.fields)) queue.push({ ...inner, level: level + 1 });
  }
}

interface Group {
  readonly part: Where;
  readonly fields: FilterFields;
}

/** Returns the nested groups of a filter and validates its operator values. */
function listGroups(part: Where, fields: FilterFields): Group[] {
  const groups: Group[] = [];
  for (const [name, input] of Object.entries(part)) {
    const inner = name === 'NOT' ? fields : fields[name]?.inner?.();
    if (name === 'AND' || name === 'OR') {
      const list = part[name] ?? [];
      groups.push(...list.map((item) => ({ part: item, fields })));
    } else if (inner) {
      if (isGroup(input)) groups.push({ part: input, fields: inner });
    } else if (isGroup(input)) validateFilterValues(input);
  }
  return groups;
}

/**
 * Validates filter values. Error messages refer to each value by its key.
 * @throws {RequestError} `BAD_USER_INPUT` if a value is out of range or a list is too long.
 */
export function validateFilterValues(values: FilterObject): void {
  for (const [name, value] of Object.entries(values)) checkValue(name, value);
}

function checkValue(operator: string, value: FilterValue): void {
  if (Array.isArray(value)) for (const item of value) checkValue(operator, item);
  else if (typeof value === 'bigint' && !isStorable(value))
    rejectFilter(`"${operator}" must be a 64-bit integer.`);
  else if (value instanceof Date && !isStorable(value))
    rejectFilter(`"${operator}" must be a date between the years 1 and 9999.`);
}

function rejectFilter(message: string): never {
  throw new RequestError('BAD_USER_INPUT', message);
}
