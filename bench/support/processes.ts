import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { cli, serverFlags } from './server-command.ts';

/** Unit of the CPU times in /proc/<pid>/stat on all Linux platforms that Node supports. */
const ticksPerSecond = 100;

/** A running CLI process. */
export interface Program {
  /** Returns the total CPU time in seconds. */
  readCpu(): number;
  /** Returns the resident memory in bytes. */
  readMemory(): number;
  stop(): Promise<void>;
}

/** Starts the built CLI in a directory, with additional environment variables. */
export function startProgram(
  folder: string,
  args: readonly string[],
  variables: Readonly<Record<string, string>> = {},
): Program {
  const child = spawn(process.execPath, [...serverFlags, cli, ...args], {
    cwd: folder,
    env: { ...process.env, ...variables },
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  return {
    readCpu: () => readCpu(child),
    readMemory: () => readMemory(child),
    stop: () => stop(child),
  };
}

function readCpu({ pid }: ChildProcess): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
  return (Number(fields[11]) + Number(fields[12])) / ticksPerSecond;
}

/** Returns the resident memory in bytes. */
export function readMemory({ pid }: ChildProcess): number {
  const status = readFileSync(`/proc/${pid}/status`, 'utf8');
  return Number(/^VmRSS:\s+(\d+) kB$/m.exec(status)?.[1]) * 1024;
}

/** Sends SIGTERM and waits for the exit. */
export async function stop(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const exit = once(child, 'exit');
  child.kill('SIGTERM');
  await exit;
}

/** Polls for up to two minutes until the callback returns a value. */
export async function waitFor<Result>(
  poll: () => Promise<Result | undefined>,
  pauseMs = 1000,
): Promise<Result> {
  let last: unknown;
  for (const deadline = Date.now() + 120_000; Date.now() < deadline;) {
    const result = await poll().catch((error: unknown) => {
      last = error;
      return undefined;
    });
    if (result !== undefined) return result;
    await setTimeout(pauseMs);
  }
  throw new Error('The condition was not met within two minutes', { cause: last });
}
