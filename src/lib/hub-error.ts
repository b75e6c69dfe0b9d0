/**
 * Base class for expected errors. `code` is a stable SCREAMING_SNAKE_CASE identifier, `message` explains the
 * problem to the user, and `cause` is the underlying error, if any.
 */
export class HubError extends Error {
  readonly code: string;
  /** A `template-hub` command that helps. It is not part of the message, which API clients also receive. */
  declare command?: string;
  /** Commands to run on a Proxmox node that fix the cause. They are not part of the message either. */
  declare commands?: readonly string[];

  constructor(code: string, message: string, options?: { cause?: unknown }) {
    super(message, options);
    this.name = new.target.name;
    this.code = code;
  }

  /** Sets `command` and returns the error. */
  suggest(command: string | undefined): this {
    this.command = command;
    return this;
  }
}

/** Returns the message of any thrown value. */
export function describeError(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Returns whether the operating system has denied access, according to an error or any of its causes. */
export function isAccessDenied(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  const code = 'code' in error ? String(error.code) : '';
  return ['EACCES', 'EPERM', 'SQLITE_PERM'].includes(code) || isAccessDenied(error.cause);
}
