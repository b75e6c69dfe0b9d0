import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { findKeptForRollback, findRetired } from '../../../../src/features/families/plan/retention.ts';
import { compareVersions, type VersionFacts } from '../../../../src/features/families/plan/versions.ts';
import { familySchema } from '../../../../src/features/families/spec.ts';
import { order, today, versions } from './arbitraries.ts';

const day = 24 * 60 * 60 * 1000;
const version = { pattern: 'x-(?<version>.+)' };
const family = familySchema.parse({ name: 'x', originals: { names: ['x-*'] }, version });
const keep = fc.record({
  versions: fc.option(fc.integer({ min: 1, max: 5 }), { nil: undefined }),
  days: fc.option(fc.integer({ min: 1, max: 100 }), { nil: undefined }),
});

function describeVersion(name: string, age: number, change: Partial<VersionFacts> = {}): VersionFacts {
  const at = new Date(today - age * day);
  return {
    name,
    firstSeenAt: at,
    readySince: at,
    retiredAt: null,
    revokedFrom: null,
    hasOriginal: true,
    ...change,
  };
}

describe('a version whose original was deleted', () => {
  const gone = { hasOriginal: false, readySince: null };
  const states = { gone, ready: {}, copying: { readySince: null } };

  it.each<[string, (keyof typeof states)[], string[]]>([
    ['is retained among the newest', ['gone', 'ready'], []],
    ['is retired by newer versions', ['gone', 'ready', 'ready'], ['1']],
    ['is retired by a newer one that is gone too', ['gone', 'gone', 'ready'], ['1']],
    ['stays until a newer one is ready', ['gone', 'gone', 'gone', 'copying'], []],
    ['stays if every original is lost', ['gone', 'gone', 'gone'], []],
    ['displaces no version that has an original', ['ready', 'gone', 'gone', 'ready'], ['2']],
  ])('%s', (_name, oldestFirst, expected) => {
    const facts = oldestFirst.map((state, index) => describeVersion(`${index + 1}`, 1, states[state]));
    const deleted = new Set(facts.flatMap(({ name, hasOriginal }) => (hasOriginal ? [] : name)));
    const spec = { version: { ...family.version, order: 'NUMBER' }, keep: { versions: 2 } };
    expect([
      ...findRetired({ family: spec, versions: facts, deleted, pointedTo: new Set(), now: today }),
    ]).toEqual(expected);
  });
});

describe.each(['deleted', 'damaged'])('after the build node has lost its originals, which are %s', (loss) => {
  const lost = { hasOriginal: loss === 'damaged', readySince: null };
  const retired = { readySince: null, retiredAt: new Date(today) };
  const states = { lost, retired, lostRetired: { ...lost, ...retired }, ready: {} };

  it.each<[string, (keyof typeof states)[], string[]]>([
    ['only as many versions return as are kept', ['retired', 'retired', 'retired', 'lost', 'lost'], ['1']],
    ['lost versions stay retired', ['lostRetired', 'lostRetired', 'lost', 'lost'], ['2', '1']],
    ['no version is retired before a new one is ready', ['lost', 'lost', 'lost'], []],
    ['each new version retires one lost version', ['lost', 'lost', 'ready'], ['1']],
  ])('%s', (_name, oldestFirst, expected) => {
    const facts = oldestFirst.map((state, index) => describeVersion(`${index + 1}`, 1, states[state]));
    const names = oldestFirst.flatMap((state, index) => (state.startsWith('lost') ? `${index + 1}` : []));
    const losses =
      loss === 'deleted'
        ? { deleted: new Set(names) }
        : { standInBlockers: new Map(names.map((name) => [name, 'DISK_MISSING' as const])) };
    const spec = { version: { ...family.version, order: 'NUMBER' }, keep: { versions: 2 } } as const;
    expect([
      ...findRetired({
        family: spec,
        versions: facts,
        ...losses,
        pointedTo: new Set([`${facts.length}`]),
        now: today,
      }),
    ]).toEqual(expected);
  });
});

describe('retention', () => {
  it('never retires a version that a channel points to', async () => {
    await fc.assert(
      fc.property(
        order,
        keep,
        versions,
        fc.iterator(fc.boolean(), { minLength: Infinity }),
        (by, limits, facts, coins) => {
          const pointedTo = new Set(facts.flatMap(({ name }) => (coins.next().value ? [name] : [])));
          const spec = { version: { ...family.version, order: by }, keep: limits };
          const retired = findRetired({ family: spec, versions: facts, pointedTo, now: today });
          for (const name of retired) {
            const item = facts.find((other) => other.name === name);
            expect(pointedTo.has(name)).toBe(false);
            const age = today - (item?.firstSeenAt.getTime() ?? today);
            if (limits.days !== undefined) expect(age).toBeGreaterThan(limits.days * day);
            const isRevoked = (item?.revokedFrom?.getTime() ?? Infinity) <= today;
            const newer = facts.filter(
              (other) => other.hasOriginal && compareVersions(by, other.name, name) > 0,
            );
            if (!isRevoked) expect(newer.length).toBeGreaterThanOrEqual(limits.versions ?? 0);
          }
          if (limits.versions === undefined && limits.days === undefined) expect(retired.size).toBe(0);
        },
      ),
    );
  });

  it('keeps versions that are within the count or age limit', () => {
    const facts = [
      describeVersion('5', 1),
      describeVersion('4', 8, { revokedFrom: new Date(today) }),
      describeVersion('3', 15),
      describeVersion('2', 22),
      describeVersion('1', 29),
    ];
    const find = (limits: { versions?: number; days?: number }, ...pointedTo: string[]) => [
      ...findRetired({
        family: { ...family, keep: limits },
        versions: facts,
        pointedTo: new Set(pointedTo),
        now: today,
      }),
    ];
    expect(find({ versions: 2 })).toEqual(['4', '2', '1']);
    expect(find({ versions: 2, days: 25 })).toEqual(['1']);
    expect(find({ versions: 2, days: 29 })).toEqual([]);
    expect(find({ versions: 2 }, '1')).toEqual(['4', '2']);
  });

  it.each([{ versions: 1 }, { days: 1 }])(
    'brings a version back if no newer one can be used, with %j',
    (limits) => {
      const facts = [
        describeVersion('3', 2, { readySince: null }),
        describeVersion('2', 3, { revokedFrom: new Date(today) }),
        describeVersion('1', 4, { readySince: null, retiredAt: new Date(today) }),
      ];
      const spec = { ...family, keep: limits };
      expect([...findRetired({ family: spec, versions: facts, pointedTo: new Set(), now: today })]).toEqual([
        '2',
      ]);
    },
  );

  it('keeps a ready version while newer versions are still being replicated', () => {
    const facts = [
      describeVersion('3', 1, { readySince: null }),
      describeVersion('2', 2, { readySince: null }),
      describeVersion('1', 3),
      describeVersion('0', 4),
    ];
    const spec = { ...family, keep: { versions: 1 } };
    expect([...findRetired({ family: spec, versions: facts, pointedTo: new Set(), now: today })]).toEqual([
      '0',
    ]);
  });

  it.each([
    ['is still being replicated', { days: 1 }, [describeVersion('2.0.0', 5, { readySince: null })]],
    ['cannot be parsed', { days: 1 }, [describeVersion('custom', 5)]],
    [
      'has a successor without an original',
      { versions: 1 },
      [describeVersion('1.0.0', 5), describeVersion('2.0.0', 4, { hasOriginal: false })],
    ],
  ])('does not retire a version that %s', (_name, limits, facts) => {
    const spec = { version: { ...family.version, order: 'SEMVER' as const }, keep: limits };
    expect(findRetired({ family: spec, versions: facts, pointedTo: new Set(), now: today }).size).toBe(0);
  });
});

describe('the version that a promotion left', () => {
  /** As stored by 0.13.0. */
  const fromBuilds =
    '{"accepted":["8e50bc7d2bb9a71f"],"excluded":[],"machines":{"8e50bc7d2bb9a71f":"e7575ba260685f8f"}}';
  const move = (fromVersion: string | null, toVersion: string | null, age: number, change: object = {}) => ({
    channel: 'stable',
    at: new Date(today - age * day),
    fromVersion,
    fromBuilds: fromVersion && fromBuilds,
    toVersion,
    ...change,
  });
  const promotion = move('1', '5', 6.99);

  it.each([
    ['is kept for seven days', [promotion], ['1']],
    ['is kept no longer', [move('1', '5', 7)], []],
    ['gives way at the next promotion', [promotion, move('5', '6', 1)], ['5']],
    ['is not kept after a rollback', [promotion, move('5', '0', 1, { fromBuilds: null })], []],
    ['is not kept after the channel is removed', [promotion, move('5', null, 1)], []],
    ['does not return with a new channel', [promotion, move('5', null, 2), move(null, '5', 1)], []],
    ['stays if the promotion is confirmed', [promotion, move('5', '5', 1)], ['1']],
    ['gets no more time from a confirmation', [move('1', '5', 8), move('5', '5', 1)], []],
    ['is kept for each channel', [promotion, move('2', '5', 1, { channel: 'beta' })], ['1', '2']],
    ['is not kept for latest', [move('1', '5', 1, { channel: 'latest', fromBuilds: null })], []],
  ])('%s', (_name, moves, expected) => {
    expect([...findKeptForRollback(moves, today)]).toEqual(expected);
  });

  it.each([
    ['stays while it is intact', {}, ['2.0.0']],
    ['stays until a scheduled revocation', { revokedFrom: new Date(today + day) }, ['2.0.0']],
    ['is retired if it is revoked', { revokedFrom: new Date(today) }, ['2.0.0', '1.0.0']],
    ['does not return once it is retired', { retiredAt: new Date(today) }, ['2.0.0', '1.0.0']],
  ])('%s', (_name, change, expected) => {
    const retired = findRetired({
      family: { ...family, keep: { versions: 1 } },
      versions: [
        describeVersion('1.0.0', 3, change),
        describeVersion('2.0.0', 2),
        describeVersion('3.0.0', 1),
      ],
      pointedTo: new Set(),
      keptForRollback: new Set(['1.0.0']),
      now: today,
    });
    expect([...retired]).toEqual(expected);
  });
});
