import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import {
  chmodSync,
  chownSync,
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import pg from 'pg';
import { findProgram } from './find-program.ts';
import { reservePort } from './reserve-port.ts';

/** A PostgreSQL server of a test's own, on loopback, in a temporary folder. */
export interface PostgresServer {
  /** A connection URL for a database of that name, which is created first. */
  createDatabase(name: string): Promise<string>;
  /** Ends it, keeping its data; the answer starts it again at the same address. */
  pause(): Promise<() => Promise<void>>;
  /** Starts a server that follows this one, which is away meanwhile. It is to be stopped first. */
  startStandby(): Promise<PostgresStandby>;
  stop(): Promise<void>;
}

/** A server that shows what another one has, a moment later. */
export interface PostgresStandby extends Pick<PostgresServer, 'pause' | 'stop'> {
  /** The URL of a database there, by that of the one that it follows. */
  place(url: string): string;
}

/** The user `nobody`: PostgreSQL and pgbouncer refuse to run as root. */
const nobody = 65_534;
export const asNobody = process.getuid?.() === 0 ? { uid: nobody, gid: nobody } : {};

/** Lets programs that run as that user read and write what this one made. */
export function chownToNobody(...files: readonly string[]): void {
  if (asNobody.uid !== undefined) for (const file of files) chownSync(file, nobody, nobody);
}

/**
 * The server's program: POSTGRES, or on the PATH, or Debian's newest; undefined where this machine has none. Its
 * companions lie beside it.
 */
const postgresPath = findProgram(['postgres'], {
  setting: process.env['POSTGRES'],
  folders: listDebianFolders(),
});

function listDebianFolders(): string[] {
  const versions = '/usr/lib/postgresql';
  if (!existsSync(versions)) return [];
  const newestFirst = readdirSync(versions).toSorted((a, b) => Number(b) - Number(a));
  return newestFirst.map((version) => join(versions, version, 'bin'));
}

/** Starts the machine's PostgreSQL with a folder and a port of its own. */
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
  const first = await runServer({ binaries, folder, data });
  return {
    createDatabase: async (name) => {
      await execute(first.name('postgres'), `CREATE DATABASE "${name}"`);
      return first.name(name);
    },
    pause: first.pause,
    startStandby: async () => {
      const resume = await first.pause();
      const copy = join(folder, 'standby');
      cpSync(data, copy, { recursive: true, preserveTimestamps: true });
      // PostgreSQL requires this mode, and cpSync does not preserve it on every Node version.
      chmodSync(copy, 0o700);
      const files = readdirSync(copy, { recursive: true, encoding: 'utf8' });
      chownToNobody(copy, ...files.map((file) => join(copy, file)));
      await resume();
      return startStandby(first, { binaries, folder, data: copy });
    },
    stop: async () => {
      await first.pause();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

async function startStandby(first: RunningServer, place: ServerLocation): Promise<PostgresStandby> {
  writeFileSync(join(place.data, 'standby.signal'), '');
  const source = `primary_conninfo=host=127.0.0.1 port=${first.port} user=hub`;
  const standby = await runServer(place, ['-c', source]);
  return {
    place: (url) => url.replace(`:${first.port}/`, `:${standby.port}/`),
    pause: standby.pause,
    stop: async () => {
      await standby.pause();
    },
  };
}

interface ServerLocation {
  /** Folders of the binaries, of the socket, and of the data. */
  readonly binaries: string;
  readonly folder: string;
  readonly data: string;
}

interface RunningServer extends Pick<PostgresServer, 'pause'> {
  readonly port: number;
  /** The URL of a database. */
  name(database: string): string;
}

/** Test databases are disposable, and autovacuum would keep visiting hundreds of them. */
const fastSettings = ['--fsync=off', '--full_page_writes=off', '--autovacuum=off'];

async function runServer(
  { binaries, folder, data }: ServerLocation,
  more: readonly string[] = [],
): Promise<RunningServer> {
  const port = await reservePort();
  const settings = ['-D', data, '-p', String(port), '-h', '127.0.0.1', '-k', folder, ...fastSettings];
  const name = (database: string) => `postgresql://hub@127.0.0.1:${port}/${database}`;
  const start = async () => {
    const started = spawn(join(binaries, 'postgres'), [...settings, ...more], {
      ...asNobody,
      cwd: folder,
      stdio: 'ignore',
    });
    await waitUntilReady(name('postgres'), started);
    return started;
  };
  let server = await start();
  return {
    port,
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
 * Most servers are set up to order texts as people do, and nothing of ours may depend on that. PostgreSQL 14 can do so
 * only by a locale of the machine, which may have none.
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

/** Waits until a database answers that was just started. */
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
