/** Runs the servers that the package checks talk to. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';

export interface ServerCommand {
  readonly program: string;
  readonly args: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  readonly cwd?: string;
}

export interface RunningServer {
  readonly pid: number | undefined;
  getOutput(): string;
}

/** Starts a server, waits until `check` passes, calls `use`, and requires a clean exit after SIGTERM. */
export async function withProcess<T>(
  { program, args, env, cwd }: ServerCommand,
  check: () => unknown,
  use: (server: RunningServer) => T,
): Promise<Awaited<T>> {
  const child = spawn(program, args, { env, cwd, stdio: ['ignore', 'pipe', 'pipe'] });
  const closed = once(child, 'close');
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (text: Buffer) => (output += text.toString()));
  try {
    await retry(check, () => child.exitCode === null && child.signalCode === null);
    const result = await use({ pid: child.pid, getOutput: () => output });
    child.kill('SIGTERM');
    assert.deepEqual(await closed, [0, null]);
    return result;
  } catch (cause) {
    throw new Error(`The check of "${args.join(' ')}" failed. Its output:\n${output}`, { cause });
  } finally {
    child.kill('SIGKILL');
  }
}

/** Returns a loopback port that is not in use. */
export async function findFreePort(): Promise<number> {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = z.object({ port: z.int() }).parse(server.address());
  await once(server.close(), 'close');
  return port;
}

async function retry(check: () => unknown, isRunning: () => boolean): Promise<void> {
  const deadline = Date.now() + 300_000;
  for (;;) {
    try {
      await check();
      return;
    } catch (error) {
      if (!isRunning() || Date.now() > deadline) throw error;
      await sleep(500);
    }
  }
}
