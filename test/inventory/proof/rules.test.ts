import { describe, expect, it } from 'vitest';
import { formatMarker, parseMarker, type Marker } from '../../../src/inventory/lineage/marker.ts';
import {
  hashClaim,
  isMarkerProven,
  proveTemplate,
  type LineageClaim,
  type Evidence,
} from '../../../src/inventory/proof/rules.ts';
import { createMarkerSigner, signMarker, verifyMarker } from '../../../src/inventory/proof/signature.ts';
import { createVault } from '../../../src/lib/vault.ts';
import { templateRow } from '../support/template-row.ts';

const [identity, other, generation] = ['a'.repeat(16), 'b'.repeat(16), 'c'.repeat(16)];
const marker: Marker = { kind: 'replica', vmid: 100, source: 9000, generation, token: 'token' };
const claim: LineageClaim = {
  vmid: 100,
  name: 'debian-replica',
  template: true,
  identity,
  generation,
  marker,
};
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

describe('proveTemplate', () => {
  const signed = { marker: { ...marker, guest: identity } };
  const named = { marker: undefined, name: 'debian-replica-pve2', legacySource: 9000 };
  const restored = { vmid: 150, marker: undefined, inherited: signed.marker };
  const original = templateRow({ name: claim.name, generation });
  const replica = { ...original, isReplica: true, sourceVmid: 9000, sourceGeneration: generation };
  const step = { token: 'token', sourceVmid: 9000, vmid: 100, isDone: true, identity };
  const transfer = { from: 'lab', to: 'edge', via: 999, at: 4e9 };
  const adopted = { marker: { ...marker, kind: 'original', token: `original-${generation}` } } as const;

  it.each<[string, string, Partial<LineageClaim>, Partial<Evidence>]>([
    ['original', 'a template that claims nothing', { marker: undefined }, {}],
    ['marker', 'a signed marker without a database', signed, { key: 'current' }],
    ['marker', 'a marker that the previous key signed', signed, { key: 'previous' }],
    ['marker', 'an unsigned marker that matches its row', {}, { row: replica }],
    ['marker', 'a signed adoption', adopted, { key: 'current' }],
    ['row', 'a recorded replica whose notes were deleted', { marker: undefined }, { row: replica }],
    [
      'row',
      'a recorded replica whose marker was edited',
      { marker: { ...marker, source: 1 } },
      { row: replica },
    ],
    [
      'name',
      'a legacy name that was trusted on first use',
      named,
      { pin: hashClaim({ ...claim, ...named }) },
    ],
    ['unverified', 'a forged marker', {}, {}],
    ['unverified', 'a forged link copy', { marker: { ...marker, kind: 'link-copy', transfer } }, {}],
    ['unverified', 'a forged adoption', adopted, {}],
    ['unverified', 'an adoption of other disks', { ...adopted, generation: other }, { key: 'current' }],
    ['unverified', 'a legacy name that appeared later', named, {}],
    ['unverified', 'a restored backup', restored, {}],
    ['unverified', 'a restored backup of a container', { ...restored, identity: undefined }, {}],
    ['unverified', 'a signed marker on another guest', { ...signed, identity: other }, { key: 'current' }],
    [
      'unverified',
      'a signed marker on the guest that replaced a recorded replica',
      { ...signed, identity: other, generation: other },
      { key: 'current', row: replica, steps: [step] },
    ],
    [
      'unverified',
      'the twin of a replica whose deletion was recorded',
      signed,
      { key: 'current', steps: [step] },
    ],
    [
      'unverified',
      'a marker that was rejected before',
      {},
      { row: { ...original, integrity: 'UNVERIFIED' } },
    ],
    ['original', 'a recorded original with a signed marker', signed, { key: 'current', row: original }],
    ['original', "a recorded original with a replica's notes", restored, { row: original }],
    ['original', "the source of proven copies with a replica's notes", restored, { hasCopies: true }],
  ])('gives the result "%s" for %s', (expected, _name, change, evidence) => {
    const { evidence: accepted, problem } = proveTemplate(
      { ...claim, ...change },
      { steps: [], ...evidence },
    );
    expect(problem ? 'unverified' : accepted).toBe(expected === 'original' ? 'none' : expected);
  });

  it.each([
    ['current', undefined],
    ['previous', signed.marker],
  ] as const)('requests a new signature only for an old key (key: %s)', (key, unsigned) => {
    expect(proveTemplate({ ...claim, ...signed }, { steps: [], key }).unsigned).toEqual(unsigned);
  });
});
