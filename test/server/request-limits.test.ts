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

describe('what callers may ask for in a minute', () => {
  it('is counted for each, and begins anew a minute later, or when the clock was set back', () => {
    const clock = { time: 1_000_000, now: () => clock.time };
    const allowance = createRateLimiter(2, clock);
    const takeThree = () => [1, 1, 1].map((count) => allowance.take('a', count));
    expect(takeThree()).toEqual([undefined, undefined, 60]);
    clock.time += 40_500;
    expect(allowance.take('a', 1)).toBe(20);
    expect(allowance.take('b', 9)).toBeUndefined();
    expect(allowance.take('b', 1)).toBe(20);
    clock.time += 19_500;
    expect(takeThree()).toEqual([undefined, undefined, 60]);
    clock.time -= 3_600_000;
    expect(allowance.take('a', 1)).toBeUndefined();
  });

  it('has no end where it is 0', () => {
    const allowance = createRateLimiter(0, systemClock);
    expect(allowance.take('a', 1_000_000)).toBeUndefined();
    expect(allowance.take('a', 1)).toBeUndefined();
  });
});

describe('a server whose callers ask too much', () => {
  let hub: StartedHub;
  afterEach(() => hub.close());

  const start = async (perMinute: { requests: number; mutations: number }) => {
    const createServices = (store: Store) => ({
      webhooks: createWebhookService({ store, clock: systemClock, send: sendToLoopback }),
    });
    hub = await startHub({ settings: { apiToken, perMinute }, createServices });
    const tokens = createTokenService({ store: hub.store, clock: systemClock });
    const expiresAt = new Date(Date.now() + 3_600_000);
    const make = (name: string) => tokens.create({ name, role: 'ADMIN', expiresAt });
    return [await make('busy'), await make('quiet')].map(({ text }) => text);
  };
  const ask = (path: string, token?: string) => fetch(`${hub.url}${path}`, { headers: bearer(token) });
  const bearer = (token: string | undefined): Record<string, string> =>
    token === undefined ? {} : { authorization: `Bearer ${token}` };

  it('refuses them with 429 and when to come again, known answers too, and nobody else', async () => {
    const [busy, quiet] = await start({ requests: 5, mutations: 0 });
    const statuses: number[] = [];
    for (let count = 0; count < 7; count += 1)
      statuses.push((await ask('/api/templates?limit=3', busy)).status);
    expect(statuses).toEqual([200, 200, 200, 200, 200, 429, 429]);
    const refused = await ask('/api/templates/by-name/another', busy);
    expect(refused.headers.get('retry-after')).toMatch(/^([1-9]|[1-5]\d|60)$/);
    expect(await refused.json()).toEqual({
      error: expect.stringMatching(/more than one caller may ask for in a minute: ask again in \d+ s$/),
    });
    expect((await ask('/api/templates?limit=3', quiet)).status).toBe(200);
    expect((await ask('/livez')).status).toBe(200);
    const metrics = await (await ask('/metrics', quiet)).text();
    expect(metrics).toContain('route="/api/templates",status="429"} 2');
    await expect
      .poll(() => hub.store.prisma.auditEvent.findMany(), { timeout: 5000 })
      .toMatchObject([{ who: 'busy', what: 'requests', code: 'TOO_MANY_REQUESTS', count: 3 }]);
  });

  it('refuses those without a token by their address, and lets in who has one', async () => {
    const [busy] = await start({ requests: 2, mutations: 0 });
    const statuses: number[] = [];
    for (const token of [undefined, 'thub_9_wrong', undefined])
      statuses.push((await ask('/api/templates', token)).status);
    expect(statuses).toEqual([401, 401, 429]);
    expect((await ask('/api/templates', busy)).status).toBe(200);
  });

  const remove = 'deleteWebhook(input: { id: 99 }) { userErrors { code } }';

  it('serves probes after anonymous requests have reached the limit', async () => {
    await start({ requests: 1, mutations: 0 });
    const statuses: number[] = [];
    for (const path of ['/readyz', '/metrics', '/metrics', '/readyz', '/livez'])
      statuses.push((await ask(path)).status);
    expect(statuses).toEqual([200, 401, 429, 200, 200]);
  });

  it('counts token logins as mutations', async () => {
    const [busy, quiet] = await start({ requests: 0, mutations: 2 });
    await hub.query(`mutation { ${remove} }`, {}, bearer(busy));
    const responses: Response[] = [];
    for (const token of [busy, busy, quiet])
      responses.push(await fetch(`${hub.url}/auth/session`, { method: 'POST', headers: bearer(token) }));
    expect(responses.map(({ status }) => status)).toEqual([200, 429, 200]);
    expect(responses.map(({ headers }) => headers.has('set-cookie'))).toEqual([true, false, true]);
    expect(await hub.store.prisma.auditEvent.count({ where: { what: 'login' } })).toBe(2);
  });

  it.each(['application/json', 'application/graphql-response+json'])(
    'counts each field of a mutation, and answers queries all the same (%s)',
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
      const refused = await send(`mutation { ${remove} }`, busy);
      expect(refused).toMatchObject({ status: 429, wait: expect.stringMatching(/^\d+$/) });
      expect(JSON.parse(refused.text)).toEqual({
        errors: [
          {
            message: expect.stringContaining('more mutations than one caller may ask for in a minute'),
            extensions: { code: 'TOO_MANY_REQUESTS' },
          },
        ],
      });
      expect(await send('{ stats { totalTemplates } }', busy)).toMatchObject({ status: 200 });
      expect(await send(`mutation { ${remove} }`, quiet)).toMatchObject({ status: 200 });
    },
  );

  it('tells it to its own command line', async () => {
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
      message: expect.stringMatching(/answers no more for now: .*ask again in \d+ s$/),
    });
  });
});
