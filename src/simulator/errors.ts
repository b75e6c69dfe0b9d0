import { HubError } from '../lib/hub-error.ts';

/** An error thrown by a handler. Determines the status, reason phrase and, in newer versions, the body. */
export class ApiError extends HubError {
  readonly status: number;
  /** Validation errors by parameter name, for status 400. */
  readonly errors: Readonly<Record<string, string>> | undefined;

  constructor(status: number, message: string, errors?: Readonly<Record<string, string>>) {
    super('PVE_REFUSAL', message);
    this.status = status;
    this.errors = errors;
  }
}

/** Creates a 500 error, which Proxmox uses for most failures. */
export function serverError(message: string): ApiError {
  return new ApiError(500, message);
}

/** Creates a 400 error with one message per parameter. */
export function parameterError(errors: Readonly<Record<string, string>>): ApiError {
  return new ApiError(400, 'Parameter verification failed.', errors);
}

/** Creates a 403 error. */
export function permissionError(detail?: string): ApiError {
  return new ApiError(
    403,
    detail === undefined ? 'Permission check failed' : `Permission check failed (${detail})`,
  );
}

/** An error from the HTTP layer. The body, if any, is plain text without a content type. */
export class HttpError extends HubError {
  readonly status: number;
  readonly body: string;

  constructor(status: number, reason: string, body = '') {
    super('HTTP_REFUSAL', reason);
    this.status = status;
    this.body = body;
  }
}

/** The connection was refused or reset before a response was sent. */
export class ConnectionDropped extends HubError {
  constructor(code: 'ECONNREFUSED' | 'ECONNRESET') {
    super(
      code,
      code === 'ECONNREFUSED' ? 'connection refused' : 'connection reset before a response was sent',
    );
  }
}

/** A worker received SIGKILL. Code that catches this error must not clean up. */
export class WorkerKilled extends HubError {
  constructor() {
    super('WORKER_KILLED', 'the worker was killed');
  }
}

/** A worker received SIGTERM. It cleans up and then fails. */
export class WorkerStopped extends HubError {
  constructor() {
    super('WORKER_STOPPED', 'interrupted by signal');
  }
}

/** The tunnel worker of a remote migration has exited or is unreachable. */
export class TunnelClosed extends HubError {
  constructor() {
    super('TUNNEL_CLOSED', 'the migration tunnel is closed');
  }
}

/** A control step or world definition refers to an object that does not exist. */
export class ControlError extends HubError {
  constructor(message: string) {
    super('SIMULATOR_CONTROL', message);
  }
}
