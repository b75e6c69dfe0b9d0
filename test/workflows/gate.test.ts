import { expect, test } from 'vitest';
import { allWorkflows } from './all.ts';
import { core } from './core.ts';
import { gateVariants, selectForOlderVersion, selectVariants, watchedVariants } from './gate.ts';
import { listCases, type TestCase, type Workflow } from './support/workflow.ts';

const gate = selectVariants(allWorkflows, 'gate');
const watched = gate.filter(({ workflow }) => workflow.watchesCommits !== false);
const listTitles = (cases: readonly TestCase[]) => cases.map(({ title }) => title).toSorted();
const getBaseTitle = ({ title, variantOf }: Workflow) => variantOf ?? title;

test('the gate runs each workflow once', () => {
  expect(gate.map(({ workflow }) => getBaseTitle(workflow))).toEqual([
    ...new Set(allWorkflows.map(getBaseTitle)),
  ]);
});

test('the gate runs each listed variant', () => {
  expect(gateVariants.filter((title) => !listTitles(gate).includes(title))).toEqual([]);
  expect(listTitles(watched.filter(({ workflow }) => !workflow.isAccident))).toEqual(
    watchedVariants.toSorted(),
  );
});

test('each variant runs once with all its checks, in the gate or in the nightly stage', () => {
  const nightly = selectVariants(allWorkflows, 'nightly');
  expect(nightly.filter(({ workflow }) => workflow.watchesCommits === false)).toEqual([]);
  expect(listTitles([...watched, ...nightly])).toEqual(listTitles(listCases(allWorkflows)));
});

test('each workflow runs once on an older version, and those of the core do so in the gate', () => {
  const inGate = selectForOlderVersion(allWorkflows, 'gate');
  expect(inGate.map(({ workflow }) => workflow.title)).toEqual(core.map(({ title }) => title));
  expect(listTitles([...inGate, ...selectForOlderVersion(allWorkflows, 'nightly')])).toEqual(
    listTitles(gate),
  );
});

test.each([
  '(qemu, <name>-replica)',
  '(qemu, <name>)',
  '(lxc, <name>-replica)',
  '(lxc, <name>)',
  'with the same VMID (qemu',
  'with the same VMID (lxc',
  'with a new VMID (qemu',
  'with a new VMID (lxc',
  'over a link',
])('the gate covers %s', (text) => {
  expect(listTitles(gate)).toContainEqual(expect.stringContaining(text));
});

test('the gate covers ZFS', () => {
  expect(gate.some(({ workflow }) => workflow.hasZfs)).toBe(true);
});
