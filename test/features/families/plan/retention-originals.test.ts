import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { assignOriginals } from '../../../../src/features/families/plan/membership.ts';
import {
  computeRemovalDate,
  findOriginalsToRemove,
  findRetired,
  type RemovalNotice,
} from '../../../../src/features/families/plan/retention.ts';
import { familySchema } from '../../../../src/features/families/spec.ts';
import { nextValue } from '../../../support/next-value.ts';
import { families, originals, today } from './arbitraries.ts';

const day = 24 * 60 * 60 * 1000;
const since = new Date(today - 40 * day);
const original = { id: 1, name: 'x-1', generation: 'a' };

describe('findOriginalsToRemove', () => {
  it('selects a retired version only if its family enables removeOriginals', async () => {
    const setting = fc.record({ removeOriginals: fc.boolean(), isPointedTo: fc.boolean(), keep: fc.nat(3) });
    await fc.assert(
      fc.property(
        families,
        originals,
        fc.iterator(setting, { minLength: Infinity }),
        (specs, inputs, settings) => {
          const configured = specs.map((spec) => {
            const { removeOriginals, keep } = nextValue(settings);
            return { ...spec, removeOriginals, keep: keep === 0 ? {} : { versions: keep } };
          });
          const members = inputs.map((item, id) => ({ ...item, id, generation: 'a' }));
          const assigned = assignOriginals(configured, members);
          const gone = new Set<number>();
          for (const family of configured) {
            const own = assigned.filter((item) => item.family === family.name);
            const names = [...new Set(own.flatMap(({ version }) => version ?? []))];
            const pointedTo = new Set(names.filter(() => nextValue(settings).isPointedTo));
            const at = { firstSeenAt: since, readySince: since, retiredAt: null, revokedFrom: null };
            const versions = names.map((name) => ({ ...at, name, hasOriginal: true }));
            const retired = findRetired({ family, versions, pointedTo, now: today });
            const found = findOriginalsToRemove({
              family,
              members: own,
              retired,
              notices: new Map(),
              now: today,
            });
            for (const id of found.keys()) {
              const version = own.find((item) => item.original.id === id)?.version ?? '';
              expect([family.removeOriginals, names.includes(version), pointedTo.has(version)]).toEqual([
                true,
                true,
                false,
              ]);
              expect(family.keep).not.toEqual({});
              // An original belongs to one family, so no other family can select it.
              expect(gone.has(id)).toBe(false);
              gone.add(id);
            }
          }
        },
      ),
    );
  });

  const find = (change: Partial<typeof original>, known?: RemovalNotice) =>
    findOriginalsToRemove({
      family: { removeOriginals: true },
      members: [{ original: { ...original, ...change }, version: '1' }],
      retired: new Set(['1']),
      notices: new Map(known ? [[1, known]] : []),
      now: today,
    }).get(1)?.since;

  it('restarts the grace period only if the original is rebuilt or renamed', () => {
    const known = { name: 'x-1', generation: 'a', since };
    expect(find({}, known)).toEqual(since);
    expect(find({})).toEqual(new Date(today));
    expect(find({ generation: 'b' }, known)).toEqual(new Date(today));
    expect(find({ name: 'x-01' }, known)).toEqual(new Date(today));
    expect(computeRemovalDate({ graceDays: 30 }, { since })).toEqual(new Date(today - 10 * day));
  });

  it('keeps originals if removal is not enabled or if their generation is unknown', () => {
    const silent = familySchema.parse({
      name: 'x',
      originals: { names: ['x-*'] },
      version: { pattern: 'x-(?<version>.+)' },
    });
    const members = [{ original, version: '1' }];
    const search = { members, retired: new Set(['1']), notices: new Map(), now: today };
    expect(findOriginalsToRemove({ family: silent, ...search }).size).toBe(0);
    const unread = [{ original: { ...original, generation: null }, version: '1' }];
    expect(
      findOriginalsToRemove({ family: { removeOriginals: true }, ...search, members: unread }).size,
    ).toBe(0);
  });
});

it('restores a retired version once only link copies are left of a successor', () => {
  const at = new Date(0);
  const facts = { firstSeenAt: at, readySince: null, retiredAt: null, revokedFrom: null, hasOriginal: true };
  const search = {
    family: { version: { from: 'NAME', order: 'SEMVER' }, keep: { versions: 2 } },
    versions: [
      { ...facts, name: '1.0.0', retiredAt: at },
      { ...facts, name: '2.0.0' },
      { ...facts, name: '3.0.0', readySince: at },
    ],
    pointedTo: new Set(['3.0.0']),
    now: 0,
  } as const;
  expect([...findRetired(search)]).toEqual(['1.0.0']);
  expect([...findRetired({ ...search, orphaned: new Set(['2.0.0']) })]).toEqual([]);
});
