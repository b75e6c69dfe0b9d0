import { expect, test } from 'vitest';
import { findCommand } from '../../../src/dashboard/components/snippet.tsx';
import { getConnectionHint, getCredentialsHint } from '../../../src/proxmox/errors.ts';

test.each([
  [getConnectionHint('FINGERPRINT_MISMATCH', 'lab'), 'hub cluster pin lab --replace'],
  [getConnectionHint('SELF_SIGNED_CERT_IN_CHAIN', 'lab'), 'hub cluster pin lab'],
  [getConnectionHint('ECONNREFUSED', 'lab'), 'hub cluster probe lab'],
  [getCredentialsHint('lab'), 'hub doctor --cluster lab'],
  ['Run 4 is already in progress on lab; see: hub replicate status 4', 'hub replicate status 4'],
  ['Run "hub doctor --cluster lab" for details', 'hub doctor --cluster lab'],
  ['Run hub cluster pin lab. Then restart the server.', 'hub cluster pin lab'],
  ['the node lab3 is offline', undefined],
])('the dashboard extracts the suggested command, if any, from "%s"', (message, command) => {
  expect(findCommand(message ?? '')).toBe(command);
});
