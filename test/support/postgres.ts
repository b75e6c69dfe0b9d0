import { execFile, spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { chownSync, existsSync, mkdtempSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import pg from 'pg';
import { findProgram } from './find-program.ts';
import { reservePort } from './reserve-port.ts';

/** A temporary PostgreSQL server on loopback. */
export interface PostgresServer {
  /** Creates a database and returns its URL. */
  createDatabase(name: string): Promise<string>;
  /** Stops the server and keeps its data. Returns a function that restarts it on the same port. */
  pause(): Promise<() => Promise<void>>;
  stop(): Promise<void>;
}

/** UID of the unprivileged user. PostgreSQL and PgBouncer cannot run as root. */
const nobody = 65_534;
export const asNobody = process.getuid?.() === 0 ? { uid: nobody, gid: nobody } : {};

/** Transfers files to the unprivileged user if this process runs as root. */
export function chownToNobody(...files: readonly string[]): void {
  if (asNobody.uid !== undefined) for (const file of files) chownSync(file, nobody, nobody);
}

/**
 * The server executable, from POSTGRES, the PATH or the newest Debian package. `initdb` is in the same
 * directory.
 */
const postgresPath = findProgram(['postgres'], {
  setting: process.env['POSTGRES'],
  folders: listDebianFolders(),
});

/** Runs a program that belongs to the installed PostgreSQL, such as `pg_dump`. */
export async function runPostgresTool(name: string, ...args: string[]): Promise<void> {
  await promisify(execFile)(join(dirname(realpathSync(postgresPath ?? '')), name), args);
}

function listDebianFolders(): string[] {
  const versions = '/usr/lib/postgresql';
  if (!existsSync(versions)) return [];
  const newestFirst = readdirSync(versions).toSorted((a, b) => Number(b) - Number(a));
  return newestFirst.map((version) => join(versions, version, 'bin'));
}

/** Starts the installed PostgreSQL with a temporary data directory and a reserved port. */
export async function startPostgres(): Promise<PostgresServer> {
  if (postgresPath === undefined)
    throw new Error(
      'PostgreSQL was not found. Install postgresql, or set POSTGRES to the server executable.',
    );
  const binaries = dirname(postgresPath);
  const folder = mkdtempSync(join(tmpdir(), 'hub-postgres-'));
  chownToNobody(folder);
  const data = join(folder, 'data');
  initialise(join(binaries, 'initdb'), data, folder);
  const server = await runServer({ binaries, folder, data });
  return {
    createDatabase: async (name) => {
      await execute(server.name('postgres'), `CREATE DATABASE "${name}"`);
      return server.name(name);
    },
    pause: server.pause,
    stop: async () => {
      await server.pause();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

interface ServerLocation {
  /** Directory of the executables. `folder` holds the socket, and `data` is the data directory. */
  readonly binaries: string;
  readonly folder: string;
  readonly data: string;
}

interface RunningServer extends Pick<PostgresServer, 'pause'> {
  /** Returns the URL of a database. */
  name(database: string): string;
}

/** Test databases are disposable, and autovacuum would keep visiting hundreds of them. */
const fastSettings = ['--fsync=off', '--full_page_writes=off', '--autovacuum=off'];

async function runServer({ binaries, folder, data }: ServerLocation): Promise<RunningServer> {
  const port = await reservePort();
  const settings = ['-D', data, '-p', String(port), '-h', '127.0.0.1', '-k', folder, ...fastSettings];
  const name = (database: string) => `postgresql://hub@127.0.0.1:${port}/${database}`;
  const start = async () => {
    const started = spawn(join(binaries, 'postgres'), settings, {
      ...asNobody,
      cwd: folder,
      stdio: 'ignore',
    });
    await waitUntilReady(name('postgres'), started);
    return started;
  };
  let server = await start();
  return {
    name,
    pause: async () => {
      await end(server);
      return async () => {
        server = await start();
      };
    },
  };
}

/**
 * Selects a linguistic collation, as most production servers have, to expose code that depends on the sort
 * order. PostgreSQL 14 would need an operating system locale for that, which may not be installed.
 */
function chooseLocale(initdb: string): string[] {
  const { stdout } = spawnSync(initdb, ['--version'], { encoding: 'utf8' });
  const version = Number(/ (\d+)/.exec(stdout)?.[1]);
  return version < 15 ? ['--locale=C'] : ['--locale=C', '--locale-provider=icu', '--icu-locale=en'];
}

function initialise(initdb: string, data: string, folder: string): void {
  const access = ['-U', 'hub', '-A', 'trust'];
  const arguments_ = ['-D', data, ...access, '-E', 'UTF8', ...chooseLocale(initdb), '--no-sync'];
  const result = spawnSync(initdb, arguments_, { ...asNobody, cwd: folder, encoding: 'utf8' });
  if (result.status !== 0) throw new Error(`initdb failed: ${result.stderr}`, { cause: result.error });
}

/** Waits until a newly started server accepts queries. */
export async function waitUntilReady(url: string, server: ChildProcess): Promise<void> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await execute(url, 'SELECT 1');
    } catch (error) {
      if (attempt === 600 || server.exitCode !== null) throw error;
      await delay(100);
    }
  }
}

async function execute(url: string, sql: string): Promise<void> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  try {
    await client.query(sql);
  } finally {
    await client.end();
  }
}

async function end(server: ChildProcess): Promise<void> {
  if (server.exitCode !== null) return;
  const ended = new Promise((resolve) => server.once('exit', resolve));
  server.kill('SIGINT');
  await ended;
}
