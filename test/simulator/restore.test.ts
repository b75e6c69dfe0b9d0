import { expect, test } from 'vitest';
import { Lab } from './support.ts';

const identity = { smbios1: 'uuid=0b0c7a52-6f0e-4c53-9d55-0d6c1c1f2a01', meta: 'ctime=1700000000' };
const vmgenid = '5d1f0c1e-2b7a-4a0c-8a57-3f6f4f0a9b02';

test.each([100, 777])(
  'a backup that is restored as %i keeps its identity, except for vmgenid',
  async (as) => {
    const lab = new Lab();
    await lab.control({ do: 'set-guest', vmid: 100, config: { ...identity, vmgenid } });
    await lab.control({ do: 'restore-guest', vmid: 100, as });
    const config = lab.guest(as)?.config;
    expect(config).toMatchObject({ ...identity, vmgenid: expect.not.stringContaining(vmgenid) });
    expect(config?.['scsi0']).toContain(`vm-${as}-disk-0`);
    expect(lab.simulator.state().clusters[0]?.tasks).toMatchObject([{ type: 'qmrestore', id: String(as) }]);
  },
);

const container = { vmid: 300, node: 'pve1', type: 'lxc', template: true } as const;
const disks = [{ key: 'rootfs', storage: 'local', size: '1G' }];

test('a container that is restored in place gets a new volume', async () => {
  const lab = new Lab();
  await lab.control({ do: 'add-guest', guest: { ...container, disks } });
  await lab.control({ do: 'restore-guest', vmid: 300 });
  expect(lab.guest(300)?.config['rootfs']).toContain('base-300-disk-1');
  expect(lab.volumes().filter((name) => name.includes('-300-'))).toEqual([expect.stringContaining('disk-1')]);
});

test.each([
  [false, ['vztemplate', 'vzcreate']],
  [true, ['vzrestore']],
])('a template that is added with restored: %s has the tasks %j', async (restored, types) => {
  const lab = new Lab();
  await lab.control({ do: 'add-guest', guest: { ...container, disks }, restored });
  expect(lab.simulator.state().clusters[0]?.tasks.map(({ type }) => type)).toEqual(types);
});

test.each([
  [1000, 1],
  [1500, 0],
])('after %i further tasks, a node lists %i restores', async (count, expected) => {
  const lab = new Lab();
  await lab.control({ do: 'restore-guest', vmid: 100 });
  const task = { node: 'pve1', type: 'vncproxy', id: '200', startTime: 1, endTime: 1, exitStatus: 'OK' };
  for (let index = 0; index < count; index += 1) await lab.control({ do: 'add-task', task });
  expect((await lab.call('GET', '/nodes/pve1/tasks?vmid=100')).data).toHaveLength(expected);
});
