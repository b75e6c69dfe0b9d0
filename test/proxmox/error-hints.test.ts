import { expect, test } from 'vitest';
import { getConnectionHint } from '../../src/proxmox/errors.ts';

test.each([
  ['FINGERPRINT_MISMATCH', 'cluster pin lab --replace'],
  ['ERR_TLS_CERT_ALTNAME_INVALID', 'listed in the certificate'],
  ['DEPTH_ZERO_SELF_SIGNED_CERT', 'pve-root-ca.pem'],
  ['UNABLE_TO_GET_ISSUER_CERT_LOCALLY', 'pve-root-ca.pem'],
  ['ENOTFOUND', 'Correct the host'],
  ['EAI_AGAIN', 'Correct the host'],
  ['ECONNREFUSED', 'node is running'],
  ['ETIMEDOUT', 'node is running'],
])('getConnectionHint suggests a fix for the connection error %s', (code, expected) => {
  expect(getConnectionHint(code, 'lab')?.toLowerCase()).toContain(expected.toLowerCase());
});

test('getConnectionHint returns no hint for a connection reset', () => {
  expect(getConnectionHint('ECONNRESET', 'lab')).toBeUndefined();
});
