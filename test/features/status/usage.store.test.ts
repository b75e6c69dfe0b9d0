import { afterAll, beforeAll, expect, test } from 'vitest';
import { readRunHistory, readStorageUsage } from '../../../src/features/status/index.ts';
import type { Store } from '../../../src/store/store.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';

const clusterId = 'lab';
const at = (minutes: number) => new Date(Date.UTC(2026, 0, 1, 0, minutes));
let store: Store;
let remove: () => Promise<void>;

beforeAll(async () => {
  ({ store, remove } = await openTemporaryStore());
  await store.prisma.cluster.create({ data: { id: clusterId, name: 'Lab', host: '10.0.0.1' } });
});

afterAll(() => remove());

test('storage usage counts each existing template in one category', async () => {
  const template = { clusterId, name: 'debian', node: 'pve1' };
  await store.prisma.template.createMany({
    data: [
      { ...template, vmid: 100, diskBytes: 1 },
      { ...template, vmid: 101, diskBytes: 2, isReplica: true },
      { ...template, vmid: 102, diskBytes: 4, isReplica: true, isClassTemplate: true },
      { ...template, vmid: 103, diskBytes: 8, state: 'MISSING' },
    ],
  });
  expect(await readStorageUsage(store)).toEqual([
    { clusterId, originalBytes: 1n, replicaBytes: 2n, classBytes: 4n, plannedBytes: 0n },
  ]);
});

test('the run history counts partially successful runs as failed', async () => {
  const run = { clusterId, trigger: 'TIMER', status: 'FINISHED' } as const;
  await store.prisma.replicationRun.createMany({
    data: [
      { ...run, finishedAt: at(29), outcome: 'FAILED' },
      { ...run, finishedAt: at(30), outcome: 'SUCCEEDED', stepsTotal: 1, bytesDone: 5 },
      { ...run, finishedAt: at(40), outcome: 'SUCCEEDED' },
      { ...run, finishedAt: at(89), outcome: 'PARTIAL', stepsTotal: 2, bytesDone: 2 },
      { ...run, finishedAt: at(90), outcome: 'FAILED' },
      { ...run, finishedAt: at(91), outcome: 'BLOCKED' },
    ],
  });
  expect(await readRunHistory(store, at(30))).toEqual([
    { clusterId, hour: at(30), bytesCopied: 7n, succeeded: 1, blocked: 0, failed: 1, cancelled: 0 },
    { clusterId, hour: at(90), bytesCopied: 0n, succeeded: 0, blocked: 1, failed: 1, cancelled: 0 },
  ]);
});
