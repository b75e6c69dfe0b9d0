import { z } from 'zod';
import type { ApiToken } from '../../prisma/types.ts';
import type { Clock } from '../lib/clock.ts';
import { formatLimit } from '../lib/input-limits.ts';
import { maxLength, parseInput } from '../lib/validation.ts';
import { explainUnknownCluster } from '../store/clusters.ts';
import type { Database } from '../store/database.ts';
import type { Store } from '../store/store.ts';
import { roles } from './caller.ts';
import { AccessError, tokenNotFoundError } from './errors.ts';
import { formatToken, generateTokenSecret, hashSecret, serializeTokenClusters } from './token.ts';

/** A token's database row and the plaintext token. The plaintext cannot be retrieved later. */
export interface IssuedToken {
  readonly row: ApiToken;
  readonly text: string;
  /** Whether the token is new, and the only one. */
  readonly isFirst?: boolean;
}

/** Manages API tokens. Methods throw `AccessError` for invalid requests. */
export interface TokenService {
  create(input: CreateTokenInput): Promise<IssuedToken>;
  /** Revokes a token permanently. Does nothing if it is already revoked. */
  revoke(id: number): Promise<ApiToken>;
  /** Replaces the secret and optionally the expiry time. The old secret stops working. */
  rotate(id: number, changes?: { readonly expiresAt?: Date }): Promise<IssuedToken>;
}

export interface TokenServiceOptions {
  readonly store: Store;
  readonly clock: Clock;
}

export function createTokenService({ store, clock }: TokenServiceOptions): TokenService {
  return {
    create: async (input) => {
      const { name, role, clusterIds, expiresAt } = parseTokenInput(input);
      validateExpiry(expiresAt, clock.now());
      const secret = generateTokenSecret();
      const { row, isFirst } = await store.transaction(async (database) => {
        await requireClusters(database, clusterIds ?? []);
        await requireRoom(database, clock.now());
        const clusters = serializeTokenClusters(clusterIds);
        const createdAt = new Date(clock.now());
        const data = { name, role, clusters, expiresAt, createdAt, hash: hashSecret(secret) };
        return {
          isFirst: (await database.apiToken.count()) === 0,
          row: await database.apiToken.create({ data }),
        };
      });
      return { row, isFirst, text: formatToken({ id: row.id, secret }) };
    },
    revoke: (id) =>
      store.transaction(async (database) => {
        const token = await requireToken(database, id);
        if (token.revokedAt !== null) return token;
        return database.apiToken.update({ where: { id }, data: { revokedAt: new Date(clock.now()) } });
      }),
    rotate: async (id, { expiresAt } = {}) => {
      const secret = generateTokenSecret();
      const row = await store.transaction(async (database) => {
        const token = await requireToken(database, id);
        if (token.revokedAt !== null) throw tokenRevokedError(id);
        validateExpiry(expiresAt ?? token.expiresAt, clock.now());
        if (token.expiresAt.getTime() <= clock.now()) await requireRoom(database, clock.now());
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

/** The server holds its tokens in memory, and reads them again after each change. */
const maxValidTokens = 5000;

async function requireRoom(database: Database, now: number): Promise<void> {
  const where = { revokedAt: null, expiresAt: { gt: new Date(now) } };
  if ((await database.apiToken.count({ where })) < maxValidTokens) return;
  const message = `There can be at most ${formatLimit(maxValidTokens)} valid tokens. Revoke those that are no longer needed.`;
  throw new AccessError('LIMIT_REACHED', message).suggest('template-hub token list');
}

async function requireToken(database: Database, id: number): Promise<ApiToken> {
  const token = await database.apiToken.findUnique({ where: { id } });
  if (token === null) throw tokenNotFoundError(id);
  return token;
}

function tokenRevokedError(id: number): AccessError {
  return new AccessError(
    'TOKEN_REVOKED',
    `Token ${id} has been revoked and cannot be rotated. Create a new token.`,
    ['id'],
  );
}

/** Rejects unknown cluster IDs, because a typo would produce an unusable token. */
async function requireClusters(database: Database, clusterIds: readonly string[]): Promise<void> {
  const found = await database.cluster.findMany({
    where: { id: { in: [...clusterIds] } },
    select: { id: true },
  });
  const existingIds = new Set(found.map(({ id }) => id));
  const unknown = clusterIds.find((id) => !existingIds.has(id));
  if (unknown === undefined) return;
  const message = await explainUnknownCluster(database, unknown);
  throw new AccessError('CLUSTER_NOT_FOUND', message, ['clusterIds']);
}

const tokenNameSchema = z
  .string()
  .trim()
  .min(1, "must not be empty; use a name that describes the token's owner or purpose")
  .check(maxLength(100));

const createTokenSchema = z.strictObject({
  name: tokenNameSchema,
  role: z.enum(roles),
  /** Clusters that the token may access, or null for all clusters. */
  clusterIds: z
    .array(z.string().min(1).max(200))
    .min(1, 'must list at least one cluster; omit it to allow all clusters')
    .max(1000)
    .nullable()
    .default(null),
  expiresAt: z.date(),
});

export type CreateTokenInput = z.input<typeof createTokenSchema>;

/** Validates the input for a new token. @throws {AccessError} `INVALID_INPUT` with the first issue. */
function parseTokenInput(input: CreateTokenInput): z.output<typeof createTokenSchema> {
  return parseInput(
    createTokenSchema,
    input,
    ({ message, field }) => new AccessError('INVALID_INPUT', message, field),
  );
}

/** Checks that a token's expiry time is in the future. @throws {AccessError} `INVALID_INPUT` otherwise. */
function validateExpiry(expiresAt: Date, now: number): void {
  if (expiresAt.getTime() > now) return;
  const message = `expiresAt: must be in the future, but is ${expiresAt.toISOString()}`;
  throw new AccessError('INVALID_INPUT', message, ['expiresAt']);
}
