/**
 * A previous image is the one replica that stays for some days after a rebuild or deletion, so that it can be undone.
 * `features/removals` chooses it. This file says how scans recognize and record it.
 */
import type { ObservedTemplate } from './observation.ts';
import type { TemplateRow } from './template-rows.ts';

export const defaultKeepPreviousDays = 7;

/** Returns when the days of a previous image end. `start` is in epoch milliseconds. */
export function computeKeptUntil(start: number, days: number): Date {
  return new Date(start + days * 86_400_000);
}

/** Returns whether the days of a previous image have ended at `now`, in epoch milliseconds. */
export function hasExpired({ keptUntil }: { keptUntil?: Date | null }, now: number): boolean {
  return (keptUntil?.getTime() ?? Infinity) <= now;
}

/** Returns whether a replica is a previous image: its row says so or, after the loss of the database, its name does. */
export function isPreviousImage(
  template: Pick<ObservedTemplate, 'vmid' | 'details'> | undefined,
  row: Partial<Pick<TemplateRow, 'state' | 'generation'>> | undefined,
): boolean {
  const details = template?.details;
  if (details?.assignedName?.startsWith(`previous-${template?.vmid}-`)) return true;
  return row?.state === 'PREVIOUS' && (!details || details.generation === row.generation);
}

/** The columns of a copy whose image has not been replaced. */
export const unreplacedColumns = { currentSince: null, replacedAt: null, keptUntil: null } as const;

/** Returns what a scan at `at` changes about a copy's deadline. A previous image without one starts its days again. */
export function toDeadlineColumns(
  state: TemplateRow['state'],
  row: Pick<TemplateRow, 'state' | 'keptUntil'> | undefined,
  { at, days = defaultKeepPreviousDays }: { at: number; days?: number },
): Partial<Pick<TemplateRow, keyof typeof unreplacedColumns>> {
  if (state === 'PRESENT') return unreplacedColumns;
  // A replaced image needs less room than a deleted one, so a rebuild that arrives before the removal reopens the choice.
  if (state === 'OUTDATED' && row?.state === 'ORPHANED' && hasExpired(row, at)) return unreplacedColumns;
  if (state !== 'PREVIOUS' || row?.keptUntil) return {};
  return { keptUntil: computeKeptUntil(at, days) };
}
