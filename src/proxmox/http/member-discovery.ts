import { z } from 'zod';
import type { Clock } from '../../lib/clock.ts';
import { maybeFlag, maybeNonEmpty } from '../lenient-schemas.ts';
import type { TlsTrust } from './connection.ts';
import { FailoverNode, type NodeTransport } from './failover.ts';
import { parseEnvelope } from './response.ts';
import type { Transport, TransportRequest, TransportResponse } from './transport.ts';

/** A road that holds connections. */
export interface NodeConnection extends NodeTransport {
  close: () => void;
}

export interface MemberDiscoveryOptions {
  readonly clock: Clock;
  /** How the configured nodes are trusted. */
  readonly tls: TlsTrust;
  /** Opens a road to an address; nothing is sent yet. */
  readonly open: (ip: string, tls: TlsTrust) => NodeConnection;
}

/** A cluster gets a node, or a node a new certificate, seldom. */
const refreshIntervalMs = 3_600_000;

/** Roads to the nodes that the cluster itself has told of, beside the configured ones. */
export class MemberDiscovery {
  readonly #options: MemberDiscoveryOptions;
  #members = new Map<string, { readonly road: NodeConnection; readonly way: FailoverNode }>();
  /** Where the configured roads lead. */
  readonly #reached = new Set<string | undefined>();
  #refreshedAt = 0;

  constructor(options: MemberDiscoveryOptions) {
    this.#options = options;
  }

  /** The same road; a node that is reached over it needs no second one. */
  watch(road: NodeConnection): NodeConnection {
    const transport: Transport = async (request) => {
      const answer = await road.transport(request);
      this.#reached.add(answer.address);
      return answer;
    };
    return { ...road, transport };
  }

  get nodes(): readonly FailoverNode[] {
    return [...this.#members.values()].map(({ way }) => way);
  }

  /**
   * Learns from an answer of `/cluster/status`, once an hour. Where certificates are pinned, the cluster is asked by `ask` for
   * those of its nodes: what it says came over a connection that was checked.
   */
  async discover({ headers }: TransportRequest, answer: TransportResponse, ask: Transport): Promise<void> {
    const { clock, tls } = this.#options;
    if (clock.now() - this.#refreshedAt < refreshIntervalMs) return;
    const named = readMembers(answer);
    if (named.length === 0) return;
    const members = named.filter(({ ip }) => !this.#reached.has(ip));
    const fingerprints =
      tls.mode === 'fingerprint' && members.length > 0
        ? readFingerprints(await ask({ method: 'GET', path: '/api2/json/nodes', headers }))
        : undefined;
    this.#refreshedAt = clock.now();
    this.#replace(members, fingerprints);
  }

  close(): void {
    for (const { road } of this.#members.values()) road.close();
  }

  /** Who stays as it was keeps its connections. */
  #replace(members: readonly Member[], fingerprints: ReadonlyMap<string, string> = new Map()): void {
    const before = this.#members;
    this.#members = new Map(
      members.map(({ name, ip }) => {
        const sha256 = fingerprints.get(name);
        const key = `${ip} ${sha256}`;
        return [key, before.get(key) ?? this.#open(ip, sha256)];
      }),
    );
    for (const [key, { road }] of before) if (!this.#members.has(key)) road.close();
  }

  #open(ip: string, sha256: string | undefined) {
    const { clock, tls, open } = this.#options;
    const road = open(ip, sha256 === undefined ? tls : { mode: 'fingerprint', sha256 });
    return { road, way: new FailoverNode(road, clock) };
  }
}

/** A node of a cluster, as `/cluster/status` names it. */
export interface Member {
  readonly name: string;
  /** Its address, as the nodes of the cluster know it. */
  readonly ip: string;
}

/** A cluster of Proxmox has hardly more nodes. */
const maxMembers = 64;

const statusRow = z.object({ name: maybeNonEmpty, ip: maybeNonEmpty, local: maybeFlag });
const nodeRow = z.object({ node: z.string(), ssl_fingerprint: maybeNonEmpty });

/**
 * The nodes that an answer of `/cluster/status` names, if their addresses lead there from here as well: the node that answers
 * was reached at the one that it tells of itself. Behind a tunnel or a port forward they may be anybody's.
 */
function readMembers({ body, address }: TransportResponse): readonly Member[] {
  const rows = z.array(statusRow).safeParse(parseEnvelope(body)?.data).data ?? [];
  if (!rows.some(({ local, ip }) => local && ip !== undefined && ip === address)) return [];
  return rows
    .flatMap(({ name, ip }) => (name === undefined || ip === undefined ? [] : [{ name, ip }]))
    .slice(0, maxMembers);
}

/** SHA-256 fingerprints of the nodes' certificates by the nodes' names, from an answer of `/nodes`. */
function readFingerprints({ body }: TransportResponse): ReadonlyMap<string, string> {
  const rows = z.array(nodeRow).safeParse(parseEnvelope(body)?.data).data ?? [];
  return new Map(
    rows.flatMap(({ node, ssl_fingerprint: sha256 }) => (sha256 === undefined ? [] : [[node, sha256]])),
  );
}
