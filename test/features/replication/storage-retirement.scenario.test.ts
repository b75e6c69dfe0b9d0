/** Empties the storage `local-lvm` with `replicate remove --storage` and the commands that it prints. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { openScenario } from '../../support/environment/scenario.ts';
import { moveDisks } from '../../support/storage-maintenance.ts';

const old = 'local-lvm';
const guests = z.array(z.object({ vmid: z.int() }));
const previewSchema = z.object({
  remove: guests,
  warnings: z.array(z.string()),
  remaining: z.array(z.object({ code: z.string(), guests, commands: z.array(z.string()) })),
});

async function openLab() {
  const lab = await openScenario('three-nodes');
  await lab.apply({
    do: 'set-storage',
    storage: { id: 'new', type: 'lvmthin', options: { vgname: 'new', thinpool: 'data' } },
  });
  const type = async (line: string) => {
    const result = await lab.hub(...line.split(' '));
    expect(result.code, `${line}: ${result.stdout}${result.stderr}`).toBe(0);
    return result.stdout;
  };
  const preview = async () =>
    previewSchema.parse(JSON.parse(await type(`replicate remove --storage ${old} --dry-run --json`)));
  const paste = (command: string) => {
    const [, verb, vmid, drive = '', storage = '', node] =
      /^(qm disk move|pct move-volume|qm set) (\d+) (?:--delete )?(\w+)(?: (\S+) --delete 1)? # as root on (\w+)$/.exec(
        command,
      ) ?? [];
    if (verb === 'qm set') return lab.admin('PUT', `/nodes/${node}/qemu/${vmid}/config`, { delete: drive });
    return verb === 'qm disk move'
      ? lab.admin('POST', `/nodes/${node}/qemu/${vmid}/move_disk`, { disk: drive, storage, delete: '1' })
      : lab.admin('POST', `/nodes/${node}/lxc/${vmid}/move_volume`, { volume: drive, storage, delete: '1' });
  };
  return {
    ...lab,
    type,
    preview,
    listOnOld: () =>
      lab.guests().flatMap(({ vmid, config }) => (JSON.stringify(config).includes(`${old}:`) ? vmid : [])),
    pasteAll: async () => {
      for (const command of (await preview()).remaining.flatMap(({ commands }) => commands))
        await paste(command);
    },
  };
}

test('the replicas on a storage are made again where the policy says, which ends the note', async () => {
  const lab = await openLab();
  await lab.run();
  expect((await lab.preview()).warnings).toEqual([
    expect.stringContaining('pve1 and pve2 will lack'),
    expect.stringContaining('same storage'),
  ]);
  await lab.type('replicate policy set lab storage.*=new');
  expect((await lab.preview()).warnings).toHaveLength(1);
  await lab.run();
  expect(await lab.type('status --json')).toContain(`2 replicas are on storage ${old}`);
  await lab.type(`replicate remove --storage ${old} --yes`);
  await lab.run();
  expect(await lab.type('status --json')).not.toContain('REPLICAS_ON_OTHER_STORAGE');
  expect(await lab.hubJson('template', 'list', '--storage', old)).toMatchObject([{ vmid: 9000 }]);
  expect(await lab.hubJson('template', 'list', '--storage', 'new')).toHaveLength(2);
  for (const line of ['template list', 'replicate remove'])
    expect((await lab.hub(...line.split(' '), '--storage', 'local-lmv')).stderr).toContain(old);
});

test('the printed commands move every drive of what stays, except a guest with snapshots', async () => {
  const lab = await openLab();
  const toDisks = (...keys: string[]) => keys.map((key) => ({ key, storage: old, size: '1G' }));
  await lab.run();
  lab.clock.skip(86_400_000);
  await lab.delete(9000);
  await lab.add(9001, 'debian-1.0.0', { node: 'pve3', disks: toDisks('virtio0', 'sata1') });
  await lab.admin('PUT', '/nodes/pve3/qemu/9001/config', { ide2: `${old}:cloudinit` });
  await lab.apply({
    do: 'add-guest',
    guest: {
      vmid: 9100,
      name: 'alpine',
      node: 'pve1',
      type: 'lxc',
      template: true,
      disks: toDisks('rootfs'),
    },
  });
  await lab.run();
  await lab.type('class create Go --source 9001 --students 2');
  await lab.type('class deploy Go');
  const student = lab.guests().find(({ template }) => !template)?.vmid ?? 0;
  await lab.apply({ do: 'snapshot-guest', vmid: student, name: 'before' });
  await lab.type('replicate policy set lab storage.*=new');
  const { remove, remaining } = await lab.preview();
  expect([...new Set(remaining.map(({ code }) => code))]).toEqual(['ORIGINAL', 'CLASS', 'PREVIOUS_IMAGE']);
  const listed = [...remove, ...remaining.flatMap((group) => group.guests)];
  expect(new Set(listed.map(({ vmid }) => vmid))).toEqual(new Set(lab.listOnOld()));
  await lab.type(`replicate remove --storage ${old} --yes`);
  await lab.pasteAll();
  expect(lab.listOnOld()).toEqual([student]);
});

test('a replica that has left only an unused volume stays, and loses that volume', async () => {
  const lab = await openLab();
  await lab.run();
  const vmid = (await lab.resolve('debian-1.0.0', 'pve1')) ?? 0;
  await moveDisks(lab, { vmid, storage: 'new' });
  await lab.type(`replicate remove --storage ${old} --yes`);
  expect(lab.listOnOld()).toContain(vmid);
  await lab.pasteAll();
  expect(lab.listOnOld()).toEqual([]);
});
