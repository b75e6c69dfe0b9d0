import { isInFuture } from '../../lib/clock.ts';
import type { TemplateRow } from '../template-rows.ts';

type Times = Partial<Record<'lastVerifiedAt' | 'reopenedAt', Date>>;

/**
 * Corrects the timestamps in a row that lie in the future because the server's clock was once ahead. They are moved
 * back to the start of the scan (`at`). Otherwise, the row would count as newer than every scan, and every new copy of
 * the template would count as outdated.
 *
 * @param rows - All rows of the cluster. The time of a change is never moved to before a copy that predates the change,
 *   so that such a copy stays outdated.
 * @returns The columns to update.
 */
export function rewindFutureTimes(
  row: TemplateRow,
  rows: readonly TemplateRow[],
  { at, now }: { at: number; now: number },
): Times {
  const times: Times = {};
  if (!row.imported && isInFuture(Number(row.lastVerifiedAt), now)) times.lastVerifiedAt = new Date(at);
  const changedAt = Number(row.reopenedAt);
  if (!isInFuture(changedAt, now)) return times;
  const afterOlderCopies = rows
    .filter(({ sourceVmid, state }) => sourceVmid === row.vmid && state !== 'MISSING')
    .map(({ copiedAt, createdAt }) => (copiedAt ?? createdAt).getTime() + 1)
    .filter((time) => time <= changedAt);
  return { ...times, reopenedAt: new Date(Math.max(at, ...afterOlderCopies)) };
}
