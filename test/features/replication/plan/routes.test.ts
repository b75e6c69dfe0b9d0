import { describe, expect, it } from 'vitest';
import type { ReplicationPolicyInput } from '../../../../src/features/placements/policy/policy.ts';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import type { ObservedStorage, ObservedTemplate } from '../../../../src/inventory/observation.ts';
import { input, node, observe, storage, template } from './support/observed.ts';

/** Plans the copy of a template from pve1 to pve2. */
function plan(storages: ObservedStorage[], source: ObservedTemplate, policy: ReplicationPolicyInput = {}) {
  const observation = observe({ nodes: [node('pve1'), node('pve2')], storages, templates: [source] });
  const planned = planReplication(input(observation, { policy }));
  return { step: planned.steps[0], reason: planned.placements[1]?.reason };
}

function source(config: Record<string, string>, kind: 'qemu' | 'lxc' = 'qemu'): ObservedTemplate {
  return template({ vmid: 100, node: 'pve1', kind, config });
}

const san = (nodeName: string, overrides: Partial<ObservedStorage> = {}) =>
  storage(`${nodeName}/san`, { type: 'nfs', shared: true, ...overrides });
const thin = (nodeName: string) => storage(`${nodeName}/thin`, { type: 'lvmthin' });
const zfs = (nodeName: string) => storage(`${nodeName}/tank`, { type: 'zfspool' });
const lvm = (nodeName: string) => storage(`${nodeName}/vg`, { type: 'lvm' });
const local = (nodeName: string) => storage(`${nodeName}/local`);

const onSan = { scsi0: 'san:100/base-100-disk-0.qcow2,size=10G' };
const onLocal = { scsi0: 'local:100/base-100-disk-0.qcow2,size=10G' };
const onThin = { scsi0: 'thin:base-100-disk-0,size=10G' };
const onZfs = { scsi0: 'tank:base-100-disk-0,size=10G' };

describe('a template on shared storage', () => {
  it('is cloned directly to the target node', () => {
    const { step } = plan(
      [san('pve1'), san('pve2')],
      source({ ...onSan, ide2: 'san:100/vm-100-cloudinit.qcow2,media=cdrom' }),
    );
    expect(step).toMatchObject({ method: 'SHARED_TARGET', clone: { target: 'pve2' }, migrate: undefined });
    expect(step?.storages).toEqual(['san']);
  });

  it('is cloned to the shared storage that the policy specifies', () => {
    const fast = ['pve1', 'pve2'].map((nodeName) =>
      storage(`${nodeName}/fast`, { type: 'rbd', shared: true }),
    );
    const { step } = plan([san('pve1'), san('pve2'), ...fast], source(onSan), { storage: { pve2: 'fast' } });
    expect(step).toMatchObject({
      method: 'SHARED_TARGET',
      clone: { target: 'pve2', storage: 'fast' },
      targetStorage: 'fast',
    });
  });

  it('is copied to another storage if the target node cannot access the shared storage', () => {
    const { step } = plan([san('pve1'), local('pve1'), local('pve2')], source(onSan));
    expect(step).toMatchObject({
      method: 'CONVERTING_CLONE',
      clone: { storage: 'local' },
      migrate: { target: 'pve2' },
    });
  });

  it('is cloned and migrated if it has a local ISO mounted', () => {
    const config = { ...onSan, ide2: 'local:iso/debian.iso,media=cdrom' };
    const { step } = plan([san('pve1'), san('pve2'), local('pve1'), local('pve2')], source(config));
    expect(step).toMatchObject({
      method: 'LOCAL_MIGRATE',
      clone: {},
      migrate: { target: 'pve2' },
      prepare: { detach: ['ide2'] },
    });
  });

  it('requires a migration if the target storage is local', () => {
    const { step } = plan([san('pve1'), san('pve2'), local('pve1'), thin('pve2')], source(onSan), {
      storage: { pve2: 'thin' },
    });
    expect(step).toMatchObject({
      method: 'CONVERTING_CLONE',
      clone: { storage: 'local', format: 'raw' },
      migrate: { target: 'pve2', targetStorage: 'thin' },
      targetStorage: 'thin',
    });
  });
});

describe('a template on local storage', () => {
  it('is migrated to the storage with the same ID on the target node', () => {
    const { step } = plan([local('pve1'), local('pve2')], source(onLocal));
    expect(step).toMatchObject({
      method: 'LOCAL_MIGRATE',
      clone: {},
      migrate: { target: 'pve2' },
      targetStorage: undefined,
    });
  });

  it('is copied even if the size of a disk is unknown', () => {
    const config = { scsi0: 'local:100/base-100-disk-0.qcow2' };
    expect(plan([local('pve1'), local('pve2')], source(config)).step).toMatchObject({
      method: 'LOCAL_MIGRATE',
    });
  });

  it('is migrated with the "targetstorage" option if the storage types are compatible', () => {
    const { step } = plan([thin('pve1'), local('pve2')], source(onThin));
    expect(step).toMatchObject({
      method: 'LOCAL_MIGRATE_STORAGE',
      clone: {},
      migrate: { target: 'pve2', targetStorage: 'local' },
    });
  });

  it('has its disks converted on the source node if the source and target storage types are incompatible', () => {
    const { step } = plan([local('pve1'), thin('pve1'), thin('pve2')], source(onLocal));
    expect(step).toMatchObject({
      method: 'CONVERTING_CLONE',
      clone: { storage: 'thin', format: undefined },
      migrate: { target: 'pve2', targetStorage: undefined },
      storages: ['pve1/local', 'pve1/thin', 'pve2/thin'],
    });
  });

  it('has its disks converted to raw format if the source node has only file-based storage', () => {
    const { step } = plan([local('pve1'), thin('pve2')], source(onLocal));
    expect(step).toMatchObject({
      method: 'CONVERTING_CLONE',
      clone: { storage: 'local', format: 'raw' },
      migrate: { targetStorage: 'thin' },
    });
  });

  it('is cloned from ZFS to another storage first if the target storage is not ZFS', () => {
    const { step } = plan([zfs('pve1'), thin('pve1'), local('pve2')], source(onZfs));
    expect(step).toMatchObject({
      method: 'CONVERTING_CLONE',
      clone: { storage: 'thin' },
      migrate: { targetStorage: 'local' },
    });
  });

  it('is cloned to shared storage if the target node has no local storage', () => {
    const { step } = plan([local('pve1'), san('pve1'), san('pve2')], source(onLocal));
    expect(step).toMatchObject({
      method: 'CONVERTING_CLONE',
      clone: { storage: 'san' },
      migrate: { target: 'pve2', targetStorage: undefined },
    });
  });

  it('is cloned to another storage if its current storage no longer accepts disk images', () => {
    const bare = (nodeName: string) => storage(`${nodeName}/local`, { content: ['iso', 'snippets'] });
    const storages = [bare('pve1'), bare('pve2'), thin('pve1'), thin('pve2')];
    const { step } = plan(storages, source(onLocal));
    expect(step).toMatchObject({ method: 'CONVERTING_CLONE', clone: { storage: 'thin' }, migrate: {} });
    const { reason } = plan([bare('pve1'), thin('pve2')], source(onLocal));
    expect(reason?.code).toBe('FORMAT_NOT_CONVERTIBLE');
  });

  it('is migrated without conversion if possible', () => {
    const storages = [
      thin('pve1'),
      zfs('pve1'),
      storage('pve2/tank', { type: 'zfspool', available: 2 ** 50 }),
      local('pve2'),
    ];
    expect(plan(storages, source(onThin)).step).toMatchObject({
      method: 'LOCAL_MIGRATE_STORAGE',
      targetStorage: 'local',
    });
  });
});

describe('disks on several storages', () => {
  const config = { ...onLocal, scsi1: 'thin:base-100-disk-1,size=1G' };
  const here = [local('pve1'), thin('pve1')];

  it('are copied to the storages that have the same IDs on the target node', () => {
    const { step } = plan([...here, local('pve2'), thin('pve2')], source(config));
    expect(step).toMatchObject({ method: 'LOCAL_MIGRATE', clone: {}, migrate: { target: 'pve2' } });
    expect(step?.storages.toSorted()).toEqual(['pve1/local', 'pve1/thin', 'pve2/local', 'pve2/thin']);
  });

  it('are consolidated on one storage if any source storage is missing on the target node', () => {
    expect(plan([...here, thin('pve2')], source(config)).step).toMatchObject({
      method: 'CONVERTING_CLONE',
      clone: { storage: 'thin', format: undefined },
    });
    const storages = [...here, storage('pve2/other', { type: 'lvmthin' })];
    const roomy = storages.map((item) => (item.name === 'local' ? { ...item, available: 2 ** 50 } : item));
    expect(plan(roomy, source(config)).step).toMatchObject({
      method: 'CONVERTING_CLONE',
      clone: { storage: 'local', format: 'raw' },
      migrate: { targetStorage: 'other' },
    });
  });

  it('are cloned to another storage if one storage no longer accepts images', () => {
    const bare = storage('pve1/local', { content: ['iso'] });
    const { step } = plan([bare, thin('pve1'), local('pve2'), thin('pve2')], source(config));
    expect(step).toMatchObject({ method: 'CONVERTING_CLONE', clone: { storage: 'thin' } });
  });

  it('require a migration if any disk is local', () => {
    const mixed = source({ ...onSan, scsi1: 'thin:base-100-disk-1,size=1G' });
    const { step } = plan([san('pve1'), san('pve2'), thin('pve1'), thin('pve2')], mixed);
    expect(step).toMatchObject({ method: 'LOCAL_MIGRATE', clone: {}, migrate: { target: 'pve2' } });
  });
});

describe('the route planner', () => {
  it.each<
    [
      string,
      string,
      { storages: ObservedStorage[]; config: Record<string, string>; policy?: ReplicationPolicyInput },
    ]
  >([
    [
      'NO_STORAGE',
      'no target storage accepts disk images',
      { storages: [local('pve1'), storage('pve2/local', { content: ['iso'] })], config: onLocal },
    ],
    [
      'NO_STORAGE',
      'the target’s only storage is down',
      { storages: [local('pve1'), storage('pve2/local', { active: false })], config: onLocal },
    ],
    [
      'FORMAT_NOT_CONVERTIBLE',
      'the source has only ZFS and the target only file storage',
      { storages: [zfs('pve1'), local('pve2')], config: onZfs },
    ],
    [
      'STORAGE_CANNOT_HOLD_BASES',
      'both nodes have only thick LVM',
      { storages: [lvm('pve1'), lvm('pve2')], config: { scsi0: 'vg:vm-100-disk-0,size=1G' } },
    ],
    [
      'STORAGE_CANNOT_HOLD_BASES',
      'the target has only thick LVM with a different ID',
      { storages: [local('pve1'), lvm('pve2')], config: onLocal },
    ],
    [
      'STORAGE_UNAVAILABLE',
      'the policy’s storage is missing',
      { storages: [local('pve1'), local('pve2')], config: onLocal, policy: { storage: { '*': 'nowhere' } } },
    ],
    [
      'STORAGE_UNAVAILABLE',
      'the source storage is not visible',
      { storages: [local('pve2')], config: onLocal },
    ],
    [
      'SOURCE_USES_HOST_DEVICES',
      'a disk is passed through from the host',
      { storages: [local('pve1'), local('pve2')], config: { scsi0: '/dev/sdb,size=1G' } },
    ],
  ])('blocks the copy with reason %s if %s', (code, _, { storages, config, policy }) => {
    const { step, reason } = plan(storages, source(config), policy);
    expect(step).toBeUndefined();
    expect(reason?.code).toBe(code);
    expect(reason?.message.length).toBeGreaterThan(20);
  });

  it('allows thick-provisioned LVM as the target storage if the policy accepts full clones', () => {
    const storages = [lvm('pve1'), lvm('pve2')];
    const { step } = plan(storages, source({ scsi0: 'vg:vm-100-disk-0,size=1G' }), {
      fullCloneOnly: 'replicate',
    });
    expect(step?.method).toBe('LOCAL_MIGRATE');
  });
});

describe('containers', () => {
  it('can be cloned from local storage directly to the target node if the target storage is shared', () => {
    const container = source({ rootfs: 'local:100/base-100-disk-0.raw,size=4G' }, 'lxc');
    const storages = [local('pve1'), local('pve2'), san('pve1'), san('pve2')];
    const { step } = plan(storages, container, { storage: { '*': 'san' } });
    expect(step).toMatchObject({
      guestKind: 'lxc',
      method: 'SHARED_TARGET',
      clone: { target: 'pve2', storage: 'san' },
    });
  });

  it('require a storage that allows the "rootdir" content type', () => {
    const container = source({ rootfs: 'local:100/base-100-disk-0.raw,size=4G' }, 'lxc');
    const { reason } = plan([local('pve1'), storage('pve2/local', { content: ['images'] })], container);
    expect(reason?.code).toBe('NO_STORAGE');
  });

  it('that are stored on ZFS require ZFS storage on the target node', () => {
    const container = source({ rootfs: 'tank:basevol-100-disk-0,size=4G' }, 'lxc');
    expect(plan([zfs('pve1'), zfs('pve2')], container).step?.method).toBe('LOCAL_MIGRATE');
    expect(plan([zfs('pve1'), local('pve2')], container).reason?.code).toBe('FORMAT_NOT_CONVERTIBLE');
  });
});

describe('a planned copy', () => {
  it('does not inherit the "protection" or "onboot" option', () => {
    const config = {
      ...onLocal,
      protection: '1',
      onboot: '1',
      hookscript: 'local:snippets/hook.pl',
      ide2: 'none,media=cdrom',
    };
    const { step } = plan([local('pve1'), local('pve2')], source(config));
    expect(step?.prepare).toEqual({ detach: [], remove: ['protection', 'onboot'] });
  });

  it('keeps a hook script and an ISO image that the target node can access', () => {
    const config = { ...onSan, hookscript: 'san:snippets/hook.pl', ide2: 'san:iso/debian.iso,media=cdrom' };
    const { step } = plan([san('pve1'), san('pve2')], source(config));
    expect(step).toMatchObject({ method: 'SHARED_TARGET', prepare: { detach: [], remove: [] } });
  });

  it('is cloned from a replica if that avoids a migration', () => {
    const original = template({ vmid: 100, node: 'pve1' });
    const generation = original.details?.generation ?? '';
    const replica = template({ vmid: 201, node: 'pve2', config: onSan, marker: { generation } });
    const observation = observe({
      nodes: ['pve1', 'pve2', 'pve3'].map((name) => node(name)),
      storages: [
        local('pve1'),
        local('pve2'),
        local('pve3'),
        ...['pve1', 'pve2', 'pve3'].map((name) => san(name)),
      ],
      templates: [original, replica],
    });
    expect(planReplication(input(observation)).steps).toMatchObject([
      {
        sourceVmid: 100,
        sourceGeneration: generation,
        cloneSourceVmid: 201,
        cloneSourceNode: 'pve2',
        method: 'SHARED_TARGET',
      },
    ]);
  });
});

it('does not count ISOs or unused disks against storage concurrency limits', () => {
  const others = { ide2: 'san:iso/debian.iso,media=cdrom', unused0: 'thin:vm-100-disk-7' };
  const storages = ['pve1', 'pve2'].flatMap((name) => [local(name), san(name), thin(name)]);
  expect(plan(storages, source({ ...onLocal, ...others })).step?.storages).toEqual([
    'pve1/local',
    'pve2/local',
  ]);
});

it('converts the disk format while cloning if that avoids transferring data between nodes', () => {
  const names = ['pve1', 'pve2', 'pve3'];
  const original = source({ scsi0: 'fast:base-100-disk-0,size=10G' });
  const generation = original.details?.generation ?? '';
  const replica = template({ vmid: 201, node: 'pve2', marker: { generation } });
  const observation = observe({
    nodes: names.map((name) => node(name)),
    storages: [
      storage('pve1/fast', { type: 'zfspool' }),
      ...names.map((name) => san(name)),
      ...names.slice(1).map((name) => storage(`${name}/local`, { available: 100 * 2 ** 30 })),
    ],
    templates: [original, replica],
  });
  expect(planReplication(input(observation)).steps).toMatchObject([
    { cloneSourceVmid: 100, targetNode: 'pve3', method: 'CONVERTING_CLONE' },
  ]);
});

describe('a template on Proxmox VE 9', () => {
  const full = storage('pve1/thin', { type: 'lvmthin', available: 2 ** 30 });
  it.each([
    ['LVM-thin to LVM-thin', onThin, [thin('pve1'), thin('pve2')], 'LINKED_MIGRATE'],
    ['LVM-thin without room for a full clone', onThin, [full, thin('pve2')], 'LINKED_MIGRATE'],
    ['LVM-thin to a directory', onThin, [thin('pve1'), local('pve2')], 'LINKED_MIGRATE'],
    ['LVM-thin to ZFS', onThin, [thin('pve1'), zfs('pve1'), zfs('pve2')], 'CONVERTING_CLONE'],
    ['ZFS to ZFS', onZfs, [zfs('pve1'), zfs('pve2')], 'LOCAL_MIGRATE'],
    ['qcow2 to qcow2', onLocal, [local('pve1'), local('pve2')], 'LOCAL_MIGRATE'],
  ])('is copied from %s', (_, config, storages, method) => {
    const nodes = ['pve1', 'pve2'].map((name) => ({ ...node(name), version: '9.2.11' }));
    const { steps } = planReplication(input(observe({ nodes, storages, templates: [source(config)] })));
    expect(steps).toMatchObject([{ method }]);
  });
});
