/** A cluster with two addresses, whose first one is there and of no use. */
import { afterEach, expect, test } from 'vitest';
import { createFailover, FailoverNode } from '../../../src/proxmox/http/failover.ts';
import type { Transport } from '../../../src/proxmox/http/transport.ts';
import type { FaultInput } from '../../../src/simulator/faults.ts';
import { createSimulatorTransport } from '../../proxmox/support/simulator-transport.ts';
import { createLaboratory, type Laboratory } from './support/laboratory.ts';
import { buildWorld } from './support/small-world.ts';

const minuteMs = 60_000;
let laboratory: Laboratory;

/** Three nodes; the templates are on pve2 and pve3, and pve1 and pve2 are the addresses. */
async function open(onRequest?: (node: string, path: string) => void): Promise<void> {
  const world = buildWorld({ nodes: 3, local: 3, shared: 0, foreign: [], bytes: 2 * 1024 ** 3 });
  world.clusters[0]?.guests?.shift();
  const road = (node: string) =>
    new FailoverNode(
      {
        endpoint: node,
        transport: ((request) => {
          onRequest?.(node, request.path);
          return createSimulatorTransport(laboratory.simulator, { node })(request);
        }) satisfies Transport,
      },
      laboratory.clock,
    );
  const spoil = () => {
    const ways = [road('pve1'), road('pve2')] as const;
    return createFailover(() => [...ways]);
  };
  laboratory = await createLaboratory({ world, spoil });
}

afterEach(() => laboratory.close());

function strike(fault: FaultInput): Promise<unknown> {
  return laboratory.simulator.control({ do: 'fault-on', fault });
}

/** Templates on the nodes, as the simulator has them, and clones that were made. */
function look(): { places: string[]; clones: number } {
  const [cluster] = laboratory.simulator.state().clusters;
  const templates = cluster?.guests.filter(({ template }) => template) ?? [];
  return { places: templates.map(({ node }) => node).sort(), clones: cluster?.counts.clones ?? 0 };
}
const bothTwice = { places: ['pve2', 'pve2', 'pve3', 'pve3'], clones: 2 };

test('quorum lost on the first address: the majority is replicated', async () => {
  await open();
  await strike({ kind: 'partition', nodes: ['pve1'] });
  await laboratory.settle(laboratory.boot());
  expect(look()).toEqual(bothTwice);
  const nodes = await laboratory.store.prisma.node.findMany({ orderBy: { name: 'asc' } });
  expect(nodes.map(({ state }) => state)).toEqual(['OFFLINE', 'ONLINE', 'ONLINE']);
});

test('quorum lost on the first address in the middle of a clone: its polls go on through the second', async () => {
  await open();
  const server = laboratory.boot();
  await laboratory.drive(server.replicator.start());
  const isCloning = () =>
    laboratory.simulator.state().clusters[0]?.tasks.some(({ type }) => type === 'qmclone');
  while (!isCloning()) await laboratory.clock.advanceToNext();
  await strike({ kind: 'partition', nodes: ['pve1'], reason: 'Connection timed out', afterMs: 30_000 });
  await laboratory.drive(server.replicator.settled());
  expect(look().places.filter((node) => node !== 'pve1')).toEqual(bothTwice.places);
});

test('the first address accepts and never answers: it costs its time once, and nothing is made twice', async () => {
  const asked: string[] = [];
  await open((node, path) => asked.push(`${node} ${path}`));
  await strike({ kind: 'slow-answers', node: 'pve1', ms: 24 * 60 * minuteMs });
  const started = laboratory.clock.now();
  await laboratory.settle(laboratory.boot());
  expect(look()).toMatchObject({ clones: 4 });
  expect(laboratory.clock.now() - started).toBeLessThan(5 * minuteMs);
  const first = new Set(asked.filter((one) => one.startsWith('pve1')));
  expect([...first]).toEqual(['pve1 /api2/json/access/ticket', 'pve1 /api2/json/cluster/status']);
});
