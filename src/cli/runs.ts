import { graphql, type ResultOf } from './api/graphql.ts';
import type { HubApi } from './api/hub-api.ts';
import type { Block } from './output.ts';
import { paint } from './output/line.ts';
import { makeNote } from './output/note.ts';
import { makeTable, toMoment, type Cell } from './output/table.ts';
import { formatBytes } from './progress/format.ts';
import { nameTarget } from './progress/progress-view.ts';
import { count, showState, toWords } from './words.ts';

export const runFields = graphql(`
  fragment RunFields on ReplicationRun {
    databaseId
    clusterId
    kind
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

export type RunShown = ResultOf<typeof runFields>;
export type WholeRunShown = RunShown & { steps: StepOfRun[] };
type ApiStep = NonNullable<ResultOf<typeof runDocument>['replicationRun']>['steps'][number];
type StepOfRun = Omit<ApiStep, 'remoteClusterId' | 'remoteNode'>;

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
          way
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

/** The API's id of a run of this number. */
export function encodeRunId(runId: number): string {
  return Buffer.from(`ReplicationRun:${runId}`).toString('base64');
}

/** The latest runs, newest first. */
export async function listRuns(
  api: HubApi,
  filter: { clusterId?: string; first: number },
): Promise<RunShown[]> {
  return (await api.ask(runsDocument, filter)).replicationRuns.nodes;
}

/** One run with its steps, or null where there is none of this number. */
export async function findRun(api: HubApi, runId: number): Promise<WholeRunShown | null> {
  const { replicationRun: run } = await api.ask(runDocument, { id: encodeRunId(runId) });
  if (!run) return null;
  const steps = run.steps.map(({ remoteClusterId, remoteNode, targetNode, ...step }) => ({
    ...step,
    targetNode: nameTarget({ remoteClusterId, remoteNode, targetNode }),
  }));
  return { ...run, steps };
}

/** Runs for people: a table, and what holds those that wait. */
export function describeRuns(runs: readonly RunShown[]): Block[] {
  if (runs.length === 0) return ['There are no runs yet.'];
  return [
    makeTable(
      ['run', 'cluster', 'for', 'by', 'status', 'steps', 'failed', 'copied', 'asked for'],
      runs.map(describeRun),
    ),
    ...runs.flatMap(({ databaseId, waitingFor }) =>
      waitingFor ? [makeNote(paint('yellow', '!'), `run ${databaseId} waits: ${waitingFor.message}`)] : [],
    ),
  ];
}

function describeRun(run: RunShown): Cell[] {
  return [
    run.databaseId,
    run.clusterId,
    toWords(run.kind),
    toWords(run.trigger),
    showState(run.outcome ?? run.status),
    `${run.stepsDone}/${run.stepsTotal}`,
    run.stepsFailed || null,
    run.bytesDone > 0n ? formatBytes(run.bytesDone) : null,
    toMoment(run.createdAt),
  ];
}

/** A run with its steps: a table, what failed with the reasons, a line each, and sums. */
export function tellRun(run: WholeRunShown): Block[] {
  if (run.steps.length === 0) return describeRuns([run]);
  const bytes = run.steps.reduce((sum, step) => sum + step.bytesDone, 0n);
  return [
    ...describeRuns([run]),
    '',
    makeTable(['step', 'name', 'source', 'to', 'vmid', 'phase', '%', 'size'], run.steps.map(describeStep)),
    `${count(run.steps.length, 'step')}, ${formatBytes(bytes)} copied`,
    ...describeFailures(run.steps),
  ];
}

function describeStep(step: StepOfRun): Cell[] {
  return [
    step.databaseId,
    step.name,
    step.sourceVmid,
    step.targetNode,
    step.vmid,
    showState(step.phase),
    Math.round(step.percent),
    step.bytesTotal > 0n ? formatBytes(step.bytesTotal) : null,
  ];
}

/** Why steps failed or are tried again, a line each. */
function describeFailures(steps: readonly StepOfRun[]): Block[] {
  return steps.flatMap(({ name, targetNode, errorMessage, phase }): Block[] => {
    if (errorMessage === null || phase === 'DONE') return [];
    const mark = phase === 'FAILED' ? paint('red', '✗') : paint('yellow', '!');
    return [makeNote(mark, `${name} → ${targetNode}: ${errorMessage}`)];
  });
}
