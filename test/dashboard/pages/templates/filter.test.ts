import { expect, test } from 'vitest';
import type { Placement } from '../../../../src/dashboard/live/fragments.ts';
import { findVmid, isReadyToCopy, matches } from '../../../../src/dashboard/pages/templates/filter.ts';
import { getDisplayState } from '../../../../src/domain/display-state.ts';
import { createOriginal } from '../../support/rows.ts';

const createRow = (placement: Partial<Placement>) =>
  createOriginal({ vmid: 9000 }, [{ node: 'lab1', vmid: 123, cloneable: false, ...placement }]);

test.each<[Partial<Placement>, string]>([
  [{ cloneable: true }, 'PRESENT'],
  [{ cloneable: true, isOriginal: true }, 'ORIGINAL'],
  [{ required: false }, 'REVOKED'],
  [{ status: 'SHARED', integrity: null }, 'UNUSABLE'],
  [{ nodeState: 'OFFLINE', isOriginal: true }, 'OFFLINE'],
  [{ nodeState: 'OFFLINE', status: 'BLOCKED' }, 'OFFLINE'],
  [{ nodeState: 'OFFLINE', status: 'EXCLUDED' }, 'EXCLUDED'],
  [{ status: 'EXCLUDED', reasonCode: 'ON_DEMAND' }, 'ON_DEMAND'],
  [{ status: 'OUTDATED', reasonCode: 'ON_DEMAND' }, 'OUTDATED'],
  [{ status: 'OUTDATED' }, 'OUTDATED'],
  [{ status: 'OUTDATED', integrity: 'OUTDATED' }, 'OUTDATED'],
  [{ status: 'OUTDATED', integrity: 'MODIFIED' }, 'MODIFIED'],
  [{ status: 'OUTDATED', integrity: 'DISK_MISSING' }, 'DISK_MISSING'],
  [{ status: 'IN_PROGRESS', integrity: 'OUTDATED' }, 'IN_PROGRESS'],
])('%o is shown and filtered as %s', (placement, state) => {
  const row = createRow(placement);
  expect(row.placements.map(getDisplayState)).toEqual([state]);
  expect(matches(row, { state })).toBe(true);
});

test('a VMID is shown only if the copy exists', () => {
  expect(createRow({}).placements.map(findVmid)).toEqual([123]);
  expect(createRow({ status: 'FAILED', integrity: null }).placements.map(findVmid)).toEqual([null]);
});

test('the search finds a template by the VMID of a copy', () => {
  expect(['123', '124'].map((text) => matches(createRow({}), { text }))).toEqual([true, false]);
});

test.each<[Partial<Placement>, boolean]>([
  [{ status: 'MISSING' }, true],
  [{ status: 'FAILED' }, true],
  [{ status: 'OUTDATED' }, true],
  [{ status: 'EXCLUDED', reasonCode: 'ON_DEMAND' }, true],
  [{ cloneable: true }, false],
  [{ status: 'EXCLUDED' }, false],
  [{ status: 'WAITING' }, true],
  [{ status: 'WAITING', step: { id: '1', phase: 'PLANNED', percent: 0, cloneSourceNode: null } }, false],
  [{ status: 'BLOCKED' }, false],
  [{ status: 'OUTDATED', nodeState: 'OFFLINE' }, false],
  [{ status: 'OUTDATED', integrity: 'MODIFIED' }, false],
])('%o is ready to copy: %s', (placement, expected) => {
  expect(isReadyToCopy(createRow(placement))).toBe(expected);
});
