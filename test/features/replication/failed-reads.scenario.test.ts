/** Fails each kind of read that the first run of a server makes before it copies, one read at a time. */
import { expect, test } from 'vitest';
import { TransportError, type Transport } from '../../../src/proxmox/http/transport.ts';
import { createTestEnvironment, type EnvironmentOptions } from '../../support/environment/environment.ts';
import { northToSouth, pick, readSites } from '../links/support/two-sites.ts';
import { buildWorld } from './support/small-world.ts';

const faults = {
  'times out': () =>
    Promise.reject(new TransportError({ phase: 'exchange', code: 'TIMEOUT', message: 'no response' })),
  fails: () => Promise.resolve({ status: 500, reason: 'Internal Server Error', body: '{"data":null}' }),
};

const setups = {
  replicas: () =>
    Promise.resolve({
      world: buildWorld({ storage: 'data', nodes: 2, local: 2, shared: 0, bytes: 2 ** 20 }),
      copies: 2,
    }),
  'link copies': async () => {
    const { clusters } = await readSites();
    const name = 'debian-12';
    return {
      world: {
        clusters: clusters.map((cluster) => ({
          ...cluster,
          guests: cluster.guests?.filter((guest) => guest.name === name || !guest.template),
        })),
      },
      policy: { mode: 'ON_DEMAND' },
      links: [northToSouth({ templates: pick(name) })],
      copies: 1,
    };
  },
};

/**
 * Starts a server, and fails the given read and its repetitions. To save time, stops at the first clone if every
 * copy was planned. Reads are named `<connection> <path> <occurrence>`.
 */
async function runFirst(
  { copies, ...options }: EnvironmentOptions & { copies: number },
  fault?: { read: string; respond: () => ReturnType<Transport> },
) {
  const reads: string[] = [];
  let [connections, isCopying] = [0, false];
  const injectFaults = (transport: Transport): Transport => {
    // Connections after those of the clusters belong to the link.
    const connection = Math.min(connections++, options.world.clusters.length);
    return (request) => {
      isCopying ||= request.path.endsWith('/clone');
      if (isCopying || request.method !== 'GET') return transport(request);
      const prefix = `${connection} ${request.path} `;
      reads.push(prefix + reads.filter((read) => read.startsWith(prefix)).length);
      return fault?.read.startsWith(prefix) && reads.includes(fault.read)
        ? fault.respond()
        : transport(request);
    };
  };
  const environment = await createTestEnvironment({
    ...options,
    injectFaults,
  });
  try {
    const { jobs } = environment.boot();
    const readRun = () =>
      environment.store.prisma.replicationRun.findFirstOrThrow({
        where: { clusterId: options.world.clusters[0]?.id },
        orderBy: { id: 'asc' },
      });
    const settled = jobs.start().then(() => jobs.settled());
    await environment.drive(settled, () => isCopying);
    if ((await readRun()).stepsTotal === copies) return { reads, result: 'planned' };
    await environment.drive(settled);
    const { outcome, errorCode } = await readRun();
    return { reads, result: outcome !== 'SUCCEEDED' && errorCode ? 'reported' : 'hidden' };
  } finally {
    await environment.close();
  }
}

test.for(['replicas', 'link copies'] as const)(
  'a run does not succeed without its %s if a read fails',
  async (kind) => {
    const options = await setups[kind]();
    const { reads, result } = await runFirst(options);
    expect(result).toBe('planned');
    // Reads that differ only in the node or the VMID are made by the same code.
    const distinct = new Map(reads.map((read) => [read.replaceAll(/\/nodes\/\w+|\d{3,}/g, ''), read]));
    const results: Record<string, string[]> = { planned: [], reported: [], hidden: [] };
    for (const read of distinct.values()) {
      const timedOut = await runFirst(options, { read, respond: faults['times out'] });
      results[timedOut.result]?.push(read);
      // A read that the plan can do without needs no second kind of failure.
      if (kind === 'replicas' && timedOut.result !== 'planned')
        results[(await runFirst(options, { read, respond: faults.fails })).result]?.push(read);
    }
    expect(results['hidden']).toEqual([]);
    expect(results['reported']).not.toEqual([]);
  },
);
