import { describe, expect, it } from 'vitest';
import { listWarnings } from '../../../../src/features/classes/plan/deployment.ts';
import type { ClassFacts } from '../../../../src/features/classes/plan/facts.ts';
import { computeStorageCapabilities } from '../../../../src/features/classes/plan/storage.ts';
import type { PlannedGuest } from '../../../../src/features/classes/plan/types.ts';
import { generation, gib, createClassFacts, createNodeFacts, createStorageFacts } from '../support/facts.ts';

const guest = (role: PlannedGuest['role'], node: string, bytes = 0): PlannedGuest => ({
  key: `${role}-${node}`,
  role,
  name: 'x',
  node,
  full: bytes > 0,
  transfer: 'SAME_NODE',
  bytes,
});

function warn(facts: ClassFacts, make: PlannedGuest[] = [], overcommitted = 0): string[] {
  return listWarnings(facts, {
    make,
    overcommitted,
    fit: computeStorageCapabilities(facts.order, facts.source, facts.nodes),
  });
}

it('nothing is warned of where all is well', () => {
  expect(warn(createClassFacts(), [guest('BASE', 'pve1', gib), guest('STUDENT', 'pve1')])).toEqual([]);
});

it('a template without a disk, or with a CD drive alone', () => {
  const { source } = createClassFacts();
  const drives = [{ drive: 'ide2', use: 'CD', storage: 'local-lvm' }] as const;
  expect(warn(createClassFacts({ source: { ...source, drives } }))).toEqual([
    'debian (9000) has no disk, and neither will the machines of the class.',
  ]);
});

it('memory that does not suffice', () => {
  expect(warn(createClassFacts(), [], 1)).toEqual([expect.stringContaining('for 1 of the machines')]);
});

describe('what a node lacks for a start', () => {
  const nodes = [createNodeFacts('pve1', { startBlockers: ['no vmbr1 on pve1'] }), createNodeFacts('pve2')];
  const { order } = createClassFacts();
  const used = ['no vmbr1 on pve1: machines there do not start before it has.'];
  const leftOut = ['no vmbr1 on pve1: no machine is placed there.'];

  it.each([
    ['machines there', {}, [guest('STUDENT', 'pve1')], used],
    ['a teacher there', {}, [guest('TEACHER', 'pve1')], used],
    ['a base alone there', {}, [guest('BASE', 'pve1')], []],
    ['machines elsewhere', {}, [guest('STUDENT', 'pve2')], []],
    ['machines elsewhere that are started', { start: true }, [guest('STUDENT', 'pve2')], leftOut],
    ['nodes that were named', { start: true, nodes: ['pve2'] }, [guest('STUDENT', 'pve2')], []],
    ['nothing to be made', { start: true }, [], []],
  ])('%s', (_, change, make, warnings) => {
    expect(warn(createClassFacts({ nodes, order: { ...order, ...change } }), make)).toEqual(warnings);
  });
});

describe('room for full copies', () => {
  const nodes = ['pve1', 'pve2'].map((name) =>
    createNodeFacts(name, { storages: [createStorageFacts({ available: 2 * gib })] }),
  );

  it.each([
    [[guest('BASE', 'pve1', 2 * gib)], 0],
    [[guest('BASE', 'pve1', 2 * gib), guest('TEACHER', 'pve1', 1)], 1],
    [[guest('BASE', 'pve1', 2 * gib), guest('TEACHER', 'pve2', 1)], 0],
  ])('%#', (make, count) => {
    expect(warn(createClassFacts({ nodes }), make)).toHaveLength(count);
  });

  it('is looked for on the storage that was asked for', () => {
    const { order } = createClassFacts();
    const storages = [createStorageFacts({ available: 0 }), createStorageFacts({ name: 'big' })];
    const facts = createClassFacts({
      nodes: [createNodeFacts('pve1', { storages })],
      order: { ...order, storage: 'big' },
    });
    expect(warn(facts, [guest('BASE', 'pve1', gib)])).toEqual([]);
    const unknown = [createNodeFacts('pve1', { storages: [createStorageFacts({ available: undefined })] })];
    expect(warn(createClassFacts({ nodes: unknown }), [guest('BASE', 'pve1', gib)])).toEqual([]);
  });
});

it.each([
  ['lvm', 'first', 1],
  ['lvm', undefined, 0],
  ['lvmthin', 'first', 0],
])('snapshots on %s: %s', (type, snapshot, count) => {
  const { order, source } = createClassFacts();
  const nodes = [createNodeFacts('pve1', { storages: [createStorageFacts({ type })] })];
  const facts = { order: { ...order, snapshot }, source: { ...source, baseVolumes: false }, nodes };
  expect(warn(createClassFacts(facts))).toHaveLength(count);
});

it.each([
  ['old', 'BASE', 1],
  ['old', 'STUDENT', 0],
  [generation, 'BASE', 0],
  [undefined, 'BASE', 0],
] as const)('bases made from %s beside a new %s', (sourceGeneration, role, count) => {
  const bases = [{ vmid: 10_001, node: 'pve1', name: 'base', sourceGeneration, removable: true }];
  const warnings = warn(createClassFacts({ bases }), [guest(role, 'pve1')]);
  expect(warnings).toHaveLength(count);
  for (const warning of warnings) expect(warning).toContain('new bases differ from 10001');
});
