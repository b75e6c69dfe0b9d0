import { describe, expect, it } from 'vitest';
import { toRulesForm, toRulesJson } from '../../../../src/dashboard/pages/families/family-form.ts';
import { familySchema } from '../../../../src/features/families/spec.ts';

const rules = familySchema.parse({
  name: 'debian',
  originals: { names: ['a-*', 'b-*'], tags: ['gold'], pools: ['images'], vmids: [9000], clusters: ['lab'] },
  version: { from: 'TAG', pattern: 'v(?<version>.{1,10})', order: 'MM-DD-YYYY' },
  latestAfterMinutes: 5,
  channels: 'tags',
  keep: { versions: 3, days: 90 },
  removeOriginals: true,
  graceDays: 7,
});
const form = toRulesForm(JSON.stringify(rules));

describe('family form', () => {
  it('preserves every rule of an unchanged family', () => {
    expect(JSON.parse(toRulesJson(form))).toEqual(rules);
  });

  it('does not drop a retention limit that is not a number', () => {
    const { error } = familySchema.safeParse(JSON.parse(toRulesJson({ ...form, 'keep.days': 'ninety' })));
    expect(error?.issues).toMatchObject([{ path: ['keep', 'days'] }]);
  });
});
