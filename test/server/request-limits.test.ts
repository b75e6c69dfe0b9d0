import { afterEach, describe, expect, it } from 'vitest';
import { createTokenService } from '../../src/access/token-service.ts';
import { graphql } from '../../src/cli/api/graphql.ts';
import { connectRemoteApi } from '../../src/cli/api/remote.ts';
import { Secret } from '../../src/config/secret.ts';
import { systemClock } from '../../src/lib/clock.ts';
import { createRateLimiter } from '../../src/server/limits.ts';
import type { Store } from '../../src/store/store.ts';
import { createWebhookService } from '../../src/webhooks/service.ts';
import { sendToLoopback } from '../webhooks/support/send-to-loopback.ts';
import { apiToken } from './access/callers.ts';
import { startHub, type StartedHub } from './start-hub.ts';

describe('createRateLimiter', () => {
  it('limits the number of requests per minute for each caller', () => {
    const clock = { time: 1_000_000, now: () => clock.time };
    const limiter = createRateLimiter(2, clock);
    const takeThree = () => [1, 1, 1].map((count) => limiter.take('a', count));
    expect(takeThree()).toEqual([undefined, undefined, 60]);
    clock.time += 40_500;
    expect(limiter.take('a', 1)).toBe(20);
    expect(limiter.take('b', 9)).toBeUndefined();
    expect(limiter.take('b', 1)).toBe(20);
    clock.time += 19_500;
    expect(takeThree()).toEqual([undefined, undefined, 60]);
    clock.time -= 3_600_000;
    expect(limiter.take('a', 1)).toBeUndefined();
  });

  it('treats a limit of 0 as unlimited', () => {
    const limiter = createRateLimiter(0, systemClock);
    expect(limiter.take('a', 1_000_000)).toBeUndefined();
    expect(limiter.take('a', 1)).toBeUndefined();
  });
});

describe('a server with rate limits', () => {
  let hub: StartedHub;
  afterEach(() => hub.close());

  const start = async (perMinute: { requests: number; mutations: number }) => {
    const createServices = (store: Store) => ({
      webhooks: createWebhookService({ store, clock: systemClock, send: sendToLoopback }),
    });
    hub = await startHub({ settings: { apiToken, perMinute }, createServices });
    const tokens = createTokenService({ store: hub.store, clock: systemClock });
    const expiresAt = new Date(Date.now() + 3_600_000);
    const createToken = (name: string) => tokens.create({ name, role: 'ADMIN', expiresAt });
    return [await createToken('busy'), await createToken('quiet')].map(({ text }) => text);
  };
  const get = (path: string, token?: string) => fetch(`${hub.url}${path}`, { headers: bearer(token) });
  const bearer = (token: string | undefined): Record<string, string> =>
    token === undefined ? {} : { authorization: `Bearer ${token}` };

  it('returns HTTP 429 only to the caller who exceeded the limit', async () => {
    const [busy, quiet] = await start({ requests: 5, mutations: 0 });
    const statuses: number[] = [];
    for (let count = 0; count < 7; count += 1)
      statuses.push((await get('/api/templates?limit=3', busy)).status);
    expect(statuses).toEqual([200, 200, 200, 200, 200, 429, 429]);
    const rejected = await get('/api/templates/by-name/another', busy);
    expect(rejected.headers.get('retry-after')).toMatch(/^([1-9]|[1-5]\d|60)$/);
    expect(await rejected.json()).toEqual({
      error: expect.stringMatching(/Rate limit exceeded\. Retry in \d+ s/),
    });
    expect((await get('/api/templates?limit=3', quiet)).status).toBe(200);
    expect((await get('/livez')).status).toBe(200);
    const metrics = await (await get('/metrics', quiet)).text();
    expect(metrics).toContain('route="/api/templates",status="429"} 2');
    await expect
      .poll(() => hub.store.prisma.auditEvent.findMany())
      .toMatchObject([{ actor: 'busy', action: 'requests', code: 'TOO_MANY_REQUESTS', count: 3 }]);
  });

  it('limits unauthenticated callers by IP address without affecting callers that have a valid token', async () => {
    const [busy] = await start({ requests: 2, mutations: 0 });
    const statuses: number[] = [];
    for (const token of [undefined, 'thub_9_wrong', undefined])
      statuses.push((await get('/api/templates', token)).status);
    expect(statuses).toEqual([401, 401, 429]);
    expect((await get('/api/templates', busy)).status).toBe(200);
  });

  const remove = 'deleteWebhook(input: { id: 99 }) { userErrors { code } }';

  it('serves health probes after anonymous requests have reached the limit', async () => {
    await start({ requests: 1, mutations: 0 });
    const statuses: number[] = [];
    for (const path of ['/readyz', '/metrics', '/metrics', '/readyz', '/livez'])
      statuses.push((await get(path)).status);
    expect(statuses).toEqual([200, 401, 429, 200, 200]);
  });

  it('counts a token sign-in toward the mutation rate limit', async () => {
    const [busy, quiet] = await start({ requests: 0, mutations: 2 });
    await hub.query(`mutation { ${remove} }`, {}, bearer(busy));
    const responses: Response[] = [];
    for (const token of [busy, busy, quiet])
      responses.push(await fetch(`${hub.url}/auth/session`, { method: 'POST', headers: bearer(token) }));
    expect(responses.map(({ status }) => status)).toEqual([200, 429, 200]);
    expect(responses.map(({ headers }) => headers.has('set-cookie'))).toEqual([true, false, true]);
    expect(await hub.store.prisma.auditEvent.count({ where: { action: 'login' } })).toBe(2);
  });

  it.each(['application/json', 'application/graphql-response+json'])(
    'counts each mutation in a request toward the mutation limit (Accept: %s)',
    async (accept) => {
      const [busy, quiet] = await start({ requests: 0, mutations: 4 });
      const send = async (query: string, token: string | undefined) => {
        const headers = { 'content-type': 'application/json', accept, ...bearer(token) };
        const body = JSON.stringify({ query });
        const response = await fetch(`${hub.url}/graphql`, { method: 'POST', headers, body });
        return {
          status: response.status,
          wait: response.headers.get('retry-after'),
          text: await response.text(),
        };
      };
      expect(await send(`mutation { ${remove} }`, busy)).toMatchObject({ status: 200, wait: null });
      const several = `mutation { a: ${remove} ...more } fragment more on Mutation { b: ${remove} c: ${remove} }`;
      expect(await send(several, busy)).toMatchObject({ status: 200, wait: null });
      const rejected = await send(`mutation { ${remove} }`, busy);
      expect(rejected).toMatchObject({ status: 429, wait: expect.stringMatching(/^\d+$/) });
      expect(JSON.parse(rejected.text)).toEqual({
        errors: [
          {
            message: expect.stringContaining('Mutation rate limit exceeded'),
            extensions: { code: 'TOO_MANY_REQUESTS' },
          },
        ],
      });
      expect(await send('{ stats { totalTemplates } }', busy)).toMatchObject({ status: 200 });
      expect(await send(`mutation { ${remove} }`, quiet)).toMatchObject({ status: 200 });
    },
  );

  it('reports the rate limit and the retry delay to the CLI client', async () => {
    const [busy] = await start({ requests: 1, mutations: 0 });
    const api = connectRemoteApi({
      url: hub.url,
      apiToken: new Secret(busy ?? ''),
      signal: new AbortController().signal,
    });
    const read = () => api.request(graphql('{ stats { totalTemplates } }'), {});
    expect((await read()).stats.totalTemplates).toBeGreaterThan(0);
    await expect(read()).rejects.toMatchObject({
      code: 'TOO_MANY_REQUESTS',
      message: expect.stringMatching(/Rate limited by .*Retry in \d+ s/),
    });
  });
});
