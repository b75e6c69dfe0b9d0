/** Tests how soon a server with default intervals reports that a cluster refuses connections, and that it is back. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { createFailover, FailoverNode } from '../../src/proxmox/http/failover.ts';
import { TransportError, type Transport } from '../../src/proxmox/http/transport.ts';
import { createSimulator } from '../../src/simulator/simulator.ts';
import type { Store } from '../../src/store/store.ts';
import { Installation } from '../campaigns/fault/support/installation.ts';
import { slowPolls } from '../campaigns/fault/support/slow-polls.ts';
import {
  buildCluster,
  buildTemplate,
  configureCluster,
  locations,
  original,
} from '../campaigns/fault/sweep/world.ts';
import { createRandom } from '../features/replication/support/random.ts';
import { ManualClock } from '../support/manual-clock.ts';
import { minute, second } from './support/followed-cluster.ts';

async function open(hostCount: number) {
  const clock = new ManualClock();
  const random = createRandom(1);
  const world = { clusters: [buildCluster('lab', 'lvmthin', [buildTemplate(original)])] };
  const simulator = createSimulator({ world, clock, random });
  const hosts = Array.from({ length: hostCount }, (_, index) => index);
  /** The network error code of each host that is down. */
  const faults = new Map<number, string>();
  const counts = { scans: 0, failedConnections: 0 };
  let store: Store | undefined;
  const installation = new Installation({
    proxmox: simulator,
    clock,
    random,
    locations,
    environment: {},
    ...slowPolls,
    buildClustersFile: () => ({ clusters: [configureCluster('lab')] }),
    observe: ({ jobs }) => jobs?.events.on('scan', () => (counts.scans += 1)),
    wrapStore: (opened) => (store = opened),
    wrapTransport: (send) => {
      const openHost = (host: number) => {
        const transport: Transport = async (request) => {
          const code = faults.get(host);
          if (code === undefined) return send(request);
          counts.failedConnections += 1;
          throw new TransportError({ phase: 'connect', code, message: code });
        };
        return new FailoverNode({ endpoint: `host${host}`, transport }, clock);
      };
      const nodes = [openHost(0), ...hosts.slice(1).map(openHost)] as const;
      return createFailover(() => nodes);
    },
  });
  onTestFinished(() => installation.close());
  const wait = (ms: number) => installation.wait(ms);
  const readHeadline = async () =>
    (await installation.query('{ result: headline { state } }', {}, z.object({ state: z.string() }))).state;
  await installation.start();
  await wait(3 * minute);
  counts.scans = 0;
  return {
    installation,
    store,
    faults,
    counts,
    wait,
    readHeadline,
    refuse: () => {
      for (const host of hosts) faults.set(host, 'ECONNREFUSED');
    },
    /** Returns the simulated seconds until the headline has a state, or Infinity after six minutes. */
    secondsUntil: async (state: 'OK' | 'ERROR') => {
      const start = clock.now();
      while ((await readHeadline()) !== state) {
        if (clock.now() - start > 6 * minute) return Infinity;
        await wait(3 * second);
      }
      return (clock.now() - start) / second;
    },
  };
}

describe.each([1, 5])('a cluster with %i hosts', (hostCount) => {
  test.each([0, 5, 10, 14, 110])(
    'a short outage that starts after %i s is reported at both ends',
    async (seconds) => {
      const lab = await open(hostCount);
      await lab.wait(seconds * second);
      lab.refuse();
      expect(await lab.secondsUntil('ERROR')).toBeLessThan(60);
      await lab.wait(seconds * second);
      lab.faults.clear();
      expect(await lab.secondsUntil('OK')).toBeLessThan(60);
      expect(lab.counts.scans).toBe(2);
    },
  );

  test('an outage of hours adds one scan, and ends when any host is back', async () => {
    const lab = await open(hostCount);
    lab.refuse();
    await lab.wait(182 * minute);
    expect(await lab.readHeadline()).toBe('ERROR');
    // The scan timer and the periodic runs make 54 scans. The watch adds only the one that reports the outage.
    expect(lab.counts.scans).toBeLessThanOrEqual(54 + 1);
    lab.faults.delete(hostCount - 1);
    expect(await lab.secondsUntil('OK')).toBeLessThan(60);
  });

  test('a server that starts during an outage reports both ends', async () => {
    const lab = await open(hostCount);
    await lab.installation.stop();
    lab.refuse();
    await lab.installation.start();
    expect(await lab.secondsUntil('ERROR')).toBeLessThan(60);
    await lab.wait(8 * minute);
    lab.faults.clear();
    expect(await lab.secondsUntil('OK')).toBeLessThan(60);
  });

  test('the headline follows a flapping cluster, with one scan per change and no announced problem', async () => {
    const lab = await open(hostCount);
    for (let outage = 0; outage < 10; outage += 1) {
      lab.refuse();
      expect(await lab.secondsUntil('ERROR')).toBeLessThan(60);
      lab.faults.clear();
      expect(await lab.secondsUntil('OK')).toBeLessThan(60);
    }
    expect(lab.counts.scans).toBe(20);
    expect(await lab.store?.prisma.hubEvent.count({ where: { kind: 'PROBLEM_OPENED' } })).toBe(0);
  });

  test('single failed polls start no scan', async () => {
    const lab = await open(hostCount);
    for (let outage = 0; outage < 2; outage += 1) {
      lab.counts.failedConnections = 0;
      lab.refuse();
      while (lab.counts.failedConnections === 0) await lab.wait(second);
      // The client's retries fail too.
      await lab.wait(5 * second);
      lab.faults.clear();
      await lab.wait(20 * second);
    }
    expect([await lab.readHeadline(), lab.counts.scans]).toEqual(['OK', 0]);
  });
});

test('a failover starts no scan', async () => {
  const lab = await open(3);
  lab.faults.set(0, 'ECONNREFUSED');
  await lab.wait(90 * second);
  expect(lab.counts.failedConnections).toBeGreaterThan(0);
  expect([await lab.readHeadline(), lab.counts.scans]).toEqual(['OK', 0]);
});

test('a first host that is off does not delay the end of an outage of the others', async () => {
  const lab = await open(3);
  lab.refuse();
  lab.faults.set(0, 'EHOSTUNREACH');
  await lab.wait(8.5 * minute);
  expect(await lab.readHeadline()).toBe('ERROR');
  lab.faults.delete(1);
  expect(await lab.secondsUntil('OK')).toBeLessThan(60);
});

test('another error while the API starts does not delay the end of a long outage', async () => {
  const lab = await open(1);
  lab.refuse();
  await lab.wait(8 * minute);
  lab.faults.set(0, 'ECONNRESET');
  await lab.wait(20 * second);
  lab.faults.clear();
  expect(await lab.secondsUntil('OK')).toBeLessThan(60);
});

test('the watch ends an outage that only another process has seen', async () => {
  const lab = await open(1);
  await lab.store?.prisma.cluster.updateMany({ data: { status: 'UNREACHABLE' } });
  expect(await lab.readHeadline()).toBe('ERROR');
  expect(await lab.secondsUntil('OK')).toBeLessThan(60);
});

test('an outage is announced once it has been a problem for five minutes', async () => {
  const lab = await open(1);
  const countAnnounced = () => lab.store?.prisma.hubEvent.count({ where: { kind: 'PROBLEM_OPENED' } });
  lab.refuse();
  await lab.secondsUntil('ERROR');
  await lab.wait(295 * second);
  expect(await countAnnounced()).toBe(0);
  await lab.wait(10 * second);
  expect(await countAnnounced()).toBe(1);
});
