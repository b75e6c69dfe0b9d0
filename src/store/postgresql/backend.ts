import { PrismaPg } from '@prisma/adapter-pg';
import type { SqlDriverAdapterFactory } from '@prisma/driver-adapter-utils';
import { PrismaClient as PostgresqlClient } from '../../../prisma/generated/postgresql/client.ts';
import type { PrismaClient } from '../../../prisma/types.ts';
import type { StoreBackend } from '../backend.ts';
import { recordStatements } from '../dependencies.ts';
import type { Migration, MigrationOptions } from '../migrations.ts';
import { retryRead } from '../retry.ts';
import type { Revision } from '../revision.ts';
import { createPostgresqlFeed } from './change-feed.ts';
import { createPoolConfig } from './connection.ts';
import { createPostgresqlNotifications, createPostgresqlRevision, openNotifyListener } from './listener.ts';
import { migratePostgresql } from './migrations.ts';
import { createStatementNamer } from './statement-names.ts';

export interface PostgresqlOptions extends MigrationOptions {
  readonly migrations: readonly Migration[] | undefined;
  /** Cancels the initial connection attempt. */
  readonly signal?: AbortSignal;
}

/** Migrates and opens a PostgreSQL database. */
export async function openPostgresql(url: string, options: PostgresqlOptions): Promise<StoreBackend> {
  const appliedMigrations = options.migrations
    ? await migratePostgresql(url, options.migrations, options)
    : [];
  const listener = openNotifyListener(url, options.warn);
  const revision = createPostgresqlRevision(listener);
  const writes = { hasFailed: false };
  const nameStatement = createStatementNamer();
  const adapter = new PrismaPg(createPoolConfig(url), {
    // A prepared statement belongs to a session.
    statementNameGenerator: (query) => (listener.keepsSessions() ? nameStatement(query) : ''),
  });
  const prisma = createClient(recordStatements(adapter), revision, writes);
  return {
    prisma,
    revision: { ...revision, close: listener.close },
    changes: createPostgresqlFeed(prisma),
    notifications: createPostgresqlNotifications(listener, prisma),
    appliedMigrations,
    writes,
  };
}

function createClient(
  adapter: SqlDriverAdapterFactory,
  revision: Pick<Revision, 'bump'>,
  writes: StoreBackend['writes'],
): PrismaClient {
  const client: unknown = new PostgresqlClient({
    adapter,
    errorFormat: 'minimal',
  }).$extends({
    query: {
      $allOperations: async ({ operation, args, query }) => {
        if (readOperations.test(operation)) return retryRead(() => query(args));
        const result = await query(args).catch((error: unknown) => {
          writes.hasFailed = true;
          throw error;
        });
        revision.bump();
        return result;
      },
    },
  });
  if (isHubClient(client)) return client;
  throw new TypeError('Expected a Prisma client');
}

const readOperations = /^(find|count|aggregate|groupBy|\$queryRaw)/;

/**
 * Narrows a client to the SQLite client type. That type also describes the PostgreSQL client, because both
 * have the same models.
 */
function isHubClient(client: unknown): client is PrismaClient {
  return typeof client === 'object' && client !== null && '$transaction' in client && 'template' in client;
}
