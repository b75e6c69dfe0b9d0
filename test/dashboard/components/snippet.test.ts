import { expect, test } from 'vitest';
import { findCommand } from '../../../src/dashboard/components/snippet.tsx';
import { getConnectionHint, getCredentialsHint } from '../../../src/proxmox/errors.ts';

test.each([
  [getConnectionHint('FINGERPRINT_MISMATCH', 'lab'), 'hub cluster pin lab --replace'],
  [getConnectionHint('SELF_SIGNED_CERT_IN_CHAIN', 'lab'), 'hub cluster pin lab'],
  [getConnectionHint('ECONNREFUSED', 'lab'), 'hub cluster probe lab'],
  [getCredentialsHint('lab'), 'hub doctor --cluster lab'],
  [
    'Run 4 of lab is under way: one run a cluster at a time; see: hub replicate status 4',
    'hub replicate status 4',
  ],
  ['the node lab3 is offline', undefined],
])('of %s', (message, command) => {
  expect(findCommand(message ?? '')).toBe(command);
});
