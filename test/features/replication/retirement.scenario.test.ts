/** Follows the guide "Retire a template or a node", and the next steps that each removal prints. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { labToEdge, openScenario } from '../../support/environment/scenario.ts';

const guests = z.array(z.object({ vmid: z.int() }));
const previewSchema = z.object({
  remove: guests,
  keep: guests,
  remaining: z.array(z.object({ code: z.string(), guests })),
});

async function openLab(...args: Parameters<typeof openScenario>) {
  const lab = await openScenario(...args);
  for (const { vmid } of lab.guests()) await lab.delete(vmid);
  const type = async (line: string) => {
    const result = await lab.hub(...line.split(' '));
    expect(result.code, `${line}: ${result.stdout}${result.stderr}`).toBe(0);
    return result.stdout;
  };
  const paste = (command: string, node: string) => {
    const [program, verb, vmid, target = ''] = command.split(' ');
    if (program !== 'qm') return type(`${command.replace('template-hub ', '')} --yes`);
    const path = `/nodes/${node}/qemu/${vmid}`;
    return verb === 'migrate'
      ? lab.admin('POST', `${path}/migrate`, { target })
      : lab.admin('DELETE', path, {}, node.startsWith('edge') ? 'edge' : 'lab');
  };
  return {
    ...lab,
    type,
    paste,
    listOn: (node: string) => lab.guests().flatMap((guest) => (guest.node === node ? guest.vmid : [])),
    preview: async (flags: string) =>
      previewSchema.parse(JSON.parse(await type(`replicate remove --cluster lab ${flags} --dry-run --json`))),
    /** Runs a removal, and then every command that it printed. */
    follow: async (flags: string) => {
      let node = '';
      for (const line of (await type(`replicate remove --cluster lab ${flags} --yes`)).split('\n')) {
        node = /Run as root on Proxmox node (\S+):/.exec(line)?.[1] ?? node;
        if (/^ {6}(template-hub|qm) /.test(line)) await paste(line.trim(), node);
      }
    },
  };
}

/** Has `noble` (9101) on pve1 with a class, and `alpine` (9200) on the `node` that holds the previous `noble`. */
async function openBusyLab(storage: 'zfs' | 'local-lvm') {
  const lab = await openLab('three-nodes', {
    change: (cluster) => ({
      ...cluster,
      guests: [],
      storages: cluster.storages.map((item) =>
        item.id === 'local-lvm' && storage === 'zfs'
          ? { ...item, id: storage, type: 'zfspool', options: { pool: 'rpool' } }
          : item,
      ),
    }),
  });
  const disks = [{ key: 'scsi0', storage, size: '1G' }];
  await lab.add(9100, 'noble', { disks });
  await lab.run();
  await lab.type('class create Go --source noble --students 3');
  await lab.type('class deploy Go');
  lab.clock.skip(86_400_000);
  await lab.delete(9100);
  await lab.add(9101, 'noble', { disks });
  await lab.run();
  const node = lab.guests().find(({ name }) => name.startsWith('previous-'))?.node ?? '';
  await lab.add(9200, 'alpine', { disks, node });
  await lab.run();
  return { ...lab, node };
}

const nothing = { remove: [], keep: [], remaining: [] };
const onlyAlpine = ['alpine', 'alpine-replica', 'alpine-replica'];

test('a template with a linked clone, a class and a previous image is retired', async () => {
  const lab = await openBusyLab('zfs');
  const replica = await lab.resolve('noble', 'pve2');
  await lab.admin('POST', `/nodes/pve2/qemu/${replica}/clone`, { newid: '700' });
  expect(await lab.preview('--source noble')).toMatchObject({
    keep: [{ vmid: replica }],
    remaining: [{ code: 'CLASS' }, { code: 'PREVIOUS_IMAGE' }],
  });
  expect(await lab.preview('--source alpine')).toMatchObject({ remaining: [] });
  expect(await lab.preview(`${replica}`)).toMatchObject({ remaining: [] });
  await lab.paste('qm destroy 700', 'pve2');
  await lab.follow('--source noble --exclude-sources');
  await lab.run();
  expect(await lab.preview('--source noble')).toEqual(nothing);
  await lab.paste('qm destroy 9101', 'pve1');
  expect(
    lab
      .guests()
      .map(({ name }) => name)
      .sort(),
  ).toEqual(onlyAlpine);
});

test('a name retires what several deleted originals have left', async () => {
  const lab = await openBusyLab('local-lvm');
  await lab.delete(9101);
  await lab.follow('--source noble --exclude-sources');
  expect(
    lab
      .guests()
      .map(({ name }) => name)
      .sort(),
  ).toEqual(onlyAlpine);
});

test('every guest on an excluded node is listed, and the printed steps empty it for good', async () => {
  const lab = await openBusyLab('zfs');
  await lab.add(9300, 'gone', { disks: [{ key: 'scsi0', storage: 'zfs', size: '1G' }] });
  await lab.run();
  await lab.delete(9300);
  await lab.type(`replicate policy set lab nodes.exclude=[${lab.node}]`);
  const { remove, remaining } = await lab.preview('--excluded');
  expect(remaining.map(({ code }) => code).sort()).toEqual([
    'CLASS',
    'ORIGINAL',
    'OTHER_REPLICA',
    'PREVIOUS_IMAGE',
  ]);
  const listed = [...remove, ...remaining.flatMap((group) => group.guests)];
  expect(new Set(listed.map(({ vmid }) => vmid))).toEqual(new Set(lab.listOn(lab.node)));
  await lab.type('replicate remove --excluded --yes');
  // The steps are also printed when no replica is left to remove.
  await lab.follow('--excluded');
  await lab.run();
  expect(lab.listOn(lab.node)).toEqual([]);
  expect(await lab.preview('--excluded')).toEqual(nothing);
  expect(await lab.resolve('alpine', 'pve1')).toBe(9200);
});

test('a class survives the retirement of a node if its guests are migrated', async () => {
  const lab = await openBusyLab('local-lvm');
  await lab.type(`replicate policy set lab nodes.exclude=[${lab.node}]`);
  const { remaining } = await lab.preview('--excluded');
  for (const { vmid } of remaining.find(({ code }) => code === 'CLASS')?.guests ?? [])
    await lab.paste(`qm migrate ${vmid} pve1`, lab.node);
  await lab.follow('--excluded');
  await lab.type('class deploy Go');
  await lab.run();
  expect(lab.listOn(lab.node)).toEqual([]);
  expect(await lab.hubJson('class', 'show', 'Go')).toMatchObject({ state: 'READY' });
});

test('the printed steps remove what a link has sent', async () => {
  const lab = await openLab('link', { links: [labToEdge] });
  await lab.add(9100, 'noble');
  await lab.run();
  await lab.run();
  expect(await lab.preview('--source noble')).toMatchObject({ remaining: [{ code: 'LINK_COPY' }] });
  await lab.delete(9100);
  await lab.follow('--source noble --exclude-sources');
  await lab.run();
  expect([...lab.guests(), ...lab.guests('edge')].filter(({ name }) => name.includes('noble'))).toEqual([]);
});
