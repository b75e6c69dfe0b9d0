import { expect, test } from 'vitest';
import { findCommand, splitAdvice } from '../../../src/dashboard/components/snippet.tsx';
import { getConnectionHint, getCredentialsHint } from '../../../src/proxmox/errors.ts';

test.each([
  [getConnectionHint('FINGERPRINT_MISMATCH', 'lab'), 'hub cluster pin lab --replace'],
  [getConnectionHint('SELF_SIGNED_CERT_IN_CHAIN', 'lab'), 'hub cluster pin lab'],
  [getConnectionHint('ECONNREFUSED', 'lab'), 'hub cluster probe lab'],
  [getCredentialsHint('lab'), 'hub doctor --cluster lab'],
  ['Run 4 is already in progress on lab; see: hub replicate status 4', 'hub replicate status 4'],
  ['Run "hub doctor --cluster lab" for details', 'hub doctor --cluster lab'],
  ['Run hub cluster pin lab. Then restart the server.', 'hub cluster pin lab'],
  ['To try again anyway, run: hub family build debian --force', 'hub family build debian --force'],
  [
    'Run on lab1: pvesm free a:iso/x.iso && pvesm free a:import/y.raw',
    'pvesm free a:iso/x.iso && pvesm free a:import/y.raw',
  ],
  ['the node lab3 is offline', undefined],
])('the dashboard extracts the suggested command, if any, from "%s"', (message, command) => {
  expect(findCommand(message ?? '')).toBe(command);
});

test('each problem in a message keeps its own Proxmox commands', () => {
  const grant = 'pveum role add Builder\npveum acl modify / -role Builder';
  expect(splitAdvice(`No privilege. Run:\n${grant}\nNo bridge\nNo pool. Run:\npveum pool add a`)).toEqual([
    { text: 'No privilege. Run:', command: grant },
    { text: 'No bridge', command: undefined },
    { text: 'No pool. Run:', command: 'pveum pool add a' },
  ]);
});
