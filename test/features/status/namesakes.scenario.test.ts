/** Follows the warnings about templates that have a good image's name, but must not replace it. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';
import { guardedDestroy, remedySchema } from './support/remedies.ts';

type Kind = 'qemu' | 'lxc';

const commands = z.object({ commands: z.array(z.string()) });
const problemSchema = commands.extend({
  code: z.string(),
  severity: z.string(),
  remedies: z.array(remedySchema),
});

async function openLab(options: Parameters<typeof openScenario>[1] = {}, world = 'one-template') {
  const lab = await openScenario(world, options);
  for (const { vmid } of lab.guests()) await lab.delete(vmid);
  let containers = 10;
  let images = 1;
  const make = (kind: Kind, vmid: number, name: string, node = 'pve1') => {
    const disks = [
      {
        key: kind === 'qemu' ? 'scsi0' : 'rootfs',
        storage: 'local-lvm',
        size: '1G',
        image: `image-${images++}`,
      },
    ];
    if (kind === 'qemu') return lab.add(vmid, name, { node, disks });
    const config = { net0: `name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:${containers++}` };
    const guest = { vmid, name, node, type: kind, template: true, disks, config };
    return lab.apply({ do: 'add-guest', cluster: 'lab', guest });
  };
  const settle = async () => {
    for (let pass = 0; pass < 2; pass++) {
      await lab.advance(20_000);
      await lab.run();
    }
  };
  const listWarnings = async () =>
    z
      .array(problemSchema)
      .parse(JSON.parse((await lab.hub('status', '--json')).stdout))
      .filter(({ severity }) => severity !== 'INFO');
  return {
    ...lab,
    make,
    readImage: (vmid: number | null, cluster = 'lab') =>
      z.string().parse(
        lab.simulator
          .state()
          .clusters.find(({ id }) => id === cluster)
          ?.volumes.find((volume) => volume.vmid === vmid)?.image,
      ),
    settle,
    listWarnings,
    findWarning: async (code: string) => (await listWarnings()).find((item) => item.code === code),
    /** Finds the remedy of a warning that uses a subcommand, such as `template recover`. */
    findRemedy: async (code: string, subcommand: string) =>
      (await listWarnings())
        .find((item) => item.code === code)
        ?.remedies.find((remedy) => remedy.commands.join().includes(subcommand)),
    listVmids: (cluster = 'lab') => lab.guests(cluster).map(({ vmid }) => vmid),
    restore: async (kind: Kind, vmid: number, name: string, node = 'pve1') => {
      await make(kind, vmid, name, node);
      if (kind === 'qemu') await lab.set(vmid, { meta: 'creation-qemu=9.0.2,ctime=1700000000' });
      await lab.logRestore(vmid, node);
      await settle();
    },
    follow: async (remedy: z.output<typeof commands> | undefined) => {
      expect(remedy?.commands.length).toBeGreaterThan(0);
      for (const command of remedy?.commands ?? []) {
        const words = command.split(' ').slice(1);
        const destroyed = / destroy (\d+)/.exec(command)?.[1];
        if (destroyed) await lab.delete(Number(destroyed));
        else expect(await lab.hub(...words, '--yes')).toMatchObject({ code: 0, stderr: '' });
      }
      await settle();
    },
  };
}

describe.each([500, 501])('after original 500 is lost, and %i takes its name', (vmid) => {
  test.each(['qemu', 'lxc'] as const)('recovering a kept %s copy undoes a restore', async (kind) => {
    const lab = await openLab({ policy: { namePattern: '<name>' } }, 'three-nodes');
    // The world's role cannot rename containers.
    await lab.admin('PUT', '/access/acl', { path: '/', users: 'hub@pve', roles: 'PVEVMAdmin' });
    await lab.add(400, 'earlier');
    await lab.hub('scan');
    await lab.delete(400);
    await lab.make(kind, 500, 'web');
    await lab.settle();
    const copies = [await lab.resolve('web', 'pve2'), await lab.resolve('web', 'pve3')];
    const good = lab.readImage(500);
    await lab.delete(500);
    await lab.restore(kind, vmid, 'web');

    // Either answer loses an image, so neither is preferred.
    expect(await lab.findWarning('MAY_BE_NEWER')).toMatchObject({ commands: [] });
    expect(await lab.findRemedy('MAY_BE_NEWER', 'removal approve')).toMatchObject({
      deletesLastCopies: true,
      commands: [`template-hub removal approve ${copies.join(' ')} --cluster lab`],
    });
    await lab.follow(await lab.findRemedy('MAY_BE_NEWER', 'template recover'));

    expect(await lab.resolve('web', 'pve1')).toBe(500);
    for (const node of ['pve1', 'pve2', 'pve3'])
      expect(lab.readImage(await lab.resolve('web', node))).toBe(good);
    // Under another VMID, the backup still has the name that the replicas have.
    const warnings = (await lab.listWarnings()).map(({ code }) => code);
    expect(warnings).toEqual(vmid === 500 ? [] : ['SAME_NAME_OLDER']);
  });

  test('a link follows the recovered original', async () => {
    const lab = await openLab(
      {
        links: [labToEdge],
        change: (cluster) => ({
          ...cluster,
          nodes: cluster.nodes.flatMap((node) =>
            node.name === 'pve1'
              ? [node, { ...node, name: 'pve2', ip: '10.0.0.12', host: '127.0.0.12' }]
              : node,
          ),
        }),
      },
      'link',
    );
    await lab.make('qemu', 500, 'web');
    await lab.settle();
    const good = lab.readImage(500);
    await lab.delete(500);
    await lab.restore('qemu', vmid, 'web');

    await lab.follow(await lab.findRemedy('MAY_BE_NEWER', 'template recover'));

    for (const node of ['edge1', 'edge2'])
      expect(lab.readImage(await lab.resolve('web', node), 'edge')).toBe(good);
    expect(await lab.listWarnings()).toEqual([]);
  });

  test("a link's target keeps the last copies, but is not offered adoption", async () => {
    const lab = await openLab({ links: [labToEdge] }, 'link');
    await lab.add(500, 'web');
    await lab.settle();
    const copies = [await lab.resolve('web', 'edge1'), await lab.resolve('web', 'edge2')];
    await lab.delete(500);
    await lab.restore('qemu', vmid, 'web');

    expect((await lab.findWarning('MAY_BE_NEWER'))?.remedies).toMatchObject([
      { commands: [] },
      { commands: [expect.stringContaining('removal approve')] },
    ]);
    expect(lab.listVmids('edge')).toEqual(expect.arrayContaining(copies));
  });

  test('under orphans: remove, deleting an empty template is offered only once the original is back', async () => {
    const lab = await openLab({ policy: { orphans: 'remove' } });
    await lab.add(500, 'web');
    await lab.settle();
    await lab.delete(500);
    await lab.add(vmid, 'web', { disks: [] });
    await lab.settle();

    expect(await lab.findWarning('DISK_MISSING')).toMatchObject({ commands: [] });
    expect(await lab.findRemedy('DISK_MISSING', 'destroy')).toBeUndefined();
    await lab.advance(2 * 3_600_000);
    const warning = await lab.findWarning('ORIGINAL_MISSING');
    expect(warning?.remedies.slice(1).flatMap((remedy) => remedy.commands)).toEqual([]);
    await lab.follow(warning);
    expect((await lab.findWarning('DISK_MISSING'))?.commands[0]).toContain(`qm destroy ${vmid}`);
    await lab.delete(vmid);
    await lab.settle();

    // The original is recovered, and the copy stays as a previous image.
    expect(lab.guests()).toHaveLength(3);
    expect(await lab.listWarnings()).toEqual([]);
  });

  test('a family that dates a restored container by its discovery asks for approval', async () => {
    const family = familyOf('web', { version: { from: 'CREATED' }, keep: { versions: 1 } });
    const lab = await openLab({ families: [family] });
    await lab.make('lxc', 500, 'web-base');
    await lab.settle();
    const copy = await lab.resolve('web', 'pve2');
    await lab.delete(500);
    await lab.restore('lxc', vmid, 'web-base');

    expect(lab.listVmids()).toContain(copy);
    await lab.follow(await lab.findRemedy('MAY_BE_NEWER', 'removal approve'));
    // The copy stays as the previous image, and then goes without another approval.
    expect(lab.listVmids()).toContain(copy);
    lab.clock.skip(8 * 86_400_000);
    await lab.run();
    expect(lab.listVmids()).not.toContain(copy);
  });
});

test('no command destroys a detached disk', async () => {
  const lab = await openLab();
  await lab.add(500, 'web');
  await lab.settle();
  await lab.admin('PUT', '/nodes/pve1/qemu/500/config', { delete: 'scsi0' });
  await lab.settle();

  expect(await lab.findWarning('DISK_MISSING')).toMatchObject({ commands: [] });
  expect(await lab.findRemedy('DISK_MISSING', 'destroy')).toBeUndefined();
});

test.each([
  { name: 'web-1', families: [] },
  { name: 'web', families: [familyOf('web')] },
])('the lookup of $name prefers a replica to the backup beside it', async ({ name, families }) => {
  const lab = await openLab({ families });
  await lab.add(500, 'web-1');
  await lab.settle();
  const copy = await lab.resolve(name, 'pve2');
  await lab.restore('qemu', 400, 'web-1', 'pve2');

  expect(await lab.resolve(name, 'pve2')).toBe(copy);
  expect(await lab.findRemedy('SAME_NAME_NOT_NEWER', 'destroy')).toMatchObject({
    commands: [guardedDestroy(400, 'pve2')],
  });
});

describe.each(['empty', 'container', 'excluded'] as const)('in a family, an %s template', (fault) => {
  async function openFamily() {
    const lab = await openLab({
      families: [familyOf('web', { keep: { versions: 1 } })],
      policy: { templates: { exclude: { tags: ['building'] } } },
    });
    await lab.add(500, 'web-1');
    await lab.settle();
    const addFaulty = async (vmid: number, name: string) => {
      if (fault === 'container') await lab.make('lxc', vmid, name);
      else await lab.add(vmid, name, fault === 'empty' ? { disks: [] } : { config: { tags: 'building' } });
      await lab.settle();
    };
    return { lab, addFaulty, copy: await lab.resolve('web', 'pve2') };
  }

  test.each([0, 1])('retires nothing if the VMID grows by %i each night', async (step) => {
    const { lab, addFaulty, copy } = await openFamily();
    for (const night of [1, 2]) {
      await lab.delete(500 + (night - 1) * step);
      await addFaulty(500 + night * step, `web-${night + 1}`);
    }

    expect(lab.guests().find(({ vmid }) => vmid === copy)?.name).toBe('web-1-replica');
    expect(await lab.resolve('web', 'pve1')).toBeNull();
  });

  test('does not take the version of a good original', async () => {
    const { lab, addFaulty, copy } = await openFamily();
    await addFaulty(501, 'web-1');

    expect(await lab.resolve('web', 'pve2')).toBe(copy);
  });
});

describe('the last copy stays', () => {
  const disk = (key: string) => ({ key, storage: 'local-lvm', size: '1G' });

  describe('if a container is restored with the same MAC address', () => {
    async function openContainer() {
      const lab = await openLab({ policy: { namePattern: '<name>' } });
      const fault = {
        kind: 'refuse',
        status: 403,
        reason: 'Permission check failed',
        path: '/nodes/pve1/tasks(\\?|$)',
      } as const;
      const config = { net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:01' };
      const guest = { vmid: 500, name: 'web', node: 'pve1', type: 'lxc' as const, template: true, config };
      const add = () =>
        lab.apply({ do: 'add-guest', cluster: 'lab', guest: { ...guest, disks: [disk('rootfs')] } });
      await add();
      await lab.settle();
      /** Returns the VMID of the copy that the new container makes outdated. */
      const replace = async (by: 'backup' | 'rebuild', { isReadable = true } = {}) => {
        const copy = await lab.resolve('web', 'pve2');
        await lab.delete(500);
        await add();
        if (by === 'backup') await lab.logRestore(500, 'pve1');
        if (!isReadable) {
          await lab.control({ do: 'fault-on', fault });
          await lab.hub('scan');
          await lab.control({ do: 'fault-off' });
        }
        await lab.settle();
        return copy;
      };
      return { lab, replace };
    }

    test.each([true, false])('and the history is readable at once: %s', async (isReadable) => {
      const { lab, replace } = await openContainer();
      const copy = await replace('backup', { isReadable });

      expect(lab.listVmids()).toContain(copy);
      expect(await lab.findWarning('MAY_BE_NEWER')).toMatchObject({ severity: 'WARNING' });
    });

    test('twice', async () => {
      const { lab, replace } = await openContainer();
      const copies = [await replace('backup'), await replace('backup')];

      expect(lab.listVmids()).toEqual(expect.arrayContaining(copies));
    });

    test('after it was adopted', async () => {
      const { lab } = await openContainer();
      const vmid = (await lab.resolve('web', 'pve2')) ?? 0;
      await lab.delete(500);
      await lab.settle();
      expect(await lab.hub('template', 'adopt', String(vmid), '--as-original')).toMatchObject({
        code: 0,
        stderr: '',
      });
      await lab.settle();
      const copy = await lab.resolve('web', 'pve1');
      const { net0 = '', description = '' } = lab.guests().find((guest) => guest.vmid === vmid)?.config ?? {};
      const guest = {
        vmid,
        name: 'web',
        node: 'pve2',
        type: 'lxc' as const,
        template: true,
        config: { net0, description },
      };
      await lab.delete(vmid);
      await lab.apply({ do: 'add-guest', cluster: 'lab', guest: { ...guest, disks: [disk('rootfs')] } });
      await lab.logRestore(vmid, 'pve2');
      await lab.settle();

      expect(lab.listVmids()).toContain(copy);
    });

    test('but not once the history shows a rebuild', async () => {
      const { lab, replace } = await openContainer();
      const copy = await replace('rebuild', { isReadable: false });
      // The copy stays as the previous image, and then goes without approval.
      lab.clock.skip(8 * 86_400_000);
      await lab.run();

      expect(lab.listVmids()).not.toContain(copy);
      expect(await lab.listWarnings()).toEqual([]);
    });
  });

  test('if a backup is migrated before a scan, and then deleted under orphans: remove', async () => {
    const lab = await openLab({ policy: { orphans: 'remove' } });
    // The world's role cannot rename containers.
    await lab.admin('PUT', '/access/acl', { path: '/', users: 'hub@pve', roles: 'PVEVMAdmin' });
    await lab.make('lxc', 500, 'web');
    await lab.settle();
    const copy = await lab.resolve('web', 'pve2');
    await lab.delete(500);
    await lab.advance(20_000);
    await lab.make('lxc', 500, 'web', 'pve2');
    await lab.logRestore(500, 'pve2');
    await lab.apply({ do: 'move-guest', cluster: 'lab', vmid: 500, node: 'pve1' });
    await lab.settle();
    expect(lab.listVmids()).toContain(copy);

    await lab.delete(500);
    await lab.settle();
    // The deleted backup leaves a previous image. Only that expires.
    expect(lab.guests().filter(({ vmid }) => vmid !== copy)).toMatchObject([{ name: 'previous-101-web' }]);
    lab.clock.skip(8 * 86_400_000);
    await lab.run();
    expect(lab.listVmids()).toEqual([copy]);
  });

  test('if a rebuild has only one of two disks', async () => {
    const lab = await openLab();
    await lab.add(500, 'web', { disks: [disk('scsi0'), disk('scsi1')] });
    await lab.settle();
    await lab.delete(500);
    await lab.add(500, 'web', { disks: [disk('scsi1')] });
    await lab.settle();

    expect(await lab.listWarnings()).toMatchObject([{ code: 'MAY_BE_NEWER' }]);
  });

  test.each([{ keep: { versions: 2 } }, {}])(
    'if the next version is empty under orphans: remove, with %j',
    async (rules) => {
      const families = [familyOf('web', rules)];
      const lab = await openLab({ families, policy: { orphans: 'remove' } });
      await lab.add(500, 'web-1');
      await lab.settle();
      const copy = await lab.resolve('web', 'pve2');
      await lab.delete(500);
      await lab.add(501, 'web-2', { disks: [] });
      await lab.settle();

      expect(lab.listVmids()).toContain(copy);
    },
  );
});
