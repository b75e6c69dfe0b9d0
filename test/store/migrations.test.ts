import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readMigrations, selectPendingMigrations, type Migration } from '../../src/store/migrations.ts';

const prisma = join(import.meta.dirname, '..', '..', 'prisma');
const migration = (name: string): Migration => ({ name, sql: '', checksum: `sum-${name}` });

describe('selectPendingMigrations', () => {
  it('skips applied migrations', () => {
    const all = [migration('1'), migration('2')];
    expect(selectPendingMigrations(all, [{ name: '1', checksum: 'sum-1' }])).toEqual([migration('2')]);
  });

  it('rejects a database that was migrated by a newer version of Template Hub', () => {
    expect(() => selectPendingMigrations([], [{ name: '9', checksum: 'x' }])).toThrow(/unknown migration/);
  });

  it('rejects a migration whose checksum has changed since it was applied', () => {
    expect(() => selectPendingMigrations([migration('1')], [{ name: '1', checksum: 'other' }])).toThrow(
      /checksum/,
    );
  });
});

describe('the migrations', () => {
  it('have the same names for SQLite and PostgreSQL', () => {
    const names = (provider: string) =>
      readMigrations(join(prisma, provider, 'migrations')).map(({ name }) => name);
    expect(names('postgresql')).toEqual(names('sqlite'));
  });

  it('are up to date with the Prisma models', () => {
    const models = readdirSync(join(prisma, 'models'))
      .sort()
      .map((file) => readFileSync(join(prisma, 'models', file), 'utf8'))
      .join('\n');
    expect(readFileSync(join(prisma, 'migrated-models.txt'), 'utf8')).toBe(models);
  });
});
