import { expect, test } from 'vitest';
import { checkLinks } from '../../../../src/features/doctor/checks/links.ts';

const open = { toClusterId: 'edge', errorCode: null, errorMessage: null, entries: [], lines: [] };

test('a link is well when nothing keeps templates from going over it', () => {
  const wished = [{ state: 'NOT_WANTED', reason: 'The link excludes template 9000' }];
  expect(checkLinks([{ ...open, lines: wished }])).toEqual([
    { level: 'ok', subject: 'link', message: 'to edge: nothing keeps templates from going there' },
  ]);
});

test('ways in that are closed and each reason are told once', () => {
  const entries = [{ address: '10.0.0.1:8006', fault: 'The token lacks rights' }];
  const stuck = { state: 'NOT_POSSIBLE', reason: 'There is no storage data' };
  const checks = checkLinks([{ ...open, entries, lines: [stuck, stuck] }]);
  expect(checks.map(({ level, message }) => `${level} ${message}`)).toEqual([
    'fail to edge: 10.0.0.1:8006: The token lacks rights',
    'warn to edge: There is no storage data',
  ]);
  const held = { ...open, errorCode: 'NO_QUORUM', errorMessage: 'Cluster edge has no quorum' };
  expect(checkLinks([held, { ...held, errorCode: 'PAUSED' }]).map(({ level }) => level)).toEqual([
    'fail',
    'warn',
  ]);
});
