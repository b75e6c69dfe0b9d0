import { filesize } from 'filesize';
import type { Reason } from '../../domain/reason.ts';
import type { ObservedStorage } from '../../inventory/observation.ts';
import { getStorageKey, isThinStorage, parseStorageKey } from './storage.ts';

/** The space that a step needs on one storage. Storages are identified by `getStorageKey`. */
export interface SpaceUse {
  key: string;
  /** The disk's virtual size in bytes, which may exceed the amount of data on the disk. */
  bytes: number;
  /** The bytes that the copy will occupy on thin storage, if Proxmox reports the data of the source disk. */
  data?: number;
  /** Key of the source storage. */
  from: string;
  /** Identifies the recipient, usually a node. Each recipient gets at most one copy of a source disk. */
  target: string;
}

/** The storage space that one copy needs. */
export interface SpaceDemand {
  /** Space used on the target node. */
  permanent: SpaceUse[];
  /** Space used on the source node until the copy has migrated. */
  temporary: SpaceUse[];
}

/** The options of a cluster's replication policy that limit the space that copies may use. */
export interface SpacePolicy {
  /** The percentage of each storage's capacity that must stay free. */
  reservePercent: number;
  overcommit?: number;
}

type StorageSpace = Omit<ObservedStorage, 'content' | 'active'>;

/** Tracks the free space of each storage as a plan adds copies. */
export interface SpaceLedger {
  /** Reserves storage space for a copy. Returns any overcommit warnings, or the reason it does not fit. */
  reserve(demand: SpaceDemand): { reason: Reason } | { warnings: Reason[] };
  /** Returns the usable bytes minus the reservations. Negative if the storage is overcommitted. */
  getUnreservedBytes(key: string): number | undefined;
}

interface StorageBalance {
  /** The free space in bytes, excluding the storage reserve. */
  free: number;
  thin: boolean;
  /** Whether less than a tenth of the storage is free, so that overcommitting it would endanger its disks. */
  isLow: boolean;
  /**
   * The planned copies in bytes, grouped by source storage and target node: their virtual size, their known
   * data, and the virtual size of the disks whose data is unknown.
   */
  reserved: ReadonlyMap<string, { bytes: number; data: number; unknown: number; from: string }>;
}

type SpaceCheckResult = { reason: Reason } | { warnings: Reason[]; balance: StorageBalance };

/**
 * Creates a ledger from the free space that each storage reports. A storage that reports no value is treated
 * as unlimited. The policy's reserve does not count as free space, even for a temporary clone.
 *
 * On thin-provisioned storage, reservations may total `overcommit` times the free space. If `overcommit` is
 * not set, reservations are accepted as long as their estimated data fits.
 */
export function createSpaceLedger(storages: readonly StorageSpace[], policy: SpacePolicy): SpaceLedger {
  const balances = createBalances(storages, policy);
  const used = getUsedBytes(storages);
  const check = (key: string, uses: readonly SpaceUse[], code: SpaceCode): SpaceCheckResult | undefined => {
    const balance = balances.get(key);
    return balance && checkSpace({ key, uses, code, balance, used, policy });
  };
  return {
    getUnreservedBytes(key) {
      const balance = balances.get(key);
      return balance && balance.free - sum([...balance.reserved.values()].map(({ bytes }) => bytes));
    },
    reserve(demand) {
      const permanent = [...Map.groupBy(demand.permanent, ({ key }) => key)].map(
        ([key, uses]) => [key, check(key, uses, 'NO_SPACE')] as const,
      );
      const temporary = [...Map.groupBy(demand.temporary, ({ key }) => key)].map(([key, uses]) =>
        check(key, uses, 'NO_SPACE_ON_SOURCE'),
      );
      const results = [...permanent.map(([, result]) => result), ...temporary];
      const blocked = results.find((result) => result && 'reason' in result);
      if (blocked && 'reason' in blocked) return { reason: blocked.reason };
      // Temporary space is not reserved, because it is released before the next copy.
      for (const [key, result] of permanent)
        if (result && 'balance' in result) balances.set(key, result.balance);
      return {
        warnings: results.flatMap((result) => (result && 'warnings' in result ? result.warnings : [])),
      };
    },
  };
}

type SpaceCode = 'NO_SPACE' | 'NO_SPACE_ON_SOURCE';

interface SpaceCheckInput {
  key: string;
  uses: readonly SpaceUse[];
  code: SpaceCode;
  balance: StorageBalance;
  /** Used space of each storage in bytes, indexed by storage key. */
  used: ReadonlyMap<string, number>;
  policy: SpacePolicy;
}

function checkSpace({ key, uses, code, balance, used, policy }: SpaceCheckInput): SpaceCheckResult {
  const { overcommit, reservePercent } = policy;
  const next = { ...balance, reserved: addReservations(balance, uses) };
  const total = (field: 'bytes' | 'data' | 'unknown') =>
    sum([...next.reserved.values()].map((entry) => entry[field]));
  const bytes = total('bytes');
  const { free, thin, isLow } = balance;
  if (bytes <= free) return { warnings: [], balance: next };
  const reserve = reservePercent > 0 ? ` above the policy's ${reservePercent}% reserve (reservePercent)` : '';
  const isTooFull = thin && total('data') > free;
  const needed = isTooFull ? total('data') : bytes;
  const needs = `The copies planned for storage ${key} need ${formatBytes(needed)}, but only ${formatBytes(free)} is free${reserve}`;
  const written = estimateWrittenBytes(next, used);
  const thinBytes = Math.max(total('data'), overcommit === undefined ? written : bytes / overcommit);
  const cause = { type: 'storage', ...parseStorageKey(key), neededBytes: thin ? thinBytes : bytes } as const;
  const block = (overcommitAdvice?: string): SpaceCheckResult => {
    // Name the missing bytes only if they are known. They are unknown if the storage is already within its reserve
    // (`free` is then 0 and does not show by how much), or if the disks may need less than their nominal size.
    const amount = free > 0 && !overcommitAdvice ? `at least ${formatBytes(needed - free)}` : 'some space';
    const advice = overcommitAdvice && !isLow ? overcommitAdvice : `Free ${amount} or choose another storage`;
    return { reason: { code, message: `${needs}. ${advice}`, cause } };
  };
  // A pool that has reached its reserve takes no copy, even if the source reports no data.
  if (!thin || isTooFull || free === 0) return block();
  // Warn about overcommitment only if the estimated data needs more than half of the free space. Below that, the copies
  // fit even if the estimate is far too low.
  const accept = (message: string): SpaceCheckResult => ({
    warnings: 2 * (total('data') + total('unknown')) <= free ? [] : [{ code: 'OVERCOMMITTED', message }],
    balance: next,
  });
  const limit = `increase the policy's overcommit factor`;
  if (overcommit === undefined) {
    if (written > free) return block(`Free some space or, if the disks are sparse, ${limit}`);
    const message = `${needs}. The copies fit as long as they stay thin-provisioned (their data is estimated at up to ${formatBytes(written)})`;
    return accept(message);
  }
  if (bytes > overcommit * free) return block(`Free some space or ${limit} (currently ${overcommit})`);
  const message = `${needs}. The policy's overcommit factor of ${overcommit} allows this, but the disks must stay thin-provisioned`;
  return accept(message);
}

function addReservations(
  { reserved }: StorageBalance,
  uses: readonly SpaceUse[],
): StorageBalance['reserved'] {
  const next = new Map(reserved);
  for (const { from, target, bytes, data } of uses) {
    const group = `${from} ${target}`;
    const before = next.get(group) ?? { bytes: 0, data: 0, unknown: 0 };
    const unknown = before.unknown + (data === undefined ? bytes : 0);
    next.set(group, { from, bytes: before.bytes + bytes, data: before.data + (data ?? 0), unknown });
  }
  return next;
}

/**
 * Estimates the most data that the planned copies will write: their known data or else their nominal size,
 * but no more than their source storage holds. Compression can make the estimate too low.
 */
function estimateWrittenBytes({ reserved }: StorageBalance, used: ReadonlyMap<string, number>): number {
  return sum(
    [...reserved.values()].map(({ data, unknown, from }) =>
      Math.min(data + unknown, used.get(from) ?? Infinity),
    ),
  );
}

/**
 * Computes the space available for copies on each storage: its free space minus the policy's reserve. If
 * nodes report different values for a shared storage, the lowest value is used.
 */
function createBalances(
  storages: readonly StorageSpace[],
  { reservePercent }: SpacePolicy,
): Map<string, StorageBalance> {
  const balances = new Map<string, StorageBalance>();
  for (const storage of storages) {
    const { available, total = 0 } = storage;
    const key = getStorageKey(storage);
    if (available === undefined) continue;
    const usable = Math.max(0, available - getReserveBytes(total, reservePercent));
    const free = Math.min(usable, balances.get(key)?.free ?? usable);
    balances.set(key, { free, thin: isThinStorage(storage), isLow: free <= total / 10, reserved: new Map() });
  }
  return balances;
}

/** Returns the bytes that copies must leave free on a storage with a capacity of `total` bytes. */
export function getReserveBytes(total: number, reservePercent: number): number {
  return Math.ceil((total * reservePercent) / 100);
}

/** Storage types that commonly compress, so that their usage is no upper bound for a copy of their data. */
const compressingTypes: ReadonlySet<string> = new Set(['zfspool', 'zfs', 'btrfs']);

function getUsedBytes(storages: readonly StorageSpace[]): Map<string, number> {
  return new Map(
    storages.flatMap((storage) => {
      const { total, available, type } = storage;
      return total === undefined || available === undefined || compressingTypes.has(type)
        ? []
        : [[getStorageKey(storage), total - available]];
    }),
  );
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, entry) => total + entry, 0);
}

export function formatBytes(bytes: number): string {
  return filesize(Math.max(0, bytes), { standard: 'iec', round: 1, pad: true });
}
