import { expect, onTestFinished, test } from 'vitest';
import type { FaultInput } from '../../../src/simulator/faults.ts';
import { labToEdge, openScenario } from '../../support/environment/scenario.ts';
import { listGuests, northToSouth, openSites, pick } from './support/two-sites.ts';

const firewall = { kind: 'clusters-apart', drops: true } as const;

/** Opens two clusters with a fault in the source, and counts the requests that start a transfer. */
async function openWithFault(name: string, fault: FaultInput) {
  const requests = { sent: 0 };
  const open = await openSites({
    links: [northToSouth({ templates: pick(name) })],
    injectFaults: (transport) => (request) => {
      if (request.path.endsWith('/remote_migrate')) requests.sent += 1;
      return transport(request);
    },
  });
  onTestFinished(() => open.close());
  await open.drive(open.simulator.control({ do: 'fault-on', cluster: 'north', fault, id: 'fault' }));
  const readSteps = () => open.store.prisma.replicationStep.findMany({ where: { kind: 'TRANSFER' } });
  const listCopies = () => listGuests(open, 'south').filter((guest) => guest.name === name);
  return { open, requests, readSteps, listCopies };
}

test.each(['debian-12', 'alpine-3-20'])(
  'the transfer of %s fails after two timeouts, and is tried again later',
  async (name) => {
    const { open, requests, readSteps, listCopies } = await openWithFault(name, firewall);
    const before = listGuests(open, 'north');
    await open.settle(open.boot());
    expect(requests.sent).toBe(2);
    expect(await readSteps()).toMatchObject([{ phase: 'FAILED', errorCode: 'ENDPOINT_UNREACHABLE' }]);
    expect(listGuests(open, 'north')).toEqual(before);

    await open.drive(open.simulator.control({ do: 'fault-off', cluster: 'north', id: 'fault' }));
    await open.drive(open.clock.sleep(6 * 60_000));
    await open.settle(open.boot());
    expect(listCopies()).toMatchObject([{ template: true }]);
  },
);

test('a timeout still counts after a restart', async () => {
  const { open, requests, readSteps } = await openWithFault('debian-12', firewall);
  const server = open.boot();
  const timedOut = new Promise<void>((resolve) => {
    server.jobs.events.on('step', ({ errorCode }) => errorCode === 'OUTCOME_UNKNOWN' && resolve());
  });
  await open.drive(server.jobs.start().then(() => timedOut));
  await open.drive(server.jobs.stop());
  expect(requests.sent).toBe(1);
  await open.settle(open.boot());
  expect(requests.sent).toBe(2);
  expect(await readSteps()).toMatchObject([{ phase: 'FAILED', errorCode: 'ENDPOINT_UNREACHABLE' }]);
});

test('a second timeout that has started a task does not fail the transfer', async () => {
  const { open, requests, readSteps, listCopies } = await openWithFault('windows-2022', firewall);
  const server = open.boot();
  const timedOut = new Promise<void>((resolve) => {
    server.jobs.events.on('step', ({ errorCode }) => errorCode === 'OUTCOME_UNKNOWN' && resolve());
  });
  await open.drive(server.jobs.start().then(() => timedOut));
  const fault = { kind: 'daemon-hung', node: 'north2', path: 'remote_migrate' } as const;
  await open.simulator.control({ do: 'fault-off', cluster: 'north', id: 'fault' });
  await open.simulator.control({ do: 'fault-on', cluster: 'north', fault });
  await open.drive(server.jobs.settled());
  expect(requests.sent).toBe(2);
  expect(await readSteps()).toMatchObject([{ phase: 'DONE' }]);
  expect(listCopies()).toMatchObject([{ template: true }]);
});

test.each([
  ['dropped', true],
  ['rejected', false],
])('status names the blocked address if packets are %s, and a retry works', async (_how, drops) => {
  const scenario = await openScenario('link', { links: [labToEdge] });
  await scenario.control({ do: 'fault-on', cluster: 'lab', fault: { ...firewall, drops }, id: 'fault' });
  expect(await scenario.run('--cluster', 'lab')).toMatchObject({ code: 1 });
  const { stdout } = await scenario.hub('status');
  const text = stdout.replaceAll(/\s+/g, ' ');
  expect(text).toMatch(/because pve1 cannot reach 127\.0\.0\.2:\d+ \(check the firewall .*endpoints/);
  expect(text).toMatch(/First check the firewall .*endpoints.*pve1 cannot reach 127\.0\.0\.2/);
  expect(text).not.toContain('back online');

  await scenario.control({ do: 'fault-off', cluster: 'lab', id: 'fault' });
  expect(await scenario.hub('replicate', 'retry', '1')).toMatchObject({ code: 0 });
  expect(scenario.guests('edge')).toContainEqual(expect.objectContaining({ name: 'debian-1.0.0' }));
});
