import { formatEndpoint } from '../../lib/endpoint.ts';
import { HubError } from '../../lib/hub-error.ts';
import type { Cluster } from '../engine/cluster.ts';
import { type Authority, createAuthority, createNodeCertificate } from './certificates.ts';
import { openServer } from './connection.ts';
import type { SimulatorBackend } from './control-routes.ts';

export interface ListenOptions {
  /** The address to listen on. Defaults to 127.0.0.1. */
  readonly host?: string;
  /** The first cluster's port. Other clusters use the following ports. Use 0 to pick any free ports. */
  readonly port?: number;
}

/** The address at which a simulated cluster or node accepts HTTPS connections. */
export interface SimulatorAddress {
  readonly cluster: string;
  /** The node that the listener serves, or undefined for a cluster-wide listener. */
  readonly node: string | undefined;
  readonly url: string;
  readonly host: string;
  readonly port: number;
  /** The SHA-256 certificate fingerprint, as colon-separated hex. */
  readonly fingerprint: string;
  /** The cluster CA certificate in PEM format. */
  readonly ca: string;
}

interface ListenTarget {
  readonly cluster: Cluster;
  readonly node: string | undefined;
  readonly host: string;
  readonly port: number;
}

/**
 * Starts the HTTPS servers of all simulated clusters, or none of them.
 *
 * @throws {HubError} `WORLD_HOST_UNAVAILABLE` if this machine lacks an address that the world names.
 */
export async function listenAll(
  simulator: SimulatorBackend,
  clusters: readonly Cluster[],
  { host = '127.0.0.1', port = 0 }: ListenOptions,
) {
  const addresses: SimulatorAddress[] = [];
  const closers: (() => Promise<void>)[] = [];
  const open = async ({ cluster, node, host, port }: ListenTarget, authority: Authority) => {
    const name = node ?? [...cluster.nodes.keys()][0] ?? 'node';
    const hosts = [host, ...[...cluster.nodes.values()].map((member) => member.ip)];
    const { certificate, key, fingerprint } = await createNodeCertificate(authority, {
      name,
      addresses: hosts,
    });
    const ca = authority.certificate;
    const cert = `${certificate}\n${ca}`;
    const server = await openServer({ simulator, cluster: cluster.id, node }, { host, port, cert, key });
    const url = `https://${formatEndpoint({ host, port: server.port })}`;
    const address = { cluster: cluster.id, node, url, host, port: server.port, fingerprint, ca };
    closers.push(server.close);
    addresses.push(address);
    return address;
  };
  const close = async (): Promise<void> => {
    await Promise.all(closers.map((closeServer) => closeServer()));
  };
  try {
    for (const [index, cluster] of clusters.entries()) {
      const authority = await createAuthority(cluster);
      cluster.authority = authority.certificate;
      const requested = port === 0 ? 0 : port + index;
      const own = cluster.world.host ?? host;
      const first = await open({ cluster, node: undefined, host: own, port: requested }, authority);
      for (const node of cluster.nodes.values()) {
        cluster.fingerprints.set(node.name, first.fingerprint);
        if (node.host === undefined || node.host === own) continue;
        const address = await open(
          { cluster, node: node.name, host: node.host, port: first.port },
          authority,
        );
        cluster.fingerprints.set(node.name, address.fingerprint);
      }
    }
  } catch (error) {
    // An open server would keep the process alive.
    await close();
    throw explainListenError(error);
  }
  return { addresses, close };
}

function explainListenError(error: unknown): unknown {
  if (!(error instanceof Error && 'code' in error && error.code === 'EADDRNOTAVAIL')) return error;
  const advice = 'Remove the "host" entries from the world file to listen on 127.0.0.1.';
  return new HubError('WORLD_HOST_UNAVAILABLE', `${error.message}\n${advice}`, { cause: error });
}
