import { describe, expect, it } from 'vitest';
import { toRulesForm, toRulesJson } from '../../../../src/dashboard/pages/families/family-form.ts';
import { familySchema, formatFamily, hideCloudConfig } from '../../../../src/features/families/spec.ts';

const rules = familySchema.parse({
  name: 'debian',
  originals: { names: ['a-*', 'b-*'], tags: ['gold'], pools: ['images'], vmids: [9000], clusters: ['lab'] },
  version: { from: 'TAG', pattern: 'v(?<version>.{1,10})', order: 'MM-DD-YYYY' },
  latestAfterMinutes: 5,
  aliases: { stable: 'debian' },
  channels: 'tags',
  keep: { versions: 3, days: 90 },
  removeOriginals: true,
  graceDays: 7,
});
const form = toRulesForm(JSON.stringify(rules));

describe('family form', () => {
  it('preserves every rule of an unchanged family', () => {
    expect(JSON.parse(toRulesJson(form, JSON.stringify(rules)))).toEqual(rules);
  });

  it.each([
    { image: 'rocky-9', mirror: 'https://mirror.test/rocky', key: { file: '/etc/rocky.asc' } },
    { url: 'https://mirror.test/appliance.qcow2', digest: `sha256:${'0'.repeat(64)}` },
  ])('preserves the source settings that it does not show: %j', (location) => {
    const settings = {
      packages: ['curl'],
      bootTest: false,
      options: { cores: 4 },
      cloudConfig: { runcmd: [] },
    };
    const spec = familySchema.parse({ name: 'built', source: { cluster: 'lab', ...location, ...settings } });
    const stored = formatFamily(hideCloudConfig(spec));
    const saved = toRulesJson({ ...toRulesForm(stored), 'keep.versions': '2' }, stored);
    expect(JSON.parse(saved)).toEqual({ ...JSON.parse(stored), keep: { versions: 2 } });
  });

  it('does not drop a retention limit that is not a number', () => {
    const { error } = familySchema.safeParse(JSON.parse(toRulesJson({ ...form, 'keep.days': 'ninety' })));
    expect(error?.issues).toMatchObject([{ path: ['keep', 'days'] }]);
  });
});
