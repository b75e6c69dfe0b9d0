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
import { runTexts as texts } from '../../texts/runs.ts';
import { rankStep } from './run-model.ts';

const detailDocument = graphql(`
  query StepDetail($id: ID!) {
    node(id: $id) {
      ... on ReplicationStep {
        errorDetail
      }
    }
  }
`);

/** Shows the last error of a step. The full Proxmox output is loaded when the user expands it. */
function StepError({ step: { id, errorMessage, phase } }: { step: StepRow }) {
  const [isOpen, setOpen] = useState(false);
  if (errorMessage === null) return null;
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{phase === 'FAILED' ? texts.detail : errorMessage}</summary>
      {isOpen && phase === 'FAILED' && <p class="notice bad">{errorMessage}</p>}
      {isOpen && <ErrorDetail id={id} />}
    </details>
  );
}

function ErrorDetail({ id }: { id: string }) {
  const result = useQuery(detailDocument, { id }, { kinds: [] });
  return (
    <QueryResult result={result}>
      {({ node }) => {
        const detail = node && 'errorDetail' in node ? node.errorDetail : null;
        return detail === null ? <p>{texts.noDetail}</p> : <Snippet text={detail} />;
      }}
    </QueryResult>
  );
}

/** The table column for the duration of a run or step. */
export const durationColumn: Column<Pick<StepRow, 'startedAt' | 'finishedAt'>> = {
  name: texts.duration,
  value: ({ startedAt, finishedAt }) =>
    startedAt === null || finishedAt === null ? null : Date.parse(finishedAt) - Date.parse(startedAt),
  render: ({ startedAt, finishedAt }) => startedAt !== null && <Duration from={startedAt} to={finishedAt} />,
  isNumeric: true,
  isMinor: true,
};

/** Number of steps included in the initial render. */
const initialRows = 15;

/** Lists the steps of a run with their progress and errors. */
export function StepTable({ steps }: { steps: readonly StepRow[] }) {
  const { columns } = texts;
  // Building the row model of a large run in the page's first task would block the page.
  const count = useIncrementalCount(steps.length, initialRows);
  const rows = steps.toSorted((a, b) => rankStep(a) - rankStep(b)).slice(0, count);
  return (
    <DataTable<StepRow>
      label={texts.steps}
      rows={rows}
      getKey={({ id }) => id}
      sort={{ column: columns.state }}
      hasFilter={steps.length > 10}
      columns={[
        {
          name: columns.guest,
          value: ({ name, vmid }) => `${name} ${vmid ?? ''}`,
          render: ({ name, vmid, kind }) => (
            <span>
              {name} <small>{[vmid, texts.kinds[kind]].filter(Boolean).join(', ')}</small>
            </span>
          ),
        },
        {
          name: columns.node,
          value: ({ sourceNode, targetNode, remoteNode }) =>
            texts.method(sourceNode, remoteNode ?? targetNode),
          render: ({ sourceNode, targetNode, targetStorage, remoteNode, remoteClusterId }) => (
            <span>
              {texts.method(sourceNode, remoteNode ?? targetNode)}{' '}
              <small>{remoteClusterId ?? targetStorage}</small>
            </span>
          ),
        },
        { name: columns.state, value: rankStep, render: (step) => <StepState step={step} /> },
        durationColumn,
      ]}
    />
  );
}

/** Renders the state of a step. Memoized because deploying a class can take hundreds of steps. */
const StepState = memo(function StepState({ step }: { step: StepRow }) {
  const { id, phase, attempts, notBefore, finishedAt, upid, bytesTotal } = step;
  // Progress resets with each attempt.
  const percent = useMonotonicPercent(`${id} ${attempts}`, step.percent);
  const isCopying = finishedAt === null && phase !== 'PLANNED' && Number(bytesTotal) > 0;
  return (
    <div class="step-state">
      <PhaseTag phase={phase} />
      {phase === 'PLANNED' && notBefore !== null && (
        <small>
          {texts.notBefore} <Age at={notBefore} />
        </small>
      )}
      {isCopying && (
        <>
          <ProgressBar percent={percent} label={`${step.name}, ${step.targetNode}`} />
          <TransferStats {...step} />
        </>
      )}
      {attempts > 0 && <small>{texts.attempts(attempts)}</small>}
      <StepError step={step} />
      {upid !== null && (
        <details>
          <summary>{texts.task}</summary>
          <Snippet text={upid} label={texts.task} />
        </details>
      )}
    </div>
  );
});
