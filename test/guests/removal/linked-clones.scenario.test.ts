import { expect, onTestFinished, test } from 'vitest';
import { inspectVmid } from '../../../src/guests/inspection.ts';
import {
  dependsOnTemplate,
  findClonesOfOriginal,
  findLinkedClones,
} from '../../../src/guests/removal/linked-clones.ts';
import { formatMarker } from '../../../src/inventory/lineage/marker.ts';
import { cloneGuest } from '../../../src/proxmox/endpoints/guest-tasks.ts';
import { cloneLinked, linkedVmid } from '../../features/replication/support/clone-linked.ts';
import { buildGuestConfig } from '../../features/replication/support/inspections.ts';
import { buildWorld, clusterId, machine } from '../../features/replication/support/small-world.ts';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { moveDisks } from '../../support/storage-maintenance.ts';

const marker = {
  kind: 'replica',
  vmid: 100,
  source: 9000,
  generation: '0123456789abcdef',
  token: 't',
} as const;
const description = formatMarker(marker);
const earlier = formatMarker({ ...marker, token: 'earlier' });
const meta = 'creation-qemu=9.0.2,ctime=1720000000';

test.each([
  [
    'a linked clone on file storage',
    { scsi0: 'nas:100/base-100-disk-0.qcow2/300/vm-300-disk-0.qcow2' },
    true,
  ],
  ['a linked clone on ZFS', { scsi0: 'tank:base-100-disk-0/vm-300-disk-0' }, true],
  [
    'a linked clone with other notes',
    { scsi0: 'tank:base-100-disk-0/vm-300-disk-0', description: earlier },
    true,
  ],
  ['a clone of the old volume', { scsi0: 'old:base-100-disk-0/vm-300-disk-0', description }, true],
  [
    'a clone of an earlier guest',
    { scsi0: 'old:base-100-disk-0/vm-300-disk-0', description: earlier },
    false,
  ],
  ['a clone of another base', { scsi0: 'nas:1000/base-1000-disk-0.qcow2/300/vm-300-disk-0.qcow2' }, false],
  ['a full clone that kept the notes', { scsi0: 'tank:vm-300-disk-0', description, meta }, false],
  ['a guest with the marker on an opaque storage', { scsi0: 'opaque:vm-300-disk-0', description }, true],
  ['a guest with the creation time on an opaque storage', { scsi0: 'opaque:vm-300-disk-0', meta }, true],
  ['an unrelated guest on an opaque storage', { scsi0: 'opaque:vm-300-disk-0' }, false],
  [
    'a successor template on an opaque storage',
    { scsi0: 'opaque:base-300-disk-0', description, meta, template: '1' },
    false,
  ],
])('dependsOnTemplate judges %s', (_, options, expected) => {
  const template = {
    vmid: 100,
    config: buildGuestConfig({ scsi0: 'tank:base-100-disk-0', description }),
    opaqueStorages: ['opaque'],
    createdAt: 1_720_000_000,
  };
  const config = {
    ...buildGuestConfig(options),
    createdAt: 'meta' in options ? template.createdAt : undefined,
  };
  expect(dependsOnTemplate(config, template)).toBe(expected);
});

test('an offline node prevents the search for linked clones only on shared storage', async () => {
  const world = buildWorld({ storage: 'data', foreign: [machine(200, 'pve3')] });
  const [cluster] = world.clusters;
  const onThinPool = {
    node: 'pve1',
    config: { meta },
    disks: [{ key: 'scsi0', storage: 'thin', size: '1G' }],
  };
  cluster?.storages?.push({ id: 'thin', type: 'lvmthin' });
  cluster?.guests?.push({ ...onThinPool, vmid: 9100, template: true }, { ...onThinPool, vmid: 201 });
  const environment = await createTestEnvironment({ world });
  onTestFinished(() => environment.close());
  const server = environment.boot();
  await cloneLinked(environment, server, 9000);
  const fault = { kind: 'node-off', node: 'pve3' } as const;
  await environment.simulator.control({ do: 'fault-on', cluster: clusterId, fault });

  for (const find of [findLinkedClones, findClonesOfOriginal]) {
    const search = async (vmid: number) => {
      const client = server.clients.get(clusterId);
      const guest = client && (await inspectVmid(client, vmid));
      return client && guest?.state === 'present' && find({ client }, guest);
    };
    expect(await environment.drive(search(9000))).toEqual([linkedVmid]);
    expect(await environment.drive(search(9100))).toEqual([]);
    await expect(environment.drive(search(9500))).rejects.toMatchObject({ code: 'NODE_UNREACHABLE' });
  }
});

test.each([
  ['qemu', 'lvmthin', 'scsi0'],
  ['lxc', 'lvmthin', 'rootfs'],
  ['qemu', 'btrfs', 'scsi0'],
  ['lxc', 'btrfs', 'rootfs'],
] as const)(
  'a linked clone does not keep a %s template on %s from being removed',
  async (type, storageType, key) => {
    const world = buildWorld({ storage: 'data' });
    const [cluster] = world.clusters;
    const disks = [{ key, storage: 'thin', size: '1G' }];
    cluster?.storages?.push({ id: 'thin', type: storageType, content: ['images', 'rootdir'] });
    cluster?.guests?.push({ vmid: 9100, type, node: 'pve1', template: true, disks });
    const environment = await createTestEnvironment({ world });
    onTestFinished(() => environment.close());
    const server = environment.boot();
    await cloneLinked(environment, server, 9100);

    const client = server.clients.get(clusterId);
    const guest = client && (await environment.drive(inspectVmid(client, 9100)));
    if (!client || guest?.state !== 'present') throw new Error('no template');
    expect(await environment.drive(inspectVmid(client, linkedVmid))).toMatchObject({ state: 'present' });
    for (const find of [findLinkedClones, findClonesOfOriginal])
      expect(await environment.drive(find({ client }, guest))).toEqual([]);
  },
);

test('a clone keeps a template on btrfs that also has a qcow2 disk', async () => {
  const world = buildWorld({ storage: 'data' });
  const disk = { key: 'scsi0', storage: 'tree', size: '1G' };
  const vm = {
    node: 'pve1',
    config: { meta },
    disks: [disk, { ...disk, key: 'scsi1', format: 'qcow2' as const }],
  };
  world.clusters[0]?.storages?.push({ id: 'tree', type: 'btrfs' });
  world.clusters[0]?.guests?.push({ ...vm, vmid: 9100, template: true }, { ...vm, vmid: 201 });
  const environment = await createTestEnvironment({ world });
  onTestFinished(() => environment.close());
  const client = environment.boot().clients.get(clusterId);
  const guest = client && (await environment.drive(inspectVmid(client, 9100)));
  if (!client || guest?.state !== 'present') throw new Error('no template');
  expect(await environment.drive(findClonesOfOriginal({ client }, guest))).toEqual([201]);
});

test.each([true, false])(
  'a linked clone on another node keeps a template that has left shared storage (delete: %s)',
  async (deleteSource) => {
    const environment = await createTestEnvironment({ world: buildWorld({ storage: 'data' }) });
    onTestFinished(() => environment.close());
    const { simulator, drive } = environment;
    const client = environment.boot().clients.get(clusterId);
    if (!client) throw new Error('no client');
    const template = { kind: 'qemu', node: 'pve1', vmid: 9500 } as const;
    await drive(cloneGuest(client, template, { newid: linkedVmid, full: false, target: 'pve2' }));
    await drive(simulator.control({ do: 'wait-all-tasks' }));
    await moveDisks(
      { simulator, control: (step) => drive(simulator.control(step)) },
      { vmid: template.vmid, storage: 'data', deleteSource },
    );

    const guest = await drive(inspectVmid(client, template.vmid));
    if (guest?.state !== 'present') throw new Error('no template');
    for (const find of [findLinkedClones, findClonesOfOriginal])
      expect(await drive(find({ client }, guest))).toEqual([linkedVmid]);
  },
);
