import { expect, it } from 'vitest';
import { familySchema } from '../../../src/features/families/spec.ts';

const version = { pattern: 'ubuntu-(?<version>.+)' };

it.each([{ names: ['ubuntu-*'] }, { tags: ['base'] }, { pools: ['golden'] }, { vmids: [100] }])(
  'the family selector %j is valid',
  (by) => {
    const parse = (originals: object) => familySchema.safeParse({ name: 'ubuntu', version, originals });
    expect(parse({ ...by, clusters: ['lab'] }).success).toBe(true);
    expect(parse({ clusters: ['lab'] }).error?.message).toContain('must select originals by');
  },
);
