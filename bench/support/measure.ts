import autocannon from 'autocannon';
import type { PinnedServer } from './pinned-server.ts';

/** A constant string, or a function that returns one for each iteration. */
export type PerRequest = string | ((iteration: number) => string);

export interface BenchRequest {
  readonly method: 'GET' | 'POST';
  readonly path: PerRequest;
  readonly body?: PerRequest;
  /** Headers in addition to Content-Type. */
  readonly headers?: Readonly<Record<string, string>>;
}

export interface Measured {
  readonly requests: number;
  /** Requests per second of CPU time. */
  readonly perCpuSecond: number;
  readonly cpuMicroseconds: number;
  /** The 99th percentile of latency, in milliseconds. */
  readonly p99: number;
  readonly rss: number;
}

/** The number of connections, and either the `duration` in seconds or the `amount` of requests. */
type Load = { readonly connections: number } & ({ readonly duration: number } | { readonly amount: number });

/**
 * Sends requests and measures the server's resource use. Use `amount` for slow requests, because it waits for every
 * response. Those that are open at the end of a `duration` are not counted, and burden the next measurement.
 */
export async function measure(server: PinnedServer, request: BenchRequest, load: Load): Promise<Measured> {
  const before = await server.readUsage();
  const result = await fire(server, request, load);
  const after = await server.readUsage();
  const failed = result.non2xx + result.errors + result.mismatches;
  if (failed > 0 || result.requests.total === 0) {
    throw new Error(`${fill(request.path, 0)}: ${failed} of ${result.requests.total} requests failed`);
  }
  const cpu = after.cpuMicroseconds - before.cpuMicroseconds;
  return {
    requests: result.requests.total,
    perCpuSecond: (result.requests.total / cpu) * 1e6,
    cpuMicroseconds: cpu / result.requests.total,
    p99: result.latency.p99,
    rss: after.rss,
  };
}

function fire({ url }: PinnedServer, request: BenchRequest, load: Load) {
  const { method, path, body } = request;
  const headers = { ...(body ? { 'content-type': 'application/json' } : {}), ...request.headers };
  let iteration = 0;
  const create = () => ({ path: fill(path, iteration), ...(body ? { body: fill(body, iteration) } : {}) });
  const setupRequest = (sent: object) => {
    iteration += 1;
    return { ...sent, ...create() };
  };
  // Build constant requests only once. Otherwise the client becomes the bottleneck.
  const isSame = typeof path === 'string' && typeof body !== 'function';
  const requests = [{ method, headers, ...(isSame ? create() : { setupRequest }) }];
  // GraphQL reports a failed field with HTTP 200.
  const verifyBody = (response: unknown) => !String(response).includes('"errors":');
  return autocannon({ url, ...load, requests, verifyBody });
}

function fill(text: PerRequest, iteration: number): string {
  return typeof text === 'string' ? text : text(iteration);
}
