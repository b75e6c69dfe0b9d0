import { describe, expect, it } from 'vitest';
import { computeReplicaTags } from '../../../../src/features/replication/policy/replica-tags.ts';
import {
  validatePolicy,
  InvalidPolicyError,
} from '../../../../src/features/replication/policy/validation.ts';

function findFaults(tags: object): string[] {
  try {
    validatePolicy({ tags });
    return [];
  } catch (error) {
    if (!(error instanceof InvalidPolicyError)) throw error;
    return error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`);
  }
}

describe('tags of replicas', () => {
  it('are not spoken of unless somebody does, and then follow the original', () => {
    expect(validatePolicy({}).tags).toBeUndefined();
    expect(validatePolicy({ tags: {} }).tags).toEqual({ copy: true, add: [], remove: [] });
  });

  it.each([
    [{ copy: true, add: [], remove: [] }, ['Linux', 'gold']],
    [{ copy: true, add: ['copy'], remove: ['LINUX'] }, ['gold', 'copy']],
    [{ copy: false, add: ['copy'], remove: [] }, ['copy']],
    [{ copy: false, add: [], remove: ['gold'] }, []],
  ])('%o', (policy, expected) => {
    expect(computeReplicaTags(policy, ['Linux', 'gold'])).toEqual(expected);
  });

  it.each([
    [{ add: ['two words'] }, /^tags\.add\.0: must be a tag: letters/],
    [{ remove: ['-x'] }, /^tags\.remove\.0: must be a tag/],
    [{ add: ['ok', 'Channel-stable'] }, /^tags\.add\.1: must not begin with "channel-": such tags follow/],
    [{ add: ['Gold'], remove: ['gold'] }, /^tags\.add\.0: Gold is in "remove" as well/],
    [{ keep: ['gold'] }, /^tags: /],
  ])('%o is refused with words', (tags, words) => {
    expect(findFaults(tags)).toEqual([expect.stringMatching(words)]);
  });

  it('takes what Proxmox takes', () => {
    expect(findFaults({ add: ['_a', '9', 'v1.2+b-3_X'], remove: ['gold'] })).toEqual([]);
  });
});
