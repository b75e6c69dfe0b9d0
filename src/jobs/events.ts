import type { RunRow, StepRow } from './rows.ts';

export interface TemplateChanged {
  clusterId: string;
  vmid: number;
  /** The template's node; undefined if the template no longer exists. */
  node?: string;
  /** The `kind` of the TemplateChange row. */
  change: string;
}

/** The outcome of a scan. `errorCode` is set if the scan failed. */
export interface ClusterScanned {
  clusterId: string;
  reached: boolean;
  templates: number;
  errorCode?: string;
  errorMessage?: string;
}

/** Maps each event name to its payload type. Run and step events contain the updated database row. */
export interface JobEventMap {
  run: [RunRow];
  step: [StepRow];
  template: [TemplateChanged];
  scan: [ClusterScanned];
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

type Listeners = { [Name in JobEventName]: Set<JobListener<Name>> };

/** Typed in-process event emitter. Events are not forwarded to other servers. */
export class JobEvents {
  readonly #listeners: Listeners = {
    run: new Set(),
    step: new Set(),
    template: new Set(),
    scan: new Set(),
    remoteChange: new Set(),
    assigned: new Set(),
  };

  emit<Name extends JobEventName>(name: Name, ...payload: JobEventMap[Name]): void {
    for (const listener of this.#listeners[name]) listener(...payload);
  }

  /** Adds a listener and returns a function that removes it. Listeners must not throw. */
  on<Name extends JobEventName>(name: Name, listener: JobListener<Name>): () => void {
    this.#listeners[name].add(listener);
    return () => void this.#listeners[name].delete(listener);
  }
}
