/** Tests that a server with default settings notices a rebuild that leaves the configuration as it was. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { cloneGuest } from '../../../src/proxmox/endpoints/guest-tasks.ts';
import { minute, nodes, openFollowedCluster, second } from '../../app/support/followed-cluster.ts';
import { buildTemplate, original, token } from '../../campaigns/fault/sweep/world.ts';
import { otherIdentity } from '../../support/environment/request-watch.ts';
import {
  addTasks,
  buildContainer,
  fixedAddress,
  forgetStamps,
  hour,
  listClonedDisks,
  listImages,
  rebuild,
  registerBase,
  restart,
  vmid,
} from './support.ts';

type Options = NonNullable<Parameters<typeof openFollowedCluster>[0]>;

/** Opens a cluster on ZFS, whose nodes assign no `uid`. */
const open = (options: Options = {}) =>
  openFollowedCluster({ storage: 'zfs', version: '9.2.11', template: buildContainer('old'), ...options });

const everywhere = (image: string | undefined) => nodes.map(() => image);

describe('a container that is rebuilt between two polls reaches every node', () => {
  test.each([
    ['8.4.21', 'a fixed MAC address', fixedAddress],
    ['9.2.11', 'no network', {}],
    ['9.3.1', 'a fixed MAC address', fixedAddress],
  ])('on Proxmox VE %s, with %s', async (version, _, config) => {
    const cluster = await open({ version, template: buildContainer('old', config) });
    for (const image of ['new', 'newer']) {
      await rebuild(cluster, buildContainer(image, config));
      await cluster.wait(4 * minute);
      expect([await listImages(cluster), await cluster.readWarnings()]).toEqual([everywhere(image), []]);
    }
  });

  test('if other tasks have pushed it out of the short list', async () => {
    const cluster = await open({ storage: 'lvmthin' });
    await rebuild(cluster, buildContainer('new'));
    await cluster.wait(second);
    await addTasks(cluster, { count: 40 });
    await cluster.wait(4 * minute);
    expect(await listImages(cluster)).toEqual(everywhere('new'));
  });

  test.each([false, true])('if it was built on another node (migrated back: %s)', async (returns) => {
    const cluster = await open();
    await rebuild(cluster, { ...buildContainer('new'), node: 'pve2' });
    if (returns) await cluster.change({ do: 'move-guest', vmid, node: 'pve1' });
    await cluster.wait(4 * minute);
    expect(await listImages(cluster)).toEqual(everywhere('new'));
  });

  test('by its uid alone, if the tasks cannot be read', async () => {
    const cluster = await open({ version: '9.3.1' });
    await cluster.change({ do: 'set-guest', vmid, config: { description: 'Gains a uid' } });
    await cluster.wait(minute);
    const fault = { kind: 'refuse', status: 403, reason: 'Forbidden', path: '/tasks$' } as const;
    await cluster.change({ do: 'fault-on', fault });
    await rebuild(cluster, buildContainer('new'));
    await cluster.wait(minute);
    expect(await listImages(cluster)).toEqual(['new', undefined, undefined]);
  });

  test.each([false, true])('if the server was stopped (for an upgrade: %s)', async (isUpgrade) => {
    const cluster = await open();
    await cluster.wait(10 * minute);
    await restart(cluster, async () => {
      if (isUpgrade) await forgetStamps(cluster);
      await rebuild(cluster, buildContainer('new'));
    });
    await cluster.wait(4 * minute);
    expect(await listImages(cluster)).toEqual(everywhere('new'));
  });

  test("and a link's target", async () => {
    const cluster = await open({ link: { from: 'lab', to: 'edge', token } });
    await rebuild(cluster, buildContainer('new'));
    await cluster.wait(6 * minute);
    expect([await listImages(cluster, undefined, ['edge1']), await cluster.readWarnings()]).toEqual([
      ['new'],
      [],
    ]);
  });

  test('if it is the base of a class', async () => {
    const cluster = await open();
    const buildBase = (image: string) => ({
      ...buildContainer(image, { net0: fixedAddress.net0.replace(':01', ':02') }),
      vmid: 9100,
      name: 'base',
    });
    await cluster.change({ do: 'add-guest', guest: buildBase('old') }, { do: 'broadcast' });
    await registerBase(cluster, 9100);
    await cluster.change(
      { do: 'remove-guest', vmid: 9100, task: true },
      { do: 'add-guest', guest: buildBase('new') },
    );
    await cluster.wait(4 * minute);
    expect(await listImages(cluster, 'vmid: 9100')).toEqual(everywhere('new'));
  });
});

describe('in a family', () => {
  const version = { pattern: 'web-(?<version>.+)' };
  const families = [{ name: 'web', originals: { names: ['web-*'] }, version }];
  const build = (image: string, name = 'web-1') => ({ ...buildContainer(image), name });
  const first = { family: 'web', version: '1' };

  test('the new content does not inherit a promotion', async () => {
    const cluster = await open({ families, template: build('old') });
    expect(
      await cluster.installation.mutate('promoteVersion', { ...first, channel: 'stable' }),
    ).toBeUndefined();
    await rebuild(cluster, build('new'));
    await cluster.wait(4 * minute);
    expect(await listImages(cluster, 'name: "web", channel: "stable"')).toEqual([undefined, 'old', 'old']);
  });

  test("the old content keeps its promotion in a link's target", async () => {
    const link = { from: 'lab', to: 'edge', token };
    const cluster = await open({ families, template: build('old'), link, edgeNodes: ['edge2'] });
    const listStable = () => listImages(cluster, 'name: "web", channel: "stable"', ['edge1', 'edge2']);
    await cluster.installation.mutate('promoteVersion', { ...first, channel: 'stable' });
    expect(await listStable()).toEqual(['old', 'old']);
    await rebuild(cluster, build('new'));
    // The target is scanned before the next transfer replaces its link copy.
    for (const clusterId of ['lab', 'edge'])
      expect(await cluster.installation.mutate('scanCluster', { clusterId })).toBeUndefined();
    await cluster.wait(6 * minute);
    expect(await listStable()).toEqual(['old', 'old']);
  });

  test.each([vmid, 9001])('the new content under VMID %d does not inherit a revocation', async (newid) => {
    const cluster = await open({ families, template: build('old') });
    expect(await cluster.installation.mutate('revokeVersion', { ...first, reason: 'Bad' })).toBeUndefined();
    await cluster.wait(minute);
    await rebuild(cluster, { ...build('new', 'web-2'), vmid: newid });
    await cluster.wait(4 * minute);
    expect(await listImages(cluster, 'name: "web"')).toEqual(everywhere('new'));
  });

  test('a VM that is edited and converted again loses the revocation of its old content', async () => {
    const cluster = await open({ families, template: buildTemplate({ vmid, name: 'web-1' }) });
    await cluster.installation.mutate('revokeVersion', { ...first, reason: 'Bad' });
    await cluster.wait(minute);
    await cluster.change(
      { do: 'set-guest', vmid, config: { template: null, name: 'web-2' } },
      { do: 'write-data', vmid, image: 'new' },
      { do: 'set-guest', vmid, config: { template: '1' } },
    );
    await addTasks(cluster, { type: 'qmtemplate', id: vmid });
    await cluster.wait(4 * minute);
    expect(await listClonedDisks(cluster, 'name: "web"')).toEqual(everywhere('new 64'));
  });

  test('a restored backup stays revoked', async () => {
    const cluster = await open({ families, template: build('old') });
    await cluster.installation.mutate('revokeVersion', { ...first, reason: 'Bad' });
    await cluster.change(
      { do: 'remove-guest', vmid, task: true },
      { do: 'add-guest', guest: build('old', 'web-2'), restored: true },
    );
    await cluster.wait(4 * minute);
    expect(await listImages(cluster, `vmid: ${vmid}`)).toEqual(everywhere(undefined));
  });
});

test.each([
  ['qemu', '9.2.11'],
  ['lxc', '9.2.11'],
  ['lxc', '9.3.1'],
] as const)('everyday events cause no copy and no message (%s on %s)', async (kind, version) => {
  const cluster = await open({ version, ...(kind === 'qemu' && { template: undefined }) });
  // The templates of a world have no tasks.
  const machine = buildTemplate(original);
  await rebuild(
    cluster,
    kind === 'lxc' ? buildContainer('old') : { ...machine, config: { ...machine.config, ...otherIdentity } },
  );
  await cluster.wait(4 * minute);
  const { client, installation } = cluster;
  const clone = (newid: number, full: boolean) =>
    installation.waitFor(cloneGuest(client, { kind, node: 'pve1', vmid }, { newid, full }));
  const events: Record<string, () => Promise<unknown>> = {
    'a full clone': () => clone(500, true),
    'a linked clone': () => clone(501, false),
    'its deletion': () => cluster.change({ do: 'remove-guest', vmid: 501, task: true }),
    'a backup': () => cluster.change({ do: 'start-backup', node: 'pve1', msPerGuest: second }),
    'a restart': () => restart(cluster),
    'an upgrade from a database without stamps': () => restart(cluster, () => forgetStamps(cluster)),
    'an upgrade of the nodes': () => cluster.change({ do: 'upgrade', version: '9.3.1' }),
    'edited notes, with which a guest gains a uid': () =>
      cluster.change({ do: 'set-guest', vmid, config: { description: 'Edited' } }),
    'a migration away and back': () =>
      cluster.change({ do: 'move-guest', vmid, node: 'pve4' }, { do: 'move-guest', vmid, node: 'pve1' }),
    'tasks that push the conversion out of the history': () => addTasks(cluster, { count: 1600 }),
  };
  const readChanges = async () => {
    const shape = z.object({ nodes: z.array(z.object({ kind: z.string() })) });
    const changes = await cluster.query('{ result: templateChanges(first: 100) { nodes { kind } } }', shape);
    return [changes.nodes, cluster.listTemplates(original.name).map((guest) => guest.vmid)];
  };
  const before = await readChanges();
  for (const [name, cause] of Object.entries(events)) {
    await cause();
    await cluster.wait(minute);
    await installation.mutate('scanCluster', { clusterId: 'lab' });
    expect([name, await readChanges(), await cluster.readWarnings()]).toEqual([name, before, []]);
  }
  await cluster.wait(hour + 10 * minute);
  expect(await readChanges()).toEqual(before);
});
