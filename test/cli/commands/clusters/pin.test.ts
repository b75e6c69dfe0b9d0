import { expect, it } from 'vitest';
import { choosePins } from '../../../../src/cli/commands/clusters/pin.ts';

const pinned = { mode: 'fingerprint', sha256: ['old', 'B'] } as const;
const system = { mode: 'system' } as const;
const verified = { sha256: 'A', isVerified: true };
const unverified = { sha256: 'B', isVerified: false };

it.each([
  ['nothing if all verify', system, { certificates: [verified], isComplete: true, replace: false }, []],
  [
    'nothing if the hosts that answer verify',
    system,
    { certificates: [verified], isComplete: false, replace: false },
    [],
  ],
  [
    'all if one does not verify',
    system,
    { certificates: [verified, unverified], isComplete: true, replace: false },
    ['A', 'B'],
  ],
  [
    'no earlier pin if all answer',
    pinned,
    { certificates: [unverified], isComplete: true, replace: true },
    ['B'],
  ],
  [
    'nothing if a replaced pin verifies',
    pinned,
    { certificates: [verified], isComplete: true, replace: true },
    [],
  ],
  [
    'a pin that verifies without --replace',
    { ...pinned, sha256: 'A' },
    { certificates: [verified], isComplete: true, replace: false },
    ['A'],
  ],
  [
    'the earlier pins while a host is off',
    pinned,
    { certificates: [verified], isComplete: false, replace: true },
    ['A', 'old', 'B'],
  ],
] as const)('choosePins chooses %s', (_name, tls, seen, expected) => {
  expect(choosePins(tls, seen)).toEqual(expected);
});
