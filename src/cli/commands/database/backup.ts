import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { getKeyFilePath } from '../../../lib/vault.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed } from '../../errors.ts';
import { formatBytes, pluralize } from '../../output/format.ts';
import { writeJson, writeLine } from '../../output/writer.ts';
import { addDatabaseOption, findDatabase, type SettingOptions } from '../../settings.ts';

interface BackupCommandOptions extends SettingOptions {
  readonly force?: boolean;
  readonly json?: boolean;
}

/** `hub backup <file>`: the store as it is now, while a server may go on. */
export function registerBackup(program: Command, surroundings: CliContext): void {
  const command = program
    .command('backup')
    .description('write the store to a file, while a server may go on working on it')
    .argument('<file>', 'where to')
    .option('--force', 'replace the file where there is one')
    .option('--json', 'print JSON');
  addDatabaseOption(command).action((file: string, options: BackupCommandOptions) =>
    backUp(resolve(surroundings.folder, file), options, surroundings),
  );
}

async function backUp(file: string, options: BackupCommandOptions, surroundings: CliContext): Promise<void> {
  const location = findDatabase(surroundings, options);
  if (location.provider === 'postgresql') throw usePostgresqlToolError('pg_dump', location.url, file);
  const { backUpSqlite } = await import('../../../store/sqlite/backup.ts');
  const bytes = await backUpSqlite({ database: location.file, file, force: options.force ?? false });
  const path = getKeyFilePath(location.file);
  const key = existsSync(path) ? { keyFile: path } : undefined;
  if (options.json) return writeJson(surroundings.stdout, { database: location.file, file, bytes, ...key });
  writeLine(surroundings.stdout, `Wrote ${file} (${formatBytes(bytes)}), and read it through: it is sound.`);
  if (key)
    writeLine(surroundings.stdout, `The key of its secrets is not in it; keep it elsewhere: ${key.keyFile}`);
  writeLine(surroundings.stdout, `Bring it back with: hub restore ${file}`);
}

interface RestoreCommandOptions extends SettingOptions {
  readonly json?: boolean;
}

/** `hub restore <file>`: a backup in the place of the store. */
export function registerRestore(program: Command, surroundings: CliContext): void {
  const command = program
    .command('restore')
    .description('put a backup in the place of the store; what is there stays beside it')
    .argument('<file>', 'the backup; it is only read')
    .option('--json', 'print JSON');
  addDatabaseOption(command).action((file: string, options: RestoreCommandOptions) =>
    restore(resolve(surroundings.folder, file), options, surroundings),
  );
}

async function restore(
  file: string,
  options: RestoreCommandOptions,
  surroundings: CliContext,
): Promise<void> {
  const location = findDatabase(surroundings, options);
  if (location.provider === 'postgresql') throw usePostgresqlToolError('pg_restore', location.url, file);
  const database = location.file;
  const { restoreSqlite } = await import('../../../store/sqlite/backup.ts');
  const restored = await restoreSqlite({ file, database, now: surroundings.clock.now() });
  if (options.json) return writeJson(surroundings.stdout, { database, file, ...restored });
  const { templates, bytes, pending, kept } = restored;
  const what = `${pluralize(templates, 'template')}, ${formatBytes(bytes)}`;
  const lines = [
    `Restored ${database} from ${file}: ${what}.`,
    ...(kept === undefined ? [] : [`What was there is now ${kept}`]),
    ...(pending === 0 ? [] : [`The next start brings it up to date: ${pluralize(pending, 'migration')}.`]),
    'Tokens and webhooks are those of the backup. What changed on the clusters since,',
    'the next scan finds. Go on with: hub serve',
  ];
  for (const line of lines) writeLine(surroundings.stdout, line);
}

/** PostgreSQL brings tools of its own: which of them to call, and how. The password is left out. */
function usePostgresqlToolError(tool: 'pg_dump' | 'pg_restore', url: string, file: string): CommandFailed {
  const place = `"${stripPassword(url)}"`;
  const words =
    tool === 'pg_dump'
      ? `pg_dump --format=custom --file=${file} ${place}`
      : `pg_restore --clean --if-exists --no-owner --exit-on-error \\\n    --single-transaction --dbname=${place} ${file}`;
  const when = tool === 'pg_dump' ? 'it may be called while a server runs' : 'stop every server first';
  const message = `The store is PostgreSQL, which has its own tool; ${when}:\n  ${words}\nIt takes the password from PGPASSWORD or ~/.pgpass.`;
  return new CommandFailed('STORE_POSTGRESQL', message);
}

function stripPassword(text: string): string {
  const url = URL.parse(text);
  if (!url) return 'postgresql://…';
  url.password = '';
  url.searchParams.delete('password');
  return url.href;
}
