/** `npm run make-migration -- <name>`: creates the next migration for SQLite and PostgreSQL. */
import { join } from 'node:path';
import { createMigration } from './migrations/create.ts';

const name = process.argv[2];
if (!name || !/^[a-z0-9_]+$/.test(name)) {
  process.stderr.write('Usage: npm run make-migration -- <snake_case_name>\n');
  process.exit(2);
}
const stamp = new Date().toISOString().replaceAll(/\D/g, '').slice(0, 14);
const { files, refusal } = await createMigration(
  join(import.meta.dirname, '..', 'prisma'),
  `${stamp}_${name}`,
);
process.stdout.write(`${files.join('\n')}\n`);
if (refusal !== undefined) {
  process.stderr.write(`\n${refusal}\n`);
  process.exitCode = 1;
}
