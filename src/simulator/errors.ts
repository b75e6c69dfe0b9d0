import { HubError } from '../lib/hub-error.ts';

/** An error that the simulator returns to the client as a Proxmox API error response. */
export class ApiError extends HubError {
  readonly status: number;
  /** The validation errors of a 400 response, keyed by parameter name. */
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

/** Thrown if a file storage cannot create an image. */
export class ImageNotCreated extends ApiError {
  /** What an import logs before the error, when it tries to delete the image. */
  readonly cleanupLine: string;

  constructor(path: string, reason: string) {
    super(500, `unable to create image: qemu-img: ${path}: ${reason}`);
    this.cleanupLine = `disk image '${path}' does not exist`;
  }
}

/** Creates a 400 error with one message per parameter. */
export function parameterError(errors: Readonly<Record<string, string>>): ApiError {
  return new ApiError(400, 'Parameter verification failed.', errors);
}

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

/** Thrown when a connection is refused or reset before a response is sent. */
export class ConnectionDropped extends HubError {
  constructor(code: 'ECONNREFUSED' | 'ECONNRESET') {
    super(
      code,
      code === 'ECONNREFUSED' ? 'connection refused' : 'connection reset before a response was sent',
    );
  }
}

/** Thrown in a worker to simulate SIGKILL. Code that catches this error must not clean up. */
export class WorkerKilled extends HubError {
  constructor() {
    super('WORKER_KILLED', 'the worker was killed');
  }
}

/** Thrown in a worker to simulate SIGTERM. The worker cleans up and then fails. */
export class WorkerStopped extends HubError {
  constructor() {
    super('WORKER_STOPPED', 'interrupted by signal');
  }
}

/** Thrown when the tunnel worker of a remote migration has exited or is unreachable. */
export class TunnelClosed extends HubError {
  constructor() {
    super('TUNNEL_CLOSED', 'the migration tunnel is closed');
  }
}

/** Thrown when a control step or world definition refers to an object that does not exist. */
export class ControlError extends HubError {
  constructor(message: string) {
    super('SIMULATOR_CONTROL', message);
  }
}
