/** `npm run -s bench -- startup`: measures the resident memory of an idle packaged server with one small cluster. */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { packTarball, writeApplication } from '../scripts/package/application.ts';
import { readMemory, stop, waitFor } from './support/processes.ts';

/** V8 returns the memory that the start needed only after some idle time. */
const idleMs = 30_000;

const folder = mkdtempSync(join(tmpdir(), 'hub-startup-'));
const program = join(folder, 'application', 'bin', 'template-hub.js');
const clustersFile = join(folder, 'clusters.json');
// Inherited variables such as NODE_OPTIONS or NODE_EXTRA_CA_CERTS would distort the result.
const env = { CLUSTERS_FILE: clustersFile, DATABASE_URL: 'file:hub.db', LOG_LEVEL: 'error' };
const children: ChildProcess[] = [];

try {
  writeApplication(packTarball(folder), join(folder, 'application'));
  start('simulator', '--world=small', '--speed=1000', `--write-clusters=${clustersFile}`);
  await waitFor(async () => existsSync(clustersFile) || undefined);
  execFileSync(process.execPath, [program, 'migrate'], { cwd: folder, env, stdio: 'pipe' });
  const server = start('serve', '--port=0');
  await setTimeout(idleMs);
  if (server.exitCode !== null) throw new Error(`The server exited with code ${server.exitCode}`);
  process.stdout.write(`STARTUP idle_rss_mb=${Math.round(readMemory(server) / 1e6)}\n`);
  await Promise.all(children.map(stop));
} finally {
  for (const child of children) child.kill('SIGKILL');
  rmSync(folder, { recursive: true, force: true });
}

function start(...args: string[]): ChildProcess {
  const child = spawn(process.execPath, [program, ...args], {
    cwd: folder,
    env,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  children.push(child);
  return child;
}
