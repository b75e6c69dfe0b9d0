import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { isDatabaseUnavailable } from '../../src/store/errors.ts';
import type { Store } from '../../src/store/store.ts';
import { openTemporaryStore } from '../inventory/support/temporary-store.ts';

const minute = 60_000;

let store: Store;
let remove: () => Promise<void>;

beforeEach(async () => {
  ({ store, remove } = await openTemporaryStore());
  // Prisma measures its limits with the global timers.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
});

afterEach(async () => {
  vi.useRealTimers();
  await remove();
});

/** Writes two rows in one transaction, and lets `ms` pass between them. */
function writeSlowly(ms: number): Promise<void> {
  return store.transaction(async ({ template }) => {
    await template.create({ data: { name: 'first', vmid: 100 } });
    await vi.advanceTimersByTimeAsync(ms);
    await template.create({ data: { name: 'second', vmid: 101 } });
  });
}

it('commits a transaction that takes minutes', async () => {
  await writeSlowly(9 * minute);
  expect(await store.prisma.template.count()).toBe(2);
});

it('rolls back a transaction that exceeds the limit, and reports it as a database problem', async () => {
  const writing = writeSlowly(11 * minute);
  await expect(writing).rejects.toMatchObject({ code: 'DATABASE_TIMEOUT' });
  await expect(writing).rejects.toSatisfy(isDatabaseUnavailable);
  expect(await store.prisma.template.count()).toBe(0);
});
