/**
 * Runs a server with the response cache beside one without it, on the same database and clock. Whatever is written, and
 * whoever asks, both must respond alike.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { Registry } from 'prom-client';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { roles } from '../../../src/access/caller.ts';
import { createTokenService } from '../../../src/access/token-service.ts';
import { createFamilyService } from '../../../src/features/families/index.ts';
import type { Store } from '../../../src/store/store.ts';
import { createTestDatabase } from '../../support/database.ts';
import { ManualClock } from '../../support/manual-clock.ts';
import { noticeOtherWrites, waitForOwnWrites } from '../../support/revision.ts';
import { startHub, type StartedHub } from '../start-hub.ts';
import { createWorld, requestGroups, writes, type Request } from './cache-world.ts';

/** Each role has two people with all clusters, and one with each cluster. */
const callers = roles.flatMap((role) =>
  [undefined, undefined, ['east'], ['west']].map((clusterIds, index) => ({
    name: `${role}-${index}`,
    role,
    clusterIds,
  })),
);

const apiToken = 'the-administrator-of-the-environment';
const clock = new ManualClock();
const registry = new Registry();
const tokens = new Map<string, { readonly id: number; readonly text: string }>();
const counts = new Map<string, number>();
let folder: string;
let cached: StartedHub;
let uncached: StartedHub;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hub-cache-properties-'));
  const databaseUrl = await createTestDatabase(join(folder, 'hub.db'));
  const createServices = (store: Store) => ({ families: createFamilyService({ store, clock }) });
  const options = { databaseUrl, empty: true, clock, createServices };
  cached = await startHub({ ...options, registry, settings: { apiToken } });
  const { store } = cached;
  await createWorld(store, clock);
  const expiresAt = new Date(clock.now() + 30 * 86_400_000);
  for (const caller of callers) {
    const { text, row } = await createTokenService({ store, clock }).create({ ...caller, expiresAt });
    tokens.set(caller.name, { id: row.id, text });
  }
  uncached = await startHub({ ...options, settings: { apiToken, cacheBytes: 0 } });
});
afterAll(async () => {
  await Promise.all([cached.close(), uncached.close()]);
  rmSync(folder, { recursive: true });
});

async function send({ url }: StartedHub, request: Request, caller: string) {
  const headers = { authorization: `Bearer ${tokens.get(caller)?.text}`, 'content-type': 'application/json' };
  const response = await (typeof request === 'string'
    ? fetch(url + request, { headers })
    : fetch(`${url}/graphql`, { method: 'POST', headers, body: JSON.stringify(request) }));
  const shown = [...response.headers].filter(([name]) => name !== 'date' && name !== 'x-request-id');
  return { status: response.status, body: await response.text(), headers: shown };
}

const actions = [...Object.keys(writes), 'a second', 'an hour', 'mutation', 'token'];
const writers = ['this server', 'a transaction', 'another process'] as const;

interface Step {
  readonly action: string;
  readonly writer: (typeof writers)[number];
  /** Whether requests are in progress during the action. */
  readonly isConcurrent: boolean;
  /** Who asks after the two regular callers of the history. */
  readonly visitor: string;
}

/** Performs an action. Time passes in whole seconds, because a lookup may be late within one. */
async function act({ action, writer }: Step, regulars: readonly string[]): Promise<void> {
  const count = (counts.get(action) ?? 0) + 1;
  counts.set(action, count);
  const write = writes[action];
  const soon = new Date(clock.now() + 1000);
  const owners = regulars.map((name) => `token:${tokens.get(name)?.id}`);
  if (action === 'a second') clock.skip(1000);
  else if (action === 'an hour') clock.skip(3_600_000);
  else if (action === 'mutation') await saveFamily(count);
  else if (!write) await revokeTokens(regulars.slice(0, 1), soon);
  else if (writer === 'this server') await write(cached.store.prisma, { count, soon, owners });
  else if (writer === 'a transaction')
    await cached.store.transaction((database) => write(database, { count, soon, owners }));
  else {
    await write(uncached.store.prisma, { count, soon, owners });
    await noticeOtherWrites(cached.store);
  }
}

async function saveFamily(count: number): Promise<void> {
  const name = `other${count}`;
  const definition = {
    name,
    originals: { names: [`${name}-*`] },
    version: { pattern: `${name}-(?<version>.+)` },
  };
  const document =
    'mutation ($input: SaveFamilyInput!) { saveFamily(input: $input) { userErrors { message } } }';
  const result = await cached.query(
    document,
    { input: { definition } },
    { authorization: `Bearer ${apiToken}` },
  );
  expect(result).toEqual({ data: { saveFamily: { userErrors: [] } } });
}

/** Revokes the tokens of some callers, or with null restores them. */
async function revokeTokens(names: readonly string[], revokedAt: Date | null): Promise<void> {
  await cached.store.prisma.apiToken.updateMany({ where: { name: { in: [...names] } }, data: { revokedAt } });
  await noticeOtherWrites(uncached.store);
}

const callerNames = callers.map(({ name }) => name);

/** A history has every action once, in any order. */
const histories = fc.record({
  // Without all clusters, or as a teacher, a caller sees little of the world.
  regular: fc.constantFrom('VIEWER-0', 'OPERATOR-0', 'ADMIN-0', 'OPERATOR-2'),
  order: fc.shuffledSubarray(actions, { minLength: actions.length }),
  steps: fc.array(
    fc.record({
      writer: fc.constantFrom(...writers),
      isConcurrent: fc.boolean(),
      visitor: fc.constantFrom(...callerNames),
    }),
    { minLength: actions.length, maxLength: actions.length },
  ),
});

test('a cached response equals an uncached one after any history of writes, time and callers', async () => {
  const samples = await fc.sample(fc.noBias(histories), { numRuns: requestGroups.length });
  for (const [index, { regular, order, steps }] of samples.entries()) {
    const requests = requestGroups[index] ?? [];
    const ask = () => Promise.all(requests.map((request) => send(cached, request, regular)));
    // A request that always failed would never be cached.
    for (const { body } of await ask()) expect(body).not.toContain('"errors"');
    for (const [position, rest] of steps.entries()) {
      const step = { ...rest, action: order[position] ?? '' };
      await waitForOwnWrites(cached.store);
      const asking = ask();
      if (!step.isConcurrent) await asking;
      await Promise.all([asking, act(step, [regular, 'TEACHER-0'])]);
      for (const request of requests)
        for (const caller of [regular, step.visitor]) {
          const [actual, expected] = await Promise.all(
            [cached, uncached].map((hub) => send(hub, request, caller)),
          );
          expect(actual, JSON.stringify({ step, caller, request })).toEqual(expected);
        }
      if (step.action === 'token') await revokeTokens([regular], null);
    }
  }
  expect(await registry.metrics()).toMatch(/response_cache_lookups_total\{outcome="hit"\} [1-9]/);
});
