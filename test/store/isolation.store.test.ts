import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as nextTick } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { openStore, type Store } from '../../src/store/store.ts';
import { createTestDatabase } from '../support/database.ts';

let folder: string;
let store: Store;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hub-isolation-'));
  store = await openStore({ url: await createTestDatabase(join(folder, 'hub.db')) });
});

afterEach(async () => {
  await store.close();
  rmSync(folder, { recursive: true });
});

const cluster = (id: string) => ({ data: { id, name: id, host: id } });

/** Starts `work` while another transaction has an uncommitted cluster, then rolls that transaction back. */
async function duringRollback<Result>(work: () => Promise<Result>): Promise<Result> {
  const written = Promise.withResolvers<void>();
  const failing = store.transaction(async (database) => {
    await database.cluster.create(cluster('uncommitted'));
    written.resolve();
    // The SQLite driver is synchronous: a statement that does not wait has finished by the next tick.
    await nextTick();
    throw new RangeError('roll back');
  });
  const [result] = await Promise.all([
    written.promise.then(work),
    expect(failing).rejects.toThrow(RangeError),
  ]);
  return result;
}

it('a write is not lost when a concurrent transaction rolls back', async () => {
  await duringRollback(() => store.prisma.cluster.create(cluster('acknowledged')));
  expect(await store.prisma.cluster.findMany()).toMatchObject([{ id: 'acknowledged' }]);
});

it('Prisma queries do not return uncommitted rows from a concurrent transaction', async () => {
  expect(await duringRollback(() => store.prisma.cluster.findMany())).toEqual([]);
});

it('raw SQL queries do not return uncommitted rows from a concurrent transaction', async () => {
  const read = () => store.prisma.$queryRaw`SELECT id FROM clusters`;
  expect(await duringRollback(read)).toEqual([]);
  await store.prisma.cluster.create(cluster('committed'));
  expect(await read()).toEqual([{ id: 'committed' }]);
});

it('the change feed does not skip a write that follows a rolled-back transaction', async () => {
  const after = await duringRollback(() => store.changes.findEnd());
  await store.prisma.cluster.create(cluster('committed'));
  const changes = await store.changes.read({ after, until: await store.changes.findEnd(), limit: 10 });
  expect(changes).toContainEqual(expect.objectContaining({ kind: 'Cluster', key: 'committed' }));
});
