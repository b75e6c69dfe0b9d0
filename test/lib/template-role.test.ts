import { describe, expect, it } from 'vitest';
import {
  actsAsOriginal,
  getTemplateRole,
  whereActsAsOriginal,
  whereReplica,
} from '../../src/lib/template-role.ts';

describe.each([
  [false, false, null, 'original', true],
  [false, false, 'alpha', 'link-copy', true],
  [false, true, null, 'replica', false],
  [false, true, 'alpha', 'replica', false],
  [true, false, null, 'class-base', false],
  [true, false, 'alpha', 'class-base', false],
  [true, true, null, 'class-base', false],
  [true, true, 'alpha', 'class-base', false],
])(
  'isClassTemplate %s, isReplica %s, sourceClusterId %s',
  (isClassTemplate, isReplica, sourceClusterId, role, acts) => {
    const row = { isClassTemplate, isReplica, sourceClusterId };

    it(`has the role ${role}`, () => {
      expect(getTemplateRole(row)).toBe(role);
      expect(actsAsOriginal(row)).toBe(acts);
    });

    it('matches only the query condition of its role', () => {
      const matches = (where: object) =>
        Object.entries(where).every(([column, value]) => Reflect.get(row, column) === value);
      expect(matches(whereActsAsOriginal)).toBe(acts);
      expect(matches(whereReplica)).toBe(role === 'replica');
    });
  },
);
