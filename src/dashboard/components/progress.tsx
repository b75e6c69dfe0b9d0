import { activeRuns } from '../live/active-runs.ts';
import { now } from '../live/connection.ts';
import type { RunRow } from '../live/fragments.ts';
import { useClusterNames } from '../live/use-clusters.ts';
import { runProgressTexts as texts, runStateTexts } from '../texts/runs.ts';
import { outcomeLabels, runKindLabels } from '../texts/states.ts';
import { formatBytes, formatDuration, formatRate } from './format.ts';
import { useMonotonicPercent } from './hooks.ts';
import { Advice } from './snippet.tsx';
import { Age } from './time.tsx';

/** Transfer progress of a run or step. */
interface CopyProgress {
  readonly bytesDone: number | string;
  readonly bytesTotal: number | string;
  readonly bytesPerSecond: number | null;
  readonly estimatedEndAt: string | null;
}

export function ProgressBar({ percent, label }: { percent: number; label: string }) {
  return (
    <span class="bar">
      <progress max={100} value={percent} aria-label={label} />
      <span>{Math.floor(percent)} %</span>
    </span>
  );
}

/** Renders transfer statistics, such as `1.2 GiB of 8 GiB · 190 MiB/s · 40s left`. */
export function TransferStats({ bytesDone, bytesTotal, bytesPerSecond, estimatedEndAt }: CopyProgress) {
  const parts = [
    Number(bytesTotal) > 0 && `${formatBytes(bytesDone)} of ${formatBytes(bytesTotal)}`,
    bytesPerSecond !== null && formatRate(bytesPerSecond),
    estimatedEndAt !== null && `${formatDuration(Date.parse(estimatedEndAt) - now.value)} left`,
  ];
  // Non-breaking spaces keep each statistic on one line.
  const nonBreaking = parts.filter((part) => part !== false).map((part) => part.replaceAll(' ', '\u{a0}'));
  return <span class="figures">{nonBreaking.join(' · ')}</span>;
}

/** Renders a run's progress bar and explains why the run is waiting, if applicable. */
export function RunProgress({ run }: { run: RunRow }) {
  const { id, kind, clusterId, cancelRequestedAt, waitingFor } = run;
  const percent = useMonotonicPercent(id, run.percent);
  return (
    <>
      <ProgressBar percent={percent} label={texts.label(runKindLabels[kind], clusterId)} />
      <p class="figures">
        {texts.steps(run)}
        {Number(run.bytesTotal) > 0 && ' · '}
        <TransferStats {...run} />
      </p>
      {cancelRequestedAt !== null && <p class="notice warn">{texts.cancelling}</p>}
      {waitingFor && (
        <div class="notice">
          {waitingFor.reason === 'OTHER_RUN' ? (
            <QueueNotice clusterId={clusterId} />
          ) : (
            <Advice message={waitingFor.message} />
          )}
          {waitingFor.until !== null && (
            <p>
              {texts.resumes} <Age at={waitingFor.until} />
            </p>
          )}
        </div>
      )}
    </>
  );
}

/** Explains a queued run with a link, because the server's message refers to a CLI command. */
function QueueNotice({ clusterId }: Pick<RunRow, 'clusterId'>) {
  const running = activeRuns.state.value.data?.find(
    (run) => run.clusterId === clusterId && run.status === 'RUNNING',
  );
  return (
    <p>
      {texts.queued}{' '}
      {running && <a href={`/runs/${running.databaseId}`}>{texts.viewRun(running.databaseId)}</a>}
    </p>
  );
}

export function RunCards({ runs }: { runs: readonly RunRow[] }) {
  const names = useClusterNames();
  return (
    <div class="cards">
      {runs.map((run) => (
        <article key={run.id} class="card">
          <h3>
            <a href={`/runs/${run.databaseId}`}>{runKindLabels[run.kind]}</a>{' '}
            <small>{texts.where(names[run.clusterId] ?? run.clusterId, run.databaseId)}</small>
          </h3>
          <RunProgress run={run} />
        </article>
      ))}
    </div>
  );
}

const tagClasses = { SUCCEEDED: 'good', PARTIAL: 'warn', FAILED: 'bad', CANCELLED: '' } as const;

/** Renders a badge with the outcome of a finished run or the status of an active run. */
export function RunState({ run: { outcome, status } }: { run: Pick<RunRow, 'outcome' | 'status'> }) {
  if (outcome !== null) return <span class={`tag ${tagClasses[outcome]}`}>{outcomeLabels[outcome]}</span>;
  return <span class={status === 'RUNNING' ? 'tag busy' : 'tag'}>{runStateTexts[status]}</span>;
}
