import { afterEach, describe, expect, test } from 'vitest';
import type { FaultInput } from '../../../src/simulator/faults.ts';
import type { TestEnvironment } from '../../support/environment/environment.ts';
import { listGuests, northToSouth, openSites, pick } from './support/two-sites.ts';

let environment: TestEnvironment | undefined;
afterEach(async () => {
  await environment?.close();
  environment = undefined;
});

const links = [northToSouth({ templates: pick('debian-12') })];

/** Lists the guests of a cluster whose VMID is not in `before`. */
function listNew(open: TestEnvironment, site: 'north' | 'south', before: readonly number[]) {
  return listGuests(open, site).filter(({ vmid }) => !before.includes(vmid));
}

const listIds = (open: TestEnvironment, site: 'north' | 'south') =>
  listGuests(open, site).map(({ vmid }) => vmid);

async function countPoints(): Promise<number> {
  const open = await openSites({ links });
  const server = open.boot();
  await open.settle(server);
  await open.close();
  return server.lifetime.passed;
}

test('a transfer creates exactly one copy after a server crash, even if the database is lost', async () => {
  const points = await countPoints();
  const kills = 12;
  for (let kill = 1; kill <= kills; kill += 1) {
    const open = await openSites({ links });
    environment = open;
    const before = { north: listIds(open, 'north'), south: listIds(open, 'south') };
    await open.settle(open.boot({ killAt: { point: Math.floor((points * kill) / (kills + 1)) } }));
    if (kill % 2 === 0) await open.forgetDatabase();
    await open.settle(open.boot());
    await open.settle(open.boot());
    const where = `kill ${kill} of ${kills}`;
    expect(listNew(open, 'north', before.north), where).toEqual([]);
    expect(listNew(open, 'south', before.south), where).toMatchObject([
      { name: 'debian-12', template: true },
    ]);
    await open.close();
    environment = undefined;
  }
});

type Failure = Extract<FaultInput, { kind: 'transfer-breaks' }>;
const failurePoints: readonly Failure['at'][] = [
  'opened',
  'sending',
  'imported',
  'configured',
  'unlocked',
  'deleting',
];
const causes: readonly Failure['by'][] = [
  'source-stopped',
  'source-killed',
  'tunnel-killed',
  'network-cut',
  'storage-full',
];

// Covers each failure point and cause once. `npm run -s fault -- --links` tests every combination.
const failures = failurePoints.map(
  (at, place) => [at, causes[place % causes.length] ?? 'network-cut'] as const,
);

describe('an interrupted transfer', () => {
  test.each(failures)(
    'either recovers or reports the locked guests (interrupted at %s, cause: %s)',
    async (at, by) => {
      const open = await openSites({ links });
      environment = open;
      const before = { north: listIds(open, 'north'), south: listIds(open, 'south') };
      await open.drive(
        open.simulator.control({
          do: 'fault-on',
          cluster: 'north',
          fault: { kind: 'transfer-breaks', at, by, times: 1 },
        }),
      );
      for (let pass = 0; pass < 4; pass += 1) {
        await open.settle(open.boot());
        await open.drive(open.clock.sleep(120_000));
      }
      const { prisma } = open.store;
      const reported = await prisma.leftoverGuest.findMany();
      const left = [...listNew(open, 'north', before.north), ...listNew(open, 'south', before.south)].filter(
        ({ template }) => !template,
      );
      expect(new Set(reported.map(({ vmid }) => vmid))).toEqual(new Set(left.map(({ vmid }) => vmid)));
      expect(left.every(({ lock }) => lock !== undefined)).toBe(true);
      expect(left.length).toBeLessThanOrEqual(2);
      for (const { reason } of reported) expect(reason).toMatch(/[Rr]un "[^"]*(qm|pct) unlock \d+/);
      const copies = listNew(open, 'south', before.south).filter(({ template }) => template);
      const locked = left.some(({ name }) => /^incomplete-\d+-debian-12/.test(name ?? ''));
      expect(copies.length).toBe(1 - Number(locked && copies.length === 0));
    },
  );
});

test('a transfer chooses a VMID that is free in both clusters if the planned VMID is taken', async () => {
  const open = await openSites({ links });
  environment = open;
  const namesake = { vmid: 101, node: 'north1', name: 'web' };
  await open.drive(open.simulator.control({ do: 'add-guest', cluster: 'north', guest: namesake }));
  const server = open.boot();
  const sending = new Promise<number>((resolve) => {
    server.jobs.events.on(
      'step',
      ({ phase, remoteVmid }) => phase === 'PREPARING' && resolve(remoteVmid ?? 0),
    );
  });
  const vmid = await open.drive(server.jobs.start().then(() => sending));
  const guest = { vmid: vmid ?? 0, node: 'south2', name: 'unrelated' };
  await open.drive(open.simulator.control({ do: 'add-guest', cluster: 'south', guest }));
  await open.drive(server.jobs.settled());
  const found = listGuests(open, 'south').filter(({ name }) => name === 'debian-12' || name === 'unrelated');
  expect(found.find(({ name }) => name === 'unrelated')?.vmid).toBe(vmid);
  const copy = found.find(({ name }) => name === 'debian-12');
  expect(copy).toMatchObject({ template: true });
  expect(listIds(open, 'north')).not.toContain(copy?.vmid);
});
