import { expect, onTestFinished, test } from 'vitest';
import { listProblems } from '../../../src/features/status/index.ts';
import { createScopedStore } from '../../../src/store/scoped-store.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';

const clock = { now: () => Date.UTC(2026, 0, 1) };
const ago = (minutes: number) => new Date(clock.now() - minutes * 60_000);

/** Times are in minutes. The interval is five. */
interface Scans {
  ages: number[];
  duration?: number;
  /** The clusters of the running server. Defaults to all. */
  served?: string[];
}

async function openScanned({ ages, duration = 0, served }: Scans) {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  const data = ages.map((age, index) => ({
    id: `lab${index}`,
    name: `lab${index}`,
    host: `lab${index}.test`,
    status: 'ONLINE' as const,
    scanIntervalSeconds: 300,
    lastScanStartedAt: ago(age + duration),
    lastScanAt: ago(age),
  }));
  await store.prisma.cluster.createMany({ data });
  const clusterIds = JSON.stringify(served ?? data.map(({ id }) => id));
  await store.prisma.server.create({
    data: { owner: 'server', startedAt: ago(60), expiresAt: ago(-0.25), clusterIds, families: '[]' },
  });
  return store;
}

const behind = { code: 'SCANS_BEHIND', clusterId: null, severity: 'WARNING' };
const overdue = { code: 'SCAN_OVERDUE', severity: 'ERROR' };

test.each<[string, Scans, object[]]>([
  ['keeps up', { ages: [1, 10], duration: 5 }, []],
  ['is late', { ages: [1, 11, 12] }, [behind]],
  ['has just finished late scans', { ages: [1, 2], duration: 6 }, [behind]],
  ['is far behind', { ages: [1, 20, 30] }, [{ ...behind, severity: 'ERROR' }]],
  ['completes no scans', { ages: [20, 30] }, [overdue, overdue]],
  ['does not have the late clusters', { ages: [1, 11, 30], served: ['lab0'] }, [overdue]],
])('the status of a server that %s', async (_, scans, expected) => {
  expect(await listProblems(await openScanned(scans), clock)).toMatchObject(expected);
});

test('a restricted caller learns only about the delays of its own clusters', async () => {
  const store = await openScanned({ ages: [1, 11, 30] });
  const list = (id: string) => listProblems(createScopedStore(store, { clusters: [id], hub: false }), clock);
  expect(await list('lab0')).toEqual([]);
  expect(await list('lab1')).toMatchObject([{ ...behind, message: expect.not.stringContaining('lab2') }]);
});

test.each([[[1]], [[]]])('only those who may list tokens see that one expires (scans: %j)', async (ages) => {
  const store = await openScanned({ ages });
  const times = { createdAt: ago(90 * 24 * 60), expiresAt: ago(-60), lastUsedAt: ago(1) };
  await store.prisma.apiToken.create({ data: { name: 'portal', role: 'VIEWER', hash: '', ...times } });
  const list = (hub: boolean) => listProblems(createScopedStore(store, { clusters: null, hub }), clock);
  expect(await list(true)).toMatchObject([{ code: 'HUB_TOKEN_EXPIRING', severity: 'WARNING' }]);
  expect(await list(false)).toEqual([]);
});
