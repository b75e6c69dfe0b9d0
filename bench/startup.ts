/**
 * Measures the packaged application, on the Node of this checkout. Prints the CPU time of `--version` and of
 * `template list` as a multiple of `node -e 0`, and the resident memory of an idle server with one small cluster.
 */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { packTarball, writeApplication } from '../scripts/package/application.ts';
import { median } from './support/median.ts';
import { readMemory, stop, waitFor } from './support/processes.ts';

const rounds = 9;
/** V8 returns the memory that the start needed only after some idle time. */
const idleMs = 30_000;

const folder = mkdtempSync(join(tmpdir(), 'hub-startup-'));
const program = join(folder, 'application', 'bin', 'template-hub.js');
const clustersFile = join(folder, 'clusters.json');
// Inherited variables such as NODE_OPTIONS or NODE_EXTRA_CA_CERTS would distort the baseline.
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
  const megabytes = Math.round(readMemory(server) / 1e6);
  await Promise.all(children.map(stop));

  const samples = Array.from({ length: rounds }, () => {
    const baseline = measureCpu('-e', '0');
    return {
      version: measureCpu(program, '--version') / baseline,
      list: measureCpu(program, 'template', 'list') / baseline,
    };
  });
  const ratio = (name: 'version' | 'list') => median(samples.map((sample) => sample[name])).toFixed(1);
  process.stdout.write(
    `STARTUP version=${ratio('version')} list=${ratio('list')} idle_rss_mb=${megabytes}\n`,
  );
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

/** Runs Node and returns the user and system time of all its threads, in seconds. Throws if it fails. */
function measureCpu(...args: string[]): number {
  const script = 'TIMEFORMAT="%3U %3S"; { time "$@" >/dev/null 2>&3; } 3>&2 2>&1';
  const times = execFileSync('/bin/bash', ['--norc', '-c', script, 'bash', process.execPath, ...args], {
    cwd: folder,
    env,
    encoding: 'utf8',
  });
  return times.split(' ').reduce((sum, time) => sum + Number(time), 0);
}
