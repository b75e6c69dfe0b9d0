import { expect, test } from 'vitest';
import { explainListingDelay } from '../../../../src/features/families/plan/listing.ts';

const channel = { name: 'base', tags: ['stable'] };
const holder = { vmid: 100, template: true, ...channel };
const other = { ...holder, name: 'debian-1', tags: [] };

test.each([
  ['a holder is not listed', holder, undefined],
  ['a holder has its former name', holder, { ...holder, name: other.name }],
  ['a holder lacks the tag', holder, { ...holder, tags: [] }],
  ['a holder is not listed as a template', holder, { ...holder, template: false }],
  ['a former holder has the name', other, { ...other, name: 'base' }],
  ['a former holder has the tag', other, { ...other, tags: ['Stable'] }],
])('the list is behind if %s', (_title, desired, listed) => {
  expect(explainListingDelay(channel, desired, listed)).toContain('100');
});

test.each([
  ['a holder has the name and the tag', holder, holder],
  ['a former holder has neither', other, other],
  ['a former holder is gone', other, undefined],
  ['only the labels of another channel differ', other, { ...other, name: 'next', tags: ['latest'] }],
])('the list is current if %s', (_title, desired, listed) => {
  expect(explainListingDelay(channel, desired, listed)).toBeUndefined();
});
