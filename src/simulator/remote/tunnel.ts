import type { Identity } from '../access/permissions.ts';
import type { GuestType } from '../engine/guests.ts';
import type { Worker } from '../engine/tasks.ts';
import type { Volume } from '../engine/volumes.ts';
import { ApiError, serverError, TunnelClosed, WorkerKilled, WorkerStopped } from '../errors.ts';
import { requireGuest } from '../guests/guest-lock.ts';
import type { StorageCall } from '../storage/storage-lock.ts';

export type TunnelCommand =
  | 'version'
  | 'identity'
  | 'bwlimit'
  | 'disk-import'
  | 'ticket'
  | 'query-disk-import'
  | 'config'
  | 'unlock'
  | 'quit';

/** The guest being received through a migration tunnel, and the user or token that opened the tunnel. */
export interface TunnelGuest {
  readonly vmid: number;
  readonly type: GuestType;
  readonly identity: Identity;
}

/**
 * The target side of a remote migration: a `qmtunnel` or `vzmtunnel` worker that executes commands
 * sequentially until the source disconnects.
 */
export class Tunnel {
  readonly guest: TunnelGuest;
  /** The volumes imported so far, which are freed on rollback. */
  readonly volumes: Volume[] = [];
  /** The configuration lock that the incoming guest should have, or undefined after it is unlocked. */
  lock: 'create' | 'migrate' | undefined = 'create';
  readonly #disconnected = Promise.withResolvers<void>();
  #call: StorageCall | undefined;
  #isQuitting = false;

  constructor(guest: TunnelGuest) {
    this.guest = guest;
  }

  /** Runs the tunnel worker until the source disconnects or the task is stopped. */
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

  /** Returns the worker context. Throws TunnelClosed if the worker has exited. */
  requireOpen(): StorageCall {
    if (!this.#call || this.#call.worker.signal?.aborted) throw new TunnelClosed();
    return this.#call;
  }

  /** Executes a tunnel command. Errors are formatted as Proxmox reports them to the source cluster. */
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

  /** Ends command processing. The tunnel worker then waits for the source cluster to disconnect. */
  quit(): void {
    this.#call?.worker.log('switching to exit-mode, waiting for client to disconnect');
    this.#isQuitting = true;
  }

  disconnect(): void {
    this.#disconnected.resolve();
  }
}

/** Formats an API error as text, with one line per invalid parameter. Status 500 is omitted. */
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
