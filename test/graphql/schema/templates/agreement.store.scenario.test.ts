/** Tests that every way of asking about templates gives the same answer, and that Proxmox accepts it. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { createClassService } from '../../../../src/features/classes/service.ts';
import { cloneGuest } from '../../../../src/proxmox/endpoints/guest-tasks.ts';
import { runHubInProcess } from '../../../cli/support.ts';
import { buildTemplate, buildWorld, clusterId } from '../../../features/replication/support/small-world.ts';
import { startHub, type StartedHub } from '../../../server/start-hub.ts';
import {
  createTestEnvironment,
  silentLogger,
  type TestEnvironment,
  type TestServer,
} from '../../../support/environment/environment.ts';
import { propertyRuns } from '../../../support/property-runs.ts';

const nodes = ['pve1', 'pve2', 'pve3'];
const names = ['alpha', 'beta'];

const inventories = fc.record({
  originals: fc.array(
    fc.record({
      name: fc.constantFrom(...names),
      node: fc.constantFrom(...nodes),
      storage: fc.constantFrom('local-lvm', 'local-lvm', 'nas'),
    }),
    { minLength: 1, maxLength: 4 },
  ),
  hasClass: fc.boolean(),
  /** Each is done to the template with that index, once everything has been replicated. */
  mishaps: fc.array(fc.record({ kind: fc.constantFrom('delete', 'modify'), index: fc.nat(11) }), {
    maxLength: 3,
  }),
});

type Inventory = typeof inventories extends fc.Arbitrary<infer Value> ? Value : never;

const local = { name: 'alpha', storage: 'local-lvm' } as const;
const merged: Inventory = {
  originals: [
    { ...local, node: 'pve1' },
    { ...local, node: 'pve2' },
  ],
  hasClass: false,
  mishaps: [],
};

interface Site {
  readonly environment: TestEnvironment;
  readonly server: TestServer;
  readonly hub: StartedHub;
}

function listTemplates({ simulator }: TestEnvironment) {
  return simulator.state().clusters.flatMap(({ guests }) => guests.filter(({ template }) => template));
}

async function withSite({ originals, hasClass, mishaps }: Inventory, use: (site: Site) => Promise<void>) {
  const foreign = originals.map(({ name, node, storage }, index) => ({
    ...buildTemplate(9000 + index, node, { storage, bytes: 2 ** 20 }),
    name,
  }));
  const environment = await createTestEnvironment({ world: buildWorld({ local: 0, shared: 0, foreign }) });
  const { simulator, drive, random, clock } = environment;
  const hub = await startHub({ databaseUrl: environment.databaseUrl, empty: true, clock });
  try {
    const server = environment.boot();
    await environment.settle(server);
    if (hasClass) {
      const classes = createClassService({
        ...server,
        random,
        logger: silentLogger,
        clusters: [{ id: clusterId }],
      });
      const created = await drive(
        classes.createClass({ name: 'Rust', clusterId, sourceVmid: 9000, students: 1 }),
      );
      await drive(classes.deployClass({ classId: created?.id ?? 0, trigger: 'MUTATION' }));
      await drive(server.jobs.settled());
    }
    for (const { kind, index } of mishaps) {
      const templates = listTemplates(environment);
      const vmid = templates[index % templates.length]?.vmid;
      if (vmid !== undefined)
        await simulator.control(
          kind === 'delete'
            ? { do: 'remove-guest', vmid }
            : { do: 'set-guest', vmid, config: { memory: '4096' } },
        );
    }
    await drive(clock.sleep(30_000));
    await drive(server.replicator.scan());
    await use({ environment, server, hub });
  } finally {
    await hub.close();
    await environment.close();
  }
}

const located = z.object({ vmid: z.int(), node: z.string() });
const restRows = z.array(z.object({ proxmox_vmid: z.int() }).transform((row) => row.proxmox_vmid));
const sortVmids = (rows: readonly { vmid: number }[]) =>
  rows.map(({ vmid }) => vmid).toSorted((a, b) => a - b);

function createClients({ hub, environment: { folder } }: Site) {
  return {
    graphql: async <Result>(field: string, shape: z.ZodType<Result>) =>
      shape.parse((await hub.query(`{ result: ${field} }`)).data?.['result']),
    rest: async (path: string): Promise<unknown> => (await fetch(`${hub.url}/api/templates${path}`)).json(),
    cli: async (...args: string[]): Promise<unknown> => {
      const { code, stdout } = await runHubInProcess([...args, '--server', hub.url, '--json'], { folder });
      return code === 0 ? JSON.parse(stdout) : null;
    },
  };
}

async function checkLists(site: Site): Promise<void> {
  const { graphql, rest, cli } = createClients(site);
  const existing = sortVmids(listTemplates(site.environment));
  const page = z.object({ nodes: z.array(located.extend({ role: z.string() })) });
  const rows = (await graphql('templates { nodes { vmid node role } }', page)).nodes;
  expect(sortVmids(rows)).toEqual(existing);
  expect(restRows.parse(await rest('')).toSorted((a, b) => a - b)).toEqual(existing);
  expect(sortVmids(z.array(located).parse(await cli('template', 'list')))).toEqual(existing);

  const count = (role: string) => rows.filter((row) => row.role === role).length;
  const [total, originals, replicas, bases] = [
    rows.length,
    count('ORIGINAL'),
    count('REPLICA'),
    count('CLASS_BASE'),
  ];
  const stats = {
    totalTemplates: total,
    originalTemplates: originals,
    replicaTemplates: replicas,
    classTemplates: bases,
  };
  expect(await graphql(`stats { ${Object.keys(stats).join(' ')} }`, z.unknown())).toEqual(stats);
  expect(await cli('stats')).toMatchObject(stats);
  expect(await rest('/stats')).toMatchObject({
    total_templates: total,
    original_templates: originals,
    replica_templates: replicas,
    class_templates: bases,
  });
}

/** Returns the nodes on which the lookups find a template. */
async function checkLookups(site: Site, vmid: number, name: string): Promise<string[]> {
  const { graphql, rest, cli } = createClients(site);
  const shape = z.object({ nodes: z.array(located) }).nullable();
  const found = await graphql(`nodeDistribution(vmid: ${vmid}) { nodes { vmid node } }`, shape);
  const instances = found?.nodes ?? [];
  expect(shape.parse(await cli('template', 'nodes', String(vmid)))).toEqual(found);
  const byNode = z.object({ nodes: z.record(z.string(), z.object({ vmid: z.int() })).default({}) });
  expect(byNode.parse(await rest(`/nodes?vmid=${vmid}`)).nodes).toEqual(
    Object.fromEntries(instances.toReversed().map((instance) => [instance.node, { vmid: instance.vmid }])),
  );
  expect(restRows.parse(await rest(`/by-name/${name}`))).toEqual(
    expect.arrayContaining(sortVmids(instances)),
  );
  for (const node of nodes) {
    const nearest = await graphql(
      `nearestTemplate(vmid: ${vmid}, node: "${node}") { vmid node }`,
      located.nullable(),
    );
    const onNode = instances.find((instance) => instance.node === node);
    expect(onNode ? [onNode] : [null, ...instances]).toContainEqual(nearest);
    if (nearest) expect(await cloneTo(site, nearest, node)).toBe(node);
  }
  return [...new Set(instances.map(({ node }) => node))].toSorted();
}

/** Returns the node on which the simulator has created the clone. */
async function cloneTo({ environment, server }: Site, source: z.output<typeof located>, target: string) {
  const { simulator, drive } = environment;
  const listGuests = () => simulator.state().clusters.flatMap(({ guests }) => guests);
  const newid = 20_000 + listGuests().length;
  for (const client of server.clients.values())
    await drive(cloneGuest(client, { kind: 'qemu', ...source }, { newid, target, full: false }));
  await drive(simulator.control({ do: 'wait-all-tasks' }));
  return listGuests().find(({ vmid }) => vmid === newid)?.node;
}

// Each inventory starts a server and replicates its templates, which takes several seconds on PostgreSQL.
test.each([1, 2, 3, 4, 5])(
  'lists, counts and lookups agree in GraphQL, REST and the CLI (%i of 5)',
  async () => {
    const property = fc.property(inventories, (inventory) =>
      withSite(inventory, async (site) => {
        await checkLists(site);
        for (const [index, { name }] of inventory.originals.entries())
          await checkLookups(site, 9000 + index, name);
      }),
    );
    await fc.assert(property, { numRuns: propertyRuns(4), endOnFailure: true });
  },
);

test('each of two merged namesakes is found on every node', async () => {
  await withSite(merged, async (site) => {
    expect([await checkLookups(site, 9000, 'alpha'), await checkLookups(site, 9001, 'alpha')]).toEqual([
      nodes,
      nodes,
    ]);
  });
});
