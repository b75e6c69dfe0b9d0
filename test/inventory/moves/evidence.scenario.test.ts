import { assert, expect, onTestFinished, test } from 'vitest';
import { createTemplateCache } from '../../../src/inventory/scan/cache.ts';
import { observeCluster } from '../../../src/inventory/scan/scanner.ts';
import { storages, type StorageKind } from '../../campaigns/fault/sweep/world.ts';
import { buildClassWorld, clusterId } from '../../features/classes/support/class-world.ts';
import { openAfterBadBuild } from '../../features/replication/support/recovery-lab.ts';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { labToEdge, openScenario } from '../../support/environment/scenario.ts';
import { moveDisks, removeStorage } from '../../support/storage-maintenance.ts';

async function open(options?: Parameters<typeof openAfterBadBuild>[0], target: StorageKind = 'directory') {
  const lab = await openAfterBadBuild(options, { disks: 2 });
  await lab.apply({ do: 'set-storage', cluster: 'lab', storage: { id: 'new', ...storages[target] } });
  await lab.advance(20_000);
  return { ...lab, replica: (await lab.resolve('noble', 'pve2')) ?? 0 };
}

test.each([
  ['qemu', 'lvmthin', 'directory'],
  ['qemu', 'directory', 'zfs'],
  ['lxc', 'directory', 'lvmthin'],
  ['lxc', 'lvmthin', 'zfs'],
] as const)('%s copies stay in service on their way from %s to %s and back', async (type, from, to) => {
  const lab = await open({ type, storage: from }, to);
  // The first move leaves its source behind, so the second one gives the volumes other numbers.
  for (const storage of ['new', 'data']) {
    for (const vmid of [lab.replica, lab.kept])
      await moveDisks(lab, { vmid, storage, deleteSource: storage === 'data' });
    await lab.run();
    expect(await lab.resolve('noble', 'pve2')).toBe(lab.replica);
    expect(await lab.listProblems()).toEqual([]);
  }
  await lab.destroy();
  await lab.recover(...lab.from);
  await lab.expectSettled('good');
});

test('a replica stays in service while its second disk is being moved', async () => {
  const lab = await open();
  const { replica: vmid } = lab;
  const before = lab.guests().map((guest) => guest.vmid);
  const expectInService = async (storage: string) => {
    expect(await lab.run()).toMatchObject({ code: 0 });
    expect(await lab.resolve('noble', 'pve2')).toBe(vmid);
    expect(await lab.listProblems()).toEqual([]);
    expect(lab.guests().map((guest) => guest.vmid)).toEqual(before);
    expect(await lab.hubJson('template', 'list', '--storage', storage, `--vmid=${vmid}`)).toHaveLength(1);
  };
  await lab.apply({ do: 'set-storage', storage: { id: 'slow', ...storages.zfs, bandwidth: 100_000 } });
  await moveDisks(lab, { vmid, storage: 'new', disks: ['scsi1'], deleteSource: true });
  const move = { vmid, disk: 'scsi0', storage: 'slow', deleteSource: true };
  const { upid = '' } = await lab.control({ do: 'start-disk-move', ...move });
  await expectInService('data');
  expect(await lab.hubJson('template', 'list', '--storage', 'new')).toEqual([]);

  await lab.apply({ do: 'wait-task', upid });
  await expectInService('slow');
});

test('a move without evidence counts as a replaced disk, and status offers to adopt the copy', async () => {
  const lab = await open();
  const { replica: vmid } = lab;
  await moveDisks(lab, { vmid, storage: 'new', deleteSource: true });
  const time = Math.floor(lab.clock.now() / 1000);
  const task = { node: 'pve2', type: 'qmconfig', id: String(vmid), startTime: time, endTime: time };
  await lab.apply({ do: 'add-task', task: { ...task, exitStatus: 'OK' } });
  await lab.hub('scan');
  expect(await lab.resolve('noble', 'pve2')).toBeNull();
  const adopt = `template adopt ${vmid} --cluster lab`;
  const offered = (await lab.listProblems()).flatMap(({ remedies }) => remedies);
  expect(offered.map(({ commands }) => commands)).toContainEqual([`template-hub ${adopt}`]);

  expect(await lab.hub(...adopt.split(' '), '--yes')).toMatchObject({ code: 0, stderr: '' });
  await lab.run();
  expect(await lab.resolve('noble', 'pve2')).toBe(vmid);
  expect(await lab.listProblems()).toEqual([]);
});

/** Moves the replica and the previous image, and then edits both with a task, as the web interface does. */
async function openAfterEdit(change: Record<string, string>) {
  const lab = await open();
  const copies = [lab.replica, lab.kept];
  for (const { vmid, node } of lab.guests().filter((guest) => copies.includes(guest.vmid))) {
    await moveDisks(lab, { vmid, storage: 'new' });
    await lab.admin('POST', `/nodes/${node}/qemu/${vmid}/config`, { ...change, background_delay: '5' });
  }
  return lab;
}

test('removing the unused disk after a move loses neither a replica nor the undo', async () => {
  const lab = await openAfterEdit({ delete: 'unused0' });
  await lab.apply({ do: 'fault-on', fault: { kind: 'refuse', status: 403, reason: 'Denied', path: '/log' } });
  await lab.hub('scan');
  expect(await lab.hubJson('template', 'list', '--storage', 'new')).toEqual([]);
  await lab.apply({ do: 'fault-off' });
  await lab.run();
  expect(await lab.resolve('noble', 'pve2')).toBe(lab.replica);
  expect(await lab.listProblems()).toEqual([]);
  await lab.destroy();
  await lab.recover(...lab.from);
  await lab.expectSettled('good');
});

test('a task that does more than remove an unused disk voids the evidence of a move', async () => {
  const lab = await openAfterEdit({ delete: 'unused0', revert: 'cores' });
  await lab.hub('scan');
  expect(await lab.resolve('noble', 'pve2')).toBeNull();
});

test('any other configuration task prevents the recovery of a moved image', async () => {
  const lab = await openAfterEdit({ delete: 'unused0' });
  await lab.run();
  const { node } = lab.guests().find(({ vmid }) => vmid === lab.kept) ?? {};
  await lab.admin('POST', `/nodes/${node}/qemu/${lab.kept}/config`, { delete: 'unused1,scsi9' });
  const result = await lab.hub('template', 'recover', 'noble', '--vmid=777', '--yes', ...lab.from);
  expect(result).toMatchObject({ code: 1, stderr: expect.stringContaining('task') });
});

/** Opens a server with one replica on `thin`. */
async function openServer() {
  const lab = await createTestEnvironment({
    world: buildClassWorld({ storage: 'thin', nodes: 2 }),
    policy: {},
  });
  onTestFinished(() => lab.close());
  const server = lab.boot();
  await lab.settle(server);
  const { simulator } = lab;
  const control = (step: Parameters<typeof simulator.control>[0]) => lab.drive(simulator.control(step));
  const simulation = { simulator, control };
  const read = () => lab.store.prisma.template.findFirstOrThrow({ where: { isReplica: true } });
  const { vmid } = await read();
  const cache = createTemplateCache();
  return {
    ...simulation,
    vmid,
    /** Reads the replica as a periodic scan would. */
    observe: async () => {
      const client = server.clients.get(clusterId);
      assert(client);
      const scan = observeCluster({ client, clusterId, cache, known: [], clock: server.clock });
      await lab.drive(scan);
      return (await scan).templates.find((template) => template.vmid === vmid)?.details;
    },
    skip: (ms: number) => lab.clock.skip(ms),
    move: (storage: string) => moveDisks(simulation, { vmid, storage, deleteSource: true }),
    scan: async () => {
      await lab.drive(server.replicator.scan(clusterId));
      return read();
    },
  };
}

test.each([0, 24])('an exchange %i hours after a move is detected, and nothing clears it', async (hours) => {
  const { vmid, move, scan, skip, control, simulator } = await openServer();
  await move('data');
  expect(await scan()).toMatchObject({ integrity: 'VERIFIED', storageNames: 'data' });
  skip(hours * 3_600_000);
  const name = `base-${vmid}-disk-0`;
  const drive =
    simulator.state().clusters[0]?.guests.find((guest) => guest.vmid === vmid)?.config['scsi0'] ?? '';
  const size = /size=(\w+)/.exec(drive)?.[1] ?? '';
  await control({ do: 'add-volume', volume: { storage: 'thin', node: 'pve2', name, format: 'raw', size } });
  await control({ do: 'set-guest', vmid, config: { scsi0: drive.replace(/^[^,]+/, `thin:${name}`) } });
  expect(await scan()).toMatchObject({ integrityCode: 'DISK_REPLACED' });
  await move('data');
  expect(await scan()).toMatchObject({ integrityCode: 'DISK_REPLACED', storageNames: 'data' });

  const addAgain = await removeStorage({ simulator, control }, { storage: 'data' });
  await control({ do: 'broadcast' });
  expect(await scan()).toMatchObject({ integrity: 'DISK_MISSING' });
  await addAgain();
  await control({ do: 'broadcast' });
  expect(await scan()).toMatchObject({ integrity: 'MODIFIED', integrityCode: 'DISK_REPLACED' });
});

test('a move is judged once its history can be read', async () => {
  const { vmid, move, scan, skip, control } = await openServer();
  await move('data');
  await control({
    do: 'fault-on',
    fault: { kind: 'refuse', status: 403, reason: 'Denied', path: '/pve2/tasks' },
  });
  skip(2 * 3_600_000);
  expect(await scan()).toMatchObject({ vmid, integrity: 'VERIFIED', state: 'PRESENT', storageNames: 'thin' });
  await control({ do: 'fault-off' });
  expect(await scan()).toMatchObject({ vmid, integrity: 'VERIFIED', storageNames: 'data' });
});

test('a storage can be removed before a scan has seen the move', async () => {
  const lab = await openServer();
  await lab.move('data');
  await lab.observe();
  await lab.move('thin');
  await removeStorage(lab, { storage: 'data' });
  expect(await lab.observe()).toMatchObject({ missingDisks: [] });
});

test('a renumbered link copy keeps its replica, and can be copied again', async () => {
  const lab = await openScenario('link', { links: [labToEdge] });
  const cluster = 'edge';
  await lab.run();
  await lab.apply({ do: 'set-storage', cluster, storage: { id: 'new', ...storages.lvmthin } });
  const list = () => lab.guests(cluster).map(({ vmid, config }) => ({ vmid, name: config['name'] }));
  const before = list();
  const [copy, replica] = before;
  for (const storage of ['new', 'local-lvm'])
    await moveDisks(lab, { cluster, vmid: copy?.vmid ?? 0, storage });
  expect(await lab.run()).toMatchObject({ code: 0 });
  expect(list()).toEqual(before);
  await lab.delete(replica?.vmid ?? 0, cluster);
  expect(await lab.run()).toMatchObject({ code: 0 });
  expect(list()).toMatchObject([copy, { name: replica?.name }]);
});
