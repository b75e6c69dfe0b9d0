/** A `template-hub serve` process that reaches the simulator through the TCP proxy. */
import { EventEmitter } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { z } from 'zod';
import { HubError } from '../../../../src/lib/hub-error.ts';
import { startSimulator, type SimulatorRequest } from '../../../../src/simulator/simulator.ts';
import { createTempFolder } from '../../../cli/support.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { buildWorld, clusterId, password, user } from '../../../features/replication/support/small-world.ts';
import { createScaledClock } from '../../../support/scaled-clock.ts';
import { startTcpProxy } from '../../../support/tcp-proxy.ts';
import { buildConfinedCommand, ServerProcess } from '../../../workflows/real/server-process.ts';

/** The server keeps its default intervals and timeouts, but its clock and the simulator's run this much faster. */
const speed = 25;
/** These templates give each scan more requests than the client sends at once. To save time, they get no replicas. */
const scannedVmids = Array.from({ length: 30 }, (_, index) => 9000 + index);
const allVmids = { first: 100, last: 999_999_999 };

export type SocketLab = Awaited<ReturnType<typeof openSocketLab>>;

/** Starts the simulator, the proxy and the server, and adds the functions that stop them to `closers`. */
export async function openSocketLab(seed: number, closers: (() => unknown)[]) {
  const origin = Date.now();
  const clock = createScaledClock(speed, origin);
  /** Emits a request when the simulator has executed it, before the response is sent. */
  const traffic = new EventEmitter<{ request: [SimulatorRequest] }>();
  const { simulator, addresses, close } = await startSimulator({
    world: buildWorld({ nodes: 2, local: scannedVmids.length, shared: 0 }),
    clock,
    random: createRandom(seed),
    onRequest: (request) => void traffic.emit('request', request),
  });
  closers.push(close);
  const proxy = await startTcpProxy(addresses[0]?.port ?? 0);
  closers.push(() => proxy.die());

  const temp = createTempFolder();
  closers.push(() => temp.remove());
  const cluster = {
    id: clusterId,
    host: `127.0.0.1:${proxy.port}`,
    fingerprint: addresses[0]?.fingerprint,
    user,
    password,
    replication: { templates: { exclude: { vmids: scannedVmids } } },
  };
  writeFileSync(join(temp.folder, 'clusters.json'), JSON.stringify([cluster]), { mode: 0o600 });
  const preload = new URL(`preload-clock.ts?speed=${speed}&origin=${origin}`, import.meta.url);
  const server = new ServerProcess(temp.folder, buildConfinedCommand(allVmids), {
    NODE_OPTIONS: `--import ${preload.href}`,
  });
  closers.push(() => server.stop('SIGTERM'));
  await server.start();

  const readCluster = () => {
    const [state] = simulator.state().clusters;
    if (!state) throw new Error('The world has no cluster');
    return state;
  };
  /** Returns undefined at the API's own time limit, which a stall outlasts, and which the fast clock shortens. */
  const query = <Result>(source: string, shape: z.ZodType<Result>) =>
    server.query(source, shape).catch((error: unknown) => {
      if (!(error instanceof HubError) && /"code":"(OUTCOME_UNKNOWN|REQUEST_TIMEOUT)"/.test(String(error)))
        return undefined;
      throw error;
    });
  return { query, simulator, proxy, traffic, clock, readCluster, random: createRandom(seed) };
}
