import { ColumnTypeEnum, type SqlQuery, type SqlResultSet } from '@prisma/driver-adapter-utils';
import Database from 'better-sqlite3';
import { LRUCache } from 'lru-cache';

/** A read-only connection that caches the SQL planner's prepared statements. It sees committed data only. */
export interface PlannerConnection {
  /** Executes a statement whose columns are strings or integers. */
  query(query: SqlQuery): SqlResultSet;
  close(): void;
}

interface CachedStatement {
  readonly statement: Database.Statement<unknown[], unknown[]>;
  readonly columnNames: string[];
}

/** Each prepared statement takes tens of kilobytes outside the heap. */
const maxCachedStatements = 100;
/** Longer statements list thousands of values and rarely repeat. */
const maxCachedLength = 50_000;

/** Opens the connection and executes the SQL in `setup` on it. */
export function openPlannerConnection(file: string, setup: string): PlannerConnection {
  const connection = new Database(file, { readonly: true, timeout: 0 }).exec(setup);
  const cache = new LRUCache<string, CachedStatement>({ max: maxCachedStatements });
  const prepare = (sql: string): CachedStatement => {
    const statement = connection.prepare<unknown[], unknown[]>(sql).raw();
    const prepared = { statement, columnNames: statement.columns().map(({ name }) => name) };
    if (sql.length <= maxCachedLength) cache.set(sql, prepared);
    return prepared;
  };
  return {
    query: ({ sql, args, argTypes }) => {
      const { statement, columnNames } = cache.get(sql) ?? prepare(sql);
      const values = args.map((value, index) =>
        argTypes[index]?.scalarType === 'bigint' ? BigInt(String(value)) : value,
      );
      const rows = statement.all(...values);
      const columnTypes = columnNames.map((_name, index) =>
        typeof rows[0]?.[index] === 'number' ? ColumnTypeEnum.Int64 : ColumnTypeEnum.Text,
      );
      return { columnNames, columnTypes, rows };
    },
    close: () => void connection.close(),
  };
}
