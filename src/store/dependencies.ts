/**
 * Records what a piece of work has read, so that its result can be cached. The tables come from the SQL that it sent,
 * which includes relations, filters, the conditions of the access scope and raw queries.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { SqlDriverAdapterFactory } from '@prisma/driver-adapter-utils';
import { tableNames } from '../../prisma/generated/table-names.ts';
import type { PrismaClient } from '../../prisma/types.ts';
import { toDelegateName } from './tables.ts';

/** What a result was derived from. It stays correct until one of the tables changes, or it expires. */
export interface Dependencies {
  /** SQL table names. */
  readonly tables: Set<string>;
  /** When the result may change without a write, in epoch milliseconds, or `Infinity`. */
  expiresAt: number;
}

const current = new AsyncLocalStorage<Dependencies | undefined>();

/** Runs `work`, and adds what it reads to `dependencies`. With undefined, its reads are not recorded. */
export function recordDependencies<Result>(
  dependencies: Dependencies | undefined,
  work: () => Result,
): Result {
  return current.run(dependencies, work);
}

/** Adds dependencies that the SQL of the current work does not show, because it took data from another cache. */
export function addDependencies(tables: Iterable<string>, expiresAt = Infinity): void {
  const dependencies = current.getStore();
  if (!dependencies) return;
  for (const table of tables) dependencies.tables.add(table);
  dependencies.expiresAt = Math.min(dependencies.expiresAt, expiresAt);
}

const allTables = tableNames.map(({ name }) => name);

/** A column with a table's name matches too, which only makes a result depend on more than it needs to. */
const tablePattern = new RegExp(String.raw`\b(?:${allTables.join('|')})\b`, 'g');

/** Makes a driver adapter record the tables of each query. What it cannot attribute depends on every table. */
export function recordStatements(factory: SqlDriverAdapterFactory): SqlDriverAdapterFactory {
  return {
    provider: factory.provider,
    adapterName: factory.adapterName,
    connect: async () => {
      const adapter = await factory.connect();
      return {
        provider: adapter.provider,
        adapterName: adapter.adapterName,
        queryRaw: (query) => {
          if (current.getStore()) addDependencies(query.sql.match(tablePattern) ?? allTables);
          return adapter.queryRaw(query);
        },
        startTransaction: (level) => {
          addDependencies(allTables);
          return adapter.startTransaction(level);
        },
        executeRaw: (query) => adapter.executeRaw(query),
        executeScript: (script) => adapter.executeScript(script),
        getConnectionInfo: adapter.getConnectionInfo?.bind(adapter),
        dispose: () => adapter.dispose(),
      };
    },
  };
}

const delegateNames: ReadonlySet<string | symbol> = new Set(
  tableNames.map(({ model }) => toDelegateName(model)),
);

const delegateHandler: ProxyHandler<object> = {
  get: (delegate, operation): unknown => {
    if (operation === 'findUnique' || operation === 'findUniqueOrThrow') addDependencies(allTables);
    return Reflect.get(delegate, operation);
  },
};

/**
 * Makes work that calls `findUnique` depend on every table. Prisma batches those calls across requests, and sends
 * their SQL on behalf of the first caller. A client extension could detect them too, but slows down every row.
 */
export function recordBatchedReads(prisma: PrismaClient): PrismaClient {
  return new Proxy(prisma, {
    get: (client, name): unknown => {
      const member: unknown = Reflect.get(client, name);
      const isRecorded = delegateNames.has(name) && current.getStore() !== undefined;
      return isRecorded ? new Proxy(Object(member), delegateHandler) : member;
    },
  });
}
