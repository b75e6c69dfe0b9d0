import { afterEach, beforeEach, expect, test } from 'vitest';
import { createChangeDetector, type ChangeDetector } from '../../../src/features/families/reconciler.ts';
import type { Store } from '../../../src/store/store.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { ManualClock } from '../../support/manual-clock.ts';

let store: Store;
let remove: () => Promise<void>;
let clock: ManualClock;
let isStale: ChangeDetector;
beforeEach(async () => {
  ({ store, remove } = await openTemporaryStore());
  clock = new ManualClock();
  isStale = createChangeDetector({ store, clock });
  await store.prisma.cluster.create({ data: { id: 'lab', name: 'Lab', host: 'lab' } });
  expect(await isStale()).toBe(true);
});
afterEach(() => remove());

test('families need reconciliation after a template is added', async () => {
  expect(await isStale()).toBe(false);
  await store.prisma.cluster.update({ where: { id: 'lab' }, data: { lastScanAt: new Date() } });
  expect(await isStale()).toBe(false);
  await store.prisma.template.create({ data: { vmid: 100, name: 'x', clusterId: 'lab' } });
  expect(await isStale()).toBe(true);
  expect(await isStale()).toBe(false);
});

test('families need reconciliation after ten minutes so that time-based rules are reevaluated', async () => {
  await clock.advance(9 * 60_000);
  expect(await isStale()).toBe(false);
  await clock.advance(60_000);
  expect(await isStale()).toBe(true);
});
