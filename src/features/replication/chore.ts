import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { Store } from '../../store/store.ts';

/** Work on a cluster beside its runs, which need not end before it. */
export interface Chore {
  clusterId: string;
  /** What is done, a word: one server at a time does the same on a cluster. */
  what: string;
  signal: AbortSignal;
}

/** What a chore is done with. All of it is refused once another server may do the same. */
export interface ChoreTools {
  client: ProxmoxClient;
  /** What is written goes through its transactions. */
  store: Store;
  /** Aborted as well when the chore is another server's now. */
  signal: AbortSignal;
}
