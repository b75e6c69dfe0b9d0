import { describe, expect, it, onTestFinished } from 'vitest';
import { createTokenCommand } from '../../../src/access/caller.ts';
import { createTokenService } from '../../../src/access/token-service.ts';
import { graphql } from '../../../src/cli/api/graphql.ts';
import { connectRemoteApi } from '../../../src/cli/api/remote.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import type { LocalUser } from '../../../src/server/auth/local-user.ts';
import { startHub, type StartOptions } from '../start-hub.ts';

const viewerQuery = '{ viewer { role isAnonymous } }';
const openPaths = [
  '/api/templates',
  '/api/templates/by-name/none',
  '/api/templates/nodes?vmid=111',
  '/api/templates/stats',
  '/livez',
  '/readyz',
  '/health',
  '/health/live',
  '/health/ready',
  '/metrics',
];

async function startFor(user: LocalUser, options: StartOptions = {}) {
  const counts = { lookups: 0 };
  const hub = await startHub({
    ...options,
    createServices: (store) => ({ tokens: createTokenService({ store, clock: systemClock }) }),
    identifyLocalUser: async () => {
      counts.lookups += 1;
      return user;
    },
  });
  onTestFinished(() => hub.close());
  return { hub, counts };
}

describe('while authentication is off', () => {
  it('another user is refused, and told how to create a token', async () => {
    const { hub } = await startFor('UNTRUSTED', { empty: true });
    const post = (query: string, headers: Record<string, string> = {}) =>
      fetch(`${hub.url}/graphql`, {
        method: 'POST',
        headers: { 'content-type': 'application/json', ...headers },
        body: JSON.stringify({ query }),
      });
    const responses = await Promise.all([
      post(viewerQuery),
      post(viewerQuery, { authorization: 'Bearer made-up' }),
      post(viewerQuery, { cookie: 'made=up' }),
      post('mutation { createToken(input: { name: "x", role: ADMIN }) { token } }'),
      post('subscription { activity { cursor } }', { accept: 'text/event-stream' }),
      ...[
        '/graphiql',
        '/auth/session',
        '/openapi.json',
        '/api/families/a/channels/b',
        '/api/templates/resolve/a?node=b',
        '/graphql?/metrics',
      ].map((path) => fetch(hub.url + path)),
    ]);
    for (const response of responses)
      expect([response.status, await response.json()], response.url).toEqual([
        401,
        { error: expect.stringContaining(createTokenCommand) },
      ]);
    expect(await hub.store.prisma.apiToken.count()).toBe(0);
  });

  it('the CLI shows that advice', async () => {
    const { hub } = await startFor('UNTRUSTED', { empty: true });
    const api = connectRemoteApi({ url: hub.url, signal: new AbortController().signal });
    await expect(api.request(graphql('{ __typename }'), {})).rejects.toMatchObject({
      code: 'UNAUTHENTICATED',
      message: expect.stringContaining(createTokenCommand),
    });
  });

  it('the legacy routes, the probes and the metrics answer everyone, without a lookup', async () => {
    const { hub, counts } = await startFor('UNTRUSTED');
    for (const path of openPaths) expect((await fetch(hub.url + path)).status, path).toBe(200);
    expect(counts.lookups).toBe(0);
  });

  it('a caller is a viewer on a system that cannot tell its user', async () => {
    const { hub } = await startFor('UNKNOWABLE', { empty: true });
    expect((await hub.query(viewerQuery)).data).toEqual({ viewer: { role: 'VIEWER', isAnonymous: true } });
    const { errors } = await hub.query('mutation { revokeToken(input: { id: 1 }) { userErrors { code } } }');
    expect(errors).toMatchObject([
      { extensions: { code: 'FORBIDDEN' }, message: expect.stringContaining(createTokenCommand) },
    ]);
  });

  it.each<Record<string, string>>([{ via: 'proxy' }, { origin: 'https://example.org' }])(
    'the own user is refused with the same advice if the request has %j',
    async (headers) => {
      const { hub } = await startFor('TRUSTED', { empty: true });
      const response = await fetch(`${hub.url}/auth/session`, { headers });
      expect([response.status, await response.json()]).toEqual([
        403,
        { error: expect.stringContaining(createTokenCommand) },
      ]);
    },
  );
});

it('a caller with a token gets in as any user, without a lookup', async () => {
  const apiToken = 'a-token-that-is-long-enough-for-this-test';
  const { hub, counts } = await startFor('UNTRUSTED', { empty: true, settings: { apiToken } });
  const { data } = await hub.query(viewerQuery, {}, { authorization: `Bearer ${apiToken}` });
  expect(data).toEqual({ viewer: { role: 'ADMIN', isAnonymous: false } });
  expect((await fetch(`${hub.url}/api/templates`)).status).toBe(401);
  expect(counts.lookups).toBe(0);
});

it('the advice to create a token says that the legacy routes then need one too', async () => {
  const { hub } = await startFor('UNTRUSTED', { empty: true });
  const response = await fetch(`${hub.url}/graphql?query={__typename}`);
  expect(response.status).toBe(401);
  expect(await response.text()).toMatch(
    /token create.*every client needs one, including scripts that use the legacy/,
  );
});
