import type { RunRow, StepRow } from './rows.ts';

/** A template's row appeared or changed. */
export interface TemplateChanged {
  clusterId: string;
  vmid: number;
  /** Undefined when it is gone. */
  node?: string;
  /** What happened, as stored in TemplateChange. */
  change: string;
}

/** A cluster was scanned: rows are up to date, or the scan failed and `errorCode` says how. */
export interface ClusterScanned {
  clusterId: string;
  reached: boolean;
  templates: number;
  errorCode?: string;
  /** The same in words. */
  errorMessage?: string;
}

/** What listeners hear, by event name. Payloads of runs and steps are rows as they are stored at that moment. */
export interface JobEventMap {
  run: [RunRow];
  step: [StepRow];
  template: [TemplateChanged];
  scan: [ClusterScanned];
  /** Another server has written something about runs of the cluster with this id. */
  elsewhere: [string];
  /** Clusters with these ids have come to this server: another one may have left something undone. */
  taken: [readonly string[]];
}

export type JobEventName = keyof JobEventMap;

export type JobListener<Name extends JobEventName> = (...payload: JobEventMap[Name]) => void;

type Listeners = { [Name in JobEventName]: Set<JobListener<Name>> };

/** Tells what happens in this process. Another server on the same store tells its own part only. */
export class JobEvents {
  readonly #listeners: Listeners = {
    run: new Set(),
    step: new Set(),
    template: new Set(),
    scan: new Set(),
    elsewhere: new Set(),
    taken: new Set(),
  };

  emit<Name extends JobEventName>(name: Name, ...payload: JobEventMap[Name]): void {
    for (const listener of this.#listeners[name]) listener(...payload);
  }

  /** Adds a listener and returns the function that takes it away again. Listeners must not throw. */
  on<Name extends JobEventName>(name: Name, listener: JobListener<Name>): () => void {
    this.#listeners[name].add(listener);
    return () => void this.#listeners[name].delete(listener);
  }
}
