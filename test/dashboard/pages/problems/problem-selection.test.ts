import { expect, test } from 'vitest';
import {
  isClassProblem,
  isLinkProblem,
  splitProblems,
} from '../../../../src/dashboard/pages/problems/problem-selection.ts';

test('each problem is in one list, and those that need action come before those that soon will', () => {
  const note = { severity: 'INFO', acknowledged: false, warnsAt: null } as const;
  const waiting = { ...note, warnsAt: '2027-01-01T00:00:00Z' };
  const error = { ...note, severity: 'ERROR' } as const;
  const warning = { ...note, severity: 'WARNING' } as const;
  const acknowledged = [warning, waiting, note].map((problem) => ({ ...problem, acknowledged: true }));
  expect(splitProblems([note, waiting, error, ...acknowledged, warning])).toEqual({
    open: [error, warning, waiting],
    notes: [note],
    acknowledged,
  });
});

function locate(key: string, vmids: number[] = []) {
  const [clusterId = '', subject = ''] = key.split('/');
  return { key, clusterId, subject, vmids };
}

const guests = [{ clusterId: 'lab', vmid: 400 }];

test.each([
  ['the class', locate('lab/classes/CLASS_DEGRADED/1'), true],
  ['a class with a similar number', locate('lab/classes/CLASS_DEGRADED/11'), false],
  ['a class whose lost base had the same VMID', locate('lab/classes/CLASS_BASE_MISSING/2', [400]), false],
  ['its base among other templates', locate('lab/bridge-lan/BRIDGE_MISSING', [300, 400]), true],
  ["its base's VMID in another cluster", locate('edge/templates/MODIFIED/400', [400]), false],
  ['a run with its number', locate('lab/runs/RUN_STALLED/1'), false],
])("a class's page and a problem of %s", (_name, problem, isShown) => {
  expect(isClassProblem(problem, 1, guests)).toBe(isShown);
});

test.each([
  ['a link', locate('edge/link/PAUSED/lab'), true],
  ['a link copy', locate('lab/templates/MODIFIED/400', [400]), true],
  ["a link copy's VMID in another cluster", locate('edge/templates/MODIFIED/400', [400]), false],
  ['a storage that blocks a transfer', { ...locate('lab/storage/STORAGE_LOW'), blocksTransfer: true }, true],
  ['another storage', { ...locate('lab/storage/STORAGE_LOW'), blocksTransfer: false }, false],
])('the links page and a problem of %s', (_name, problem, isShown) => {
  expect(isLinkProblem(problem, guests)).toBe(isShown);
});
