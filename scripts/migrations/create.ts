/**
 * Writes the next migration. Prisma knows only the models, so whatever it drops loses the SQL that migrations have
 * added by hand. Generated SQL that drops a table or a column therefore becomes a draft, never a migration.
 */
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { diffModels } from './engine.ts';
import { avoidRebuilds, compareTable, readTables, type Tables } from './sqlite-tables.ts';

/**
 * Compares `models/` in `prismaFolder` with the snapshot `migrated-models.txt`, writes `migration.sql` or `draft.sql`
 * for each database, and updates the snapshot. If there is a draft, `refusal` says how to complete it.
 */
export async function createMigration(
  prismaFolder: string,
  name: string,
): Promise<{ files: string[]; refusal?: string }> {
  const find = (pattern: string) =>
    globSync(pattern, { cwd: prismaFolder })
      .toSorted()
      .map((path) => join(prismaFolder, path));
  const read = (pattern: string) =>
    find(pattern)
      .map((file) => readFileSync(file, 'utf8'))
      .join('\n');
  const drafts = find('*/migrations/*/draft.sql');
  if (drafts.length > 0)
    return { files: drafts, refusal: 'First correct each draft.sql and rename it to migration.sql.' };

  const previous = read('migrated-models.txt');
  const models = read('models/*.prisma');
  const migrated = readTables(read('sqlite/migrations/*/migration.sql'));
  const before = readTables(await diffModels('sqlite', '', previous));
  const after = readTables(await diffModels('sqlite', '', models));
  const scripts = {
    sqlite: avoidRebuilds(await diffModels('sqlite', previous, models), before, after),
    postgresql: await diffModels('postgresql', previous, models),
  };
  const files = Object.entries(scripts).map(([provider, sql]) => {
    const isDraft = listTablesWithDrops(sql).length > 0;
    const file = join(prismaFolder, provider, 'migrations', name, isDraft ? 'draft.sql' : 'migration.sql');
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, sql);
    return file;
  });
  writeFileSync(join(prismaFolder, 'migrated-models.txt'), models);

  const tables = new Set(Object.values(scripts).flatMap(listTablesWithDrops));
  if (tables.size === 0) return { files };
  const advice = [...tables].flatMap((table) => listCorrections(table, before, migrated));
  return { files, refusal: [draftAdvice, ...advice].join('\n\n') };
}

const draftAdvice = `The migration is not complete: Prisma's SQL drops a table or a column.
Correct each draft.sql, then rename it to migration.sql.

Prisma writes a rename as a drop, and rebuilds a SQLite table for most changes.
Where possible, write ALTER TABLE with RENAME, ADD COLUMN or DROP COLUMN.
In a rebuild, leave generated columns out of the INSERT statement.
PostgreSQL drops a column's indexes and constraints with it.`;

function listTablesWithDrops(sql: string): string[] {
  const drops = sql.matchAll(/(?:DROP TABLE|ALTER TABLE(?=[^;]*DROP COLUMN)) "(\w+)"/g);
  return [...drops].flatMap(([, table]) => table ?? []);
}

/** Says how the real table differs from the one that Prisma would create. */
function listCorrections(table: string, modeled: Tables, migrated: Tables): string[] {
  const { added, removed } = compareTable(table, modeled, migrated);
  const hasSequence = migrated.get(table)?.some((definition) => definition.includes('AUTOINCREMENT'));
  const keepSequence = [
    `DELETE FROM sqlite_sequence WHERE name = 'new_${table}';`,
    `UPDATE sqlite_sequence SET name = 'new_${table}' WHERE name = '${table}';`,
  ];
  const section = (heading: string, lines: string[]) =>
    lines.length > 0 ? [[heading, ...lines].join('\n  ')] : [];
  return [
    ...section(`In both databases, "${table}" must keep (in SQLite's syntax):`, added),
    ...section('It must not get:', removed),
    ...section(
      'If SQLite rebuilds the table, add this before DROP TABLE, or IDs are reused:',
      hasSequence ? keepSequence : [],
    ),
  ];
}
