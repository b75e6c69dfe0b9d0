/**
 * Runs Prisma's statements on better-sqlite3. Prisma's own adapter prepares every statement anew, which costs more
 * than most of them take to run. This one keeps them, and otherwise gives the same results and errors.
 */
import {
  ColumnTypeEnum,
  DriverAdapterError,
  type ArgType,
  type ColumnType,
  type MappedError,
  type SqlQuery,
  type SqlResultSet,
} from '@prisma/driver-adapter-utils';
import Database from 'better-sqlite3';
import { LRUCache } from 'lru-cache';

interface Prepared {
  readonly statement: Database.Statement<[unknown[]], unknown[]>;
  readonly columnNames: string[];
  /** The type of a computed column is undefined, because it depends on the values. */
  readonly declaredTypes: readonly (ColumnType | undefined)[];
}

/** Other statements are not kept, because SQLite applies a PRAGMA when it is prepared. */
const reusable = /^(SELECT|INSERT|UPDATE|DELETE)\b/;

/** A synchronous connection. Its methods throw a `DriverAdapterError` if SQLite rejects a statement. */
export class Connection {
  readonly #database: Database.Database;
  readonly #statements = new LRUCache<string, Prepared>({
    maxSize: 200_000,
    maxEntrySize: 10_000,
    sizeCalculation: (_prepared, sql) => sql.length,
  });

  constructor(file: string) {
    // SQLite's own busy timeout would block the event loop.
    this.#database = new Database(file, { timeout: 0 });
  }

  query(query: SqlQuery): SqlResultSet {
    return withDriverErrors(() => {
      const { statement, columnNames, declaredTypes } = this.#prepare(query.sql);
      if (!statement.reader) statement.run(toParameters(query));
      const rows = statement.reader ? statement.all(toParameters(query)) : [];
      const columnTypes = declaredTypes.map((type, column) => type ?? inferType(rows, column));
      return { columnNames, columnTypes, rows: rows.map((row) => row.map(fromSqlite)) };
    });
  }

  /** Returns the number of changed rows. */
  execute(query: SqlQuery): number {
    return withDriverErrors(() => this.#prepare(query.sql).statement.run(toParameters(query)).changes);
  }

  executeScript(script: string): void {
    withDriverErrors(() => this.#database.exec(script));
  }

  close(): void {
    this.#database.close();
  }

  #prepare(sql: string): Prepared {
    const kept = this.#statements.get(sql);
    if (kept) return kept;
    const statement = this.#database.prepare<[unknown[]], unknown[]>(sql).safeIntegers();
    const columns = statement.reader ? statement.raw().columns() : [];
    const columnNames = columns.map(({ name }) => name);
    const prepared = {
      statement,
      columnNames,
      declaredTypes: columns.map(({ type }) => typesByName[type ?? '']),
    };
    if (reusable.test(sql)) this.#statements.set(sql, prepared);
    return prepared;
  }
}

/** The column types that the migrations use. */
const typesByName: Readonly<Partial<Record<string, ColumnType>>> = {
  BIGINT: ColumnTypeEnum.Int64,
  BOOLEAN: ColumnTypeEnum.Boolean,
  DATETIME: ColumnTypeEnum.DateTime,
  INTEGER: ColumnTypeEnum.Int32,
  JSONB: ColumnTypeEnum.Json,
  REAL: ColumnTypeEnum.Double,
  TEXT: ColumnTypeEnum.Text,
};

function inferType(rows: readonly unknown[][], column: number): ColumnType {
  const value = rows.find((row) => row[column] !== null)?.[column];
  if (typeof value === 'string') return ColumnTypeEnum.Text;
  if (typeof value === 'bigint') return ColumnTypeEnum.Int64;
  return typeof value === 'number' ? ColumnTypeEnum.UnknownNumber : ColumnTypeEnum.Int32;
}

function fromSqlite(value: unknown): unknown {
  if (typeof value !== 'bigint') return value;
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : String(value);
}

function toParameters({ args, argTypes }: SqlQuery): unknown[] {
  return args.map((value, index) =>
    toSqlite(typeof value === 'string' ? parseText(value, argTypes[index]) : value),
  );
}

/** Prisma passes some numbers and times as text. */
function parseText(text: string, type: ArgType | undefined): unknown {
  if (type?.scalarType === 'int' || type?.scalarType === 'float') return Number(text);
  if (type?.scalarType === 'bigint') return BigInt(text);
  return type?.scalarType === 'datetime' ? new Date(text) : text;
}

/** Times are compared as text, so their format must never change. */
function toSqlite(value: unknown): unknown {
  if (value instanceof Date) return value.toISOString().replace('Z', '+00:00');
  return typeof value === 'boolean' ? Number(value) : value;
}

function withDriverErrors<Result>(work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof Database.SqliteError)) throw error;
    const { code, message } = error;
    throw new DriverAdapterError({
      originalCode: code,
      originalMessage: message,
      ...classify(code, message),
    });
  }
}

/** Returns the kind of an error, from which Prisma derives its code and message. */
function classify(code: string, message: string): MappedError {
  // A message ends with its subject, as in "UNIQUE constraint failed: nodes.cluster_id, nodes.name".
  const subject = message.split(/: |has no column named /)[1];
  const table = subject?.split('.')[0];
  const constraint = { fields: subject?.split(', ').map((name) => name.slice(name.indexOf('.') + 1)) ?? [] };
  if (/^SQLITE_CONSTRAINT_(UNIQUE|PRIMARYKEY)$/.test(code))
    return { kind: 'UniqueConstraintViolation', constraint, table };
  if (code === 'SQLITE_CONSTRAINT_NOTNULL') return { kind: 'NullConstraintViolation', constraint };
  if (/^SQLITE_CONSTRAINT_(FOREIGNKEY|TRIGGER)$/.test(code))
    return { kind: 'ForeignKeyConstraintViolation', constraint: { foreignKey: {} } };
  if (code.startsWith('SQLITE_BUSY')) return { kind: 'SocketTimeout' };
  if (message.startsWith('no such table')) return { kind: 'TableDoesNotExist', table: subject };
  if (/^no such column|has no column named/.test(message)) return { kind: 'ColumnNotFound', column: subject };
  return { kind: 'sqlite', extendedCode: 1, message };
}
