/** Runs commands and servers inside a root file system, isolated from this machine's programs and variables. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { run } from '../../../scripts/package/programs.ts';

export interface Command {
  readonly root: string;
  readonly args: readonly string[];
  readonly user?: { readonly uid: number; readonly gid: number };
  readonly cwd?: string;
  readonly environment?: Readonly<Record<string, string>>;
}

const searchPath = '/usr/sbin:/usr/bin:/sbin:/bin';

/** Node finds its libraries through /proc. The private mount disappears with the process. */
function toUnshare({ root, args, user = { uid: 0, gid: 0 }, cwd = '/', environment }: Command) {
  const identity = [`--setuid=${user.uid}`, `--setgid=${user.gid}`];
  const flags = ['--mount-proc', `--root=${root}`, `--wd=${cwd}`, ...identity, ...args];
  return { flags, env: { PATH: searchPath, ...environment } };
}

/** Returns the command's standard output, and throws if it fails. */
export function runInRoot(command: Command): string {
  const { flags, env } = toUnshare(command);
  return run('unshare', flags, { env });
}

/** Starts a server, waits until `check` passes, and requires a clean exit after SIGTERM. `use` gets its PID and output. */
export async function withServer<T>(
  command: Command,
  check: () => unknown,
  use: (server: { pid: number | undefined; getOutput: () => string }) => T,
): Promise<Awaited<T>> {
  const { flags, env } = toUnshare(command);
  const child = spawn('unshare', flags, { env, stdio: ['ignore', 'pipe', 'pipe'] });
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
    throw new Error(`The check of "${command.args.join(' ')}" failed. Its output:\n${output}`, { cause });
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
