import type { Clock } from '../../lib/clock.ts';
import { abortable } from '../../lib/concurrency.ts';
import {
  TransportError,
  withTimeout,
  type Transport,
  type TransportRequest,
  type TransportResponse,
} from './transport.ts';

/** What a node in place of the first one said of its quorum counts so long, milliseconds: it may lose the others at any time. */
const quorumTtlMs = 10_000;

/**
 * Carries requests to the first node of a list, which may change, that serves. One that has no quorum or does not answer is
 * left until its own status says that it has quorum. What a node without quorum knows of the cluster is old: before one is read
 * from, it is asked for its quorum. Another node is given only what did nothing or does no harm twice: a write that may have
 * arrived stays with the node it was sent to.
 */
export function createFailover(listWays: () => readonly [FailoverNode, ...FailoverNode[]]): Transport {
  return async (request) => {
    const ways = listWays();
    if (ways.length === 1) return ways[0].transport(request);
    for (const way of ways) way.recheckIfUnhealthy(request);
    const untried = new Set(ways.every(({ isUnreachable }) => isUnreachable) ? pickUnreachable(ways) : ways);
    const heard = new Set<FailoverNode>();
    const failures: TransportError[] = [];
    let refusal: TransportResponse | undefined;
    for (let way = findBest(untried); way !== undefined; way = findBest(untried)) {
      // A refusal is an answer: nobody waits for a silent node to get a better one.
      if (refusal && way.isUnreachable) break;
      if (isRead(request) && !heard.has(way) && !hasFreshQuorum(way, ways[0])) {
        heard.add(way);
        const failure = await way.checkQuorum(request);
        if (failure) {
          untried.delete(way);
          failures.push(failure);
        }
        // Another one may stand better now.
        continue;
      }
      untried.delete(way);
      if (failures.length > 0 || refusal) request.beforeSending?.();
      const answer = await way.send(request);
      if (answer instanceof TransportError) {
        if (answer.phase === 'exchange' && !isIdempotent(request)) throw answer;
        failures.push(answer);
      } else if (!shouldFailOver(request, answer)) return answer;
      // Two that do not reach a node: it is away, whoever is asked.
      else if (refusal && isProxyFailure(refusal) && isProxyFailure(answer)) return refusal;
      else refusal ??= answer;
    }
    if (refusal) return refusal;
    throw summarize(failures);
  };
}

/**
 * Whom to ask while none answers: the first, and the one that was asked longest ago, so that in the end each is heard that is
 * back. Each may take its time, and all of them together have only that of one request.
 */
function pickUnreachable([first, ...others]: readonly [
  FailoverNode,
  ...FailoverNode[],
]): readonly FailoverNode[] {
  return [first, ...others.toSorted((one, other) => one.checkedAt - other.checkedAt).slice(0, 1)];
}

/** Whether it is known that a node has quorum. The first one is asked for it by each scan. */
function hasFreshQuorum(way: FailoverNode, first: FailoverNode): boolean {
  return way.wasQuorumCheckedWithin(way === first && way.rank === 0 ? Infinity : quorumTtlMs);
}

/** Whether an answer is only as true as what the node knows of the cluster. */
function isRead({ method, path }: TransportRequest): boolean {
  return method === 'GET' && path !== statusPath;
}

/** Whether another node may do what this one could not. A write is not sent after one that it cannot reach. */
function shouldFailOver(request: TransportRequest, answer: TransportResponse): boolean {
  return lacksQuorum(request, answer) || (isProxyFailure(answer) && isIdempotent(request));
}

/** The first of those that stand best. */
function findBest(ways: ReadonlySet<FailoverNode>): FailoverNode | undefined {
  return [...ways].toSorted((one, other) => one.rank - other.rank)[0];
}

/** All of them told; the first one's code stands for them. */
function summarize(failures: readonly TransportError[]): TransportError {
  const message = failures.map((failure) => failure.message).join('; ');
  const { phase = 'connect', code = 'UNREACHABLE' } = failures[0] ?? {};
  return new TransportError({ phase, code, message });
}

/** A way to one node of a cluster. */
export interface NodeTransport {
  /** Where it leads, for messages: `pve1:8006`. */
  readonly endpoint: string;
  readonly transport: Transport;
}

/** What is known of a node, the best first: it serves; it answers, but lacked quorum or was silent; it does not answer. */
const healthStates = ['HEALTHY', 'DEGRADED', 'UNREACHABLE'] as const;
type NodeHealth = (typeof healthStates)[number];

/** A living node gives up by itself after 30 s: who waits longer for it waits for nothing. */
const nodeTimeoutMs = 35_000;
/** Between two questions whether a node is one of the many. */
const recheckIntervalMs = 60_000;
/** Where a node tells its quorum and the cluster's members. */
export const statusPath = '/api2/json/cluster/status';

/** A road, and how its node stands. */
export class FailoverNode {
  readonly #connection: NodeTransport;
  readonly #clock: Clock;
  #health: NodeHealth = 'HEALTHY';
  #checkedAt = 0;
  /** When its own status told whether it has quorum. */
  #quorumCheckedAt: number | undefined;
  #pendingCheck: Promise<TransportResponse | TransportError> | undefined;

  constructor(road: NodeTransport, clock: Clock) {
    this.#connection = road;
    this.#clock = clock;
  }

  /** 0 for the best. */
  get rank(): number {
    return healthStates.indexOf(this.#health);
  }

  /** For who has no other: its answers are not judged. */
  get transport(): Transport {
    return this.#connection.transport;
  }

  get isUnreachable(): boolean {
    return this.#health === 'UNREACHABLE';
  }

  /** When it was last seen how it stands, epoch milliseconds. */
  get checkedAt(): number {
    return this.#checkedAt;
  }

  wasQuorumCheckedWithin(ms: number): boolean {
    return this.#quorumCheckedAt !== undefined && this.#clock.now() - this.#quorumCheckedAt <= ms;
  }

  /** Has it tell whether it has quorum, once for all who want to know; gives why it does not answer. */
  async checkQuorum({ headers, signal }: TransportRequest): Promise<TransportError | undefined> {
    this.#pendingCheck ??= this.send({ method: 'GET', path: statusPath, headers }).finally(() => {
      this.#pendingCheck = undefined;
    });
    const answer = await abortable(this.#pendingCheck, signal);
    return answer instanceof TransportError ? answer : undefined;
  }

  /** The answer, or why there is none. Only what does no harm twice is given up before its own time limit ends. */
  async send(request: TransportRequest): Promise<TransportResponse | TransportError> {
    const { endpoint, transport } = this.#connection;
    const [clock, { signal }] = [this.#clock, request];
    try {
      const answer = isIdempotent(request)
        ? await withTimeout({ clock, ms: nodeTimeoutMs, signal }, (limit) =>
            transport({ ...request, signal: limit }),
          )
        : await transport(request);
      this.#updateHealth(request, answer);
      return answer;
    } catch (error) {
      // What is too large here is so everywhere.
      if (!(error instanceof TransportError) || error.code === 'ANSWER_TOO_LARGE') throw error;
      this.#setHealth('UNREACHABLE');
      const { phase, code, message } = error;
      return new TransportError({ phase, code, message: `${endpoint}: ${message}` });
    }
  }

  /** Asks a node that was left whether it has quorum again; nobody waits for that. */
  recheckIfUnhealthy(request: TransportRequest): void {
    if (this.#health !== 'HEALTHY') this.#recheck(request);
  }

  /** With the credentials of a GET, and at most once a minute. */
  #recheck({ method, path, headers }: TransportRequest): void {
    if (method !== 'GET' || this.#clock.now() - this.#checkedAt < recheckIntervalMs) return;
    this.#checkedAt = this.#clock.now();
    this.checkQuorum({ method, path, headers }).catch(() => this.#setHealth('UNREACHABLE'));
  }

  #updateHealth(request: TransportRequest, answer: TransportResponse): void {
    // Who may not ask for the quorum (403) has to do with an answer.
    const hasTold = request.path === statusPath && [200, 403].includes(answer.status);
    if (hasTold) this.#quorumCheckedAt = this.#clock.now();
    if (lacksQuorum(request, answer)) this.#setHealth('DEGRADED');
    else if (hasTold) this.#setHealth('HEALTHY');
    else if (this.isUnreachable) this.#setHealth('DEGRADED');
    else if (isProxyFailure(answer)) this.#recheck(request);
  }

  #setHealth(standing: NodeHealth): void {
    this.#health = standing;
    this.#checkedAt = this.#clock.now();
  }
}

/** Whether a request does no harm when two nodes execute it: it reads, or logs in. */
function isIdempotent({ method, path }: TransportRequest): boolean {
  return method === 'GET' || path === '/api2/json/access/ticket';
}

/** Whether a node says that it does not reach most of the others. It has executed nothing then. */
function lacksQuorum({ path }: TransportRequest, { status, reason, body }: TransportResponse): boolean {
  if (status >= 500) return /no quorum/i.test(`${reason} ${body}`);
  return path === statusPath && /"quorate":\s*"?0/.test(body);
}

/** Whether a node does not reach the one that the request is for. Another node may. */
function isProxyFailure({ status }: TransportResponse): boolean {
  return status === 595;
}
