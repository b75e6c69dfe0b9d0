import { createHash } from 'node:crypto';
import type { Cluster } from '../engine/cluster.ts';
import type { SimulatorAddress } from '../http/listener.ts';
import type { SimulatorRequest, SimulatorResponse } from '../http/message.ts';
import type { Tunnel } from './tunnel.ts';

/** The port of the API on a real server. */
export const defaultPort = 8006;

/** A node of some cluster of the world, as it is reached at an address. */
export interface NodeEndpoint {
  readonly cluster: Cluster;
  /** Undefined where the listener is the cluster's: its first node that runs answers. */
  readonly node: string | undefined;
}

/** What lies between the clusters of a world: they reach each other's API, unless a fault cuts them off. */
export class Network {
  /** Open ends of remote migrations, by the UPID of their workers. */
  readonly tunnels = new Map<string, Tunnel>();
  /** Carries out a request as if it had come in over HTTPS. */
  readonly request: (request: SimulatorRequest) => Promise<SimulatorResponse>;
  readonly #clusters: readonly Cluster[];
  #listening: readonly SimulatorAddress[] = [];

  constructor(clusters: readonly Cluster[], request: Network['request']) {
    this.#clusters = clusters;
    this.request = request;
  }

  /** Notes where the clusters are served. */
  open(addresses: readonly SimulatorAddress[]): void {
    this.#listening = [...this.#listening, ...addresses];
  }

  /** Who answers at an address: a listener of the simulator, or a node by the address that its cluster shows. */
  find(host: string, port: number): NodeEndpoint | undefined {
    const wanted = host === 'localhost' ? '127.0.0.1' : host;
    const listener = this.#listening.find((one) => one.host === wanted && one.port === port);
    const places = this.#clusters.flatMap((cluster) =>
      [...cluster.nodes.values()].map((node) => ({ cluster, node: node.name, ip: node.ip })),
    );
    const cluster = this.#clusters.find(({ id }) => id === listener?.cluster);
    if (listener && cluster) return { cluster, node: listener.node };
    return places.find(({ ip, cluster: of }) => ip === wanted && this.#listPorts(of).includes(port));
  }

  /** Whether nothing passes between two clusters. */
  isCut(from: Cluster, to: Cluster): boolean {
    const cuts = (one: Cluster, other: Cluster): boolean =>
      one.faults.find('clusters-apart', ({ other: id }) => id === undefined || id === other.id) !== undefined;
    return from !== to && (cuts(from, to) || cuts(to, from));
  }

  #listPorts({ id }: Cluster): number[] {
    return [defaultPort, ...this.#listening.filter(({ cluster }) => cluster === id).map(({ port }) => port)];
  }
}

/** The SHA-256 fingerprint of a node's certificate; made up where nothing listens. */
export function findFingerprint({ cluster, node }: NodeEndpoint): string {
  const name = node ?? [...cluster.nodes.keys()][0] ?? '';
  const given = cluster.fingerprints.get(name) ?? cluster.nodes.get(name)?.fingerprint;
  if (given !== undefined) return given.toUpperCase();
  const hex = createHash('sha256').update(`${cluster.id}/${name}`).digest('hex').toUpperCase();
  return (hex.match(/../g) ?? []).join(':');
}
