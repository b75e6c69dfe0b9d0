/**
 * When a scan repeats a request although nothing shows a change. Proxmox has no signal for an edited configuration or a
 * deleted volume. All times are in epoch milliseconds.
 */
import type { StorageVolume } from '../../proxmox/endpoints/storages.ts';

const rereadPeriodMs = 10 * 60_000;
/** On file storage, a listing starts `qemu-img` for every disk of every guest. */
const listingPeriodMs = 3_600_000;

/** The multiples of this number, modulo 1, are evenly spread, also for VMIDs in steps of 10 or 100. */
const goldenRatio = (1 + Math.sqrt(5)) / 2;

/** The time between two scans. */
export interface ScanGap {
  /** Undefined before the first scan. */
  from: number | undefined;
  to: number;
  /** Time between two reads of an unchanged configuration. Default: 10 minutes. */
  periodMs?: number;
}

/** Returns whether a guest's configuration is due. Each VMID has its own moment in the period, to spread the reads. */
export function isRereadDue(vmid: number, gap: ScanGap): boolean {
  return includesMoment(gap, (vmid * goldenRatio) % 1);
}

/** Returns whether failed listings are due. They share a moment, so that a hanging storage does not delay every scan. */
export function isRetryDue(gap: ScanGap): boolean {
  return includesMoment(gap, 0);
}

/** @param phase - The position of the moment in each period, from 0 to 1. */
function includesMoment({ from, to, periodMs = rereadPeriodMs }: ScanGap, phase: number): boolean {
  if (from === undefined || Math.abs(to - from) >= periodMs) return true;
  return Math.floor(from / periodMs - phase) !== Math.floor(to / periodMs - phase);
}

/** Tracks when the volumes of a cluster's storages must be listed again. */
export class VolumeListings {
  /** When each storage that the last scan could reach was last due. */
  #listedAt = new Map<string, number>();
  readonly #forPlans = new Map<string, { at: number; volumes: StorageVolume[] }>();

  /** Returns those of the reachable storages that are new, have returned or were last due an hour ago. */
  takeDue(reachable: readonly string[], now: number): Set<string> {
    const kept = reachable.flatMap((key) => {
      const at = this.#listedAt.get(key);
      return at !== undefined && isRecent(at, now) ? [[key, at] as const] : [];
    });
    this.#listedAt = new Map(kept);
    const due = new Set(reachable.filter((key) => !this.#listedAt.has(key)));
    for (const key of due) this.#listedAt.set(key, now);
    if (due.size > 0) this.#forPlans.clear();
    return due;
  }

  /** Returns whether a scan that starts now would rely on a listing from another time. The clock may have gone back. */
  hasReusable(now: number): boolean {
    return [...this.#listedAt.values()].some((at) => at !== now && isRecent(at, now));
  }

  /** Makes every storage due. */
  expire(): void {
    this.#listedAt.clear();
    this.#forPlans.clear();
  }

  /** Keeps a listing that a plan needs for up to an hour, because a blocked copy is planned after every scan. */
  async reuse(key: string, now: number, list: () => Promise<StorageVolume[]>): Promise<StorageVolume[]> {
    for (const [other, { at }] of this.#forPlans) if (!isRecent(at, now)) this.#forPlans.delete(other);
    const entry = this.#forPlans.get(key) ?? { at: now, volumes: await list() };
    this.#forPlans.set(key, entry);
    return entry.volumes;
  }
}

function isRecent(listedAt: number, now: number): boolean {
  return Math.abs(now - listedAt) < listingPeriodMs;
}
