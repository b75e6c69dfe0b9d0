import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { z } from 'zod';
import type { Caller, Role } from './caller.ts';

export interface StoredToken {
  readonly id: number;
  readonly name: string;
  readonly role: Role;
  readonly clusters: readonly string[] | null;
  /** Hex-encoded SHA-256 hash of the secret. */
  readonly hash: string;
  readonly expiresAt: Date;
  readonly revokedAt: Date | null;
}

export type TokenState = 'ACTIVE' | 'EXPIRED' | 'REVOKED';

/** The authenticated caller, or the reason for rejecting the token. */
export type TokenValidation =
  | { readonly caller: Caller }
  | { readonly denied: 'UNKNOWN' | 'EXPIRED' | 'REVOKED' };

/**
 * Validates the hash of a presented secret at `now` (epoch milliseconds). A wrong secret yields `UNKNOWN`, so
 * that the result does not reveal whether the token exists.
 */
export function validateToken(token: StoredToken | undefined, hash: string, now: number): TokenValidation {
  if (!token || !isSameHash(token.hash, hash)) return { denied: 'UNKNOWN' };
  const state = getTokenState(token, now);
  if (state !== 'ACTIVE') return { denied: state };
  const { id: tokenId, name, role, clusters } = token;
  return { caller: { name, role, clusters, tokenId } };
}

/** Returns the token's state at `now` (epoch milliseconds). A token is expired from `expiresAt` onward. */
export function getTokenState(
  { revokedAt, expiresAt }: Pick<StoredToken, 'revokedAt' | 'expiresAt'>,
  now: number,
): TokenState {
  if (revokedAt !== null) return 'REVOKED';
  return expiresAt.getTime() <= now ? 'EXPIRED' : 'ACTIVE';
}

/** Compares two hashes in constant time. */
export function isSameHash(expected: string, actual: string): boolean {
  const [left, right] = [Buffer.from(expected), Buffer.from(actual)];
  return left.length === right.length && timingSafeEqual(left, right);
}

export interface TokenParts {
  readonly id: number;
  /** Hex encoding of 32 random bytes. */
  readonly secret: string;
}

export const generateTokenSecret = (): string => randomBytes(32).toString('hex');

/** Formats a token as `thub_<id>_<secret>`. */
export function formatToken({ id, secret }: TokenParts): string {
  return `thub_${id}_${secret}`;
}

/** Parses `thub_<id>_<secret>`. Returns undefined for any other string. */
export function parseToken(text: string): TokenParts | undefined {
  const [, id, secret] = /^thub_([1-9]\d{0,8})_([\da-f]{64})$/.exec(text) ?? [];
  return id === undefined || secret === undefined ? undefined : { id: Number(id), secret };
}

/** Hashes a secret for storage. Secrets are long and random, so a slow hash would add no protection. */
export function hashSecret(secret: string): string {
  return createHash('sha256').update(secret).digest('hex');
}

const clusterIdsSchema = z.array(z.string());

/** Serializes a token's cluster IDs for storage. Null means all clusters. */
export function serializeTokenClusters(clusters: readonly string[] | null): string | null {
  return clusters === null ? null : JSON.stringify(clusters);
}

export function parseTokenClusters(text: string | null): string[] | null {
  return text === null ? null : clusterIdsSchema.parse(JSON.parse(text));
}
