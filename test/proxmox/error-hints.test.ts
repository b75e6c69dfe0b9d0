import { expect, test } from 'vitest';
import { getConnectionHint } from '../../src/proxmox/errors.ts';

test.each([
  ['FINGERPRINT_MISMATCH', 'cluster pin lab --replace'],
  ['ERR_TLS_CERT_ALTNAME_INVALID', 'that the certificate names'],
  ['DEPTH_ZERO_SELF_SIGNED_CERT', 'pve-root-ca.pem'],
  ['UNABLE_TO_GET_ISSUER_CERT_LOCALLY', 'pve-root-ca.pem'],
  ['ENOTFOUND', 'Correct the host'],
  ['EAI_AGAIN', 'Correct the host'],
  ['ECONNREFUSED', 'is a node of cluster lab on there'],
  ['ETIMEDOUT', 'is a node of cluster lab on there'],
])('a connection that failed with %s has advice of its own', (code, words) => {
  expect(getConnectionHint(code, 'lab')?.toLowerCase()).toContain(words.toLowerCase());
});

test('there is none for what nobody can help', () => {
  expect(getConnectionHint('ECONNRESET', 'lab')).toBeUndefined();
});
