import { expect, test } from 'vitest';
import type { ProblemCode } from '../../../src/domain/problem-codes.ts';
import { computeOverallState, createProblem } from '../../../src/domain/problem.ts';
import type { Cause } from '../../../src/domain/reason.ts';
import { listCommands } from '../../../src/domain/remedy-commands.ts';
import {
  attributeToCauses,
  createRunRemedy,
  groupProblems,
  identifyCause,
  omitFutileRuns,
} from '../../../src/features/status/causes.ts';
import { requireFix } from '../../../src/features/status/explanations.ts';
import { findCause } from '../../../src/proxmox/error-classification.ts';

function blocked(code: ProblemCode, vmid: number, node: string) {
  const location = { clusterId: 'lab', vmid, node };
  const cause = identifyCause(code, location, 'Copy blocked');
  return createProblem(location, {
    ...cause,
    kind: 'BLOCKED',
    code,
    subject: 'replicas',
    summary: `${vmid}`,
  });
}

test.each([
  ['SOURCE_LOCKED', { '/1': [1, 'a', 'b'], '/2': [2, 'a'] }],
  ['NO_SPACE', { '/a': [1, 'a'], '/b': [1, 'b'] }],
  ['PRIVILEGE_MISSING', { '': [1, 'a', 'b'] }],
] as const)('copies that are blocked by %s are grouped by their cause', (code, expected) => {
  const groups = groupProblems([blocked(code, 1, 'b'), blocked(code, 1, 'a'), blocked(code, 2, 'a')]);
  const entries = groups.map(({ key, vmid, nodes }) => [
    key.replace(`lab/replicas/${code}`, ''),
    [vmid, ...nodes],
  ]);
  expect(Object.fromEntries(entries)).toEqual(expected);
});

const storage = (name: string, node?: string): Cause => ({ type: 'storage', storage: name, node });
const lacks = (privilege: string, path = '/vms'): Cause => ({
  type: 'privileges',
  missing: [{ privilege, path }],
});
const lvm = { code: 'STORAGE_LOW', subject: 'storage local-lvm', cause: storage('local-lvm') } as const;

const listed = {
  full: { ...lvm, severity: 'ERROR', nodes: ['a', 'b'] },
  low: { ...lvm, severity: 'WARNING', nodes: ['a'] },
  privilege: {
    code: 'PRIVILEGE_MISSING',
    subject: 'privileges for replication',
    cause: lacks('VM.Migrate'),
    nodes: [],
  },
  edited: { code: 'MODIFIED', subject: 'templates', nodes: ['a'] },
} as const;

test.each([
  ['full', 'NO_SPACE', storage('local-lvm', 'a'), {}, ['a', 'b']],
  ['full', 'STORAGE_FULL', storage('local-lvm'), {}, ['a', 'b']],
  ['full', 'STORAGE_FULL', storage('local-lvm', 'source'), {}, null],
  ['full', 'NO_SPACE', storage('local-lvm-2'), {}, null],
  ['full', 'NO_SPACE', storage('local-lvm'), { nodes: ['c'] }, null],
  ['full', 'NO_SPACE', storage('local-lvm'), { clusterId: 'edge' }, null],
  ['full', 'STORAGE_UNAVAILABLE', undefined, {}, null],
  ['low', 'NO_SPACE', storage('local-lvm'), {}, null],
  [
    'privilege',
    'FORBIDDEN',
    findCause('FORBIDDEN', 'Permission check failed (/vms/1, VM.Migrate)'),
    {},
    ['a'],
  ],
  ['privilege', 'PRIVILEGE_MISSING', lacks('VM.Migrate', '/pool/a'), {}, ['a']],
  ['privilege', 'PRIVILEGE_MISSING', lacks('SDN.Use'), {}, null],
  ['privilege', 'PRIVILEGE_MISSING', lacks('VM.Migrate'), { subject: 'link' }, null],
  ['edited', 'COPY_MODIFIED', undefined, {}, ['a']],
  ['edited', 'NO_SPACE', storage('local-lvm'), {}, null],
] as const)('the cause "%s" and %s (%j, %j) merge on the nodes %j', (...row) => {
  const [name, code, cause, change, nodes] = row;
  const details = { ...listed[name], kind: 'BLOCKED', title: '', summary: 'A finding' } as const;
  const finding = createProblem({ clusterId: 'lab', nodes: details.nodes }, details);
  const copy = { ...blocked(code, 1, 'a'), severity: 'ERROR', cause, ...change } as const;
  expect(groupProblems(attributeToCauses([copy, finding]))).toEqual(
    nodes ? [{ ...finding, nodes, severity: 'ERROR', vmids: [1] }] : [copy, finding],
  );
});

test.each([
  [1, 't1 is'],
  [2, 't1 and t2 are'],
  [7, 't1, t2, t3, t4, t5 and 2 more are'],
])('a full storage that blocks %i templates names each once', (length, names) => {
  const details = { ...listed.full, kind: 'DEGRADED', title: '', summary: 'Full' } as const;
  const finding = createProblem({ clusterId: 'lab', nodes: details.nodes }, details);
  const copies = Array.from({ length }, (_, index) => index + 1).flatMap((vmid) =>
    details.nodes.map((node) => ({
      ...blocked('NO_SPACE', vmid, node),
      cause: lvm.cause,
      blockedTemplate: `t${vmid}`,
    })),
  );
  expect(groupProblems(attributeToCauses([finding, ...copies]))).toMatchObject([
    { key: finding.key, message: expect.stringContaining(`, ${names} not copied`) },
  ]);
});

test.each([
  ['t1', 'Blocked', 'Blocked'],
  [undefined, 'Storage fast1 is full', 'Storage fast1 is full. Meanwhile, t1 is not copied'],
])(
  'the named template (%s), not the text, decides whether a name is added',
  (namedTemplate, message, expected) => {
    const problem = { ...blocked('NO_SPACE', 1, 'a'), message, blockedTemplate: 't1', namedTemplate };
    expect(groupProblems([problem])[0]?.message).toBe(expected);
  },
);

test('the remedy of a group runs all of its templates with one command', () => {
  const problems = [1, 2].map((vmid) => ({
    ...blocked('NO_SPACE', vmid, 'a'),
    remedies: [requireFix(createRunRemedy('lab', 'Run', vmid), { code: 'FORBIDDEN' }, 'lab')],
  }));
  expect(groupProblems(problems).map(listCommands)).toEqual([
    ['template-hub doctor --cluster lab', 'template-hub replicate run --cluster lab --vmid 1 2'],
  ]);
});

test('a group keeps the warnings of every member, and counts the other summaries', () => {
  const warnings = { caution: 'Careful', deletesLastCopies: true, displacesOriginal: true };
  const problems = [{}, warnings].map((extra, index) => ({
    ...blocked('NO_SPACE', index + 1, 'a'),
    remedies: [{ ...createRunRemedy('lab', 'Run'), ...extra }],
  }));
  expect(groupProblems(problems)).toMatchObject([
    { summary: '1. There is 1 more like this', remedies: [warnings] },
  ]);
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

test.each([
  ['lab', 'PAUSED', 'WARNING', false],
  ['lab', 'NO_QUORUM', 'ERROR', false],
  ['lab', 'NODE_OFFLINE', 'WARNING', true],
  ['edge', 'PAUSED', 'WARNING', true],
] as const)('if %s has %s (%s), a run in lab is suggested: %s', (...[clusterId, code, severity, isKept]) => {
  const remedy = createRunRemedy('lab', 'Run');
  const other = createProblem(
    { clusterId },
    { kind: 'UNAVAILABLE', subject: 'cluster', code, severity, title: '', summary: '' },
  );
  expect(
    omitFutileRuns([{ ...blocked('NO_SPACE', 1, 'a'), remedies: [remedy] }, other])[0]?.remedies,
  ).toEqual(isKept ? [remedy] : []);
});
