import type { Identity } from '../access/permissions.ts';
import type { Cluster } from '../engine/cluster.ts';
import type { Guest } from '../engine/guests.ts';
import { splitList } from '../engine/property-string.ts';
import { startTask } from '../engine/start-task.ts';
import { createSilentWorker, isSuccess, type Worker } from '../engine/tasks.ts';
import { serverError } from '../errors.ts';
import type { CloneRequest } from '../guests/clone-plan.ts';
import { requireGuest } from '../guests/guest-lock.ts';
import type { StorageCall } from '../storage/storage-lock.ts';

/** An authenticated, authorized and validated API call. */
export interface ApiCall {
  readonly cluster: Cluster;
  readonly identity: Identity;
  /** The node that executes the call. */
  readonly node: string;
  /** The node that received the request. */
  readonly contacted: string;
  readonly parameters: Parameters;
  /** The file of a multipart request. */
  readonly upload?: Buffer | undefined;
}

export type Handler = (call: ApiCall) => unknown;
/** Handlers keyed by endpoint ID, such as `GET /version`. */
export type Handlers = Readonly<Record<string, Handler>>;

/** Starts a worker task for the call and returns its UPID. */
export async function forkWorker(
  { cluster, identity, node }: ApiCall,
  { type, id }: { readonly type: string; readonly id: string | number },
  run: (call: StorageCall) => Promise<void>,
): Promise<string> {
  const task = await startTask(cluster, {
    node,
    type,
    id: String(id),
    identity,
    run: (worker: Worker) => run({ cluster, worker, node }),
  });
  return task.upid;
}

/** Waits up to `seconds` for a task. Returns null if it succeeded, and its UPID if it is still running. */
export async function waitForTask(
  { cluster }: ApiCall,
  upid: string,
  { seconds = 0, prefix }: { readonly seconds: number | undefined; readonly prefix: string },
): Promise<string | null> {
  const task = cluster.tasks.find(upid);
  if (!task || seconds === 0) return upid;
  const end = new AbortController();
  await Promise.race([task.ended, cluster.clock.sleep(seconds * 1000, end.signal)]);
  end.abort();
  if (task.endedAt === undefined) return upid;
  if (!isSuccess(task.exitStatus)) throw serverError(`${prefix}${task.exitStatus}`);
  return null;
}

/** Creates the context for an operation that runs in the request handler instead of a task. */
export function createRequestContext({ cluster, node }: ApiCall): StorageCall {
  return { cluster, node, worker: createSilentWorker(cluster.clock) };
}

/** Returns the guest identified by `vmid`. Throws if it is not on the node that executes the call. */
export function requireCallGuest({ cluster, node, parameters }: ApiCall, type: Guest['type']): Guest {
  return requireGuest(cluster, type, { node, vmid: parameters.requireInteger('vmid') });
}

/** Reads the clone parameters that VMs and containers have in common. */
export function readCloneRequest({ identity, node, parameters }: ApiCall): CloneRequest {
  const target = parameters.text('target');
  return {
    identity,
    node,
    vmid: parameters.requireInteger('vmid'),
    newid: parameters.requireInteger('newid'),
    full: parameters.flag('full'),
    description: parameters.text('description'),
    pool: parameters.text('pool'),
    snapname: parameters.text('snapname'),
    storage: parameters.text('storage'),
    target: target === node || target === 'localhost' ? undefined : target,
    bwlimit: parameters.integer('bwlimit'),
  };
}

/** An unvalidated parameter: a form string, a JSON value or a repeated parameter. */
export type RawValue = string | number | boolean | readonly string[];
export type RawParameters = ReadonlyMap<string, RawValue>;

/** The validated parameters of a call. */
export class Parameters {
  readonly #values: ReadonlyMap<string, string>;

  constructor(values: ReadonlyMap<string, string>) {
    this.#values = values;
  }

  text(name: string): string | undefined {
    return this.#values.get(name);
  }

  /** Returns the value of a required parameter. */
  require(name: string): string {
    return this.#values.get(name) ?? '';
  }

  integer(name: string): number | undefined {
    const text = this.#values.get(name);
    return text === undefined ? undefined : Number(text);
  }

  requireInteger(name: string): number {
    return Number(this.require(name));
  }

  flag(name: string): boolean | undefined {
    const text = this.#values.get(name);
    return text === undefined ? undefined : text === '1';
  }

  /** Returns the items of a list parameter, or an empty array if the parameter is absent. */
  list(name: string): string[] {
    return splitList(this.#values.get(name) ?? '');
  }

  has(name: string): boolean {
    return this.#values.has(name);
  }

  entries(): [string, string][] {
    return [...this.#values];
  }
}
