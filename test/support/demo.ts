import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { z } from 'zod';
import { runDemo } from '../../src/cli/commands/demo/runner.ts';
import type { DemoServer } from '../../src/cli/commands/demo/server.ts';
import type { Clock } from '../../src/lib/clock.ts';
import type { StartedSimulator } from '../../src/simulator/simulator.ts';
import { openStore } from '../../src/store/store.ts';
import { createTempFolder, createTestContext } from '../cli/support.ts';
import { startIdleClock } from './idle-clock.ts';

const problemsResponse = z.strictObject({
  data: z.object({ problems: z.array(z.looseObject({ severity: z.string() })) }),
});

/** Runs `template-hub demo` in this process on a free port, and waits until it has settled. Uses an idle clock by default. */
export async function startDemo(options: { clock?: Clock } = {}) {
  const temp = createTempFolder();
  const { clock, stop } = options.clock ? { clock: options.clock, stop: undefined } : startIdleClock();
  let output = '';
  const stdout = new PassThrough({ encoding: 'utf8' }).on('data', (text: string) => (output += text));
  const shutdown = new AbortController();
  const settled = Promise.withResolvers<[DemoServer, StartedSimulator]>();
  const run = async () => {
    try {
      await runDemo(
        { port: 0, onSettled: (...parts) => settled.resolve(parts) },
        {
          ...createTestContext({ folder: temp.folder, clock }),
          stdout,
          stderr: stdout,
          signal: shutdown.signal,
        },
      );
    } finally {
      await stop?.();
      temp.remove();
    }
  };
  const ended = run();
  ended.catch(settled.reject);
  const [{ url, hub }, { simulator, addresses }] = await settled.promise;
  const query = async (document: string, variables?: object): Promise<unknown> => {
    const response = await fetch(`${url}/graphql`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ query: document, variables }),
    });
    return response.json();
  };
  return {
    url,
    folder: temp.folder,
    hub,
    simulator,
    /** The Proxmox API of the first simulated cluster. */
    simulatorUrl: addresses[0]?.url ?? '',
    clock,
    /** Sends a GraphQL operation and returns the response body. */
    query,
    output: () => output,
    /** Waits for all queued runs. */
    settle: async () => hub.jobs?.settled(),
    /** Lists the problems above INFO. */
    async listProblems() {
      const { data } = problemsResponse.parse(await query('{ problems { severity code message } }'));
      return data.problems.filter(({ severity }) => severity !== 'INFO');
    },
    close() {
      shutdown.abort();
      return ended;
    },
  };
}

/** Counts the copies that a stopped demo has left in the middle of a clone or migration. */
export async function countInterruptedCopies(dataFolder: string): Promise<number> {
  const store = await openStore({ url: `file:${join(dataFolder, 'template-hub.db')}` });
  try {
    return await store.prisma.replicationStep.count({ where: { phase: { in: ['CLONING', 'MIGRATING'] } } });
  } finally {
    await store.close();
  }
}
