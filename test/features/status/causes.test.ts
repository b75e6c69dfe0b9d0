import { expect, test } from 'vitest';
import { attributeToCauses, groupProblems, identifyCause } from '../../../src/features/status/causes.ts';
import { computeOverallState, createProblem } from '../../../src/lib/problem.ts';

function blocked(code: string, vmid: number, node: string) {
  const location = { clusterId: 'lab', vmid, node };
  const cause = identifyCause(code, location, 'Copy blocked');
  return createProblem(location, {
    ...cause,
    kind: 'BLOCKED',
    code,
    subject: 'replicas',
    message: `${vmid}`,
  });
}

test.each([
  ['SOURCE_LOCKED', { '/1': [1, 'a', 'b'], '/2': [2, 'a'] }],
  ['NO_SPACE', { '/a': [1, 'a'], '/b': [1, 'b'] }],
  ['PRIVILEGE_MISSING', { '': [1, 'a', 'b'] }],
])('copies that are blocked by %s are grouped by their cause', (code, expected) => {
  const groups = groupProblems([blocked(code, 1, 'b'), blocked(code, 1, 'a'), blocked(code, 2, 'a')]);
  const entries = groups.map(({ key, vmid, nodes }) => [
    key.replace(`lab/replicas/${code}`, ''),
    [vmid, ...nodes],
  ]);
  expect(Object.fromEntries(entries)).toEqual(expected);
});

const listed = {
  full: { code: 'STORAGE_LOW', subject: 'storage local-lvm', severity: 'ERROR', nodes: ['a', 'b'] },
  low: { code: 'STORAGE_LOW', subject: 'storage local-lvm', severity: 'WARNING', nodes: ['a'] },
  privilege: { code: 'PRIVILEGE_MISSING', subject: 'privileges for replication', nodes: [] },
  edited: { code: 'MODIFIED', subject: 'templates', nodes: ['a'] },
} as const;

test.each([
  ['full', 'NO_SPACE', 'Storage local-lvm is full', {}, ['a', 'b']],
  ['full', 'STORAGE_FULL', 'No space on local-lvm.', {}, ['a', 'b']],
  ['full', 'NO_SPACE', 'Storage local-lvm-2 is full', {}, null],
  ['full', 'NO_SPACE', 'Storage local-lvm is full', { nodes: ['c'] }, null],
  ['full', 'NO_SPACE', 'Storage local-lvm is full', { clusterId: 'edge' }, null],
  ['full', 'STORAGE_UNAVAILABLE', 'Storage local-lvm is inactive', {}, null],
  ['low', 'NO_SPACE', 'Storage local-lvm is too small', {}, null],
  ['privilege', 'FORBIDDEN', 'Permission check failed (/vms/1, VM.Migrate)', {}, ['a']],
  ['privilege', 'PRIVILEGE_MISSING', 'The account needs VM.Migrate.', {}, ['a']],
  ['privilege', 'PRIVILEGE_MISSING', 'The account needs SDN.Use', {}, null],
  ['privilege', 'PRIVILEGE_MISSING', 'The token needs VM.Migrate', { subject: 'link' }, null],
  ['edited', 'COPY_MODIFIED', 'Edited', {}, ['a']],
  ['edited', 'NO_SPACE', 'Full', {}, null],
] as const)('the cause "%s" and %s (%s, %j) merge on the nodes %j', (...row) => {
  const [name, code, message, change, nodes] = row;
  const details = {
    ...listed[name],
    kind: 'BLOCKED',
    message: 'The account needs VM.Migrate on /vms',
  } as const;
  const cause = createProblem({ clusterId: 'lab', nodes: details.nodes }, details);
  const copy = { ...blocked(code, 1, 'a'), severity: 'ERROR', message, ...change } as const;
  expect(groupProblems(attributeToCauses([copy, cause]))).toEqual(
    nodes ? [{ ...cause, nodes, severity: 'ERROR' }] : [copy, cause],
  );
});

test.each([
  [[], 'OK'],
  [[['INFO', false]], 'OK'],
  [[['ERROR', true]], 'OK'],
  [
    [
      ['ERROR', true],
      ['WARNING', false],
    ],
    'WARNING',
  ],
  [
    [
      ['WARNING', false],
      ['ERROR', false],
    ],
    'ERROR',
  ],
] as const)('the overall state of %j is %s', (problems, state) => {
  expect(computeOverallState(problems.map(([severity, acknowledged]) => ({ severity, acknowledged })))).toBe(
    state,
  );
});
