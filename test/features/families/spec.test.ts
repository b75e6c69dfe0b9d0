import { expect, it } from 'vitest';
import { familySchema, formatFamily, parseStoredFamily } from '../../../src/features/families/spec.ts';
import { expandAlias } from '../../../src/features/placements/index.ts';

const version = { pattern: 'ubuntu-(?<version>.+)' };

it.each([{ names: ['ubuntu-*'] }, { tags: ['base'] }, { pools: ['golden'] }, { vmids: [100] }])(
  'the family selector %j is valid',
  (by) => {
    const parse = (originals: object) => familySchema.safeParse({ name: 'ubuntu', version, originals });
    expect(parse({ ...by, clusters: ['lab'] }).success).toBe(true);
    expect(parse({ clusters: ['lab'] }).error?.message).toContain('must select originals by');
  },
);

const image = { name: 'debian_13', source: { cluster: 'lab', image: 'debian-13' } };

it.each([
  [image, { latest: 'debian-13' }],
  [{ ...image, aliases: {} }, {}],
  [{ ...image, aliases: { stable: 'debian-13' } }, { stable: 'debian-13' }],
  [{ name: 'ubuntu', version, originals: { vmids: [100] } }, {}],
])('the family %j has the aliases %j, also after it was stored', (family, aliases) => {
  expect(parseStoredFamily(formatFamily(familySchema.parse(family))).aliases).toEqual(aliases);
});

it.each([{ a: '' }, { a: 'a_b' }, { a: 'a-' }, { a: '<vmid>' }, { a: 'x', b: 'x' }, { 'a b': 'x' }])(
  'the aliases %j are rejected',
  (aliases) => {
    expect(familySchema.safeParse({ ...image, aliases }).error?.issues[0]?.path[0]).toBe('aliases');
  },
);

it('expands <node> in an alias', () => {
  const { aliases } = familySchema.parse({ ...image, aliases: { stable: 'debian-<node>' } });
  expect(Object.values(aliases).map((alias) => expandAlias(alias, 'pve1'))).toEqual(['debian-pve1']);
});

it('a schedule that never fires is refused, unless it is already stored', () => {
  const family = { ...image, source: { ...image.source, schedule: '0 2 30 2 *' } };
  expect(familySchema.safeParse(family).error?.issues).toMatchObject([{ path: ['source', 'schedule'] }]);
  expect(parseStoredFamily(JSON.stringify(family)).source).toMatchObject(family.source);
});
