/** Tests brief database outages during a copy that takes hours. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  createTestEnvironment,
  type TestEnvironment,
  type TestServer,
} from '../../support/environment/environment.ts';
import { watchStore } from '../../support/environment/watched-store.ts';
import { buildTemplate, buildWorld } from './support/small-world.ts';

const gibibyte = 1024 ** 3;
const large = 9500;

let environment: TestEnvironment;
let server: TestServer;
/** Names of the database operations that will fail once. */
const failing = new Set<string>();
/** Makes every database operation fail. */
let isUnavailable = false;

beforeEach(async () => {
  const world = buildWorld({ nodes: 2, local: 0, shared: 0, foreign: [] });
  world.clusters[0]?.guests?.push(
    buildTemplate(large, 'pve1', { storage: 'nas', bytes: 300 * gibibyte }),
    ...[9501, 9502].map((vmid) => buildTemplate(vmid, 'pve1', { storage: 'nas', bytes: 50 * gibibyte })),
  );
  const limits = { perCluster: 2, perSource: 2, perTarget: 2, perStorage: 2 };
  environment = await createTestEnvironment({ world, policy: { limits } });
  environment.store = watchStore(environment.store, {
    run: (name, operation) =>
      isUnavailable || failing.delete(name)
        ? Promise.reject(new Error('The database is unavailable'))
        : operation(),
  });
  server = environment.boot();
  await server.jobs.start();
  await waitForStep(large, ({ phase, bytesDone }) => phase === 'CLONING' && bytesDone > 0n);
});
afterEach(async () => {
  failing.clear();
  await environment.close();
});

type Step = NonNullable<Awaited<ReturnType<typeof readStep>>>;

function readStep(sourceVmid: number) {
  return environment.store.prisma.replicationStep.findFirst({ where: { sourceVmid } });
}

/** Advances the clock until a step matches the predicate, for at most `within` seconds. */
async function waitForStep(
  sourceVmid: number,
  predicate: (step: Step) => boolean,
  within = 43_200,
): Promise<Step> {
  for (let second = 0; second < within; second += 10) {
    const step = await readStep(sourceVmid);
    if (step && predicate(step)) return step;
    await environment.drive(environment.clock.sleep(10_000));
  }
  throw new Error(`The step for template ${sourceVmid} did not reach the expected state`);
}

const isDone = ({ phase }: Step) => phase === 'DONE';

test('a run continues to start new steps after a database error', async () => {
  failing.add('replicationStep.findMany');
  for (const vmid of [9501, 9502]) await waitForStep(vmid, isDone);
  expect(failing.size).toBe(0);
  expect(await readStep(large)).toMatchObject({ phase: 'CLONING' });
  expect(await waitForStep(large, isDone)).toMatchObject({ attempts: 0 });
});

test('after a database error, a run continues to record its progress', async () => {
  const { bytesDone } = await waitForStep(large, () => true);
  failing.add('transaction');
  await waitForStep(large, () => failing.size === 0);
  await waitForStep(large, (step) => step.bytesDone > bytesDone, 300);
});

test('after a database error, a run still detects that another server has cancelled it', async () => {
  failing.add('replicationRun.findUnique');
  await waitForStep(large, () => failing.size === 0);
  const { prisma } = environment.store;
  await prisma.replicationRun.updateMany({ data: { cancelRequestedAt: new Date(environment.clock.now()) } });
  expect(await waitForStep(large, ({ phase }) => phase !== 'CLONING', 60)).not.toMatchObject({
    phase: 'DONE',
  });
});

test('a server that starts during a database outage resumes work once the database is available', async () => {
  await environment.drive(server.jobs.stop());
  const next = environment.boot();
  isUnavailable = true;
  await environment.drive(next.jobs.start());
  isUnavailable = false;
  await waitForStep(9501, isDone);
});
