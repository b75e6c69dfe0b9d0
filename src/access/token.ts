import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { z } from 'zod';
import type { Caller, Role } from './caller.ts';

/** A token as the store knows it. */
export interface StoredToken {
  readonly id: number;
  readonly name: string;
  readonly role: Role;
  readonly clusters: readonly string[] | null;
  /** SHA-256 of its secret, hexadecimal. */
  readonly hash: string;
  readonly expiresAt: Date;
  readonly revokedAt: Date | null;
}

/** Whether a token is good at a moment. */
export type TokenState = 'ACTIVE' | 'EXPIRED' | 'REVOKED';

/** Who is let in by a token, or why nobody is. */
export type TokenValidation =
  | { readonly caller: Caller }
  | { readonly refused: 'UNKNOWN' | 'EXPIRED' | 'REVOKED' };

/**
 * Judges by what is known of a token, the hash of the secret that was given for it, and the time (epoch milliseconds).
 * Who has not the secret learns nothing, not even that there is such a token.
 */
export function validateToken(token: StoredToken | undefined, hash: string, now: number): TokenValidation {
  if (!token || !isSameHash(token.hash, hash)) return { refused: 'UNKNOWN' };
  const state = getTokenState(token, now);
  if (state !== 'ACTIVE') return { refused: state };
  const { id: tokenId, name, role, clusters } = token;
  return { caller: { name, role, clusters, tokenId } };
}

/** A token is good before the moment of its expiry, and no longer at it. */
export function getTokenState(
  { revokedAt, expiresAt }: Pick<StoredToken, 'revokedAt' | 'expiresAt'>,
  now: number,
): TokenState {
  if (revokedAt !== null) return 'REVOKED';
  return expiresAt.getTime() <= now ? 'EXPIRED' : 'ACTIVE';
}

/** Whether two hashes are the same. Both have one length: how long it takes tells nothing. */
export function isSameHash(known: string, given: string): boolean {
  const [left, right] = [Buffer.from(known), Buffer.from(given)];
  return left.length === right.length && timingSafeEqual(left, right);
}

/** What a token's text says: which one it is, and its secret. */
export interface TokenParts {
  readonly id: number;
  /** 32 random bytes, hexadecimal. */
  readonly secret: string;
}

/** Makes a secret. */
export type SecretGenerator = () => string;

/** By this machine's cryptographic randomness. */
export const generateTokenSecret: SecretGenerator = () => randomBytes(32).toString('hex');

/** Writes a token as its owner keeps it: `thub_<id>_<secret>`. */
export function formatToken({ id, secret }: TokenParts): string {
  return `thub_${id}_${secret}`;
}

/** Reads such a text; undefined when it is none. */
export function parseToken(text: string): TokenParts | undefined {
  const [, id, secret] = /^thub_([1-9]\d{0,8})_([\da-f]{64})$/.exec(text) ?? [];
  return id === undefined || secret === undefined ? undefined : { id: Number(id), secret };
}

/** What is kept of a secret. It is random and long: a slow hash would protect it no better. */
export function hashSecret(secret: string): string {
  return createHash('sha256').update(secret).digest('hex');
}

const clusterIdsSchema = z.array(z.string());

/** Writes the clusters that a token is good for; null for all. */
export function serializeTokenClusters(clusters: readonly string[] | null): string | null {
  return clusters === null ? null : JSON.stringify(clusters);
}

/** Reads what `serializeTokenClusters` wrote. */
export function parseTokenClusters(text: string | null): string[] | null {
  return text === null ? null : clusterIdsSchema.parse(JSON.parse(text));
}
