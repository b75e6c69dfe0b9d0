/** Templates that are only partly on shared storage, or on a storage that is gone. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { openScenario } from '../../support/environment/scenario.ts';

type Lab = Awaited<ReturnType<typeof openScenario>>;

const policy = { sharedStorage: 'skip' };
const iso = 'local:iso/installer.iso,media=cdrom';
const problemsSchema = z.array(z.object({ code: z.string(), message: z.string(), severity: z.string() }));

/** Lists the warnings and errors after a scan, which drops the plan's warnings about finished copies. */
async function listProblems(lab: Lab, about = '') {
  await lab.hub('scan');
  const problems = problemsSchema.parse(await lab.hubJson('status'));
  return problems.filter(({ message, severity }) => severity !== 'INFO' && message.includes(about));
}

/** Clones what the lookup returns for a node, and returns the node of that template. Throws if Proxmox refuses. */
async function cloneTo(lab: Lab, name: string, target: string) {
  const vmid = await lab.resolve(name, target);
  const node = lab.guests().find((guest) => guest.vmid === vmid)?.node;
  const newid = String(500 + lab.guests().length);
  await lab.admin('POST', `/nodes/${node}/qemu/${vmid}/clone`, { newid, target });
  return node;
}

test('a template with a local ISO or cloud-init drive can be cloned on every node', async () => {
  const lab = await openScenario('half-shared', { policy });
  await lab.hub('scan');
  expect(await lab.resolve('desktop', 'pve2')).toBeNull();
  expect(await lab.run()).toMatchObject({ code: 0 });
  for (const name of ['desktop', 'cloud'])
    for (const node of ['pve2', 'pve3']) expect(await cloneTo(lab, name, node)).toBe(node);
  expect(await listProblems(lab)).toEqual([]);
});

test('inserting an ISO requires replicas, and ejecting it makes them removable', async () => {
  const lab = await openScenario('half-shared', { policy });
  await lab.set(9000, { ide2: 'none,media=cdrom' });
  await lab.run();
  expect(await cloneTo(lab, 'desktop', 'pve2')).toBe('pve1');

  await lab.set(9000, { ide2: iso });
  await lab.run();
  const replica = await lab.resolve('desktop', 'pve2');
  expect(lab.guests().find(({ vmid }) => vmid === replica)?.node).toBe('pve2');

  await lab.set(9000, { ide2: 'none,media=cdrom' });
  await lab.run();
  expect(await lab.resolve('desktop', 'pve2')).toBe(replica);
  expect(await listProblems(lab)).toEqual([]);
  expect(await lab.hub('replicate', 'remove', '--excluded', '--yes')).toMatchObject({ code: 0 });
  expect(await lab.resolve('desktop', 'pve2')).toBe(9000);
  expect(await cloneTo(lab, 'cloud', 'pve2')).toBe('pve2');
});

test('only the node without the NAS of the ISO gets a replica', async () => {
  const lab = await openScenario('half-shared', { policy });
  await lab.apply({
    do: 'set-storage',
    cluster: 'lab',
    storage: { id: 'nas', type: 'nfs', content: ['iso'], nodes: ['pve1', 'pve2'] },
  });
  await lab.apply({
    do: 'add-volume',
    cluster: 'lab',
    volume: { storage: 'nas', name: 'iso/a.iso', size: '1G', format: 'iso', content: 'iso' },
  });
  await lab.set(9000, { ide2: 'nas:iso/a.iso,media=cdrom' });
  expect(await lab.run()).toMatchObject({ code: 0 });
  expect(await cloneTo(lab, 'desktop', 'pve2')).toBe('pve1');
  expect(await cloneTo(lab, 'desktop', 'pve3')).toBe('pve3');
  expect(await listProblems(lab)).toEqual([]);
});

test('a template on a removed storage is one problem, and is not offered until the storage is back', async () => {
  const lab = await openScenario('broken-templates');
  await lab.add(803, 'cloud', { config: { ide2: 'gone:vm-803-cloudinit,media=cdrom', lock: 'backup' } });
  await lab.set(800, { unused0: 'gone:vm-800-disk-1' });
  await lab.run();
  expect(await lab.resolve('with-iso', 'pve1')).toBe(800);
  for (const name of ['no-storage', 'cloud']) {
    expect(await lab.resolve(name, 'pve1')).toBeNull();
    expect(await listProblems(lab, name)).toMatchObject([{ code: 'DISK_MISSING' }]);
  }

  await lab.apply({ do: 'set-storage', cluster: 'lab', storage: { id: 'old-ssd', type: 'lvmthin' } });
  await lab.apply({
    do: 'add-volume',
    cluster: 'lab',
    volume: { storage: 'old-ssd', node: 'pve1', name: 'base-801-disk-0', size: '4G', format: 'raw' },
  });
  await lab.hub('scan');
  expect(await lab.resolve('no-storage', 'pve1')).toBe(801);
});

test('a storage that the account cannot see does not count as removed', async () => {
  const lab = await openScenario('broken-templates', {
    change: (cluster) => ({
      ...cluster,
      acl: cluster.acl.flatMap((entry) => [
        entry,
        { ...entry, path: '/storage/local-lvm', role: 'NoAccess' },
      ]),
    }),
  });
  await lab.hub('scan');
  expect(await lab.resolve('with-iso', 'pve1')).toBe(800);
});

test('the problem of a locked template names the command that unlocks it', async () => {
  const lab = await openScenario('broken-templates');
  expect(await listProblems(lab, 'qm unlock 802')).toMatchObject([{ code: 'SOURCE_LOCKED' }]);
});

test('a replica serves in place of an original that was moved to a node without its storage', async () => {
  const lab = await openScenario('half-shared', {
    policy: { templates: { include: { names: ['ubuntu'] } }, storage: { '*': 'local-lvm' } },
  });
  await lab.apply({
    do: 'set-storage',
    cluster: 'lab',
    storage: { id: 'tank', type: 'lvmthin', nodes: ['pve1'] },
  });
  await lab.add(300, 'ubuntu', { disks: [{ key: 'scsi0', storage: 'tank', size: '2G' }] });
  await lab.run();
  const replica = await lab.resolve('ubuntu', 'pve2');
  expect(replica).not.toBeNull();

  await lab.apply({ do: 'set-guest', cluster: 'lab', vmid: 300, node: 'pve2' });
  await lab.run();
  expect(await listProblems(lab)).toMatchObject([{ code: 'DISK_MISSING' }]);
  expect(await lab.resolve('ubuntu', 'pve2')).toBe(replica);
  const recovery = `template recover ubuntu --cluster lab --from ${replica}`;
  const commands = [
    expect.stringContaining(
      'sha1sum -c && mv /etc/pve/nodes/pve2/qemu-server/300.conf /root/ # as root on pve2',
    ),
    `template-hub ${recovery}`,
  ];
  expect(await lab.hubJson('status')).toContainEqual(expect.objectContaining({ vmid: 300, commands }));

  await lab.delete(300);
  expect(await lab.hub(...recovery.split(' '), '--yes')).toMatchObject({ code: 0, stderr: '' });
  await lab.run();
  expect(await listProblems(lab)).toEqual([]);
  expect(await lab.resolve('ubuntu', 'pve2')).toBe(300);
});
