import { fork, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { z } from 'zod';

/** A server process that is pinned to one CPU. */
export interface PinnedServer {
  readonly url: string;
  /** Returns the total CPU time and the resident memory in bytes. */
  readUsage(): Promise<z.output<typeof usageSchema>>;
  stop(): Promise<void>;
}

const started = z.object({ port: z.number() });
const usageSchema = z.object({ cpuMicroseconds: z.number(), rss: z.number() });

/** Pins a process to one CPU, if `taskset` is available. */
export function pin(pid: number | undefined, processor: number): void {
  spawnSync('taskset', ['-cp', String(processor), String(pid)], { stdio: 'ignore' });
}

/** Starts a server on CPU 0. */
export async function startPinned(
  script: string,
  database: string,
  flags: readonly string[] = [],
): Promise<PinnedServer> {
  const child = fork(script, [database], {
    execArgv: [...flags],
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
  const { port } = started.parse(await nextMessage(child));
  pin(child.pid, 0);
  return {
    url: `http://127.0.0.1:${port}`,
    readUsage: async () => {
      const response = nextMessage(child);
      child.send('usage');
      return usageSchema.parse(await response);
    },
    stop: async () => {
      const exit = once(child, 'exit');
      child.disconnect();
      await exit;
    },
  };
}

async function nextMessage(child: ChildProcess): Promise<unknown> {
  const [message] = z.array(z.unknown()).parse(await once(child, 'message'));
  return message;
}
