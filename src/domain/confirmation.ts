/**
 * Makes a confirmation do what it named. A dry run, or the object that a mutation changes, has a digest of what the user
 * gets to see. The client sends it back, and the request is refused if the digest is no longer the same.
 *
 * A digest covers what a confirmation names or destroys, and nothing that changes by itself, such as free space.
 */
import { HubError } from '../lib/hub-error.ts';

export interface Confirmed {
  /** The digest of what the user has confirmed. Without it, the request acts on the current state. */
  readonly expectedDigest?: string | null;
}

export interface Digested {
  /** The value to send as `expectedDigest` in order to confirm this result of a dry run. */
  readonly digest: string;
}

/** The digest of an object that does not exist. */
export const absentDigest = '';

/**
 * Call this with the state that the request acts on, after planning and before the first write.
 *
 * @param subject - What has changed, such as `The plan for class "Linux"`.
 * @throws {HubError} `STATE_CHANGED`
 */
export function assertUnchanged({ expectedDigest }: Confirmed, digest: string, subject: string): void {
  if ((expectedDigest ?? digest) === digest) return;
  const message = `${subject} has changed in the meantime. Your request was not carried out. Review the new state, and confirm again.`;
  throw new HubError('STATE_CHANGED', message);
}
