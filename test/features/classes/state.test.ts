import { expect, test } from 'vitest';
import { deriveDeployedState } from '../../../src/features/classes/state.ts';

test.each([
  ['PLANNED', 'PLANNED', 'pve3', 'DRAFT'],
  ['PRESENT', 'PLANNED', 'pve2', 'TEACHER_ONLY'],
  ['PRESENT', 'PRESENT', 'pve3', 'READY'],
  ['IMPORTED', 'IMPORTED', 'pve3', 'READY'],
  ['PRESENT', 'PRESENT', 'pve2', 'NODE_OFFLINE'],
  ['MISSING', 'PRESENT', 'pve2', 'DEGRADED'],
] as const)(
  'a %s teacher VM and a %s student VM with %s offline are %s',
  (...[teacher, student, offline, expected]) => {
    const machines = [
      { role: 'TEACHER', state: teacher, node: 'pve1' },
      { role: 'STUDENT', state: student, node: 'pve2' },
    ] as const;
    expect(deriveDeployedState(machines, [{ name: offline, state: 'OFFLINE' }])).toBe(expected);
  },
);

test('a class is not ready while the state of its node is unknown', () => {
  const machines = [{ role: 'STUDENT', state: 'PRESENT', node: 'pve2' }] as const;
  expect(deriveDeployedState(machines, [{ name: 'pve2', state: 'UNKNOWN' }])).toBe('UNKNOWN');
});

test.each([
  ['PLANNED', 'BASES_ONLY'],
  ['PRESENT', 'READY'],
] as const)('a class with a registered base and a %s student VM is %s', (state, expected) => {
  const machines = [{ role: 'STUDENT', state, node: 'pve1' }] as const;
  expect(deriveDeployedState(machines, [], { hasRegisteredBase: true })).toBe(expected);
});
