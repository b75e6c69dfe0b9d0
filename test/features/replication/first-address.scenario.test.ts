/** Tests failover if the first of two cluster addresses accepts connections but is unusable. */
import { afterEach, expect, test } from 'vitest';
import { createFailover, FailoverNode } from '../../../src/proxmox/http/failover.ts';
import type { Transport } from '../../../src/proxmox/http/transport.ts';
import type { FaultInput } from '../../../src/simulator/faults.ts';
import { createSimulatorTransport } from '../../proxmox/support/simulator-transport.ts';
import { createTestEnvironment, type TestEnvironment } from '../../support/environment/environment.ts';
import { buildWorld } from './support/small-world.ts';

const minuteMs = 60_000;
let environment: TestEnvironment;

/** Creates three nodes with templates on pve2 and pve3. The client connects through pve1 and pve2. */
async function open(onRequest?: (node: string, path: string) => void): Promise<void> {
  const world = buildWorld({ nodes: 3, local: 3, shared: 0, foreign: [], bytes: 2 * 1024 ** 3 });
  world.clusters[0]?.guests?.shift();
  const createEndpoint = (node: string) =>
    new FailoverNode(
      {
        endpoint: node,
        transport: ((request) => {
          onRequest?.(node, request.path);
          return createSimulatorTransport(environment.simulator, { node })(request);
        }) satisfies Transport,
      },
      environment.clock,
    );
  const injectFaults = () => {
    const endpoints = [createEndpoint('pve1'), createEndpoint('pve2')] as const;
    return createFailover(() => [...endpoints]);
  };
  environment = await createTestEnvironment({ world, injectFaults });
}

afterEach(() => environment.close());

function injectFault(fault: FaultInput): Promise<unknown> {
  return environment.simulator.control({ do: 'fault-on', fault });
}

/** Returns the node of each template in the simulator, and the clone count. */
function readState(): { nodes: string[]; clones: number } {
  const [cluster] = environment.simulator.state().clusters;
  const templates = cluster?.guests.filter(({ template }) => template) ?? [];
  return { nodes: templates.map(({ node }) => node).sort(), clones: cluster?.counts.clones ?? 0 };
}
const replicated = { nodes: ['pve2', 'pve2', 'pve3', 'pve3'], clones: 2 };

test('replication continues if the first configured node loses quorum', async () => {
  await open();
  await injectFault({ kind: 'partition', nodes: ['pve1'] });
  await environment.settle(environment.boot());
  expect(readState()).toEqual(replicated);
  const nodes = await environment.store.prisma.node.findMany({ orderBy: { name: 'asc' } });
  expect(nodes.map(({ state }) => state)).toEqual(['OFFLINE', 'ONLINE', 'ONLINE']);
});

test('task polling switches to the second address if the first node loses quorum', async () => {
  await open();
  const server = environment.boot();
  await environment.drive(server.jobs.start());
  const isCloning = () =>
    environment.simulator.state().clusters[0]?.tasks.some(({ type }) => type === 'qmclone');
  while (!isCloning()) await environment.clock.advanceToNext();
  await injectFault({ kind: 'partition', nodes: ['pve1'], reason: 'Connection timed out', afterMs: 30_000 });
  await environment.drive(server.jobs.settled());
  expect(readState().nodes.filter((node) => node !== 'pve1')).toEqual(replicated.nodes);
});

test('replication switches to another address if the first address is unresponsive', async () => {
  const asked: string[] = [];
  await open((node, path) => asked.push(`${node} ${path}`));
  await injectFault({ kind: 'slow-answers', node: 'pve1', ms: 24 * 60 * minuteMs });
  const started = environment.clock.now();
  await environment.settle(environment.boot());
  expect(readState()).toMatchObject({ clones: 4 });
  expect(environment.clock.now() - started).toBeLessThan(5 * minuteMs);
  const first = new Set(asked.filter((item) => item.startsWith('pve1')));
  expect([...first]).toEqual(['pve1 /api2/json/access/ticket', 'pve1 /api2/json/cluster/status']);
});
