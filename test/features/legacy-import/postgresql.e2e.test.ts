import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { openStore, type Store } from '../../../src/store/store.ts';
import { startPostgres, type PostgresServer } from '../../support/postgres.ts';
import { dumpStore, findSample, createImportFixture, runImport } from './support.ts';

let server: PostgresServer;
let store: Store;

beforeAll(async () => {
  server = await startPostgres();
  store = await openStore({ url: await server.createDatabase('import') });
});

afterAll(async () => {
  await store?.close();
  await server?.stop();
});

it('the legacy importer writes the same rows to PostgreSQL as to SQLite', async () => {
  const fixture = await createImportFixture();
  const report = await runImport(fixture.store, findSample('lab_portal'));
  expect(await runImport(store, findSample('lab_portal'))).toEqual(report);
  const strip = ({ clusters, templates, classes, machines }: Awaited<ReturnType<typeof dumpStore>>) =>
    [...clusters, ...templates, ...classes, ...machines].map(({ updatedAt: _changed, ...row }) => ({
      ...row,
      createdAt: 'managed' in row || 'vmid' in row ? row.createdAt : undefined,
      // Each class gets a random key.
      markerKey: 'markerKey' in row && row.markerKey?.length,
    }));
  expect(strip(await dumpStore(store))).toEqual(strip(await dumpStore(fixture.store)));
  await fixture.close();
  expect((await store.prisma.class.create({ data: { name: 'New' } })).id).toBe(4);
  const data = { name: 'new', vmid: 5000, clusterIp: '10.220.12.6', node: 'node-b' };
  expect((await store.prisma.template.create({ data })).id).toBe(999);
  const machine = { classId: 4, role: 'STUDENT' } as const;
  expect((await store.prisma.classMachine.create({ data: machine })).id).toBe(4);
});

it('an import may compute for longer than PostgreSQL lets other transactions idle', async () => {
  const url = await server.createDatabase('slow');
  await (await openStore({ url })).close();
  const impatient = await openStore({
    url: `${url}?idle_in_transaction_session_timeout=2000`,
    migrate: false,
  });
  onTestFinished(() => impatient.close());
  const computeSlowly = vi.fn<() => number>(Math.random).mockImplementationOnce(() => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2500);
    return 0;
  });
  const { created } = await runImport(impatient, findSample('lab_portal'), { random: computeSlowly });
  expect(computeSlowly).toHaveBeenCalled();
  expect(await impatient.prisma.template.count()).toBe(created.templates);
});
