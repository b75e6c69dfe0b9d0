import { useState } from 'preact/hooks';
import { DataTable, type Column } from '../../components/data-table.tsx';
import { useIncrementalCount, useMonotonicPercent } from '../../components/hooks.ts';
import { memo } from '../../components/memo.tsx';
import { PhaseTag, ProgressBar, TransferStats } from '../../components/progress.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Snippet } from '../../components/snippet.tsx';
import { Age, Duration } from '../../components/time.tsx';
import type { StepRow } from '../../live/fragments.ts';
import { graphql } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { pluralize } from '../../texts/format.ts';
import { findRoute, rankStep } from './run-model.ts';

const detailDocument = graphql(`
  query StepDetail($runId: ID!) {
    replicationRun(id: $runId) {
      steps {
        id
        errorDetail
      }
    }
  }
`);

interface StepProps {
  readonly step: StepRow;
  /** A step that was retried has ended differently in each of its runs. */
  readonly runId: string;
}

/** Shows the last error of a step. The full Proxmox output is loaded when the user expands it. */
function StepError({ step: { id, errorMessage, phase }, runId }: StepProps) {
  const [isOpen, setOpen] = useState(false);
  if (errorMessage === null) return null;
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{phase === 'FAILED' ? 'Error details' : errorMessage}</summary>
      {isOpen && phase === 'FAILED' && <p class="notice bad">{errorMessage}</p>}
      {isOpen && <ErrorDetail id={id} runId={runId} />}
    </details>
  );
}

function ErrorDetail({ id, runId }: { id: string; runId: string }) {
  const result = useQuery(detailDocument, { runId }, { kinds: [] });
  return (
    <QueryResult result={result}>
      {({ replicationRun: run }) => {
        const detail = run?.steps.find((step) => step.id === id)?.errorDetail ?? null;
        return detail === null ? <p>Proxmox returned no further details.</p> : <Snippet text={detail} />;
      }}
    </QueryResult>
  );
}

/** The table column for the duration of a run or step. */
export const durationColumn: Column<Pick<StepRow, 'startedAt' | 'finishedAt'>> = {
  name: 'Duration',
  value: ({ startedAt, finishedAt }) =>
    startedAt === null || finishedAt === null ? null : Date.parse(finishedAt) - Date.parse(startedAt),
  render: ({ startedAt, finishedAt }) => startedAt !== null && <Duration from={startedAt} to={finishedAt} />,
  isNumeric: true,
  isMinor: true,
};

/** Number of steps included in the initial render. */
const initialRows = 15;

const stepKindLabels = {
  REPLICA: 'replica',
  REMOVE: 'removal',
  UPDATE: 'settings update',
  CLASS_BASE: 'class base template',
  CLASS_TEACHER: 'teacher VM',
  CLASS_STUDENT: 'student VM',
  TRANSFER: 'cross-cluster transfer',
  BUILD: 'image build',
  RECOVER: 'recovered original',
};

function formatRoute(step: StepRow): string {
  const { sender, receiver } = findRoute(step);
  return sender === undefined ? receiver : `${sender} → ${receiver}`;
}

/** Lists the steps of a run with their progress and errors. */
export function StepTable({ steps, runId }: { steps: readonly StepRow[]; runId: string }) {
  // Building the row model of a large run in the page's first task would block the page.
  const count = useIncrementalCount(steps.length, initialRows);
  const rows = steps.toSorted((a, b) => rankStep(a) - rankStep(b)).slice(0, count);
  return (
    <DataTable
      label="Steps"
      rows={rows}
      getKey={({ id }) => id}
      sort={{ column: 'State' }}
      hasFilter
      columns={[
        {
          name: 'Guest',
          value: ({ name, vmid }) => `${name} ${vmid ?? ''}`,
          render: ({ name, vmid, kind }) => (
            <span>
              {name} <small>{[vmid, stepKindLabels[kind]].filter(Boolean).join(', ')}</small>
            </span>
          ),
        },
        {
          name: 'Node',
          value: formatRoute,
          render: (step) => (
            <span>
              {formatRoute(step)} <small>{step.targetStorage}</small>
            </span>
          ),
        },
        { name: 'State', value: rankStep, render: (step) => <StepState step={step} runId={runId} /> },
        durationColumn,
      ]}
    />
  );
}

/** Renders the state of a step. Memoized because deploying a class can take hundreds of steps. */
const StepState = memo(function StepState({ step, runId }: StepProps) {
  const { id, phase, attempts, notBefore, finishedAt, upid, bytesTotal } = step;
  // Progress resets with each attempt.
  const percent = useMonotonicPercent(`${id} ${attempts}`, step.percent);
  const isCopying = finishedAt === null && phase !== 'PLANNED' && Number(bytesTotal) > 0;
  return (
    <div class="step-state">
      <PhaseTag phase={phase} />
      {phase === 'PLANNED' && notBefore !== null && (
        <small>
          Next attempt <Age at={notBefore} />
        </small>
      )}
      {isCopying && (
        <>
          <ProgressBar percent={percent} label={`${step.name}, ${step.targetNode}`} />
          <TransferStats {...step} />
        </>
      )}
      {attempts > 0 && <small>{pluralize(attempts, 'failed attempt')}</small>}
      {step.removalDetail !== null && <small>{step.removalDetail}</small>}
      <StepError step={step} runId={runId} />
      {upid !== null && (
        <details>
          <summary>Proxmox task</summary>
          <Snippet text={upid} label="Proxmox task" />
        </details>
      )}
    </div>
  );
});
