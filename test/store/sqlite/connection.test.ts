/** Compares our connection with Prisma's own adapter for better-sqlite3. */
import { PrismaBetterSqlite3 } from '@prisma/adapter-better-sqlite3';
import type { ArgScalarType, SqlDriverAdapter, SqlQuery } from '@prisma/driver-adapter-utils';
import Database from 'better-sqlite3';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { readBundledMigrations } from '../../../src/store/migrations.ts';
import { Connection } from '../../../src/store/sqlite/connection.ts';

const schema = `
  CREATE TABLE parents (id INTEGER PRIMARY KEY);
  CREATE TABLE items (
    id INTEGER PRIMARY KEY, name TEXT NOT NULL, size BIGINT, ratio REAL, isOn BOOLEAN, at DATETIME, data JSONB,
    parent INTEGER REFERENCES parents (id), UNIQUE (name, size), CHECK (id > 0)
  );
  INSERT INTO items VALUES (1, 'a', 9007199254740993, 0.5, 1, '2027-01-02T03:04:05.678+00:00', '{"a":1}', NULL);
  INSERT INTO items (id, name, size) VALUES (2, 'b', 5);`;

let ours: Connection;
let theirs: SqlDriverAdapter;

beforeEach(async () => {
  ours = new Connection(':memory:');
  theirs = await new PrismaBetterSqlite3({ url: ':memory:' }).connect();
  ours.executeScript(schema);
  await theirs.executeScript(schema);
});

afterEach(async () => {
  ours.close();
  await theirs.dispose();
});

function toQuery(sql: string, ...values: [ArgScalarType, unknown][]): SqlQuery {
  const argTypes = values.map(([scalarType]) => ({ scalarType, arity: 'scalar' as const }));
  return { sql, args: values.map(([, value]) => value), argTypes };
}

test.each([
  'SELECT * FROM items',
  'SELECT * FROM items WHERE 0',
  "SELECT count(*), max(size), avg(ratio), 'text', NULL FROM items",
  'SELECT size + 1 FROM items ORDER BY ratio',
  'UPDATE items SET ratio = 2 RETURNING id, ratio',
  'DELETE FROM items',
  'PRAGMA user_version',
])("%s gives the result of Prisma's adapter, also the second time", async (sql) => {
  const query = toQuery(sql);
  expect(ours.query(query)).toEqual(await theirs.queryRaw(query));
  expect(ours.query(query)).toEqual(await theirs.queryRaw(query));
});

test.each<[ArgScalarType, unknown]>([
  ['string', '12'],
  ['string', null],
  ['int', 12],
  ['int', '12'],
  ['float', '0.5'],
  ['bigint', '9007199254740993'],
  ['bigint', 5n],
  ['boolean', true],
  ['boolean', false],
  ['datetime', new Date(0)],
  ['datetime', '2027-01-02T03:04:05Z'],
  ['json', '{"a":1}'],
  ['enum', 'PRESENT'],
])("a parameter of the type %s is stored as by Prisma's adapter: %s", async (type, value) => {
  const query = toQuery('SELECT quote(?)', [type, value]);
  expect(ours.query(query)).toEqual(await theirs.queryRaw(query));
});

test.each([
  "INSERT INTO items (id, name) VALUES (1, 'c')",
  "INSERT INTO items (name, size) VALUES ('b', 5)",
  'INSERT INTO items (id) VALUES (3)',
  "INSERT INTO items (name, parent) VALUES ('c', 1)",
  "INSERT INTO items (id, name) VALUES (0, 'c')",
  'INSERT INTO items (other) VALUES (1)',
  'UPDATE items SET id = other',
  'DELETE FROM main.others',
  'no statement',
])("%s fails as with Prisma's adapter", async (sql) => {
  const readCause = (error: Error) => error.cause;
  const expected = await theirs.executeRaw(toQuery(sql)).catch(readCause);
  expect(expected).toHaveProperty('kind');
  expect(await Promise.try(() => ours.execute(toQuery(sql))).catch(readCause)).toEqual(expected);
});

test("every column type of the migrations is read as by Prisma's adapter", async () => {
  const script = readBundledMigrations('sqlite')
    .map(({ sql }) => sql)
    .join('\n');
  ours.executeScript(script);
  await theirs.executeScript(script);
  const { rows } = ours.query(toQuery("SELECT name FROM sqlite_schema WHERE type = 'table'"));
  for (const [table] of rows) {
    const query = toQuery(`SELECT * FROM "${String(table)}"`);
    expect(ours.query(query)).toEqual(await theirs.queryRaw(query));
  }
});

test('a statement is prepared once, and takes new values each time', () => {
  const prepare = vi.spyOn(Database.prototype, 'prepare');
  onTestFinished(() => prepare.mockRestore());
  const readName = (id: number) =>
    ours.query(toQuery('SELECT name FROM items WHERE id = ?', ['int', id])).rows;
  expect([readName(1), readName(2)]).toEqual([[['a']], [['b']]]);
  expect(prepare).toHaveBeenCalledOnce();
});
