import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createTokenService } from '../../../src/access/token-service.ts';
import { Secret } from '../../../src/config/secret.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { createSilentLogger } from '../../../src/telemetry/logger.ts';
import { Browser } from '../../support/browser.ts';
import { startIssuer, type TestIssuer } from '../../support/issuer.ts';
import { apiToken } from '../access/callers.ts';
import { startHub, type StartedHub } from '../start-hub.ts';
import { createOidcConfig } from './oidc-config.ts';

let issuer: TestIssuer;
let hub: StartedHub;
beforeAll(async () => {
  const accounts = {
    ada: { preferred_username: 'ada.l', groups: ['staff', 'hub-admins'], clusters: '*' },
    ben: { groups: 'staff', clusters: ['cluster2'] },
    eve: { groups: ['hub-admins '], clusters: '*' },
  };
  issuer = await startIssuer({ accounts });
  hub = await startHub({ settings: { apiToken, oidc: createOidcConfig(issuer) } });
});
afterAll(async () => {
  await hub.close();
  await issuer.close();
});
afterEach(() => {
  issuer.user = 'ada';
});

async function signIn(user = 'ada', to = '/api/templates/stats') {
  issuer.user = user;
  const browser = new Browser();
  const end = await browser.open(`${hub.url}/auth/login?to=${encodeURIComponent(to)}`);
  return { browser, end };
}

const readSession = async (browser: Browser): Promise<unknown> => {
  const response = await browser.send(`${hub.url}/auth/session`);
  return response.status === 200 ? response.json() : response.status;
};

describe('browser sign-in', () => {
  it('redirects to the issuer and back to the requested page', async () => {
    const browser = new Browser();
    const page = `${hub.url}/graphiql?query=%7Bstats%7D`;
    const { url, status, way } = await browser.open(page);
    expect([url, status]).toEqual([page, 200]);
    const authorizationUrl = new URL(way.find((visited) => visited.startsWith(`${issuer.url}/auth?`)) ?? '');
    expect(Object.fromEntries(authorizationUrl.searchParams)).toMatchObject({
      response_type: 'code',
      code_challenge_method: 'S256',
      redirect_uri: `${hub.url}/auth/callback`,
    });
    expect(await readSession(browser)).toEqual({ name: 'ada.l (ada)', role: 'ADMIN', clusterIds: null });
  });

  it('sets an HttpOnly session cookie', async () => {
    const { browser } = await signIn();
    const line = browser.set.find((cookie) => cookie.startsWith('template-hub-session='));
    expect(line).toMatch(/; Max-Age=43200; Path=\/; HttpOnly; SameSite=Lax$/);
    expect([...browser.cookies.keys()]).not.toContain('template-hub-login');
  });

  it('restricts the session to the clusters that the user may access', async () => {
    const { browser, end } = await signIn('ben', '/api/templates');
    expect(end.text).toContain('10.220.12.6');
    expect(end.text).not.toContain('10.220.15.249');
    expect(await readSession(browser)).toEqual({ name: 'ben', role: 'VIEWER', clusterIds: ['cluster2'] });
    expect((await browser.send(`${hub.url}/metrics`)).status).toBe(403);
  });

  it('denies access to a user without a role', async () => {
    const { browser, end } = await signIn('eve');
    expect([end.status, end.text]).toEqual([403, expect.stringContaining('maps to a role')]);
    expect(await readSession(browser)).toBe(401);
    const rejected = () => hub.store.prisma.auditEvent.findFirst({ where: { actor: 'eve' } });
    await expect.poll(rejected).toMatchObject({ outcome: 'DENIED', action: 'GET /auth/callback' });
  });

  it('records the login in the audit log', async () => {
    await signIn();
    const login = await hub.store.prisma.auditEvent.findFirst({
      where: { action: 'login', actor: 'ada.l (ada)' },
    });
    expect(login).toMatchObject({ outcome: 'DONE', role: 'ADMIN', clientAddress: '127.0.0.1' });
  });

  it("revokes the session on logout and redirects to the issuer's logout endpoint", async () => {
    const { browser } = await signIn();
    const copy = new Browser();
    for (const [name, value] of browser.cookies) copy.cookies.set(name, value);
    const out = await browser.send(`${hub.url}/auth/logout`, {
      method: 'POST',
      headers: { origin: hub.url },
    });
    expect([out.status, out.headers.get('location')]).toEqual([
      303,
      expect.stringContaining(`${issuer.url}/session/end?client_id=hub`),
    ]);
    expect([await readSession(browser), await readSession(copy)]).toEqual([401, 401]);
  });
});

describe('OIDC login', () => {
  it.each([
    ['https://example.org/', '/'],
    ['//example.org/', '/'],
    ['/\\example.org/', '/'],
    ['/.//example.org/', '/'],
    ['\t//example.org/', '/'],
    ['javascript:alert(1)', '/'],
    ['/auth/login', '/'],
    [`/graphiql?query=${'x'.repeat(5000)}`, '/'],
    ['/api/templates?a=b', '/api/templates?a=b'],
  ])('sanitizes the return path %j and redirects to %s', async (to, path) => {
    issuer.user = 'ada';
    const { end } = await signIn('ada', to);
    const after = end.way[end.way.findIndex((visited) => visited.startsWith(`${hub.url}/auth/callback`)) + 1];
    expect(after).toBe(hub.url + path);
  });

  it('counts a login toward the mutation rate limit', async () => {
    const settings = { oidc: createOidcConfig(issuer), perMinute: { requests: 0, mutations: 1 } };
    const limited = await startHub({ settings, empty: true });
    onTestFinished(() => limited.close());
    const login = async () => (await new Browser().open(`${limited.url}/auth/login?to=/health/live`)).status;
    expect([await login(), await login()]).toEqual([200, 429]);
    expect(await limited.store.prisma.auditEvent.count({ where: { action: 'login' } })).toBe(1);
  });

  it('rejects the callback of a login that another browser started', async () => {
    const other = new Browser();
    const started = await other.send(`${hub.url}/auth/login`);
    const back = await other.open(started.headers.get('location') ?? '');
    const callback = back.way.find((visited) => visited.startsWith(`${hub.url}/auth/callback`)) ?? '';
    const victim = new Browser();
    expect((await victim.open(callback)).status).toBe(400);
    await victim.send(`${hub.url}/auth/login`);
    expect((await victim.open(callback)).status).toBe(400);
    expect(await readSession(victim)).toBe(401);
  });

  it.each([
    ['access_denied', 403, 'cancelled or refused'],
    ['server_error', 503, 'server_error'],
    ['invalid_scope', 403, 'invalid_scope'],
    ['<script>', 403, 'unknown error'],
  ])('explains the error %s of the issuer on a page with a way back', async (error, status, cause) => {
    const browser = new Browser();
    const started = await browser.send(`${hub.url}/auth/login?to=/runs`);
    const state = new URL(started.headers.get('location') ?? '').searchParams.get('state') ?? '';
    const query = new URLSearchParams({ error, state, iss: issuer.url });
    const page = await browser.open(`${hub.url}/auth/callback?${query}`);
    expect([page.status, page.text]).toEqual([status, expect.stringContaining(cause)]);
    expect(page.text).toContain('href="/auth/login?to=%2Fruns"');
  });

  it('names the settings of a client that the issuer rejects, on the page and in the log', async () => {
    const logger = createSilentLogger();
    const warn = vi.spyOn(logger, 'warn');
    const client = { id: 'hub', secret: new Secret('a wrong secret'), scope: 'openid' };
    const settings = { oidc: createOidcConfig(issuer, { client }) };
    const other = await startHub({ settings, logger, empty: true });
    onTestFinished(() => other.close());
    const page = await new Browser().open(`${other.url}/auth/login`);
    expect([page.status, page.text]).toEqual([502, expect.stringContaining('OIDC_CLIENT_SECRET')]);
    expect(JSON.stringify(warn.mock.calls)).toContain('invalid_client');
    expect(page.text + JSON.stringify(warn.mock.calls)).not.toContain('a wrong secret');
  });

  it('signs in at an issuer that accepts the secret only in the body', async () => {
    const accounts = { ada: { groups: ['staff'], clusters: '*' } };
    const strict = await startIssuer({ accounts, authMethod: 'client_secret_post' });
    onTestFinished(() => strict.close());
    const other = await startHub({ settings: { oidc: createOidcConfig(strict) }, empty: true });
    onTestFinished(() => other.close());
    expect((await new Browser().open(`${other.url}/auth/login?to=/health/live`)).status).toBe(200);
  });

  it('keeps errors as JSON for programs, also if they accept HTML', async () => {
    const { browser } = await signIn();
    const responses = [
      await browser.send(`${hub.url}/auth/callback`),
      await browser.send(`${hub.url}/nope`),
      await browser.send(`${hub.url}/api/nope`, { headers: { accept: 'text/html, */*' } }),
    ];
    for (const response of responses) expect(await response.json()).toHaveProperty('error');
  });
});

describe('a server behind a TLS-terminating proxy', () => {
  it('sets the Secure attribute on cookies', async () => {
    const settings = { apiToken, oidc: createOidcConfig(issuer), trustProxy: ['127.0.0.1'] };
    const other = await startHub({ settings, empty: true });
    const proxied = { 'x-forwarded-proto': 'https', 'x-forwarded-host': 'hub.example.org' };
    const browser = new Browser();
    const authorization = `Bearer ${apiToken}`;
    const headers = { ...proxied, authorization };
    await browser.send(`${other.url}/auth/session`, { method: 'POST', headers });
    expect(browser.set).toEqual([
      expect.stringMatching(/^__Host-template-hub-session=.*; Path=\/; HttpOnly; Secure; SameSite=Lax$/),
    ]);
    const readStatus = async (origin: string) => {
      const method = 'POST';
      const sent = { ...proxied, origin, 'content-type': 'application/json' };
      const body = '{"query":"{ __typename }"}';
      return (await browser.send(`${other.url}/graphql`, { method, headers: sent, body })).status;
    };
    expect(await readStatus('https://hub.example.org')).toBe(200);
    expect(await readStatus('http://hub.example.org')).toBe(403);
    const login = await browser.send(`${other.url}/auth/login`, { headers: proxied });
    const authorizationUrl = new URL(login.headers.get('location') ?? '');
    expect(authorizationUrl.searchParams.get('redirect_uri')).toBe('https://hub.example.org/auth/callback');
    await other.close();
  });
});

describe('a session', () => {
  it('survives a server restart and expires after 12 hours', async () => {
    let now = Date.now();
    const clock = { now: () => now, sleep: systemClock.sleep };
    const folder = mkdtempSync(join(tmpdir(), 'template-hub-'));
    const databaseUrl = `file:${join(folder, 'hub.db')}`;
    const settings = { apiToken, oidc: createOidcConfig(issuer) };
    const start = () => startHub({ settings, clock, databaseUrl, empty: true });
    const first = await start();
    const browser = new Browser();
    await browser.open(`${first.url}/auth/login?to=/health/live`);
    await first.close();
    const second = await start();
    const readStatus = async () => (await browser.send(`${second.url}/auth/session`)).status;
    expect(await readStatus()).toBe(200);
    now += 12 * 3_600_000;
    expect(await readStatus()).toBe(401);
    await second.close();
    rmSync(folder, { recursive: true });
  });

  // Only a generated key can be rotated while the database is open.
  it('becomes invalid when the secret key is rotated', async () => {
    const other = await startHub({ settings: { apiToken }, empty: true });
    const sessions = [new Browser(), new Browser()];
    const headers = { authorization: `Bearer ${apiToken}` };
    for (const browser of sessions)
      await browser.send(`${other.url}/auth/session`, { method: 'POST', headers });
    const readStatus = async (browser?: Browser) =>
      (await browser?.send(`${other.url}/auth/session`))?.status;
    expect(await readStatus(sessions[0])).toBe(200);
    other.store.vault.rotate?.();
    expect(await readStatus(sessions[1])).toBe(401);
    await other.close();
  });
});

describe('a session cookie', () => {
  it('is rejected if tampered with or unencrypted', async () => {
    const { browser } = await signIn();
    const name = 'template-hub-session';
    const good = decodeURIComponent(browser.cookies.get(name) ?? '');
    const identity = { name: 'x', groups: ['hub-admins'], clusters: ['*'] };
    const proof = { by: 'issuer', issuer: issuer.url, identity };
    const open = JSON.stringify({ id: 'x', until: Date.now() + 60_000, proof });
    const flipped = good.slice(0, -3) + (good.at(-3) === 'A' ? 'B' : 'A') + good.slice(-2);
    const others = [
      flipped,
      good.slice(0, 40),
      open,
      `sealed:v1:x:${btoa(open)}`,
      hub.store.vault.encrypt(open),
    ];
    for (const other of others) {
      browser.cookies.set(name, encodeURIComponent(other));
      expect(await readSession(browser), other).toBe(401);
    }
    browser.cookies.set(name, encodeURIComponent(good));
    expect(await readSession(browser)).toMatchObject({ role: 'ADMIN' });
  });

  it('authorizes POST requests only from the same origin', async () => {
    const { browser } = await signIn();
    const readStatus = async (headers: Record<string, string>) =>
      (
        await browser.send(`${hub.url}/graphql`, {
          method: 'POST',
          headers: { 'content-type': 'application/json', ...headers },
          body: '{"query":"{ stats { totalTemplates } }"}',
        })
      ).status;
    expect(await readStatus({ origin: hub.url })).toBe(200);
    expect(await readStatus({})).toBe(403);
    expect(await readStatus({ origin: 'https://example.org' })).toBe(403);
    expect(await readStatus({ origin: 'null' })).toBe(403);
    // Browsers send cookies to every port of a host.
    expect(await readStatus({ origin: 'http://127.0.0.1:1' })).toBe(403);
    const out = await browser.send(`${hub.url}/auth/logout`, { method: 'POST', headers: { origin: 'null' } });
    expect(out.status).toBe(403);
    const mutation = encodeURIComponent(
      'mutation { revokeToken(input: { id: "1" }) { userErrors { code } } }',
    );
    expect((await browser.send(`${hub.url}/graphql?query=${mutation}`)).status).toBe(405);
  });
});

describe('sign-in with an API token', () => {
  const tokens = () => createTokenService({ store: hub.store, clock: systemClock });
  const signInWithToken = async (token: string) => {
    const browser = new Browser();
    const headers = { authorization: `Bearer ${token}` };
    const { status } = await browser.send(`${hub.url}/auth/session`, { method: 'POST', headers });
    return { browser, status };
  };

  it('ends the session and its subscriptions when the token is revoked', async () => {
    const { row, text } = await tokens().create({
      name: 'browser token',
      role: 'OPERATOR',
      clusterIds: ['cluster2'],
      expiresAt: new Date(Date.now() + 60_000),
    });
    const { browser, status } = await signInWithToken(text);
    expect(status).toBe(200);
    expect(browser.set.join()).not.toContain(text.slice(-20));
    expect(await readSession(browser)).toEqual({
      name: 'browser token',
      role: 'OPERATOR',
      clusterIds: ['cluster2'],
    });
    const { ended } = await watch(browser);
    await tokens().revoke(row.id);
    expect(await ended).toBe('disconnected');
    expect(await readSession(browser)).toBe(401);
  });

  it('accepts API_TOKEN from the environment', async () => {
    const { browser } = await signInWithToken(apiToken);
    expect(await readSession(browser)).toEqual({ name: 'API_TOKEN', role: 'ADMIN', clusterIds: null });
  });

  it('rejects unknown tokens and JWTs', async () => {
    const jwt = await issuer.sign({ groups: ['staff'], clusters: ['cluster1'] });
    const results = [await signInWithToken('x'), await signInWithToken(jwt)];
    expect(results.map(({ status }) => status)).toEqual([401, 400]);
    expect(results.flatMap(({ browser }) => browser.set)).toEqual([]);
  });
});

/** Subscribes to template changes. `ended` resolves with the body, unless the server closes the connection. */
async function watch(browser: Browser): Promise<{ readonly ended: Promise<string> }> {
  const query = encodeURIComponent('subscription { templateChanged(after: 0) { kind } }');
  const headers = { accept: 'text/event-stream' };
  const response = await browser.send(`${hub.url}/graphql?query=${query}`, { headers });
  expect(response.status).toBe(200);
  return { ended: response.text().catch(() => 'disconnected') };
}

it('the server ends the subscriptions of a session when the user logs out', async () => {
  const { browser } = await signIn();
  const { ended } = await watch(browser);
  await browser.send(`${hub.url}/auth/logout`, { method: 'POST', headers: { origin: hub.url } });
  expect(await ended).toBe('disconnected');
});
