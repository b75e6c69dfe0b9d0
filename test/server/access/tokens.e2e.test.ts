import { createClient } from 'graphql-sse';
import { afterEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { Role } from '../../../src/access/caller.ts';
import { createTokenService, type IssuedToken } from '../../../src/access/token-service.ts';
import { systemClock, type Clock } from '../../../src/lib/clock.ts';
import type { Store } from '../../../src/store/store.ts';
import { startHub, type StartedHub, type StartOptions } from '../start-hub.ts';
import { apiToken } from './callers.ts';
import { addAccessFixtures } from './fixtures.ts';
import { createStubServices } from './stub-services.ts';

const hubs: StartedHub[] = [];
afterEach(async () => {
  for (const hub of hubs.splice(0)) await hub.close();
});

async function start(options: StartOptions = {}): Promise<StartedHub> {
  const createServices = (store: Store) => ({ tokens: createTokenService({ store, clock: systemClock }) });
  const hub = await startHub({ settings: { apiToken }, createServices, ...options });
  hubs.push(hub);
  await addAccessFixtures(hub.store, 'cluster1');
  return hub;
}

const hour = 3_600_000;

function issueToken({ store }: StartedHub, role: Role = 'VIEWER', lifetimeMs = hour): Promise<IssuedToken> {
  const tokens = createTokenService({ store, clock: systemClock });
  return tokens.create({ name: 'test', role, expiresAt: new Date(Date.now() + lifetimeMs) });
}

const bearer = (token: string) => ({ authorization: `Bearer ${token}` });

describe('the GraphQL token API', () => {
  it('lets an administrator create, list, rotate and revoke a token', async () => {
    const hub = await start();
    const admin = bearer(apiToken);
    const expiresAt = new Date(Date.now() + hour).toISOString();
    const created = await hub.query(
      'mutation ($input: CreateTokenInput!) { createToken(input: $input) { token apiToken { id databaseId state } userErrors { code } } }',
      { input: { name: 'ci', role: 'VIEWER', clusterIds: ['cluster1'], expiresAt } },
      admin,
    );
    const { createToken } = z
      .object({ createToken: z.object({ token: z.string(), apiToken: z.object({ id: z.string() }) }) })
      .parse(created.data);
    const list = '{ apiTokens { totalCount nodes { name role clusterIds state lastUsedAt } } }';
    expect((await hub.query(list, {}, admin)).data).toEqual({
      apiTokens: {
        totalCount: 1,
        nodes: [{ name: 'ci', role: 'VIEWER', clusterIds: ['cluster1'], state: 'ACTIVE', lastUsedAt: null }],
      },
    });
    expect(
      (await hub.query('{ stats { totalTemplates } }', {}, bearer(createToken.token))).errors,
    ).toBeUndefined();
    const rotated = await hub.query(
      'mutation ($id: ID!) { rotateToken(input: { id: $id }) { token } }',
      { id: createToken.apiToken.id },
      admin,
    );
    const { rotateToken } = z.object({ rotateToken: z.object({ token: z.string() }) }).parse(rotated.data);
    const readStatus = async (token: string) =>
      (await fetch(`${hub.url}/api/templates/stats`, { headers: bearer(token) })).status;
    expect([await readStatus(createToken.token), await readStatus(rotateToken.token)]).toEqual([401, 200]);
    await hub.query(
      'mutation ($id: ID!) { revokeToken(input: { id: $id }) { apiToken { state } } }',
      { id: '1' },
      admin,
    );
    expect(await readStatus(rotateToken.token)).toBe(401);
  });
});

it('the server records the last use of a token at most once a minute', async () => {
  let now = Date.now();
  const clock: Clock = { now: () => now, sleep: systemClock.sleep };
  const hub = await start({ clock });
  const { row, text } = await issueToken(hub);
  const useAt = async (moment: number) => {
    now = moment;
    await fetch(`${hub.url}/livez`);
    await fetch(`${hub.url}/api/templates/stats`, { headers: bearer(text) });
    const token = () => hub.store.prisma.apiToken.findUniqueOrThrow({ where: { id: row.id } });
    await expect.poll(async () => (await token()).lastUsedAt).not.toBeNull();
    return async () => (await token()).lastUsedAt?.getTime();
  };
  const first = now;
  expect(await (await useAt(first))()).toBe(first);
  expect(await (await useAt(first + 59_999))()).toBe(first);
  await expect.poll(await useAt(first + 60_000)).toBe(first + 60_000);
});

describe('a token-authenticated subscription', () => {
  it.each([
    ['is revoked', (hub: StartedHub, id: number) => tokensOf(hub).revoke(id)],
    ['is rotated', (hub: StartedHub, id: number) => tokensOf(hub).rotate(id)],
    [
      'expires',
      ({ store }: StartedHub, id: number) =>
        store.prisma.apiToken.update({ where: { id }, data: { expiresAt: new Date() } }),
    ],
    [
      'is limited to another cluster',
      ({ store }: StartedHub, id: number) =>
        store.prisma.apiToken.update({ where: { id }, data: { clusters: '["cluster2"]' } }),
    ],
  ])('is disconnected within 5 seconds after the token %s', async (_name, change) => {
    const hub = await start();
    const { row, text } = await issueToken(hub);
    const others = await issueToken(hub);
    const watched = watch(hub, text);
    const other = watch(hub, others.text);
    await Promise.all([watched.started, other.started]);
    const before = Date.now();
    await change(hub, row.id);
    expect(await watched.ended).toContain('NetworkError');
    expect(Date.now() - before).toBeLessThan(5000);
    await systemClock.sleep(1500);
    expect(other.hasEnded()).toBe(false);
    other.stop();
  });
});

function tokensOf({ store }: StartedHub) {
  return createTokenService({ store, clock: systemClock });
}

/** Subscribes to template changes. */
function watch(hub: StartedHub, token: string) {
  const client = createClient({
    url: `${hub.url}/graphql`,
    headers: bearer(token),
    retryAttempts: 0,
  });
  const started = Promise.withResolvers<void>();
  let how: string | undefined;
  const ended = new Promise<string>((resolve) => {
    const end = (reason: string) => {
      how = reason;
      resolve(reason);
    };
    client.subscribe(
      { query: 'subscription { templateChanged(after: 0) { kind } }' },
      {
        next: () => started.resolve(),
        error: (error) => end(String(error)),
        complete: () => end('complete'),
      },
    );
  });
  return { started: started.promise, ended, hasEnded: () => how !== undefined, stop: () => client.dispose() };
}

describe('a server without authentication', () => {
  const get = async (hub: StartedHub, headers: Record<string, string> = {}) =>
    (await fetch(`${hub.url}/api/templates/stats`, { headers })).status;

  it.each([
    [{}, 200],
    [{ origin: 'http://localhost:5173' }, 200],
    [{ origin: 'http://127.0.0.1:9' }, 200],
    [{ origin: 'http://[::1]:9' }, 200],
    [{ origin: 'https://example.org' }, 403],
    [{ origin: 'http://10.0.0.9:8080' }, 403],
    [{ origin: 'null' }, 403],
  ])('responds to a request that has the headers %j with HTTP %i', async (headers, status) => {
    expect(await get(await start({ settings: {} }), headers)).toBe(status);
  });

  it.each(['0.0.0.0', '::', '192.0.2.1'])(
    'refuses to listen on the non-loopback address %s',
    async (host) => {
      await expect(startHub({ empty: true, settings: { host } })).rejects.toMatchObject({
        code: 'AUTH_NOT_CONFIGURED',
      });
    },
  );

  it('accepts same-origin requests', async () => {
    const hub = await start({ settings: {} });
    expect(await get(hub, { origin: hub.url })).toBe(200);
  });

  it('requires authentication once a token exists, even after that token is revoked', async () => {
    const hub = await start({ settings: {} });
    const watched = watch(hub, 'none');
    await watched.started;
    expect(await get(hub)).toBe(200);
    const { row, text } = await issueToken(hub);
    expect([await get(hub), await get(hub, bearer(text))]).toEqual([401, 200]);
    expect(await watched.ended).toContain('NetworkError');
    await tokensOf(hub).revoke(row.id);
    expect([await get(hub), await get(hub, bearer(text))]).toEqual([401, 401]);
  });
});

it('the server sends a Basic challenge to browsers and a Bearer challenge to other clients', async () => {
  const hub = await start();
  const challenge = async (accept: string) =>
    (await fetch(`${hub.url}/graphiql`, { headers: { accept } })).headers.get('www-authenticate');
  expect(await challenge('text/html,*/*;q=0.8')).toBe('Basic realm="Template Hub"');
  expect(await challenge('application/json')).toBe('Bearer realm="Template Hub"');
});

it.each(['cancel', 'retry'])('an operator cannot %s a run that removes replicas', async (action) => {
  const hub = await start({ createServices: createStubServices });
  const data = { clusterId: 'cluster1', trigger: 'TIMER', kind: 'REMOVAL', status: 'FINISHED' } as const;
  const { id } = await hub.store.prisma.replicationRun.create({ data });
  const document = `mutation { ${action}ReplicationRun(input: { id: ${id} }) { userErrors { code } } }`;
  const { errors, data: response } = await hub.query(
    document,
    {},
    bearer((await issueToken(hub, 'OPERATOR')).text),
  );
  expect(errors?.[0]?.extensions).toMatchObject({ code: 'FORBIDDEN' });
  expect(response).toBeNull();
});
