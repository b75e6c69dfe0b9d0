/** The statistics that a node last broadcast for a guest. */
export interface GuestStatistics extends GuestMetrics {
  /** The time of the broadcast in epoch milliseconds. */
  readonly at: number;
  readonly name: string;
  readonly template: 0 | 1;
  /** Host memory usage in bytes. Reported since Proxmox VE 9.0. */
  readonly memhost?: number;
}

/** A cache of the statistics that nodes broadcast. As in Proxmox, the data is up to 10 s old. */
export class Statistics {
  readonly guests = new Map<number, GuestStatistics>();
  /** The time of each node's last broadcast. */
  readonly nodes = new Map<string, number>();
  /** For each node, the time of its most recent statistics broadcast that reached all other nodes. */
  readonly received = new Map<string, number>();
  /** Nodes that have broadcast guest statistics. Only these nodes report the `memhost` field. */
  readonly guestNodes = new Set<string>();
  /** A counter that is incremented on every statistics broadcast. */
  generation = 0;
  nextTick: number;
  /** What one API worker still has from before the last broadcast, and the number of guest lists since then. */
  workerCache?: {
    readonly guests: ReadonlyMap<number, GuestStatistics>;
    readonly until: number;
    lists: number;
  };
  /** The cached JSON rows of `/cluster/resources`. `stamp` is used to detect whether they are stale. */
  rows: { readonly stamp: string; readonly texts: Map<string, string> } = { stamp: '', texts: new Map() };

  constructor(now: number) {
    this.nextTick = now;
  }
}

/** A guest's resource usage and limits. Sizes are in bytes and uptime is in seconds. */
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
