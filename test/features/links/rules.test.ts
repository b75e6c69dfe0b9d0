import { afterEach, expect, test } from 'vitest';
import { InvalidPolicyError } from '../../../src/features/replication/policy/validation.ts';
import type { Laboratory, LabServer } from '../replication/support/laboratory.ts';
import { northToSouth, openSites, pick } from './support/two-sites.ts';

let laboratory: Laboratory | undefined;
afterEach(async () => {
  await laboratory?.close();
  laboratory = undefined;
});

const hour = 60 * 60_000;
const name = { from: 'north', to: 'south' };

function arrivals({ simulator }: Laboratory): number | undefined {
  return simulator.state().clusters[1]?.counts.arrivals;
}

/** One pass by the clock. */
async function runReplication(open: Laboratory, { replicator }: LabServer): Promise<void> {
  const [run] = (await open.drive(replicator.request({ clusterId: 'north', trigger: 'TIMER' }))) ?? [];
  await open.drive(replicator.finished(run?.id ?? 0));
}

/** Puts other rules in force. */
async function set(open: Laboratory, { links }: LabServer, rules: unknown): Promise<void> {
  if (!links) throw new Error('the laboratory has links');
  await open.drive(links.set(name, rules));
}

/** `HH:MM` of the simulated clock in so many hours, UTC. */
function timeIn({ clock }: Laboratory, hours: number): string {
  return new Date(clock.now() + hours * hour).toISOString().slice(11, 16);
}

test('a schedule lets a link begin once after each of its moments, and keeps nobody waiting who asks', async () => {
  const open = await openSites({ links: [northToSouth({ templates: pick('debian-12') })] });
  laboratory = open;
  const [hours, minutes] = timeIn(open, 6).split(':').map(Number);
  const later = northToSouth({ schedule: `${minutes} ${hours} * * *` });
  const server = open.boot();
  await open.settle(server);
  expect(arrivals(open)).toBe(1);
  const { schedule, storage, bridge } = later;
  // What is set counts from now on: the link has not had a turn by this schedule yet.
  const rules = { schedule, storage, bridge, templates: { include: { names: ['debian-12'] } } };
  await set(open, server, rules);
  await runReplication(open, server);
  await set(open, server, { schedule, storage, bridge });
  await runReplication(open, server);
  expect(arrivals(open)).toBe(1);

  const asked = { clusterId: 'north', vmids: [9001], trigger: 'COMMAND' } as const;
  const [run] = (await open.drive(server.replicator.request(asked))) ?? [];
  await open.drive(server.replicator.finished(run?.id ?? 0));
  expect(arrivals(open)).toBe(2);

  await open.drive(open.clock.sleep(7 * hour));
  await runReplication(open, server);
  expect(arrivals(open)).toBe(3);
}, 120_000);

const weekly = northToSouth({ templates: pick('debian-12'), schedule: '0 3 * * 0', timezone: 'UTC' });

test('a server that dies as the turn of a link is noted has written what it sends', async () => {
  const trial = await openSites({ links: [weekly] });
  laboratory = trial;
  const first = trial.boot();
  await trial.settle(first);
  await trial.close();
  const noted = first.life.points.indexOf('inside linkState.upsert') + 1;
  expect(noted).toBeGreaterThan(0);
  for (const point of [noted, noted + 1]) {
    const open = await openSites({ links: [weekly] });
    laboratory = open;
    const dying = open.boot({ killAt: { point } });
    await open.settle(dying);
    expect(dying.life.killed).toBe(true);
    await open.settle(open.boot());
    expect(arrivals(open)).toBe(1);
    await open.close();
  }
  laboratory = undefined;
}, 120_000);

test('the turn of a link lasts until a template that is being backed up can be sent', async () => {
  const open = await openSites({ links: [weekly] });
  laboratory = open;
  const lock = (value: string | null) =>
    open.simulator.control({ do: 'set-guest', cluster: 'north', vmid: 9000, config: { lock: value } });
  await lock('backup');
  const server = open.boot();
  await open.settle(server);
  expect(arrivals(open)).toBe(0);
  await lock(null);
  await runReplication(open, server);
  expect(arrivals(open)).toBe(1);
  // Then it is over: others wait for the next one.
  const { schedule, timezone, storage, bridge } = weekly;
  await set(open, server, { schedule, timezone, storage, bridge });
  await runReplication(open, server);
  expect(arrivals(open)).toBe(1);
}, 120_000);

test('nothing is begun in quiet hours; other runs go on meanwhile', async () => {
  const open = await openSites();
  laboratory = open;
  const quietHours = [{ from: timeIn(open, -1), to: timeIn(open, 2), days: [0, 1, 2, 3, 4, 5, 6] }];
  const server = open.boot();
  const began = open.clock.now();
  const { storage, bridge } = northToSouth();
  await set(open, server, { quietHours, storage, bridge, atOnce: 1 });
  let together = 0;
  const look = async (): Promise<void> => {
    const steps = await open.store.prisma.replicationStep.findMany({ where: { remoteClusterId: 'south' } });
    const begun = steps.filter(({ phase }) => !['PLANNED', 'DONE'].includes(phase));
    together = Math.max(together, begun.length);
  };
  server.replicator.events.on('step', () => void look());
  await open.drive(server.replicator.start());
  const asked = { clusterId: 'north', vmids: [9100], nodes: ['north2'], trigger: 'COMMAND' } as const;
  const [run] = (await open.drive(server.replicator.request(asked))) ?? [];
  expect(await open.drive(server.replicator.finished(run?.id ?? 0))).toMatchObject({ outcome: 'SUCCEEDED' });
  expect(open.clock.now() - began).toBeLessThan(hour);
  expect(arrivals(open)).toBe(0);
  await open.drive(server.replicator.settled());
  expect(arrivals(open)).toBe(3);
  expect(open.clock.now() - began).toBeGreaterThan(1.9 * hour);
  expect(together).toBe(1);
}, 120_000);

test('rules that are set stand over those of the clusters file until they are taken away', async () => {
  const open = await openSites({ links: [northToSouth({ bandwidthLimit: 1000 })] });
  laboratory = open;
  const { links } = open.boot();
  if (!links) throw new Error('the laboratory has links');
  await expect(links.set(name, { atOnce: 0, speed: 1 })).rejects.toBeInstanceOf(InvalidPolicyError);
  await expect(links.set({ from: 'south', to: 'north' }, {})).rejects.toMatchObject({
    code: 'CLUSTER_NOT_FOUND',
  });
  const tried = await open.drive(links.preview(name, { paused: true }));
  expect(tried?.plan.plan.blocker).toMatchObject({ code: 'PAUSED' });
  expect(await links.list()).toMatchObject([{ bandwidthLimit: 1000, paused: false }]);
  await links.set(name, { paused: true });
  const [held] = await links.list();
  expect(held).toMatchObject({ paused: true, storage: {}, entries: northToSouth().entries });
  expect(held?.bandwidthLimit).toBeUndefined();
  expect(held?.storedAt).toBeInstanceOf(Date);
  await links.reset(name);
  expect(await links.list()).toEqual([northToSouth({ bandwidthLimit: 1000, token: held?.token })]);
}, 60_000);
