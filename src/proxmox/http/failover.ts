import type { Clock } from '../../lib/clock.ts';
import { abortable } from '../../lib/concurrency.ts';
import { isHostFailure, isRequestInitFailure } from '../error-classification.ts';
import {
  TransportError,
  withTimeout,
  type Transport,
  type TransportRequest,
  type TransportResponse,
} from './transport.ts';

/** How long a fallback node's quorum status is cached. The node can lose quorum at any time. */
const quorumTtlMs = 10_000;

/**
 * Creates a transport that sends each request to the first healthy node from `listNodes`. A node that is
 * unreachable, cannot serve requests or lacks quorum is avoided until it reports quorum again. Quorum is
 * checked before reads to avoid stale data. A write that may have been executed is never resent.
 */
export function createFailover(listNodes: () => readonly [FailoverNode, ...FailoverNode[]]): Transport {
  return async (request) => {
    const nodes = listNodes();
    if (nodes.length === 1) return nodes[0].transport(request);
    for (const node of nodes) node.recheckIfUnhealthy(request);
    const untried = new Set(
      nodes.every(({ isUnreachable }) => isUnreachable) ? pickUnreachable(nodes) : nodes,
    );
    const checked = new Set<FailoverNode>();
    const failures: TransportError[] = [];
    let errorResponse: TransportResponse | undefined;
    for (let node = findBest(untried); node !== undefined; node = findBest(untried)) {
      // Return the error response instead of waiting for a node that is known to be unreachable.
      if (errorResponse && node.isUnreachable) break;
      if (isRead(request) && !checked.has(node) && !hasFreshQuorum(node, nodes[0])) {
        checked.add(node);
        const failure = await node.checkQuorum(request);
        if (failure) {
          untried.delete(node);
          failures.push(failure);
        }
        // The check may have changed the ranking.
        continue;
      }
      untried.delete(node);
      if (failures.length > 0 || errorResponse) request.beforeSending?.();
      const response = await node.send(request);
      if (response instanceof TransportError) {
        if (response.phase === 'exchange' && !isIdempotent(request)) throw response;
        failures.push(response);
      } else if (!shouldFailOver(request, response)) return response;
      // If two nodes cannot reach the target node, assume that it is down.
      else if (errorResponse && isProxyFailure(errorResponse) && isProxyFailure(response))
        return errorResponse;
      else errorResponse = pickErrorResponse(errorResponse, response);
    }
    if (errorResponse) return errorResponse;
    throw summarize(failures);
  };
}

/**
 * Picks two nodes to try when all nodes are unreachable: the first node and the least recently checked node.
 * Trying every node could exceed the request timeout. The second choice rotates, so a recovered node is
 * eventually found. Nodes with an unpinned certificate fail at once, and are added so that the error names them all.
 */
function pickUnreachable([first, ...others]: readonly [
  FailoverNode,
  ...FailoverNode[],
]): readonly FailoverNode[] {
  const [oldest] = others.toSorted((a, b) => a.checkedAt - b.checkedAt);
  return [first, ...others.filter((node) => node === oldest || node.isUnpinned)];
}

/**
 * Returns whether a node's cached quorum status is still valid. The first node's status does not expire while
 * that node is healthy, because every scan checks it.
 */
function hasFreshQuorum(node: FailoverNode, first: FailoverNode): boolean {
  return node.wasQuorumCheckedWithin(node === first && node.rank === 0 ? Infinity : quorumTtlMs);
}

/** Returns whether the request is a GET for anything other than the cluster status. */
function isRead({ method, path }: TransportRequest): boolean {
  return method === 'GET' && path !== statusPath;
}

/** Returns whether the request should be resent to another node after this response. */
function shouldFailOver(request: TransportRequest, response: TransportResponse): boolean {
  const { status, reason, body } = response;
  if (lacksQuorum(request, response)) return true;
  if (isIdempotent(request)) return isProxyFailure(response) || isUnavailable(response);
  return isRequestInitFailure(status, `${reason} ${body}`);
}

/** Chooses which error response to report. Prefers the earlier response unless its host was unavailable. */
function pickErrorResponse(
  earlier: TransportResponse | undefined,
  later: TransportResponse,
): TransportResponse {
  return earlier === undefined || isUnavailable(earlier) ? later : earlier;
}

/** Returns the healthiest node. If several nodes are equally healthy, returns the first in the set. */
function findBest(nodes: ReadonlySet<FailoverNode>): FailoverNode | undefined {
  return [...nodes].toSorted((a, b) => a.rank - b.rank)[0];
}

/** Merges transport errors into a single error with all their messages and the first error's code. */
function summarize(failures: readonly TransportError[]): TransportError {
  const hostMessages = failures.map((failure) => failure.message);
  const { phase = 'connect', code = 'UNREACHABLE' } = failures[0] ?? {};
  const isConnectionRefused = failures.some((failure) => failure.isConnectionRefused);
  return new TransportError({
    phase,
    code,
    message: hostMessages.join('; '),
    hostMessages,
    isConnectionRefused,
  });
}

export interface NodeTransport {
  /** The node's host and port as shown in error messages, such as `pve1:8006`. */
  readonly endpoint: string;
  readonly transport: Transport;
}

/**
 * Node health states, from best to worst. A DEGRADED node responds but has not confirmed quorum since its
 * last failure.
 */
const healthStates = ['HEALTHY', 'DEGRADED', 'UNREACHABLE'] as const;
type NodeHealth = (typeof healthStates)[number];

/** How long to wait for a node to respond before failing over. Proxmox aborts requests after 30 s. */
const nodeTimeoutMs = 35_000;
/** Minimum interval between background quorum checks of a node. */
const recheckIntervalMs = 60_000;
/** The endpoint that reports quorum and membership. */
export const statusPath = '/api2/json/cluster/status';

/** Sends requests to one node and tracks its health. */
export class FailoverNode {
  readonly #connection: NodeTransport;
  readonly #clock: Clock;
  #health: NodeHealth = 'HEALTHY';
  #checkedAt = 0;
  #lastErrorCode: string | undefined;
  #quorumCheckedAt: number | undefined;
  #pendingCheck: Promise<TransportResponse | TransportError> | undefined;

  constructor(connection: NodeTransport, clock: Clock) {
    this.#connection = connection;
    this.#clock = clock;
  }

  /** The node's health as a number. A lower number means a healthier node. */
  get rank(): number {
    return healthStates.indexOf(this.#health);
  }

  /** The raw transport without health tracking, used if there is only one node. */
  get transport(): Transport {
    return this.#connection.transport;
  }

  get isUnreachable(): boolean {
    return this.#health === 'UNREACHABLE';
  }

  /** Whether the last failure was a certificate that matches no pin. */
  get isUnpinned(): boolean {
    return this.#lastErrorCode === 'FINGERPRINT_MISMATCH';
  }

  /** Time of the last health check, in epoch milliseconds. */
  get checkedAt(): number {
    return this.#checkedAt;
  }

  wasQuorumCheckedWithin(ms: number): boolean {
    return this.#quorumCheckedAt !== undefined && Math.abs(this.#clock.now() - this.#quorumCheckedAt) <= ms;
  }

  /**
   * Checks quorum, sharing one request between concurrent callers. Returns the error if the node is
   * unreachable.
   */
  async checkQuorum({ headers, signal }: TransportRequest): Promise<TransportError | undefined> {
    this.#pendingCheck ??= this.send({ method: 'GET', path: statusPath, headers }).finally(() => {
      this.#pendingCheck = undefined;
    });
    const response = await abortable(this.#pendingCheck, signal);
    return response instanceof TransportError ? response : undefined;
  }

  /**
   * Sends a request to this node and returns the response or the transport error. The per-node timeout
   * applies only to idempotent requests.
   */
  async send(request: TransportRequest): Promise<TransportResponse | TransportError> {
    const { endpoint, transport } = this.#connection;
    const [clock, { signal }] = [this.#clock, request];
    try {
      const response = isIdempotent(request)
        ? await withTimeout({ clock, ms: nodeTimeoutMs, signal }, (limit) =>
            transport({ ...request, signal: limit }),
          )
        : await transport(request);
      this.#updateHealth(request, response);
      return response;
    } catch (error) {
      // Every other node would return the same oversized response.
      if (!(error instanceof TransportError) || error.code === 'RESPONSE_TOO_LARGE') throw error;
      this.#setHealth('UNREACHABLE');
      const { phase, code, message } = error;
      this.#lastErrorCode = code;
      return new TransportError({ phase, code, message: `${endpoint}: ${message}` });
    }
  }

  /** Starts a background quorum check if the node is unhealthy. */
  recheckIfUnhealthy(request: TransportRequest): void {
    if (this.#health !== 'HEALTHY') this.#recheck(request);
  }

  /** Checks quorum at most once a minute, reusing the credentials of a GET request. */
  #recheck({ method, path, headers }: TransportRequest): void {
    if (method !== 'GET' || Math.abs(this.#clock.now() - this.#checkedAt) < recheckIntervalMs) return;
    this.#checkedAt = this.#clock.now();
    this.checkQuorum({ method, path, headers }).catch(() => this.#setHealth('UNREACHABLE'));
  }

  #updateHealth(request: TransportRequest, response: TransportResponse): void {
    // If the account may not read the status (403), a response is the best available sign of health.
    const isStatusResponse = request.path === statusPath && [200, 403].includes(response.status);
    if (isStatusResponse) this.#quorumCheckedAt = this.#clock.now();
    // A request for a specific node may have been forwarded, so the failure may be that of another node.
    const isDown = isUnavailable(response) && !request.path.startsWith('/api2/json/nodes/');
    if (isDown || lacksQuorum(request, response)) this.#setHealth('DEGRADED');
    else if (isStatusResponse) this.#setHealth('HEALTHY');
    else if (this.isUnreachable) this.#setHealth('DEGRADED');
    else if (isProxyFailure(response) || isUnavailable(response)) this.#recheck(request);
  }

  #setHealth(health: NodeHealth): void {
    this.#health = health;
    this.#checkedAt = this.#clock.now();
  }
}

/** Checks whether a request is safe to execute twice: a read or a login. */
function isIdempotent({ method, path }: TransportRequest): boolean {
  return method === 'GET' || path === '/api2/json/access/ticket';
}

/** Checks whether a response reports a loss of quorum, which means that the request changed nothing. */
function lacksQuorum({ path }: TransportRequest, { status, reason, body }: TransportResponse): boolean {
  if (status >= 500) return /no quorum/i.test(`${reason} ${body}`);
  return path === statusPath && /"quorate":\s*"?0/.test(body);
}

function isUnavailable({ status, reason, body }: TransportResponse): boolean {
  return isHostFailure(status, `${reason} ${body}`);
}

/** Checks whether the contacted node failed to forward the request to the node that should handle it. */
function isProxyFailure({ status }: TransportResponse): boolean {
  return status === 595;
}
