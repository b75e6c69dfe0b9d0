/**
 * Spreads the periodic reads of `freshness.ts` over the scans. They are needed because the resource list does not
 * reveal most edits or a deleted volume. All times are in epoch milliseconds.
 */
import type { StorageVolume } from '../../proxmox/endpoints/storages.ts';
import { copiesPerPeriod, facts, isFresh } from './freshness.ts';

/** The multiples of this number, modulo 1, are evenly spread, also for VMIDs in steps of 10 or 100. */
const goldenRatio = (1 + Math.sqrt(5)) / 2;

/** The time between two scans. */
export interface ScanInterval {
  /** Undefined before the first scan. */
  from: number | undefined;
  to: number;
  /** Time between two reads of an unchanged configuration. Default: 10 minutes. */
  periodMs?: number;
}

/**
 * Returns whether a guest's configuration must be read again. Each VMID has its own fixed offset within the period,
 * which spreads the reads over time. A read is due if that offset was passed between the two scans.
 */
export function isRereadDue(vmid: number, interval: ScanInterval): boolean {
  return includesOffset(interval, (vmid * goldenRatio) % 1);
}

/**
 * Returns the time between two scans on the clock of a cluster's copies, which runs slower the more there are: at half
 * the speed for 600. A longer period would instead move every offset whenever the number changes.
 *
 * @param from - The end of the previous result.
 */
export function toCopyInterval(
  interval: ScanInterval,
  from: number | undefined,
  copies: number,
): ScanInterval {
  if (from === undefined || interval.from === undefined) return interval;
  const slowdown = Math.min(copies / copiesPerPeriod, facts.copies.maxAge / facts.configurations.maxAge);
  return { ...interval, from, to: from + (interval.to - interval.from) / Math.max(1, slowdown) };
}

/** Returns whether a template's disks must be probed. */
export function isProbeDue(vmid: number, interval: ScanInterval): boolean {
  return isRereadDue(vmid, { ...interval, periodMs: interval.periodMs ?? facts.disks.maxAge });
}

/**
 * Returns whether failed volume listings must be retried. All of them are retried together, once per period, so that a
 * hanging storage delays one scan per period instead of every scan.
 */
export function isRetryDue(interval: ScanInterval): boolean {
  return includesOffset(interval, 0);
}

/**
 * Returns whether a moment that recurs once per period falls between two scans.
 *
 * @param offset - The position of the moment in each period, from 0 to 1.
 */
function includesOffset(
  { from, to, periodMs = facts.configurations.maxAge }: ScanInterval,
  offset: number,
): boolean {
  if (from === undefined || Math.abs(to - from) >= periodMs) return true;
  return Math.floor(from / periodMs - offset) !== Math.floor(to / periodMs - offset);
}

/** Tracks when the volumes of a cluster's storages must be listed again. */
export class VolumeListings {
  /** When a listing of each storage was last due. Contains only the storages that the last scan could reach. */
  #listedAt = new Map<string, number>();
  readonly #forPlans = new Map<string, { at: number; volumes: StorageVolume[] }>();

  /** Returns the storages that the last scan could reach, but this one cannot. Call it before `takeDue`. */
  listLost(reachable: readonly string[]): Set<string> {
    const current = new Set(reachable);
    return new Set([...this.#listedAt.keys()].filter((key) => !current.has(key)));
  }

  /**
   * Returns the reachable storages that must be listed now, and records them as listed. A storage is due if it is new,
   * was unreachable in the last scan, or was last due at least an hour ago.
   */
  takeDue(reachable: readonly string[], now: number): Set<string> {
    const kept = reachable.flatMap((key) => {
      const at = this.#listedAt.get(key);
      return at !== undefined && isFresh(facts.volumes, at, now) ? [[key, at] as const] : [];
    });
    this.#listedAt = new Map(kept);
    const due = new Set(reachable.filter((key) => !this.#listedAt.has(key)));
    for (const key of due) this.#listedAt.set(key, now);
    if (due.size > 0) this.#forPlans.clear();
    return due;
  }

  /**
   * Returns whether a scan that starts at `now` would reuse a cached listing. Listings dated after `now` count too,
   * because the clock may have been set back.
   */
  hasReusable(now: number): boolean {
    return [...this.#listedAt.values()].some((at) => at !== now && isFresh(facts.volumes, at, now));
  }

  /** Makes every storage due. */
  expire(): void {
    this.#listedAt.clear();
    this.#forPlans.clear();
  }

  /**
   * Returns a volume listing for a planner, and caches it for up to an hour. A blocked copy is planned again after
   * every scan, and would otherwise cause a new listing each time.
   */
  async reuse(key: string, now: number, list: () => Promise<StorageVolume[]>): Promise<StorageVolume[]> {
    for (const [other, { at }] of this.#forPlans)
      if (!isFresh(facts.volumes, at, now)) this.#forPlans.delete(other);
    const entry = this.#forPlans.get(key) ?? { at: now, volumes: await list() };
    this.#forPlans.set(key, entry);
    return entry.volumes;
  }
}
