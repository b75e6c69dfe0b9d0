import type { Clock } from '../../lib/clock.ts';
import type { TlsTrust } from './connection.ts';
import { readFingerprints, readMembers, type Member } from './members.ts';
import { NodeWay, type Road } from './node-way.ts';
import type { Transport, TransportRequest, TransportResponse } from './transport.ts';

/** A road that holds connections. */
export interface OpenRoad extends Road {
  close: () => void;
}

export interface MemberRoadsOptions {
  readonly clock: Clock;
  /** How the configured nodes are trusted. */
  readonly tls: TlsTrust;
  /** Opens a road to an address; nothing is sent yet. */
  readonly open: (ip: string, tls: TlsTrust) => OpenRoad;
}

/** A cluster gets a node, or a node a new certificate, seldom. */
const freshMs = 3_600_000;

/** Roads to the nodes that the cluster itself has told of, beside the configured ones. */
export class MemberRoads {
  readonly #options: MemberRoadsOptions;
  #known = new Map<string, { readonly road: OpenRoad; readonly way: NodeWay }>();
  /** Where the configured roads lead. */
  readonly #reached = new Set<string | undefined>();
  #learntAt = 0;

  constructor(options: MemberRoadsOptions) {
    this.#options = options;
  }

  /** The same road; a node that is reached over it needs no second one. */
  watch(road: OpenRoad): OpenRoad {
    const transport: Transport = async (request) => {
      const answer = await road.transport(request);
      this.#reached.add(answer.address);
      return answer;
    };
    return { ...road, transport };
  }

  get ways(): readonly NodeWay[] {
    return [...this.#known.values()].map(({ way }) => way);
  }

  /**
   * Learns from an answer of `/cluster/status`, once an hour. Where certificates are pinned, the cluster is asked by `ask` for
   * those of its nodes: what it says came over a connection that was checked.
   */
  async learn({ headers }: TransportRequest, answer: TransportResponse, ask: Transport): Promise<void> {
    const { clock, tls } = this.#options;
    if (clock.now() - this.#learntAt < freshMs) return;
    const named = readMembers(answer);
    if (named.length === 0) return;
    const members = named.filter(({ ip }) => !this.#reached.has(ip));
    const fingerprints =
      tls.mode === 'fingerprint' && members.length > 0
        ? readFingerprints(await ask({ method: 'GET', path: '/api2/json/nodes', headers }))
        : undefined;
    this.#learntAt = clock.now();
    this.#replace(members, fingerprints);
  }

  close(): void {
    for (const { road } of this.#known.values()) road.close();
  }

  /** Who stays as it was keeps its connections. */
  #replace(members: readonly Member[], fingerprints: ReadonlyMap<string, string> = new Map()): void {
    const before = this.#known;
    this.#known = new Map(
      members.map(({ name, ip }) => {
        const sha256 = fingerprints.get(name);
        const key = `${ip} ${sha256}`;
        return [key, before.get(key) ?? this.#open(ip, sha256)];
      }),
    );
    for (const [key, { road }] of before) if (!this.#known.has(key)) road.close();
  }

  #open(ip: string, sha256: string | undefined) {
    const { clock, tls, open } = this.#options;
    const road = open(ip, sha256 === undefined ? tls : { mode: 'fingerprint', sha256 });
    return { road, way: new NodeWay(road, clock) };
  }
}
