import { graphql, type ResultOf } from '../../live/graphql.ts';
import { compareNames } from '../../texts/format.ts';

export const historyDocument = graphql(`
  query RunHistory($since: DateTime!) {
    runHistory(since: $since) {
      hour
      bytesCopied
      succeeded
      blocked
      failed
      cancelled
    }
  }
`);

export const storageDocument = graphql(`
  query StorageUsage {
    storageUsage {
      replicaBytes
    }
    clusters {
      id
      clusterId
      name
      storages {
        node
        name
        shared
        active
        holdsDisks
        totalBytes
        availableBytes
        reserveBytes
      }
    }
  }
`);

export type StorageData = ResultOf<typeof storageDocument>;
export type History = ResultOf<typeof historyDocument>['runHistory'];
export type Period = 'day' | 'week' | 'month';

const barCounts = { day: 24, week: 7, month: 30 };

/** Returns the start of each local hour or day of the period that ends at `now`, in epoch milliseconds. */
export function listIntervals(period: Period, now: number): number[] {
  const length = barCounts[period];
  return Array.from({ length }, (_, index) => {
    const date = new Date(now);
    const age = length - 1 - index;
    if (period === 'day') return date.setMinutes(0, 0, 0) - age * 3_600_000;
    return new Date(date.getFullYear(), date.getMonth(), date.getDate() - age).getTime();
  });
}

/** Sums one figure of the hourly history for each interval. `starts` must be in ascending order. */
export function sumIntervals(
  history: History,
  starts: readonly number[],
  figure: Exclude<keyof History[number], 'hour'>,
): number[] {
  const groups = Map.groupBy(history, ({ hour }) => {
    const time = Date.parse(hour);
    return starts.findLast((start) => start <= time);
  });
  return starts.map((start) => sum(groups.get(start)?.map((totals) => totals[figure]) ?? []));
}

/** Returns the measured storages that hold disks, with sizes in bytes. A shared storage appears once. */
export function listDiskStorages(storages: StorageData['clusters'][number]['storages']) {
  const bars = storages
    .filter(({ active, holdsDisks, totalBytes }) => active && holdsDisks && Number(totalBytes) > 0)
    .map(({ node, name, shared, totalBytes, availableBytes, reserveBytes }) => ({
      label: `${shared ? 'Shared' : node} · ${name}`,
      total: Number(totalBytes),
      free: Number(availableBytes),
      reserve: Number(reserveBytes),
    }));
  return [...new Map(bars.map((bar) => [bar.label, bar])).values()].sort((a, b) =>
    compareNames(a.label, b.label),
  );
}

export function sum(values: readonly (number | string | null)[]): number {
  return values.reduce<number>((total, value) => total + Number(value), 0);
}
