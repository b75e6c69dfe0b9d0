/**
 * Reuses Prisma clients between SQLite databases. A new client parses the schema and compiles every query again, which
 * costs more than most tests.
 */
import { setImmediate } from 'node:timers/promises';
import type { SqlDriverAdapter, SqlDriverAdapterFactory } from '@prisma/driver-adapter-utils';
import type { PrismaClient } from '../../prisma/types.ts';
import { createSqliteClient } from '../../src/store/sqlite/backend.ts';

/** A client that sends its statements to whichever connection is current. */
interface Reusable {
  readonly client: PrismaClient;
  readonly current: { connection: SqlDriverAdapter };
}

const unused: Reusable[] = [];

/** Connects an unused client to the database. `$disconnect` releases the client for the next database. */
export async function reusePrisma(adapter: SqlDriverAdapterFactory): Promise<PrismaClient> {
  const connection = await adapter.connect();
  const reusable = unused.pop() ?? (await createReusable(adapter, connection));
  reusable.current.connection = connection;
  let isReleased = false;
  let own: PrismaClient | undefined;
  const release = async () => {
    isReleased = true;
    await connection.dispose();
    // Operations in progress must fail on the closed connection, not continue on the next one.
    await setImmediate();
    unused.push(reusable);
  };
  return new Proxy(reusable.client, {
    get: (client, name): unknown => {
      // Code that still uses a closed store must never reach the database of another test.
      if (isReleased) return Reflect.get((own ??= createSqliteClient(adapter)), name);
      return name === '$disconnect' ? release : Reflect.get(client, name);
    },
  });
}

async function createReusable(
  { provider, adapterName }: SqlDriverAdapterFactory,
  connection: SqlDriverAdapter,
): Promise<Reusable> {
  const current = { connection };
  const forwarder = new Proxy(connection, {
    get: (_first, name): unknown => {
      const member: unknown = Reflect.get(current.connection, name);
      return typeof member === 'function' ? member.bind(current.connection) : member;
    },
  });
  const client = createSqliteClient({ provider, adapterName, connect: async () => forwarder });
  await client.$connect();
  return { client, current };
}
