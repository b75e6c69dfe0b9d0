import { afterAll, beforeAll, expect, test } from 'vitest';
import { startHub, type StartedHub } from '../../../server/start-hub.ts';
import { ManualClock } from '../../../support/manual-clock.ts';

const gibibyte = 1024n ** 3n;
const clock = new ManualClock();
let hub: StartedHub;

beforeAll(async () => {
  hub = await startHub({ clock });
});
afterAll(() => hub.close());

const document = `query ($id: ID!) {
  replicationRun(id: $id) {
    percent bytesDone bytesTotal bytesPerSecond estimatedEndAt
    waitingFor { reason since until message }
    steps { phase percent bytesDone bytesTotal bytesPerSecond estimatedEndAt errorMessage errorDetail }
  }
}`;

async function queryRun(id: number) {
  const { data, errors } = await hub.query(document, {
    id: Buffer.from(`ReplicationRun:${id}`).toString('base64'),
  });
  expect(errors).toBeUndefined();
  return data?.['replicationRun'];
}

/** Creates a run whose only step has copied 2 of 8 GiB and is transferring at 256 MiB/s. */
async function addCopying(): Promise<number> {
  const { prisma } = hub.store;
  const at = new Date(clock.now());
  const copying = {
    bytesTotal: 8n * gibibyte,
    bytesDone: 2n * gibibyte,
    bytesPerSecond: 2 ** 28,
    progressAt: at,
  };
  const run = await prisma.replicationRun.create({
    data: { clusterId: 'cluster1', trigger: 'BOOT', status: 'RUNNING', startedAt: at, ...copying },
  });
  const step = {
    sourceVmid: 9000,
    sourceNode: 'pve1',
    targetNode: 'pve2',
    method: 'SHARED_TARGET',
    name: 'r',
  };
  await prisma.replicationStep.create({
    data: {
      ...step,
      ...copying,
      runId: run.id,
      clusterId: 'cluster1',
      token: `token-${run.id}`,
      phase: 'CLONING',
      errorMessage: 'The clone on pve1 failed: no such volume group',
      errorDetail: 'UPID:…\nTASK ERROR: clone failed',
    },
  });
  const name = 'replication/cluster1';
  const lease = { owner: 'elsewhere/1/x', fence: 1, expiresAt: new Date(clock.now() + 3_600_000) };
  await prisma.lease.upsert({ where: { name }, create: { name, ...lease }, update: lease });
  return run.id;
}

test('the API reports the progress of a run', async () => {
  const id = await addCopying();
  const figures = {
    percent: 25,
    bytesDone: 2_147_483_648,
    bytesTotal: 8_589_934_592,
    bytesPerSecond: 268_435_456,
    estimatedEndAt: new Date(clock.now() + 24_000).toISOString(),
  };
  expect(await queryRun(id)).toMatchObject({
    ...figures,
    waitingFor: null,
    steps: [{ ...figures, phase: 'CLONING', errorDetail: 'UPID:…\nTASK ERROR: clone failed' }],
  });
  // The response must change with time even though the database does not.
  await clock.advance(40_000);
  expect(await queryRun(id)).toMatchObject({
    percent: 25,
    bytesPerSecond: null,
    steps: [{ percent: 25, bytesPerSecond: null, estimatedEndAt: null }],
  });
  await hub.store.prisma.replicationRun.update({ where: { id }, data: { status: 'FINISHED' } });
});

test('the API reports that a run is waiting because its cluster is paused', async () => {
  const { prisma } = hub.store;
  const pausedAt = new Date(clock.now());
  await prisma.cluster.update({ where: { id: 'cluster2' }, data: { paused: true, pausedAt } });
  const run = await prisma.replicationRun.create({ data: { clusterId: 'cluster2', trigger: 'MUTATION' } });
  expect(await queryRun(run.id)).toMatchObject({
    percent: 0,
    waitingFor: {
      reason: 'PAUSED',
      since: pausedAt.toISOString(),
      until: null,
      message: expect.stringContaining('template-hub replicate resume cluster2'),
    },
  });
  const { data } = await hub.query('{ clusters { clusterId paused pausedAt } }');
  expect(data?.['clusters']).toContainEqual({
    clusterId: 'cluster2',
    paused: true,
    pausedAt: pausedAt.toISOString(),
  });
});
