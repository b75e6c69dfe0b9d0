import { decodeGlobalID } from '@pothos/plugin-relay';
import { isStorable, unstorableMessage } from '../lib/validation.ts';
import { RequestError } from './errors.ts';

/**
 * Reads a global id: the type that it is of, and its inner part.
 *
 * @throws {GraphQLError} when it is none, or that of no row.
 */
export function parseGlobalId(globalId: string): { typename: string; id: string } {
  const decoded = decodeGlobalID(globalId);
  if (isStorable(decoded.id)) return decoded;
  throw new RequestError('BAD_USER_INPUT', unstorableMessage);
}

/** Greatest number of a row. */
const maxRowId = 2_147_483_647;

/** The number of a row from the inner part of a global id; 0, which no row has, when it is none. */
export function parseRowId(id: string): number {
  const number = /^\d{1,10}$/.test(id) ? Number(id) : 0;
  return number <= maxRowId ? number : 0;
}

/**
 * The number of a row of a type, by its global id or by the number itself: both are taken wherever an id is asked for.
 *
 * @throws {RequestError} BAD_USER_INPUT when it is neither, or the id of something else.
 */
export function parseId(type: string, id: string): number {
  if (/^\d+$/.test(id)) return parseRowId(id);
  const [, given, inner] = /^(\w+):(.*)$/s.exec(Buffer.from(id, 'base64').toString('utf8')) ?? [];
  if (given === type && inner !== undefined) return parseRowId(inner);
  const reason = given === undefined ? 'no id' : `the id of a ${given}`;
  throw new RequestError('BAD_USER_INPUT', `${JSON.stringify(id)} is ${reason}, not of a ${type}`);
}

/** The two ways to name a row in arguments. */
export interface IdArguments {
  readonly id?: string | null;
  readonly databaseId?: number | null;
}

/**
 * The number of the row that arguments name by `id` or `databaseId`; undefined when they do not.
 *
 * @throws {RequestError} BAD_USER_INPUT when they name it twice, or by the id of something else.
 */
export function parseIdArguments(type: string, { id, databaseId }: IdArguments): number | undefined {
  if (typeof databaseId !== 'number') return isNullish(id) ? undefined : parseId(type, id);
  if (isNullish(id)) return databaseId;
  throw new RequestError('BAD_USER_INPUT', 'give either "id" or "databaseId"');
}

function isNullish(value: unknown): value is null | undefined {
  return value === null || value === undefined;
}
