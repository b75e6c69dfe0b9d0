import { PrismaPg } from '@prisma/adapter-pg';
import type { SqlDriverAdapterFactory } from '@prisma/driver-adapter-utils';
import { PrismaClient as PostgresqlClient } from '../../../prisma/generated/postgresql/client.ts';
import type { PrismaClient } from '../../../prisma/generated/sqlite/client.ts';
import type { StandbyOptions, StoreBackend } from '../backend.ts';
import type { Migration } from '../migrations.ts';
import { retryRead } from '../retry.ts';
import type { Revision } from '../revision.ts';
import { createPostgresqlFeed } from './change-feed.ts';
import { createPoolConfig } from './connection.ts';
import { createPostgresqlNotifications, createPostgresqlRevision, openNotifyListener } from './listener.ts';
import { migratePostgresql } from './migrations.ts';
import { openStandby } from './standby-adapter.ts';
import type { StandbyMonitorOptions } from './standby-monitor.ts';

/** How a database of PostgreSQL is opened. */
export interface PostgresqlOptions {
  readonly migrations: readonly Migration[];
  /** Aborted: it is waited for no longer. */
  readonly signal?: AbortSignal;
  readonly standby?: StandbyOptions;
  /** Told of what works less well than it could, and what to do. */
  readonly warn?: (message: string) => void;
}

/** Opens a database of a PostgreSQL server. */
export async function openPostgresql(url: string, options: PostgresqlOptions): Promise<StoreBackend> {
  const appliedMigrations = await migratePostgresql(url, options.migrations, options.signal);
  const listener = openNotifyListener(url, options.warn);
  const revision = createPostgresqlRevision(listener);
  const prisma = createClient(new PrismaPg(createPoolConfig(url)), revision);
  return {
    prisma,
    queries: options.standby && openStandbyReader({ ...options.standby, url, listener }, revision),
    revision: { ...revision, close: listener.close },
    changes: createPostgresqlFeed(prisma),
    notifications: createPostgresqlNotifications(listener, prisma),
    appliedMigrations,
  };
}

function openStandbyReader(
  options: StandbyMonitorOptions,
  revision: Pick<Revision, 'bump'>,
): StoreBackend['queries'] {
  const { monitor, adapter } = openStandby(options);
  const prisma = createClient(adapter, revision);
  return {
    prisma,
    isHealthy: monitor.isHealthy,
    close: async () => {
      await prisma.$disconnect();
      await monitor.close();
    },
  };
}

function createClient(adapter: SqlDriverAdapterFactory, revision: Pick<Revision, 'bump'>): PrismaClient {
  const client: unknown = new PostgresqlClient({
    adapter,
    errorFormat: 'minimal',
  }).$extends({
    query: {
      $allOperations: async ({ operation, args, query }) => {
        if (readOperations.test(operation)) return retryRead(() => query(args));
        const result = await query(args);
        revision.bump();
        return result;
      },
    },
  });
  if (isHubClient(client)) return client;
  throw new TypeError('not a Prisma client');
}

/** Operations of Prisma that change nothing. */
const readOperations = /^(find|count|aggregate|groupBy|\$queryRaw)/;

/** Both clients are generated from the same models; the SQLite one's types stand for both. */
function isHubClient(client: unknown): client is PrismaClient {
  return typeof client === 'object' && client !== null && '$transaction' in client && 'template' in client;
}
