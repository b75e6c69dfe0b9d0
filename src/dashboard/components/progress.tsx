import { activeRuns } from '../live/active-runs.ts';
import { now } from '../live/connection.ts';
import type { RunRow, StepRow } from '../live/fragments.ts';
import { graphql } from '../live/graphql.ts';
import { useQuery } from '../live/queries.ts';
import { useClusterNames } from '../live/use-clusters.ts';
import { formatBytes, formatDuration, formatRate } from '../texts/format.ts';
import { formatSteps, nameRun } from '../texts/states.ts';
import { useMonotonicPercent } from './hooks.ts';
import { Advice } from './snippet.tsx';
import { StateTag } from './state-tag.tsx';
import { Age } from './time.tsx';

/** Transfer progress of a run or step. */
type CopyProgress = Pick<RunRow, 'bytesDone' | 'bytesTotal' | 'bytesPerSecond' | 'estimatedEndAt'>;

export function ProgressBar({
  percent,
  label,
  isQuiet,
}: {
  percent: number;
  label: string;
  isQuiet?: boolean;
}) {
  return (
    <span class={isQuiet || percent >= 100 ? 'bar quiet' : 'bar'}>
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

/** Renders a run's progress and explains why the run is waiting, if applicable. */
export function RunProgress({ run }: { run: RunRow }) {
  const { family, clusterId, cancelRequestedAt, waitingFor } = run;
  return (
    <>
      {family === null ? <StepProgress run={run} /> : <BuildProgress run={run} />}
      {cancelRequestedAt !== null && (
        <p class="notice warn">Cancelling the run and deleting partially created guests.</p>
      )}
      {waitingFor && (
        <div class="notice">
          {waitingFor.reason === 'OTHER_RUN' ? (
            <QueueNotice clusterId={clusterId} />
          ) : (
            <Advice message={waitingFor.message} />
          )}
          {waitingFor.until !== null && (
            <p>
              Resumes <Age at={waitingFor.until} />
            </p>
          )}
        </div>
      )}
    </>
  );
}

function StepProgress({ run }: { run: RunRow }) {
  const percent = useMonotonicPercent(run.id, run.percent);
  return (
    <>
      <ProgressBar percent={percent} label={`${nameRun(run)}, ${run.clusterId}`} />
      <p class="figures">
        {formatSteps(run)}
        {(Number(run.bytesTotal) > 0 || run.estimatedEndAt !== null) && ' · '}
        <TransferStats {...run} />
      </p>
    </>
  );
}

const phaseDocument = graphql(`
  query RunPhase($id: ID!) {
    replicationRun(id: $id) {
      steps {
        phase
      }
    }
  }
`);

/** What a build does in each phase. The labels alone do not tell, because copies use some of the same phases. */
const buildPhaseTexts: Readonly<Partial<Record<StepRow['phase'], string>>> = {
  DOWNLOADING: 'Proxmox is downloading the image and checking its digest.',
  IMPORTING: 'Proxmox is importing the image into a new VM.',
  PREPARING: 'The VM is being configured and its disk resized.',
  CUSTOMIZING: 'The VM is installing the packages and applying the cloud-config.',
  TESTING: 'A temporary clone is running the boot test.',
  CONVERTING: 'The VM is being converted to a template.',
  REGISTERING: 'The new version is being recorded.',
  ROLLING_BACK: 'The guests and files of the build are being deleted.',
};

/** Shows the phase instead of a percentage, because a build is one step that mostly waits for a guest to boot. */
function BuildProgress({ run: { databaseId, status, stepsTotal } }: { run: RunRow }) {
  const { data } = useQuery(phaseDocument, { id: String(databaseId) }, { kinds: ['runs'] });
  const phase = data?.replicationRun?.steps[0]?.phase;
  if (phase === undefined)
    return status === 'RUNNING' && stepsTotal === 0 ? <p>Checking for a new image.</p> : null;
  return (
    <p>
      <PhaseTag phase={phase} /> {buildPhaseTexts[phase]}
    </p>
  );
}

export function PhaseTag({ phase }: Pick<StepRow, 'phase'>) {
  const isActive = !['PLANNED', 'DONE', 'FAILED', 'CANCELLED'].includes(phase);
  return <StateTag state={phase} color={isActive ? 'busy' : undefined} />;
}

/** Explains a queued run with a link, because the server's message refers to a CLI command. */
function QueueNotice({ clusterId }: Pick<RunRow, 'clusterId'>) {
  const running = activeRuns.state.value.data?.find(
    (run) => run.clusterId === clusterId && run.status === 'RUNNING',
  );
  return (
    <p>
      This run is queued, because a cluster executes one run at a time.{' '}
      {running && <a href={`/runs/${running.databaseId}`}>View run {running.databaseId}</a>}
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
            <a href={`/runs/${run.databaseId}`}>{nameRun(run)}</a>{' '}
            <small>
              {names[run.clusterId] ?? run.clusterId}, run {run.databaseId}
            </small>
          </h3>
          <RunProgress run={run} />
        </article>
      ))}
    </div>
  );
}

/** Returns whether a run checked a family's source and found nothing to build. */
export function foundNoNewImage(run: Pick<RunRow, 'family' | 'outcome' | 'stepsTotal'>): boolean {
  return run.family !== null && run.outcome === 'SUCCEEDED' && run.stepsTotal === 0;
}

/** Renders a badge with the outcome of a finished run or the status of an active run. */
export function RunState({ run }: { run: RunRow }) {
  if (foundNoNewImage(run)) return <span class="tag">No new image</span>;
  return <StateTag state={run.outcome ?? run.status} />;
}
