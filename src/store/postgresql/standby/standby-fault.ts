import { HubError } from '../../../lib/hub-error.ts';
import { explainPostgresqlError } from '../explain.ts';

/** A server that is no standby of the database. */
export class WrongStandbyError extends HubError {
  constructor(reason: string, advice: string) {
    super('STANDBY_WRONG', `DATABASE_READ_URL leads to ${reason}.\n${advice}`);
  }
}

/** What is told of a standby that does not follow. */
export const isBehind =
  'The standby of DATABASE_READ_URL is more than 5 s behind.\nLook whether its replay is paused, and what its log says.';

/** Says why a standby cannot be read, and what to do; the password is never shown. */
export function explainStandbyFault(url: string, error: unknown): string {
  if (error instanceof WrongStandbyError) return error.message;
  return explainPostgresqlError(url, error, 'used').message.replaceAll('DATABASE_URL', 'DATABASE_READ_URL');
}
