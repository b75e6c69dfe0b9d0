import { expect, test } from 'vitest';
import { buildTrustRule } from '../../../../src/cli/commands/init/trust.ts';
import type { Verdict } from '../../../../src/inventory/trust/verdict.ts';

const original = (vmid: number, state: Verdict['state'], pool?: string) => ({
  vmid,
  name: `template-${vmid}`,
  node: 'pve1',
  pool,
  verdict: { state },
});

test('an offered rule admits every trusted original, but no further pool of a limited account', () => {
  const originals = [
    original(100, 'UNTRUSTED', 'packer'),
    original(101, 'TRUSTED', 'templates'),
    original(102, 'TRUSTED'),
    original(103, 'ACCEPTED', 'tenant'),
    original(104, 'UNTRUSTED', 'tenant'),
    original(105, 'UNTRUSTED'),
  ];
  expect(buildTrustRule(['packer'], originals)).toEqual({
    pools: ['packer', 'templates'],
    vmidRanges: [
      { first: 102, last: 102 },
      { first: 103, last: 103 },
    ],
  });
});
