import { decodeGlobalID } from '@pothos/plugin-relay';
import { isStorable, unstorableMessage } from '../lib/validation.ts';
import { RequestError } from './errors.ts';

/**
 * Decodes a global ID into its type name and local ID.
 * @throws If the ID is malformed or contains characters that the database cannot store.
 */
export function parseGlobalId(globalId: string): { typename: string; id: string } {
  const decoded = decodeGlobalID(globalId);
  if (isStorable(decoded.id)) return decoded;
  throw new RequestError('BAD_USER_INPUT', unstorableMessage);
}

/** Largest valid row ID. Row IDs are signed 32-bit integers. */
const maxRowId = 2_147_483_647;

/** Parses a numeric row ID. Returns 0, which matches no row, if the input is invalid. */
export function parseRowId(id: string): number {
  const number = /^\d{1,10}$/.test(id) ? Number(id) : 0;
  return number <= maxRowId ? number : 0;
}

/**
 * Parses an ID argument, which may be a global ID or a database ID.
 * @throws {RequestError} `BAD_USER_INPUT` if the ID is malformed or belongs to another type.
 */
export function parseId(type: string, id: string): number {
  if (/^\d+$/.test(id)) return parseRowId(id);
  const [, actualType, localId] = /^(\w+):(.*)$/s.exec(Buffer.from(id, 'base64').toString('utf8')) ?? [];
  if (actualType === type && localId !== undefined) return parseRowId(localId);
  const reason = actualType === undefined ? 'not a valid ID' : `an ID of type ${actualType}`;
  throw new RequestError(
    'BAD_USER_INPUT',
    `${JSON.stringify(id)} is ${reason}. Expected an ID of type ${type}.`,
  );
}
