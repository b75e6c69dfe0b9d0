import { expect, test } from 'vitest';
import { checkLinks } from '../../../../src/features/doctor/checks/links.ts';

const open = {
  fromClusterId: 'lab',
  sourceError: null,
  sourceCommands: [],
  toClusterId: 'edge',
  errorCode: null,
  errorMessage: null,
  endpoints: [],
  lines: [],
};

test('the link check passes if no transfers are blocked', () => {
  const excluded = [
    {
      sourceName: 'debian',
      state: 'EXCLUDED',
      reason: "The link's templates.exclude setting excludes template 9000",
    },
  ];
  expect(checkLinks([{ ...open, lines: excluded }])).toEqual([
    { severity: 'OK', subject: 'link', message: 'to edge: no problems found', commands: [] },
  ]);
});

test('the link check reports each problem once', () => {
  const endpoints = [{ address: '10.0.0.1:8006', error: 'The token lacks privileges' }];
  const stuck = { sourceName: 'debian', state: 'BLOCKED', reason: 'There is no storage data' };
  const checks = checkLinks([
    { ...open, endpoints, lines: [stuck, stuck, { ...stuck, sourceName: 'alpine' }] },
  ]);
  expect(checks.map(({ severity, message }) => `${severity} ${message}`)).toEqual([
    'ERROR to edge: 10.0.0.1:8006: The token lacks privileges',
    'WARNING to edge: debian, alpine: There is no storage data',
  ]);
  const held = { ...open, errorCode: 'NO_QUORUM', errorMessage: 'Cluster edge has no quorum' };
  expect(checkLinks([held, { ...held, errorCode: 'PAUSED' }]).map(({ severity }) => severity)).toEqual([
    'ERROR',
    'WARNING',
  ]);
});
