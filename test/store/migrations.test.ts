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

describe('a squashed history', () => {
  const inner = { ...migration('b0'), replaces: [migration('a1'), migration('a2')] };
  const all = [{ ...migration('c0'), replaces: [inner, migration('b1')] }, migration('c1')];
  const select = (names: string[]) =>
    selectPendingMigrations(all, names.map(migration)).map(({ name }) => name);

  it.each([[['c0', 'c1']], [['b0', 'b1', 'c1']], [['a1', 'a2', 'b1', 'c1']]])(
    'is continued from any point of %j',
    (history) => {
      for (let count = 1; count <= history.length; count += 1)
        expect(select(history.slice(0, count))).toEqual(history.slice(count));
    },
  );

  it('is skipped by a new database', () => {
    expect(select([])).toEqual(['c0', 'c1']);
  });

  it('is rejected if a replaced migration has changed', () => {
    expect(() => selectPendingMigrations(all, [{ name: 'a1', checksum: 'other' }])).toThrow(
      expect.objectContaining({ code: 'MIGRATION_CHANGED' }),
    );
  });
});

describe('the migrations', () => {
  it('have the same names for SQLite and PostgreSQL', () => {
    const list = (migrations: readonly Migration[] = []): string[] =>
      migrations.flatMap(({ name, replaces }) => [...list(replaces), name]);
    const names = (provider: string) => list(readMigrations(join(prisma, provider, 'migrations')));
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
