import { now } from '../live/connection.ts';
import type { RunRow } from '../live/fragments.ts';
import { runProgressTexts as texts, runStateTexts } from '../texts/runs.ts';
import { outcomeLabels, runKindLabels } from '../texts/states.ts';
import { formatBytes, formatDuration, formatRate } from './format.ts';
import { useMonotonicPercent } from './hooks.ts';
import { Advice } from './snippet.tsx';
import { Age } from './time.tsx';

/** How far something is that copies bytes: a run, or a step of one. */
interface CopyProgress {
  readonly percent: number;
  readonly bytesDone: number | string;
  readonly bytesTotal: number | string;
  readonly bytesPerSecond: number | null;
  readonly estimatedEndAt: string | null;
}

/** A bar with its percents. */
export function ProgressBar({ percent, label }: { percent: number; label: string }) {
  return (
    <span class="bar">
      <progress max={100} value={percent} aria-label={label} />
      <span>{Math.floor(percent)} %</span>
    </span>
  );
}

/** 1.2 of 8 GiB, 190 MiB/s, 40s left: as far as it is known. */
export function TransferStats({
  bytesDone,
  bytesTotal,
  bytesPerSecond,
  estimatedEndAt,
}: Omit<CopyProgress, 'percent'>) {
  const parts = [
    Number(bytesTotal) > 0 && `${formatBytes(bytesDone)} of ${formatBytes(bytesTotal)}`,
    bytesPerSecond !== null && formatRate(bytesPerSecond),
    estimatedEndAt !== null && `${formatDuration(Date.parse(estimatedEndAt) - now.value)} left`,
  ];
  // Lines break between the parts, not in them.
  const whole = parts.filter((part) => part !== false).map((part) => part.replaceAll(' ', '\u{a0}'));
  return <span class="figures">{whole.join(' · ')}</span>;
}

/** How far a run is, how fast, until when, and what holds it back. */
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
          <Advice message={waitingFor.message} />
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

/** Runs that are not over, each on a card. */
export function RunCards({ runs }: { runs: readonly RunRow[] }) {
  return (
    <div class="cards">
      {runs.map((run) => (
        <article key={run.id} class="card">
          <h3>
            <a href={`/runs/${run.databaseId}`}>{runKindLabels[run.kind]}</a>{' '}
            <small>{texts.where(run.clusterId, run.databaseId)}</small>
          </h3>
          <RunProgress run={run} />
        </article>
      ))}
    </div>
  );
}

const tagClasses = { SUCCEEDED: 'good', PARTIAL: 'warn', FAILED: 'bad', CANCELLED: '' } as const;

/** How a run ended, or that it did not. */
export function RunState({ run: { outcome, status } }: { run: Pick<RunRow, 'outcome' | 'status'> }) {
  if (outcome !== null) return <span class={`tag ${tagClasses[outcome]}`}>{outcomeLabels[outcome]}</span>;
  return <span class={status === 'RUNNING' ? 'tag busy' : 'tag'}>{runStateTexts[status]}</span>;
}
