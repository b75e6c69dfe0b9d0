import { HubError } from '../lib/hub-error.ts';

export type AccessErrorCode =
  | 'CLUSTER_NOT_FOUND'
  | 'INVALID_INPUT'
  | 'LIMIT_REACHED'
  | 'TOKEN_NOT_FOUND'
  | 'TOKEN_REVOKED';

/** A rejected token operation. Nothing was changed, and the message contains no secret. */
export class AccessError extends HubError {
  declare readonly code: AccessErrorCode;
  /** Path of the invalid input field, for example `['name']`. */
  readonly field: readonly string[];

  constructor(code: AccessErrorCode, message: string, field: readonly string[] = []) {
    super(code, message);
    this.field = field;
  }
}

export function tokenNotFoundError(id: number): AccessError {
  return new AccessError('TOKEN_NOT_FOUND', `Token ${id} does not exist.`, ['id']).suggest(
    'template-hub token list',
  );
}
