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
}

export function registerBackup(command: Command, context: CliContext): void {
  command
    .argument('<file>', 'backup file to write')
    .option('--force', 'overwrite an existing file')
    .option('--json', 'print JSON');
  addDatabaseOption(command).action((file: string, options: BackupCommandOptions) =>
    backUp(resolve(context.folder, file), options, context),
  );
}

async function backUp(file: string, options: BackupCommandOptions, context: CliContext): Promise<void> {
  const location = findDatabase(context, options);
  if (location.provider === 'postgresql') throw usePostgresqlToolError('pg_dump', location.url, file);
  const { backUpSqlite } = await import('../../../store/sqlite/backup.ts');
  const bytes = await backUpSqlite({ database: location.file, file, force: options.force ?? false });
  const path = getKeyFilePath(location.file);
  const key = existsSync(path) ? { keyFile: path } : undefined;
  if (options.json) {
    writeJson(context.stdout, { database: location.file, file, bytes, ...key });
    return;
  }
  writeLine(context.stdout, `Wrote and verified ${file} (${formatBytes(bytes)}).`);
  if (key)
    writeLine(context.stdout, `The encryption key is not included. Back it up separately: ${key.keyFile}`);
  writeLine(context.stdout, `Restore with: template-hub restore ${file}`);
}

export function registerRestore(command: Command, context: CliContext): void {
  command.argument('<file>', 'backup file to read').option('--json', 'print JSON');
  addDatabaseOption(command).action((file: string, options: SettingOptions) =>
    restore(resolve(context.folder, file), options, context),
  );
}

async function restore(file: string, options: SettingOptions, context: CliContext): Promise<void> {
  const location = findDatabase(context, options);
  if (location.provider === 'postgresql') throw usePostgresqlToolError('pg_restore', location.url, file);
  const database = location.file;
  const { restoreSqlite } = await import('../../../store/sqlite/backup.ts');
  const restored = await restoreSqlite({ file, database, now: context.clock.now() });
  if (options.json) {
    writeJson(context.stdout, { database, file, ...restored });
    return;
  }
  const { templates, bytes, pending, kept } = restored;
  const summary = `${pluralize(templates, 'template')} including replicas, ${formatBytes(bytes)}`;
  const start = context.environment['SERVICE_ENVIRONMENT_FILE']
    ? 'systemctl enable --now template-hub'
    : 'template-hub serve';
  const lines = [
    `Restored ${database} from ${file}: ${summary}.`,
    ...(kept === undefined ? [] : [`Moved the previous database to ${kept}`]),
    ...(pending === 0 ? [] : [`${pluralize(pending, 'migration')} will be applied on the next start.`]),
    'Promotions made after the backup are lost. Grace periods restart, and the',
    'removal of existing templates needs approval. See: template-hub removal list',
    'Tokens and webhooks were restored from the backup. The next scan will detect',
    'any changes on the clusters.',
    `Start the server with: ${start}`,
  ];
  for (const line of lines) writeLine(context.stdout, line);
}

/** Creates an error that tells the user to run `pg_dump` or `pg_restore`. The password is omitted. */
function usePostgresqlToolError(tool: 'pg_dump' | 'pg_restore', url: string, file: string): CommandFailed {
  const quotedUrl = `"${stripPassword(url)}"`;
  const command =
    tool === 'pg_dump'
      ? `pg_dump --format=custom --file=${file} ${quotedUrl}`
      : `pg_restore --clean --if-exists --no-owner --exit-on-error \\\n    --single-transaction --dbname=${quotedUrl} ${file}`;
  const advice = tool === 'pg_dump' ? 'servers can keep running' : 'stop every server first';
  const message = `Use ${tool} for a PostgreSQL database; ${advice}:\n  ${command}\nThis command reads the password from PGPASSWORD or ~/.pgpass.`;
  return new CommandFailed('STORE_POSTGRESQL', message);
}

function stripPassword(text: string): string {
  const url = URL.parse(text);
  if (!url) return 'postgresql://…';
  url.password = '';
  url.searchParams.delete('password');
  return url.href;
}
