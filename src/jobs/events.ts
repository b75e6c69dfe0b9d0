import { EventEmitter } from 'node:events';
import type { RunRow, StepRow } from './rows.ts';

/** The outcome of a scan. `errorCode` is set if the scan failed. */
export interface ClusterScanned {
  clusterId: string;
  /** Whether the scan could read the cluster. If false, no template records were updated. */
  reached: boolean;
  templates: number;
  errorCode?: string;
  errorMessage?: string;
}

/** Maps each event name to its payload type. Run and step events contain the updated database row. */
export interface JobEventMap {
  run: [RunRow];
  step: [StepRow];
  template: [];
  scan: [ClusterScanned];
  /** Emitted with a cluster's ID when the cluster has responded to a poll for changes. */
  poll: [string];
  /** Emitted when any process may have paused or resumed a cluster or a link, or changed a stored policy. */
  settings: [];
  /** Emitted with a cluster's ID when another server changes that cluster's runs. */
  remoteChange: [string];
  /**
   * Emitted with the IDs of clusters that were just assigned to this server, so that it can resume any
   * unfinished work on those clusters.
   */
  assigned: [readonly string[]];
}

export type JobEventName = keyof JobEventMap;

export type JobListener<Name extends JobEventName> = (...payload: JobEventMap[Name]) => void;

/** Typed in-process event emitter. Events are not forwarded to other servers. */
export class JobEvents {
  // Every subscription adds listeners, so their number says nothing about a leak.
  readonly #emitter = new EventEmitter().setMaxListeners(0);

  emit<Name extends JobEventName>(name: Name, ...payload: JobEventMap[Name]): void {
    this.#emitter.emit(name, ...payload);
  }

  /** Adds a listener and returns a function that removes it. Listeners must not throw. */
  on<Name extends JobEventName>(name: Name, listener: JobListener<Name>): () => void {
    this.#emitter.on(name, listener);
    return () => void this.#emitter.off(name, listener);
  }
}
