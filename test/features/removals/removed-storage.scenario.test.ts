/** The storage `old` is removed while copies are on it, and is then added again. */
import { expect, test } from 'vitest';
import { openScenario } from '../../support/environment/scenario.ts';

const hour = 3_600_000;
const day = 24 * hour;
const advice = expect.stringMatching(/storage old.* again/);
const note = { code: 'PREVIOUS_IMAGE_UNRECOVERABLE', severity: 'INFO', message: advice };
const blocked = { code: 'STORAGE_REMOVED', severity: 'WARNING', message: advice };

/** The original is on `local-lvm` and its replicas are on `old`. Later copies go to `local-lvm`. */
async function openLab(type: 'qemu' | 'lxc') {
  const lab = await openScenario('three-nodes');
  for (const { vmid } of lab.guests()) await lab.delete(vmid);
  // This world's role cannot rename containers.
  await lab.apply({ do: 'set-acl', acl: { path: '/', type: 'user', id: 'hub@pve', role: 'PVEVMAdmin' } });
  const key = type === 'qemu' ? 'scsi0' : 'rootfs';
  const addStorage = () =>
    lab.apply({
      do: 'set-storage',
      storage: {
        id: 'old',
        type: 'lvmthin',
        total: '100G',
        bandwidth: '1000G',
        options: { vgname: 'old', thinpool: 'data' },
      },
    });
  const runAfter = async (ms: number) => {
    lab.clock.skip(ms);
    expect(await lab.run()).toMatchObject({ code: 0 });
  };
  const build = async (size: string) => {
    const disks = [{ key, storage: 'local-lvm', size }];
    if (type === 'qemu') await lab.add(500, 'web', { disks });
    else
      await lab.apply({
        do: 'add-guest',
        guest: { vmid: 500, name: 'web', node: 'pve1', type, template: true, disks },
      });
    await runAfter(hour);
  };
  await addStorage();
  await lab.hub('replicate', 'policy', 'set', 'lab', 'storage.*=old');
  await build('1G');
  await lab.hub('replicate', 'policy', 'set', 'lab', 'storage.*=local-lvm');
  return {
    ...lab,
    addStorage,
    runAfter,
    removeStorage: () => lab.admin('DELETE', '/storage/old'),
    rebuild: async () => {
      lab.clock.skip(day);
      await lab.delete(500);
      await build('2G');
    },
    listOnOld: () => lab.guests().filter(({ config }) => String(config[key]).startsWith('old:')),
  };
}

test('a previous image stays listed with the reason, and can be recovered once its storage is back', async () => {
  const lab = await openLab('qemu');
  await lab.rebuild();
  await lab.removeStorage();
  await lab.runAfter(hour);
  const show = () => lab.hubJson('template', 'show', '500');
  const recover = () => lab.hub('template', 'recover', 'web', '--vmid=501', '--yes', '--json');
  expect(await show()).toMatchObject([{ keptImages: [{ unrecoverableReason: advice }] }]);
  const { stdout } = await lab.hub('template', 'show', '500');
  expect(stdout).toContain('cannot be recovered');
  expect(stdout).not.toContain('template recover');
  expect(await lab.hubJson('status')).toMatchObject([note]);
  expect(await recover()).toMatchObject({ code: 1, stderr: advice });

  await lab.addStorage();
  await lab.runAfter(hour);
  expect(await show()).toMatchObject([{ keptImages: [{ unrecoverableReason: null }] }]);
  expect(await lab.hubJson('status')).toEqual([]);
  expect(await recover()).toMatchObject({ code: 0 });
});

test("a container's replaced replicas fail no run, and go once their storage is back", async () => {
  const lab = await openLab('lxc');
  await lab.removeStorage();
  await lab.runAfter(hour);
  await lab.runAfter(hour);
  expect(lab.listOnOld()).toHaveLength(2);
  expect(JSON.parse((await lab.hub('status', '--json')).stdout)).toMatchObject([blocked, blocked]);

  await lab.addStorage();
  // This run updates the names, but removes nothing on the replicas' nodes.
  expect(await lab.run('--node', 'pve1')).toMatchObject({ code: 0 });
  await lab.runAfter(hour);
  expect(lab.listOnOld()).toEqual([]);
  expect(lab.guests()).toHaveLength(3);
  expect(await lab.hubJson('status')).toEqual([]);
});

test("a container's previous image is a note until its date, and then waits for its storage", async () => {
  const lab = await openLab('lxc');
  await lab.rebuild();
  await lab.removeStorage();
  await lab.runAfter(6 * day);
  expect(await lab.hubJson('status')).toMatchObject([note]);
  const preview = await lab.hubJson('replicate', 'remove', String(lab.listOnOld()[0]?.vmid), '--dry-run');
  expect(preview).toMatchObject({ remove: [], keep: [{ reason: advice }] });
  await lab.runAfter(2 * day);
  expect(JSON.parse((await lab.hub('status', '--json')).stdout)).toMatchObject([blocked]);

  await lab.addStorage();
  await lab.runAfter(hour);
  expect(lab.listOnOld()).toEqual([]);
  expect(await lab.hubJson('status')).toEqual([]);
});

test("an unused volume on it holds a deleted class's container, which later runs remove", async () => {
  const lab = await openLab('lxc');
  await lab.hub('replicate', 'remove', '--all', '--yes');
  await lab.hub('class', 'create', 'Rust', '--cluster', 'lab', '--source', '500', '--students', '1');
  expect(await lab.hub('class', 'deploy', '1')).toMatchObject({ code: 0 });
  const { vmid = 0, node } = lab.guests().find(({ name }) => name === 'Rust-1') ?? {};
  await lab.apply({ do: 'set-guest', vmid, running: false });
  for (const storage of ['old', 'local-lvm'])
    await lab.admin('POST', `/nodes/${node}/lxc/${vmid}/move_volume`, { volume: 'rootfs', storage });
  await lab.removeStorage();
  await lab.hub('class', 'delete', '1', '--yes');
  await lab.runAfter(hour);
  expect(await lab.hubJson('class', 'show', '1')).toMatchObject({
    pendingRemovals: expect.arrayContaining([
      expect.objectContaining({ vmid, reasonCode: 'STORAGE_REMOVED' }),
    ]),
  });

  await lab.addStorage();
  await lab.runAfter(hour);
  expect(await lab.hubJson('class', 'show', '1')).toMatchObject({ state: 'DELETED', pendingRemovals: [] });
});
