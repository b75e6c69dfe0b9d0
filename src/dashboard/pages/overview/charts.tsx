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
import {
  historyDocument,
  listDiskStorages,
  listIntervals,
  sum,
  sumIntervals,
  type Period,
  type StorageData,
} from './usage.ts';

const hourFormat = new Intl.DateTimeFormat(undefined, { timeStyle: 'short' });
const dayFormat = new Intl.DateTimeFormat(undefined, { month: 'short', day: 'numeric' });

/** Renders one bar per node and disk storage. A bar turns red when it reaches the reserve. */
export function StorageBars({ data: { clusters } }: { data: StorageData }) {
  return (
    <>
      <div class="storages" tabIndex={0}>
        {clusters.map(({ clusterId, name, storages }) => (
          <figure key={clusterId} class="chart">
            <figcaption>{name}</figcaption>
            {listDiskStorages(storages).map(({ label, total, free, reserve }) => (
              <div key={label} class={free <= reserve ? 'storage bad' : 'storage busy'}>
                <span>{label}</span>
                <small>
                  {formatBytes(free)} free of {formatBytes(total)}
                </small>
                <div class="usage-bar" role="img" aria-label={`Reserve ${formatBytes(reserve)}`}>
                  <i style={{ inlineSize: `${100 - (free / total) * 100}%` }} />
                  <i class="reserve" style={{ inlineSize: `${(reserve / total) * 100}%` }} />
                </div>
              </div>
            ))}
          </figure>
        ))}
      </div>
      <Legend
        items={[
          { label: 'Used', color: 'busy' },
          { label: 'Reserve', color: 'reserve' },
        ]}
      />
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

const periodLabels = { day: '24 h', week: '7 d', month: '30 d' };

const figureLabels = {
  bytesCopied: 'Finished',
  succeeded: 'Succeeded',
  blocked: 'Blocked',
  failed: 'Failed',
  cancelled: 'Cancelled',
};

/** Charts the bytes copied and the outcomes of finished runs. */
export function ThroughputCard() {
  const [period, setPeriod] = useState<Period>('day');
  const { starts, result } = useRunHistory(period);
  const labels = starts.map((start) => (period === 'day' ? hourFormat : dayFormat).format(start));
  // The history contains only finished runs, and a first replication can take hours.
  const activeBytes = sum(activeRuns.state.value.data?.map(({ bytesDone }) => bytesDone) ?? []);
  const activeSeries = {
    label: 'In progress',
    color: 'busy',
    values: starts.map((start) => (start === starts.at(-1) ? activeBytes : 0)),
  };
  const change = (view: string) => {
    if (isOption(periodLabels, view)) setPeriod(view);
  };
  return (
    <Card
      title="Throughput"
      actions={<ViewSwitcher label="Period" views={periodLabels} view={period} change={change} />}
    >
      <QueryResult result={result}>
        {({ runHistory }) => {
          const toSeries = (figure: keyof typeof figureLabels, color: string) => ({
            label: figureLabels[figure],
            color,
            values: sumIntervals(runHistory, starts, figure),
          });
          return (
            <>
              <BarChart
                title="Data copied"
                labels={labels}
                series={[toSeries('bytesCopied', 'good'), activeSeries]}
                units={[2 ** 30, 2 ** 40]}
                format={formatBytes}
              />
              <BarChart
                title="Finished runs"
                labels={labels}
                series={[
                  toSeries('succeeded', 'good'),
                  toSeries('blocked', 'warn'),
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
