import { describe, expect, it } from 'vitest';
import {
  computeInitialTags,
  computeReplicaTags,
} from '../../../../src/features/placements/policy/replica-tags.ts';
import { validatePolicy, InvalidPolicyError } from '../../../../src/features/placements/policy/validation.ts';

function findIssues(tags: object): string[] {
  try {
    validatePolicy({ tags });
    return [];
  } catch (error) {
    if (!(error instanceof InvalidPolicyError)) throw error;
    return error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`);
  }
}

describe('the replica tag policy', () => {
  it('copies the tags of the original only on request', () => {
    expect(validatePolicy({}).tags).toBeUndefined();
    expect(validatePolicy({ tags: {} }).tags).toEqual({ add: [], remove: [] });
    const tags = ['gold', 'channel-stable'];
    expect(computeInitialTags(undefined, tags)).toEqual([]);
    expect(computeInitialTags({ add: ['copy'], remove: [] }, tags)).toEqual(['copy']);
    expect(computeInitialTags({ copy: true, add: [], remove: [] }, tags)).toEqual(['gold']);
  });

  it.each([
    [{ copy: true, add: [], remove: [] }, ['Linux', 'gold']],
    [{ copy: true, add: ['copy'], remove: ['LINUX'] }, ['gold', 'copy']],
    [{ copy: false, add: ['copy'], remove: [] }, ['copy']],
    [{ copy: false, add: [], remove: ['gold'] }, []],
  ])('derives the tags of a replica from the settings %o', (policy, expected) => {
    expect(computeReplicaTags(policy, ['Linux', 'gold'])).toEqual(expected);
  });

  it.each([
    [{ add: ['two words'] }, /^tags\.add\.0: must start with a letter/],
    [{ remove: ['-x'] }, /^tags\.remove\.0: must start with a letter/],
    [{ add: ['ok', 'Channel-stable'] }, /^tags\.add\.1: must not start with "channel-", which is reserved/],
    [{ add: ['Gold'], remove: ['gold'] }, /^tags\.add\.0: cannot be in both "add" and "remove"/],
    [{ keep: ['gold'] }, /^tags: /],
  ])('rejects the invalid settings %o and explains why', (tags, pattern) => {
    expect(findIssues(tags)).toEqual([expect.stringMatching(pattern)]);
  });

  it('accepts tags that are valid in Proxmox', () => {
    expect(findIssues({ add: ['_a', '9', 'v1.2+b-3_X'], remove: ['gold'] })).toEqual([]);
  });
});
