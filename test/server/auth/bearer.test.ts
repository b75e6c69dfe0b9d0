import { createPublicKey } from 'node:crypto';
import { Writable } from 'node:stream';
import { generateKeyPair, SignJWT, UnsecuredJWT } from 'jose';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { audience, startIssuer, type TestIssuer } from '../../support/issuer.ts';
import { apiToken } from '../access/callers.ts';
import { startHub, type StartedHub } from '../start-hub.ts';
import { createOidcConfig } from './oidc-config.ts';

let issuer: TestIssuer;
let hub: StartedHub;
beforeAll(async () => {
  issuer = await startIssuer();
  hub = await startHub({ settings: { apiToken, oidc: createOidcConfig(issuer) } });
});
afterAll(async () => {
  await hub.close();
  await issuer.close();
});

async function readSession(token: string, { url }: StartedHub = hub) {
  const response = await fetch(`${url}/auth/session`, { headers: { authorization: `Bearer ${token}` } });
  return { status: response.status, body: await response.json() };
}

const admin = { groups: ['hub-admins'], clusters: '*' };

describe('OIDC bearer authentication', () => {
  it("reads the caller's permissions from the token's claims", async () => {
    const token = await issuer.obtain({ groups: ['hub operators'], clusters: ['cluster2'] });
    expect(await readSession(token)).toEqual({
      status: 200,
      body: { name: 'hub', role: 'OPERATOR', clusterIds: ['cluster2'] },
    });
    const headers = { authorization: `Bearer ${token}` };
    const { data } = await hub.query('{ clusters { clusterId } }', {}, headers);
    expect(data).toEqual({ clusters: [{ clusterId: 'cluster2' }] });
  });

  it.each([
    [
      "the highest role if the token's groups map to several roles",
      { groups: ['staff', 'hub-admins', 'x'], clusters: '*' },
      'ADMIN',
    ],
    [
      'the mapped role if the groups claim is a string instead of a list',
      { groups: 'staff', clusters: ['*'] },
      'VIEWER',
    ],
  ])('grants %s', async (_name, claims, role) => {
    expect((await readSession(await issuer.sign(claims))).body).toMatchObject({ role, clusterIds: null });
  });

  it.each([
    ['no role', { clusters: '*' }, /"groups" claim maps to a role/],
    ['unmapped groups', { groups: ['Hub-Admins'], clusters: '*' }, /maps to a role/],
    ['no cluster', { groups: 'staff' }, /"clusters" claim lists no clusters/],
  ])('denies access to a token with %s', async (name, claims, message) => {
    const { status, body } = await readSession(await issuer.sign({ ...claims, sub: name }));
    expect([status, body]).toEqual([403, { error: expect.stringMatching(message) }]);
    const row = () => hub.store.prisma.auditEvent.findFirst({ where: { actor: name } });
    await expect.poll(row).toMatchObject({ outcome: 'DENIED', code: 'FORBIDDEN' });
  });

  it.each([
    ['another audience', { aud: 'urn:others' }, /audience/],
    ['another issuer', { iss: 'https://example.org' }, /not issued by/],
    ['an expiry in the past', { exp: Math.floor(Date.now() / 1000) - 60 }, /has expired/],
    ['no expiry', { exp: undefined }, /invalid or was not signed/],
    [
      'a not-before time in the future',
      { nbf: Math.floor(Date.now() / 1000) + 60 },
      /invalid or was not signed/,
    ],
  ])('rejects a token with %s', async (_name, claims, message) => {
    const { status, body } = await readSession(await issuer.sign({ ...admin, ...claims }));
    expect([status, body]).toEqual([401, { error: expect.stringMatching(message) }]);
  });

  it.each([
    [{ typ: 'Bearer' }, 200],
    [{ token_use: 'access' }, 200],
    [{ typ: 'ID' }, 401],
    [{ typ: 'Refresh' }, 401],
    [{ typ: 'Offline' }, 401],
    [{ typ: 'Logout' }, 401],
    [{ token_use: 'id' }, 401],
  ])('responds to a token whose type claim is %j with HTTP %i', async (claims, status) => {
    expect((await readSession(await issuer.sign({ ...admin, ...claims }))).status).toBe(status);
  });

  it('rejects a previously accepted token after it expires', async () => {
    let now = Date.now();
    const clock = { now: () => now, sleep: () => new Promise<void>(() => undefined) };
    const other = await startHub({
      settings: { apiToken, oidc: createOidcConfig(issuer) },
      clock,
      empty: true,
    });
    const token = await issuer.sign(admin);
    const first = await readSession(token, other);
    now += 66_000;
    expect([first.status, (await readSession(token, other)).status]).toEqual([200, 401]);
    await other.close();
  });

  it('rejects tokens if no audience is configured', async () => {
    const oidc = createOidcConfig(issuer, { audience: [] });
    const other = await startHub({ settings: { oidc }, empty: true });
    expect((await readSession(await issuer.sign({ ...admin, aud: 'hub' }), other)).status).toBe(401);
    await other.close();
  });
});

describe('JWT verification', () => {
  const claims = () => ({ ...admin, iss: issuer.url, aud: audience, sub: 'eve' });
  const write = () => new SignJWT(claims()).setIssuedAt().setExpirationTime('1m');

  it.each<[string, () => Promise<string>]>([
    [
      "signed with an attacker's key",
      async () => {
        const { privateKey } = await generateKeyPair('RS256');
        const { kid = '' } = await issuer.publicKey();
        return write().setProtectedHeader({ alg: 'RS256', kid }).sign(privateKey);
      },
    ],
    [
      'with an embedded key',
      async () => {
        const { privateKey } = await generateKeyPair('RS256');
        const header = { alg: 'RS256', jku: 'http://127.0.0.1:1/', jwk: await issuer.publicKey() };
        return write()
          .setProtectedHeader({ ...header, kid: 'x' })
          .sign(privateKey);
      },
    ],
    ['without a signature', async () => new UnsecuredJWT(claims()).setExpirationTime('1m').encode()],
    [
      'signed with the public key as an HMAC secret',
      async () => {
        const jwk = await issuer.publicKey();
        const pem = createPublicKey({ key: jwk, format: 'jwk' }).export({ type: 'spki', format: 'pem' });
        const header = { alg: 'HS256', kid: jwk.kid };
        return write().setProtectedHeader(header).sign(Buffer.from(pem));
      },
    ],
    [
      'with modified claims',
      async () => {
        const [head, , signature] = (await issuer.sign({ groups: 'staff', clusters: '*' })).split('.');
        const body = Buffer.from(JSON.stringify({ ...claims(), exp: 9_999_999_999 })).toString('base64url');
        return [head, body, signature].join('.');
      },
    ],
    ['with empty segments', async () => 'eyJ..'],
  ])('rejects a forged token %s', async (_name, forge) => {
    const { status, body } = await readSession(await forge());
    expect([status, body]).toEqual([401, { error: expect.stringMatching(/invalid or was not signed/) }]);
  });
});

it('the server accepts only the new signing key after an OIDC key rotation', async () => {
  const own = await startIssuer();
  const other = await startHub({ settings: { apiToken, oidc: createOidcConfig(own) }, empty: true });
  expect((await readSession(await own.sign(admin), other)).status).toBe(200);
  const oldToken = await own.sign({ ...admin, sub: 'ben' });
  await own.rotate();
  // The key set is fetched at most once every 30 seconds.
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 31_000 });
  try {
    expect((await readSession(await own.sign(admin), other)).status).toBe(200);
    expect((await readSession(oldToken, other)).status).toBe(401);
  } finally {
    vi.useRealTimers();
  }
  await other.close();
  await own.close();
});

it('the server still accepts API tokens while the OIDC issuer is down', async () => {
  const gone = await startIssuer();
  await gone.close();
  const lines: string[] = [];
  const output = new Writable({
    write: (line, _encoding, done) => {
      lines.push(String(line));
      done();
    },
  });
  const logger = createLogger({ level: 'info', format: 'json', output });
  const other = await startHub({
    settings: { apiToken, oidc: createOidcConfig(gone) },
    logger,
    empty: true,
  });
  const token = await gone.sign(admin);
  const issuerLogs = () => lines.filter((line) => line.includes('OIDC issuer'));
  expect([(await readSession(token, other)).status, (await readSession(token, other)).status]).toEqual([
    503, 503,
  ]);
  expect((await readSession(apiToken, other)).status).toBe(200);
  expect((await fetch(`${other.url}/auth/login`)).status).toBe(503);
  expect(issuerLogs()).toEqual([expect.stringContaining('"level":"warn"')]);
  const back = await startIssuer({ port: Number(new URL(gone.url).port) });
  expect((await readSession(await back.sign(admin), other)).status).toBe(200);
  expect(issuerLogs().slice(1)).toEqual([expect.stringContaining('available again')]);
  await other.close();
  await back.close();
});
