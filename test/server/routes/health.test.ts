import { afterEach, describe, expect, it } from 'vitest';
import { computeClusterHealth } from '../../../src/server/routes/health.ts';
import { FakeReplicator } from '../../graphql/fake-replicator.ts';
import { startHub, type StartedHub } from '../start-hub.ts';

const hubs: StartedHub[] = [];
afterEach(async () => {
  for (const hub of hubs.splice(0)) await hub.close();
});

async function get(hub: StartedHub, path: string) {
  const response = await fetch(`${hub.url}${path}`);
  return { status: response.status, body: await response.json() };
}

it('/livez and /readyz do not require authentication', async () => {
  const apiToken = 'a-token-of-thirty-two-characters';
  const hub = await startHub({ settings: { apiToken } });
  hubs.push(hub);
  expect(await get(hub, '/livez')).toEqual({ status: 200, body: { status: 'ok' } });
  expect(await get(hub, '/readyz')).toEqual({ status: 200, body: { status: 'ok' } });
  expect((await get(hub, '/health')).status).toBe(401);
  expect((await get(hub, '/metrics')).status).toBe(401);
});

it('/health reports a degraded status if a cluster is unreachable', async () => {
  const hub = await startHub({ services: { replicator: new FakeReplicator() } });
  hubs.push(hub);
  const statusSince = new Date('2026-01-01T00:00:00.000Z');
  const data = { lastScanAt: new Date(), lastErrorCode: null, status: 'ONLINE' as const };
  await hub.store.prisma.cluster.updateMany({ data });
  expect(await get(hub, '/readyz')).toEqual({ status: 200, body: { status: 'ok' } });
  await hub.store.prisma.cluster.update({
    where: { id: 'cluster2' },
    data: { lastErrorCode: 'UNREACHABLE', status: 'UNREACHABLE', statusSince },
  });
  expect(await get(hub, '/readyz')).toEqual({ status: 200, body: { status: 'degraded' } });
  expect(await get(hub, '/health')).toMatchObject({
    status: 200,
    body: {
      status: 'degraded',
      mode: 'online',
      clusters: [
        { id: 'cluster1', status: 'ONLINE' },
        {
          id: 'cluster2',
          status: 'UNREACHABLE',
          statusSince: statusSince.toISOString(),
          lastErrorCode: 'UNREACHABLE',
        },
      ],
    },
  });
});

it('/readyz reports a version mismatch between the database schema and the server', async () => {
  const hub = await startHub({ empty: true });
  hubs.push(hub);
  const execute = (sql: string) => hub.store.prisma.$executeRawUnsafe(sql);
  expect(await get(hub, '/readyz')).toEqual({ status: 200, body: { status: 'ok' } });
  await execute(
    `INSERT INTO _prisma_migrations (id, checksum, finished_at, migration_name) VALUES ('x', 'y', CURRENT_TIMESTAMP, '99990101000000_later')`,
  );
  expect(await get(hub, '/readyz')).toEqual({ status: 200, body: { status: 'degraded' } });
  expect(await get(hub, '/health')).toMatchObject({
    body: { reason: expect.stringContaining('99990101000000_later') },
  });
  await execute(`DELETE FROM _prisma_migrations`);
  expect(await get(hub, '/readyz')).toEqual({ status: 503, body: { status: 'unavailable' } });
  expect(await get(hub, '/health')).toMatchObject({
    status: 503,
    body: { reason: expect.stringContaining('is not applied') },
  });
});

describe('computeClusterHealth', () => {
  const cluster = {
    id: 'lab',
    lastScanStartedAt: null,
    lastScanAt: new Date(0),
    lastErrorCode: null,
    status: 'ONLINE' as const,
    statusSince: null,
    paused: false,
  };

  it.each([
    [{}, 900_000, 'ok'],
    [{}, 900_001, 'degraded'],
    [{ status: 'NEVER_SCANNED' as const, lastScanAt: null }, 0, 'degraded'],
    [{ status: 'UNREACHABLE' as const }, 0, 'degraded'],
    [{ status: 'DEGRADED' as const }, 0, 'degraded'],
  ])(
    'given a cluster with the properties %j at time %i ms, returns the status "%s"',
    (facts, now, expected) => {
      expect(computeClusterHealth([{ ...cluster, ...facts }], { now, scanInterval: 300_000 })).toBe(expected);
    },
  );

  it('ignores the age of the last scan if scheduled scans are disabled', () => {
    expect(computeClusterHealth([cluster], { now: 1e12, scanInterval: 0 })).toBe('ok');
  });
});
