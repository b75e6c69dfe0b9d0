import { expect, test } from 'vitest';
import { computeOrphanedAt, isInWaitingPeriod } from '../../src/inventory/waiting-period.ts';

const minute = 60_000;
const orphanedAt = new Date(0);

test.each([
  ['ORPHANED', 0, true],
  ['ORPHANED', 119, true],
  ['ORPHANED', 120, false],
  ['ORPHANED', -1, true],
  ['ORPHANED', -1000, false],
  ['OUTDATED', 1, false],
] as const)('a replica that is %s after %i minutes is waiting: %s', (state, minutes, expected) => {
  expect(isInWaitingPeriod({ state, orphanedAt }, minutes * minute)).toBe(expected);
});

const at = 60 * minute;

test.each([
  ['a loss starts', ['PRESENT', 'ORPHANED'], 0, new Date(at)],
  ['a later scan keeps', ['ORPHANED', 'ORPHANED'], 0, orphanedAt],
  ['a fresh rebuild keeps', ['ORPHANED', 'OUTDATED'], 1, orphanedAt],
  ['the loss of a fresh rebuild keeps', ['OUTDATED', 'ORPHANED'], 1, orphanedAt],
  ['time alone keeps', ['OUTDATED', 'OUTDATED'], 10, orphanedAt],
  ['the loss of a rebuild that has lasted restarts', ['OUTDATED', 'ORPHANED'], 10, new Date(at)],
  ['an adoption clears', ['ORPHANED', 'PRESENT'], 0, null],
] as const)('%s the waiting period', (_, [before, state], sourceMinutes, expected) => {
  const scanned = { state, at, sourceDiscoveredAt: at - sourceMinutes * minute, isSourceReplaced: false };
  expect(computeOrphanedAt({ state: before, orphanedAt }, scanned)).toEqual(expected);
});

test.each([
  ['a fresh rebuild keeps', 1, orphanedAt],
  ['a rebuild that has lasted clears', 10, null],
])('the replacement of %s the waiting period', (_, sourceMinutes, expected) => {
  const state = 'OUTDATED';
  const source = { sourceDiscoveredAt: at - sourceMinutes * minute, isSourceReplaced: true };
  expect(computeOrphanedAt({ state, orphanedAt }, { state, at, ...source })).toEqual(expected);
});
