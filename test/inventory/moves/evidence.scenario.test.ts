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
  ['lxc', 'directory', 'lvmthin'],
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

test.each([0, 24])('an exchange %i hours after a move is detected, and no move clears it', async (hours) => {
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
