import { randomUUID } from 'node:crypto';
import { fastifyCookie, type CookieSerializeOptions } from '@fastify/cookie';
import type { FastifyRequest } from 'fastify';
import { LRUCache } from 'lru-cache';
import { z } from 'zod';
import type { Clock } from '../../lib/clock.ts';
import { tryDecrypt, type Vault } from '../../lib/vault.ts';
import type { Store } from '../../store/store.ts';
import { toPublicPath } from '../public-url.ts';
import { oidcIdentitySchema } from './oidc.ts';

/** The credential used to log in. It is validated again on every request. */
const credentialSchema = z.discriminatedUnion('by', [
  /** The token ID (null for `API_TOKEN`) and the hash of its secret. */
  z.strictObject({ by: z.literal('token'), id: z.number().nullable(), hash: z.string() }),
  z.strictObject({ by: z.literal('issuer'), issuer: z.string(), identity: oidcIdentitySchema }),
]);
export type SessionCredential = z.output<typeof credentialSchema>;

const sessionSchema = z.strictObject({ id: z.string(), until: z.number(), proof: credentialSchema });

/** A browser session. `until` is its expiry time in epoch milliseconds. */
export type Session = z.output<typeof sessionSchema>;

export type CookieRequest = Pick<FastifyRequest, 'headers' | 'protocol' | 'publicUrl'>;

/** Arguments for `reply.setCookie`. */
export interface ResponseCookie {
  readonly name: string;
  readonly value: string;
  readonly options: CookieSerializeOptions;
}

/** Manages browser sessions. Sessions are stored in encrypted cookies, and revocations in the database. */
export interface SessionService {
  /**
   * Returns the request's session, or undefined if the session is missing, expired or revoked. Throws if the
   * database is unavailable.
   */
  read(request: CookieRequest): Promise<Session | undefined>;
  create(request: CookieRequest, proof: SessionCredential): ResponseCookie;
  /** Revokes the session on all servers. Also deletes the revocation records of expired sessions. */
  revoke(session: Session): Promise<void>;
}

const sessionLifetimeMs = 12 * 3_600_000;
/** Limits of the cache of decrypted cookies. `ttl` is in milliseconds. */
const sessionCacheOptions = { max: 1000, ttl: 5000 };
/** How long to keep a revocation after its session expires, in case another server's clock is behind. */
const clockSkewMarginMs = 3_600_000;

export function createSessionService({
  store,
  clock,
}: {
  store: Pick<Store, 'prisma' | 'vault'>;
  clock: Clock;
}): SessionService {
  const { revokedSession } = store.prisma;
  const cipher = createCookieCipher(store.vault.forPurpose('sessions'), sessionSchema);
  const cache = new LRUCache<string, Session>(sessionCacheOptions);
  const decrypt = (text: string): Session | undefined => {
    const cached = cache.get(text);
    if (cached) return cached;
    const session = cipher.decrypt(text);
    if (session) cache.set(text, session);
    return session;
  };
  return {
    read: async (request) => {
      const text = readCookie(request, 'session');
      const session = text === undefined ? undefined : decrypt(text);
      if (!session || clock.now() >= session.until) return undefined;
      // Not cached, so that a logout takes effect on every server immediately.
      return (await revokedSession.findUnique({ where: { id: session.id } })) ? undefined : session;
    },
    create: (request, proof) => {
      const session = { id: randomUUID(), until: clock.now() + sessionLifetimeMs, proof };
      return createCookie(request, {
        kind: 'session',
        value: cipher.encrypt(session),
        lifetimeMs: sessionLifetimeMs,
      });
    },
    revoke: async ({ id, until }) => {
      const expiresAt = new Date(until);
      await revokedSession.upsert({ where: { id }, create: { id, expiresAt }, update: { expiresAt } });
      await revokedSession.deleteMany({
        where: { expiresAt: { lt: new Date(clock.now() - clockSkewMarginMs) } },
      });
    },
  };
}

/** The purpose of a cookie: a browser session, or the state of an OIDC login in progress. */
export type CookieKind = 'session' | 'login';

export function readCookie(request: CookieRequest, kind: CookieKind): string | undefined {
  const { cookie } = request.headers;
  return cookie === undefined ? undefined : fastifyCookie.parse(cookie)[cookieName(request, kind)];
}

/** Creates an HttpOnly, SameSite=Lax cookie. */
export function createCookie(
  request: CookieRequest,
  { kind, value, lifetimeMs }: { kind: CookieKind; value: string; lifetimeMs: number },
): ResponseCookie {
  const { path, secure } = getCookieScope(request);
  const options = { path, httpOnly: true, sameSite: 'lax', secure, maxAge: lifetimeMs / 1000 } as const;
  return { name: cookieName(request, kind), value, options };
}

function getCookieScope(request: CookieRequest): { path: string; secure: boolean } {
  const protocol = request.publicUrl?.protocol ?? `${request.protocol}:`;
  return { path: toPublicPath(request, '/'), secure: protocol === 'https:' };
}

/**
 * Returns the cookie name. Over HTTPS, a `__Host-` prefix prevents other hosts from setting the cookie.
 * Browsers accept that prefix only for the root path.
 */
function cookieName(request: CookieRequest, kind: CookieKind): string {
  const { path, secure } = getCookieScope(request);
  const prefix = path === '/' ? '__Host-' : '__Secure-';
  return `${secure ? prefix : ''}template-hub-${kind}`;
}

/** Encrypts cookie values so that clients can neither read nor modify them. */
export interface CookieCipher<Value> {
  encrypt(value: Value): string;
  /** Decrypts a cookie value. Returns undefined if it was not encrypted with the current key. */
  decrypt(text: string): Value | undefined;
}

/** Creates a cipher for one kind of cookie. The key in `vault` must not be used for anything else. */
export function createCookieCipher<Value>(vault: Vault, schema: z.ZodType<Value>): CookieCipher<Value> {
  return {
    encrypt: (value) => vault.encrypt(JSON.stringify(value)),
    decrypt: (text) => {
      // The vault returns unencrypted input unchanged, which would let anyone forge a cookie.
      const plaintext = vault.isCurrent(text) ? tryDecrypt(vault, text) : undefined;
      return plaintext === undefined ? undefined : schema.safeParse(JSON.parse(plaintext)).data;
    },
  };
}
