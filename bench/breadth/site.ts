/** Runs everything that one inventory needs: the simulator, an image mirror, a webhook receiver and the server. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { z } from 'zod';
import { startDemoMirror } from '../../src/cli/commands/demo/mirror.ts';
import { startSimulator, type Simulator } from '../../src/simulator/simulator.ts';
import { startProbedServer, type ProbedServer } from '../support/probed-server.ts';
import { waitFor } from '../support/processes.ts';
import { cli } from '../support/server-command.ts';
import { readData } from './responses.ts';
import type { Shape } from './shape.ts';
import { buildClustersFile, buildWorld } from './world.ts';

const apiToken = 'breadth-benchmark-0123456789-abcdefghijklmnopqrstuvwxyz';
export const credentials = { authorization: `Bearer ${apiToken}` };

/** The environment of the server and of commands. Inherited variables such as NODE_OPTIONS would distort the times. */
export const env = {
  DATABASE_URL: 'file:hub.db',
  CLUSTERS_FILE: 'clusters.json',
  API_TOKEN: apiToken,
  REQUESTS_PER_MINUTE: '0',
  MUTATIONS_PER_MINUTE: '0',
  WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
  LOG_LEVEL: 'error',
};

export interface Site extends AsyncDisposable {
  readonly shape: Shape;
  /** The working directory of the server and of commands. */
  readonly folder: string;
  readonly server: ProbedServer;
  readonly simulator: Simulator;
  /** The URL of a webhook receiver that accepts everything. */
  readonly receiverUrl: string;
  /** Executes a GraphQL document as an administrator. @throws {Error} If the response has errors or user errors. */
  execute(query: string, variables?: object): Promise<unknown>;
  /** Waits until the server does no work in the background. */
  waitUntilIdle(): Promise<void>;
  /** Makes the writes after which no cached response is valid, and the main cluster must be evaluated again. */
  invalidate(): void;
}

const idle = { periodMs: 100, maxCpuMs: 5 };

/** Starts a site with an empty database in `folder`. */
export async function openSite(shape: Shape, folder: string): Promise<Site> {
  await using stack = new AsyncDisposableStack();
  const mirror = stack.adopt(await startDemoMirror(new Date()), (started) => started.close());
  const receiver = stack.use(
    createServer((request, response) => request.resume().on('end', () => response.end())),
  );
  await once(receiver.listen(0, '127.0.0.1'), 'listening');
  const { simulator, addresses } = stack.adopt(
    await startSimulator({
      world: buildWorld(shape),
      host: '127.0.0.1',
      download: mirror.download,
    }),
    (started) => started.close(),
  );
  const clusters = JSON.stringify(buildClustersFile(shape, addresses, mirror.url));
  writeFileSync(join(folder, env.CLUSTERS_FILE), clusters, { mode: 0o600 });
  const server = stack.adopt(await startProbedServer({ cli, folder, env }), (started) => started.stop());
  const resources = stack.move();
  return {
    shape,
    folder,
    server,
    simulator,
    receiverUrl: `http://127.0.0.1:${z.object({ port: z.number() }).parse(receiver.address()).port}`,
    execute: async (query, variables) => {
      const headers = { ...credentials, 'content-type': 'application/json' };
      const body = JSON.stringify({ query, variables });
      const response = await fetch(`${server.url}/graphql`, { method: 'POST', headers, body });
      return readData(await response.json());
    },
    waitUntilIdle: async () => {
      const isIdle = async () =>
        (await server.measure(() => setTimeout(idle.periodMs))).cpuMs < idle.maxCpuMs;
      await waitFor(async () => (await isIdle()) || undefined, 0);
    },
    invalidate: () =>
      server.write(`UPDATE templates SET cores = 3 - cores WHERE proxmox_vmid = ${shape.subjects.template.vmid};
        UPDATE write_counts SET number = number + 1`),
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}
