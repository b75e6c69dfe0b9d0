import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Database } from '../../src/store/database.ts';
import { readBundledMigrations } from '../../src/store/migrations.ts';
import { createClientConfig, createPoolConfig } from '../../src/store/postgresql/connection.ts';
import { migratePostgresql } from '../../src/store/postgresql/migrations.ts';
import { minUses } from '../../src/store/postgresql/statement-names.ts';
import { isUnchanged, type TableVersions } from '../../src/store/revision.ts';
import { openStore } from '../../src/store/store.ts';
import { startPostgres, type PostgresServer } from '../support/postgres.ts';
import { waitFor, waitUntil } from '../support/time-limit.ts';

let server: PostgresServer;

beforeAll(async () => {
  server = await startPostgres();
});

afterAll(() => server.stop());

describe('a store on PostgreSQL', () => {
  it('upgrades an older database only on request', async () => {
    const url = await server.createDatabase('older');
    await migratePostgresql(url, readBundledMigrations('postgresql').slice(0, -1));
    await expect(openStore({ url })).rejects.toMatchObject({ code: 'DATABASE_OUTDATED' });
    const store = await openStore({ url, upgrade: true });
    await store.close();
    expect(store.appliedMigrations).toHaveLength(1);
  });

  it('applies migrations once if four servers start concurrently', async () => {
    const url = await server.createDatabase('together');
    const stores = await Promise.all([1, 2, 3, 4].map(() => openStore({ url })));
    expect(stores.filter((store) => store.appliedMigrations.length > 0)).toHaveLength(1);
    await Promise.all(stores.map((store) => store.close()));
  });

  it('uses the C collation for text columns regardless of the database locale', async () => {
    const store = await openStore({ url: await server.createDatabase('texts') });
    const others = await store.prisma.$queryRaw`
      SELECT table_name, column_name FROM information_schema.columns
      WHERE table_schema = current_schema() AND data_type = 'text' AND collation_name IS DISTINCT FROM 'C'
      AND table_name NOT IN ('_prisma_migrations', 'changed_rows')`;
    expect(others).toEqual([]);
    await store.close();
  });

  it('keeps a frequent read prepared', async () => {
    const store = await openStore({ url: `${await server.createDatabase('prepared')}?connection_limit=1` });
    // Statements get names only once the listener has connected.
    await waitFor(async () => {
      for (let vmid = 0; vmid < minUses; vmid += 1) await store.prisma.template.findMany({ where: { vmid } });
      const prepared = await store.prisma.$queryRaw`SELECT statement FROM pg_prepared_statements`;
      expect(prepared).toEqual([{ statement: expect.stringContaining('FROM "public"."templates"') }]);
    });
    await store.close();
  });

  it('applies the same defaults and unique constraints as SQLite', async () => {
    const store = await openStore({ url: await server.createDatabase('rows') });
    const row = { name: 'a', vmid: 100, clusterIp: '127.0.0.1', node: 'pve1', diskBytes: 5n };
    const created = await store.prisma.template.create({ data: row });
    expect(created).toMatchObject({ ...row, state: 'PRESENT', isReplica: false, lastVerifiedAt: null });
    await expect(store.prisma.template.create({ data: row })).rejects.toMatchObject({ code: 'P2002' });
    await store.close();
  });

  it('is not blocked indefinitely by a server that hangs in a transaction', async () => {
    const url = await server.createDatabase('still');
    const [store, stalled] = [
      await openStore({ url }),
      await openStore({ url: `${url}?idle_in_transaction_session_timeout=500` }),
    ];
    const where = { name: 'replication/lab' };
    await store.prisma.lease.create({ data: { ...where, owner: 'still', expiresAt: new Date(0) } });
    const awake = Promise.withResolvers<void>();
    const holding = Promise.withResolvers<void>();
    const writing = stalled.transaction(async (database) => {
      await database.lease.update({ where, data: { owner: 'still' } });
      holding.resolve();
      await awake.promise;
      return database.lease.update({ where, data: { owner: 'awake' } });
    });
    await holding.promise;
    await store.prisma.lease.update({ where, data: { owner: 'other' } });
    awake.resolve();
    await expect(writing).rejects.toThrow();
    expect(await store.prisma.lease.findUnique({ where })).toMatchObject({ owner: 'other' });
    await Promise.all([store.close(), stalled.close()]);
  });

  it.each(['a Prisma query', 'a raw statement'])(
    'retries a transaction after a deadlock in %s',
    async (kind) => {
      const store = await openStore({ url: await server.createDatabase(`deadlock ${kind.length}`) });
      for (const name of ['a', 'b'])
        await store.prisma.lease.create({ data: { name, owner: 'test', expiresAt: new Date(0) } });
      const count = (database: Database, name: string) =>
        kind === 'a raw statement'
          ? database.$executeRaw`UPDATE leases SET fence = fence + 1 WHERE name = ${name}`
          : database.lease.update({ where: { name }, data: { fence: { increment: 1 } } });
      const locked = { a: Promise.withResolvers<void>(), b: Promise.withResolvers<void>() };
      const winnerHasBoth = Promise.withResolvers<void>();
      let tries = 0;
      const countBoth = (first: 'a' | 'b', second: 'a' | 'b') =>
        store.transaction(async (database) => {
          tries += 1;
          // Otherwise the retry could take its first row back before the winner wakes up, and deadlock again.
          if (tries > 2) await winnerHasBoth.promise;
          await count(database, first);
          locked[first].resolve();
          await locked[second].promise;
          await count(database, second);
          winnerHasBoth.resolve();
          return first;
        });
      expect(await Promise.all([countBoth('a', 'b'), countBoth('b', 'a')])).toEqual(['a', 'b']);
      expect(tries).toBe(3);
      const rows = await store.prisma.lease.findMany({ orderBy: { name: 'asc' } });
      expect(rows.map(({ fence }) => fence)).toEqual([2, 2]);
      await store.close();
    },
  );

  it('retries a transaction after a serialization failure', async () => {
    const url = await server.createDatabase('strict');
    const strict = `${url}?options=${encodeURIComponent('-c default_transaction_isolation=serializable')}`;
    const store = await openStore({ url: strict });
    const both = Promise.withResolvers<void>();
    let tries = 0;
    const add = (name: string) =>
      store.transaction(async (database) => {
        const fence = await database.lease.count();
        if ((tries += 1) === 2) both.resolve();
        await both.promise;
        await database.lease.create({ data: { name, owner: 'test', fence, expiresAt: new Date(0) } });
      });
    await Promise.all([add('a'), add('b')]);
    expect(tries).toBe(3);
    const rows = await store.prisma.lease.findMany({ orderBy: { fence: 'asc' } });
    expect(rows.map(({ fence }) => fence)).toEqual([0, 1]);
    await store.close();
  });

  it('retries a transaction that lost its connection before the commit', async () => {
    const store = await openStore({ url: await server.createDatabase('broken') });
    let tries = 0;
    const written = store.transaction(async (database) => {
      tries += 1;
      const name = `try ${tries}`;
      const lease = await database.lease.create({ data: { name, owner: 'test', expiresAt: new Date(0) } });
      if (tries === 1) await database.$executeRaw`SELECT pg_terminate_backend(pg_backend_pid()), pg_sleep(5)`;
      return lease;
    });
    expect(await written).toMatchObject({ name: 'try 2' });
    expect(await store.prisma.lease.count()).toBe(1);
    await store.close();
  });

  it('retries reads after its connections are terminated', async () => {
    const url = await server.createDatabase('cut');
    const [store, other] = [
      await openStore({ url: `${url}?application_name=cut` }),
      await openStore({ url }),
    ];
    const readAll = () => Promise.all([1, 2, 3, 4].map(() => store.prisma.template.count()));
    for (let time = 0; time < 5; time += 1) {
      await readAll();
      await other.prisma
        .$queryRaw`SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'cut'`;
      expect(await readAll()).toEqual([0, 0, 0, 0]);
    }
    await Promise.all([store.close(), other.close()]);
  });

  it.each(['', '?pgbouncer=true'])(
    'detects table changes made by any server (URL suffix "%s")',
    async (suffix) => {
      const url = (await server.createDatabase(`revision${suffix.length}`)) + suffix;
      const [store, other] = [await openStore({ url }), await openStore({ url })];
      const read = () => store.revision.current();
      const isNew = (before: TableVersions) => !isUnchanged(['templates'], before, read());
      const settle = () => waitUntil(() => read() === read());
      await settle();
      const before = read();
      await store.prisma.template.create({ data: { name: 'a', vmid: 100 } });
      expect(isNew(before)).toBe(true);
      await settle();
      const quiet = read();
      await other.prisma.template.deleteMany();
      await waitUntil(() => isNew(quiet));
      await Promise.all([store.close(), other.close()]);
    },
  );

  it.each([
    ['', 75_000],
    ['?statement_timeout=120000', 135_000],
    ['?statement_timeout=1000&idle_in_transaction_session_timeout=20000', 35_000],
    ['?statement_timeout=0', 0],
  ])('sets the socket timeout higher than the server-side timeouts (URL suffix "%s")', (suffix, timeout) => {
    const { stream } = createClientConfig(`postgresql://hub@127.0.0.1/hub${suffix}`);
    const socket = stream?.();
    expect(socket).toHaveProperty('timeout', timeout);
    socket?.destroy();
  });

  it('does not crash if PostgreSQL terminates a checked-out connection that has no error listener', async () => {
    const pool = new pg.Pool(createPoolConfig(await server.createDatabase('unheard')));
    const taken = await pool.connect();
    const broken = new Promise((resolve) => taken.once('end', resolve));
    const { rows } = await taken.query<{ pid: number }>('SELECT pg_backend_pid() AS pid');
    await pool.query('SELECT pg_terminate_backend($1)', [rows[0]?.pid]);
    await broken;
    taken.release(true);
    expect((await pool.query('SELECT 1 AS one')).rows).toEqual([{ one: 1 }]);
    await pool.end();
  });

  it('leaves the cache version of a table unchanged when only other tables are modified', async () => {
    const url = await server.createDatabase('tables');
    const [store, other] = [await openStore({ url }), await openStore({ url })];
    let attempt = 0;
    const settle = () => waitUntil(() => store.revision.current() === store.revision.current());
    // A stall can make the listener invalidate every table, so the comparison is repeated if it fails.
    await waitFor(async () => {
      await settle();
      const before = store.revision.current();
      await other.prisma.lease.create({
        data: { name: `x${(attempt += 1)}`, owner: 'y', expiresAt: new Date(0) },
      });
      await waitUntil(() => !isUnchanged(['leases'], before, store.revision.current()));
      await settle();
      expect(isUnchanged(['templates'], before, store.revision.current())).toBe(true);
    });
    await Promise.all([store.close(), other.close()]);
  });
});
