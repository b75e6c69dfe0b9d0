import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { matchesSelector } from '../../../../src/domain/template-selector.ts';
import { assignOriginals, type Original } from '../../../../src/features/families/plan/membership.ts';
import { familySchema, type FamilyInput } from '../../../../src/features/families/spec.ts';
import { families, originals } from './arbitraries.ts';

const ubuntu = {
  name: 'ubuntu-24.04-1.2',
  vmid: 100,
  tags: ['golden'],
  clusterId: 'lab',
  builtAt: new Date(0),
};

function assign(specs: readonly FamilyInput[], ...inputs: readonly Partial<Original>[]) {
  const found = assignOriginals(
    specs.map((spec) => familySchema.parse(spec)),
    inputs.map((item) => ({ ...ubuntu, ...item })),
  );
  return found.map(({ family, version, others }) => [family, version, ...others]);
}

describe('assignOriginals', () => {
  it('assigns each original to the first matching family and lists the other matches', async () => {
    await fc.assert(
      fc.property(families, originals, (specs, inputs) => {
        const found = assignOriginals(specs, inputs);
        const claimed = inputs.flatMap((original) => {
          const claims = specs.filter(
            ({ originals: selector }) =>
              matchesSelector(selector, original) &&
              (selector.clusters?.includes(original.clusterId) ?? true),
          );
          const [first, ...others] = claims.map(({ name }) => name);
          return first === undefined ? [] : [{ original, family: first, others }];
        });
        expect(found.map(({ original, family, others }) => ({ original, family, others }))).toEqual(claimed);
      }),
    );
  });

  it('reads the version from the name, a tag or the creation time', () => {
    const names = ['ubuntu-*'];
    const byName = { name: 'a', originals: { names }, version: { pattern: 'ubuntu-24.04-(?<version>.+)' } };
    expect(assign([byName], {}, { name: 'ubuntu-22.04-1' })).toEqual([
      ['a', '1.2'],
      ['a', undefined],
    ]);
    const byTag = { ...byName, version: { from: 'TAG' as const, pattern: 'v(?<version>\\d+)' } };
    expect(assign([byTag], { tags: ['golden', 'v7'] })).toEqual([['a', '7']]);
    const byAnyTag = { ...byTag, version: { from: 'TAG' as const, pattern: '(?<version>.+)' } };
    expect(assign([byAnyTag], { tags: ['v7', 'channel-stable'] })).toEqual([['a', 'v7']]);
    const byTime = { ...byName, version: { from: 'CREATED' as const } };
    expect(assign([byTime], { builtAt: new Date('2024-01-15T10:30:00.5Z') })).toEqual([
      ['a', '20240115T103000Z'],
    ]);
  });

  it('selects members by tag, pool or VMID within the configured clusters', () => {
    const version = { pattern: '.*-(?<version>.+)' };
    const family = (originals: FamilyInput['originals']) => ({ name: 'a', originals, version });
    expect(assign([family({ tags: ['gold*'] })], {})).toEqual([['a', '1.2']]);
    expect(assign([family({ pools: ['images'] })], { pool: 'images' }, {})).toEqual([['a', '1.2']]);
    expect(assign([family({ vmids: [100], clusters: ['office'] })], {})).toEqual([]);
  });
});

describe('version pattern validation', () => {
  const validate = (pattern: string) =>
    familySchema.safeParse({ name: 'a', originals: { names: ['*'] }, version: { pattern } }).error?.issues[0]
      ?.message;

  it('requires a pattern in RE2 syntax with a capture group for the version', () => {
    expect(validate('ubuntu-24\\.04-(?<version>\\d+(?:\\.\\d+)?)')).toBeUndefined();
    expect(validate('ubuntu-(.+)')).toBe('must contain the named group "(?<version>…)"');
    expect(validate('(?<version>(a+)+)x')).toBeUndefined();
    expect(validate('.*.*.*(?<version>.*)x')).toBeUndefined();
    expect(validate('(?<version>a)(?=b)')).toMatch(/RE2/);
    expect(validate('(?<version>a)\\1')).toMatch(/RE2/);
    expect(validate('(?<version>a')).toMatch(/RE2/);
  });
});
