import { describe, expect, it } from 'vitest';
import type { ClassFacts } from '../../../../src/features/classes/facts/class-facts.ts';
import type { PlannedGuest } from '../../../../src/features/classes/plan/class-plan.ts';
import { fitStorage } from '../../../../src/features/classes/plan/storage-fit.ts';
import { listWarnings } from '../../../../src/features/classes/plan/warnings.ts';
import { generation, gib, makeFacts, makeNode, makeStorage } from '../support/facts.ts';

const guest = (role: PlannedGuest['role'], node: string, bytes = 0): PlannedGuest => ({
  key: `${role}-${node}`,
  role,
  name: 'x',
  node,
  full: bytes > 0,
  transfer: 'SAME_NODE',
  bytes,
});

function warn(facts: ClassFacts, make: PlannedGuest[] = [], crowded = 0): string[] {
  return listWarnings(facts, { make, crowded, fit: fitStorage(facts.order, facts.source, facts.nodes) });
}

it('nothing is warned of where all is well', () => {
  expect(warn(makeFacts(), [guest('BASE', 'pve1', gib), guest('STUDENT', 'pve1')])).toEqual([]);
});

it('a template without a disk, or with a CD drive alone', () => {
  const { source } = makeFacts();
  const drives = [{ drive: 'ide2', use: 'CD', storage: 'local-lvm' }] as const;
  expect(warn(makeFacts({ source: { ...source, drives } }))).toEqual([
    'debian (9000) has no disk, and neither will the machines of the class.',
  ]);
});

it('memory that does not suffice', () => {
  expect(warn(makeFacts(), [], 1)).toEqual([expect.stringContaining('for 1 of the machines')]);
});

describe('what a node lacks for a start', () => {
  const nodes = [makeNode('pve1', { obstacles: ['no vmbr1 on pve1'] }), makeNode('pve2')];
  const { order } = makeFacts();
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
    expect(warn(makeFacts({ nodes, order: { ...order, ...change } }), make)).toEqual(warnings);
  });
});

describe('room for full copies', () => {
  const nodes = ['pve1', 'pve2'].map((name) =>
    makeNode(name, { storages: [makeStorage({ available: 2 * gib })] }),
  );

  it.each([
    [[guest('BASE', 'pve1', 2 * gib)], 0],
    [[guest('BASE', 'pve1', 2 * gib), guest('TEACHER', 'pve1', 1)], 1],
    [[guest('BASE', 'pve1', 2 * gib), guest('TEACHER', 'pve2', 1)], 0],
  ])('%#', (make, count) => {
    expect(warn(makeFacts({ nodes }), make)).toHaveLength(count);
  });

  it('is looked for on the storage that was asked for', () => {
    const { order } = makeFacts();
    const storages = [makeStorage({ available: 0 }), makeStorage({ name: 'big' })];
    const facts = makeFacts({ nodes: [makeNode('pve1', { storages })], order: { ...order, storage: 'big' } });
    expect(warn(facts, [guest('BASE', 'pve1', gib)])).toEqual([]);
    const unknown = [makeNode('pve1', { storages: [makeStorage({ available: undefined })] })];
    expect(warn(makeFacts({ nodes: unknown }), [guest('BASE', 'pve1', gib)])).toEqual([]);
  });
});

it.each([
  ['lvm', 'first', 1],
  ['lvm', undefined, 0],
  ['lvmthin', 'first', 0],
])('snapshots on %s: %s', (type, snapshot, count) => {
  const { order, source } = makeFacts();
  const nodes = [makeNode('pve1', { storages: [makeStorage({ type })] })];
  const facts = { order: { ...order, snapshot }, source: { ...source, baseVolumes: false }, nodes };
  expect(warn(makeFacts(facts))).toHaveLength(count);
});

it.each([
  ['old', 'BASE', 1],
  ['old', 'STUDENT', 0],
  [generation, 'BASE', 0],
  [undefined, 'BASE', 0],
] as const)('bases made from %s beside a new %s', (madeFrom, role, count) => {
  const bases = [{ vmid: 10_001, node: 'pve1', name: 'base', madeFrom, removable: true }];
  const warnings = warn(makeFacts({ bases }), [guest(role, 'pve1')]);
  expect(warnings).toHaveLength(count);
  for (const warning of warnings) expect(warning).toContain('new bases differ from 10001');
});
