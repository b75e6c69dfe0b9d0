import { afterAll, beforeAll, expect, test } from 'vitest';
import { startHub, type StartedHub } from '../../../server/start-hub.ts';

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub();
});
afterAll(() => hub.close());

test('the API lists the running servers with their start times and assigned clusters', async () => {
  const now = Date.now();
  const row = (owner: string, minutes: number, clusterIds: string[]) => ({
    owner,
    clusterIds: JSON.stringify(clusterIds),
    startedAt: new Date(now - minutes * 60_000),
    expiresAt: new Date(now + 20_000),
  });
  await hub.store.prisma.server.createMany({
    data: [
      row('old.test/7/abc', 9, ['cluster1']),
      row('new.test/8/def', 1, ['cluster1', 'cluster2']),
      { ...row('dead.test/9/ghi', 5, ['cluster1']), expiresAt: new Date(now - 1) },
    ],
  });
  const { data } = await hub.query('{ servers { host pid startedAt clusters { clusterId } } }');
  expect(data).toEqual({
    servers: [
      {
        host: 'old.test',
        pid: 7,
        startedAt: new Date(now - 540_000).toISOString(),
        clusters: [{ clusterId: 'cluster1' }],
      },
      {
        host: 'new.test',
        pid: 8,
        startedAt: new Date(now - 60_000).toISOString(),
        clusters: [{ clusterId: 'cluster2' }],
      },
    ],
  });
});
