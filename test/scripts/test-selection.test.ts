import { globSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  coveredTests,
  dividedTests,
  findTests,
  gateTests,
  needsDashboard,
  selectTests,
  testsServingDashboard,
} from '../../scripts/test-selection.ts';

const slowTests = 'test/**/*.{scenario,e2e}.test.ts';

test.each(Object.values(gateTests).flat())('the gate entry %s has not lost its files', (start) => {
  expect(findTests(start)).not.toEqual([]);
});

test('each slow test runs in either the gate or the nightly stage, unless they divide its variants', () => {
  const selected = [...selectTests(slowTests, 'gate'), ...selectTests(slowTests, 'nightly')];
  expect(selected.toSorted()).toEqual([...globSync(slowTests), ...globSync(dividedTests)].toSorted());
});

test('the workflows and the tests of removal, recovery and authorization are in the gate, or covered by a file that is', () => {
  const essential = /workflows\/|remov|\/recover\b|safety-checks|access|auth/;
  const covered = Object.keys(coveredTests).flatMap(findTests);
  const nightly = [slowTests, 'test/**/*.store.*test.ts'].flatMap((tier) => {
    const gate = selectTests(tier, 'gate');
    return globSync(tier).filter((file) => !gate.includes(file) && !covered.includes(file));
  });
  expect(nightly.filter((file) => essential.test(file.replace('accessibility', '')))).toEqual([]);
});

test.each(Object.entries(coveredTests))('%s runs nightly, and %s in the gate', (slow, covering) => {
  expect(selectTests(slowTests, 'nightly')).toContain(findTests(slow)[0]);
  expect(selectTests(slowTests, 'gate')).toContain(findTests(covering)[0]);
});

test('the campaigns are not in the gate, except the comparison with the recordings', () => {
  expect(selectTests(slowTests, 'gate').filter((file) => /campaigns\/(?!contract)/.test(file))).toEqual([]);
});

test.each(testsServingDashboard)('the dashboard is built for a run that includes %s', (start) => {
  expect(needsDashboard(['test/smoke.test.ts', ...findTests(start)])).toBe(true);
});

test('the dashboard is not built for `npm test` or the workflows', () => {
  const quickTests = globSync('test/**/*.test.ts', { exclude: ['**/*.{scenario,e2e,external}.test.ts'] });
  expect(needsDashboard([...quickTests, ...findTests('workflows/')])).toBe(false);
});
