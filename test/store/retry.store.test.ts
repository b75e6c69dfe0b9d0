import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Database } from '../../src/store/database.ts';
import type { Store } from '../../src/store/store.ts';
import { openTemporaryStore } from '../inventory/support/temporary-store.ts';

let store: Store;
let remove: () => Promise<void>;
beforeAll(async () => {
  ({ store, remove } = await openTemporaryStore());
  await store.prisma.lease.create({ data: lease });
});
afterAll(() => remove());

const lease = { name: 'taken', owner: 'test', expiresAt: new Date(0) };

it('the store attempts a transaction up to five times if the transaction violates a unique constraint', async () => {
  let tries = 0;
  const take = (until: number) =>
    store.transaction(async (database) => {
      tries += 1;
      return database.lease.create({ data: tries < until ? lease : { ...lease, name: `free ${until}` } });
    });
  expect(await take(5)).toMatchObject({ name: 'free 5' });
  tries = 0;
  await expect(take(6)).rejects.toMatchObject({ code: 'P2002' });
  expect(tries).toBe(5);
});

it.each([
  ['a missing row', (database: Database) => database.lease.findUniqueOrThrow({ where: { name: 'nobody' } })],
  ['an application error', () => Promise.reject(new Error('P2034'))],
])('the store does not retry a transaction that fails because of %s', async (_why, fail) => {
  let tries = 0;
  const work = (database: Database) => {
    tries += 1;
    return fail(database);
  };
  await expect(store.transaction(work)).rejects.toThrow();
  expect(tries).toBe(1);
});
