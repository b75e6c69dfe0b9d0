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

test('a step that only goes on turns once more, for what was written while it was looked at, and then no more', () => {
  const memory = new StepChangeTracker();
  expect(memory.compare('a', 'b')(planned)).toBe(true);
  expect(memory.compare('b', 'c')(planned)).toBe(true);
  expect(memory.compare('c', 'd')(planned)).toBe(false);
  expect(memory.compare('d', 'e')(cloning)).toBe(true);
});

test('who was told less than others is told what they know', () => {
  const memory = new StepChangeTracker();
  for (const [after, until] of ['ab', 'bc', 'cd']) memory.compare(after, until ?? '')(planned);
  // This one read before the others saw it cloning.
  expect(memory.compare('c', 'd')(planned)).toBe(false);
  expect(memory.compare('c', 'd')(cloning)).toBe(true);
  expect(memory.compare('d', 'e')(cloning)).toBe(true);
  expect(memory.compare('b', 'f')(cloning)).toBe(true);
  expect(memory.compare('of another server', 'f')(cloning)).toBe(true);
  expect(memory.compare('e', 'f')(cloning)).toBe(false);
});
