import { expect, it } from 'vitest';
import { defaultPolicy } from '../../../../src/features/placements/policy/policy.ts';
import { validatePolicy, InvalidPolicyError } from '../../../../src/features/placements/policy/validation.ts';

it('policy validation fills in default values', () => {
  expect(validatePolicy({ paused: true })).toEqual({ ...defaultPolicy, paused: true });
});

it('policy validation reports every issue with the path of the invalid field', () => {
  const check = (raw: unknown) => () => validatePolicy(raw);
  expect(check({ limits: { perCluster: 0 }, mode: 'SOME' })).toThrow(InvalidPolicyError);
  expect(check({ limits: { perCluster: 0 }, mode: 'SOME' })).toThrow(/mode: .*limits\.perCluster: /);
  expect(check('none')).toThrow(/Invalid replication policy: policy: /);
});
