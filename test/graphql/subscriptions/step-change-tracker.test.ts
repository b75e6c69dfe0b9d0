import { expect, test } from 'vitest';
import {
  StepChangeTracker,
  type StepSnapshot,
} from '../../../src/graphql/subscriptions/step-change-tracker.ts';

const planned: StepSnapshot = {
  id: 1,
  phase: 'PLANNED',
  attempts: 0,
  vmid: null,
  errorCode: null,
  errorMessage: null,
};
const cloning = { ...planned, phase: 'CLONING', attempts: 1 };

test('StepChangeTracker stops reporting an unchanged step after two polls', () => {
  const memory = new StepChangeTracker();
  expect(memory.compare('a', 'b')(planned)).toBe(true);
  expect(memory.compare('b', 'c')(planned)).toBe(true);
  expect(memory.compare('c', 'd')(planned)).toBe(false);
  expect(memory.compare('d', 'e')(cloning)).toBe(true);
});

test('StepChangeTracker reports a step change to a subscriber whose cursor is outdated or unknown', () => {
  const memory = new StepChangeTracker();
  for (const [after, until] of ['ab', 'bc', 'cd']) memory.compare(after, until ?? '')(planned);
  // This subscriber read the step before the others saw it in the CLONING phase.
  expect(memory.compare('c', 'd')(planned)).toBe(false);
  expect(memory.compare('c', 'd')(cloning)).toBe(true);
  expect(memory.compare('d', 'e')(cloning)).toBe(true);
  expect(memory.compare('b', 'f')(cloning)).toBe(true);
  expect(memory.compare('unknown cursor', 'f')(cloning)).toBe(true);
  expect(memory.compare('e', 'f')(cloning)).toBe(false);
});
