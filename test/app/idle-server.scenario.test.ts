import { expect, onTestFinished, test } from 'vitest';
import { optionalFeatures } from '../../src/app/optional-features.ts';
import { createStages } from '../../src/app/stages.ts';
import { Secret } from '../../src/config/secret.ts';
import { createClassService } from '../../src/features/classes/service.ts';
import { createFamilyService } from '../../src/features/families/index.ts';
import { linkRulesSchema } from '../../src/features/links/index.ts';
import { buildCluster, openBuildLab } from '../features/builds/support/build-lab.ts';
import { approveAllRemovals } from '../features/removals/support.ts';
import { buildTemplate, buildWorld, machine, user } from '../features/replication/support/small-world.ts';
import {
  createTestEnvironment,
  silentLogger,
  type EnvironmentOptions,
} from '../support/environment/environment.ts';

const minute = 60_000;
const intervals = { pollMs: minute, leaseMs: 4 * minute, scanMs: 5 * minute, runMs: 15 * minute };

/** Two linked clusters with file storage. Only pve1 has the bridge of template 9001, so its transfer is blocked. */
function buildSites() {
  const [secret, fingerprint] = ['11111111-2222-4333-8444-555555555555', Array(32).fill('AB').join(':')];
  const base = buildCluster({ acl: [{ path: '/', id: user, role: 'Administrator' }] });
  base.storages?.push({ id: 'data', type: 'dir', content: ['images'] });
  const disk = { storage: 'data', bytes: 2 ** 20 };
  const blocked = { ...buildTemplate(9001, 'pve1', disk), config: { net0: 'virtio,bridge=vmbr9' } };
  const lab = {
    ...base,
    nodes: [{ name: 'pve1', bridges: ['vmbr0', 'vmbr9'] }, { name: 'pve2' }, { name: 'pve3' }],
    guests: [buildTemplate(9000, 'pve1', disk), blocked, machine(200, 'pve2')],
  };
  const edge = {
    ...base,
    id: 'edge',
    name: 'edge',
    nodes: [{ name: 'edge1', ip: '127.0.1.11', fingerprint }],
    tokens: [{ user, id: 'link', secret, privsep: false }],
  };
  const endpoints = [{ host: '127.0.1.11', port: 8006 }];
  const access = { token: new Secret(`${user}!link=${secret}`), fingerprint, endpoints };
  return {
    clusters: [lab, edge],
    links: [{ from: 'lab', to: 'edge', ...access, ...linkRulesSchema.parse({}) }],
  };
}

test('a server with a built family, a link, a class and blocked copies lists no whole storage for an hour', async () => {
  let paths: string[] = [];
  const lab = await openBuildLab({
    ...buildSites(),
    intervals,
    onRequest: ({ path }) => void paths.push(path),
  });
  const { environment } = lab;
  const { prisma } = environment.store;
  const server = { ...lab.server(), random: environment.random, logger: silentLogger };
  const wait = (minutes: number) => environment.drive(server.clock.sleep(minutes * minute));
  const select = (part: string) => paths.filter((path) => path.includes(part));
  await environment.simulator.control({ do: 'set-node', node: 'pve3', maintenance: true });
  const stages = createStages(server, optionalFeatures);
  stages.attach(server);
  stages.follow(server.jobs.events);
  stages.start();
  await lab.settle();
  const classes = createClassService({ ...server, clusters: [{ id: 'lab' }] });
  const { id } = await lab.drive(
    classes.createClass({ name: 'Rust', clusterId: 'lab', sourceVmid: 9000, students: 1 }),
  );
  await lab.drive(classes.deployClass({ classId: id, trigger: 'MUTATION' }));
  await wait(20);
  await lab.replicate();
  expect(await lab.served('latest', 'edge')).toEqual(['first']);
  expect(await prisma.classMachine.count({ where: { role: 'STUDENT', vmid: { not: null } } })).toBe(1);
  expect(await prisma.planBlocker.count({ where: { kind: 'BLOCKED' } })).toBeGreaterThan(1);
  // A blocked link reads its source for itself, after the next scan of its target.
  await wait(6);

  paths = [];
  await wait(52);
  // Periodic scans probe the disks of each original, by its VMID.
  const selectListings = () => select('/content').filter((path) => !path.includes('vmid='));
  expect(selectListings()).toEqual([]);
  expect(select('/9000/config').length).toBeGreaterThanOrEqual(5);
  await wait(10);
  expect(selectListings()).not.toEqual([]);
});

/** Version 9000 is due for removal. The volumes of its successor, 9001, were listed a minute ago. */
async function openDueRemoval(options: Partial<EnvironmentOptions> = {}) {
  const world = buildWorld({ nodes: 1, local: 2, shared: 0, bytes: 2 ** 20, foreign: [] });
  const environment = await createTestEnvironment({ world, ...options });
  onTestFinished(() => environment.close());
  const { clock, simulator, drive } = environment;
  const server = environment.boot();
  await drive(server.replicator.scan());
  const versions = { originals: { names: ['template-*'] }, version: { pattern: 'template-(?<version>.+)' } };
  const retention = { keep: { versions: 1 }, removeOriginals: true, graceDays: 1 };
  await createFamilyService(environment).save({ family: { name: 'template', ...versions, ...retention } });
  await approveAllRemovals(environment);
  await clock.advance(25 * 60 * minute);
  await drive(server.replicator.scan());
  await clock.advance(minute);
  return {
    clock,
    server,
    loseDisk: () =>
      simulator.control({
        do: 'remove-volume',
        storage: 'local-lvm',
        node: 'pve1',
        name: 'base-9001-disk-0',
      }),
    /** Returns the VMIDs that are left after an automatic run. */
    run: async () => {
      await environment.settle(server);
      return simulator.state().clusters[0]?.guests.map(({ vmid }) => vmid);
    },
  };
}

test('an automatic run removes an old version', async () => {
  const { run } = await openDueRemoval();
  expect(await run()).toEqual([9001]);
});

test('a run whose volumes are as they were listed scans once before it removes anything', async () => {
  const requests: string[] = [];
  const { run } = await openDueRemoval({
    onRequest: ({ method, path }) => void requests.push(`${method} ${path}`),
  });
  requests.length = 0;
  await run();
  const planning = requests.slice(
    0,
    requests.findIndex((request) => request.startsWith('DELETE')),
  );
  // Only a scan asks for the cluster's version.
  expect(planning.filter((request) => request === 'GET /api2/json/version')).toHaveLength(1);
  expect(planning.some((request) => request.endsWith('content?content=images'))).toBe(true);
});

test.each([0, -30])(
  'an old version stays if its successor has lost its disk since the last listing (clock moved by %i minutes)',
  async (minutes) => {
    const { clock, loseDisk, run } = await openDueRemoval();
    await loseDisk();
    clock.skip(minutes * minute);
    expect(await run()).toEqual([9000, 9001]);
  },
);

test('a run lists volumes before a removal even if someone requests a scan while it plans', async () => {
  const afterRecording: (() => void)[] = [];
  const beforeRequest: (() => Promise<void>)[] = [];
  const { server, loseDisk, run } = await openDueRemoval({
    scanListeners: () => [async () => afterRecording.shift()?.()],
    injectFaults: (transport) => async (request) => {
      if (request.path.endsWith('/cluster/status')) await beforeRequest.shift()?.();
      return transport(request);
    },
  });
  await loseDisk();
  afterRecording.push(() => {
    // The requested scan is too slow to report the lost disk in time.
    beforeRequest.push(() => server.clock.sleep(10 * minute));
    void server.replicator.scan();
  });
  expect(await run()).toEqual([9000, 9001]);
});
