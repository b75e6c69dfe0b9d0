import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { findLatest, validateChannelMove } from '../../../../src/features/families/plan/channels.ts';
import { findLatestAfterRevocation } from '../../../../src/features/families/plan/revocation.ts';
import {
  compareVersions,
  computeVersionState,
  type VersionFacts,
} from '../../../../src/features/families/plan/versions.ts';
import { familySchema } from '../../../../src/features/families/spec.ts';
import { order, today, versions } from './arbitraries.ts';

const version = { pattern: 'x-(?<version>.+)' };
const family = familySchema.parse({ name: 'x', originals: { names: ['x-*'] }, version });
const ready: VersionFacts = {
  name: '1',
  firstSeenAt: new Date(today - 1000),
  readySince: new Date(today - 1000),
  retiredAt: null,
  revokedFrom: null,
  hasOriginal: true,
};

describe('findLatest', () => {
  it('does not select an older version unless the current latest version is revoked or missing', async () => {
    await fc.assert(
      fc.property(order, fc.array(versions, { maxLength: 6 }), (by, moments) => {
        const ordered = { ...family, version: { ...family.version, order: by } };
        let current: string | undefined;
        for (const [hour, known] of moments.entries()) {
          const now = today + hour * 3_600_000;
          const next = findLatest({ family: ordered, versions: known, current, now });
          const held = known.find(({ name }) => name === current);
          const isUsable =
            held !== undefined && !['REVOKED', 'GONE'].includes(computeVersionState(held, now));
          if (isUsable) expect(compareVersions(by, next ?? '', held.name)).toBeGreaterThanOrEqual(0);
          const target = known.find(({ name }) => name === next);
          if (next !== current) expect(target && computeVersionState(target, now)).toBe(next && 'READY');
          current = next;
        }
      }),
    );
  });

  it('selects a version only after it has been READY for the time set in latestAfterMinutes', () => {
    const delayed = { ...family, latestAfterMinutes: 60 };
    const known = [{ ...ready, readySince: new Date(today) }];
    const find = (now: number) => findLatest({ family: delayed, versions: known, current: undefined, now });
    expect([find(today + 3_599_999), find(today + 3_600_000)]).toEqual([undefined, '1']);
  });
});

describe('validateChannelMove', () => {
  const validate = (change: Partial<VersionFacts>, { channel = 'stable', force = false } = {}) =>
    validateChannelMove({ channel, version: { ...ready, ...change }, force, now: today })?.code;

  it('rejects moving a channel to an unusable version', () => {
    expect(validate({})).toBeUndefined();
    expect(validate({}, { channel: 'latest' })).toBe('CHANNEL_READ_ONLY');
    expect(validate({ readySince: null })).toBe('VERSION_NOT_READY');
    expect(validate({ retiredAt: new Date(today) })).toBe('VERSION_NOT_READY');
    expect(validate({ readySince: null }, { force: true })).toBeUndefined();
    expect(validate({ revokedFrom: new Date(today) }, { force: true })).toBe('VERSION_REVOKED');
    expect(validate({ revokedFrom: new Date(today + 1) })).toBeUndefined();
    expect(validate({ hasOriginal: false }, { force: true })).toBe('VERSION_GONE');
  });
});

it.each<[Partial<VersionFacts>[], string | undefined]>([
  [[], undefined],
  [[{ readySince: null }], undefined],
  [[{}, {}], '2'],
  [[{}, { revokedFrom: new Date(0) }], '1'],
  [[{}, { hasOriginal: false }], '1'],
  [[{}, { retiredAt: new Date(0) }], '2'],
])('with the earlier versions %j, a revocation returns latest to %s', (earlier, expected) => {
  const known = [...earlier, {}].map((facts, index) => ({ ...ready, ...facts, name: String(index + 1) }));
  const search = { versions: known, current: String(known.length), now: today };
  expect(findLatestAfterRevocation({ ...search, family: { ...family, keep: { versions: 1 } } })).toBe(
    expected,
  );
});
