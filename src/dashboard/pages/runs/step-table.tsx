import { useState } from 'preact/hooks';
import { useMonotonicPercent } from '../../components/hooks.ts';
import { memo } from '../../components/memo.tsx';
import { ProgressBar, TransferStats } from '../../components/progress.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Snippet } from '../../components/snippet.tsx';
import { Table } from '../../components/table.tsx';
import { Age, Duration } from '../../components/time.tsx';
import type { StepRow } from '../../live/fragments.ts';
import { graphql } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { runTexts as texts } from '../../texts/runs.ts';
import { phaseLabels } from '../../texts/states.ts';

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
    <div class={phase === 'FAILED' ? 'notice bad' : 'notice warn'}>
      {errorMessage}
      <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>{texts.detail}</summary>
        {isOpen && <ErrorDetail id={id} />}
      </details>
    </div>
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

const tagClasses: Partial<Record<StepRow['phase'], string>> = {
  DONE: 'good',
  FAILED: 'bad',
  PLANNED: '',
  CANCELLED: '',
};

/** Lists the steps of a run with their progress and errors. */
export function StepTable({ steps }: { steps: readonly StepRow[] }) {
  const { columns } = texts;
  return (
    <Table
      label={texts.steps}
      rows={steps}
      getKey={({ id }) => id}
      columns={[
        [
          columns.guest,
          ({ name, vmid, kind }) => (
            <span>
              {name} <small>{[vmid, texts.kinds[kind]].filter(Boolean).join(', ')}</small>
            </span>
          ),
        ],
        [
          columns.node,
          ({ sourceNode, targetNode, targetStorage, remoteNode, remoteClusterId }) => (
            <span>
              {texts.method(sourceNode, remoteNode ?? targetNode)}{' '}
              <small>{remoteClusterId ?? targetStorage}</small>
            </span>
          ),
        ],
        [columns.state, (step) => <StepState step={step} />],
        [columns.attempts, ({ attempts }) => attempts > 0 && attempts],
        [
          columns.duration,
          ({ startedAt, finishedAt }) => startedAt !== null && <Duration from={startedAt} to={finishedAt} />,
        ],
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
      <span class={`tag ${tagClasses[phase] ?? 'busy'}`}>{phaseLabels[phase]}</span>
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
