import { expect, test } from 'vitest';
import { wordPolicyWarning } from '../../../../src/dashboard/pages/policy/policy-form.ts';
import {
  findUnknownPolicyNames,
  validatePolicy,
} from '../../../../src/features/placements/policy/validation.ts';

test.each([
  [{ nodes: { exclude: ['other'] } }, 'Excluded nodes'],
  [{ nodes: { include: ['other'] } }, 'Included nodes'],
  [{ templates: { include: { names: ['other'] } } }, 'Included templates'],
])('the warning about the policy %j names the field %s', (policy, label) => {
  const cluster = { nodes: ['pve1'], storages: [], templates: [{ vmid: 100, name: 'debian' }] };
  const warnings = findUnknownPolicyNames(validatePolicy(policy), cluster);
  expect(warnings.map(wordPolicyWarning)).toEqual([expect.stringContaining(`“${label}” refers to`)]);
});
