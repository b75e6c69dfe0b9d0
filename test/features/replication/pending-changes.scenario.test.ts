/** A guest that is edited while it runs, powers itself off and is then converted keeps its pending changes. */
import { assert, expect, onTestFinished, test } from 'vitest';
import { createClassService } from '../../../src/features/classes/service.ts';
import { updateGuestConfig } from '../../../src/proxmox/endpoints/guest-config.ts';
import {
  createTestEnvironment,
  silentLogger,
  type EnvironmentOptions,
} from '../../support/environment/environment.ts';
import { buildTemplate, buildWorld, clusterId } from './support/small-world.ts';

const storage = 'local-zfs';
const plain = buildTemplate(9000, 'pve1', { storage, bytes: 2 ** 30 });
const vm = { ...plain, pending: { agent: '1', memory: '4096' } };
const container = {
  ...plain,
  type: 'lxc' as const,
  config: { memory: '1024', unprivileged: '1', net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:01' },
  disks: [{ key: 'rootfs', storage, size: '1G' }],
  pending: { memory: '4096' },
};
const withInstaller = {
  ...plain,
  config: { ...plain.config, ide2: 'local:iso/installer.iso,media=cdrom' },
  pending: { ide2: null },
};

async function openCluster(guests: (typeof plain)[], options: Partial<EnvironmentOptions> = {}) {
  const [cluster] = buildWorld({ storage, nodes: 2 }).clusters;
  assert(cluster);
  const iso = { storage: 'local', node: 'pve1', name: 'iso/installer.iso', format: 'iso', content: 'iso' };
  const world = { clusters: [{ ...cluster, guests, volumes: [{ ...iso, size: '1G' }] }] };
  const lab = await createTestEnvironment({ world, ...options });
  onTestFinished(() => lab.close());
  const readCluster = () => lab.simulator.state().clusters[0];
  const listOnTarget = () => readCluster()?.guests.filter(({ node }) => node === 'pve2') ?? [];
  return {
    lab,
    listConfigsOnTarget: () => listOnTarget().map(({ config }) => config),
    countClones: () => readCluster()?.counts.clones,
    /** Starts a new server, which replicates, and returns the replicas as the next scan finds them. */
    replicate: async () => {
      const server = lab.boot();
      await lab.settle(server);
      await lab.clock.advance(60_000);
      await lab.drive(server.replicator.scan(clusterId));
      return lab.store.prisma.template.findMany({
        where: { isReplica: true },
        select: { state: true, integrity: true },
        orderBy: { sourceVmid: 'asc' },
      });
    },
  };
}

const current = { state: 'PRESENT', integrity: 'VERIFIED' };

test.each([
  ['VM', vm],
  ['container', container],
])('the replica of a %s with pending changes is current, and equals a clone', async (_kind, guest) => {
  const { replicate, listConfigsOnTarget } = await openCluster([guest]);
  expect(await replicate()).toEqual([current]);
  expect(listConfigsOnTarget()).toMatchObject([{ memory: '1024' }]);
});

test('an ISO is ejected from a replica although the removal of its drive is pending', async () => {
  const { replicate, listConfigsOnTarget } = await openCluster([withInstaller]);
  expect(await replicate()).toEqual([current]);
  expect(listConfigsOnTarget()).toMatchObject([{ ide2: 'none,media=cdrom' }]);
});

test('an ISO is ejected from the guests of a class although the removal of its drive is pending', async () => {
  const { lab, listConfigsOnTarget } = await openCluster([withInstaller], { runAtStart: false });
  const server = lab.boot();
  const classes = createClassService({ ...server, random: lab.random, logger: silentLogger });
  await lab.drive(server.jobs.start());
  await lab.drive(server.replicator.scan(clusterId));
  const input = { name: 'Linux', clusterId, sourceVmid: 9000, roster: 'Ada\nBob' };
  const { id: classId = 0 } = (await lab.drive(classes.createClass(input))) ?? {};
  const result = await lab.drive(classes.deployClass({ classId, trigger: 'MUTATION' }));
  const run = await lab.drive(server.jobs.finished(result?.run?.id ?? 0));
  expect(run).toMatchObject({ outcome: 'SUCCEEDED' });
  expect(new Set(listConfigsOnTarget().map(({ ide2 }) => ide2))).toEqual(new Set(['none,media=cdrom']));
});

test('a replica is updated in place when an edit of its original applies the pending changes', async () => {
  const { lab, replicate, listConfigsOnTarget, countClones } = await openCluster([vm]);
  await replicate();
  const client = lab.boot().clients.get(clusterId);
  assert(client);
  const original = { kind: 'qemu', node: 'pve1', vmid: 9000 } as const;
  await lab.drive(updateGuestConfig(client, original, { set: { tags: 'edited' } }));
  expect(await replicate()).toEqual([current]);
  expect(listConfigsOnTarget()).toMatchObject([{ agent: '1', memory: '4096' }]);
  expect(countClones()).toBe(1);
});

test('the replicas that 0.5.0 made are current after the upgrade, without a new copy', async () => {
  let isUpgraded = false;
  const withPassword = { ...vm, config: { ...vm.config, cipassword: 'secret' } };
  const other = buildTemplate(9001, 'pve1', { storage, bytes: 2 ** 30 });
  const { replicate, countClones } = await openCluster([withPassword, other], {
    // 0.5.0 read every configuration with its pending changes.
    injectFaults: (transport) => (request) =>
      transport(isUpgraded ? request : { ...request, path: request.path.replace('?current=1', '') }),
  });
  expect(await replicate()).toEqual([{ ...current, integrity: 'MODIFIED' }, current]);
  isUpgraded = true;
  expect(await replicate()).toEqual([current, current]);
  expect(countClones()).toBe(2);
});
