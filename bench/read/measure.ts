import autocannon from 'autocannon';
import type { PinnedServer } from './pinned-server.ts';

/** A text that is the same in all requests, or another one each turn. */
export type PerRequest = string | ((turn: number) => string);

/** Requests of a kind. */
export interface BenchRequest {
  readonly method: 'GET' | 'POST';
  readonly path: PerRequest;
  readonly body?: PerRequest;
  /** Besides what a body needs. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** What a server did. */
export interface Measured {
  readonly requests: number;
  /** Requests a second of processor time. */
  readonly perCpuSecond: number;
  readonly cpuMicroseconds: number;
  /** Milliseconds. */
  readonly p99: number;
  readonly rss: number;
}

/** How long is measured, seconds. */
interface MeasureOptions {
  readonly seconds: number;
  /** Before it: the compiler gets to know the case. */
  readonly warmUp?: number;
  /** Turns that earlier measurements have not had. */
  readonly firstTurn?: number;
}

const connections = 64;

/** Asks a server the same kind of request for some seconds, over 64 connections. */
export async function measure(
  server: PinnedServer,
  request: BenchRequest,
  { seconds, warmUp = 3, firstTurn = 1_000_000 }: MeasureOptions,
): Promise<Measured> {
  if (warmUp > 0) await fire(server, request, warmUp, 0);
  const before = await server.readUsage();
  const result = await fire(server, request, seconds, firstTurn);
  const after = await server.readUsage();
  const failed = result.non2xx + result.errors;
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

function fire({ url }: PinnedServer, request: BenchRequest, duration: number, firstTurn: number) {
  const { method, path, body } = request;
  const headers = { ...(body ? { 'content-type': 'application/json' } : {}), ...request.headers };
  let turn = firstTurn;
  const make = () => ({ path: fill(path, turn), ...(body ? { body: fill(body, turn) } : {}) });
  const setupRequest = (sent: object) => {
    turn += 1;
    return { ...sent, ...make() };
  };
  // Equal requests are made ready once: a client that is busy making them holds a fast server up.
  const isSame = typeof path === 'string' && typeof body !== 'function';
  const requests = [{ method, headers, ...(isSame ? make() : { setupRequest }) }];
  return autocannon({ url, connections, duration, requests });
}

function fill(text: PerRequest, turn: number): string {
  return typeof text === 'string' ? text : text(turn);
}
