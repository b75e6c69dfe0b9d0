import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { findLatest, validateChannelMove } from '../../../../src/features/families/plan/channels.ts';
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
  appearedAt: new Date(today - 1000),
  readySince: new Date(today - 1000),
  retiredAt: null,
  revokedFrom: null,
  hasOriginal: true,
};

describe('latest', () => {
  it('never goes back, unless its version was revoked or is gone', () => {
    fc.assert(
      fc.property(order, fc.array(versions, { maxLength: 6 }), (by, moments) => {
        const one = { ...family, version: { ...family.version, order: by } };
        let current: string | undefined;
        for (const [hour, known] of moments.entries()) {
          const now = today + hour * 3_600_000;
          const next = findLatest({ family: one, versions: known, current, now });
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

  it('waits until a version has been READY for as long as the family says', () => {
    const patient = { ...family, latestAfterMinutes: 60 };
    const known = [{ ...ready, readySince: new Date(today) }];
    const find = (now: number) => findLatest({ family: patient, versions: known, current: undefined, now });
    expect([find(today + 3_599_999), find(today + 3_600_000)]).toEqual([undefined, '1']);
  });
});

describe('moving a channel by hand', () => {
  const refuse = (change: Partial<VersionFacts>, { channel = 'stable', force = false } = {}) =>
    validateChannelMove({ channel, version: { ...ready, ...change }, force, now: today })?.code;

  it('is refused for what may not be used, and for what is not READY unless it is forced', () => {
    expect(refuse({})).toBeUndefined();
    expect(refuse({}, { channel: 'latest' })).toBe('CHANNEL_MOVES_ITSELF');
    expect(refuse({ readySince: null })).toBe('VERSION_NOT_READY');
    expect(refuse({ retiredAt: new Date(today) })).toBe('VERSION_NOT_READY');
    expect(refuse({ readySince: null }, { force: true })).toBeUndefined();
    expect(refuse({ revokedFrom: new Date(today) }, { force: true })).toBe('VERSION_REVOKED');
    expect(refuse({ revokedFrom: new Date(today + 1) })).toBeUndefined();
    expect(refuse({ hasOriginal: false }, { force: true })).toBe('VERSION_GONE');
  });
});
