import { afterEach, expect, test } from 'vitest';
import { InvalidPolicyError } from '../../../src/features/replication/policy/validation.ts';
import type { TestEnvironment, TestServer } from '../../support/environment/environment.ts';
import { northToSouth, openSites, pick } from './support/two-sites.ts';

let environment: TestEnvironment | undefined;
afterEach(async () => {
  await environment?.close();
  environment = undefined;
});

const hour = 60 * 60_000;
const name = { from: 'north', to: 'south' };

function arrivals({ simulator }: TestEnvironment): number | undefined {
  return simulator.state().clusters[1]?.counts.arrivals;
}

/** Executes one timer-triggered run. */
async function runReplication(open: TestEnvironment, { replicator }: TestServer): Promise<void> {
  const [run] = (await open.drive(replicator.request({ clusterId: 'north', trigger: 'TIMER' }))) ?? [];
  await open.drive(replicator.finished(run?.id ?? 0));
}

/** Replaces the link rules. */
async function set(open: TestEnvironment, { links }: TestServer, rules: unknown): Promise<void> {
  if (!links) throw new Error('expected a link service');
  await open.drive(links.set(name, rules));
}

/** Returns the simulated UTC time as `HH:MM`, offset by `hours`. */
function timeIn({ clock }: TestEnvironment, hours: number): string {
  return new Date(clock.now() + hours * hour).toISOString().slice(11, 16);
}

test('a link starts one run at each scheduled time', async () => {
  // Polling at the default interval for seven simulated hours would dominate the run time.
  const intervals = { pollMs: 120_000 };
  const open = await openSites({ links: [northToSouth({ templates: pick('debian-12') })], intervals });
  environment = open;
  const [hours, minutes] = timeIn(open, 6).split(':').map(Number);
  const later = northToSouth({ schedule: `${minutes} ${hours} * * *` });
  const server = open.boot();
  await open.settle(server);
  expect(arrivals(open)).toBe(1);
  const { schedule, storage, bridge } = later;
  // The new schedule has no recorded slot yet, so the first run uses one.
  const rules = { schedule, storage, bridge, templates: { include: { names: ['debian-12'] } } };
  await set(open, server, rules);
  await runReplication(open, server);
  await set(open, server, { schedule, storage, bridge });
  await runReplication(open, server);
  expect(arrivals(open)).toBe(1);

  const request = { clusterId: 'north', vmids: [9001], trigger: 'COMMAND' } as const;
  const [run] = (await open.drive(server.replicator.request(request))) ?? [];
  await open.drive(server.replicator.finished(run?.id ?? 0));
  expect(arrivals(open)).toBe(2);

  await open.drive(open.clock.sleep(7 * hour));
  await runReplication(open, server);
  expect(arrivals(open)).toBe(3);
});

const weekly = northToSouth({ templates: pick('debian-12'), schedule: '0 3 * * 0', timezone: 'UTC' });

test('a scheduled transfer is not lost if the server crashes while triggering it', async () => {
  const trial = await openSites({ links: [weekly] });
  environment = trial;
  const first = trial.boot();
  await trial.settle(first);
  await trial.close();
  const noted = first.lifetime.points.indexOf('inside linkState.upsert') + 1;
  expect(noted).toBeGreaterThan(0);
  for (const point of [noted, noted + 1]) {
    const open = await openSites({ links: [weekly] });
    environment = open;
    const dying = open.boot({ killAt: { point } });
    await open.settle(dying);
    expect(dying.lifetime.killed).toBe(true);
    await open.settle(open.boot());
    expect(arrivals(open)).toBe(1);
    await open.close();
  }
  environment = undefined;
});

test('a scheduled transfer remains pending until a backup releases its lock on the template', async () => {
  const open = await openSites({ links: [weekly] });
  environment = open;
  const lock = (value: string | null) =>
    open.simulator.control({ do: 'set-guest', cluster: 'north', vmid: 9000, config: { lock: value } });
  await lock('backup');
  const server = open.boot();
  await open.settle(server);
  expect(arrivals(open)).toBe(0);
  await lock(null);
  await runReplication(open, server);
  expect(arrivals(open)).toBe(1);
  // The slot is now complete, so other templates wait for the next one.
  const { schedule, timezone, storage, bridge } = weekly;
  await set(open, server, { schedule, timezone, storage, bridge });
  await runReplication(open, server);
  expect(arrivals(open)).toBe(1);
});

test('quiet hours delay transfers but not other runs', async () => {
  const open = await openSites();
  environment = open;
  const quietHours = [{ from: timeIn(open, -1), to: timeIn(open, 2), days: [0, 1, 2, 3, 4, 5, 6] }];
  const server = open.boot();
  const startedAt = open.clock.now();
  const { storage, bridge } = northToSouth();
  await set(open, server, { quietHours, storage, bridge, concurrency: 1 });
  let maxConcurrent = 0;
  const inspect = async (): Promise<void> => {
    const steps = await open.store.prisma.replicationStep.findMany({ where: { remoteClusterId: 'south' } });
    const started = steps.filter(({ phase }) => !['PLANNED', 'DONE'].includes(phase));
    maxConcurrent = Math.max(maxConcurrent, started.length);
  };
  server.replicator.events.on('step', () => void inspect());
  await open.drive(server.replicator.start());
  const request = { clusterId: 'north', vmids: [9100], nodes: ['north2'], trigger: 'COMMAND' } as const;
  const [run] = (await open.drive(server.replicator.request(request))) ?? [];
  expect(await open.drive(server.replicator.finished(run?.id ?? 0))).toMatchObject({ outcome: 'SUCCEEDED' });
  expect(open.clock.now() - startedAt).toBeLessThan(hour);
  expect(arrivals(open)).toBe(0);
  await open.drive(server.replicator.settled());
  expect(arrivals(open)).toBe(3);
  expect(open.clock.now() - startedAt).toBeGreaterThan(1.9 * hour);
  expect(maxConcurrent).toBe(1);
});

test('link rules stored in the database override the clusters file until the rules are reset', async () => {
  const open = await openSites({ links: [northToSouth({ bandwidthLimit: 1000 })] });
  environment = open;
  const { links } = open.boot();
  if (!links) throw new Error('expected a link service');
  await expect(links.set(name, { concurrency: 0, speed: 1 })).rejects.toBeInstanceOf(InvalidPolicyError);
  await expect(links.set({ from: 'south', to: 'north' }, {})).rejects.toMatchObject({
    code: 'CLUSTER_NOT_FOUND',
  });
  const tried = await open.drive(links.preview(name, { paused: true }));
  expect(tried?.plan.plan.blocker).toMatchObject({ code: 'PAUSED' });
  expect(await links.list()).toMatchObject([{ bandwidthLimit: 1000, paused: false }]);
  await links.set(name, { paused: true });
  const [held] = await links.list();
  expect(held).toMatchObject({ paused: true, storage: {}, endpoints: northToSouth().endpoints });
  expect(held?.bandwidthLimit).toBeUndefined();
  expect(held?.storedAt).toBeInstanceOf(Date);
  await links.reset(name);
  expect(await links.list()).toEqual([northToSouth({ bandwidthLimit: 1000, token: held?.token })]);
});

test('link rules in the database cannot resume a link that is paused in the clusters file', async () => {
  environment = await openSites({ links: [northToSouth({ paused: true })] });
  const { links } = environment.boot();
  await links?.set(name, { concurrency: 1 });
  expect(await links?.list()).toMatchObject([{ concurrency: 1, paused: true }]);
});
