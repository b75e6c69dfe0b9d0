import { describe, expect, test } from 'vitest';
import { executeCase, listCases, nameCase } from './cases.ts';

const cases = await listCases('update');

describe('the sweep of an update in place', () => {
  test('finds the write by recording', () => {
    expect(cases.map(nameCase)).toContainEqual(expect.stringMatching(/^UPDATE\.\w+ PUT .* lost lasting$/));
  });

  test.each(cases.map((item) => [nameCase(item), item] as const))('survives %s', async (_name, item) => {
    expect(await executeCase(item)).toEqual({ findings: {}, remedies: [] });
  });
});
