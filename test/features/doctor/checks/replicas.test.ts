import { expect, it } from 'vitest';
import { checkPlacements } from '../../../../src/features/doctor/checks/replicas.ts';
import type { PlannedPlacement } from '../../../../src/features/replication/plan/types.ts';

const place: PlannedPlacement = {
  sourceVmid: 100,
  sourceName: 't',
  node: 'pve1',
  status: 'PRESENT',
};

function impossible(
  code: 'NO_STORAGE' | 'NODE_OFFLINE' | 'PRIVILEGE_MISSING',
  message: string,
): PlannedPlacement {
  return { ...place, status: 'BLOCKED', reason: { code, message } };
}

it('checkPlacements reports each problem at most once', () => {
  const warning = { code: 'BRIDGE_MISSING', message: 'no bridge' } as const;
  const checks = checkPlacements([
    place,
    impossible('NO_STORAGE', 'no storage'),
    impossible('NO_STORAGE', 'no storage'),
    impossible('NODE_OFFLINE', 'offline'),
    impossible('PRIVILEGE_MISSING', 'no privilege'),
    { ...place, status: 'WAITING', warnings: [warning] },
    { ...place, status: 'EXCLUDED', reason: { code: 'EXCLUDED_NODE', message: 'excluded' } },
  ]);
  expect(checks.map(({ severity, message }) => `${severity} ${message}`)).toEqual([
    `WARNING ${place.sourceName}: no storage`,
    'WARNING no bridge',
  ]);
  expect(checkPlacements([place])).toMatchObject([{ severity: 'OK' }]);
});

it('doctor truncates a long list of findings', () => {
  const many = Array.from({ length: 14 }, (_, index) => impossible('NO_STORAGE', `no storage ${index}`));
  const checks = checkPlacements(many);
  expect(checks).toHaveLength(11);
  expect(checks.at(-1)?.message).toBe(
    '4 more not shown; run "template-hub replicate plan" for the full list',
  );
});
