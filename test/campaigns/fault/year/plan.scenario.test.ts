import { expect, test } from 'vitest';
import { createRandom } from '../../../features/replication/support/random.ts';
import { planWeeks } from './plan.ts';

test.each([4, 6, 15, 52])('%i weeks contain every kind of event', (length) => {
  const weeks = planWeeks(length, createRandom(length));
  const kinds = (['outage', 'accident', 'weekend'] as const).map(
    (slot) => new Set(weeks.flatMap((week) => week[slot] ?? [])).size,
  );
  expect(weeks).toHaveLength(length);
  expect(kinds).toEqual([4, 4, 3]);
  expect(weeks.some(({ isReceiverDown }) => isReceiverDown)).toBe(true);
});
