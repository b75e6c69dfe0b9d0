import { expect, it } from 'vitest';
import { checkPolicy, InvalidPolicyError } from '../../../../src/features/replication/policy/check-policy.ts';
import { defaultPolicy } from '../../../../src/features/replication/policy/policy.ts';

it('fills in what a policy does not say', () => {
  expect(checkPolicy({ paused: true })).toEqual({ ...defaultPolicy, paused: true });
});

it('names everything that is wrong with a policy, by its place', () => {
  const check = (written: unknown) => () => checkPolicy(written);
  expect(check({ limits: { perCluster: 0 }, mode: 'SOME' })).toThrow(InvalidPolicyError);
  expect(check({ limits: { perCluster: 0 }, mode: 'SOME' })).toThrow(/mode: .*limits\.perCluster: /);
  expect(check('none')).toThrow(/does not fit\. policy: /);
});
