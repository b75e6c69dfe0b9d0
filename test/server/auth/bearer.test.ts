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
  hub = await startHub({ settings: { apiToken, signOn: createOidcConfig(issuer) } });
});
afterAll(async () => {
  await hub.close();
  await issuer.close();
});

async function whoAsks(token: string, { url }: StartedHub = hub) {
  const response = await fetch(`${url}/auth/session`, { headers: { authorization: `Bearer ${token}` } });
  return { status: response.status, body: await response.json() };
}

const admin = { groups: ['hub-admins'], clusters: '*' };

describe('a bearer token of the issuer', () => {
  it('as the provider gives it lets in, with the role and clusters of its claims', async () => {
    const token = await issuer.obtain({ groups: ['hub operators'], clusters: ['cluster2'] });
    expect(await whoAsks(token)).toEqual({
      status: 200,
      body: { name: 'hub', role: 'OPERATOR', clusterIds: ['cluster2'] },
    });
    const headers = { authorization: `Bearer ${token}` };
    const { data } = await hub.query('{ clusters { clusterId } }', {}, headers);
    expect(data).toEqual({ clusters: [{ clusterId: 'cluster2' }] });
  });

  it.each([
    ['the highest role of several', { groups: ['staff', 'hub-admins', 'x'], clusters: '*' }, 'ADMIN'],
    ['the role of a single text', { groups: 'staff', clusters: ['*'] }, 'VIEWER'],
  ])('gives %s', async (_name, claims, role) => {
    expect((await whoAsks(await issuer.sign(claims))).body).toMatchObject({ role, clusterIds: null });
  });

  it.each([
    ['no role', { clusters: '*' }, /no role here: the claim "groups"/],
    ['groups of others', { groups: ['Hub-Admins'], clusters: '*' }, /no role here/],
    ['no cluster', { groups: 'staff' }, /no cluster for you: the claim "clusters"/],
  ])('with %s is refused with words, and is in the audit by name', async (name, claims, words) => {
    const { status, body } = await whoAsks(await issuer.sign({ ...claims, sub: name }));
    expect([status, body]).toEqual([403, { error: expect.stringMatching(words) }]);
    const row = () => hub.store.prisma.auditEvent.findFirst({ where: { who: name } });
    await expect.poll(row).toMatchObject({ outcome: 'REFUSED', code: 'FORBIDDEN' });
  });

  it.each([
    ['another audience', { aud: 'urn:others' }, /made for others/],
    ['another issuer', { iss: 'https://example.org' }, /another issuer/],
    ['an end that is past', { exp: Math.floor(Date.now() / 1000) - 60 }, /has expired/],
    ['no end', { exp: undefined }, /none that the issuer signed/],
    ['a beginning to come', { nbf: Math.floor(Date.now() / 1000) + 60 }, /none that the issuer signed/],
  ])('with %s is refused', async (_name, claims, words) => {
    const { status, body } = await whoAsks(await issuer.sign({ ...admin, ...claims }));
    expect([status, body]).toEqual([401, { error: expect.stringMatching(words) }]);
  });

  it.each([
    [{ typ: 'Bearer' }, 200],
    [{ token_use: 'access' }, 200],
    [{ typ: 'ID' }, 401],
    [{ typ: 'Refresh' }, 401],
    [{ typ: 'Offline' }, 401],
    [{ typ: 'Logout' }, 401],
    [{ token_use: 'id' }, 401],
  ])('with the type claim %j gets status %i', async (claims, status) => {
    expect((await whoAsks(await issuer.sign({ ...admin, ...claims }))).status).toBe(status);
  });

  it('is refused when it expires, though it was good a moment before', async () => {
    let now = Date.now();
    const clock = { now: () => now, sleep: () => new Promise<void>(() => undefined) };
    const other = await startHub({
      settings: { apiToken, signOn: createOidcConfig(issuer) },
      clock,
      empty: true,
    });
    const token = await issuer.sign(admin);
    const first = await whoAsks(token, other);
    now += 66_000;
    expect([first.status, (await whoAsks(token, other)).status]).toEqual([200, 401]);
    await other.close();
  });

  it('is not taken where no audience is set', async () => {
    const signOn = createOidcConfig(issuer, { audience: [] });
    const other = await startHub({ settings: { signOn }, empty: true });
    expect((await whoAsks(await issuer.sign({ ...admin, aud: 'hub' }), other)).status).toBe(401);
    await other.close();
  });
});

describe('a forged token', () => {
  const claims = () => ({ ...admin, iss: issuer.url, aud: audience, sub: 'eve' });
  const write = () => new SignJWT(claims()).setIssuedAt().setExpirationTime('1m');

  it.each<[string, () => Promise<string>]>([
    [
      'signed with a key of its own',
      async () => {
        const { privateKey } = await generateKeyPair('RS256');
        const { kid = '' } = await issuer.publicKey();
        return write().setProtectedHeader({ alg: 'RS256', kid }).sign(privateKey);
      },
    ],
    [
      'that brings its key along',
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
      'signed with the public key as a secret',
      async () => {
        const jwk = await issuer.publicKey();
        const pem = createPublicKey({ key: jwk, format: 'jwk' }).export({ type: 'spki', format: 'pem' });
        const header = { alg: 'HS256', kid: jwk.kid };
        return write().setProtectedHeader(header).sign(Buffer.from(pem));
      },
    ],
    [
      'with other claims under a good signature',
      async () => {
        const [head, , signature] = (await issuer.sign({ groups: 'staff', clusters: '*' })).split('.');
        const body = Buffer.from(JSON.stringify({ ...claims(), exp: 9_999_999_999 })).toString('base64url');
        return [head, body, signature].join('.');
      },
    ],
    ['of nothing', async () => 'eyJ..'],
  ])('%s is refused', async (_name, forge) => {
    const { status, body } = await whoAsks(await forge());
    expect([status, body]).toEqual([401, { error: expect.stringMatching(/none that the issuer signed/) }]);
  });
});

it('keys that the issuer changed are taken up, and the former are no longer good', async () => {
  const own = await startIssuer();
  const other = await startHub({ settings: { apiToken, signOn: createOidcConfig(own) }, empty: true });
  expect((await whoAsks(await own.sign(admin), other)).status).toBe(200);
  const former = await own.sign({ ...admin, sub: 'ben' });
  await own.rotate();
  // It is asked for keys twice a minute at most.
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 31_000 });
  try {
    expect((await whoAsks(await own.sign(admin), other)).status).toBe(200);
    expect((await whoAsks(former, other)).status).toBe(401);
  } finally {
    vi.useRealTimers();
  }
  await other.close();
  await own.close();
});

it('an issuer that is away is told once; others are served, and it is asked again', async () => {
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
    settings: { apiToken, signOn: createOidcConfig(gone) },
    logger,
    empty: true,
  });
  const token = await gone.sign(admin);
  const told = () => lines.filter((line) => line.includes('issuer of single sign-on'));
  expect([(await whoAsks(token, other)).status, (await whoAsks(token, other)).status]).toEqual([503, 503]);
  expect((await whoAsks(apiToken, other)).status).toBe(200);
  expect((await fetch(`${other.url}/auth/login`)).status).toBe(503);
  expect(told()).toEqual([expect.stringContaining('"level":"warn"')]);
  const back = await startIssuer({ port: Number(new URL(gone.url).port) });
  expect((await whoAsks(await back.sign(admin), other)).status).toBe(200);
  expect(told().slice(1)).toEqual([expect.stringContaining('answers again')]);
  await other.close();
  await back.close();
});
