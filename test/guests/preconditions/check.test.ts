import { describe, expect, it } from 'vitest';
import type { ProblemCode } from '../../../src/domain/problem-codes.ts';
import type { NodeRequest, Purpose } from '../../../src/guests/preconditions/blockers.ts';
import { checkNode, findBlocker } from '../../../src/guests/preconditions/check.ts';
import { createStorageMap } from '../../../src/guests/preconditions/storage.ts';
import { unknownFacts, type ClusterFacts } from '../../../src/inventory/cluster-facts.ts';
import type { ObservedNode, ObservedStorage } from '../../../src/inventory/observation.ts';
import { parseDisks } from '../../../src/proxmox/guests/disks.ts';
import { parseHostRequirements } from '../../../src/proxmox/guests/host-requirements.ts';
import { node, storage } from '../../features/replication/plan/support/observed.ts';

/** The differences from a healthy node pve2 that receives a migrated clone of template 100. */
interface Situation {
  node?: Partial<ObservedNode>;
  storage?: Partial<ObservedStorage>;
  facts?: Partial<ClusterFacts>;
  config?: Record<string, string>;
  source?: Partial<NodeRequest['source']>;
  linkedClones?: boolean;
}

function arrange({ config = {}, linkedClones = true, ...situation }: Situation, purpose: Purpose) {
  const cluster = {
    nodes: [node('pve2', situation.node)],
    storages: createStorageMap([storage('pve2/local', situation.storage)]),
    facts: { ...unknownFacts, ...situation.facts },
  };
  const request: NodeRequest = {
    node: 'pve2',
    purpose,
    guest: { needs: parseHostRequirements('qemu', config), disks: parseDisks(config) },
    source: { vmid: 100, node: 'pve1', migrates: true, location: {}, ...situation.source },
    disks: { kind: 'qemu', storages: ['local'], linkedClones },
  };
  return [cluster, request] as const;
}

const index = (key: string, ...values: string[]) => new Map([[key, new Set(values)]]);
const net = { net0: 'virtio,bridge=vmbr1' };
const gpu = { hostpci0: 'mapping=gpu' };
const unmapped = { config: gpu, facts: { mappings: index('pci/gpu', 'pve1') } };
const oldCpu = { cpuFlags: index('pve2', 'svm', 'sse2', 'pni', 'popcnt', 'sse4_1', 'sse4_2', 'ssse3') };
const customCpu = (version?: string) => ({
  config: { cpu: 'custom-lab,flags=+aes' },
  facts: { versions: new Map(version ? [['pve1', version]] : []), privileges: index('/mapping/cpu/lab') },
});
const upgraded = (pve1: string, pve2: string) => ({
  facts: { versions: new Map(Object.entries({ pve1, pve2 })) },
});
const stays = { migrates: false };
const purposes = ['copy', 'transfer', 'start', 'build'] as const;

/** The last column gives the effect on each of `purposes`. */
const table: [string, Situation, ProblemCode, string][] = [
  ['an offline node', { node: { state: 'OFFLINE' } }, 'NODE_OFFLINE', 'block block block block'],
  ['a silent node', { node: { state: 'UNKNOWN' } }, 'NODE_UNKNOWN', 'block block block block'],
  ['a node outside the cluster', { node: { name: 'pve9' } }, 'NODE_UNKNOWN', 'block block block block'],
  [
    'HA maintenance',
    { facts: { maintenance: new Set(['pve2']) } },
    'NODE_IN_MAINTENANCE',
    'block block block block',
  ],
  [
    'no KVM',
    { config: { cpu: 'kvm64,flags=+aes' }, facts: { cpuFlags: index('pve2', 'sse2', 'aes') } },
    'KVM_UNAVAILABLE',
    '- - block block',
  ],
  ['an older node', upgraded('9.2.33', '9.2.32'), 'NODE_TOO_OLD', 'block block block -'],
  [
    'an older node, for a direct clone',
    { ...upgraded('9.3.1', '8.4.21'), source: stays },
    'NODE_TOO_OLD',
    'block block block -',
  ],
  ['unread templates', { node: { listed: false } }, 'NODE_NOT_LISTED', 'block block - -'],
  ['a serial port', { config: { serial0: '/dev/ttyS0' } }, 'SOURCE_USES_HOST_DEVICES', 'block block block -'],
  [
    'a root-only device',
    { config: { usb0: 'host=1-2' }, source: stays },
    'SOURCE_USES_HOST_DEVICES',
    'block block block -',
  ],
  [
    'no privilege to create guests',
    { facts: { permissions: {} } },
    'PRIVILEGE_MISSING',
    'block block block -',
  ],
  [
    'no privilege in the source cluster',
    { source: { facts: { ...unknownFacts, permissions: {} } } },
    'PRIVILEGE_MISSING',
    'block block block -',
  ],
  [
    'no privilege for a mapping',
    { config: gpu, facts: { privileges: index('/mapping/pci/gpu') } },
    'PRIVILEGE_MISSING',
    'block block block -',
  ],
  ['a migration without the mapped device', unmapped, 'SOURCE_USES_HOST_DEVICES', 'block block block -'],
  [
    'a lost ISO',
    { config: { ide2: 'old:iso/a.iso,media=cdrom' }, facts: { missingStorages: new Set(['old']) } },
    'SOURCE_ISO_LOST',
    'block block block -',
  ],
  ['a missing storage', { storage: { name: 'other' } }, 'STORAGE_UNAVAILABLE', 'block block block block'],
  ['an inactive storage', { storage: { active: false } }, 'STORAGE_UNAVAILABLE', 'block block block block'],
  [
    'a storage for containers',
    { storage: { content: ['rootdir'] } },
    'STORAGE_UNAVAILABLE',
    'block block block block',
  ],
  ['thick LVM', { storage: { type: 'lvm' } }, 'STORAGE_CANNOT_HOLD_BASES', 'block block block block'],
  [
    'a missing bridge',
    { config: net, facts: { bridges: index('pve2', 'vmbr0') } },
    'BRIDGE_MISSING',
    'warn block block block',
  ],
  [
    'a hidden bridge',
    { config: net, facts: { bridges: index('pve2', 'vmbr0'), hiddenBridges: new Set(['vmbr1']) } },
    'BRIDGE_MISSING',
    '- - - block',
  ],
  [
    'a missing snippet',
    { config: { cicustom: 'user=local:snippets/a.yaml' }, facts: { files: index('pve2/local') } },
    'SNIPPET_MISSING',
    'warn warn block warn',
  ],
  ['a missing mapped device', { ...unmapped, source: stays }, 'MAPPING_MISSING', 'warn warn block warn'],
  [
    'an old QEMU',
    { config: { machine: 'pc-q35-10.0' }, facts: { machines: index('pve2', '9.2') } },
    'MACHINE_UNSUPPORTED',
    'warn warn block warn',
  ],
  ...['x86-64-v2-AES', 'cputype=x86-64-v3', 'x86-64-v4', 'kvm64,flags=+pcid;+aes'].map(
    (cpu): (typeof table)[number] => [
      `an old CPU for ${cpu}`,
      { config: { cpu }, facts: oldCpu },
      'CPU_UNSUPPORTED',
      'warn warn block block',
    ],
  ),
  [
    'too few CPUs',
    { config: { cores: '2', sockets: '2', vcpus: '1' }, node: { cpus: 3 } },
    'TOO_FEW_CPUS',
    'warn warn block block',
  ],
  ['no privilege for a custom CPU model', customCpu('9.2.11'), 'PRIVILEGE_MISSING', 'block block block -'],
];

describe.each(purposes)('checkNode for the purpose %s', (purpose) => {
  it.each(table)('handles %s', (_title, situation, code, effects) => {
    const { blockers, warnings } = checkNode(...arrange(situation, purpose));
    const effect = effects.split(' ')[purposes.indexOf(purpose)];
    expect(blockers[0]?.code).toBe(effect === 'block' ? code : undefined);
    expect(warnings.some((warning) => warning.code === code)).toBe(effect === 'warn');
  });

  it.each<[string, Situation]>([
    ['a healthy node', {}],
    ...['x86-64-v2', 'x86-64-v2-AES,flags=-aes', 'host,flags=+aes', 'EPYC', 'kvm64,flags=+spec-ctrl'].map(
      (cpu): [string, Situation] => [`an old CPU for ${cpu}`, { config: { cpu }, facts: oldCpu }],
    ),
    ['just enough CPUs', { config: { cores: '2', sockets: '2' }, node: { cpus: 4 } }],
    ['an unknown number of CPUs', { config: { cores: '64' } }],
    ['an emulated CPU', { config: { cpu: 'x86-64-v3', kvm: '0' }, facts: oldCpu }],
    ['an empty list of CPU flags', { config: { cpu: 'x86-64-v3' }, facts: { cpuFlags: index('pve2', '') } }],
    ['a custom CPU model on an older version', customCpu('8.4.21')],
    ['a custom CPU model on an unknown version', customCpu()],
    ['resources that could not be read', { config: { ...net, ...gpu, machine: 'pc-q35-10.0' } }],
    ['maintenance of another node', { facts: { maintenance: new Set(['pve1']) } }],
    ['a serial port if the clone is not migrated', { config: { serial0: '/dev/ttyS0' }, source: stays }],
    ['thick LVM if full clones suffice', { storage: { type: 'lvm' }, linkedClones: false }],
  ])('accepts %s', (_title, situation) => {
    expect(checkNode(...arrange(situation, purpose))).toEqual({ blockers: [], warnings: [] });
  });
});

it.each<Partial<ObservedNode>>([{ state: 'UNKNOWN' }, { listed: false }])(
  'findBlocker reports the cause of a failed scan for the node %j',
  (status) => {
    const failure = { code: 'UNREACHABLE', message: 'no response' } as const;
    expect(findBlocker(...arrange({ node: { ...status, failure } }, 'copy'))?.message).toContain(
      failure.message,
    );
  },
);

it('findBlocker returns the most fundamental blocker with its advice', () => {
  const situation = { node: { state: 'OFFLINE' }, storage: { active: false } } as const;
  const advice = { NODE_OFFLINE: 'Wait', STORAGE_UNAVAILABLE: 'Activate it' };
  expect(findBlocker(...arrange(situation, 'copy'), advice)).toEqual({
    code: 'NODE_OFFLINE',
    message: expect.stringMatching(/\. Wait$/),
  });
});

it.each([
  ['8.4.21', '9.3.1'],
  ['9.2.32', '8.4.21'],
  ['9.3.1', '9.2.33'],
  ['9.3.1', ''],
])('a node with Proxmox VE %s may copy to one with "%s"', (from, to) => {
  expect(findBlocker(...arrange(upgraded(from, to), 'copy'))).toBeUndefined();
});
