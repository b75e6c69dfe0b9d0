import { empty, join, raw, Sql, sqltag as sql } from '@prisma/client/runtime/client';
import type { DatabaseLocation } from '../database-url.ts';

/**
 * Statements in pieces, as Prisma has them: ``sql`id = ${5}` `` keeps its values apart from its text, and pieces are put
 * into each other. `raw` is for names that this program made itself, never for what somebody sent.
 */
export { empty, join, raw, sql, Sql };

/** Stands in a statement for a value that is only known when it is executed. */
export class Parameter {
  /** Its place among those values. */
  readonly index: number;

  constructor(place: number) {
    this.index = place;
  }
}

/** A value of a statement; null stands in its text. */
export type SqlValue = string | number | bigint | boolean | Date | Parameter;

/** Conditions that must all hold. */
export function all(conditions: readonly Sql[]): Sql {
  return conditions.length === 0 ? sql`TRUE` : sql`(${join([...conditions], ' AND ')})`;
}

/** Conditions of which one must hold. */
export function any(conditions: readonly Sql[]): Sql {
  return conditions.length === 0 ? sql`FALSE` : sql`(${join([...conditions], ' OR ')})`;
}

/** Returns an IN condition that is false for an empty list. */
export function isOneOf(column: Sql, values: readonly SqlValue[]): Sql {
  return values.length === 0 ? sql`FALSE` : sql`${column} IN (${join([...values])})`;
}

/** Begins statements that are executed again and again: the SQLite adapter keeps them prepared. */
export const preparedStatementMarker = '/* kept */ ';

/** A statement in the words of its database, with places for values. */
export interface PreparedStatement {
  readonly text: string;
  /** The values to be given to it, in place of its parameters what `given` holds for them. */
  bind(given: readonly unknown[]): unknown[];
}

/** Writes a statement out, to be executed with other values each time. */
export function prepareStatement(statement: Sql, provider: DatabaseLocation['provider']): PreparedStatement {
  const { values } = statement;
  const isSqlite = provider === 'sqlite';
  return {
    // SQLite plans a statement again for each new value of `?`. A unary plus hides the value from its optimizer.
    text: preparedStatementMarker + (isSqlite ? statement.strings.join('+?') : statement.text),
    bind: (given) =>
      values.map((value) => {
        const known = value instanceof Parameter ? given[value.index] : value;
        return isSqlite ? toSqliteValue(known) : known;
      }),
  };
}

/** As Prisma stores times and truth values in SQLite, so that they compare like what is there. */
function toSqliteValue(value: unknown): unknown {
  if (value instanceof Date) return value.toISOString().replace('Z', '+00:00');
  return typeof value === 'boolean' ? Number(value) : value;
}
