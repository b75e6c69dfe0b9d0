import { existsSync, statSync } from 'node:fs';
import type { Command } from 'commander';
import type { Clock } from '../../../lib/clock.ts';
import { redactUrl, urlContainsSecret } from '../../../lib/url-redaction.ts';
import { getKeyFilePath } from '../../../lib/vault.ts';
import type { DatabaseLocation } from '../../../store/database-url.ts';
import type { Store } from '../../../store/store.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed, UsageError } from '../../errors.ts';
import { pluralize } from '../../output/format.ts';
import { writeJson, writeLine } from '../../output/writer.ts';
import { findDatabase } from '../../settings.ts';

interface DbCopyOptions {
  readonly from?: string;
  readonly to?: string;
  readonly force?: boolean;
  readonly json?: boolean;
}

/** `hub db copy`: from SQLite to PostgreSQL, and back. */
export function registerDb(program: Command, surroundings: CliContext): void {
  program
    .command('db')
    .description('move the store to another database')
    .command('copy')
    .description('copy all that a store holds to another database, and compare every row')
    .option('--from <url>', 'file:… or postgresql://…, instead of DATABASE_URL')
    .option('--to <url>', 'the same, of where it is to be')
    .option('--force', 'replace what is there')
    .option('--json', 'print JSON')
    .action((options: DbCopyOptions) => copy(options, surroundings));
}

async function copy(options: DbCopyOptions, surroundings: CliContext): Promise<void> {
  const [source, target] = [options.from, options.to].map((url) => locate(url, surroundings));
  if (source === undefined || target === undefined || toDatabaseUrl(source) === toDatabaseUrl(target))
    throw new UsageError(
      'Say where to, or where from: --to <url> or --from <url>; the other is DATABASE_URL.',
    );
  for (const location of [source, target]) await assertNotInUse(location, surroundings);
  if (await isSameDatabase(source, target))
    throw new UsageError(
      'Cannot copy a database onto itself. Name a different database with --from or --to.',
    );
  const from = await open(source, { mustExist: true });
  try {
    const to = await open(target, { mustExist: false });
    try {
      const { copyStore } = await import('../../../store/copy.ts');
      // Who has come meanwhile goes on to write where nothing is copied from any more.
      const confirm = async () => {
        await from.close();
        await assertNotInUse(source, surroundings);
      };
      const copied = await copyStore({ from, to, force: options.force ?? false, confirm });
      if (options.json) return writeJson(surroundings.stdout, copied);
      const what = `${pluralize(copied.rows, 'row')} of ${pluralize(copied.tables, 'table')}`;
      writeLine(surroundings.stdout, `Copied ${what}, and compared them: all are there.`);
      printNextSteps({ source, target }, surroundings);
    } finally {
      await to.close();
    }
  } finally {
    await from.close();
  }
}

function locate(url: string | undefined, surroundings: CliContext): DatabaseLocation {
  if (url !== undefined && urlContainsSecret(url)) throw new UsageError(passwordInUrlMessage);
  return findDatabase(surroundings, url === undefined ? {} : { database: url });
}

const passwordInUrlMessage = `An address on the command line must hold no password: the list of processes shows it to everybody.
Set DATABASE_URL to it and leave the option out; of a second one PGPASSWORD or ~/.pgpass has the password.`;

function toDatabaseUrl(location: DatabaseLocation): string {
  return location.provider === 'sqlite' ? `file:${location.file}` : location.url;
}

/** Detects one database under two names, such as a symbolic link or a second host name. */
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

/** Opens a store for work that takes long. */
async function open(location: DatabaseLocation, { mustExist }: { mustExist: boolean }): Promise<Store> {
  const { openStore } = await import('../../../store/store.ts');
  if (location.provider === 'sqlite') return openStore({ url: toDatabaseUrl(location), mustExist });
  const { withoutTimeouts } = await import('../../../store/postgresql/connection.ts');
  return openStore({ url: withoutTimeouts(location.url) });
}

/** @throws {DatabaseError | CommandFailed} where somebody works on it. */
async function assertNotInUse(location: DatabaseLocation, { clock }: CliContext): Promise<void> {
  if (location.provider === 'postgresql') return assertNoSessions(location.url, clock);
  const { lockSqlite } = await import('../../../store/sqlite/backup.ts');
  const release = lockSqlite(location.file);
  release();
}

/** Looks whether anybody is connected, and milliseconds between two: PostgreSQL needs a moment to see that one has gone. */
const [maxSessionChecks, pauseMs] = [10, 100];

/** @throws {HubError} where anybody is connected: a server of another version may not say that it is there. */
async function assertNoSessions(url: string, clock: Clock): Promise<void> {
  const { listPostgresqlSessions, usesPgBouncer } = await import('../../../store/postgresql/connection.ts');
  if (usesPgBouncer(url)) throw new UsageError(poolerMessage);
  const { explainPostgresqlError } = await import('../../../store/errors.ts');
  let sessions: string[] = [];
  for (let look = 1; look <= maxSessionChecks; look += 1) {
    sessions = await listPostgresqlSessions(url).catch((error: unknown) => {
      throw explainPostgresqlError(url, error);
    });
    if (sessions.length === 0) return;
    await clock.sleep(pauseMs);
  }
  const message = `Somebody is connected to ${redactUrl(url)}: ${sessions.join(', ')}.\nStop all servers and leave psql first; nothing was changed.`;
  throw new CommandFailed('DATABASE_IN_USE', message);
}

const poolerMessage = `A copy cannot go through a pgbouncer, which keeps connections open that others might use.
Name PostgreSQL itself, without pgbouncer=true.`;

function printNextSteps(
  { source, target }: { source: DatabaseLocation; target: DatabaseLocation },
  { stdout }: CliContext,
): void {
  const keyFile = source.provider === 'sqlite' ? getKeyFilePath(source.file) : undefined;
  if (keyFile !== undefined && existsSync(keyFile))
    writeLine(stdout, `Its secrets are encrypted: set SECRET_KEY to the first line of ${keyFile}`);
  writeLine(stdout, `Start the server with DATABASE_URL=${redactUrl(toDatabaseUrl(target))}`);
}
