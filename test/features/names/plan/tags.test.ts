import { describe, expect, it } from 'vitest';
import {
  computeAppliedTags,
  computeDesiredTags,
  mergeTags,
  type TaggedGuest,
} from '../../../../src/features/names/plan/tags.ts';
import type { ReplicaTags } from '../../../../src/features/placements/policy/replica-tags.ts';

const none = { own: [], wanted: [] };
const policy: ReplicaTags = { copy: true, add: ['copy'], remove: ['old'] };

/** Returns the resulting tags of a guest and the state to record. */
function compute(guest: Partial<TaggedGuest>, wanted?: ReplicaTags) {
  const complete = { tags: [], last: undefined, originalTags: undefined, channels: none, ...guest };
  const desired = computeDesiredTags(complete, wanted);
  return { tags: mergeTags({ ...desired.facts, current: complete.tags }), ...desired.wanted };
}

it.each([
  ['nothing', policy, [], ['copy']],
  ['an addition', policy, ['copy'], []],
  ['a removal', policy, ['OLD'], ['copy', 'old']],
  ['a removal after the policy is gone', undefined, ['old'], ['old']],
  ['nothing after the policy is gone', undefined, [], null],
])('records only the applied changes if Proxmox refuses %s', (_title, wanted, refused, byPolicy) => {
  const last = { byPolicy: ['old'], channels: [] };
  const desired = computeDesiredTags({ tags: ['old'], last, originalTags: [], channels: none }, wanted);
  expect(computeAppliedTags(desired, last, refused)).toEqual({ byPolicy, channels: [] });
});

describe('computeDesiredTags', () => {
  it('leaves tags unchanged if no policy or channel applies', () => {
    const tags = ['linux', 'mine'];
    expect(compute({ tags, originalTags: ['gold'] })).toEqual({ tags, byPolicy: null, channels: [] });
    expect(compute({ tags }, policy)).toEqual({ tags, byPolicy: null, channels: [] });
  });

  it('assumes that tags present on both a replica and its original were copied from the original', () => {
    expect(compute({ tags: ['old', 'mine'], originalTags: ['OLD', 'linux'] }, policy)).toEqual({
      tags: ['mine', 'linux', 'copy'],
      byPolicy: ['linux', 'copy'],
      channels: [],
    });
  });

  it('applies only the tag changes made since the last reconciliation', () => {
    const last = { byPolicy: ['linux', 'copy'], channels: [] };
    const originalTags = ['gold', 'linux'];
    expect(compute({ tags: ['linux', 'mine'], last, originalTags }, policy).tags).toEqual([
      'linux',
      'mine',
      'gold',
    ]);
  });

  it('keeps inherited tags and inherits no others if the policy does not set "copy"', () => {
    const guest = { tags: ['linux', 'copy'], originalTags: ['linux', 'gold'] };
    for (const last of [undefined, { byPolicy: guest.tags, channels: [] }])
      expect(compute({ ...guest, last }, { add: ['copy'], remove: [] }).tags).toEqual(guest.tags);
  });

  it('removes the added tags from a replica when the tag policy is removed', () => {
    const last = { byPolicy: ['copy'], channels: [] };
    expect(compute({ tags: ['copy', 'mine'], last, originalTags: ['old'] })).toEqual({
      tags: ['mine'],
      byPolicy: null,
      channels: [],
    });
  });

  it('leaves the tags of a replica unchanged while its original template is missing', () => {
    const last = { byPolicy: ['linux', 'copy'], channels: [] };
    const tags = ['linux', 'mine'];
    expect(compute({ tags, last }, { ...policy, copy: false })).toEqual({ tags, ...last });
  });

  it('adds the current channel tags and removes outdated channel tags', () => {
    const last = { byPolicy: null, channels: ['channel-next'] };
    const channels = { own: ['channel-stable', 'channel-old'], wanted: ['channel-stable'] };
    expect(compute({ tags: ['channel-next', 'channel-old', 'linux'], last, channels })).toEqual({
      tags: ['linux', 'channel-stable'],
      byPolicy: null,
      channels: ['channel-stable'],
    });
  });
});
