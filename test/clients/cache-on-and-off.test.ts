/** Compares two servers on one database, one with the response cache and one without. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSchema } from 'graphql';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { z } from 'zod';
import { systemClock } from '../../src/lib/clock.ts';
import { createGraphiqlTabs } from '../../src/server/graphql/graphiql-examples.ts';
import { createHubServer, type HubServer } from '../../src/server/server.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { createChoice } from '../campaigns/fuzz/generate/choice.ts';
import { writeOperation } from '../campaigns/fuzz/generate/document.ts';
import { startHub, type StartedHub } from '../server/start-hub.ts';
import { sqlPlanner } from '../support/sql-planner.ts';

const root = join(import.meta.dirname, '..', '..');
const cases = z
  .array(z.object({ path: z.string() }))
  .parse(JSON.parse(readFileSync(join(root, 'test', 'data', 'rest-cases.json'), 'utf8')));
const schema = buildSchema(readFileSync(join(root, 'schema.graphql'), 'utf8'));
const generated = Array.from({ length: 150 }, (_, seed) =>
  writeOperation({ schema, kind: 'query', depth: 3, invalidRate: 0.01 }, createChoice(seed)),
);
const examples = createGraphiqlTabs({ vmid: 9000, node: 'pve1' })
  .filter((tab) => /^query /m.test(tab))
  .map((query) => ({ query, variables: {} }));

/** The clock is fixed because responses include the server start time and the current time. */
const clock = { ...systemClock, now: () => Date.UTC(2026, 0, 1) };

let cached: StartedHub;
let uncached: HubServer;
beforeAll(async () => {
  cached = await startHub({ clock, settings: { cacheBytes: 64_000_000 } });
  uncached = createHubServer({
    settings: { host: '127.0.0.1', port: 0, sqlPlanner, cacheBytes: 0 },
    store: cached.store,
    services: {},
    logger: createLogger({ level: 'fatal', format: 'json' }),
    clock,
  });
  await uncached.listen();
});
afterAll(async () => {
  await uncached.close();
  await cached.close();
});

/** Asserts that both servers respond identically, and returns whether the response is cacheable. */
async function compare(path: string, init?: RequestInit): Promise<boolean> {
  const [first, again, plain] = await Promise.all([
    sendRequest(cached.url + path, init),
    sendRequest(cached.url + path, init).then(() => sendRequest(cached.url + path, init)),
    sendRequest(uncached.url + path, init),
  ]);
  expect(first).toEqual(plain);
  expect(again).toEqual(plain);
  return plain.etag !== null;
}

async function sendRequest(url: string, init?: RequestInit) {
  const response = await fetch(url, init);
  const { status, headers } = response;
  const [type, warning, etag] = ['content-type', 'warning', 'etag'].map((name) => headers.get(name));
  return { status, type, warning, etag: etag ?? null, body: hideRequestIds(await response.text()) };
}

/** Masks the request IDs in error responses, which differ for every request. */
function hideRequestIds(body: string): string {
  return body.replaceAll(/[\da-f]{8}-[\da-f]{4}-[\da-f]{4}-[\da-f]{4}-[\da-f]{12}/g, '<id>');
}

function post(body: unknown): RequestInit {
  return { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
}

async function compareAll(): Promise<number> {
  let cacheable = 0;
  for (const { path } of cases) cacheable += Number(await compare(path));
  for (const operation of [...examples, ...generated]) {
    cacheable += Number(await compare('/graphql', post(operation)));
    const search = new URLSearchParams({
      query: operation.query,
      variables: JSON.stringify(operation.variables),
    });
    cacheable += Number(await compare(`/graphql?${search}`));
  }
  return cacheable;
}

describe('the server', () => {
  test(
    'returns the same REST and GraphQL responses with and without the cache',
    { timeout: 120_000 },
    async () => {
      expect(await compareAll()).toBeGreaterThan(150);
    },
  );

  test(
    'returns the same responses with and without the cache after each write',
    { timeout: 120_000 },
    async () => {
      for (let round = 0; round < 10; round += 1) {
        await cached.store.prisma.template.update({ where: { id: 1 }, data: { name: `turn ${round}` } });
        await compare('/api/templates');
        await compare('/api/templates/by-name/ubuntu-22.04-template');
        for (const operation of [...examples, ...generated.slice(round * 10, round * 10 + 10)])
          await compare('/graphql', post(operation));
      }
    },
  );
});
