import { expect, test } from 'vitest';
import { planExclusion } from '../../../../src/features/replication/plan/exclusion.ts';

const noble = { vmid: 100, name: 'noble', node: 'pve1', pool: null, versionId: null };
const originals = [
  noble,
  { ...noble, vmid: 101, pool: 'tenant' },
  { ...noble, vmid: 102, name: 'noble-2', versionId: 1 },
];

test.each([
  ['one of two namesakes', [100], ['noble'], [/101.*tenant/]],
  ['both namesakes', [100, 101], ['noble'], []],
  ["a family's version", [102], ['noble-2'], [/family/]],
  ['a deleted original', [103], [], []],
])('the exclusion of %s', (_title, vmids, names, patterns) => {
  const warnings = patterns.map((pattern): unknown => expect.stringMatching(pattern));
  expect(planExclusion(vmids, originals)).toEqual({ names, warnings });
});
