import { expect, test } from 'vitest';
import { core } from '../core.ts';
import { listCases } from '../support/workflow.ts';
import { selectCases } from './selection.ts';

test("the core's workflows come first", () => {
  const { cases } = selectCases({ hasContainers: true, hasBackups: true, hasSecondStorage: true });
  const expected = listCases(core).map(({ title }) => title);
  expect(cases.slice(0, expected.length).map(({ title }) => title)).toEqual(expected);
});

test('a workflow that needs the simulator is named instead of run', () => {
  const { cases, omissions } = selectCases({ only: 'Bulk Migrate', hasContainers: true, hasBackups: true });
  expect(cases).toEqual([]);
  expect(omissions).toEqual([expect.stringContaining('Bulk Migrate')]);
});

test('a cluster without storage for containers runs the VMs, and says that the containers are missing', () => {
  const { cases, omissions } = selectCases({ only: 'at startup', hasContainers: false, hasBackups: true });
  expect(cases.map(({ variant }) => variant.kind)).toEqual(['qemu', 'qemu']);
  expect(omissions).toEqual([expect.stringContaining('containers')]);
});

test('the recovery from a bad rebuild runs with VMs and containers, also under orphans: remove', () => {
  const { cases } = selectCases({ only: 'does not boot', hasContainers: true, hasBackups: false });
  expect(cases.map(({ variant }) => variant.kind)).toEqual(['qemu', 'lxc', 'qemu', 'lxc']);
});

test.each([
  ['another pool', false, ['qemu', 'lxc', 'qemu', 'lxc']],
  ['an older backup', true, ['lxc', 'lxc']],
  ['an older backup', false, []],
])('the accidents with %s, if a storage for backups is %s, run with %o', (only, hasBackups, kinds) => {
  const { cases } = selectCases({ only, hasContainers: true, hasBackups });
  expect(cases.map(({ variant }) => variant.kind)).toEqual(kinds);
});

test.each(['retire a storage', 'to another storage'])(
  '"%s" runs with a second storage, and otherwise says that it is missing',
  (only) => {
    const select = (hasSecondStorage: boolean) =>
      selectCases({ only, hasContainers: true, hasBackups: true, hasSecondStorage });
    expect(select(true).cases.map(({ variant }) => variant.kind)).toEqual(['qemu', 'lxc']);
    expect(select(false)).toEqual({
      cases: [],
      omissions: [expect.stringContaining('PROXMOX_TEST_SECOND_STORAGE')],
    });
  },
);

const fullCluster = { hasContainers: true, hasBackups: true, hasSecondStorage: true };

test('the storage suite has these 17 cases', () => {
  const { cases, omissions } = selectCases({ ...fullCluster, isStorageSuite: true });
  expect(cases.map(({ title }) => title)).toEqual([
    'replicate at startup (qemu, <name>-replica)',
    'replicate at startup (lxc, <name>-replica)',
    'request copies with replicate (qemu, <name>-replica)',
    'register a class template (qemu, <name>-replica)',
    'read the four REST routes (qemu, <name>-replica)',
    'kill the server during a copy (qemu, <name>-replica)',
    'make a linked clone on each node (qemu, <name>-replica)',
    'retire a storage as the guide says (qemu, <name>)',
    'retire a storage as the guide says (lxc, <name>)',
    'move every replica, base and previous image to another storage (qemu, <name>-replica)',
    'move every replica, base and previous image to another storage (lxc, <name>-replica)',
    'recover from a rebuild that does not boot (qemu, <name>-replica)',
    'recover from a rebuild that does not boot (lxc, <name>-replica)',
    'rebuild under the same VMID and name (qemu, <name>-replica)',
    'rebuild under the same VMID and name (lxc, <name>-replica)',
    'find the clones of a template after a rebuild (qemu, <name>-replica)',
    'find the clones of a template after a rebuild (lxc, <name>-replica)',
  ]);
  expect(omissions).toEqual([]);
});

test('a text narrows the storage suite', () => {
  const { cases } = selectCases({ ...fullCluster, isStorageSuite: true, only: 'at startup (lxc' });
  expect(cases.map(({ title }) => title)).toEqual(['replicate at startup (lxc, <name>-replica)']);
});
