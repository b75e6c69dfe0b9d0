import type { Identity } from '../access/permissions.ts';
import type { GuestType } from '../engine/guests.ts';
import type { Worker } from '../engine/tasks.ts';
import type { Volume } from '../engine/volumes.ts';
import { ApiError, serverError, TunnelClosed, WorkerKilled, WorkerStopped } from '../errors.ts';
import { requireGuest } from '../guests/guest-lock.ts';
import type { StorageCall } from '../storage/storage-lock.ts';

/** What the source may ask for through the tunnel. */
export type TunnelCommand =
  | 'version'
  | 'bwlimit'
  | 'disk-import'
  | 'ticket'
  | 'query-disk-import'
  | 'config'
  | 'unlock'
  | 'quit';

/** Whom a tunnel works for, and on which guest. */
export interface TunnelGuest {
  readonly vmid: number;
  readonly type: GuestType;
  readonly identity: Identity;
}

/**
 * The target's end of a remote migration: a worker (`qmtunnel`, `vzmtunnel`) that carries out the source's commands one
 * by one until the source hangs up.
 */
export class Tunnel {
  readonly guest: TunnelGuest;
  /** What was imported so far; a clean-up frees it. */
  readonly volumes: Volume[] = [];
  /** What the guest in the making is locked with; undefined when it has been handed over. */
  lock: 'create' | 'migrate' | undefined = 'create';
  readonly #disconnected = Promise.withResolvers<void>();
  #call: StorageCall | undefined;
  #isQuitting = false;

  constructor(guest: TunnelGuest) {
    this.guest = guest;
  }

  /** The life of the worker. */
  async run(call: StorageCall): Promise<void> {
    this.#call = call;
    call.worker.log('mtunnel started');
    try {
      await Promise.race([this.#disconnected.promise, rejectWhenStopped(call.worker)]);
    } finally {
      this.#call = undefined;
    }
    if (!this.#isQuitting) throw serverError('mtunnel exited unexpectedly');
    call.worker.log('mtunnel exited');
  }

  /** The target's own context; TunnelClosed when its worker has ended. */
  requireOpen(): StorageCall {
    if (!this.#call || this.#call.worker.signal?.aborted) throw new TunnelClosed();
    return this.#call;
  }

  /** Carries out one command. A refusal is worded as it is passed on to the source. */
  async handle<T>(command: TunnelCommand, work: (call: StorageCall) => T | Promise<T>): Promise<T> {
    const call = this.requireOpen();
    call.worker.log(`received command '${command}'`);
    try {
      this.#requireLock(call);
      return await work(call);
    } catch (error) {
      if (error instanceof WorkerKilled || error instanceof WorkerStopped) throw new TunnelClosed();
      if (!(error instanceof ApiError)) throw error;
      throw serverError(`failed to handle '${command}' command - ${describeError(error)}`);
    }
  }

  #requireLock({ cluster, node }: StorageCall): void {
    const { config } = requireGuest(cluster, this.guest.type, { node, vmid: this.guest.vmid });
    if (this.lock !== undefined && config.get('lock') !== this.lock)
      throw serverError('Encountered wrong lock - aborting mtunnel command handling.');
  }

  /** After this nothing but the end of the connection is waited for. */
  quit(): void {
    this.#call?.worker.log('switching to exit-mode, waiting for client to disconnect');
    this.#isQuitting = true;
  }

  /** The connection has ended. */
  disconnect(): void {
    this.#disconnected.resolve();
  }
}

/** Refusals other than plain errors carry their status, and one line for each parameter. */
function describeError({ status, message, errors }: ApiError): string {
  const details = Object.entries(errors ?? {}).map(([key, text]) => `\n${key}: ${text.trimEnd()}`);
  return `${status === 500 ? '' : `${status} `}${message.trimEnd()}${details.join('')}`;
}

function rejectWhenStopped({ signal }: Worker): Promise<never> {
  return new Promise((_, reject) => {
    signal?.addEventListener('abort', () => {
      reject(signal.reason instanceof WorkerStopped ? serverError('received interrupt') : signal.reason);
    });
  });
}
