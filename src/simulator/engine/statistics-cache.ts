/** The statistics that a node last broadcast for a guest. */
export interface GuestStatistics extends GuestMetrics {
  /** Epoch milliseconds. */
  readonly at: number;
  readonly name: string;
  readonly template: 0 | 1;
  /** Host memory usage in bytes. Reported since Proxmox VE 9.0. */
  readonly memhost?: number;
}

/** The last broadcast of each node. As in Proxmox, the data is up to 10 s old. */
export class Statistics {
  readonly guests = new Map<number, GuestStatistics>();
  /** The time of each node's last broadcast. */
  readonly nodes = new Map<string, number>();
  /** The time of each node's last broadcast that reached all nodes. Frozen during a network partition. */
  readonly received = new Map<string, number>();
  /** Nodes that have reported at least one guest. Only these nodes report `memhost`. */
  readonly guestNodes = new Set<string>();
  /** Incremented on every broadcast. */
  generation = 0;
  nextTick: number;
  /** Cached JSON rows of /cluster/resources, valid until the stamp changes. */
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
