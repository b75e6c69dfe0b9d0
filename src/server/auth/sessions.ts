import { randomUUID } from 'node:crypto';
import { fastifyCookie, type CookieSerializeOptions } from '@fastify/cookie';
import type { FastifyRequest } from 'fastify';
import { LRUCache } from 'lru-cache';
import { z } from 'zod';
import type { Clock } from '../../lib/clock.ts';
import { SecretKeyError, type Vault } from '../../lib/vault.ts';
import type { Store } from '../../store/store.ts';
import { oidcIdentitySchema } from './oidc.ts';

/** How somebody showed who they are. It is judged anew with each request. */
const credentialSchema = z.discriminatedUnion('by', [
  /** The number of a token (null: the one of the environment), and the hash of its secret. */
  z.strictObject({ by: z.literal('token'), id: z.number().nullable(), hash: z.string() }),
  z.strictObject({ by: z.literal('issuer'), issuer: z.string(), identity: oidcIdentitySchema }),
]);
export type SessionCredential = z.output<typeof credentialSchema>;

const sessionSchema = z.strictObject({ id: z.string(), until: z.number(), proof: credentialSchema });

/** Somebody who signed in with a browser, for a while. */
export type Session = z.output<typeof sessionSchema>;

/** What is looked at of a request to find its session. */
export type CookieRequest = Pick<FastifyRequest, 'headers' | 'protocol'>;

/** A cookie to be set, for `reply.setCookie`. */
export interface ResponseCookie {
  readonly name: string;
  readonly value: string;
  readonly options: CookieSerializeOptions;
}

/** Browser sessions. The encrypted cookie contains the session; the database stores only revocations. */
export interface SessionService {
  /**
   * Returns the request's session, or undefined if it is missing, expired or revoked.
   * Rejects if the database is unavailable.
   */
  read(request: CookieRequest): Promise<Session | undefined>;
  create(request: CookieRequest, proof: SessionCredential): ResponseCookie;
  /** Revokes the session on all servers, and deletes the revocations of expired sessions. */
  revoke(session: Session): Promise<void>;
}

/** A session is over after so long, whatever it began with, milliseconds. */
const sessionLifetimeMs = 12 * 3_600_000;
/** Cookies that are not opened again at each request, and for how long, milliseconds. */
const sessionCacheOptions = { max: 1000, ttl: 5000 };
/** How long a revocation outlives its session, in milliseconds, in case another server's clock is behind. */
const clockSkewMarginMs = 3_600_000;

/** Creates the session service. */
export function createSessionService({
  store,
  clock,
}: {
  store: Pick<Store, 'prisma' | 'vault'>;
  clock: Clock;
}): SessionService {
  const { revokedSession } = store.prisma;
  const sealed = createCookieCipher(store.vault.forPurpose('sessions'), sessionSchema);
  const opened = new LRUCache<string, Session>(sessionCacheOptions);
  const open = (text: string): Session | undefined => {
    const known = opened.get(text);
    if (known) return known;
    const session = sealed.decrypt(text);
    if (session) opened.set(text, session);
    return session;
  };
  return {
    read: async (request) => {
      const text = readCookie(request, 'session');
      const session = text === undefined ? undefined : open(text);
      if (!session || clock.now() >= session.until) return undefined;
      // Not cached, so that a logout takes effect on every server immediately.
      return (await revokedSession.findUnique({ where: { id: session.id } })) ? undefined : session;
    },
    create: (request, proof) => {
      const session = { id: randomUUID(), until: clock.now() + sessionLifetimeMs, proof };
      return createCookie(request, {
        kind: 'session',
        value: sealed.encrypt(session),
        life: sessionLifetimeMs,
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

/** What a cookie is for: a session, or a login that is under way. */
export type CookieKind = 'session' | 'login';

/** Reads a cookie of this server. */
export function readCookie(request: CookieRequest, kind: CookieKind): string | undefined {
  const { cookie } = request.headers;
  return cookie === undefined ? undefined : fastifyCookie.parse(cookie)[cookieName(request, kind)];
}

/** A cookie that no script reads and that other sites' requests do not carry; `life` in milliseconds. */
export function createCookie(
  request: CookieRequest,
  { kind, value, life }: { kind: CookieKind; value: string; life: number },
): ResponseCookie {
  const secure = request.protocol === 'https';
  const options = { path: '/', httpOnly: true, sameSite: 'lax', secure, maxAge: life / 1000 } as const;
  return { name: cookieName(request, kind), value, options };
}

/** Behind TLS browsers take a cookie of this name from this very host only. */
function cookieName({ protocol }: CookieRequest, kind: CookieKind): string {
  return `${protocol === 'https' ? '__Host-' : ''}template-hub-${kind}`;
}

/** Values that browsers keep for this server, and can neither read nor change. */
export interface CookieCipher<Value> {
  encrypt(value: Value): string;
  /** Undefined of what was not sealed here, or with a key that is no longer the current one. */
  decrypt(text: string): Value | undefined;
}

/** Seals values with a vault that is there for nothing else. */
export function createCookieCipher<Value>(vault: Vault, schema: z.ZodType<Value>): CookieCipher<Value> {
  return {
    encrypt: (value) => vault.encrypt(JSON.stringify(value)),
    decrypt: (text) => {
      // A vault gives back as it is what never was sealed: anybody could write that.
      const clear = vault.isCurrent(text) ? tryDecrypt(vault, text) : undefined;
      return clear === undefined ? undefined : schema.safeParse(JSON.parse(clear)).data;
    },
  };
}

function tryDecrypt(vault: Vault, text: string): string | undefined {
  try {
    return vault.decrypt(text);
  } catch (error) {
    if (error instanceof SecretKeyError) return undefined;
    throw error;
  }
}
