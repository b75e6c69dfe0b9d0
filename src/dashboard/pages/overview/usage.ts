import { graphql, type ResultOf } from '../../live/graphql.ts';

export const historyDocument = graphql(`
  query RunHistory($since: DateTime!) {
    runHistory(since: $since) {
      hour
      bytesCopied
      succeeded
      failed
      cancelled
    }
  }
`);

export const storageDocument = graphql(`
  query StorageUsage {
    storageUsage {
      clusterId
      originalBytes
      replicaBytes
      classBytes
      plannedBytes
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
        totalBytes
        availableBytes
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

/** Divides a cluster's storage into the segments of its bar, in bytes. Shared storages count once. */
export function divideStorage(
  usage: StorageData['storageUsage'][number],
  storages: StorageData['clusters'][number]['storages'],
) {
  const measured = storages.filter(({ active, totalBytes }) => active && totalBytes !== null);
  const distinct = [
    ...new Map(measured.map((row) => [row.shared ? row.name : `${row.node} ${row.name}`, row])).values(),
  ];
  const capacity = sum(distinct.map(({ totalBytes }) => totalBytes));
  const free = sum(distinct.map(({ availableBytes }) => availableBytes));
  const templates = {
    originals: Number(usage.originalBytes),
    replicas: Number(usage.replicaBytes),
    classes: Number(usage.classBytes),
  };
  // The size of thin-provisioned templates can exceed the space in use.
  const other = Math.max(0, capacity - free - sum(Object.values(templates)));
  return { capacity, free, segments: { ...templates, other, planned: Number(usage.plannedBytes) } };
}

export function sum(values: readonly (number | string | null)[]): number {
  return values.reduce<number>((total, value) => total + Number(value), 0);
}
