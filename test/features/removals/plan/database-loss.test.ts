import { expect, test } from 'vitest';
import {
  classifyDatabaseLoss,
  type FirstScanFacts,
} from '../../../../src/features/removals/plan/database-loss.ts';

const original = { vmid: 100, sourceVmid: null, assignedName: null, tags: 'linux' };
const replica = { ...original, sourceVmid: 900 };
const marked = new Set([100]);
const fresh: FirstScanFacts = {
  templates: [original],
  marked: new Set(),
  hasSteps: false,
  hasRecoveryState: false,
  isSqliteCopy: false,
};

test.each<[string, Partial<FirstScanFacts>, string | undefined]>([
  ['only originals', {}, undefined],
  ['a legacy replica', { templates: [replica] }, undefined],
  ['an original with an inherited marker', { marked }, undefined],
  ['a marked replica', { templates: [replica], marked }, 'EMPTY'],
  ['an alias', { templates: [original, { ...original, vmid: 101, assignedName: 'debian' }] }, 'EMPTY'],
  ['a channel tag', { templates: [{ ...original, tags: 'channel-stable' }] }, 'EMPTY'],
  ['a marked replica and steps', { templates: [replica], marked, hasSteps: true }, undefined],
  ['the state of another database', { hasRecoveryState: true }, 'RESTORED'],
  ['steps in a copied database', { hasSteps: true, isSqliteCopy: true }, 'RESTORED'],
  ['a new cluster in a copied database', { isSqliteCopy: true }, undefined],
])('a first scan that finds %s', (_name, change, expected) => {
  expect(classifyDatabaseLoss({ ...fresh, ...change })).toBe(expected);
});
