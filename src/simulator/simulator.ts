import { describeUnknownCluster } from '../domain/unknown-cluster.ts';
import { systemClock, type Random } from '../lib/clock.ts';
import { accessHandlers } from './api/access.ts';
import type { Handlers } from './api/call.ts';
import { clusterHandlers, mappingHandlers } from './api/cluster.ts';
import { createFileHandlers } from './api/files.ts';
import { createLxcHandlers } from './api/lxc.ts';
import { networkHandlers } from './api/networks.ts';
import { nodeHandlers } from './api/node.ts';
import { poolHandlers } from './api/pools.ts';
import { createQemuHandlers } from './api/qemu.ts';
import { createRemoteHandlers } from './api/remote-migration.ts';
import { Router } from './api/schema.ts';
import { storageHandlers } from './api/storage.ts';
import { taskHandlers } from './api/tasks.ts';
import { backUpGuest } from './api/vzdump.ts';
import type { SchemaVersion } from './behaviour.ts';
import { controlStepSchema } from './control/schema.ts';
import { runStep, type SimulatorClock } from './control/steps.ts';
import type { Cluster } from './engine/cluster.ts';
import { ControlError } from './errors.ts';
import { withConnectionFaults } from './http/connection-faults.ts';
import type { SimulatorBackend } from './http/control-routes.ts';
import { serveRequest, type Api, type Server } from './http/dispatch.ts';
import { listenAll, type ListenOptions, type SimulatorAddress } from './http/listener.ts';
import type { RawRequest, SimulatorRequest, SimulatorResponse } from './http/message.ts';
import { Network } from './remote/network.ts';
import { describeCluster } from './state.ts';
import { type Download, downloadFromLoopback } from './web.ts';
import { buildCluster } from './world/builder.ts';
import { worldSchema, type WorldInput } from './world/schema.ts';
import { snapshotCluster } from './world/snapshot.ts';

export type { SimulatorAddress } from './http/listener.ts';
export type { SimulatorRequest, SimulatorResponse } from './http/message.ts';

export interface SimulatorOptions {
  /** The initial state of the simulated clusters. It is validated when the simulator is created. */
  readonly world: WorldInput;
  /** The source of all simulated time. */
  readonly clock: SimulatorClock;
  readonly random: Random;
  /** Called for each request that produced a response. */
  readonly onRequest?: (request: SimulatorRequest, response: SimulatorResponse) => void;
  /** Serves the downloads of nodes. By default, loopback URLs are fetched and all other hosts are unknown. */
  readonly download?: Download;
}

/** Simulates the API of one or more Proxmox VE clusters. */
export interface Simulator extends SimulatorBackend {
  /** Starts one HTTPS listener per cluster, plus one for each node that has its own `host`. */
  listen(options?: ListenOptions): Promise<readonly SimulatorAddress[]>;
  close(): Promise<void>;
}

/**
 * Creates a simulator without opening any sockets.
 *
 * @throws {ZodError} If the world is invalid.
 */
export function createSimulator(options: SimulatorOptions): Simulator {
  const { world, clock, random, onRequest, download = downloadFromLoopback } = options;
  const clusters = worldSchema
    .parse(world)
    .clusters.map((definition) => buildCluster(definition, { clock, random }));
  const network = new Network(clusters, respond);
  const servers = new Map(clusters.map((cluster) => [cluster.id, createServer(cluster, network, download)]));
  const closers: (() => Promise<void>)[] = [];

  async function handle(request: RawRequest): Promise<SimulatorResponse> {
    const captured = captureBody(request);
    const response = await respond(captured.request);
    onRequest?.({ ...request, body: captured.body() }, response);
    return response;
  }

  /** Serves a request without calling `onRequest`. Cross-cluster requests use this directly. */
  async function respond(request: RawRequest): Promise<SimulatorResponse> {
    const server = servers.get(request.cluster ?? clusters[0]?.id ?? '');
    if (!server) throw new ControlError(describeUnknownCluster(request.cluster ?? '', [...servers.keys()]));
    const { cluster } = server;
    const contacted = request.node ?? [...cluster.nodes.keys()].find((node) => cluster.isUp(node)) ?? '';
    return withConnectionFaults(cluster, request, contacted, () => serveRequest(server, request, contacted));
  }

  const simulator: Simulator = {
    handle,
    control: (step) => runStep({ clusters, clock }, controlStepSchema.parse(step)),
    state: () => ({ clusters: clusters.map(describeCluster) }),
    snapshot: () => ({ clusters: clusters.map(snapshotCluster) }),
    listen: async (address = {}) => {
      const listening = await listenAll(simulator, clusters, address);
      network.open(listening.addresses);
      closers.push(listening.close);
      return listening.addresses;
    },
    close: async () => {
      await Promise.all(closers.splice(0).map((close) => close()));
    },
  };
  return simulator;
}

/** Wraps a request to capture its body when it is read. */
function captureBody(request: RawRequest): {
  readonly request: RawRequest;
  body(): string | undefined;
} {
  let { body } = request;
  const { receive } = request;
  const listening = receive && { receive: async () => (body = await receive()) };
  return {
    request: { ...request, ...listening },
    body: () => (typeof body === 'object' ? new TextDecoder().decode(body) : body),
  };
}

function createServer(cluster: Cluster, network: Network, download: Download): Server {
  const apis = new Map<SchemaVersion, Api>();
  const apiOn = (node: string): Api =>
    apis.getOrInsertComputed(cluster.behaviourOn(node).schema, (schema) =>
      createApi(schema, network, download),
    );
  return { cluster, apiOn };
}

function createApi(schema: SchemaVersion, network: Network, download: Download): Api {
  const router = new Router(schema);
  const options = (id: string) => router.find('PUT', id.split('/'))?.endpoint.parameters ?? {};
  const handlers: Handlers = {
    ...clusterHandlers,
    ...nodeHandlers,
    ...createQemuHandlers(options('nodes/n/qemu/100/config')),
    ...createLxcHandlers(options('nodes/n/lxc/100/config')),
    'POST /nodes/{node}/vzdump': backUpGuest,
    ...storageHandlers,
    ...createFileHandlers(download),
    ...taskHandlers,
    ...poolHandlers,
    ...accessHandlers,
    ...networkHandlers,
    ...mappingHandlers,
    ...createRemoteHandlers(network),
  };
  return { router, handlers };
}

export interface StartOptions extends ListenOptions, Partial<SimulatorOptions> {
  readonly world: WorldInput;
}

export interface StartedSimulator {
  readonly simulator: Simulator;
  readonly addresses: readonly SimulatorAddress[];
  close(): Promise<void>;
}

/** Builds a simulator and serves it over HTTPS. */
export async function startSimulator(options: StartOptions): Promise<StartedSimulator> {
  const { world, clock = systemClock, random = Math.random, onRequest, download } = options;
  const simulator = createSimulator({ world, clock, random, onRequest, download });
  const addresses = await simulator.listen(options);
  return { simulator, addresses, close: () => simulator.close() };
}
