import { filesize } from 'filesize';
import type { ObservedStorage } from '../../inventory/observation.ts';
import { blockedBy, type Reason, type Warning } from './reasons.ts';
import { getStorageKey, isThinStorage } from './storage.ts';

/** Bytes that a step puts on a storage; storages by their keys as `getStorageKey` makes them. */
export interface SpaceUse {
  key: string;
  /** The size of the disks, whatever is written on them. */
  bytes: number;
  /** The storage that they lie on now. */
  from: string;
  /** The node that they are for in the end. */
  target: string;
}

/** The storage space that one copy needs. */
export interface SpaceDemand {
  /** What stays on storages of the target for good. */
  permanent: SpaceUse[];
  /** What lies on storages of the source's node until the copy has moved. */
  temporary: SpaceUse[];
}

/** What is free, less what the steps planned so far will take. */
export interface SpaceLedger {
  /** Why the route does not fit, or what it promises beyond what is free; with no reason its space is taken. */
  reserve(demand: SpaceDemand): { reason: Reason } | { warnings: Warning[] };
  /** Bytes of a storage that are free and promised to nobody; below 0 where more is promised. */
  getUnreservedBytes(key: string): number | undefined;
}

/** A storage's room, and what was promised of it. */
interface StorageBalance {
  free: number;
  thin: boolean;
  /** Virtual bytes by where they come from and go to. */
  reserved: ReadonlyMap<string, { bytes: number; from: string }>;
}

type SpaceCheckResult = { reason: Reason } | { warnings: Warning[]; account: StorageBalance };

/**
 * Begins with what the storages say. Where one does not say, anything fits. On thin storages only what is written takes
 * room: copies may be promised up to `overcommit` times what is free, or, where that is not given, as long as what
 * their source's storage holds altogether would fit.
 */
export function createSpaceLedger(storages: readonly ObservedStorage[], overcommit?: number): SpaceLedger {
  const accounts = createBalances(storages);
  const used = getUsedBytes(storages);
  const judge = (key: string, uses: readonly SpaceUse[], code: SpaceCode): SpaceCheckResult | undefined => {
    const account = accounts.get(key);
    return account && checkSpace({ key, uses, code, account, used, overcommit });
  };
  return {
    getUnreservedBytes(key) {
      const account = accounts.get(key);
      return account && account.free - sum([...account.reserved.values()].map(({ bytes }) => bytes));
    },
    reserve(demand) {
      const permanent = [...Map.groupBy(demand.permanent, ({ key }) => key)].map(
        ([key, uses]) => [key, judge(key, uses, 'NO_SPACE')] as const,
      );
      const temporary = [...Map.groupBy(demand.temporary, ({ key }) => key)].map(([key, uses]) =>
        judge(key, uses, 'NO_SPACE_ON_SOURCE'),
      );
      const verdicts = [...permanent.map(([, verdict]) => verdict), ...temporary];
      const refused = verdicts.find((verdict) => verdict && 'reason' in verdict);
      if (refused && 'reason' in refused) return { reason: refused.reason };
      // What only passes through is gone before the next copy comes.
      for (const [key, verdict] of permanent)
        if (verdict && 'account' in verdict) accounts.set(key, verdict.account);
      return {
        warnings: verdicts.flatMap((verdict) => (verdict && 'warnings' in verdict ? verdict.warnings : [])),
      };
    },
  };
}

type SpaceCode = 'NO_SPACE' | 'NO_SPACE_ON_SOURCE';

interface SpaceCheckInput {
  key: string;
  uses: readonly SpaceUse[];
  code: SpaceCode;
  account: StorageBalance;
  /** Bytes in use by storage. */
  used: ReadonlyMap<string, number>;
  overcommit?: number;
}

function checkSpace({ key, uses, code, account, used, overcommit }: SpaceCheckInput): SpaceCheckResult {
  const next = { ...account, reserved: addReservations(account, uses) };
  const bytes = sum([...next.reserved.values()].map((one) => one.bytes));
  const { free, thin } = account;
  if (bytes <= free) return { warnings: [], account: next };
  const needs = `The copies planned for storage ${key} need ${formatBytes(bytes)}, and ${formatBytes(free)} are free`;
  if (!thin) return blockedBy(code, needs);
  const limit = `the policy's overcommit lets thin storages promise more than is free`;
  if (overcommit === undefined) {
    const written = estimateWrittenBytes(next, used);
    if (written > free) return blockedBy(code, `${needs}; if they hold less than that, ${limit}`);
    const message = `${needs}: it holds as long as they stay thin (at most ${formatBytes(written)} are written today)`;
    return { warnings: [{ code: 'OVERCOMMITTED', message }], account: next };
  }
  if (bytes > overcommit * free)
    return blockedBy(code, `${needs}; ${limit}, but only ${overcommit} times as much`);
  const message = `${needs}: the policy's overcommit of ${overcommit} allows it, and it holds as long as they stay thin`;
  return { warnings: [{ code: 'OVERCOMMITTED', message }], account: next };
}

function addReservations(
  { reserved }: StorageBalance,
  uses: readonly SpaceUse[],
): StorageBalance['reserved'] {
  const next = new Map(reserved);
  for (const { from, target, bytes } of uses) {
    const group = `${from} ${target}`;
    next.set(group, { from, bytes: bytes + (next.get(group)?.bytes ?? 0) });
  }
  return next;
}

/** Copies of what lies on a storage never hold more than is written there, whatever their disks promise. */
function estimateWrittenBytes({ reserved }: StorageBalance, used: ReadonlyMap<string, number>): number {
  return sum([...reserved.values()].map(({ bytes, from }) => Math.min(bytes, used.get(from) ?? bytes)));
}

/** What every node agrees on; where they do not, the least. */
function createBalances(storages: readonly ObservedStorage[]): Map<string, StorageBalance> {
  const accounts = new Map<string, StorageBalance>();
  for (const storage of storages) {
    const { available, type } = storage;
    const key = getStorageKey(storage);
    if (available === undefined) continue;
    const free = Math.min(available, accounts.get(key)?.free ?? available);
    accounts.set(key, { free, thin: isThinStorage(type), reserved: new Map() });
  }
  return accounts;
}

function getUsedBytes(storages: readonly ObservedStorage[]): Map<string, number> {
  return new Map(
    storages.flatMap((storage) => {
      const { total, available } = storage;
      return total === undefined || available === undefined
        ? []
        : [[getStorageKey(storage), total - available]];
    }),
  );
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, one) => total + one, 0);
}

function formatBytes(bytes: number): string {
  return filesize(Math.max(0, bytes), { standard: 'iec', round: 1, pad: true });
}
