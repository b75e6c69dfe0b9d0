import { RE2JS, RE2JSSyntaxException } from 're2js';
import { z } from 'zod';

const times = z.int().positive().optional();
/** Selects the requests that an HTTP fault affects (all by default). `path` is an RE2 pattern. */
const requests = {
  method: z.string().optional(),
  path: z.string().refine(isValidPattern, 'must be a regular expression in RE2 syntax').optional(),
  node: z.string().optional(),
  times,
};
/** Selects the tasks that a fault affects, by type (such as `qmclone`) and the VMID in the UPID. */
const tasks = { type: z.string(), vmid: z.int().optional(), times };

/** The injectable faults. A fault stays active until it is disabled or has triggered `times` times. */
export const faultSchema = z.discriminatedUnion('kind', [
  /**
   * Powers off a node. Direct connections are refused, proxied requests return HTTP 595, and the status of
   * the node's guests becomes `unknown` after 300 s.
   */
  z.object({ kind: z.literal('node-off'), node: z.string() }),
  /** Makes requests proxied to the node fail with HTTP 595 after `afterMs`. The node keeps running. */
  z.object({
    kind: z.literal('node-unreachable'),
    node: z.string(),
    reason: z.string().default('No route to host'),
    afterMs: z.int().default(0),
  }),
  /** Makes requests to the node time out with HTTP 596 after 30 s. The requests are still executed. */
  z.object({
    kind: z.literal('daemon-hung'),
    node: z.string(),
    method: z.string().optional(),
    path: z.string().optional(),
    times,
  }),
  /** Stops pvedaemon, so that login and other privileged endpoints return an empty HTTP 595. */
  z.object({ kind: z.literal('daemon-down'), node: z.string().optional() }),
  /** Isolates `nodes` from the rest of the cluster. Requests across the partition return HTTP 595. */
  z.object({
    kind: z.literal('partition'),
    nodes: z.array(z.string()).min(1),
    reason: z.string().default('No route to host'),
    afterMs: z.int().default(0),
  }),
  z.object({ kind: z.literal('no-quorum') }),
  /** Simulates a full storage, so that allocating or copying a volume fails. A copy to LVM-thin loses data instead. */
  z.object({ kind: z.literal('storage-full'), storage: z.string(), node: z.string().optional() }),
  /** Exhausts the metadata of an LVM-thin pool, which then discards writes although it reports free space. */
  z.object({ kind: z.literal('metadata-full'), storage: z.string(), node: z.string().optional() }),
  /** Takes a storage offline, so that it reports `active: 0` and cannot be used. */
  z.object({ kind: z.literal('storage-offline'), storage: z.string(), node: z.string().optional() }),
  /** Holds a storage's lock, so that operations on the storage time out after 10 s. */
  z.object({ kind: z.literal('storage-locked'), storage: z.string(), node: z.string().optional() }),
  /**
   * Fails a listing of a file-based storage with HTTP 500, as if another task had deleted or renamed a disk while
   * Proxmox was reading the sizes. A listing without disks succeeds.
   */
  z.object({ kind: z.literal('listing-fails'), storage: z.string(), node: z.string().optional(), times }),
  /** Makes image copies fail with ENOSPC. Allocating an empty volume still succeeds. */
  z.object({
    kind: z.literal('copy-fails'),
    node: z.string().optional(),
    message: z.string().default('No space left on device'),
  }),
  /** Delays each volume creation by `ms`. The storage stays locked during the delay. */
  z.object({
    kind: z.literal('slow-volumes'),
    ms: z.int(),
    node: z.string().optional(),
    storage: z.string().optional(),
  }),
  /** Makes a deleted guest keep the lock `destroyed` for `ms`, as if its task were waiting to remove its permissions. */
  z.object({ kind: z.literal('slow-deletion'), ms: z.int(), vmid: z.int().optional(), times }),
  /** Makes matching tasks fail with `message`, before (`start`), while (`midway`) or after (`end`) doing their work. */
  z.object({
    kind: z.literal('task-fails'),
    ...tasks,
    message: z.string(),
    when: z.enum(['start', 'midway', 'end']).default('start'),
    /** How long a task works before it fails `midway`. It cleans up as if it had been stopped. */
    afterMs: z.int().default(1000),
  }),
  /** Makes matching tasks hang after `afterMs`, or at their end if that comes first, until they are stopped. */
  z.object({ kind: z.literal('task-hangs'), ...tasks, afterMs: z.int().default(1000) }),
  /** Fails the requests for matching tasks with `got no worker upid`. The locks that a request has set remain. */
  z.object({ kind: z.literal('fork-fails'), ...tasks }),
  /** Kills matching tasks after `afterMs`, leaving their guests locked. */
  z.object({ kind: z.literal('worker-killed'), ...tasks, afterMs: z.int().default(1000) }),
  /** Makes a migration fail before (`early`) or after (`late`) the guest moves to the target node. */
  z.object({
    kind: z.literal('migration-breaks'),
    when: z.enum(['early', 'late']),
    vmid: z.int().optional(),
    times,
    message: z
      .string()
      .default("storage migration failed - Can't connect to destination address using public key"),
  }),
  /**
   * Interrupts a cross-cluster migration. `at` selects the stage, `by` selects the cause, and `vmid` selects
   * the source guest. A network outage or full storage lasts for `ms` milliseconds.
   */
  z.object({
    kind: z.literal('transfer-breaks'),
    at: z.enum(['opened', 'sending', 'imported', 'configured', 'unlocked', 'deleting', 'deleted']),
    by: z.enum([
      'source-stopped',
      'source-killed',
      'tunnel-stopped',
      'tunnel-killed',
      'network-cut',
      'storage-full',
    ]),
    vmid: z.int().optional(),
    ms: z.int().positive().default(60_000),
    times,
  }),
  /**
   * Blocks traffic between this cluster and the cluster `other`, or all other clusters by default. With `drops`, packets
   * get no response, as behind a firewall, and `remote_migrate` responds with HTTP 596 after 30 s and starts no task.
   */
  z.object({
    kind: z.literal('clusters-apart'),
    other: z.string().optional(),
    drops: z.boolean().optional(),
  }),
  /** Truncates the body of a 200 response. */
  z.object({ kind: z.literal('broken-json'), ...requests }),
  /** Resets the connection without responding, either before or after the request is executed. */
  z.object({ kind: z.literal('cut-connection'), when: z.enum(['before', 'after']), ...requests }),
  /** Executes requests immediately but delays the responses by `ms`. */
  z.object({ kind: z.literal('slow-answers'), ms: z.int(), ...requests }),
  /** Returns the configured error response for matching requests instead of executing them. */
  z.object({
    kind: z.literal('refuse'),
    status: z.int(),
    reason: z.string(),
    message: z.string().optional(),
    ...requests,
  }),
  /** Stops statistics updates from `node`, or from all nodes if `node` is omitted. */
  z.object({ kind: z.literal('stale-resources'), node: z.string().optional() }),
  /** For 2 s after each statistics update, every second guest list shows the earlier statistics again. */
  z.object({ kind: z.literal('resources-step-back') }),
  /** Simulates another client taking the requested VMID just before a clone starts. */
  z.object({
    kind: z.literal('vmid-taken'),
    where: z.enum(['same-node', 'other-node']).default('other-node'),
    times,
  }),
  /** Makes the guest's operating system ignore shutdown requests, so that they time out. */
  z.object({ kind: z.literal('ignores-shutdown'), vmid: z.int() }),
  /** Locks the guest, as a backup would, until the fault is disabled. */
  z.object({ kind: z.literal('guest-locked'), vmid: z.int(), lock: z.string().default('backup') }),
]);

export type Fault = z.output<typeof faultSchema>;
export type FaultKind = Fault['kind'];
export type FaultInput = z.input<typeof faultSchema>;

function isValidPattern(pattern: string): boolean {
  try {
    RE2JS.compile(pattern);
    return true;
  } catch (error) {
    if (error instanceof RE2JSSyntaxException) return false;
    throw error;
  }
}

type FaultByKind<K extends FaultKind> = Extract<Fault, { kind: K }>;

type StorageFaultKind = Extract<Fault, { storage: string }>['kind'];

interface Entry {
  readonly id: string;
  readonly fault: Fault;
  remaining: number;
}

/** The active faults of a cluster. */
export class FaultRegistry {
  #entries: readonly Entry[] = [];
  #created = 0;

  /** Enables a fault and returns its ID. Replaces any fault with the same ID. */
  enable(fault: Fault, id?: string): string {
    this.#created += 1;
    const name = id ?? `fault-${this.#created}`;
    const times = 'times' in fault ? fault.times : undefined;
    this.disable({ id: name });
    this.#entries = [...this.#entries, { id: name, fault, remaining: times ?? Number.POSITIVE_INFINITY }];
    return name;
  }

  /** Disables and returns the faults that match the filter (all by default). */
  disable(filter: { readonly id?: string | undefined; readonly kind?: string | undefined } = {}): Fault[] {
    const matches = (entry: Entry): boolean =>
      (filter.id === undefined || entry.id === filter.id) &&
      (filter.kind === undefined || entry.fault.kind === filter.kind);
    const removed = this.#entries.filter(matches);
    this.#entries = this.#entries.filter((entry) => !matches(entry));
    return removed.map((entry) => entry.fault);
  }

  list(): { readonly id: string; readonly fault: Fault }[] {
    return this.#entries.map(({ id, fault }) => ({ id, fault }));
  }

  /** Returns the first matching fault without counting it as triggered. */
  find<K extends FaultKind>(
    kind: K,
    matches: (fault: FaultByKind<K>) => boolean = () => true,
  ): FaultByKind<K> | undefined {
    return this.#findEntry(kind, matches)?.fault;
  }

  /** Returns whether a storage has a fault of the given kind on a node. */
  affectsStorage(kind: StorageFaultKind, storage: string, node: string): boolean {
    return (
      this.find(kind, (fault) => fault.storage === storage && (fault.node ?? node) === node) !== undefined
    );
  }

  /** Triggers and returns the first matching fault. A fault is disabled after `times` triggers. */
  trigger<K extends FaultKind>(
    kind: K,
    matches: (fault: FaultByKind<K>) => boolean = () => true,
  ): FaultByKind<K> | undefined {
    const found = this.#findEntry(kind, matches);
    if (!found) return undefined;
    found.entry.remaining -= 1;
    if (found.entry.remaining <= 0) this.disable({ id: found.entry.id });
    return found.fault;
  }

  #findEntry<K extends FaultKind>(
    kind: K,
    matches: (fault: FaultByKind<K>) => boolean,
  ): { readonly entry: Entry; readonly fault: FaultByKind<K> } | undefined {
    for (const entry of this.#entries) {
      const { fault } = entry;
      if (isKind(fault, kind) && matches(fault)) return { entry, fault };
    }
    return undefined;
  }
}

function isKind<K extends FaultKind>(fault: Fault, kind: K): fault is FaultByKind<K> {
  return fault.kind === kind;
}

/** Returns the network partition that separates two nodes, if any. */
export function findPartition(
  faults: FaultRegistry,
  from: string,
  to: string,
): FaultByKind<'partition'> | undefined {
  return faults.find('partition', ({ nodes }) => nodes.includes(from) !== nodes.includes(to));
}
