import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { explainPostgresqlError, explainSqliteError } from '../../src/store/errors.ts';
import { explainMigrationError } from '../../src/store/migrations.ts';
import { migrateSqlite } from '../../src/store/sqlite/migrations.ts';
import { openStore } from '../../src/store/store.ts';

let folder: string;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'hub-open-'));
  mkdirSync(join(folder, 'a-folder'));
  writeFileSync(
    join(folder, 'text.txt'),
    'nothing but text, and more than a hundred bytes of it: '.repeat(4),
  );
  cpSync(join(import.meta.dirname, '..', 'data', 'lab_portal.db'), join(folder, 'lab_portal.db'));
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

function createForeignDatabase(file: string, sql: string): void {
  rmSync(file, { force: true });
  const database = new Database(file);
  database.exec(sql);
  database.close();
}

function readBytes(file: string): string {
  return statSync(file).isFile() ? readFileSync(file).toString('base64') : 'folder';
}

async function fail(url: string, mustExist = false): Promise<unknown> {
  try {
    await openStore({ url, folder, mustExist });
  } catch (error) {
    return error;
  }
  throw new Error(`${url} was opened`);
}

describe('openStore on SQLite', () => {
  it.each([
    ['a directory', 'file:./a-folder', 'DATABASE_PATH', 'is a directory'],
    ['a text file', 'file:./text.txt', 'DATABASE_PATH', 'not a SQLite database'],
    ['a path through a file', 'file:./text.txt/hub.db', 'DATABASE_PATH', 'not a directory'],
    [
      'another program’s database',
      'file:./lab_portal.db',
      'DATABASE_UNRECOGNIZED',
      'template-hub import <file>',
    ],
  ])('fails with an explanation if the URL points to %s', async (_name, url, code, reason) => {
    const path = join(folder, url.slice('file:./'.length));
    expect(await fail(url)).toMatchObject({
      code,
      message: expect.stringMatching(new RegExp(`^The database ${path} cannot be opened: .*\n`)),
    });
    expect(await fail(url)).toMatchObject({ message: expect.stringContaining(reason) });
  });

  it.each([
    ['with similar tables', 'lab_portal.db'],
    ['with unrelated tables', 'recipes.db'],
    ['with its own Prisma migrations', 'prisma.db'],
  ])("does not modify another application's database %s", async (_name, name) => {
    const read = () => readdirSync(folder).map((file) => [file, readBytes(join(folder, file))]);
    createForeignDatabase(join(folder, 'recipes.db'), 'CREATE TABLE recipes (id INTEGER)');
    createForeignDatabase(
      join(folder, 'prisma.db'),
      `CREATE TABLE _prisma_migrations (migration_name TEXT, checksum TEXT, finished_at TEXT);
       INSERT INTO _prisma_migrations VALUES ('20200101_other', 'x', 'now')`,
    );
    const before = read();
    expect(await fail(`file:./${name}`)).toMatchObject({
      code: name === 'prisma.db' ? 'MIGRATION_UNKNOWN' : 'DATABASE_UNRECOGNIZED',
    });
    expect(read()).toEqual(before);
  });

  it.each([
    ['EACCES', 'permission denied'],
    ['EROFS', 'read-only'],
    ['SQLITE_CANTOPEN', 'not writable'],
    ['SQLITE_READONLY_DIRECTORY', 'not writable'],
    ['SQLITE_FULL', 'Free some disk space'],
    ['SQLITE_BUSY', 'locked by another process'],
    ['SQLITE_CORRUPT', 'Restore a backup'],
  ])('turns the error code %s into an explanatory message', (code, reason) => {
    const error = explainSqliteError('/data/hub.db', Object.assign(new Error('refused'), { code }));
    expect(error.message).toContain(reason);
    expect(error.message).toMatch(/^The database \/data\/hub\.db cannot be opened: /);
  });

  it.each([
    ['a missing table', 'DROP TABLE gone', 'no such table: gone'],
    ['a constraint', 'CREATE TABLE a (b NOT NULL); INSERT INTO a VALUES (NULL)', 'NOT NULL constraint'],
  ])('names the migration that fails because of %s', (name, sql, reason) => {
    expect(() => migrateSqlite(join(folder, `${name}.db`), [{ name: '2_next', sql, checksum: '' }])).toThrow(
      expect.objectContaining({
        code: 'MIGRATION_FAILED',
        message: expect.stringContaining(`Database migration 2_next failed: ${reason}`),
      }),
    );
  });

  it('does not create a missing database if mustExist is set', async () => {
    const message = expect.stringMatching(
      /^The database .*missing\.db does not exist\.\n[^]*template-hub scan/,
    );
    expect(await fail('file:./missing.db', true)).toMatchObject({ code: 'DATABASE_MISSING', message });
    await expect(fail('file:./missing.db', true)).resolves.toBeDefined();
  });
});

describe('openStore on PostgreSQL', () => {
  it.each([
    ['42P01', 'MIGRATION_FAILED'],
    ['23505', 'MIGRATION_FAILED'],
    ['42501', 'DATABASE_PERMISSION_DENIED'],
    ['57P01', 'DATABASE_UNREACHABLE'],
  ])('reports the error %s of a migration as %s', (code, expected) => {
    const cause = Object.assign(new Error('no'), { code });
    const error = explainMigrationError({ name: '2_next', sql: '', checksum: '' }, cause);
    expect(explainPostgresqlError('postgresql://u@db/x', error).code).toBe(expected);
  });

  it('reports a refused connection without revealing the password', async () => {
    for (const host of ['127.0.0.1', 'localhost']) {
      const error = await fail(`postgresql://hub:hunter2@${host}:1/lab`);
      expect(error).toMatchObject({ code: 'DATABASE_UNREACHABLE' });
      expect(String(error)).toMatch(
        new RegExp(`The database lab at ${host}:1 cannot be opened: .*ECONNREFUSED.*\nStart PostgreSQL`),
      );
      expect(String(error)).not.toContain('hunter2');
    }
  });

  it.each([
    ['28P01', 'password was rejected'],
    ['3D000', 'does not exist'],
    ['42501', 'Make the user the owner'],
    ['ENOTFOUND', 'cannot be resolved'],
    ['57P03', 'PostgreSQL is unreachable'],
  ])('turns the error code %s into an explanatory message', (code, reason) => {
    const error = explainPostgresqlError(
      'postgresql://u:hunter2@db/x',
      Object.assign(new Error('no'), { code }),
    );
    expect(error.message).toContain(reason);
    expect(error.message).not.toContain('hunter2');
  });

  it.each([
    'postgresql://u@127.0.0.1:1/x?password=hunter2',
    'postgresql://u:5/hunter2@127.0.0.1:1/x',
    'postgresql://u:a/hunter2@127.0.0.1:1/x?password=hunter2',
    'postgresql://u:5?hunter2@127.0.0.1:1/x',
    'postgresql://u:5#hunter2@127.0.0.1:1/x',
  ])('omits the password from errors when the database URL is %s', async (url) => {
    const error = await fail(url);
    expect(error).toMatchObject({ message: expect.stringContaining('cannot be opened') });
    expect(inspect(error, { depth: 10 })).not.toContain('hunter2');
  });
});

describe('a mistake in the setup', () => {
  const withCode = (code: string) => Object.assign(new Error('failed'), { code });

  it('does not make SQLite on a file system without shared memory count as damaged', () => {
    expect(explainSqliteError('hub.db', withCode('SQLITE_IOERR_SHMMAP')).code).toBe('DATABASE_PATH');
  });

  it.each(['DEPTH_ZERO_SELF_SIGNED_CERT', 'UNABLE_TO_VERIFY_LEAF_SIGNATURE'])(
    'names the parameter for %s',
    (code) => {
      expect(explainPostgresqlError('postgresql://hub@127.0.0.1/hub', withCode(code)).message).toContain(
        'sslrootcert',
      );
    },
  );

  it('is refused if it selects a PostgreSQL schema that would be ignored', async () => {
    expect(await fail('postgresql://hub@127.0.0.1:1/hub?schema=hub')).toMatchObject({
      code: 'DATABASE_URL_INVALID',
    });
    expect(await fail('postgresql://hub@127.0.0.1:1/hub?schema=public')).toMatchObject({
      code: 'DATABASE_UNREACHABLE',
    });
  });
});
