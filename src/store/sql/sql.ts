import { empty, join, raw, Sql, sqltag as sql } from '@prisma/client/runtime/client';
import type { DatabaseLocation } from '../database-url.ts';

/** Prisma's composable, parameterized SQL fragments. Never pass user input to `raw`. */
export { empty, join, raw, sql, Sql };

/** A placeholder for a value supplied at execution time. */
export class Parameter {
  /** Index into the array passed to `PreparedStatement.bind`. */
  readonly index: number;

  constructor(index: number) {
    this.index = index;
  }
}

/** A value that can be bound to a parameter. NULL must be written directly in the SQL text. */
export type SqlValue = string | number | bigint | boolean | Date | Parameter;

/** Joins conditions with AND. The result is TRUE if the list is empty. */
export function all(conditions: readonly Sql[]): Sql {
  return conditions.length === 0 ? sql`TRUE` : sql`(${join([...conditions], ' AND ')})`;
}

/** Joins conditions with OR. The result is FALSE if the list is empty. */
export function any(conditions: readonly Sql[]): Sql {
  return conditions.length === 0 ? sql`FALSE` : sql`(${join([...conditions], ' OR ')})`;
}

/** Returns an IN condition that is false for an empty list. */
export function isOneOf(column: Sql, values: readonly SqlValue[]): Sql {
  return values.length === 0 ? sql`FALSE` : sql`${column} IN (${join([...values])})`;
}

/** Dialect-specific SQL text with placeholders. */
export interface PreparedStatement {
  readonly text: string;
  /** Returns the values to bind, replacing each `Parameter` with its element of `args`. */
  bind(args: readonly unknown[]): unknown[];
}

/** Renders a statement for repeated execution with different parameters. */
export function prepareStatement(statement: Sql, provider: DatabaseLocation['provider']): PreparedStatement {
  const { values } = statement;
  const isSqlite = provider === 'sqlite';
  return {
    // SQLite plans a statement again for each new value of `?`. A unary plus hides the value from its optimizer.
    text: isSqlite ? statement.strings.join('+?') : statement.text,
    bind: (args) =>
      values.map((value) => {
        const resolved = value instanceof Parameter ? args[value.index] : value;
        return isSqlite ? toSqliteValue(resolved) : resolved;
      }),
  };
}

/** Converts dates and booleans to Prisma's SQLite storage format, so that comparisons work. */
function toSqliteValue(value: unknown): unknown {
  if (value instanceof Date) return value.toISOString().replace('Z', '+00:00');
  return typeof value === 'boolean' ? Number(value) : value;
}
