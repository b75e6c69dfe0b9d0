import { expect, test } from 'vitest';
import { findAbandonedBuilds, markDiscarded } from '../../../src/features/placements/abandoned.ts';

const discarded = markDiscarded('{}', true);

test.each([
  ['was removed or lost', '{}', [], false],
  ['was removed with its templates', discarded, [], true],
  ['was removed again without them', markDiscarded(discarded, false), [], false],
  ['was added again', discarded, [{ name: 'linux', dormant: false, builds: [] }], undefined],
  ['left the clusters file', discarded, [{ name: 'linux', dormant: true, builds: ['a'] }], false],
  ['has a successor', discarded, [{ name: 'other', dormant: false, builds: ['a'] }], undefined],
])('a build whose family %s', (_name, plan, families, isDiscarded) => {
  const builds = [{ buildId: 'a', family: 'linux', version: '1', plan }];
  expect(findAbandonedBuilds(builds, families).get('a')?.isDiscarded).toBe(isDiscarded);
});
