import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { z } from 'zod';
import manifest from '../../../package.json' with { type: 'json' };
import type { Targets } from './generate/extreme-requests.ts';

export interface FuzzedServer {
  readonly url: string;
  /** The large class and its run, if the server has them. */
  readonly targets?: Targets;
  /** Returns the CPU time of the server's main thread so far, in seconds. */
  readCpuTime(): Promise<number>;
  /** Runs garbage collection and returns the memory use. */
  measure(): Promise<Memory>;
  /** Stops the server. Throws if it has already exited. */
  stop(): Promise<void>;
}

const memory = z.object({ rss: z.number(), heapUsed: z.number() });
/** Memory use in bytes. */
export type Memory = z.output<typeof memory>;

/** The admin token of the large server, which would otherwise refuse requests once one of them has created a token. */
export const apiToken = 'the-admin-token-of-the-fuzzed-server';

/** Starts the server in a child process. */
export async function startFuzzedServer(data: 'sample' | 'large' = 'sample'): Promise<FuzzedServer> {
  const child = fork(join(import.meta.dirname, 'server.ts'), [data], {
    execArgv: [...manifest.config.nodeFlags.split(' '), '--expose-gc'],
    env: { ...process.env, API_TOKEN: apiToken },
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  const targets = z.object({ classId: z.int(), runId: z.int() }).optional();
  return {
    ...z.object({ url: z.string(), targets }).parse(await nextMessage(child)),
    readCpuTime: async () => {
      const pending = nextMessage(child);
      child.send('cpu');
      const { user, system } = z.object({ user: z.number(), system: z.number() }).parse(await pending);
      return (user + system) / 1e6;
    },
    measure: async () => {
      const pending = nextMessage(child);
      child.send('measure');
      return memory.parse(await pending);
    },
    stop: async () => {
      if (child.exitCode !== null)
        throw new Error(`The server had already exited with code ${child.exitCode}`);
      child.send('stop');
      await once(child, 'exit');
    },
  };
}

/** Waits for the next IPC message. Rejects if the process exits first. */
async function nextMessage(child: ChildProcess): Promise<unknown> {
  const pending = new AbortController();
  const { signal } = pending;
  const [message]: unknown[] = await Promise.race([
    once(child, 'message', { signal }),
    once(child, 'exit', { signal }).then(([code]: unknown[]) => {
      throw new Error(`The server exited with code ${String(code)}`);
    }),
  ]).finally(() => pending.abort());
  return message;
}
