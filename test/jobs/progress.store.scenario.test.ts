import { isDeepStrictEqual } from 'node:util';
import { afterEach, expect, test } from 'vitest';
import { measureRun, measureStep, sumSteps } from '../../src/jobs/progress.ts';
import type { RunRow, StepRow } from '../../src/jobs/rows.ts';
import { buildWorld, clusterId } from '../features/replication/support/small-world.ts';
import {
  createTestEnvironment,
  type TestEnvironment,
  type TestServer,
} from '../support/environment/environment.ts';

let environment: TestEnvironment | undefined;

afterEach(() => environment?.close());

const bytes = 4 * 2 ** 30;

/** Replicates two local templates and one shared template, and collects every emitted row. */
async function watch() {
  environment = await createTestEnvironment({
    world: buildWorld({ storage: 'local-zfs', nodes: 2, local: 2, shared: 1, bytes }),
  });
  const server = environment.boot();
  const [plan] = (await environment.drive(server.replicator.plan({ clusterId }))) ?? [];
  const planned = new Map(
    plan?.lines.map((line) => [`${line.sourceVmid}@${line.targetNode}`, line.bytes ?? 0n]),
  );
  const steps: StepRow[] = [];
  const runs: RunRow[] = [];
  const times: number[] = [];
  follow(server, { steps, runs, times, clock: environment.clock });
  await environment.settle(server);
  return { planned, steps, runs, times };
}

function follow(
  { jobs }: TestServer,
  seen: { steps: StepRow[]; runs: RunRow[]; times: number[]; clock: { now(): number } },
): void {
  jobs.events.on('step', (step) => {
    const before = seen.steps.findLast(({ id }) => id === step.id);
    if (before?.phase === step.phase && before.upid === step.upid && before.bytesDone !== step.bytesDone)
      seen.times.push(seen.clock.now());
    seen.steps.push(step);
  });
  jobs.events.on('run', (run) => void seen.runs.push(run));
}

test('the reported progress stays consistent throughout a run', async () => {
  const { planned, steps, runs, times } = await watch();
  const ids = [...new Set(steps.map(({ id }) => id))];
  expect(ids).toHaveLength(3);
  for (const id of ids) {
    const own = steps.filter((step) => step.id === id);
    const [first] = own;
    // The total matches the planned size.
    expect(first?.bytesTotal).toBe(planned.get(`${first?.sourceVmid}@${first?.targetNode}`));
    expect(new Set(own.map(({ bytesTotal }) => bytesTotal)).size).toBe(1);
    // The percentage never decreases, matches the byte counts and has intermediate values.
    const shares = own.map(measureStep);
    expect(shares).toEqual(shares.toSorted((a, b) => a - b));
    for (const [index, step] of own.entries())
      expect(shares[index]).toBeCloseTo((Number(step.bytesDone) / Number(step.bytesTotal)) * 100, 0);
    expect(shares.filter((share) => share > 0 && share < 100).length).toBeGreaterThan(2);
    expect(own.at(-1)).toMatchObject({ phase: 'DONE', bytesPerSecond: null, progressAt: null });
  }
  // Only applicable phases appear: templates are not started, and direct clones are not migrated.
  const phases = (method: string) =>
    new Set(steps.filter((step) => step.method === method).map(({ phase }) => phase));
  expect(phases('SHARED_TARGET')).toEqual(
    new Set(['CLONING', 'PREPARING', 'CONVERTING', 'REGISTERING', 'DONE']),
  );
  expect(phases('LOCAL_MIGRATE')).toEqual(
    new Set(['CLONING', 'PREPARING', 'MIGRATING', 'CONVERTING', 'REGISTERING', 'DONE']),
  );
  // Run progress also advances during steps and never decreases.
  const shares = runs.map(measureRun);
  expect(shares).toEqual(shares.toSorted((a, b) => a - b));
  expect(new Set(shares).size).toBeGreaterThan(10);
  expect(runs.some(({ bytesPerSecond }) => (bytesPerSecond ?? 0) > 2 ** 20)).toBe(true);
  expect(runs.at(-1)).toMatchObject({ outcome: 'SUCCEEDED', bytesDone: 3n * BigInt(2 * bytes) });
  // Progress is emitted at most once per second per cluster.
  const moments = [...new Set(times)];
  for (const [index, at] of moments.entries())
    if (index > 0) expect(at - (moments[index - 1] ?? 0)).toBeGreaterThanOrEqual(1000);
});

test('the totals of a run equal the sums over its steps after every database commit', async () => {
  environment = await createTestEnvironment({
    world: buildWorld({ storage: 'local-zfs', nodes: 2, local: 2, shared: 1, bytes }),
  });
  const { store } = environment;
  const server = environment.boot();
  const differences: unknown[] = [];
  let compared = 0;
  const compare = async () => {
    const [run, steps] = await store.prisma.$transaction([
      store.prisma.replicationRun.findFirst({ orderBy: { id: 'desc' } }),
      store.prisma.replicationStep.findMany(),
    ]);
    if (run === null) return;
    const { stepsTotal, stepsDone, stepsFailed, bytesTotal, bytesDone } = run;
    const fields = { stepsTotal, stepsDone, stepsFailed, bytesTotal, bytesDone };
    const sums = sumSteps(steps);
    if (!isDeepStrictEqual(sums, fields)) differences.push({ said: fields, sums });
    compared += 1;
  };
  const checks: Promise<void>[] = [];
  server.jobs.events.on('step', () => void checks.push(compare()));
  await environment.settle(server);
  await Promise.all(checks);
  expect(compared).toBeGreaterThan(20);
  expect(differences).toEqual([]);
});
