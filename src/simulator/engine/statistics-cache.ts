/** What a node last told about one of its guests. */
export interface GuestStatistics extends GuestMetrics {
  /** Epoch milliseconds. */
  readonly at: number;
  readonly name: string;
  readonly template: 0 | 1;
  /** What it costs its host, bytes; only some versions tell. */
  readonly memhost?: number;
}

/** What each node broadcast last; everything here is up to 10 s old on purpose. */
export class Statistics {
  readonly guests = new Map<number, GuestStatistics>();
  /** Node to the time of its last broadcast. */
  readonly nodes = new Map<string, number>();
  /** The same, but of the last broadcast that reached every node: a partition of the network stops it. */
  readonly received = new Map<string, number>();
  /** Nodes that have told about a guest before: from then on they tell `memhost` too, where the version does. */
  readonly guestNodes = new Set<string>();
  /** Counts up with every broadcast. */
  generation = 0;
  nextTick: number;
  /** Rows of /cluster/resources as JSON, good as long as the stamp is. */
  rows: { readonly stamp: string; readonly texts: Map<string, string> } = { stamp: '', texts: new Map() };

  constructor(now: number) {
    this.nextTick = now;
  }
}

/** What a guest uses and may use. Sizes in bytes, uptime in seconds. */
export interface GuestMetrics {
  readonly status: 'running' | 'stopped';
  readonly uptime: number;
  readonly cpu: number;
  readonly maxcpu: number;
  readonly mem: number;
  readonly maxmem: number;
  readonly disk: number;
  readonly maxdisk: number;
  readonly netin: number;
  readonly netout: number;
  readonly diskread: number;
  readonly diskwrite: number;
}
