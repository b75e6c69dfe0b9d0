/**
 * What the reader of a cluster knows, and when it asks Proxmox again. The manual's table "When a change is noticed" is
 * generated from `facts`, so run `npm run docs` after a change.
 */

export type ClusterEvent =
  /** Someone asks for a scan of the whole cluster. */
  | 'scan-requested'
  /** Someone asks for something that begins with a scan, such as a plan or a removal. */
  | 'request-made'
  /** The next scan must not miss a lost disk. */
  | 'volumes-needed'
  /** A run has made copies, which the watch cannot compare until a scan has seen them. */
  | 'copies-made'
  /** A scan shows that guests may differ from their readings, or Template Hub has written their notes. */
  | 'reading-outdated'
  /** Guests have changed in a way that no later poll would see. */
  | 'guests-changed'
  /** A scan could not reach the cluster. */
  | 'cluster-lost';

interface Fact {
  /** The changes that the fact shows. */
  readonly shows: string;
  /** In milliseconds, unless each poll of the watch or each scan reads the fact. */
  readonly maxAge: number | 'poll' | 'scan';
  readonly expiredBy: readonly ClusterEvent[];
  readonly onFailure: string;
}

const minute = 60_000;
const hour = 60 * minute;

/** This many copies are reread as often as the originals. More take turns, but none waits longer than `facts.copies` says. */
export const copiesPerPeriod = 300;

export const facts = {
  resources: {
    shows: 'A template is made, deleted, renamed or migrated. A node or storage fails',
    maxAge: 'poll',
    expiredBy: ['copies-made', 'guests-changed', 'cluster-lost'],
    onFailure: 'Nothing counts as deleted',
  },
  tasks: {
    shows: 'An original is rebuilt, restored or resized',
    maxAge: 'poll',
    expiredBy: [],
    onFailure: 'Scans find the change later',
  },
  disks: {
    shows: "An original's disk is replaced or written to",
    maxAge: 5 * minute,
    expiredBy: [],
    onFailure: 'The storage is listed',
  },
  configurations: {
    shows: "A template's settings or an original's firewall are edited, or a disk is moved",
    maxAge: 10 * minute,
    expiredBy: ['scan-requested', 'request-made', 'reading-outdated', 'guests-changed'],
    onFailure: 'The template keeps its state',
  },
  copies: {
    shows: `A copy's settings are edited or its disk is moved, among more than ${copiesPerPeriod} copies`,
    maxAge: hour,
    expiredBy: ['scan-requested', 'request-made', 'reading-outdated', 'guests-changed'],
    onFailure: 'The copy keeps its state',
  },
  // On file storage, a listing runs `qemu-img` for every disk of every guest (`list_images` in pve-storage).
  volumes: {
    shows: 'Any other volume is deleted, or an ISO image is added',
    maxAge: hour,
    expiredBy: ['scan-requested', 'request-made', 'volumes-needed', 'cluster-lost'],
    onFailure: 'No disk counts as missing',
  },
  copyFirewalls: {
    shows: "A copy's firewall is edited",
    maxAge: 24 * hour,
    expiredBy: ['scan-requested'],
    onFailure: 'The copy keeps its state',
  },
  permissions: {
    shows: 'An ACL entry, role or group changes',
    maxAge: 'scan',
    expiredBy: [],
    onFailure: 'The last reading stays, but gives no template trust',
  },
  privileges: {
    shows: "Template Hub's account loses a privilege",
    maxAge: 10 * minute,
    expiredBy: [],
    onFailure: 'The last result stays',
  },
  bridges: {
    shows: 'A bridge or a snippet is removed',
    maxAge: hour,
    expiredBy: [],
    onFailure: 'The last result stays',
  },
  versions: {
    shows: 'A node is upgraded without a restart',
    maxAge: hour,
    expiredBy: [],
    onFailure: 'The next scan asks again',
  },
} as const satisfies Record<string, Fact>;

/** Returns whether a reading may still be used. Times are in epoch milliseconds, and the clock may have been set back. */
export function isFresh({ maxAge }: { maxAge: number }, readAt: number, now: number): boolean {
  return Math.abs(now - readAt) < maxAge;
}

export function isExpiredBy({ expiredBy }: Pick<Fact, 'expiredBy'>, event: ClusterEvent): boolean {
  return expiredBy.includes(event);
}
