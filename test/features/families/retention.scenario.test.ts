/** Tests what retention keeps after a promotion, from the command line to the guests in Proxmox. */
import { expect, onTestFinished, test } from 'vitest';
import { optionalFeatures } from '../../../src/app/optional-features.ts';
import { createStages } from '../../../src/app/stages.ts';
import { createFamilyService } from '../../../src/features/families/index.ts';
import { roles } from '../../../src/proxmox/privileges.ts';
import type { CliEnvironmentOptions } from '../../support/environment/cli-environment.ts';
import { createTestEnvironment, silentLogger } from '../../support/environment/environment.ts';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';
import { buildWorld } from '../replication/support/small-world.ts';

const minute = 60_000;
const day = 24 * 60 * minute;

interface Setup extends CliEnvironmentOptions {
  readonly world: string;
  readonly guest?: Parameters<Awaited<ReturnType<typeof openScenario>>['add']>[2];
}

/** `stable` has stayed on version 1, which is VMID 9001, while the three newer versions that the family keeps arrived. */
async function openFamily({ world, guest, ...options }: Setup) {
  const families = [familyOf('web', { keep: { versions: 3 }, aliases: { stable: 'web' } })];
  const lab = await openScenario(world, { families, ...options });
  const hub = async (...args: string[]) => expect(await lab.hub(...args)).toMatchObject({ code: 0 });
  const run = async () => {
    await hub('replicate', 'run');
    await hub('replicate', 'run');
  };
  const promote = (version: number) => hub('family', 'promote', 'web', `${version}.0.0`, 'stable', '--wait');
  const listGuests = () => lab.simulator.state().clusters.flatMap(({ guests }) => guests);
  await lab.delete(9000);
  await lab.add(9001, 'web-1.0.0', guest);
  await run();
  await promote(1);
  for (const version of [2, 3, 4]) await lab.add(9000 + version, `web-${version}.0.0`, guest);
  await run();
  return { ...lab, hub, run, promote, listGuests };
}

const containersOnZfs: Setup = {
  world: 'one-template',
  guest: { type: 'lxc', disks: [{ key: 'rootfs', storage: 'tank', size: '2G' }] },
  change: (cluster) => ({
    ...cluster,
    roles: cluster.roles.map((role) => ({
      ...role,
      privileges: [...roles.TemplateHub, 'VM.Config.Network'],
    })),
    storages: cluster.storages.map((storage) =>
      storage.id === 'local-lvm'
        ? { ...storage, id: 'tank', type: 'zfspool', options: { pool: 'tank' } }
        : storage,
    ),
    guests: cluster.guests.map((guest) => ({ ...guest, disks: [] })),
  }),
};

test.each<[string, Setup, string[]]>([
  ['VMs', { world: 'one-template' }, ['pve1', 'pve2']],
  ['containers on ZFS', containersOnZfs, ['pve1', 'pve2']],
  ['a link', { world: 'link', links: [labToEdge] }, ['edge1', 'edge2', 'pve1']],
])('a rollback on the seventh day after a promotion needs no copy: %s', async (_name, setup, nodes) => {
  const lab = await openFamily(setup);
  const listHolders = () =>
    lab
      .listGuests()
      .filter(({ name }) => name === 'web')
      .map(({ node, vmid }) => ({ node, vmid }))
      .sort((a, b) => a.node.localeCompare(b.node));
  const before = listHolders();
  expect(before.map(({ node }) => node)).toEqual(nodes);

  await lab.promote(4);
  await lab.advance(6.9 * day);
  await lab.run();
  expect(listHolders()).not.toEqual(before);
  await lab.hub('family', 'rollback', 'web', 'stable');
  expect(listHolders()).toEqual(before);

  await lab.promote(4);
  await lab.advance(7 * day);
  await lab.run();
  for (const copy of before) expect(lab.listGuests()).not.toContainEqual(expect.objectContaining(copy));
});

test('a server removes the replicas by itself once the seven days have ended', async () => {
  const environment = await createTestEnvironment({
    world: buildWorld({ nodes: 2, local: 2, shared: 0, bytes: 2 ** 20 }),
    intervals: { pollMs: minute, leaseMs: 4 * minute, scanMs: 5 * minute, runMs: 30 * minute },
  });
  onTestFinished(() => environment.close());
  const first = environment.boot();
  await environment.settle(first);
  await environment.drive(first.jobs.stop());
  const service = createFamilyService(environment);
  const family = {
    name: 'web',
    originals: { names: ['template-*'] },
    version: { pattern: 'template-(?<version>.+)' },
  };
  const promotion = { family: 'web', channel: 'stable', actor: 'anna', isAdmin: true };
  await service.save({ family });
  await service.promote({ ...promotion, version: '9000' });
  await service.save({ family: { ...family, keep: { versions: 1 } } });
  await service.promote({ ...promotion, version: '9001' });
  await environment.clock.advance(7 * day - 40 * minute);

  const server = { ...environment.boot(), random: environment.random, logger: silentLogger };
  const countReplicasAfter = async (minutes: number) => {
    await environment.drive(server.clock.sleep(minutes * minute));
    return environment.store.prisma.template.count({ where: { sourceVmid: 9000 } });
  };
  const stages = createStages(server, optionalFeatures);
  stages.attach(server);
  stages.follow(server.jobs.events);
  stages.start();
  await environment.settle(server);
  expect(await countReplicasAfter(35)).toBe(1);
  expect(await countReplicasAfter(50)).toBe(0);
});
