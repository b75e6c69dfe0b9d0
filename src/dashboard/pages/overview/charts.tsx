import { useComputed } from '@preact/signals';
import { useState } from 'preact/hooks';
import { isOption } from '../../actions/input-parsers.ts';
import { BarChart, Legend } from '../../components/chart.tsx';
import { Card } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { ViewSwitcher } from '../../components/selectors.tsx';
import { activeRuns } from '../../live/active-runs.ts';
import { now } from '../../live/connection.ts';
import { ignoreRunProgress } from '../../live/patch-runs.ts';
import { useQuery } from '../../live/queries.ts';
import { formatBytes, formatNumber } from '../../texts/format.ts';
import { chartTexts as texts } from '../../texts/overview.ts';
import {
  divideStorage,
  historyDocument,
  listIntervals,
  sum,
  sumIntervals,
  type Period,
  type StorageData,
} from './usage.ts';

const segmentNames = ['originals', 'replicas', 'classes', 'other', 'planned'] as const;
const hourFormat = new Intl.DateTimeFormat(undefined, { timeStyle: 'short' });
const dayFormat = new Intl.DateTimeFormat(undefined, { month: 'short', day: 'numeric' });

/** Renders one stacked storage bar per cluster. */
export function StorageBars({ data: { clusters, storageUsage } }: { data: StorageData }) {
  const bars = clusters.map(({ clusterId, name, storages }) => {
    const usage = storageUsage.find((row) => row.clusterId === clusterId);
    if (!usage) return null;
    const { capacity, free, segments } = divideStorage(usage, storages);
    const total = Math.max(capacity, sum(Object.values(segments)));
    const items = segmentNames
      .filter((segment) => segments[segment] > 0)
      .map((segment) => ({
        color: `usage-${segment}`,
        label: `${texts.segments[segment]} ${formatBytes(segments[segment])}`,
        inlineSize: `${(segments[segment] / total) * 100}%`,
      }));
    return (
      <figure key={clusterId} class="chart">
        <figcaption>
          {name}
          <small>
            {capacity > 0 ? texts.free(formatBytes(free), formatBytes(capacity)) : texts.noCapacity}
          </small>
        </figcaption>
        <div class="usage-bar" aria-hidden="true">
          {items.map(({ color, label, inlineSize }) => (
            <i key={color} class={color} title={label} style={{ inlineSize }} />
          ))}
        </div>
        <Legend items={items} />
      </figure>
    );
  });
  return (
    <>
      {bars}
      <small>{texts.storageHint}</small>
    </>
  );
}

/** Loads the run history for the given period. The time window moves forward every hour. */
export function useRunHistory(period: Period) {
  const hour = useComputed(() => new Date(now.value).setMinutes(0, 0, 0)).value;
  const starts = listIntervals(period, hour);
  const since = new Date(Math.min(...starts)).toISOString();
  return {
    starts,
    result: useQuery(historyDocument, { since }, { kinds: ['runs'], patch: ignoreRunProgress }),
  };
}

/** Charts the bytes copied and the outcomes of finished runs. */
export function ThroughputCard() {
  const [period, setPeriod] = useState<Period>('day');
  const { starts, result } = useRunHistory(period);
  const labels = starts.map((start) => (period === 'day' ? hourFormat : dayFormat).format(start));
  // The history contains only finished runs, and a first replication can take hours.
  const activeBytes = sum(activeRuns.state.value.data?.map(({ bytesDone }) => bytesDone) ?? []);
  const activeSeries = {
    label: texts.inProgress,
    color: 'busy',
    values: starts.map((start) => (start === starts.at(-1) ? activeBytes : 0)),
  };
  const change = (view: string) => {
    if (isOption(texts.periods, view)) setPeriod(view);
  };
  return (
    <Card
      title={texts.throughput}
      actions={<ViewSwitcher label={texts.period} views={texts.periods} view={period} change={change} />}
    >
      <QueryResult result={result}>
        {({ runHistory }) => {
          const toSeries = (figure: keyof typeof texts.figures, color: string) => ({
            label: texts.figures[figure],
            color,
            values: sumIntervals(runHistory, starts, figure),
          });
          return (
            <>
              <BarChart
                title={texts.copied}
                labels={labels}
                series={[toSeries('bytesCopied', 'good'), activeSeries]}
                units={[2 ** 30, 2 ** 40]}
                format={formatBytes}
              />
              <BarChart
                title={texts.runs}
                labels={labels}
                series={[
                  toSeries('succeeded', 'good'),
                  toSeries('failed', 'bad'),
                  toSeries('cancelled', 'cancelled'),
                ]}
                format={formatNumber}
              />
            </>
          );
        }}
      </QueryResult>
    </Card>
  );
}
