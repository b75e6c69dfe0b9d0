import { afterEach, expect, it } from 'vitest';
import { checkProblems } from '../../../src/features/doctor/index.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { FakeEngine } from '../../graphql/fake-engine.ts';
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
  const hub = await startHub({ services: new FakeEngine().services });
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

it.each([
  [{}, 'ok', false],
  [{ lastScanAt: new Date(0) }, 'degraded', true],
  [{ status: 'NEVER_SCANNED', lastScanAt: null }, 'degraded', false],
  [{ status: 'DEGRADED' }, 'degraded', false],
] as const)('with clusters like %j, health is %s and the API agrees', async (facts, status, scanOverdue) => {
  const hub = await startHub({ services: new FakeEngine().services });
  hubs.push(hub);
  const data = { status: 'ONLINE' as const, lastScanAt: new Date(), lastErrorAt: null, ...facts };
  await hub.store.prisma.cluster.updateMany({ data });
  expect(await get(hub, '/health')).toMatchObject({ status: 200, body: { status } });
  expect(await hub.query('{ clusters { scanOverdue } }')).toMatchObject({
    data: { clusters: [{ scanOverdue }, { scanOverdue }] },
  });
});

it('/health and the doctor report a failing stage', async () => {
  const hub = await startHub({ empty: true });
  hubs.push(hub);
  await hub.store.prisma.stageFailure.create({ data: { stage: 'families', failures: 3 } });
  expect(await get(hub, '/health')).toMatchObject({ body: { status: 'degraded' } });
  const problems = await listProblems(hub.store, systemClock);
  expect(checkProblems(problems.map((problem) => ({ ...problem, commands: [] })))).toMatchObject([
    { code: 'STAGE_FAILING', severity: 'ERROR' },
  ]);
});
