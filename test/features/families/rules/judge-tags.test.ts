import { describe, expect, it } from 'vitest';
import { judgeTags, type TaggedGuest } from '../../../../src/features/families/rules/judge-tags.ts';
import { mergeTags } from '../../../../src/features/families/rules/merge-tags.ts';
import type { ReplicaTags } from '../../../../src/features/replication/policy/replica-tags.ts';

const none = { own: [], wanted: [] };
const policy: ReplicaTags = { copy: true, add: ['copy'], remove: ['old'] };

/** The tags that a guest gets, and what is written down of them. */
function judge(guest: Partial<TaggedGuest>, wanted?: ReplicaTags) {
  const whole = { tags: [], last: undefined, ofOriginal: undefined, channels: none, ...guest };
  const judged = judgeTags(whole, wanted);
  return { tags: mergeTags({ ...judged.facts, current: whole.tags }), ...judged.wanted };
}

describe('what is wanted of tags', () => {
  it('is nothing where nobody speaks of them', () => {
    const tags = ['linux', 'mine'];
    expect(judge({ tags, ofOriginal: ['gold'] })).toEqual({ tags, byPolicy: null, channels: [] });
    expect(judge({ tags }, policy)).toEqual({ tags, byPolicy: null, channels: [] });
  });

  it('takes what a replica has in common with its original for copied', () => {
    expect(judge({ tags: ['old', 'mine'], ofOriginal: ['OLD', 'linux'] }, policy)).toEqual({
      tags: ['mine', 'linux', 'copy'],
      byPolicy: ['linux', 'copy'],
      channels: [],
    });
  });

  it('changes only what is wanted otherwise than before', () => {
    const last = { byPolicy: ['linux', 'copy'], channels: [] };
    const ofOriginal = ['gold', 'linux'];
    expect(judge({ tags: ['linux', 'mine'], last, ofOriginal }, policy).tags).toEqual([
      'linux',
      'mine',
      'gold',
    ]);
  });

  it('is what the original has once the policy says nothing any more, and then nothing', () => {
    const last = { byPolicy: ['copy'], channels: [] };
    expect(judge({ tags: ['copy', 'mine'], last, ofOriginal: ['old'] })).toEqual({
      tags: ['mine', 'old'],
      byPolicy: null,
      channels: [],
    });
  });

  it('stays as it was while the original is gone', () => {
    const last = { byPolicy: ['linux', 'copy'], channels: [] };
    const tags = ['linux', 'mine'];
    expect(judge({ tags, last }, { ...policy, copy: false })).toEqual({ tags, ...last });
  });

  it('has the tags of channels besides, and takes off those that were given before', () => {
    const last = { byPolicy: null, channels: ['channel-next'] };
    const channels = { own: ['channel-stable', 'channel-old'], wanted: ['channel-stable'] };
    expect(judge({ tags: ['channel-next', 'channel-old', 'linux'], last, channels })).toEqual({
      tags: ['linux', 'channel-stable'],
      byPolicy: null,
      channels: ['channel-stable'],
    });
  });
});
