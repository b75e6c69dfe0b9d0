import { expect, test } from 'vitest';
import { findKnownDate, findSeparateBuilds } from '../../../src/features/placements/build-dates.ts';
import type { TemplateProfile } from '../../../src/inventory/lineage/profile.ts';

const minute = 60_000;

/** Describes an original by its discovery and `ctime`, in minutes after the first scan. */
function found(at: number, ctime?: number, history: TemplateProfile['history'] = 'CONVERTED') {
  return { discoveredAt: at * minute, builtAt: ctime && ctime * minute, history };
}

test.each([
  ['ctimes far apart in the first scan', [found(0, -900), found(0, -10)], 101],
  ['close ctimes in the first scan', [found(0, -900), found(0, -860)], undefined],
  ['no ctimes in the first scan', [found(0), found(0)], undefined],
  ['imported originals', [found(-500, -600), found(-400, -900)], 100],
  ['a build soon after the first scan', [found(0, -900), found(10, 5)], 101],
  ['inherited ctimes after the first scan', [found(10, -900), found(20, -100)], undefined],
  ['exactly two hours', [found(10), found(130)], undefined],
  ['over two hours', [found(131), found(10)], 100],
  ['six builds in turn', [40, 240, 80, 200, 120, 160].map((at) => found(at)), undefined],
  ['a gap before the last two', [found(10), found(300), found(340)], 102],
  ['a restored backup', [found(10), found(300, 5, 'RESTORED')], 100],
])('the newest of separate builds, given %s', (_, profiles, expected) => {
  const originals = profiles.map((profile, index) => ({ vmid: 100 + index, profile }));
  expect(findSeparateBuilds(originals, 0)?.newest.vmid).toBe(expected);
});

test.each([
  ['the first scan found it', { discoveredAt: 100, builtAt: 5, history: 'UNKNOWN' }, 5],
  ['the first scan found it without a ctime', { discoveredAt: 100, history: 'UNKNOWN' }, undefined],
  ['it was converted later', { discoveredAt: 200, builtAt: 5, history: 'CONVERTED' }, 200],
  ['it was restored later', { discoveredAt: 200, builtAt: 5, history: 'RESTORED' }, 5],
  ['it appeared later without a task or ctime', { discoveredAt: 200, history: 'UNKNOWN' }, undefined],
] as const)('the known date of an original if %s', (_title, profile, expected) => {
  expect(findKnownDate({ profile }, 100)).toBe(expected);
});
