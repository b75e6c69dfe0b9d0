import { describe, expect, it } from 'vitest';
import { formatMarker, parseMarker, type Marker } from '../../../src/inventory/lineage/marker.ts';
import { hashClaim, isMarkerProven, proveTemplate, type Claim } from '../../../src/inventory/proof/rules.ts';
import { createMarkerSigner, signMarker, verifyMarker } from '../../../src/inventory/proof/signature.ts';
import { createVault } from '../../../src/lib/vault.ts';

const [identity, other, generation] = ['a'.repeat(16), 'b'.repeat(16), 'c'.repeat(16)];
const marker: Marker = { kind: 'replica', vmid: 100, source: 9000, generation, token: 'token' };
const claim: Claim = { vmid: 100, name: 'debian-replica', template: true, identity, generation, marker };
const vaultOf = (...keys: string[]) => createVault({ read: () => keys });

describe('a signature', () => {
  const signed = signMarker(vaultOf('old'), 'lab', { ...marker, build: generation, guest: identity });
  const signer = createMarkerSigner(vaultOf('new', 'old'));

  it('is stored in the lineage marker', () => {
    expect(parseMarker(formatMarker(signed), 100)).toEqual(signed);
  });

  it('is valid with the previous key, but not with another key or in another cluster', () => {
    expect(verifyMarker(signer, 'lab', signed)).toBe('previous');
    expect(verifyMarker(createMarkerSigner(vaultOf('new')), 'lab', signed)).toBeUndefined();
    expect(verifyMarker(signer, 'edge', signed)).toBeUndefined();
  });

  it.each([{ vmid: 101 }, { source: 9001 }, { build: other }, { guest: undefined }, { classId: 1 }])(
    'is invalid after the change %o',
    (change) => {
      expect(verifyMarker(signer, 'lab', { ...signed, ...change })).toBeUndefined();
    },
  );

  it('is accepted without a guest identity only if the copy has not yet been converted to a template', () => {
    expect(isMarkerProven({ ...claim, template: false }, { steps: [], key: 'current' })).toBe(true);
    expect(isMarkerProven(claim, { steps: [], key: 'current' })).toBe(false);
  });
});

describe('without a signing key', () => {
  it('a recorded clone step verifies the lineage marker only for the guest that the step created', () => {
    const steps = [{ token: 'token', sourceVmid: 9000, vmid: 100, isDone: false, identity }];
    expect(isMarkerProven(claim, { steps })).toBe(true);
    expect(isMarkerProven({ ...claim, identity: other }, { steps })).toBe(false);
    expect(isMarkerProven({ ...claim, vmid: 101 }, { steps })).toBe(false);
  });

  it('a marker that was trusted on first use is rejected after tampering', () => {
    const evidence = { steps: [], pin: hashClaim(claim) };
    expect(isMarkerProven(claim, evidence)).toBe(true);
    expect(isMarkerProven({ ...claim, marker: { ...marker, source: 9001 } }, evidence)).toBe(false);
    expect(isMarkerProven({ ...claim, identity: other }, evidence)).toBe(false);
  });

  it('a marker that was trusted on first use is rejected on a restored backup', () => {
    const restored = { ...claim, vmid: 150, marker: undefined, inherited: marker };
    expect(proveTemplate(restored, { steps: [], pin: hashClaim(restored) }).problem).toContain('guest 100');
  });
});
