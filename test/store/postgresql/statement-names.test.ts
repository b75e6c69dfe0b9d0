import { expect, test } from 'vitest';
import { createStatementNamer, maxNames, minUses } from '../../../src/store/postgresql/statement-names.ts';

const toRead = (column: string) => `SELECT "${column}" FROM "public"."templates" OFFSET $1`;

/** Returns the name that a statement has after it has run often. */
function repeat(nameStatement: ReturnType<typeof createStatementNamer>, sql: string, args: unknown[] = [0]) {
  return Array.from({ length: minUses }, () => nameStatement({ sql, args })).at(-1);
}

test('a read gets a name of its own once it is frequent, and keeps it', () => {
  const nameStatement = createStatementNamer();
  expect(nameStatement({ sql: toRead('a'), args: [0] })).toBe('');
  const name = repeat(nameStatement, toRead('a'));
  expect(name).toMatch(/^\w{1,63}$/);
  expect(['', name]).not.toContain(repeat(nameStatement, toRead('b')));
  expect(nameStatement({ sql: toRead('a'), args: [1] })).toBe(name);
});

test('raw SQL, writes and long lists of values get no name', () => {
  const nameStatement = createStatementNamer();
  expect(repeat(nameStatement, 'SELECT kind FROM changed_rows LIMIT $1')).toBe('');
  expect(repeat(nameStatement, `DELETE FROM "nodes" WHERE id IN (${toRead('id')})`)).toBe('');
  expect(repeat(nameStatement, toRead('a'), Array.from({ length: 100 }))).toBe('');
});

test('the number of names is limited', () => {
  const nameStatement = createStatementNamer();
  const names = Array.from({ length: maxNames + 5 }, (_, index) =>
    repeat(nameStatement, toRead(`c${index}`)),
  );
  expect(names.filter((name) => name !== '')).toHaveLength(maxNames);
});
