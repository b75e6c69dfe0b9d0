import { Socket } from 'node:net';
import { TLSSocket, type PeerCertificate } from 'node:tls';
import { describe, expect, it } from 'vitest';
import { checkFingerprint, getServerName } from '../../../src/proxmox/http/tls.ts';

/** Builds a certificate stub with the given fingerprint. */
function createCertificate(fingerprint256: string): PeerCertificate {
  return { ...new TLSSocket(new Socket()).getPeerCertificate(), fingerprint256 };
}

const [actual, other] = ['AB', 'CD'].map((pair) => Array(32).fill(pair).join(':'));

describe('checkFingerprint', () => {
  it.each([
    [[actual], true],
    [[other, actual], true],
    [['ab'.repeat(32)], true],
    [[other], false],
    [[], false],
    [['nonsense'], false],
  ])(
    'accepts a certificate only if its fingerprint is pinned (pins: %j, accepted: %s)',
    (pinned, isAccepted) => {
      const check = () => checkFingerprint(createCertificate(String(actual)), pinned.map(String));
      if (isAccepted) expect(check).not.toThrow();
      else expect(check).toThrow(`unpinned SHA-256 fingerprint ${actual}`);
    },
  );

  it('rejects a certificate without a fingerprint', () => {
    expect(() => checkFingerprint(createCertificate(''), [''])).toThrow(/fingerprint/);
  });
});

it('getServerName returns an empty TLS server name (SNI) for an IP address', () => {
  expect(['pve1.example.org', '10.0.0.1', 'fd00::11'].map(getServerName)).toEqual([
    'pve1.example.org',
    '',
    '',
  ]);
});
