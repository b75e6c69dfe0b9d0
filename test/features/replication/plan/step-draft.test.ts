/** Tests the blockers and warnings for templates that depend on host resources. */
import { describe, expect, it } from 'vitest';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import { unknownFacts, type ClusterFacts } from '../../../../src/inventory/cluster-facts.ts';
import type { ObservedStorage } from '../../../../src/inventory/observation.ts';
import { input, node, observe, storage, template } from './support/observed.ts';

const local = ['pve1', 'pve2'].map((nodeName) => storage(`${nodeName}/local`));
const san = ['pve1', 'pve2'].map((nodeName) => storage(`${nodeName}/san`, { type: 'nfs', shared: true }));
const onLocal = { scsi0: 'local:100/base-100-disk-0.qcow2,size=10G' };
const onSan = { scsi0: 'san:100/base-100-disk-0.qcow2,size=10G' };

interface Scenario {
  config: Record<string, string>;
  facts?: Partial<ClusterFacts>;
  storages?: ObservedStorage[];
  kind?: 'qemu' | 'lxc';
}

/** Plans the copy of a template with this configuration from pve1 to pve2. */
function plan({ config, facts = {}, storages = local, kind }: Scenario) {
  const source = template({ vmid: 100, node: 'pve1', config, kind });
  const observation = observe({ nodes: [node('pve1'), node('pve2')], storages, templates: [source] });
  const planned = planReplication(input(observation, { facts: { ...unknownFacts, ...facts } }));
  const placement = planned.placements.find((item) => item.node === 'pve2');
  const warnings = (placement?.warnings ?? []).map(({ code }) => code);
  return { step: planned.steps[0], reason: placement?.reason, warnings, placement };
}

const grant = (path: string, ...names: string[]) => ({ privileges: new Map([[path, new Set(names)]]) });

it.each([
  [{ '/pool': { 'Pool.Audit': true } }, []],
  [{}, ['POOL_NOT_ASSIGNED']],
])('an account with %j plans the copy with the warnings %j', (granted, expected) => {
  const permissions = { '/vms': { 'VM.Allocate': true, 'VM.Clone': true, 'VM.Migrate': true }, ...granted };
  const { step, warnings } = plan({ config: onLocal, facts: { permissions } });
  expect(step).toBeDefined();
  expect(warnings).toEqual(expected);
});

describe('a host device', () => {
  it.each([
    ['usb0', 'host=046d:c52b,usb3=1'],
    ['usb1', '046d:c52b'],
    ['hostpci0', '0000:01:00,pcie=1'],
    ['hostpci1', 'host=01:00.0'],
    ['serial0', '/dev/ttyS0'],
    ['parallel0', '/dev/parport0'],
    ['ivshmem', 'size=32,name=shared'],
  ])('blocks the copy if configured as "%s: %s"', (key, value) => {
    const { step, reason } = plan({ config: { ...onLocal, [key]: value } });
    expect(step).toBeUndefined();
    expect(reason?.code).toBe('SOURCE_USES_HOST_DEVICES');
    expect(reason?.message).toContain(`qm set 100 --delete ${key}`);
    // USB and PCI passthrough require root, but can be replaced by resource mappings.
    const mappable = key.startsWith('usb') || key.startsWith('hostpci');
    expect(reason?.message.includes('or replace it with a mapped device')).toBe(mappable);
  });

  it.each([
    ['usb0', 'spice'],
    ['usb0', 'host=spice,usb3=1'],
    ['serial0', 'socket'],
    ['rng0', 'source=/dev/urandom'],
    ['vga', 'serial0'],
  ])('does not block the copy if the device is emulated ("%s: %s")', (key, value) => {
    expect(plan({ config: { ...onLocal, [key]: value } }).step).toBeDefined();
  });

  it('causes only a warning if the copy needs no migration', () => {
    const { step, warnings } = plan({ config: { ...onSan, serial0: '/dev/ttyS0' }, storages: san });
    expect(step?.method).toBe('SHARED_TARGET');
    expect(warnings).toContain('HOST_DEVICE');
    expect(plan({ config: { ...onSan, usb0: '046d:c52b' }, storages: san }).step).toBeUndefined();
  });

  it('allows root to clone the template on shared storage, but not to migrate the clone', () => {
    const config = { ...onSan, usb0: '046d:c52b' };
    expect(plan({ config, storages: san, facts: { isRoot: true } }).step).toBeDefined();
    const moved = plan({ config: { ...onLocal, usb0: '046d:c52b' }, facts: { isRoot: true } });
    expect(moved.reason?.code).toBe('SOURCE_USES_HOST_DEVICES');
  });
});

describe('a mapped device', () => {
  const config = { ...onLocal, hostpci0: 'mapping=gpu,pcie=1' };
  const mappings = (...nodes: string[]) => ({ mappings: new Map([['pci/gpu', new Set(nodes)]]) });

  it.each([
    ['hostpci0', 'mapping=gpu', '/mapping/pci/gpu'],
    ['usb0', 'mapping=key,usb3=1', '/mapping/usb/key'],
    ['virtiofs0', 'share,cache=auto', '/mapping/dir/share'],
    ['rng0', 'source=/dev/hwrng', '/mapping/hwrng'],
  ])('configured as "%s: %s" requires the Mapping.Use privilege on %s', (key, value, path) => {
    const lacking = plan({ config: { ...onLocal, [key]: value }, facts: grant(path, 'Mapping.Audit') });
    expect(lacking.reason?.code).toBe('PRIVILEGE_MISSING');
    expect(lacking.reason?.message).toContain(`Mapping.Use on ${path}`);
    expect(
      plan({ config: { ...onLocal, [key]: value }, facts: grant(path, 'Mapping.Use') }).step,
    ).toBeDefined();
    expect(plan({ config: { ...onLocal, [key]: value } }).step).toBeDefined();
  });

  it('restricts migration to the nodes for which the mapping is defined', () => {
    const privileges = grant('/mapping/pci/gpu', 'Mapping.Use');
    expect(plan({ config, facts: { ...privileges, ...mappings('pve1', 'pve2') } }).step).toBeDefined();
    const { reason } = plan({ config, facts: { ...privileges, ...mappings('pve1') } });
    expect(reason).toMatchObject({
      code: 'SOURCE_USES_HOST_DEVICES',
      message: expect.stringContaining('Node pve2'),
    });
  });

  it('needs no mapping on the target node if the copy needs no migration', () => {
    const shared = { ...onSan, hostpci0: 'mapping=gpu' };
    const { step, warnings } = plan({ config: shared, storages: san, facts: mappings('pve1') });
    expect(step?.method).toBe('SHARED_TARGET');
    expect(warnings).toEqual(['MAPPING_MISSING']);
  });
});

describe('a CD drive', () => {
  it.each(['cdrom', '/dev/sr0'])(
    'requires Sys.Console if it is passed through from the host (%s)',
    (drive) => {
      const config = { ...onLocal, sata0: `${drive},media=cdrom` };
      expect(plan({ config, facts: grant('/', 'Sys.Audit') }).reason?.code).toBe('PRIVILEGE_MISSING');
      const { step, warnings } = plan({ config, facts: grant('/', 'Sys.Console') });
      expect(step?.prepare.detach).toEqual(['sata0']);
      expect(warnings).toEqual(['ISO_EJECTED']);
    },
  );

  it('is ejected with a warning if it contains a local ISO image', () => {
    const iso = plan({ config: { ...onLocal, ide2: 'local:iso/debian.iso,media=cdrom' } });
    expect(iso.step?.prepare.detach).toEqual(['ide2']);
    expect(iso.warnings).toEqual(['ISO_EJECTED']);
    expect(plan({ config: { ...onLocal, ide2: 'none,media=cdrom' } }).warnings).toEqual([]);
  });

  it('blocks the copy if the storage of its ISO no longer exists', () => {
    const config = { ...onLocal, sata0: 'oldnfs:iso/debian.iso,media=cdrom' };
    const { reason } = plan({ config, facts: { missingStorages: new Set(['oldnfs']) } });
    expect(reason?.code).toBe('SOURCE_ISO_LOST');
    expect(reason?.message).toContain('qm set 100 --sata0 none,media=cdrom');
    expect(plan({ config }).step).toBeDefined();
  });
});

describe('the check for resources that a guest needs to start', () => {
  it('warns if a network bridge is missing on the target node', () => {
    const config = { ...onLocal, net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr1', net1: 'e1000,bridge=vnet7' };
    const bridges = (...names: string[]) => ({ bridges: new Map([['pve2', new Set(names)]]) });
    expect(plan({ config, facts: bridges('vmbr0', 'vmbr1') }).warnings).toEqual(['BRIDGE_MISSING']);
    expect(plan({ config, facts: bridges('vmbr0', 'vmbr1', 'vnet7') }).warnings).toEqual([]);
    expect(plan({ config }).warnings).toEqual([]);
    const container = { rootfs: 'local:100/x.raw,size=1G', net0: 'name=eth0,bridge=vmbr1,type=veth' };
    expect(plan({ config: container, kind: 'lxc', facts: bridges('vmbr0') }).warnings).toEqual([
      'BRIDGE_MISSING',
    ]);
  });

  it.each(['hookscript', 'cicustom'])('warns if the file for the %s option is missing', (key) => {
    const volume = 'local:snippets/a.yaml';
    const config = { ...onLocal, [key]: key === 'cicustom' ? `user=${volume}` : volume };
    const files = (...names: string[]) => ({ files: new Map([['pve2/local', new Set(names)]]) });
    const missing = plan({ config, facts: files('local:snippets/b.yaml') });
    expect(missing.step?.prepare.remove).toEqual([]);
    expect(missing.warnings).toEqual(['SNIPPET_MISSING']);
    expect(plan({ config, facts: files(volume) }).warnings).toEqual([]);
    expect(plan({ config }).warnings).toEqual([]);
  });

  it('removes a hook script that is missing on the target node if the Proxmox account is root', () => {
    const config = { ...onLocal, hookscript: 'local:snippets/hook.pl' };
    const files = new Map([['pve2/local', new Set<string>()]]);
    const byRoot = plan({ config, facts: { isRoot: true, files } });
    expect(byRoot.step?.prepare.remove).toEqual(['hookscript']);
    expect(byRoot.warnings).toEqual(['HOOK_SCRIPT_REMOVED']);
    expect(plan({ config, facts: { isRoot: true } }).step?.prepare.remove).toEqual([]);
  });

  it('warns if a snippet is on a storage that does not exist on the target node', () => {
    const only = [...local, storage('pve1/scripts', { content: ['snippets'] })];
    const config = { ...onLocal, cicustom: 'user=scripts:snippets/a.yaml,meta=scripts:snippets/b.yaml' };
    expect(plan({ config, storages: only }).warnings).toEqual(['SNIPPET_MISSING', 'SNIPPET_MISSING']);
  });
});

it('warns about a template without disks', () => {
  expect(plan({ config: { ide2: 'none,media=cdrom' } })).toMatchObject({ warnings: ['NO_DISK'] });
});

it('a node in maintenance mode receives no new copies but keeps its existing replicas', () => {
  const source = template({ vmid: 100, node: 'pve1' });
  const replica = template({
    vmid: 101,
    node: 'pve2',
    marker: { source: 100, generation: source.details?.generation },
  });
  const facts = { ...unknownFacts, maintenance: new Set(['pve2']) };
  const around = { nodes: [node('pve1'), node('pve2')], storages: local };
  const placementOf = (templates: Parameters<typeof observe>[0]['templates']) =>
    planReplication(input(observe({ ...around, templates }), { facts })).placements[1];
  expect(placementOf([source])).toMatchObject({
    status: 'BLOCKED',
    reason: { code: 'NODE_IN_MAINTENANCE' },
  });
  expect(placementOf([source, replica])).toMatchObject({ status: 'PRESENT' });
});
