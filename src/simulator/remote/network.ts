import { createHash } from 'node:crypto';
import type { Cluster } from '../engine/cluster.ts';
import type { SimulatorAddress } from '../http/listener.ts';
import type { SimulatorRequest, SimulatorResponse } from '../http/message.ts';
import type { Tunnel } from './tunnel.ts';

/** The default Proxmox VE API port. */
export const defaultPort = 8006;

/** The cluster and node that a network address resolves to. */
export interface NodeEndpoint {
  readonly cluster: Cluster;
  /** The node name, or undefined for a cluster-wide listener. */
  readonly node: string | undefined;
}

/** The simulated network over which clusters call each other's APIs. */
export class Network {
  /** Open migration tunnels, keyed by worker UPID. */
  readonly tunnels = new Map<string, Tunnel>();
  /** Handles a request as if it had arrived over HTTPS. */
  readonly request: (request: SimulatorRequest) => Promise<SimulatorResponse>;
  readonly #clusters: readonly Cluster[];
  #listening: readonly SimulatorAddress[] = [];

  constructor(clusters: readonly Cluster[], request: Network['request']) {
    this.#clusters = clusters;
    this.request = request;
  }

  /** Makes the listener addresses reachable from the other simulated clusters. */
  open(addresses: readonly SimulatorAddress[]): void {
    this.#listening = [...this.#listening, ...addresses];
  }

  /** Resolves a host and port to a simulated cluster and node. */
  find(host: string, port: number): NodeEndpoint | undefined {
    const requested = host === 'localhost' ? '127.0.0.1' : host;
    const listener = this.#listening.find(
      (candidate) => candidate.host === requested && candidate.port === port,
    );
    const endpoints = this.#clusters.flatMap((cluster) =>
      [...cluster.nodes.values()].map((node) => ({ cluster, node: node.name, ip: node.ip })),
    );
    const cluster = this.#clusters.find(({ id }) => id === listener?.cluster);
    if (listener && cluster) return { cluster, node: listener.node };
    return endpoints.find(
      ({ ip, cluster: owner }) => ip === requested && this.#listPorts(owner).includes(port),
    );
  }

  /** Returns the fault that blocks traffic between two clusters, if any. */
  findCut(from: Cluster, to: Cluster): { readonly drops?: boolean } | undefined {
    const find = (candidate: Cluster, other: Cluster) =>
      candidate.faults.find('clusters-apart', ({ other: id }) => id === undefined || id === other.id);
    return from === to ? undefined : (find(from, to) ?? find(to, from));
  }

  #listPorts({ id }: Cluster): number[] {
    return [defaultPort, ...this.#listening.filter(({ cluster }) => cluster === id).map(({ port }) => port)];
  }
}

/** Returns a node's SHA-256 certificate fingerprint, or a synthetic value if it has no certificate. */
export function findFingerprint({ cluster, node }: NodeEndpoint): string {
  const name = node ?? [...cluster.nodes.keys()][0] ?? '';
  const provided = cluster.fingerprints.get(name) ?? cluster.nodes.get(name)?.fingerprint;
  if (provided !== undefined) return provided.toUpperCase();
  const hex = createHash('sha256').update(`${cluster.id}/${name}`).digest('hex').toUpperCase();
  return (hex.match(/../g) ?? []).join(':');
}
