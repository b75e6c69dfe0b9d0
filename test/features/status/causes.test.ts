import { expect, test } from 'vitest';
import { extractCommands, groupProblems, identifyCause } from '../../../src/features/status/causes.ts';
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

const own = 'hub replicate run --cluster lab --vmid 1';

test.each([
  ['The node is offline', [own]],
  ['Request a copy with: hub replicate run --vmid 1', [own]],
  ['Check the storage, then run: hub replicate remove 100 101', ['hub replicate remove 100 101']],
  ['Run "hub doctor --cluster lab" for the commands', ['hub doctor --cluster lab']],
  ['If it is stale, run "qm unlock 100" on pve-2.', ['qm unlock 100 # as root on pve-2', own]],
  ['Run "qm unlock 100" as root on pve2; then wait.', ['qm unlock 100 # as root on pve2', own]],
])('the commands of "%s" move to the remedy', (message, commands) => {
  const problem = extractCommands({ ...blocked('LOCKED', 1, 'a'), message, remedy: { commands: [own] } });
  expect(problem.remedy).toEqual({ commands });
  expect(problem.message).not.toMatch(/hub |qm /);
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
