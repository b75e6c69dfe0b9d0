import { expect, test } from 'vitest';
import { Secret } from '../../../src/config/secret.ts';
import { listCommands } from '../../../src/domain/remedy-commands.ts';
import { createNamingInputs } from '../../../src/features/families/index.ts';
import { linkRulesSchema } from '../../../src/features/links/index.ts';
import { createNameReconciler } from '../../../src/features/names/index.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import { silentLogger } from '../../support/environment/environment.ts';
import { guardedDestroy, listMutations, withFirstRemedy } from '../status/support/remedies.ts';
import { buildCluster, buildPrivileges, openBuildLab } from './support/build-lab.ts';

async function openLab(options: Parameters<typeof openBuildLab>[0] = {}) {
  const lab = await openBuildLab({ family: { channels: 'tags' }, ...options });
  await lab.settle();
  const { environment } = lab;
  const names = createNameReconciler({
    ...lab.server(),
    inputs: createNamingInputs(lab.server()),
    random: () => 1,
    logger: silentLogger,
  });
  const applyNames = async () => {
    names.trigger();
    await environment.drive(names.settled());
  };
  const replicate = async () => {
    await lab.replicate();
    await applyNames();
  };
  await replicate();
  const change = async (step: Parameters<typeof environment.simulator.control>[0]) => {
    await environment.simulator.control(step);
    await environment.simulator.control({ do: 'broadcast' });
    await replicate();
    // The next scan sees the new names.
    await replicate();
  };
  const problems = () => listProblems(environment.store, environment.clock);
  const alarms = async () => (await problems()).filter(({ severity }) => severity !== 'INFO');
  /** Lists the templates that a tool selects by the name or the tag of `latest`. */
  const selectable = (cluster?: string) =>
    lab
      .state(cluster)
      .guests.filter(({ name, config }) => name === 'linux' || config['tags']?.includes('latest'));
  return {
    ...lab,
    replicate,
    build: async () => {
      const run = await lab.build();
      await applyNames();
      return run;
    },
    change,
    problems,
    alarms,
    selectableOn: (cluster?: string) =>
      selectable(cluster)
        .map(({ node }) => node)
        .sort(),
    holder: (node: string, cluster?: string) =>
      selectable(cluster).find((guest) => guest.node === node)?.vmid ?? 0,
    /** Expects that the only alarm is about a restored guest, and that its last remedy, the deletion, ends it. */
    endRestore: async (vmid: number, cluster = 'lab') => {
      const { node, name } = lab.state(cluster).guests.find((guest) => guest.vmid === vmid) ?? {};
      expect(name?.match(/restored-\d+-/g)).toEqual([`restored-${vmid}-`]);
      const open = await alarms();
      expect(open.map(withFirstRemedy)).toMatchObject([{ code: 'UNVERIFIED', vmid, commands: [] }]);
      const deletion = open.flatMap(({ remedies }) => remedies).slice(-1);
      expect(deletion).toMatchObject([{ deletesLastCopies: true }]);
      expect(listCommands({ remedies: deletion })).toEqual([guardedDestroy(vmid, String(node))]);
      await change({ do: 'remove-guest', cluster, vmid, task: true });
      expect(await alarms()).toEqual([]);
    },
  };
}

type Lab = Awaited<ReturnType<typeof openLab>>;

const losses = {
  deleted: (lab: Lab, vmid: number) => lab.change({ do: 'remove-guest', vmid }),
  damaged: (lab: Lab, vmid: number) =>
    lab.change({ do: 'remove-volume', node: 'pve1', storage: 'local-lvm', name: `base-${vmid}-disk-0` }),
  restored: (lab: Lab, vmid: number) => lab.change({ do: 'restore-guest', vmid }),
};

test.each(['deleted', 'damaged', 'restored'] as const)(
  'replicas serve latest until a %s original is built again',
  async (loss) => {
    const lab = await openLab();
    await lab.publish('second');
    await lab.build();
    const vmid = lab.holder('pve1');

    await losses[loss](lab, vmid);

    expect(await lab.served()).toEqual([undefined, 'second']);
    expect(lab.selectableOn()).toEqual(['pve2']);
    const mutations = (await lab.problems()).flatMap(({ remedies }) => listMutations(remedies[0]));
    expect(new Set(mutations.map(({ mutation }) => mutation))).toEqual(new Set(['buildFamily']));

    expect(await lab.build()).toMatchObject({ outcome: 'SUCCEEDED', stepsTotal: 1 });
    expect(await lab.served()).toEqual(['second', 'second']);
    expect(lab.selectableOn()).toEqual(['pve1', 'pve2']);
    if (loss === 'restored') await lab.endRestore(vmid);
    expect(await lab.alarms()).toEqual([]);
  },
);

test('a retired version stays retired when the build node loses all its disks', async () => {
  const lab = await openLab({ family: { keep: { versions: 3 } } });
  const { store, simulator } = lab.environment;
  for (const [index, image] of ['second', 'third', 'fourth'].entries()) {
    await lab.publish(image, { daysAgo: 3 - index });
    await lab.build();
  }
  const listRetired = () =>
    store.prisma.familyVersion.findMany({
      where: { retiredAt: { not: null } },
      select: { name: true, retiredAt: true },
    });
  const retired = await listRetired();
  expect(retired).not.toEqual([]);

  for (const { vmid, node } of lab.state().guests.filter((guest) => guest.node === 'pve1'))
    await simulator.control({ do: 'remove-volume', node, storage: 'local-lvm', name: `base-${vmid}-disk-0` });
  await lab.replicate();

  expect(await lab.served()).toEqual([undefined, 'fourth']);
  expect(await listRetired()).toEqual(retired);
});

test('the replicas of a restored, promoted original serve both channels, and one can take its place', async () => {
  const lab = await openLab();
  const [vmid, replica] = [lab.holder('pve1'), lab.holder('pve2')];
  await lab
    .families()
    .promote({ family: 'linux', channel: 'stable', version: await lab.newestVersion(), actor: 'anna' });

  await losses.restored(lab, vmid);
  expect(await lab.served()).toEqual([undefined, 'first']);
  await lab.build();
  expect(await lab.served('stable')).toEqual([undefined, 'first']);

  const input = { clusterId: 'lab', vmid: replica, asOriginal: true };
  expect((await lab.alarms()).map(({ remedies }) => listMutations(remedies[0])[0]?.input)).toContainEqual(
    input,
  );
  await lab.drive(lab.server().replicator.adoptTemplate(input));
  await lab.replicate();
  expect(await lab.served('stable')).toEqual(['first', 'first']);
  await lab.endRestore(vmid);
});

test('the second alias of a lost original is reported as missing until a replica takes its place', async () => {
  const lab = await openLab({ family: { aliases: { latest: 'linux', stable: 'linux-stable' } } });
  await lab
    .families()
    .promote({ family: 'linux', channel: 'stable', version: await lab.newestVersion(), actor: 'anna' });
  await lab.replicate();
  await lab.replicate();
  const listNames = () => lab.state().guests.flatMap(({ node, name }) => (node === 'pve1' ? name : []));
  const listMissing = async () => (await lab.alarms()).filter(({ code }) => code === 'ALIAS_MISSING');
  const original = await lab.environment.store.prisma.template.findFirstOrThrow({
    where: { isReplica: false },
  });
  expect(listNames().sort()).toEqual(['linux', 'linux-stable']);

  await losses.restored(lab, original.vmid);
  expect(await listMissing()).toMatchObject([{ nodes: ['pve1'] }]);
  await losses.deleted(lab, original.vmid);
  expect(listNames()).toHaveLength(1);
  expect(await listMissing()).toMatchObject([{ nodes: ['pve1'] }]);

  const input = { clusterId: 'lab', vmid: lab.holder('pve2'), asOriginal: true };
  await lab.drive(lab.server().replicator.adoptTemplate(input));
  await lab.replicate();
  await lab.replicate();
  expect(listNames().sort()).toEqual(['linux', 'linux-stable']);
  expect(await listMissing()).toEqual([]);
});

test.each([
  { node: 'pve2', as: undefined },
  { node: 'pve2', as: 777 },
  { node: 'pve1', as: 777 },
])(
  'a backup that is restored on $node (new VMID: $as) loses its alias and channel tag',
  async ({ node, as }) => {
    const lab = await openLab();
    const vmid = lab.holder(node);

    await lab.change({ do: 'restore-guest', vmid, as });

    expect(lab.selectableOn()).toEqual(['pve1', 'pve2']);
    expect(await lab.served()).toEqual(['first', 'first']);
    await lab.endRestore(as ?? vmid);
  },
);

test('a restored original without copies is built again, and can be adopted', async () => {
  const lab = await openLab({ clusters: [buildCluster({ nodes: [{ name: 'pve1' }] })] });
  const input = { clusterId: 'lab', vmid: lab.holder('pve1'), asOriginal: true };
  await losses.restored(lab, input.vmid);
  await lab.build();
  expect((await lab.alarms()).map(withFirstRemedy)).toMatchObject([{ mutations: [{ input }] }]);

  await lab.drive(lab.server().replicator.adoptTemplate(input));
  await lab.replicate();

  expect(lab.selectableOn()).toEqual(['pve1']);
  expect(await lab.alarms()).toEqual([]);
});

test('a restored link copy loses its alias and is transferred again', async () => {
  const [secret, fingerprint] = ['11111111-2222-4333-8444-555555555555', Array(32).fill('AB').join(':')];
  const edge = buildCluster({
    id: 'edge',
    name: 'edge',
    nodes: [
      { name: 'edge1', ip: '127.0.1.11', fingerprint },
      { name: 'edge2', ip: '127.0.1.12' },
    ],
    roles: [{ id: 'Builder', privileges: [...buildPrivileges, 'Sys.Incoming'] }],
    tokens: [{ user: 'hub@pve', id: 'link', secret, privsep: false }],
  });
  const access = {
    token: new Secret(`hub@pve!link=${secret}`),
    fingerprint,
    endpoints: [{ host: '127.0.1.11', port: 8006 }],
  };
  const links = [{ from: 'lab', to: 'edge', ...access, ...linkRulesSchema.parse({}) }];
  const lab = await openLab({ clusters: [buildCluster(), edge], links });
  const vmid = lab.holder('edge1', 'edge');

  await lab.change({ do: 'restore-guest', cluster: 'edge', vmid });
  // This lab moves names only between runs, so removing the replaced replica takes another run.
  await lab.replicate();

  expect(lab.selectableOn('edge')).toEqual(['edge1', 'edge2']);
  expect(await lab.served('latest', 'edge')).toEqual(['first', 'first']);
  await lab.endRestore(vmid, 'edge');
});

test('a cloud image keeps its versioned name when its notes are overwritten', async () => {
  const lab = await openLab();
  const readNames = () =>
    lab.environment.store.prisma.template.findMany({
      select: { vmid: true, name: true, assignedName: true },
      orderBy: { vmid: 'asc' },
    });
  await lab.build();
  const before = await readNames();
  expect(before[0]?.assignedName).toBe('linux');
  for (const { vmid } of before)
    await lab.change({ do: 'set-guest', vmid, config: { description: 'Host: a' } });
  expect(await readNames()).toEqual(before);
});
