import type { InputRef } from '@pothos/core';
import { isStorable } from '../../lib/validation.ts';
import { substringPosition, type RowRef } from '../../store/sql/row-ref.ts';
import { all, any, isOneOf, raw, sql, type Sql, type SqlValue } from '../../store/sql/sql.ts';
import { RequestError } from '../errors.ts';

/** What a query gives for a filter, or for a part of it. */
export type FilterValue = SqlValue | null | undefined | readonly FilterValue[] | FilterObject;
export interface FilterObject {
  readonly [name: string]: FilterValue;
}

/** What rows have to be: a group of conditions, which must all hold. */
export interface Where extends FilterObject {
  readonly AND?: readonly Where[] | null;
  readonly OR?: readonly Where[] | null;
  readonly NOT?: Where | null;
}

/** One field of a filter: its type, and what it means for a row. */
export interface FilterField {
  readonly description: string;
  type(): InputRef;
  /** The fields of the group that it takes; absent where it takes words. */
  readonly inner?: () => FilterFields;
  /** Writes what is given as conditions that must all hold, each of them true or false for every row. */
  write(given: FilterObject, row: RowRef): Sql[];
}

export type FilterFields = Readonly<Record<string, FilterField>>;

/** Describes a field that takes words about a column (by Prisma's name). */
export function columnFilter(column: string, type: InputRef, description: string): FilterField {
  return {
    description,
    type: () => type,
    write: (words: FilterOperators, row) => writeOperators(words, row, column),
  };
}

/** Describes a field that takes a group about the row that a relation (by Prisma's name) leads to; no row fits nothing. */
export function relationFilter(
  relation: string,
  type: InputRef<Where>,
  { fields, description }: { fields: FilterFields; description: string },
): FilterField {
  return {
    description,
    type: () => type,
    inner: () => fields,
    write: (where, row) => {
      const { other, condition } = row.follow(relation);
      return [other.exists(all([condition, writeWhere(where, other, fields)]))];
    },
  };
}

/**
 * Writes a group. An empty AND holds for every row, an empty OR for none. What comes out is true or false for every
 * row, never unknown.
 */
export function writeWhere(where: Where, row: RowRef, fields: FilterFields): Sql {
  const inner = (part: Where): Sql => writeWhere(part, row, fields);
  const parts: Sql[] = [];
  for (const name in fields) {
    const given = where[name];
    if (isGroup(given)) parts.push(...(fields[name]?.write(given, row) ?? []));
  }
  if (isDefined(where.AND)) parts.push(all(where.AND.map(inner)));
  if (isDefined(where.OR)) parts.push(any(where.OR.map(inner)));
  if (isDefined(where.NOT)) parts.push(not(inner(where.NOT)));
  return all(parts);
}

/** Whether something is an object with words or fields. */
function isGroup(given: FilterValue): given is FilterObject {
  return typeof given === 'object' && given !== null && !Array.isArray(given) && !(given instanceof Date);
}

/** The words of a filter as they come from a query. A word that is absent or null asks for nothing. */
export type FilterOperators<Value = SqlValue> = {
  readonly [Word in keyof typeof comparisons | 'ne' | 'contains' | 'startsWith']?: Value | null;
} & {
  readonly in?: readonly Value[] | null;
  readonly notIn?: readonly Value[] | null;
  readonly isNull?: boolean | null;
};

const comparisons = { eq: '=', gt: '>', gte: '>=', lt: '<', lte: '<=' } as const;

/**
 * Writes the words of one filter as conditions which must all hold. SQL knows a third truth value for rows without a
 * value; here such a row simply fails every comparison, so that `ne`, `notIn` and NOT keep it.
 */
export function writeOperators(words: FilterOperators, row: RowRef, name: string): Sql[] {
  const column = row.visibleColumn(name);
  const { nullable } = row.describe(name);
  const holds = (condition: Sql): Sql =>
    nullable ? sql`(${column} IS NOT NULL AND ${condition})` : condition;
  const parts = listComparisons(words, column).map(holds);
  if (isDefined(words.in)) parts.push(holds(isOneOf(column, words.in)));
  if (isDefined(words.contains)) parts.push(holds(sql`${substringPosition(row, name, words.contains)} > 0`));
  if (isDefined(words.startsWith))
    parts.push(holds(sql`${substringPosition(row, name, words.startsWith)} = 1`));
  if (isDefined(words.ne)) parts.push(not(holds(sql`${column} = ${words.ne}`)));
  if (isDefined(words.notIn)) parts.push(not(holds(isOneOf(column, words.notIn))));
  if (isDefined(words.isNull)) parts.push(words.isNull ? sql`${column} IS NULL` : sql`${column} IS NOT NULL`);
  return parts;
}

function listComparisons(words: FilterOperators, column: Sql): Sql[] {
  const parts: Sql[] = [];
  for (const word of ['eq', 'gt', 'gte', 'lt', 'lte'] as const) {
    const value = words[word];
    if (isDefined(value)) parts.push(sql`${column} ${raw(comparisons[word])} ${value}`);
  }
  return parts;
}

/** The opposite of a condition that is never unknown. */
function not(condition: Sql): Sql {
  return sql`NOT ${all([condition])}`;
}

/** Whether something is asked for. */
export function isDefined<Value>(value: Value | null | undefined): value is Value {
  return value !== null && value !== undefined;
}

/** Most values that one `in` or `notIn` may have, and most parts of an AND or OR. */
const maxListLength = 1000;
/** Most groups that a filter may have, counting itself. */
const maxParts = 50;
/** How deep groups may lie within each other. */
const maxDepth = 15;

/**
 * Refuses a filter that is larger than people write, or has values that no column can hold: it would take the store
 * long, or be refused by it.
 *
 * @throws {RequestError} BAD_USER_INPUT
 */
export function validateFilter(where: Where, fields: FilterFields): void {
  let parts = 0;
  const queue = [{ part: where, level: 1, fields }];
  for (let next = queue.pop(); next; next = queue.pop()) {
    const { part, level } = next;
    parts += 1;
    if (level > maxDepth) rejectFilter(`groups of a filter lie at most ${maxDepth} levels deep`);
    if (parts > maxParts)
      rejectFilter(`a filter has at most ${maxParts} parts: use "in", or split the query`);
    for (const inner of listGroups(part, next.fields)) queue.push({ ...inner, level: level + 1 });
  }
}

interface Group {
  readonly part: Where;
  readonly fields: FilterFields;
}

/** The groups within a group, the words beside them checked. */
function listGroups(part: Where, fields: FilterFields): Group[] {
  const groups: Group[] = [];
  for (const [name, given] of Object.entries(part)) {
    const inner = name === 'NOT' ? fields : fields[name]?.inner?.();
    if (name === 'AND' || name === 'OR') {
      const list = checkLength(name, part[name] ?? []);
      groups.push(...list.map((one) => ({ part: one, fields })));
    } else if (inner) {
      if (isGroup(given)) groups.push({ part: given, fields: inner });
    } else if (isGroup(given)) validateFilterValues(given);
  }
  return groups;
}

/**
 * Refuses values that no column can hold, each by the name that it was given under.
 *
 * @throws {RequestError} BAD_USER_INPUT
 */
export function validateFilterValues(values: FilterObject): void {
  for (const [name, value] of Object.entries(values)) checkValue(name, value);
}

function checkValue(word: string, value: FilterValue): void {
  if (Array.isArray(value)) for (const one of checkLength(word, value)) checkValue(word, one);
  else if (typeof value === 'bigint' && !isStorable(value))
    rejectFilter(`"${word}" takes whole numbers of 64 bits`);
  else if (value instanceof Date && !isStorable(value))
    rejectFilter(`"${word}" takes times of the years 1 to 9999`);
}

function checkLength<Value>(word: string, values: readonly Value[]): readonly Value[] {
  if (values.length > maxListLength)
    rejectFilter(`"${word}" takes at most ${maxListLength} values: split the query`);
  return values;
}

function rejectFilter(message: string): never {
  throw new RequestError('BAD_USER_INPUT', message);
}
