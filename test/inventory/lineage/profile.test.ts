import { expect, test } from 'vitest';
import { parseProfile } from '../../../src/inventory/lineage/profile.ts';

test('a profile that 0.9.0 stored is read unchanged, without storages', () => {
  const stored = {
    clusterId: 'lab',
    vmid: 90014,
    name: 'debian-20270101.3',
    tags: ['revoked-1ff96bf0-myd1wnsn'],
    kind: 'qemu',
    dataDisks: 1,
    discoveredAt: 1798811392136,
    builtAt: 1798811325000,
    history: 'CONVERTED',
    generation: '39d70a09e43598c1',
  };
  expect(parseProfile(JSON.stringify(stored))).toEqual(stored);
});
