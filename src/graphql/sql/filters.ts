import type { InputRef } from '@pothos/core';
import { isStorable } from '../../lib/validation.ts';
import { substringPosition, type RowRef } from '../../store/sql/row-ref.ts';
import { all, any, isOneOf, raw, sql, type Sql, type SqlValue } from '../../store/sql/sql.ts';
import { RequestError } from '../errors.ts';

/** A filter argument, or any value nested in it. */
export type FilterValue = SqlValue | null | undefined | readonly FilterValue[] | FilterObject;
export interface FilterObject {
  readonly [name: string]: FilterValue;
}

/** A group of filter conditions, combined with AND. */
export interface Where extends FilterObject {
  readonly AND?: readonly Where[] | null;
  readonly OR?: readonly Where[] | null;
  readonly NOT?: Where | null;
}

/** The GraphQL type and SQL translation of one filter field. */
export interface FilterField {
  readonly description: string;
  type(): InputRef;
  /** Fields of the nested filter. Absent if the field takes operators such as `eq`. */
  readonly inner?: () => FilterFields;
  /** Translates the input into conditions that are combined with AND. No condition may evaluate to NULL. */
  write(input: FilterObject, row: RowRef): Sql[];
}

export type FilterFields = Readonly<Record<string, FilterField>>;

/** Defines a filter field that applies operators to a column, identified by its Prisma name. */
export function columnFilter(column: string, type: InputRef, description: string): FilterField {
  return {
    description,
    type: () => type,
    write: (operators: FilterOperators, row) => writeOperators(operators, row, column),
  };
}

/** Defines a nested filter on a Prisma relation. A row without a related row never matches. */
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
 * Translates a filter into a condition that never evaluates to NULL. An empty AND matches all rows; an empty
 * OR matches none.
 */
export function writeWhere(where: Where, row: RowRef, fields: FilterFields): Sql {
  const inner = (part: Where): Sql => writeWhere(part, row, fields);
  const parts: Sql[] = [];
  for (const name in fields) {
    const input = where[name];
    if (isGroup(input)) parts.push(...(fields[name]?.write(input, row) ?? []));
  }
  if (isDefined(where.AND)) parts.push(all(where.AND.map(inner)));
  if (isDefined(where.OR)) parts.push(any(where.OR.map(inner)));
  if (isDefined(where.NOT)) parts.push(not(inner(where.NOT)));
  return all(parts);
}

function isGroup(input: FilterValue): input is FilterObject {
  return typeof input === 'object' && input !== null && !Array.isArray(input) && !(input instanceof Date);
}

/** The operators of a column filter. Omitted and null operators are ignored. */
export type FilterOperators<Value = SqlValue> = {
  readonly [Operator in keyof typeof comparisons | 'ne' | 'contains' | 'startsWith']?: Value | null;
} & {
  readonly in?: readonly Value[] | null;
  readonly notIn?: readonly Value[] | null;
  readonly isNull?: boolean | null;
};

const comparisons = { eq: '=', gt: '>', gte: '>=', lt: '<', lte: '<=' } as const;

/**
 * Translates filter operators into SQL conditions, all of which must hold. A comparison with NULL evaluates
 * to false rather than NULL, so `ne`, `notIn` and NOT match rows in which the column is NULL.
 */
export function writeOperators(operators: FilterOperators, row: RowRef, name: string): Sql[] {
  const column = row.visibleColumn(name);
  const { nullable } = row.describe(name);
  const nullSafe = (condition: Sql): Sql =>
    nullable ? sql`(${column} IS NOT NULL AND ${condition})` : condition;
  const parts = listComparisons(operators, column).map(nullSafe);
  if (isDefined(operators.in)) parts.push(nullSafe(isOneOf(column, operators.in)));
  if (isDefined(operators.contains))
    parts.push(nullSafe(sql`${substringPosition(row, name, operators.contains)} > 0`));
  if (isDefined(operators.startsWith))
    parts.push(nullSafe(sql`${substringPosition(row, name, operators.startsWith)} = 1`));
  if (isDefined(operators.ne)) parts.push(not(nullSafe(sql`${column} = ${operators.ne}`)));
  if (isDefined(operators.notIn)) parts.push(not(nullSafe(isOneOf(column, operators.notIn))));
  if (isDefined(operators.isNull))
    parts.push(operators.isNull ? sql`${column} IS NULL` : sql`${column} IS NOT NULL`);
  return parts;
}

function listComparisons(operators: FilterOperators, column: Sql): Sql[] {
  const parts: Sql[] = [];
  for (const operator of ['eq', 'gt', 'gte', 'lt', 'lte'] as const) {
    const value = operators[operator];
    if (isDefined(value)) parts.push(sql`${column} ${raw(comparisons[operator])} ${value}`);
  }
  return parts;
}

/** Negates a SQL condition. The input condition must never evaluate to NULL. */
function not(condition: Sql): Sql {
  return sql`NOT ${all([condition])}`;
}

export function isDefined<Value>(value: Value | null | undefined): value is Value {
  return value !== null && value !== undefined;
}

/** Maximum length of an `in`, `notIn`, AND or OR list. */
const maxListLength = 1000;
/** Maximum number of condition groups in a filter, including the top-level group. */
const maxParts = 50;
/** Maximum nesting depth of a filter. */
const maxDepth = 15;

/**
 * Rejects filters that would be slow or fail in the database.
 * @throws {RequestError} `BAD_USER_INPUT` if the filter exceeds a size limit or contains an out-of-range
 * value.
 */
export function validateFilter(where: Where, fields: FilterFields): void {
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
      const list = checkLength(name, part[name] ?? []);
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
  if (Array.isArray(value)) for (const item of checkLength(operator, value)) checkValue(operator, item);
  else if (typeof value === 'bigint' && !isStorable(value))
    rejectFilter(`"${operator}" must be a 64-bit integer.`);
  else if (value instanceof Date && !isStorable(value))
    rejectFilter(`"${operator}" must be a date between the years 1 and 9999.`);
}

function checkLength<Value>(operator: string, values: readonly Value[]): readonly Value[] {
  if (values.length > maxListLength)
    rejectFilter(`"${operator}" accepts at most ${maxListLength} values. Split the query.`);
  return values;
}

function rejectFilter(message: string): never {
  throw new RequestError('BAD_USER_INPUT', message);
}
