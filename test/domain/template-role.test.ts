import { describe, expect, it } from 'vitest';
import {
  actsAsOriginal,
  getTemplateRole,
  whereActsAsOriginal,
  whereReplica,
} from '../../src/domain/template-role.ts';

describe.each([
  [{ isClassTemplate: false, isReplica: false, sourceClusterId: null }, 'original', true],
  [{ isClassTemplate: false, isReplica: false, sourceClusterId: 'alpha' }, 'link-copy', true],
  [{ isClassTemplate: false, isReplica: true, sourceClusterId: null }, 'replica', false],
  [{ isClassTemplate: false, isReplica: true, sourceClusterId: 'alpha' }, 'replica', false],
  [{ isClassTemplate: true, isReplica: false, sourceClusterId: null }, 'class-base', false],
  [{ isClassTemplate: true, isReplica: false, sourceClusterId: 'alpha' }, 'class-base', false],
  [{ isClassTemplate: true, isReplica: true, sourceClusterId: null }, 'class-base', false],
  [{ isClassTemplate: true, isReplica: true, sourceClusterId: 'alpha' }, 'class-base', false],
])('%j', (row, role, acts) => {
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
});
