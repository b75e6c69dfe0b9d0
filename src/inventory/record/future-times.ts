import { isInFuture } from '../../lib/clock.ts';
import type { TemplateRow } from '../template-rows.ts';

type Times = Partial<Record<'lastVerifiedAt' | 'reopenedAt' | 'passwordChangedAt', Date>>;

/**
 * Moves the times that a clock that was ahead left in a row back to the start of a scan. Otherwise, the row would be
 * newer than every scan, and every new copy of it would be outdated.
 *
 * @param rows - All rows of the cluster. A copy that predates a change of its original still does so afterwards.
 * @returns The columns to update.
 */
export function rewindFutureTimes(
  row: TemplateRow,
  rows: readonly TemplateRow[],
  { at, now }: { at: number; now: number },
): Times {
  const times: Times = {};
  if (!row.imported && isInFuture(Number(row.lastVerifiedAt), now)) times.lastVerifiedAt = new Date(at);
  for (const column of ['reopenedAt', 'passwordChangedAt'] as const) {
    const changedAt = Number(row[column]);
    if (!isInFuture(changedAt, now)) continue;
    const afterOlderCopies = rows
      .filter(({ sourceVmid, state }) => sourceVmid === row.vmid && state !== 'MISSING')
      .map(({ copiedAt, createdAt }) => (copiedAt ?? createdAt).getTime() + 1)
      .filter((time) => time <= changedAt);
    times[column] = new Date(Math.max(at, ...afterOlderCopies));
  }
  return times;
}
