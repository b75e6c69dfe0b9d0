import { createHash } from 'node:crypto';
import { HubError } from '../lib/hub-error.ts';
import type { Database } from './database.ts';

const maxKeyLength = 200;

const retentionMs = 30 * 24 * 60 * 60 * 1000;

/** Thrown when an idempotency key is empty or too long. */
export class IdempotencyKeyError extends HubError {
  constructor() {
    super('INVALID_INPUT', `An idempotency key must have 1 to ${maxKeyLength} characters.`);
  }
}

export interface IdempotentRequest {
  readonly key: string;
  readonly mutation: string;
  readonly input: unknown;
  /** The current time in epoch milliseconds. */
  readonly now: number;
}

/** The result stored for an idempotency key, or a conflict if the key was used with different input. */
export type IdempotencyLookup = { readonly result: string } | { readonly conflict: true };

export function isValidIdempotencyKey(key: string): boolean {
  return key.length > 0 && key.length <= maxKeyLength;
}

/** Throws an `IdempotencyKeyError` (`INVALID_INPUT`) if the key is empty or too long. */
export function validateIdempotencyKey(key: string): void {
  if (!isValidIdempotencyKey(key)) throw new IdempotencyKeyError();
}

/** Looks up an idempotency key. Returns undefined if it has not been used. */
export async function findIdempotentResult(
  database: Pick<Database, 'idempotentResult'>,
  { key, input }: IdempotentRequest,
): Promise<IdempotencyLookup | undefined> {
  const first = await database.idempotentResult.findUnique({ where: { key } });
  if (first === null) return undefined;
  return hasSameInput(first, { input }) ? { result: first.result } : { conflict: true };
}

/** Returns whether a stored result belongs to a request with this input. */
export function hasSameInput(
  { inputHash }: { inputHash: string },
  { input }: Pick<IdempotentRequest, 'input'>,
): boolean {
  return inputHash === hash(input);
}

/** Stores the result for an idempotency key and deletes expired results. */
export async function saveIdempotentResult(
  database: Pick<Database, 'idempotentResult'>,
  { key, mutation, input, now }: IdempotentRequest,
  result: string,
): Promise<void> {
  await database.idempotentResult.deleteMany({ where: { createdAt: { lt: new Date(now - retentionMs) } } });
  const data = { key, mutation, inputHash: hash(input), result, createdAt: new Date(now) };
  await database.idempotentResult.create({ data });
}

function hash(input: unknown): string {
  return createHash('sha256').update(JSON.stringify(input)).digest('hex');
}
