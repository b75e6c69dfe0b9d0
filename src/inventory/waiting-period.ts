/**
 * The waiting period of replicas that have lost their original. Most rebuilds begin with a deletion, so for two hours
 * nobody is asked to decide about the replicas.
 */
import type { TemplateRow } from './template-rows.ts';

export const waitingPeriodMs = 2 * 3_600_000;

/** A rebuild that is deleted or excluded sooner than this after its discovery was only a failed attempt. */
const minRebuildAgeMs = 10 * 60_000;

type Replica = Pick<TemplateRow, 'state' | 'orphanedAt'>;

/** Returns whether a replica lost its original less than two hours before `now`, which is in epoch milliseconds. */
export function isInWaitingPeriod({ state, orphanedAt }: Replica, now: number): boolean {
  return state === 'ORPHANED' && orphanedAt !== null && isWaitingSince(orphanedAt, now);
}

/** Returns whether a waiting period that began at `start` still lasts at `now`, in epoch milliseconds. */
export function isWaitingSince(start: Date | number, now: number): boolean {
  // A start far in the future was recorded by a wrong clock, and must not prolong the wait.
  return Math.abs(now - Number(start)) < waitingPeriodMs;
}

interface ScannedReplica {
  readonly state: TemplateRow['state'];
  /** The start of the scan, in epoch milliseconds. */
  readonly at: number;
  /** When the template that the replica followed before this scan was discovered, in epoch milliseconds. */
  readonly sourceDiscoveredAt: number;
  /** Whether another template has taken the place of that one. */
  readonly isSourceReplaced: boolean;
}

/**
 * Returns a row's `orphanedAt` after a scan. An outdated replica keeps it, because the rebuild may be a failed attempt.
 * That is decided when the rebuild is lost: time alone must not change what a scan records (see `early-stop.ts`).
 */
export function computeOrphanedAt(
  previous: Replica | undefined,
  { state, at, sourceDiscoveredAt, isSourceReplaced }: ScannedReplica,
): Date | null {
  const isSourceLost = state === 'ORPHANED' || isSourceReplaced;
  const hasLostLastingRebuild = isSourceLost && at - sourceDiscoveredAt >= minRebuildAgeMs;
  const isStillWaiting =
    previous?.state === 'ORPHANED' || (previous?.state === 'OUTDATED' && !hasLostLastingRebuild);
  const start = isStillWaiting ? previous.orphanedAt : null;
  if (state === 'ORPHANED') return start ?? new Date(at);
  return state === 'OUTDATED' ? start : null;
}
