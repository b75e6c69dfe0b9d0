import { afterEach, expect, test } from 'vitest';
import type { TestEnvironment, TestServer } from '../../support/environment/environment.ts';
import { northToSouth, openSites, pick } from './support/two-sites.ts';

let environment: TestEnvironment | undefined;
afterEach(async () => {
  await environment?.close();
  environment = undefined;
});

const hour = 60 * 60_000;

function arrivals({ simulator }: TestEnvironment): number | undefined {
  return simulator.state().clusters[1]?.counts.arrivals;
}

/** Executes one timer-triggered run. */
async function runReplication(open: TestEnvironment, { jobs, replicator }: TestServer): Promise<void> {
  const [run] = (await open.drive(replicator.request({ clusterId: 'north', trigger: 'TIMER' }))) ?? [];
  await open.drive(jobs.finished(run?.id ?? 0));
}

/** Returns the simulated UTC time as `HH:MM`, offset by `hours`. */
function timeIn({ clock }: TestEnvironment, hours: number): string {
  return new Date(clock.now() + hours * hour).toISOString().slice(11, 16);
}

test('a link starts one run at each scheduled time', async () => {
  // Polling at the default interval for seven simulated hours would dominate the run time.
  const intervals = { pollMs: 120_000 };
  const links = [northToSouth({ templates: pick('debian-12') })];
  const open = await openSites({ links, intervals });
  environment = open;
  const [hours, minutes] = timeIn(open, 6).split(':').map(Number);
  const later = northToSouth({ schedule: `${minutes} ${hours} * * *` });
  const server = open.boot();
  await open.settle(server);
  expect(arrivals(open)).toBe(1);
  // The new schedule has no recorded slot yet, so the first run uses one.
  links[0] = { ...later, templates: pick('debian-12') };
  await runReplication(open, server);
  links[0] = later;
  await runReplication(open, server);
  expect(arrivals(open)).toBe(1);

  const request = { clusterId: 'north', vmids: [9001], trigger: 'COMMAND' } as const;
  const [run] = (await open.drive(server.replicator.request(request))) ?? [];
  await open.drive(server.jobs.finished(run?.id ?? 0));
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
  const links = [weekly];
  const open = await openSites({ links });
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
  links[0] = { ...weekly, templates: northToSouth().templates };
  await runReplication(open, server);
  expect(arrivals(open)).toBe(1);
});

test('quiet hours delay transfers but not other runs', async () => {
  const links = [northToSouth()];
  const open = await openSites({ links });
  environment = open;
  const quietHours = [{ from: timeIn(open, -1), to: timeIn(open, 2), days: [0, 1, 2, 3, 4, 5, 6] }];
  const server = open.boot();
  const startedAt = open.clock.now();
  links[0] = northToSouth({ quietHours, concurrency: 1 });
  let maxConcurrent = 0;
  const inspect = async (): Promise<void> => {
    const steps = await open.store.prisma.replicationStep.findMany({ where: { remoteClusterId: 'south' } });
    const started = steps.filter(({ phase }) => !['PLANNED', 'DONE'].includes(phase));
    maxConcurrent = Math.max(maxConcurrent, started.length);
  };
  server.jobs.events.on('step', () => void inspect());
  await open.drive(server.jobs.start());
  const request = { clusterId: 'north', vmids: [9100], nodes: ['north2'], trigger: 'COMMAND' } as const;
  const [run] = (await open.drive(server.replicator.request(request))) ?? [];
  expect(await open.drive(server.jobs.finished(run?.id ?? 0))).toMatchObject({ outcome: 'SUCCEEDED' });
  expect(open.clock.now() - startedAt).toBeLessThan(hour);
  expect(arrivals(open)).toBe(0);
  await open.drive(server.jobs.settled());
  expect(arrivals(open)).toBe(3);
  expect(open.clock.now() - startedAt).toBeGreaterThan(1.9 * hour);
  expect(maxConcurrent).toBe(1);
});
