import { z } from 'zod';
import type { ApiToken } from '../../prisma/generated/sqlite/client.ts';
import type { Clock } from '../lib/clock.ts';
import { parseInput } from '../lib/validation.ts';
import { explainUnknownCluster } from '../store/clusters.ts';
import type { Database } from '../store/database.ts';
import type { Store } from '../store/store.ts';
import { roles } from './caller.ts';
import { AccessError, tokenNotFoundError } from './errors.ts';
import {
  formatToken,
  generateTokenSecret,
  hashSecret,
  serializeTokenClusters,
  type SecretGenerator,
} from './token.ts';

/** A token with the text that its owner keeps; it is known at this moment only. */
export interface IssuedToken {
  readonly row: ApiToken;
  readonly text: string;
}

/** What administrators do with tokens. Every refusal is an AccessError. */
export interface TokenService {
  create(input: CreateTokenInput): Promise<IssuedToken>;
  /** Takes it away for good. Once more it is left as it is. */
  revoke(id: number): Promise<ApiToken>;
  /** Gives it another secret, and with `expiresAt` another expiry; the old secret is no longer good. */
  rotate(id: number, changes?: { readonly expiresAt?: Date }): Promise<IssuedToken>;
}

/** What the service is made of. */
export interface TokenServiceOptions {
  readonly store: Store;
  readonly clock: Clock;
  /** By cryptographic randomness unless told. */
  readonly generateSecret?: SecretGenerator;
}

/** Makes the service. */
export function createTokenService({
  store,
  clock,
  generateSecret = generateTokenSecret,
}: TokenServiceOptions): TokenService {
  return {
    create: async (input) => {
      const { name, role, clusterIds, expiresAt } = parseTokenInput(input);
      validateExpiry(expiresAt, clock.now());
      const secret = generateSecret();
      const row = await store.transaction(async (database) => {
        await requireClusters(database, clusterIds ?? []);
        const clusters = serializeTokenClusters(clusterIds);
        const createdAt = new Date(clock.now());
        return database.apiToken.create({
          data: { name, role, clusters, expiresAt, createdAt, hash: hashSecret(secret) },
        });
      });
      return { row, text: formatToken({ id: row.id, secret }) };
    },
    revoke: (id) =>
      store.transaction(async (database) => {
        const token = await requireToken(database, id);
        if (token.revokedAt !== null) return token;
        return database.apiToken.update({ where: { id }, data: { revokedAt: new Date(clock.now()) } });
      }),
    rotate: async (id, { expiresAt } = {}) => {
      const secret = generateSecret();
      const row = await store.transaction(async (database) => {
        const token = await requireToken(database, id);
        if (token.revokedAt !== null) throw tokenRevokedError(id);
        validateExpiry(expiresAt ?? token.expiresAt, clock.now());
        const rotatedAt = new Date(clock.now());
        return database.apiToken.update({
          where: { id },
          data: { hash: hashSecret(secret), rotatedAt, expiresAt },
        });
      });
      return { row, text: formatToken({ id, secret }) };
    },
  };
}

async function requireToken(database: Database, id: number): Promise<ApiToken> {
  const token = await database.apiToken.findUnique({ where: { id } });
  if (token === null) throw tokenNotFoundError(id);
  return token;
}

function tokenRevokedError(id: number): AccessError {
  return new AccessError('TOKEN_REVOKED', `The token ${id} was revoked for good: make a new one.`, ['id']);
}

/** A mistyped cluster would make a token that is good for nothing. */
async function requireClusters(database: Database, clusterIds: readonly string[]): Promise<void> {
  const found = await database.cluster.findMany({
    where: { id: { in: [...clusterIds] } },
    select: { id: true },
  });
  const known = new Set(found.map(({ id }) => id));
  const unknown = clusterIds.find((id) => !known.has(id));
  if (unknown === undefined) return;
  const message = await explainUnknownCluster(database, unknown);
  throw new AccessError('CLUSTER_NOT_FOUND', message, ['clusterIds']);
}

const tokenNameSchema = z
  .string()
  .trim()
  .min(1, 'must say whose it is, or what it is for')
  .max(100, 'must have 100 characters at most');

/** What a new token is to be like. */
export const createTokenSchema = z.strictObject({
  name: tokenNameSchema,
  role: z.enum(roles),
  /** The only clusters that it is good for; null for all. */
  clusterIds: z
    .array(z.string().min(1).max(200))
    .min(1, 'must name a cluster: leave it out for all')
    .max(1000)
    .nullable()
    .default(null),
  /** It is good until then. */
  expiresAt: z.date(),
});

export type CreateTokenInput = z.input<typeof createTokenSchema>;

/** @throws AccessError INVALID_INPUT with the first fault and its field. */
function parseTokenInput(input: CreateTokenInput): z.output<typeof createTokenSchema> {
  return parseInput(
    createTokenSchema,
    input,
    ({ message, field }) => new AccessError('INVALID_INPUT', message, field),
  );
}

/** @throws AccessError INVALID_INPUT when a moment is not to come. */
function validateExpiry(expiresAt: Date, now: number): void {
  if (expiresAt.getTime() > now) return;
  const message = `expiresAt: ${expiresAt.toISOString()} is over; take a moment to come`;
  throw new AccessError('INVALID_INPUT', message, ['expiresAt']);
}
