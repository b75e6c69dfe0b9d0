import type { Command } from 'commander';
import { throwOnUserErrors, type ApiClient } from '../../api/client.ts';
import { graphql } from '../../api/graphql.ts';
import { parseDurationArgument } from '../../arguments.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed, noClustersError } from '../../errors.ts';
import { formatEnum, formatSeconds, pluralize } from '../../output/format.ts';
import { createProgressView, type ProgressView } from '../../output/progress.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { describeRuns, fetchRun, runFields, type RunDetails, type RunView } from './run-view.ts';

const requestDocument = graphql(
  `
    mutation ($input: ReplicateInput!) {
      replicate(input: $input) {
        runs {
          ...RunFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [runFields],
);

/** Which templates and nodes are meant; nothing given = all that is wanted. */
export interface RunRequest {
  readonly clusterId?: string;
  readonly vmids?: number[];
  readonly nodes?: string[];
  readonly retry?: boolean;
}

/** Asks for replication. */
export async function requestRuns(api: ApiClient, input: RunRequest): Promise<RunView[]> {
  const { replicate } = await api.request(requestDocument, { input });
  throwOnUserErrors(replicate.userErrors);
  if (replicate.runs.length === 0) throw noClustersError();
  return replicate.runs;
}

interface WatchInvocation {
  readonly options: WatchOptions & { readonly json?: boolean; readonly server?: string };
  readonly surroundings: CliContext;
}

/** Options of commands that watch runs. */
export interface WatchOptions {
  /** Milliseconds. */
  readonly timeout?: number;
}

/** Adds `--timeout`. */
export function addWatchOptions(command: Command): Command {
  return command.option(
    '--timeout <duration>',
    'watch no longer than this, such as 90s or 10m; the run goes on',
    parseDurationArgument,
  );
}

/**
 * Shows runs until they end; with `--json` on the error output, since the other is for the result.
 *
 * @throws {CommandFailed} INTERRUPTED or TIMEOUT when they had not ended by then; they go on.
 */
export async function followRuns(
  api: ApiClient,
  runs: readonly RunView[],
  following: WatchInvocation,
): Promise<readonly RunDetails[]> {
  const { options, surroundings } = following;
  const { stdout, stderr, clock } = surroundings;
  const view = createProgressView(options.json ? stderr : stdout, clock);
  const runIds = runs.map((run) => run.databaseId);
  try {
    const watched = await pollRuns(api, runIds, { view, surroundings, timeout: options.timeout });
    if (watched.end === 'FINISHED') return watched.runs;
    view.end();
    throw watchEndedError(watched, runIds, options);
  } finally {
    view.end();
  }
}

/** Why watching ended before the runs, and what becomes of them. What holds them was told when it was seen. */
function watchEndedError(
  { runs, end }: PollResult,
  runIds: readonly number[],
  { timeout = 0, server }: WatchInvocation['options'],
): CommandFailed {
  const open = runs.filter((run) => run.status !== 'FINISHED');
  const ids = open.length > 0 ? open.map((run) => run.databaseId) : runIds;
  const named = `${ids.length === 1 ? 'run' : 'runs'} ${ids.join(', ')}`;
  const after = `${named} had not finished after ${formatSeconds(timeout / 1000)}`;
  const what = end === 'TIMEOUT' ? after : `stopped watching ${named}`;
  const who = server === undefined ? 'The next server or command' : 'The server';
  const lines = [
    `${what.charAt(0).toUpperCase()}${what.slice(1)}.`,
    `${who} goes on with what is left. See: hub replicate status ${ids[0] ?? ''}`,
  ];
  return new CommandFailed(end, lines.join('\n'));
}

/** Prints runs as a table, or as JSON. */
export function printRuns(runs: readonly RunView[], { options, surroundings }: WatchInvocation): void {
  if (options.json) writeJson(surroundings.stdout, runs);
  else writeBlocks(surroundings, describeRuns(runs));
}

/** Fails when a run did not do everything that it was asked for. */
export function assertRunsSucceeded(runs: readonly RunView[]): void {
  const poor = runs.filter((run) => run.outcome !== 'SUCCEEDED');
  if (poor.length === 0) return;
  throw new CommandFailed('RUN_NOT_SUCCEEDED', poor.map(describeUnsuccessfulRun).join('\n'));
}

function describeUnsuccessfulRun(run: RunView): string {
  const { databaseId: id, clusterId, stepsFailed, stepsTotal, errorMessage } = run;
  const failed = stepsFailed > 0 ? `, ${stepsFailed} of ${pluralize(stepsTotal, 'step')} failed` : '';
  const reason = errorMessage ? `: ${errorMessage}` : '';
  const how = formatEnum(run.outcome ?? run.status);
  return `Run ${id} of ${clusterId}: ${how}${failed}${reason}\nSee: hub replicate status ${id}; try again: hub replicate retry ${id}`;
}

/** Between two looks at a run, milliseconds: short runs are over soon, long ones are looked at less often. */
const pollIntervalMs = { first: 100, last: 500 };

/** What watching came to. */
export interface PollResult {
  /** As they were seen last. */
  readonly runs: readonly RunDetails[];
  /** They have finished; the command was asked to end; or the time was over. */
  readonly end: 'FINISHED' | 'INTERRUPTED' | 'TIMEOUT';
}

interface PollOptions {
  readonly view: ProgressView;
  readonly surroundings: CliContext;
  /** How long to watch at most, milliseconds. */
  readonly timeout?: number;
}

/**
 * Shows runs until all of them have finished, whichever process does the work, and says at once what holds one. When the
 * command is asked to end, or the time is over, the runs go on.
 */
async function pollRuns(
  api: ApiClient,
  runIds: readonly number[],
  { view, surroundings, timeout }: PollOptions,
): Promise<PollResult> {
  const { clock, signal } = surroundings;
  const deadline = timeout === undefined ? undefined : clock.now() + timeout;
  const holds = new Map<number, string>();
  let runs: RunDetails[] = [];
  let interval = pollIntervalMs.first;
  while (!signal.aborted) {
    const seen = await readRuns(api, runIds, signal);
    if (!seen) break;
    runs = seen;
    showRuns(runs, view, holds);
    if (runs.every((run) => run.status === 'FINISHED')) return { runs, end: 'FINISHED' };
    const left = deadline === undefined ? interval : deadline - clock.now();
    if (left <= 0) return { runs, end: 'TIMEOUT' };
    await sleepUnlessAborted(Math.min(left, interval), surroundings);
    interval = Math.min(interval * 1.5, pollIntervalMs.last);
  }
  return { runs, end: 'INTERRUPTED' };
}

/** Undefined when the command was asked to end meanwhile. */
async function readRuns(
  api: ApiClient,
  runIds: readonly number[],
  signal: AbortSignal,
): Promise<RunDetails[] | undefined> {
  try {
    return await Promise.all(runIds.map((runId) => fetchRun(api, runId)));
  } catch (error) {
    if (signal.aborted) return undefined;
    throw error;
  }
}

function showRuns(runs: readonly RunDetails[], view: ProgressView, holds: Map<number, string>): void {
  for (const run of runs) {
    for (const step of run.steps) view.show({ ...step, id: step.databaseId });
    const message = run.waitingFor?.message ?? '';
    if (message !== '' && holds.get(run.databaseId) !== message)
      view.log(`run ${run.databaseId} waits: ${message}`);
    holds.set(run.databaseId, message);
  }
}

/** Sleeps until the next look, or until the command is asked to end. */
async function sleepUnlessAborted(ms: number, { clock, signal }: CliContext): Promise<void> {
  try {
    await clock.sleep(ms, signal);
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}
