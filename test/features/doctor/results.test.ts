import { expect, test } from 'vitest';
import { createProblem } from '../../../src/domain/problem.ts';
import { applyAcknowledgements, checkProblems, reportOn } from '../../../src/features/doctor/results.ts';

test.each([
  ['DISK_MISSING', false, ['ERROR']],
  ['DISK_MISSING', true, []],
  ['FAILED', false, ['WARNING']],
  ['PENDING', false, []],
  ['UNAVAILABLE', false, []],
] as const)('doctor reports a %s problem (acknowledged: %s) as %j', (kind, acknowledged, expected) => {
  const problem = createProblem(
    {},
    { kind, code: 'UNEXPECTED', subject: 'templates', title: 'Title', summary: 'Message' },
  );
  expect(checkProblems([{ ...problem, commands: [], acknowledged }]).map(({ severity }) => severity)).toEqual(
    expected,
  );
});

test.each([
  [['pve2'], true, 'INFO'],
  [['pve2'], false, 'WARNING'],
  [['pve2', 'pve3'], true, 'WARNING'],
])(
  'offline nodes %j with a problem on pve2 (acknowledged: %s) are reported as %s',
  (nodes, acknowledged, severity) => {
    const { warn } = reportOn('nodes');
    const problem = { ...warn('NODE_OFFLINE', 'Node pve2 is offline'), nodes: ['pve2'], acknowledged };
    const check = { ...warn('NODE_OFFLINE', 'offline'), nodes };
    expect(applyAcknowledgements([check], [problem])).toMatchObject([{ severity }]);
  },
);
