import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { z } from 'zod';
import { createSchema } from '../../../src/graphql/schema/index.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { createHttpApp } from '../../../src/server/app.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { startIssuer, type TestIssuer } from '../../support/issuer.ts';
import { createOidcConfig } from '../auth/oidc-config.ts';
import { startHub, type StartedHub } from '../start-hub.ts';
import { apiToken, createCallers, type TestCaller } from './callers.ts';
import { mutations, queries, routes, subscriptions } from './documents.ts';
import { addAccessFixtures, type AccessFixtures } from './fixtures.ts';
import { readPermissionTable, type PermissionRow } from './permission-table.ts';
import { stubErrorCode, createStubServices } from './stub-services.ts';

const table = readPermissionTable();
const schema = createSchema();
let issuer: TestIssuer;
let hub: StartedHub;
let callers: TestCaller[];
let things: { cluster1: AccessFixtures; cluster2: AccessFixtures };
beforeAll(async () => {
  issuer = await startIssuer();
  // Of each mutation this asks more in a minute than people do.
  const perMinute = { requests: 0, mutations: 0 };
  const settings = { apiToken, perMinute, signOn: createOidcConfig(issuer) };
  hub = await startHub({ settings, services: createStubServices() });
  things = {
    cluster1: await addAccessFixtures(hub.store, 'cluster1'),
    cluster2: await addAccessFixtures(hub.store, 'cluster2'),
  };
  const url = 'https://example.org/cluster1';
  await hub.store.prisma.webhook.create({ data: { url, secret: 'of the receiver', clusterId: 'cluster1' } });
  const event = { at: new Date(), who: 'an admin of before', what: 'replicate' };
  await hub.store.prisma.auditEvent.create({ data: event });
  callers = await createCallers(hub.store, issuer);
});
afterAll(async () => {
  await hub.close();
  await issuer.close();
});

async function send(caller: TestCaller, place: string, init: RequestInit = {}) {
  const [path, method = 'GET'] = place.split(' ').toReversed();
  const headers = {
    ...(caller.token !== undefined && { authorization: `Bearer ${caller.token}` }),
    ...(init.body !== undefined && { 'content-type': 'application/json' }),
    ...(method !== 'GET' && { origin: hub.url }),
  };
  const response = await fetch(`${hub.url}${path}`, { method, ...init, redirect: 'manual', headers });
  return { status: response.status, text: await response.text() };
}

const answer = z.object({
  data: z.record(z.string(), z.unknown()).nullish(),
  errors: z.array(z.object({ extensions: z.object({ code: z.string() }) })).optional(),
});

/** What a document is answered: its data as a text, and the code of the first error. */
async function ask(caller: TestCaller, query: string, variables: object = {}) {
  const { status, text } = await send(caller, '/graphql', {
    method: 'POST',
    body: JSON.stringify({ query, variables }),
  });
  if (status === 401) return { data: '', code: 'UNAUTHENTICATED' };
  const { data, errors } = answer.parse(JSON.parse(text));
  return { data: JSON.stringify(data), code: errors?.[0]?.extensions.code };
}

/** What the table promises a caller: refused, all, or what is theirs. */
function promise(caller: TestCaller, row: PermissionRow): 'unknown' | 'no' | 'all' | 'theirs' {
  if (row.ADMIN === 'anyone') return 'all';
  if (!caller.role) return 'unknown';
  if (row[caller.role] === 'no') return 'no';
  return caller.clusters ? row.limited : 'all';
}

function listRows(kind: string): PermissionRow[] {
  return table.filter(({ what }) => (kind === '/' ? what.startsWith('/') : what.startsWith(`${kind}.`)));
}

function fieldOf({ what }: PermissionRow): string {
  return what.slice(what.indexOf('.') + 1);
}

describe('the table of docs/security.md has', () => {
  test.each([
    ['Query', queries],
    ['Mutation', mutations],
    ['Subscription', subscriptions],
  ])('each field of %s, and no other', (type, documents) => {
    const described = schema.getType(type);
    const names = described && 'getFields' in described ? Object.keys(described.getFields()) : [];
    expect(listRows(type).map(fieldOf).toSorted()).toEqual(names.toSorted());
    expect(Object.keys(documents).toSorted()).toEqual(names.toSorted());
  });

  test('each route, and no other', async () => {
    const settings = { host: '127.0.0.1', port: 0, signOn: createOidcConfig(issuer) };
    const logger = createLogger({ level: 'fatal', format: 'json' });
    const closing = new AbortController();
    const options = { settings, store: hub.store, services: {}, logger, clock: systemClock };
    const { app } = createHttpApp(options, closing.signal);
    const paths = new Set<string>();
    app.addHook('onRoute', ({ url }) => void paths.add(url));
    await app.ready();
    await app.close();
    const rows = listRows('/').map(({ what }) => what);
    expect(rows.toSorted()).toEqual([...paths].toSorted());
    expect(Object.keys(routes).toSorted()).toEqual([...paths].toSorted());
  });
});

/** Asks three times, so that an answer that is kept is given to the third, and then to whoever asks next. */
async function askAgain<Answer>(work: () => Promise<Answer>): Promise<Answer[]> {
  return [await work(), await work(), await work()];
}

test.each(listRows('Query'))('$what', async (row) => {
  const write = queries[fieldOf(row)];
  for (const caller of callers) {
    const promised = promise(caller, row);
    for (const about of [things.cluster1, things.cluster2]) {
      const given = await askAgain(() => ask(caller, write?.(about) ?? ''));
      expect(new Set(given.map((one) => JSON.stringify(one))).size, caller.name).toBe(1);
      const [{ data, code } = { data: '', code: '' }] = given;
      if (promised === 'unknown') expect(code, caller.name).toBe('UNAUTHENTICATED');
      else if (promised === 'no') expect([code, data], caller.name).toEqual(['FORBIDDEN', 'null']);
      else if (promised === 'all') expect(data, caller.name).toMatch(/cluster[12]|an admin/);
      else expect(data, caller.name).not.toMatch(/cluster1|10\.220\.15/);
      if (promised === 'theirs' && about === things.cluster2) expect(data).toMatch(/cluster2/);
    }
  }
});

const payload = z.object({ payload: z.object({ userErrors: z.array(z.object({ code: z.string() })) }) });

test.each(listRows('Mutation'))('$what', async (row) => {
  const field = fieldOf(row);
  const type = `${field.charAt(0).toUpperCase()}${field.slice(1)}Input`;
  const document = `mutation ($input: ${type}!) { payload: ${field}(input: $input) { userErrors { code } } }`;
  for (const caller of callers) {
    const promised = promise(caller, row);
    for (const about of [things.cluster1, things.cluster2]) {
      const { data, code } = await ask(caller, document, { input: mutations[field]?.(about) });
      if (promised === 'unknown') expect(code, caller.name).toBe('UNAUTHENTICATED');
      else if (promised === 'no') expect([code, data], caller.name).toEqual(['FORBIDDEN', 'null']);
      else {
        const [error] = payload.parse(JSON.parse(data)).payload.userErrors;
        const isTheirs = promised === 'all' || about === things.cluster2;
        if (isTheirs) expect(error?.code, caller.name).toBe(stubErrorCode);
        else expect(error?.code, caller.name).toMatch(/^(CLUSTER|CLASS|RUN)_NOT_FOUND$/);
      }
    }
  }
});

test.each(listRows('Subscription'))('$what', async (row) => {
  for (const caller of callers) {
    const promised = promise(caller, row);
    for (const about of [things.cluster1, things.cluster2]) {
      const query = subscriptions[fieldOf(row)]?.(about);
      const { status, text } = await firstEvents(caller, query ?? '');
      if (promised === 'unknown') expect(status, caller.name).toBe(401);
      else if (promised === 'all') expect(text, caller.name).toMatch(about.clusterId);
      else expect(text, caller.name).not.toMatch(/cluster1/);
      if (promised === 'theirs' && about === things.cluster2) expect(text).toMatch(/cluster2/);
    }
  }
});

/** What a stream tells in its first moments. */
async function firstEvents(caller: TestCaller, query: string) {
  const end = new AbortController();
  const response = await fetch(`${hub.url}/graphql`, {
    method: 'POST',
    body: JSON.stringify({ query }),
    headers: {
      accept: 'text/event-stream',
      'content-type': 'application/json',
      ...(caller.token !== undefined && { authorization: `Bearer ${caller.token}` }),
    },
    signal: end.signal,
  });
  let text = '';
  if (response.status !== 200) return { status: response.status, text: await response.text() };
  const stop = setTimeout(() => end.abort(), 150);
  try {
    for await (const piece of response.body ?? []) text += Buffer.from(piece).toString();
  } catch (error) {
    if (!end.signal.aborted) throw error;
  } finally {
    clearTimeout(stop);
  }
  return { status: response.status, text };
}

test.each(listRows('/'))('$what', async (row) => {
  for (const caller of callers) {
    const promised = promise(caller, row);
    const path = routes[row.what]?.(things.cluster2) ?? '';
    const [first, , third] = await askAgain(() => send(caller, path));
    expect(third?.status).toBe(first?.status);
    for (const { status, text } of [first, third].filter((one) => one !== undefined)) {
      if (promised === 'unknown') expect(status, caller.name).toBe(401);
      else if (promised === 'no') expect(status, caller.name).toBe(403);
      // Who comes back from the issuer without having gone there.
      else if (row.what === '/auth/callback') expect(status, caller.name).toBe(400);
      else expect([200, 302, 303], caller.name).toContain(status);
      if (promised === 'theirs') expect(text, caller.name).not.toMatch(/cluster1|10\.220\.15/);
    }
  }
});
