import { z } from 'zod';
import type { Clock } from '../../lib/clock.ts';
import type { TlsTrust } from '../../lib/endpoint.ts';
import { maybeFlag, maybeNonEmpty } from '../lenient-schemas.ts';
import { FailoverNode, type NodeTransport } from './failover.ts';
import { parseEnvelope } from './response.ts';
import type { Transport, TransportRequest, TransportResponse } from './transport.ts';

export interface NodeConnection extends NodeTransport {
  close: () => void;
}

export interface MemberDiscoveryOptions {
  readonly clock: Clock;
  /** TLS settings of the configured nodes. */
  readonly tls: TlsTrust;
  /** Creates a transport for an address without connecting to it. */
  readonly open: (ip: string, tls: TlsTrust) => NodeConnection;
}

/** How often to refresh the list of cluster nodes. Nodes and their certificates rarely change. */
const refreshIntervalMs = 3_600_000;

/** Discovers additional failover nodes from the cluster's member list. */
export class MemberDiscovery {
  readonly #options: MemberDiscoveryOptions;
  #members = new Map<string, { readonly connection: NodeConnection; readonly node: FailoverNode }>();
  /** IP addresses of the configured nodes, which discovery must not add a second time. */
  readonly #reached = new Set<string | undefined>();
  #refreshedAt = 0;

  constructor(options: MemberDiscoveryOptions) {
    this.#options = options;
  }

  /**
   * Wraps a configured connection to record its IP address, so that discovery does not add the node again.
   */
  watch(connection: NodeConnection): NodeConnection {
    const transport: Transport = async (request) => {
      const response = await connection.transport(request);
      this.#reached.add(response.address);
      return response;
    };
    return { ...connection, transport };
  }

  get nodes(): readonly FailoverNode[] {
    return [...this.#members.values()].map(({ node }) => node);
  }

  /**
   * Updates the members from a `/cluster/status` response, at most hourly. Fetches the members'
   * fingerprints through `transport`, which is already verified, unless the cluster's own CA vouches for them.
   * A public authority does not: members are reached by IP address, which its certificates do not name.
   */
  async discover(
    { headers }: TransportRequest,
    response: TransportResponse,
    transport: Transport,
  ): Promise<void> {
    const { clock, tls } = this.#options;
    if (Math.abs(clock.now() - this.#refreshedAt) < refreshIntervalMs) return;
    const listed = readMembers(response);
    if (listed.length === 0) return;
    const members = listed.filter(({ ip }) => !this.#reached.has(ip));
    const fingerprints =
      (tls.mode === 'fingerprint' || tls.mode === 'system') && members.length > 0
        ? readFingerprints(await transport({ method: 'GET', path: '/api2/json/nodes', headers }))
        : undefined;
    this.#refreshedAt = clock.now();
    this.#replace(members, fingerprints);
  }

  close(): void {
    for (const { connection } of this.#members.values()) connection.close();
  }

  /** Replaces the list of discovered nodes, reusing the connections to nodes that have not changed. */
  #replace(members: readonly Member[], fingerprints: ReadonlyMap<string, string> = new Map()): void {
    const before = this.#members;
    this.#members = new Map(
      members.map(({ name, ip }) => {
        const sha256 = fingerprints.get(name);
        const key = `${ip} ${sha256}`;
        return [key, before.get(key) ?? this.#open(ip, sha256)];
      }),
    );
    for (const [key, { connection }] of before) if (!this.#members.has(key)) connection.close();
  }

  #open(ip: string, sha256: string | undefined) {
    const { clock, tls, open } = this.#options;
    const connection = open(ip, sha256 === undefined ? tls : { mode: 'fingerprint', sha256 });
    return { connection, node: new FailoverNode(connection, clock) };
  }
}

/** A node listed in `/cluster/status`. */
export interface Member {
  readonly name: string;
  /** The node's address within the cluster network. */
  readonly ip: string;
}

/** Maximum number of members to discover. Proxmox clusters are rarely larger. */
const maxMembers = 64;

const statusRow = z.object({ name: maybeNonEmpty, ip: maybeNonEmpty, local: maybeFlag });
const nodeRow = z.object({ node: z.string(), ssl_fingerprint: maybeNonEmpty });

/**
 * Parses the members of a `/cluster/status` response, but only if the responding node was reached at its
 * advertised address. Behind a tunnel or port forward, the addresses could belong to unrelated hosts.
 */
function readMembers({ body, address }: TransportResponse): readonly Member[] {
  const rows = z.array(statusRow).safeParse(parseEnvelope(body)?.data).data ?? [];
  if (!rows.some(({ local, ip }) => local && ip !== undefined && ip === address)) return [];
  return rows
    .flatMap(({ name, ip }) => (name === undefined || ip === undefined ? [] : [{ name, ip }]))
    .toSorted((a, b) => a.name.localeCompare(b.name))
    .slice(0, maxMembers);
}

/** Extracts SHA-256 certificate fingerprints by node name from a `/nodes` response. */
function readFingerprints({ body }: TransportResponse): ReadonlyMap<string, string> {
  const rows = z.array(nodeRow).safeParse(parseEnvelope(body)?.data).data ?? [];
  return new Map(
    rows.flatMap(({ node, ssl_fingerprint: sha256 }) => (sha256 === undefined ? [] : [[node, sha256]])),
  );
}
