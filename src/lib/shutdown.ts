import { HubError } from './hub-error.ts';

/** Thrown by work that is abandoned because the server stops. It is not a failure, and is not logged. */
export class ShutdownError extends HubError {
  constructor() {
    super('SHUTTING_DOWN', 'The server is shutting down');
  }
}

/** Returns whether an error or any of its causes is a `ShutdownError`. */
export function isShutdown(error: unknown): boolean {
  return error instanceof ShutdownError || (error instanceof Error && isShutdown(error.cause));
}
