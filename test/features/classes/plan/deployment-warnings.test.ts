import { describe, expect, it } from 'vitest';
import { listWarnings } from '../../../../src/features/classes/plan/deployment.ts';
import type { ClassFacts } from '../../../../src/features/classes/plan/facts.ts';
import { computeStorageCapabilities } from '../../../../src/features/classes/plan/storage.ts';
import type { PlannedGuest } from '../../../../src/features/classes/plan/types.ts';
import { gib, createClassFacts, createNodeFacts, createStorageFacts, lackBridge } from '../support/facts.ts';

const guest = (role: PlannedGuest['role'], node: string, bytes = 0): PlannedGuest => ({
  key: `${role}-${node}`,
  role,
  name: 'x',
  node,
  full: bytes > 0,
  transfer: 'SAME_NODE',
  bytes,
});

function warn(facts: ClassFacts, create: PlannedGuest[] = [], overcommitted = 0): string[] {
  return listWarnings(facts, {
    create,
    overcommitted,
    capabilities: computeStorageCapabilities(facts.spec, facts.source, facts.nodes),
  });
}

it('listWarnings returns no warnings for a valid deployment', () => {
  expect(warn(createClassFacts(), [guest('BASE', 'pve1', gib), guest('STUDENT', 'pve1')])).toEqual([]);
});

it('listWarnings warns if the template has no disk', () => {
  const { source } = createClassFacts();
  const drives = [{ drive: 'ide2', use: 'CD', storage: 'local-lvm' }] as const;
  expect(warn(createClassFacts({ source: { ...source, drives } }))).toEqual([
    'debian (9000) has no disk, so the VMs of the class will be created without disks.',
  ]);
});

it('listWarnings warns if the nodes have too little memory for the class VMs', () => {
  expect(warn(createClassFacts(), [], 1)).toEqual([expect.stringContaining('for 1 of the VMs')]);
});

describe('listWarnings for a node that cannot start VMs', () => {
  const { spec } = createClassFacts();
  const used = [
    'Node pve1 lists no bridge or network vmbr1 (net0): VMs on this node cannot start until this is fixed.',
  ];
  const leftOut = ['Node pve1 lists no bridge or network vmbr1 (net0): no VMs are placed on this node.'];

  it.each([
    ['warns if the node gets student VMs', {}, [guest('STUDENT', 'pve1')], used],
    ['warns if the teacher VM is placed on the node', {}, [guest('TEACHER', 'pve1')], used],
    ['does not warn if only a base template is placed on the node', {}, [guest('BASE', 'pve1')], []],
    ['does not warn if the VMs are on other nodes', {}, [guest('STUDENT', 'pve2')], []],
    [
      'warns that the node is skipped if the VMs must start',
      { start: true },
      [guest('STUDENT', 'pve2')],
      leftOut,
    ],
    [
      'does not warn if other nodes were requested',
      { start: true, nodes: ['pve2'] },
      [guest('STUDENT', 'pve2')],
      [],
    ],
    ['does not warn if nothing is created', { start: true }, [], []],
  ])('%s', (_, change, create, warnings) => {
    expect(warn(createClassFacts({ ...lackBridge('pve1'), spec: { ...spec, ...change } }), create)).toEqual(
      warnings,
    );
  });
});

it.each([
  ['lvm', 'first', 1],
  ['lvm', undefined, 0],
  ['lvmthin', 'first', 0],
])(
  'listWarnings warns only if a requested snapshot is unsupported (storage: %s, snapshot: %s)',
  (type, snapshot, count) => {
    const { spec, source } = createClassFacts();
    const nodes = [createNodeFacts('pve1', { storages: [createStorageFacts({ type })] })];
    const facts = { spec: { ...spec, snapshot }, source: { ...source, baseVolumes: false }, nodes };
    expect(warn(createClassFacts(facts))).toHaveLength(count);
  },
);
