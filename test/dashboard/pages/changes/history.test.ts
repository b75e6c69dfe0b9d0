import { expect, test } from 'vitest';
import { advanceVisit, parseVisit, serializeVisit } from '../../../../src/dashboard/pages/changes/history.ts';

const minute = 60_000;

test('the dashboard assumes a first visit if no valid visit time is stored', () => {
  expect(advanceVisit(parseVisit(null), 5)).toEqual({ at: 5 });
  expect(parseVisit('nonsense')).toBeUndefined();
});

test('a page view starts a new visit after a long absence, but not after a reload', () => {
  const monday = advanceVisit(undefined, 0);
  const tuesday = advanceVisit(parseVisit(serializeVisit(monday)), 1000 * minute);
  expect(tuesday.before).toBe(0);
  const again = advanceVisit(parseVisit(serializeVisit(tuesday)), 1010 * minute);
  expect(again).toEqual({ at: 1010 * minute, before: 0 });
});
