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

test('each variant runs once, in the gate or in the nightly stage', () => {
  const nightly = selectVariants(allWorkflows, 'nightly');
  expect(nightly.filter(({ workflow }) => workflow.watchesCommits === false)).toEqual([]);
  expect(listTitles([...gate, ...nightly])).toEqual(listTitles(listCases(allWorkflows)));
});

test('an older version gets the core in the gate, and less than half of the others nightly', () => {
  const inGate = selectForOlderVersion('gate');
  const nightly = selectForOlderVersion('nightly');
  expect(inGate.map(({ workflow }) => workflow.title)).toEqual(core.map(({ title }) => title));
  expect(listTitles([...inGate, ...nightly])).toEqual(listTitles(selectForOlderVersion(undefined)));
  expect(listTitles(gate)).toEqual(expect.arrayContaining(listTitles(nightly)));
  expect(nightly.length).toBeLessThan(gate.length / 2);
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
