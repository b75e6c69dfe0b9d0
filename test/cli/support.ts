import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import type { CliContext } from '../../src/cli/context.ts';
import { runCli } from '../../src/cli/program.ts';
import { systemClock, type Clock } from '../../src/lib/clock.ts';
import { reusePrisma } from '../support/reused-prisma.ts';
import { bareEnvironment } from './bare-environment.ts';

const program = join(import.meta.dirname, '../../bin/template-hub.js');

export interface Outcome {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface RunOptions {
  readonly folder: string;
  readonly environment?: Record<string, string>;
  /** A file descriptor that receives stdout instead of the test. */
  readonly stdout?: number;
}

/** A CLI child process. */
export interface RunningHub {
  /** Resolves with the first matching stdout line. Rejects if the process exits without a match. */
  waitFor(pattern: RegExp): Promise<RegExpExecArray>;
  kill(signal?: NodeJS.Signals): void;
  /** Closes the read end of the stdout pipe, as `| head` does. */
  stopReading(): void;
  readonly ended: Promise<Outcome>;
}

/** Spawns the CLI with a minimal environment. */
export function startHub(
  args: readonly string[],
  { folder, environment = {}, stdout: stdoutFd }: RunOptions,
): RunningHub {
  const env = { ...bareEnvironment(folder), ...environment };
  const child = spawn(process.execPath, [program, ...args], {
    cwd: folder,
    env,
    stdio: ['ignore', stdoutFd ?? 'pipe', 'pipe'],
  });
  let stdout = '';
  let stderr = '';
  child.stdout?.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  child.stderr?.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  const ended = new Promise<Outcome>((resolve, reject) => {
    child.once('error', reject);
    child.once('close', (code) => resolve({ code, stdout, stderr }));
  });
  return {
    ended,
    kill: (signal = 'SIGTERM') => void child.kill(signal),
    stopReading: () => void child.stdout?.destroy(),
    waitFor: (pattern) =>
      new Promise((resolve, reject) => {
        const check = () => {
          const found = stdout
            .split('\n')
            .map((line) => pattern.exec(line))
            .find((match) => match !== null);
          if (found) resolve(found);
        };
        child.stdout?.on('data', check);
        check();
        void ended.then(() => reject(new Error(`the command ended before ${pattern}: ${stdout}${stderr}`)));
      }),
  };
}

/** Spawns the CLI and waits for it to exit. */
export function runHub(args: readonly string[], options: RunOptions): Promise<Outcome> {
  return startHub(args, options).ended;
}

export interface InProcessOptions extends RunOptions, Pick<CliContext, 'createClient'> {
  readonly clock?: Clock;
}

/** Runs the CLI in this process, which is faster than spawning and allows injecting a clock. */
export async function runHubInProcess(args: readonly string[], options: InProcessOptions): Promise<Outcome> {
  const { folder, environment = {}, clock = systemClock, createClient } = options;
  const [stdout, stderr] = [collect(), collect()];
  const signal = new AbortController().signal;
  const context = { environment, folder, stdout, stderr, clock, random: Math.random, signal };
  const code = await runCli(args, { ...context, createClient, createPrisma: reusePrisma });
  return { code, stdout: stdout.text(), stderr: stderr.text() };
}

function collect(): Writable & { text(): string } {
  const parts: string[] = [];
  const stream = new Writable({
    write: (chunk: Buffer | string, _encoding, done) => {
      parts.push(String(chunk));
      done();
    },
  });
  return Object.assign(stream, { text: () => parts.join('') });
}

export function createTempFolder(): { folder: string; remove(): void } {
  const folder = mkdtempSync(join(tmpdir(), 'hub-cli-'));
  return { folder, remove: () => rmSync(folder, { recursive: true, force: true }) };
}

/** Returns the path of a sample legacy database. */
export function findSample(name: string): string {
  return join(import.meta.dirname, '..', 'data', `${name}.db`);
}

/** The clusters of the sample databases, in the legacy application's format. */
export const legacyClusters = [
  {
    id: 'cluster1',
    name: 'Main',
    host: '10.220.15.249',
    user: 'root@pam',
    password: 'hunter2',
    verify_ssl: false,
  },
  {
    id: 'cluster2',
    name: 'Second',
    host: '10.220.12.6',
    user: 'root@pam',
    password: 'hunter2',
    verify_ssl: false,
  },
];
