import { existsSync, statSync } from 'node:fs';
import type { Command } from 'commander';
import type { Clock } from '../../../lib/clock.ts';
import { redactUrl, urlContainsSecret } from '../../../lib/url-redaction.ts';
import { getKeyFilePath } from '../../../lib/vault.ts';
import type { DatabaseLocation } from '../../../store/database-url.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed, UsageError } from '../../errors.ts';
import { pluralize } from '../../output/format.ts';
import { writeJson, writeLine } from '../../output/writer.ts';
import { enterDataDirectory, findDatabase } from '../../settings.ts';

interface DbCopyOptions {
  readonly from?: string;
  readonly to?: string;
  readonly force?: boolean;
  readonly json?: boolean;
}

export function registerDb(group: Command, context: CliContext): void {
  group
    .command('copy')
    .description('copy all data to another database and verify every row')
    .option('--from <url>', 'source, file:… or postgresql://… (default: DATABASE_URL)')
    .option('--to <url>', 'target, file:… or postgresql://… (default: DATABASE_URL)')
    .option('--force', 'overwrite existing data in the target database')
    .option('--json', 'print JSON')
    .action((options: DbCopyOptions) => copy(options, context));
}

async function copy(options: DbCopyOptions, context: CliContext): Promise<void> {
  const [source, target] = [options.from, options.to].map((url) => locate(url, context));
  if (source === undefined || target === undefined || toDatabaseUrl(source) === toDatabaseUrl(target))
    throw new UsageError(
      'Specify a different database with --to <url> or --from <url>. Both default to DATABASE_URL.',
    );
  for (const location of [source, target]) await assertNotInUse(location, context);
  if (await isSameDatabase(source, target))
    throw new UsageError(
      'Cannot copy a database onto itself. Specify a different database with --from or --to.',
    );
  const { force = false } = options;
  const warn = (message: string) => writeLine(context.stderr, message);
  const { openCopySource } = await import('../../../store/copy-source.ts');
  const from = await openCopySource(await toUrlWithoutTimeouts(source), warn);
  try {
    const { openStore } = await import('../../../store/store.ts');
    // An older target is upgraded only if it may be overwritten.
    const to = await openStore({ url: await toUrlWithoutTimeouts(target), upgrade: force, warn });
    try {
      const { copyStore } = await import('../../../store/copy.ts');
      // A client that connected during the copy would keep writing to the old database.
      const confirm = async () => {
        await from.close();
        await assertNotInUse(source, context);
      };
      const copied = await copyStore({ from, to, force, confirm });
      if (options.json) {
        writeJson(context.stdout, copied);
        return;
      }
      const summary = `${pluralize(copied.rows, 'row')} in ${pluralize(copied.tables, 'table')}`;
      writeLine(context.stdout, `Copied and verified ${summary}.`);
      printNextSteps({ source, target }, context);
    } finally {
      await to.close();
    }
  } finally {
    await from.close();
  }
}

function locate(url: string | undefined, context: CliContext): DatabaseLocation {
  if (url !== undefined && urlContainsSecret(url)) throw new UsageError(passwordInUrlMessage);
  enterDataDirectory(context, { database: url });
  return findDatabase(context, { database: url });
}

const passwordInUrlMessage = `A URL argument must not contain a password, because it is visible in the process list.\nSet DATABASE_URL and omit the option, or use PGPASSWORD or ~/.pgpass.`;

function toDatabaseUrl(location: DatabaseLocation): string {
  return location.provider === 'sqlite' ? `file:${location.file}` : location.url;
}

/** Returns whether two locations refer to the same database, even through a symlink or host alias. */
async function isSameDatabase(source: DatabaseLocation, target: DatabaseLocation): Promise<boolean> {
  if (source.provider === 'postgresql' && target.provider === 'postgresql') {
    const { isSamePostgresql } = await import('../../../store/postgresql/connection.ts');
    return isSamePostgresql(source.url, target.url);
  }
  const [from, to] = [source, target].map((location) =>
    location.provider === 'sqlite'
      ? statSync(location.file, { bigint: true, throwIfNoEntry: false })
      : undefined,
  );
  return from !== undefined && from.dev === to?.dev && from.ino === to.ino;
}

/** Returns a URL that disables timeouts, because copying can be slow. */
async function toUrlWithoutTimeouts(location: DatabaseLocation): Promise<string> {
  if (location.provider === 'sqlite') return toDatabaseUrl(location);
  const { withoutTimeouts } = await import('../../../store/postgresql/connection.ts');
  return withoutTimeouts(location.url);
}

/** Throws a `DatabaseError` or `CommandFailed` if another process is using the database. */
async function assertNotInUse(location: DatabaseLocation, { clock }: CliContext): Promise<void> {
  if (location.provider === 'postgresql') {
    await assertNoSessions(location.url, clock);
    return;
  }
  const { assertSqliteNotInUse } = await import('../../../store/sqlite/backup.ts');
  assertSqliteNotInUse(location.file);
}

/** Attempt limit and delay when checking for open sessions. PostgreSQL briefly lists closed sessions too. */
const [maxSessionChecks, pauseMs] = [10, 100];

/**
 * Throws if the PostgreSQL database has open sessions. Checking sessions also detects other versions of
 * Template Hub, which may not register themselves in the database.
 */
async function assertNoSessions(url: string, clock: Clock): Promise<void> {
  const { listPostgresqlSessions, usesPgBouncer } = await import('../../../store/postgresql/connection.ts');
  if (usesPgBouncer(url)) throw new UsageError(poolerMessage);
  const { explainPostgresqlError } = await import('../../../store/errors.ts');
  let sessions: string[] = [];
  for (let attempt = 1; attempt <= maxSessionChecks; attempt += 1) {
    sessions = await listPostgresqlSessions(url).catch((error: unknown) => {
      throw explainPostgresqlError(url, error);
    });
    if (sessions.length === 0) return;
    await clock.sleep(pauseMs);
  }
  const message = `Database ${redactUrl(url)} is in use by: ${sessions.join(', ')}.\nStop all servers and close psql sessions first. Nothing was changed.`;
  throw new CommandFailed('DATABASE_IN_USE', message);
}

const poolerMessage = `Cannot copy through PgBouncer, because other clients could use its pooled connections.\nConnect directly to PostgreSQL, without pgbouncer=true.`;

function printNextSteps(
  { source, target }: { source: DatabaseLocation; target: DatabaseLocation },
  { stdout }: CliContext,
): void {
  const keyFile = source.provider === 'sqlite' ? getKeyFilePath(source.file) : undefined;
  if (keyFile !== undefined && existsSync(keyFile))
    writeLine(stdout, `The copied secrets are encrypted. Set SECRET_KEY to the first line of ${keyFile}`);
  writeLine(stdout, `Start the server with DATABASE_URL=${redactUrl(toDatabaseUrl(target))}`);
}
