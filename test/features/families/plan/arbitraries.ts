import * as fc from 'fast-check';
import type { Original } from '../../../../src/features/families/plan/membership.ts';
import type { VersionFacts } from '../../../../src/features/families/plan/versions.ts';
import { familySchema, type FamilySpec } from '../../../../src/features/families/spec.ts';

const word = fc.constantFrom('debian', 'ubuntu', 'alma', 'golden', 'old');
const glob = fc.tuple(word, fc.constantFrom('*', '-*', '-?.*', '')).map(([start, end]) => `${start}${end}`);
const clusterId = fc.constantFrom('lab', 'office');

/** Valid and invalid version names. */
export const versionName = fc.oneof(
  fc.tuple(fc.nat(3), fc.nat(12), fc.nat(2)).map((parts) => parts.join('.')),
  fc.tuple(fc.nat(3), fc.constantFrom('rc.1', 'rc.10', 'beta', '1')).map((parts) => parts.join('-')),
  fc
    .date({ min: new Date('2024-01-01'), max: new Date('2025-12-31'), noInvalidDate: true })
    .map((date) => date.toISOString().slice(0, 10)),
  fc.string({ minLength: 1, maxLength: 6 }),
);

export const families: fc.Arbitrary<FamilySpec[]> = fc
  .array(
    fc.record({
      names: fc.array(glob, { minLength: 1, maxLength: 3 }),
      tags: fc.array(word, { maxLength: 2 }),
      vmids: fc.array(fc.integer({ min: 100, max: 110 }), { maxLength: 2 }),
      clusters: fc.option(fc.array(clusterId), { nil: undefined }),
    }),
    { maxLength: 5 },
  )
  .map((all) =>
    all.map((originals, place) =>
      familySchema.parse({
        name: `family-${place}`,
        originals,
        version: { pattern: '[^-]*-(?<version>.+)' },
      }),
    ),
  );

export const originals: fc.Arbitrary<Original[]> = fc.array(
  fc.record({
    clusterId,
    vmid: fc.integer({ min: 100, max: 120 }),
    name: fc.tuple(word, versionName).map((parts) => parts.join('-')),
    tags: fc.array(word, { maxLength: 2 }),
    builtAt: fc.date({ min: new Date('2024-01-01'), max: new Date('2025-12-31'), noInvalidDate: true }),
  }),
  { maxLength: 20 },
);

const day = 24 * 60 * 60 * 1000;
/** The reference time for generated dates. */
export const today = Date.parse('2026-01-01T00:00:00Z');
const moment = fc.integer({ min: -200, max: 5 }).map((days) => new Date(today + days * day));
const maybe = fc.option(moment, { nil: null });

/** Versions of one family, with unique names. */
export const versions: fc.Arbitrary<VersionFacts[]> = fc.uniqueArray(
  fc.record({
    name: versionName,
    firstSeenAt: moment,
    readySince: maybe,
    retiredAt: fc.constant(null),
    revokedFrom: fc.option(moment, { nil: null, freq: 4 }),
    hasOriginal: fc.boolean(),
  }),
  { selector: ({ name }) => name, maxLength: 12 },
);

export const order = fc.constantFrom('SEMVER', 'DATE', 'NUMBER');
