import { readFileSync } from 'node:fs';
import { Agent } from 'node:http';
import { join } from 'node:path';
import { buildSchema, type GraphQLSchema } from 'graphql';
import { timeLimits } from '../../../src/graphql/execution/time-limits.ts';
import { startFuzzedServer, type FuzzedServer } from './fuzzed-server.ts';
import { createChoice, type Choice } from './generate/choice.ts';
import type { FuzzRequest } from './generate/fuzz-request.ts';
import { createGraphqlRequests } from './generate/graphql-request.ts';
import { generateRestRequest } from './generate/rest-request.ts';
import { sendRequest, type FuzzResponse } from './send-request.ts';

export interface FuzzOptions {
  readonly requests: number;
  /** The same seed sends the same requests. */
  readonly seed: number;
  /** Number of requests to send before the baseline memory measurement. */
  readonly warmUp: number;
  /** Receives findings and the memory summary. */
  readonly log?: (line: string) => void;
}

export interface FuzzReport {
  readonly requests: number;
  /** Server errors, including masked GraphQL errors with HTTP status 200. */
  readonly errors5xx: number;
  /** Requests that timed out or lost their connection. */
  readonly unanswered: number;
  /** Relative growth of resident memory since warm-up. */
  readonly rssGrowth: number;
  /** Number of responses by HTTP status. */
  readonly statuses: Readonly<Record<string, number>>;
}

/** Number of concurrent requests. */
const parallel = 32;
/** Includes a margin, because the server is under load and checks its deadlines only periodically. */
const timeoutMs = timeLimits.query + 2000;

/** Starts a server process and sends it generated requests. */
export async function runFuzz({ requests, seed, warmUp, log }: FuzzOptions): Promise<FuzzReport> {
  const server = await startFuzzedServer();
  const agent = new Agent({ keepAlive: true, maxSockets: parallel });
  const count = createCount(log);
  const sendBatch = (from: number, to: number) => sendAll({ server, agent, seed, from, to, count });
  try {
    await sendBatch(-warmUp, 0);
    const before = await server.measure();
    await sendBatch(0, requests);
    const after = await server.measure();
    log?.(`memory: ${describeBytes(before)} after warm-up, ${describeBytes(after)} at the end`);
    return { requests, rssGrowth: after.rss / before.rss - 1, ...count.read() };
  } finally {
    agent.destroy();
    await server.stop();
  }
}

function describeBytes({ rss, heapUsed }: { rss: number; heapUsed: number }): string {
  return `${(rss / 1e6).toFixed(1)} MB (heap ${(heapUsed / 1e6).toFixed(1)} MB)`;
}

interface BatchOptions {
  readonly server: FuzzedServer;
  readonly agent: Agent;
  readonly seed: number;
  readonly from: number;
  readonly to: number;
  readonly count: Count;
}

async function sendAll({ server, agent, seed, from, to, count }: BatchOptions): Promise<void> {
  const generate = createRequests();
  let next = from;
  async function work(): Promise<void> {
    while (next < to) {
      const index = next;
      next += 1;
      // Each request depends only on the seed and its index, so it can be reproduced alone.
      const request = generate(createChoice(Math.imul(seed, 1_000_003) + index));
      try {
        count.add(index, request, await sendRequest(request, { url: server.url, agent, timeoutMs }));
      } catch (error) {
        count.miss(index, request, error);
      }
    }
  }
  await Promise.all(Array.from({ length: parallel }, work));
}

export function readSchema(): GraphQLSchema {
  return buildSchema(readFileSync(join(import.meta.dirname, '..', '..', '..', 'schema.graphql'), 'utf8'));
}

/** Returns a generator of mixed GraphQL and REST requests. */
function createRequests(): (choice: Choice) => FuzzRequest {
  const generateGraphql = createGraphqlRequests(readSchema());
  return (choice) => (choice.chance(0.7) ? generateGraphql(choice) : generateRestRequest(choice));
}

interface Count {
  add(index: number, request: FuzzRequest, response: FuzzResponse): void;
  miss(index: number, request: FuzzRequest, error: unknown): void;
  read(): Pick<FuzzReport, 'errors5xx' | 'unanswered' | 'statuses'>;
}

function createCount(log: FuzzOptions['log']): Count {
  const statuses: Record<string, number> = {};
  let errors5xx = 0;
  let unanswered = 0;
  const show = (index: number, { kind, method, path, body }: FuzzRequest, message: string) =>
    log?.(
      `${index} ${kind} ${method} ${path.slice(0, 300)} ${body?.toString('utf8').slice(0, 2000) ?? ''}: ${message}`,
    );
  return {
    add: (index, request, { status, body }) => {
      statuses[status] = (statuses[status] ?? 0) + 1;
      if (status < 500 && !body.includes('INTERNAL_SERVER_ERROR')) return;
      errors5xx += 1;
      show(index, request, `${status} ${body.slice(0, 300)}`);
    },
    miss: (index, request, error) => {
      unanswered += 1;
      show(index, request, String(error));
    },
    read: () => ({ errors5xx, unanswered, statuses }),
  };
}
