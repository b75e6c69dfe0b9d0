import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findProgram } from './find-program.ts';
import { asNobody, chownToNobody, waitUntilReady } from './postgres.ts';
import { reservePort } from './reserve-port.ts';

/**
 * A temporary PgBouncer in transaction mode, in which each transaction may use a different server connection.
 */
export interface Pgbouncer {
  /** Rewrites a PostgreSQL URL to connect through this PgBouncer. */
  place(url: string): string;
  stop(): Promise<void>;
}

/** Debian installs PgBouncer in /usr/sbin, which may not be on the PATH. */
const pgbouncerPath = findProgram(['pgbouncer'], {
  setting: process.env['PGBOUNCER'],
  folders: ['/usr/sbin'],
});

/** Starts PgBouncer in front of a PostgreSQL server. `settings` are extra lines for pgbouncer.ini. */
export async function startPgbouncer(url: string, settings: readonly string[] = []): Promise<Pgbouncer> {
  if (pgbouncerPath === undefined)
    throw new Error('PgBouncer was not found. Install pgbouncer, or set PGBOUNCER to its executable.');
  const { hostname, port: behind } = new URL(url);
  const port = await reservePort();
  const folder = mkdtempSync(join(tmpdir(), 'hub-pgbouncer-'));
  const [configuration, users] = [join(folder, 'pgbouncer.ini'), join(folder, 'users.txt')];
  writeFileSync(users, '"hub" ""\n');
  const lines = [
    '[databases]',
    `* = host=${hostname} port=${behind}`,
    '[pgbouncer]',
    'listen_addr = 127.0.0.1',
    `listen_port = ${port}`,
    'unix_socket_dir =',
    'auth_type = trust',
    `auth_file = ${users}`,
    'pool_mode = transaction',
    ...settings,
  ];
  writeFileSync(configuration, lines.join('\n'));
  chownToNobody(folder, configuration, users);
  const started = spawn(pgbouncerPath, [configuration], { ...asNobody, cwd: folder, stdio: 'ignore' });
  const place = (original: string) => original.replace(`:${behind}/`, `:${port}/`);
  await waitUntilReady(place(url), started);
  return {
    place,
    stop: async () => {
      const ended = once(started, 'exit');
      started.kill('SIGTERM');
      await ended;
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
