/** Removes the copies of a registered base, and retires their node or storage while the class is running. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { openScenario } from '../../support/environment/scenario.ts';
import { moveDisks, removeStorage } from '../../support/storage-maintenance.ts';

const old = 'local-lvm';
const base = 9100;
const nodes = ['pve1', 'pve2', 'pve3'];
const guests = z.array(z.object({ vmid: z.int() }));
const previewSchema = z.object({
  remove: guests,
  warnings: z.array(z.string()),
  remaining: z.array(z.object({ guests, commands: z.array(z.string()) })),
});

/** Has a class of the original 9000, and its base `net` on pve1 with a copy on each other node. */
async function openLab(classFlags = '') {
  const lab = await openScenario('three-nodes');
  const type = async (line: string) => {
    const result = await lab.hub(...line.trim().split(' '));
    expect(result.code, `${line}: ${result.stdout}${result.stderr}`).toBe(0);
    return result.stdout;
  };
  const preview = async (flags: string) =>
    previewSchema.parse(JSON.parse(await type(`replicate remove ${flags} --dry-run --json`)));
  const paste = (command: string) => {
    const words = command.split(' ');
    if (words[0] === 'template-hub')
      return type(`${words.slice(1).join(' ')} ${words[2] === 'remove' ? '--yes' : ''}`);
    const path = `/nodes/${words.at(-1)}/qemu`;
    if (words[1] === 'migrate')
      return lab.admin('POST', `${path}/${words[2]}/migrate`, { target: words[3] ?? '' });
    const [, vmid, disk = '', storage = ''] =
      /^qm disk move (\d+) (\w+) (\S+) --delete 1/.exec(command) ?? [];
    return lab.admin('POST', `${path}/${vmid}/move_disk`, { disk, storage, delete: '1' });
  };
  await lab.run();
  await lab.add(base, 'net');
  await type(`class create Net --source 9000 --students 1 ${classFlags}`);
  await type(`class register-template Net ${base} --source 9000 --replicate`);
  const listCopies = () => lab.guests().filter(({ name }) => name.includes('net-replica'));
  return {
    ...lab,
    type,
    preview,
    listCopies,
    follow: async (flags: string) => {
      for (const { commands } of (await preview(flags)).remaining)
        for (const command of commands) await paste(command);
    },
    /** Grows the base's disk from 2 GiB, which leaves one old copy. */
    resize: async () => {
      await lab.admin('PUT', `/nodes/pve1/qemu/${base}/resize`, { disk: 'scsi0', size: '3G' });
      await lab.run();
      await lab.run();
    },
    listOldCopies: () => listCopies().filter(({ config }) => config['scsi0']?.includes('size=2G')),
    /** Returns the disk that a student gets on a node. */
    readDisk: async (node: string) => {
      const vmid = await lab.resolve('net', node);
      return lab.guests().find((guest) => guest.vmid === vmid)?.config['scsi0'];
    },
  };
}

test('only its VMID removes a copy, which then comes back', async () => {
  const lab = await openLab();
  const copies = lab.listCopies().map(({ vmid }) => vmid);
  for (const flags of ['--all', '--source 9000', `--storage ${old}`])
    expect((await lab.preview(flags)).remove.filter(({ vmid }) => copies.includes(vmid))).toEqual([]);
  const replicas = (await lab.preview('--all')).remove.map(({ vmid }) => vmid);
  expect((await lab.preview(replicas.join(' '))).remaining).toEqual([]);
  expect((await lab.hub('replicate', 'remove', `${base}`, '--yes')).code).toBe(1);

  expect((await lab.preview(`${copies[0]}`)).warnings).toEqual([expect.stringContaining('is made again')]);
  await lab.type(`replicate remove ${copies[0]} --yes`);
  expect(lab.listCopies()).toHaveLength(1);
  await lab.run();
  expect(lab.listCopies()).toHaveLength(2);
});

test("a recovery names a deleted base's copies, and their removal warns of the last one", async () => {
  const lab = await openLab();
  const [first, last] = lab.listCopies().map(({ vmid }) => vmid);
  await lab.delete(base);
  await lab.run();
  for (const name of ['net', `${base}`]) {
    const { stderr } = await lab.hub('template', 'recover', name, '--dry-run');
    for (const vmid of [first, last]) expect(stderr).toContain(`${vmid}`);
  }
  expect((await lab.preview(`${first}`)).warnings).toEqual([]);
  await lab.type(`replicate remove ${first} --yes`);
  expect((await lab.preview(`${last}`)).warnings).toEqual([
    expect.stringContaining('last copies of an image'),
    expect.stringContaining('full clone'),
  ]);
  await lab.type(`replicate remove ${last} --yes`);
  expect(lab.listCopies()).toEqual([]);
});

test('a full clone of an orphan brings a deleted base back, as the recovery advises', async () => {
  const lab = await openLab();
  const orphan = await lab.resolve('net', 'pve2');
  await lab.delete(base);
  await lab.run();
  await lab.admin('POST', `/nodes/pve2/qemu/${orphan}/clone`, { newid: '9101', name: 'net', full: '1' });
  await lab.admin('POST', '/nodes/pve2/qemu/9101/template');
  await lab.type('class register-template Net 9101 --source 9000 --replicate');
  for (const node of nodes) expect(await lab.readDisk(node)).toContain('size=2G');
});

test.each(['', '--node pve1 pve2 pve3'])(
  'a node is retired under a class with the flags "%s"',
  async (flags) => {
    const lab = await openLab(flags);
    await lab.resize();
    const [kept] = lab.listOldCopies();
    await lab.type(`replicate policy set lab nodes.exclude=[${kept?.node}]`);
    await lab.type('replicate remove --excluded --yes');
    expect(lab.listCopies()).toHaveLength(3);
    await lab.follow('--excluded');
    await lab.run();
    expect(lab.guests().filter(({ node }) => node === kept?.node)).toEqual([]);
    expect(lab.listOldCopies()).toMatchObject([{ vmid: kept?.vmid }]);
    for (const node of nodes.filter((other) => other !== kept?.node))
      expect(await lab.readDisk(node)).toContain('size=3G');
  },
);

test.each(['', `--storage ${old}`])(
  'a storage is retired under a class with the flags "%s"',
  async (flags) => {
    const lab = await openLab(flags);
    await lab.apply({
      do: 'set-storage',
      storage: { id: 'new', type: 'lvmthin', options: { vgname: 'new', thinpool: 'data' } },
    });
    await lab.resize();
    await lab.admin('POST', `/nodes/pve2/qemu/${await lab.resolve('net', 'pve2')}/clone`, { newid: '700' });
    const copies = lab.listCopies().map(({ vmid }) => vmid);

    // The steps of the guide.
    await lab.type('replicate policy set lab storage.*=new');
    await moveDisks(lab, { vmid: 700, storage: 'new', deleteSource: true });
    await lab.follow(`--storage ${old}`);
    await lab.type('scan');
    await lab.run();
    await lab.type(`replicate remove --storage ${old} --yes`);
    await lab.run();
    await lab.follow(`--storage ${old}`);
    await lab.type('scan');
    expect(await lab.hubJson('template', 'list', '--storage', old)).toEqual([]);
    expect(JSON.stringify(lab.guests().map(({ config }) => config))).not.toContain(`${old}:`);
    await removeStorage(lab, { storage: old });
    expect(lab.listCopies().map(({ vmid }) => vmid)).toEqual(copies);

    await lab.delete((await lab.resolve('net', 'pve3')) ?? 0);
    await lab.run();
    for (const node of nodes) expect(await lab.readDisk(node)).toMatch(/^new:.*size=3G/);
    expect(lab.listOldCopies()).toHaveLength(1);
  },
);
