import { expect, it } from 'vitest';
import { defaultPolicy } from '../../../../src/features/replication/policy/policy.ts';
import {
  validatePolicy,
  InvalidPolicyError,
} from '../../../../src/features/replication/policy/validation.ts';

it('fills in what a policy does not say', () => {
  expect(validatePolicy({ paused: true })).toEqual({ ...defaultPolicy, paused: true });
});

it('names everything that is wrong with a policy, by its place', () => {
  const check = (written: unknown) => () => validatePolicy(written);
  expect(check({ limits: { perCluster: 0 }, mode: 'SOME' })).toThrow(InvalidPolicyError);
  expect(check({ limits: { perCluster: 0 }, mode: 'SOME' })).toThrow(/mode: .*limits\.perCluster: /);
  expect(check('none')).toThrow(/does not fit\. policy: /);
});
