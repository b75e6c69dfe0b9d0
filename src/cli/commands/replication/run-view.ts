import type { ApiClient } from '../../api/client.ts';
import { graphql, type ResultOf } from '../../api/graphql.ts';
import { CommandFailed } from '../../errors.ts';
import {
  formatBytes,
  formatEnum,
  formatState,
  formatStepRoute,
  formatStepTarget,
  pluralize,
} from '../../output/format.ts';
import { createTable, toDateCell, type Cell } from '../../output/table.ts';
import { createNote, styled } from '../../output/text.ts';
import type { Block } from '../../output/writer.ts';

export const runFields = graphql(`
  fragment RunFields on ReplicationRun {
    databaseId
    clusterId
    kind
    family
    trigger
    status
    outcome
    stepsTotal
    stepsDone
    stepsFailed
    percent
    bytesDone
    bytesTotal
    bytesPerSecond
    estimatedEndAt
    errorCode
    errorMessage
    createdAt
    startedAt
    finishedAt
    waitingFor {
      reason
      since
      until
      message
    }
  }
`);

export type RunView = ResultOf<typeof runFields>;
export type RunDetails = RunView & { steps: RunStep[] };
type ApiStep = NonNullable<ResultOf<typeof runDocument>['replicationRun']>['steps'][number];
type RunStep = Omit<ApiStep, 'remoteClusterId' | 'remoteNode'>;

const runsDocument = graphql(
  `
    query ($clusterId: String, $first: Int) {
      replicationRuns(clusterId: $clusterId, first: $first) {
        nodes {
          ...RunFields
        }
      }
    }
  `,
  [runFields],
);
const runDocument = graphql(
  `
    query ($id: ID!) {
      replicationRun(id: $id) {
        ...RunFields
        steps {
          databaseId
          kind
          phase
          name
          sourceVmid
          sourceNode
          targetNode
          targetStorage
          vmid
          method
          removalCause
          removalDetail
          percent
          bytesDone
          bytesTotal
          bytesPerSecond
          attempts
          errorCode
          errorMessage
          errorDetail
          remoteClusterId
          remoteNode
        }
      }
    }
  `,
  [runFields],
);

/** Lists recent runs, newest first. */
export async function listRuns(
  api: ApiClient,
  filter: { clusterId?: string; first: number },
): Promise<RunView[]> {
  return (await api.request(runsDocument, filter)).replicationRuns.nodes;
}

/** Fetches a run with its steps. @throws {CommandFailed} `RUN_NOT_FOUND` */
export async function fetchRun(api: ApiClient, runId: number): Promise<RunDetails> {
  const { replicationRun: run } = await api.request(runDocument, { id: String(runId) });
  if (!run)
    throw new CommandFailed('RUN_NOT_FOUND', `Run ${runId} not found. See: template-hub replicate status`);
  const steps = run.steps.map(({ remoteClusterId, remoteNode, targetNode, ...step }) => ({
    ...step,
    targetNode: formatStepTarget({ remoteClusterId, remoteNode, targetNode }),
  }));
  return { ...run, steps };
}

/** Formats runs as a table, with a note for each waiting run. */
export function describeRuns(runs: readonly RunView[]): Block[] {
  if (runs.length === 0) return ['No runs yet.'];
  return [
    createTable(
      ['run', 'cluster', 'kind', 'trigger', 'status', 'steps', 'failed', 'copied', 'created'],
      runs.map(runRow),
      ['trigger', 'copied', 'created'],
    ),
    ...runs.flatMap(({ databaseId, waitingFor }) =>
      waitingFor
        ? [createNote(styled('yellow', '!'), `run ${databaseId} is waiting: ${waitingFor.message}`)]
        : [],
    ),
  ];
}

function runRow(run: RunView): Cell[] {
  const foundNothing = run.family !== null && run.outcome === 'SUCCEEDED' && run.stepsTotal === 0;
  const state = formatState(run.outcome ?? run.status, foundNothing ? 'no new image' : undefined);
  return [
    run.databaseId,
    run.clusterId,
    run.family === null ? formatEnum(run.kind) : `${formatEnum(run.kind)} ${run.family}`,
    formatEnum(run.trigger),
    state,
    `${run.stepsDone}/${run.stepsTotal}`,
    run.stepsFailed || null,
    run.bytesDone > 0n ? formatBytes(run.bytesDone) : null,
    toDateCell(run.createdAt),
  ];
}

/** Formats a run with its steps, totals and errors. */
export function describeRunDetails(run: RunDetails): Block[] {
  if (run.steps.length === 0) return [...describeRuns([run]), ...describeRunError(run)];
  const bytes = run.steps.reduce((sum, step) => sum + step.bytesDone, 0n);
  return [
    ...describeRuns([run]),
    '',
    createTable(['step', 'name', 'source', 'to', 'vmid', 'phase', '%', 'size'], run.steps.map(stepRow), [
      'step',
      'size',
    ]),
    ...(run.kind === 'BUILD' ? [] : [`${pluralize(run.steps.length, 'step')}, ${formatBytes(bytes)} copied`]),
    ...describeFailures(run.steps),
    ...(run.outcome === 'BLOCKED' ? describeRunError(run) : []),
  ];
}

/** Formats the error of a run. */
export function describeRunError({ errorMessage }: Pick<RunView, 'errorMessage'>): Block[] {
  return errorMessage === null ? [] : [createNote(styled('red', '✗'), errorMessage)];
}

function stepRow(step: RunStep): Cell[] {
  const isBuild = step.kind === 'BUILD';
  return [
    step.databaseId,
    step.name,
    isBuild ? null : step.sourceVmid,
    step.targetNode,
    step.vmid,
    step.kind === 'REMOVE' && step.phase === 'DONE' ? 'removed' : formatState(step.phase),
    isBuild ? null : Math.round(step.percent),
    step.bytesTotal > 0n ? formatBytes(step.bytesTotal) : null,
  ];
}

/** Formats the error or warning of each step. */
function describeFailures(steps: readonly RunStep[]): Block[] {
  return steps.flatMap((step): Block[] => {
    const { errorMessage, phase } = step;
    if (errorMessage === null) return [];
    const mark = phase === 'FAILED' ? styled('red', '✗') : styled('yellow', '!');
    return [createNote(mark, `${formatStepRoute(step)}: ${errorMessage}`)];
  });
}
