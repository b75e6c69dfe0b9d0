import { describe, expect, it } from 'vitest';
import {
  computeDesiredTags,
  mergeTags,
  type TaggedGuest,
} from '../../../../src/features/families/plan/tags.ts';
import type { ReplicaTags } from '../../../../src/features/replication/policy/replica-tags.ts';

const none = { own: [], wanted: [] };
const policy: ReplicaTags = { copy: true, add: ['copy'], remove: ['old'] };

/** The tags that a guest gets, and what is written down of them. */
function compute(guest: Partial<TaggedGuest>, wanted?: ReplicaTags) {
  const whole = { tags: [], last: undefined, originalTags: undefined, channels: none, ...guest };
  const judged = computeDesiredTags(whole, wanted);
  return { tags: mergeTags({ ...judged.facts, current: whole.tags }), ...judged.wanted };
}

describe('what is wanted of tags', () => {
  it('is nothing where nobody speaks of them', () => {
    const tags = ['linux', 'mine'];
    expect(compute({ tags, originalTags: ['gold'] })).toEqual({ tags, byPolicy: null, channels: [] });
    expect(compute({ tags }, policy)).toEqual({ tags, byPolicy: null, channels: [] });
  });

  it('takes what a replica has in common with its original for copied', () => {
    expect(compute({ tags: ['old', 'mine'], originalTags: ['OLD', 'linux'] }, policy)).toEqual({
      tags: ['mine', 'linux', 'copy'],
      byPolicy: ['linux', 'copy'],
      channels: [],
    });
  });

  it('changes only what is wanted otherwise than before', () => {
    const last = { byPolicy: ['linux', 'copy'], channels: [] };
    const originalTags = ['gold', 'linux'];
    expect(compute({ tags: ['linux', 'mine'], last, originalTags }, policy).tags).toEqual([
      'linux',
      'mine',
      'gold',
    ]);
  });

  it('is what the original has once the policy says nothing any more, and then nothing', () => {
    const last = { byPolicy: ['copy'], channels: [] };
    expect(compute({ tags: ['copy', 'mine'], last, originalTags: ['old'] })).toEqual({
      tags: ['mine', 'old'],
      byPolicy: null,
      channels: [],
    });
  });

  it('stays as it was while the original is gone', () => {
    const last = { byPolicy: ['linux', 'copy'], channels: [] };
    const tags = ['linux', 'mine'];
    expect(compute({ tags, last }, { ...policy, copy: false })).toEqual({ tags, ...last });
  });

  it('has the tags of channels besides, and takes off those that were given before', () => {
    const last = { byPolicy: null, channels: ['channel-next'] };
    const channels = { own: ['channel-stable', 'channel-old'], wanted: ['channel-stable'] };
    expect(compute({ tags: ['channel-next', 'channel-old', 'linux'], last, channels })).toEqual({
      tags: ['linux', 'channel-stable'],
      byPolicy: null,
      channels: ['channel-stable'],
    });
  });
});
