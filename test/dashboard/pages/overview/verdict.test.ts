import { expect, test } from 'vitest';
import type { PlacementCount } from '../../../../src/dashboard/live/coverage.ts';
import { reachVerdict } from '../../../../src/dashboard/pages/overview/verdict.ts';

const count = (status: PlacementCount['status']) => ({
  status,
  required: 1,
  cloneable: Number(status === 'PRESENT'),
});

test.each<[PlacementCount['status'][], string[], string]>([
  [[], [], 'empty'],
  [['PRESENT'], [], 'yes'],
  [['PRESENT', 'IN_PROGRESS', 'WAITING'], [], 'soon'],
  [['IN_PROGRESS', 'BLOCKED'], [], 'no'],
  [['PRESENT', 'MISSING'], [], 'no'],
  [['PRESENT'], ['CHANNEL_REVOKED'], 'no'],
  [['PRESENT', 'UNKNOWN'], [], 'unknown'],
  [['PRESENT'], ['SCAN_OVERDUE'], 'unknown'],
  [['IN_PROGRESS'], ['SCAN_OVERDUE'], 'unknown'],
])('placements %j with the acknowledged problems %j give the answer %s', (statuses, codes, answer) => {
  const problems = codes.map((code) => ({ code, severity: 'ERROR' as const, acknowledged: true }));
  expect(reachVerdict(statuses.map(count), problems, true)).toMatchObject({ answer, state: 'OK' });
});

test('planned copies are not on their way while no run executes', () => {
  expect(reachVerdict([count('WAITING')], [], false).answer).toBe('no');
});
