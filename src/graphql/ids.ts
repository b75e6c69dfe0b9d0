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

/** Options for an argument or input field that `id` has replaced. */
export const replacedById = { description: 'An alternative to `id`.', deprecationReason: 'Use `id`.' };

/** `id` and its deprecated alternatives. */
const idNames = ['id', 'databaseId', 'classId', 'runId'] as const;

type IdArguments = Partial<Record<(typeof idNames)[number], string | number | null>>;

/**
 * Returns the row ID given by `id` or a deprecated alternative, or undefined if none is set.
 * @throws {RequestError} `BAD_USER_INPUT` if both are set or the ID is invalid.
 */
export function parseIdArguments(type: string, args: IdArguments): number | undefined {
  const [name, other] = idNames.filter((key) => args[key] !== undefined && args[key] !== null);
  if (other) throw new RequestError('BAD_USER_INPUT', `Specify either "${name}" or "${other}", not both.`);
  const id = name && args[name];
  return typeof id === 'string' ? parseId(type, id) : (id ?? undefined);
}

/**
 * Like `parseIdArguments`, but the ID is required. `label` names the type in error messages.
 * @throws {RequestError} `BAD_USER_INPUT` unless exactly one ID is set and valid.
 */
export function requireIdArgument(type: string, label: string, args: IdArguments): number {
  const id = parseIdArguments(type, args);
  if (id !== undefined) return id;
  throw new RequestError('BAD_USER_INPUT', `Specify the ${label} by "id".`);
}
