import { Socket } from 'node:net';
import { TLSSocket, type PeerCertificate } from 'node:tls';
import { describe, expect, it } from 'vitest';
import { checkFingerprint, getServerName } from '../../../src/proxmox/http/tls.ts';

/** A certificate of which only the fingerprint is looked at. */
function shown(fingerprint256: string): PeerCertificate {
  return { ...new TLSSocket(new Socket()).getPeerCertificate(), fingerprint256 };
}

const [one, other] = ['AB', 'CD'].map((pair) => Array(32).fill(pair).join(':'));

describe('a pinned certificate', () => {
  it.each([
    [[one], true],
    [[other, one], true],
    [['ab'.repeat(32)], true],
    [[other], false],
    [[], false],
    [['nonsense'], false],
  ])('%j: %s', (pinned, isGood) => {
    const check = () => checkFingerprint(shown(String(one)), pinned.map(String));
    if (isGood) expect(check).not.toThrow();
    else expect(check).toThrow(`fingerprint ${one}, pinned is ${pinned.join(' or ')}`);
  });

  it('is never one without a fingerprint', () => {
    expect(() => checkFingerprint(shown(''), [''])).toThrow(/fingerprint/);
  });
});

it('an address is no name for SNI', () => {
  expect(['pve1.example.org', '10.0.0.1', 'fd00::11'].map(getServerName)).toEqual([
    'pve1.example.org',
    '',
    '',
  ]);
});
