import type { Identity } from '../access/permissions.ts';
import type { Cluster } from '../engine/cluster.ts';
import { splitList } from '../engine/property-string.ts';
import { startTask } from '../engine/start-task.ts';
import { createSilentWorker, type Worker } from '../engine/tasks.ts';
import type { StorageCall } from '../storage/storage-lock.ts';

/** A call that has passed all checks. */
export interface ApiCall {
  readonly cluster: Cluster;
  readonly identity: Identity;
  /** The node that carries it out. */
  readonly node: string;
  /** The node that was contacted. */
  readonly contacted: string;
  readonly parameters: Parameters;
}

export type Handler = (call: ApiCall) => unknown;
/** Handlers by endpoint id: `GET /version`. */
export type Handlers = Readonly<Record<string, Handler>>;

/** Forks a worker for the call and answers with its UPID. */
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

/** A call's own context for work that needs no task. */
export function createRequestContext({ cluster, node }: ApiCall): StorageCall {
  return { cluster, node, worker: createSilentWorker(cluster.clock) };
}

/** A parameter as it came: form text, JSON value, or several values of one name. */
export type RawValue = string | number | boolean | readonly string[];
export type RawParameters = ReadonlyMap<string, RawValue>;

/** Checked parameters of a call. */
export class Parameters {
  readonly #values: ReadonlyMap<string, string>;

  constructor(values: ReadonlyMap<string, string>) {
    this.#values = values;
  }

  text(name: string): string | undefined {
    return this.#values.get(name);
  }

  /** A parameter that the schema demands. */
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

  /** Items of a list; empty when it was not given. */
  list(name: string): string[] {
    return splitList(this.#values.get(name) ?? '');
  }

  has(name: string): boolean {
    return this.#values.has(name);
  }

  /** Everything that was given, in order. */
  entries(): [string, string][] {
    return [...this.#values];
  }
}
