import { useRoute } from 'preact-iso/router';
import { useState } from 'preact/hooks';
import { ActionButton } from '../../actions/action.tsx';
import { PreviewFeedback } from '../../actions/feedback.tsx';
import { parseInteger } from '../../actions/input-parsers.ts';
import { FormSheet, type FormSheetProps } from '../../actions/sheets.tsx';
import { usePreview } from '../../actions/use-preview.ts';
import { Fact } from '../../components/fact.tsx';
import { Card, PageHeader } from '../../components/page.tsx';
import { foundNoNewImage, RunProgress, RunState } from '../../components/progress.tsx';
import { NotFound, QueryResult } from '../../components/query-result.tsx';
import { Advice } from '../../components/snippet.tsx';
import { Age, Duration } from '../../components/time.tsx';
import { mutate, send } from '../../live/client.ts';
import { graphql, mutation } from '../../live/graphql.ts';
import { succeeded } from '../../live/outcome.ts';
import { usePageQuery } from '../../live/page-query.ts';
import { useQuery } from '../../live/queries.ts';
import { session, canActAs, isTeacher } from '../../live/session.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { formatBytes, pluralize } from '../../texts/format.ts';
import { formatSteps, nameRun, triggerLabels } from '../../texts/states.ts';
import {
  groupFailures,
  canRetry,
  countRetryableSteps,
  getControlRole,
  isRetryDestructive,
  patchRun,
  runDocument,
  type RunView,
} from './run-model.ts';
import { StepTable } from './step-table.tsx';
import { StepTimeline } from './timeline.tsx';
import './runs.css';

/** Shows the progress, timeline and steps of a run. */
export function RunPage() {
  const number = Math.max(0, parseInteger(useRoute().params['id'] ?? ''));
  return number > 0 ? <RunLoader number={number} /> : <RunNotFound />;
}

function RunLoader({ number }: { number: number }) {
  const result = usePageQuery(
    runDocument,
    { id: String(number) },
    { kinds: ['runs', 'clusters'], patch: patchRun },
  );
  return (
    <QueryResult result={result}>
      {({ replicationRun: run }) => (run === null ? <RunNotFound /> : <RunDetails run={run} />)}
    </QueryResult>
  );
}

function RunNotFound() {
  return (
    <NotFound text="Run not found">
      {isTeacher.value ? <a href="/classes">All classes</a> : <a href="/runs">All runs</a>}
    </NotFound>
  );
}

function RunDetails({ run }: { run: RunView }) {
  return (
    <>
      <PageHeader
        title={nameRun(run)}
        breadcrumbs={[
          isTeacher.value ? { name: 'Classes', href: '/classes' } : { name: 'Runs', href: '/runs' },
        ]}
        badges={
          <>
            <small>run {run.databaseId}</small>
            <RunState run={run} />
          </>
        }
        actions={<RunActions run={run} />}
      />
      <Announcement run={run} />
      <Failures run={run} />
      <Card title="Summary">
        {run.status !== 'FINISHED' && <RunProgress run={run} />}
        <RunFacts run={run} />
      </Card>
      <StepTimeline run={run} steps={run.steps} />
      <Card title="Steps">
        {run.steps.length > 0 ? <StepTable steps={run.steps} runId={run.id} /> : <p>{explainNoSteps(run)}</p>}
      </Card>
    </>
  );
}

function explainNoSteps(run: RunView): string {
  if (foundNoNewImage(run))
    return 'Nothing was built, because the newest version already has the current image and settings.';
  return run.status === 'FINISHED' ? 'This run had no steps.' : 'Steps are planned when the run starts.';
}

const maxVisibleErrors = 3;

const describeFailedSteps = (names: readonly string[]) =>
  `${pluralize(names.length, 'step')} failed: ${names.slice(0, 3).join(', ')}${names.length > 3 ? ', …' : ''}`;

/** Shows the error of the run, and one example of each error code of its steps. The table has the others. */
function Failures({ run: { outcome, errorCode, errorMessage, steps } }: { run: RunView }) {
  const isRunError =
    errorMessage !== null && steps.every((step) => step.phase !== 'FAILED' || step.errorCode !== errorCode);
  const notices = groupFailures(steps).map((group) => (
    <div key={group[0]?.id} class="notice bad">
      <strong>{describeFailedSteps(group.map(({ name }) => name))}</strong>
      <Advice message={group[0]?.errorMessage ?? ''} />
    </div>
  ));
  return (
    <>
      {isRunError && (
        <div class={`notice above ${outcome === 'BLOCKED' ? 'warn' : 'bad'}`}>
          {outcome === 'BLOCKED' && <strong>Some required copies could not be made</strong>}
          <Advice message={errorMessage} />
        </div>
      )}
      {notices.slice(0, maxVisibleErrors)}
      {notices.length > maxVisibleErrors && (
        <details class="above">
          <summary>{pluralize(notices.length - maxVisibleErrors, 'more error')}</summary>
          {notices.slice(maxVisibleErrors)}
        </details>
      )}
    </>
  );
}

/** Announces a run's progress to screen readers every 25%, and its outcome when the run finishes. */
function Announcement({ run }: { run: RunView }) {
  const quarter = Math.floor(run.percent / 25) * 25;
  const message = run.outcome === null ? quarter > 0 && `${quarter} percent` : <RunState run={run} />;
  return (
    <p class="hidden" role="status">
      {message}
    </p>
  );
}

function RunFacts({ run }: { run: RunView }) {
  const names = useClusterNames();
  const isManual = run.trigger === 'MUTATION' || run.trigger === 'COMMAND';
  const viewer = session.state.value.data?.viewer;
  const mayReadAudit = viewer?.role === 'ADMIN' && viewer.clusterIds === null;
  return (
    <dl class="facts run-facts">
      <Fact name="Cluster">
        <a href={`/clusters/${encodeURIComponent(run.clusterId)}`}>{names[run.clusterId] ?? run.clusterId}</a>
      </Fact>
      {run.class && (
        <Fact name="Class">
          <a href={`/classes/${run.class.databaseId}`}>{run.class.name}</a>
        </Fact>
      )}
      {run.family !== null && (
        <Fact name="Family">
          <a href={`/families/${run.family}`}>{run.family}</a>
        </Fact>
      )}
      <Fact name="Trigger">{triggerLabels[run.trigger]}</Fact>
      {isManual && mayReadAudit && <Requester runId={run.databaseId} />}
      <Fact name="Requested">
        <Age at={run.createdAt} />
      </Fact>
      {run.startedAt !== null && (
        <>
          <Fact name="Started">
            <Age at={run.startedAt} />
          </Fact>
          <Fact name={run.finishedAt === null ? 'Elapsed' : 'Duration'}>
            <Duration from={run.startedAt} to={run.finishedAt} />
          </Fact>
        </>
      )}
      {run.status === 'FINISHED' && (
        <Fact name="Steps">
          {formatSteps(run)}
          {Number(run.bytesDone) > 0 && `, ${formatBytes(run.bytesDone)}`}
        </Fact>
      )}
    </dl>
  );
}

const requesterDocument = graphql(`
  query RunRequester($runId: Int!) {
    auditEvents(runId: $runId, last: 1) {
      nodes {
        actor
        action
      }
    }
  }
`);

/** Shows who requested the run, if the run's first audit log entry still exists. */
function Requester({ runId }: { runId: number }) {
  const entry = useQuery(requesterDocument, { runId }, { kinds: [] }).data?.auditEvents.nodes[0];
  if (!entry || entry.action === 'cancelReplicationRun') return null;
  return <Fact name="Started by">{entry.actor}</Fact>;
}

const cancelDocument = graphql(mutation('cancelReplicationRun', '__typename'));
const retryDocument = graphql(mutation('retryReplicationRun', '__typename'));

function RunActions({ run }: { run: RunView }) {
  const [dialog, setDialog] = useState<'cancel' | 'retry'>();
  const close = () => setDialog(undefined);
  const isActive = run.status !== 'FINISHED';
  const cancel = () => mutate(cancelDocument, { id: run.id });
  const retry = { action: () => mutate(retryDocument, { id: run.id }), success: 'Retry started.' };
  return (
    <div class="actions">
      {isActive && run.cancelRequestedAt === null && canActAs(getControlRole(run)) && (
        <button type="button" class="danger" onClick={() => setDialog('cancel')}>
          Cancel run
        </button>
      )}
      {run.retryRunId !== null && (
        <a class="button" href={`/runs/${run.retryRunId}`}>
          Retried as run {run.retryRunId}
        </a>
      )}
      {run.retryRunId === null &&
        canRetry(run, canActAs) &&
        (isRetryDestructive(run) ? (
          <button type="button" class="danger" onClick={() => setDialog('retry')}>
            Retry
          </button>
        ) : (
          <ActionButton {...retry}>Retry</ActionButton>
        ))}
      {dialog === 'cancel' && (
        <FormSheet
          title="Cancel this run"
          start="Cancel run"
          success="Cancellation requested."
          warning={describeCancellation(run.stepsTotal - run.stepsDone - run.stepsFailed)}
          action={cancel}
          onClose={close}
        />
      )}
      {dialog === 'retry' && <RetrySheet run={run} {...retry} onClose={close} />}
    </div>
  );
}

const cautionDocument = graphql(`
  query RetryCaution($id: ID!) {
    replicationRun(id: $id) {
      retryCaution
    }
  }
`);

async function fetchCaution(variables: { id: string }) {
  return { ...succeeded, plan: (await send(cautionDocument, variables)).replicationRun };
}

function RetrySheet({
  run,
  ...props
}: { run: RunView } & Pick<FormSheetProps, 'action' | 'success' | 'onClose'>) {
  const preview = usePreview({ id: run.id }, { load: fetchCaution, delay: 0 });
  return (
    <FormSheet
      title="Retry this run"
      start="Retry run"
      warning={preview.plan?.retryCaution ?? 'This run deletes guests.'}
      isIncomplete={preview.isLoading}
      {...props}
    >
      <p>A new run will retry {pluralize(countRetryableSteps(run.steps), 'failed or cancelled step')}.</p>
      <PreviewFeedback preview={preview} />
    </FormSheet>
  );
}

const describeCancellation = (left: number) =>
  `${left > 0 ? `${pluralize(left, 'step')} left. ` : ''}Running tasks will be stopped and partially created guests will be deleted. Completed steps are not undone.`;
