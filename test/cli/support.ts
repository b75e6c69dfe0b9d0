import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough, type Readable } from 'node:stream';
import type { CliContext } from '../../src/cli/context.ts';
import { InterruptedError } from '../../src/cli/errors.ts';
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

/** Spawns the CLI with a minimal environment. Use it only to test what needs a process, such as signals and pipes. */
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
    waitFor: (pattern) => waitForLine(pattern, { stream: child.stdout, read: () => stdout, ended }),
  };
}

function waitForLine(
  pattern: RegExp,
  { stream, read, ended }: { stream: Readable | null; read: () => string; ended: Promise<Outcome> },
): Promise<RegExpExecArray> {
  return new Promise((resolve, reject) => {
    const check = () => {
      const found = read()
        .split('\n')
        .map((line) => pattern.exec(line))
        .find((match) => match !== null);
      if (!found) return;
      stream?.off('data', check);
      resolve(found);
    };
    stream?.on('data', check);
    check();
    ended.then(
      ({ stdout, stderr }) => reject(new Error(`the command ended before ${pattern}: ${stdout}${stderr}`)),
      reject,
    );
  });
}

/** Spawns the CLI and waits for it to exit. */
export function runHub(args: readonly string[], options: RunOptions): Promise<Outcome> {
  return startHub(args, options).ended;
}

export interface InProcessOptions extends RunOptions, Pick<CliContext, 'createClient'> {
  readonly clock?: Clock;
}

/** A command that runs in this process. */
export interface InProcessHub extends Pick<RunningHub, 'waitFor' | 'ended'> {
  /** Asks the command to shut down, as SIGTERM does, and waits for it. */
  stop(): Promise<Outcome>;
}

/** Starts the CLI in this process, which is faster than spawning and allows injecting a clock. */
export function startHubInProcess(args: readonly string[], options: InProcessOptions): InProcessHub {
  const [stdout, stderr] = [collect(), collect()];
  const shutdown = new AbortController();
  const context = { ...createTestContext(options), stdout, stderr, signal: shutdown.signal };
  const ended = runCli(args, context).then((code) => ({
    code,
    stdout: stdout.text(),
    stderr: stderr.text(),
  }));
  return {
    ended,
    waitFor: (pattern) => waitForLine(pattern, { stream: stdout, read: stdout.text, ended }),
    stop: () => {
      shutdown.abort(new InterruptedError('SIGTERM'));
      return ended;
    },
  };
}

/** Runs the CLI in this process and waits for it to finish. */
export function runHubInProcess(args: readonly string[], options: InProcessOptions): Promise<Outcome> {
  return startHubInProcess(args, options).ended;
}

/** Runs `template-hub serve` in this process on a free port, and waits until it listens. */
export async function serveInProcess(args: readonly string[], options: InProcessOptions) {
  const server = startHubInProcess(['serve', '--port', '0', '--json', ...args], options);
  const [, url = ''] = await server.waitFor(/^\{"url":"(.*)"\}$/);
  return { ...server, url };
}

/** Returns the context of a command in this process, without its streams and its signal. */
export function createTestContext(options: InProcessOptions) {
  const { folder, environment = {}, clock = systemClock, createClient } = options;
  return { environment, folder, clock, random: Math.random, createClient, createPrisma: reusePrisma };
}

function collect() {
  let text = '';
  const stream = new PassThrough({ encoding: 'utf8' }).on('data', (part: string) => (text += part));
  return Object.assign(stream, { text: () => text });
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
