import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import { isStorable, maxLength, plainMessages } from '../../src/lib/validation.ts';

test.each([
  ['', true],
  ['Ünïcöde 🐍', true],
  ['a\0', false],
  [2n ** 63n - 1n, true],
  [2n ** 63n, false],
  [-(2n ** 63n), true],
  [new Date('0001-01-01T00:00:00Z'), true],
  [new Date('0000-12-31T23:59:59Z'), false],
  [new Date('9999-12-31T23:59:59Z'), true],
  [new Date('+010000-01-01T00:00:00Z'), false],
])(
  'isStorable accepts only values that both SQLite and PostgreSQL can store (case %#)',
  (value, storable) => {
    expect(isStorable(value)).toBe(storable);
  },
);

test('maxLength keeps later checks from running on an overlong text', () => {
  const check = vi.fn<(text: string) => boolean>(() => true);
  const schema = z.string().check(maxLength(3)).refine(check);
  expect(schema.safeParse('abcd').error?.issues.map(({ code }) => code)).toEqual(['too_big']);
  expect(schema.parse('abc')).toBe('abc');
  expect(check.mock.calls.map(([text]) => text)).toEqual(['abc']);
});

test.each<[z.ZodType, unknown, string]>([
  [z.int().min(100), 5, 'must be at least 100'],
  [z.int().positive(), 0, 'must be more than 0'],
  [z.int().max(64), 65, 'must be at most 64'],
  [z.int(), 1.5, 'must be a whole number'],
  [z.string(), undefined, 'is required'],
  [z.array(z.int()).min(1), [], 'must not be empty'],
  [z.string().min(16), 'short', 'must have at least 16 characters'],
  [z.int().min(1, 'has its own message'), 0, 'has its own message'],
])("zod's messages are put into plain words (case %#)", (schema, value, message) => {
  expect(schema.safeParse(value, plainMessages).error?.issues[0]?.message).toBe(message);
});
