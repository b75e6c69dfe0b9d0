import { useRoute } from 'preact-iso/router';
import { useState } from 'preact/hooks';
import { userErrorFields } from '../../actions/action.tsx';
import { parseInteger } from '../../actions/input-parsers.ts';
import { ActionSheet, type ActionRequest, type ActionResult } from '../../actions/sheets.tsx';
import { Fact } from '../../components/fact.tsx';
import { formatBytes } from '../../components/format.ts';
import { usePageTitle } from '../../components/hooks.ts';
import { RunProgress, RunState } from '../../components/progress.tsx';
import { NotFound, QueryResult } from '../../components/query-result.tsx';
import { Age, Duration } from '../../components/time.tsx';
import { send } from '../../live/client.ts';
import { graphql } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { cancelTexts, retryTexts, runProgressTexts, runTexts as texts } from '../../texts/runs.ts';
import { outcomeLabels, runKindLabels, triggerLabels } from '../../texts/states.ts';
import { canRetry, countRetryableSteps, patchRun, runDocument, type RunView } from './run-model.ts';
import { StepTable } from './step-table.tsx';
import { StepTimeline } from './timeline.tsx';

/** Shows the progress, timeline and steps of a run. */
export function RunPage() {
  const number = parseInteger(useRoute().params['id'] ?? '');
  return number > 0 ? <RunLoader number={number} /> : <RunNotFound />;
}

function RunLoader({ number }: { number: number }) {
  const result = useQuery(runDocument, { number }, { kinds: ['runs', 'clusters'], patch: patchRun });
  return (
    <QueryResult result={result}>
      {({ replicationRun: run }) => (run === null ? <RunNotFound /> : <RunDetails run={run} />)}
    </QueryResult>
  );
}

function RunNotFound() {
  usePageTitle(texts.missing);
  return (
    <NotFound text={texts.missing}>
      <a href="/runs">{texts.all}</a>
    </NotFound>
  );
}

function RunDetails({ run }: { run: RunView }) {
  const title = texts.title(runKindLabels[run.kind], run.databaseId);
  usePageTitle(title);
  return (
    <>
      <div class="heading">
        <h1>
          {title} <RunState run={run} />
        </h1>
        <RunActions run={run} />
      </div>
      <Announcement run={run} />
      {run.status !== 'FINISHED' && <RunProgress run={run} />}
      {run.errorMessage !== null && <p class="notice bad">{run.errorMessage}</p>}
      <RunFacts run={run} />
      <StepTimeline run={run} steps={run.steps} />
      <section aria-labelledby="steps">
        <h2 id="steps">{texts.steps}</h2>
        {run.steps.length > 0 ? (
          <StepTable steps={run.steps} />
        ) : (
          <p class="empty">{run.status === 'FINISHED' ? texts.hadNoSteps : texts.noSteps}</p>
        )}
      </section>
    </>
  );
}

/** Announces a run's progress to screen readers every 25%, and its outcome when the run finishes. */
function Announcement({ run: { percent, outcome } }: { run: RunView }) {
  const quarter = Math.floor(percent / 25) * 25;
  const message = outcome === null ? quarter > 0 && texts.quarter(quarter) : outcomeLabels[outcome];
  return (
    <p class="hidden" role="status">
      {message}
    </p>
  );
}

function RunFacts({ run }: { run: RunView }) {
  return (
    <dl class="facts">
      <Fact name={texts.cluster}>
        <a href={`/clusters/${encodeURIComponent(run.clusterId)}`}>{run.clusterId}</a>
      </Fact>
      {run.class && (
        <Fact name={texts.class}>
          <a href={`/classes/${run.class.databaseId}`}>{run.class.name}</a>
        </Fact>
      )}
      <Fact name={texts.trigger}>{triggerLabels[run.trigger]}</Fact>
      <Fact name={texts.requested}>
        <Age at={run.createdAt} />
      </Fact>
      {run.startedAt !== null && (
        <>
          <Fact name={texts.started}>
            <Age at={run.startedAt} />
          </Fact>
          <Fact name={run.finishedAt === null ? texts.elapsed : texts.duration}>
            <Duration from={run.startedAt} to={run.finishedAt} />
          </Fact>
        </>
      )}
      {run.status === 'FINISHED' && (
        <Fact name={texts.steps}>
          {runProgressTexts.steps(run)}
          {Number(run.bytesDone) > 0 && `, ${formatBytes(run.bytesDone)}`}
        </Fact>
      )}
    </dl>
  );
}

const cancelDocument = graphql(
  `
    mutation CancelRun($id: ID!) {
      cancelReplicationRun(input: { runId: $id }) {
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields],
);

const retryDocument = graphql(
  `
    mutation RetryRun($id: ID!) {
      retryReplicationRun(input: { runId: $id }) {
        run {
          databaseId
        }
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields],
);

function RunActions({ run }: { run: RunView }) {
  const [dialog, setDialog] = useState<'cancel' | 'retry'>();
  const close = () => setDialog(undefined);
  const isActive = run.status !== 'FINISHED';
  return (
    <div class="actions">
      {isActive && run.cancelRequestedAt === null && canActAs('OPERATOR') && (
        <button type="button" class="danger" onClick={() => setDialog('cancel')}>
          {texts.cancel}
        </button>
      )}
      {canRetry(run, canActAs) && (
        <button type="button" onClick={() => setDialog('retry')}>
          {texts.retry}
        </button>
      )}
      {dialog === 'cancel' && <CancelSheet run={run} onClose={close} />}
      {dialog === 'retry' && <RetrySheet run={run} onClose={close} />}
    </div>
  );
}

interface RunSheetProps {
  readonly run: RunView;
  onClose(): void;
}

/** Placeholder preview result for the cancel and retry mutations, which have no dry run. */
const emptyResult = { userErrors: [], plan: undefined };

function CancelSheet({ run, onClose }: RunSheetProps) {
  const submit = async ({ dryRun }: ActionRequest): Promise<ActionResult<undefined>> => {
    if (dryRun) return emptyResult;
    const { cancelReplicationRun } = await send(cancelDocument, { id: run.id });
    return { ...emptyResult, ...cancelReplicationRun };
  };
  return (
    <ActionSheet
      title={cancelTexts.title}
      start={cancelTexts.start}
      isDestructive
      submit={submit}
      describe={() => <p>{cancelTexts.description(run.stepsTotal - run.stepsDone - run.stepsFailed)}</p>}
      onClose={onClose}
    />
  );
}

function RetrySheet({ run, onClose }: RunSheetProps) {
  const submit = async ({ dryRun }: ActionRequest): Promise<ActionResult<undefined>> => {
    if (dryRun) return emptyResult;
    const { userErrors, run: next } = (await send(retryDocument, { id: run.id })).retryReplicationRun;
    return { ...emptyResult, userErrors, runNumber: next?.databaseId };
  };
  return (
    <ActionSheet
      title={retryTexts.title}
      submit={submit}
      describe={() => <p>{retryTexts.description(countRetryableSteps(run.steps))}</p>}
      onClose={onClose}
    />
  );
}
