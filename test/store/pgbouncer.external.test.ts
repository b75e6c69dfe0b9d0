/** Tests the database connection through PgBouncer in common configurations. */
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { minUses } from '../../src/store/postgresql/statement-names.ts';
import { isUnchanged, type TableVersions } from '../../src/store/revision.ts';
import { openStore, type Store } from '../../src/store/store.ts';
import { startPgbouncer, type Pgbouncer } from '../support/pgbouncer.ts';
import { startPostgres, type PostgresServer } from '../support/postgres.ts';
import { waitUntil } from '../support/time-limit.ts';

const ignoring = 'ignore_startup_parameters = statement_timeout,idle_in_transaction_session_timeout';

let server: PostgresServer;
let strict: Pgbouncer;
let lenient: Pgbouncer;

beforeAll(async () => {
  server = await startPostgres();
  const url = await server.createDatabase('first');
  [strict, lenient] = await Promise.all([startPgbouncer(url), startPgbouncer(url, [ignoring])]);
});

afterAll(async () => {
  await Promise.all([strict.stop(), lenient.stop()]);
  await server.stop();
});

/** Asserts that writes through either store change the table versions that `store` sees. */
async function expectFresh(store: Store, other: Store): Promise<void> {
  const read = () => store.revision.current();
  const isNew = (before: TableVersions) => !isUnchanged(['templates'], before, read());
  const settle = () => waitUntil(() => read() === read());
  for (let vmid = 100; vmid < 103; vmid += 1) {
    await settle();
    const before = read();
    await store.prisma.template.create({ data: { name: 'own', vmid } });
    expect(isNew(before)).toBe(true);
    await settle();
    expect(isNew(before)).toBe(true);
    const quiet = read();
    await other.prisma.template.create({ data: { name: 'another’s', vmid: vmid + 100 } });
    await waitUntil(() => isNew(quiet));
  }
}

describe('a store connected through PgBouncer', () => {
  it('suggests pgbouncer=true if PgBouncer rejects the startup parameters', async () => {
    const url = strict.place(await server.createDatabase('refused'));
    const opening = openStore({ url });
    await expect(opening).rejects.toMatchObject({ code: 'DATABASE_POOLER' });
    await expect(opening).rejects.toThrow(/unsupported startup parameter: \w+_timeout.*\n.*pgbouncer=true/);
  });

  it('detects table changes under transaction pooling if pgbouncer=true is set', async () => {
    const url = await server.createDatabase('flagged');
    const warn = vi.fn();
    const store = await openStore({ url: `${strict.place(url)}?pgbouncer=true`, warn });
    const other = await openStore({ url });
    await expectFresh(store, other);
    expect(warn).not.toHaveBeenCalled();
    await Promise.all([store.close(), other.close()]);
  });

  it('logs a warning if transaction pooling is used without pgbouncer=true', async () => {
    const url = await server.createDatabase('ignored');
    const warn = vi.fn();
    const store = await openStore({ url: lenient.place(url), warn });
    const other = await openStore({ url });
    await expectFresh(store, other);
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('pgbouncer=true'));
    await Promise.all([store.close(), other.close()]);
  });

  it.each(['?pgbouncer=true', ''])(
    'prepares no statement under transaction pooling, with "%s"',
    async (query) => {
      const url = await server.createDatabase(`unprepared_${query.length}`);
      const store = await openStore({ url: lenient.place(url) + query });
      await waitUntil(() => store.revision.current() === store.revision.current());
      const vmids = Array.from({ length: 3 * minUses }, (_, vmid) => vmid);
      await Promise.all(vmids.map((vmid) => store.prisma.template.findMany({ where: { vmid } })));
      expect(await store.prisma.$queryRaw`SELECT name FROM pg_prepared_statements`).toEqual([]);
      await store.close();
    },
  );

  it('detects table changes under session pooling and logs no warning', async () => {
    const url = await server.createDatabase('session');
    const session = await startPgbouncer(url, [ignoring, 'pool_mode = session']);
    const warn = vi.fn();
    const [store, other] = [await openStore({ url: session.place(url), warn }), await openStore({ url })];
    await expectFresh(store, other);
    expect(warn).not.toHaveBeenCalled();
    await Promise.all([store.close(), other.close()]);
    await session.stop();
  });
});
