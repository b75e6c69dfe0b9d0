import type { Command } from 'commander';
import { isCode } from '../../../domain/problem-codes.ts';
import { sleepUnlessAborted } from '../../../lib/clock.ts';
import { toSingleLine } from '../../../telemetry/printable.ts';
import { mutate, type ApiClient } from '../../api/client.ts';
import { graphql, mutation } from '../../api/graphql.ts';
import { retryDuringOutages } from '../../api/outages.ts';
import { parseDurationArgument } from '../../arguments.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed, noClustersError } from '../../errors.ts';
import { formatEnum, formatSeconds, pluralize } from '../../output/format.ts';
import type { ProgressView } from '../../output/progress.ts';
import { writeBlocks, writeError, writeJson } from '../../output/writer.ts';
import { describeRuns, fetchRun, listRuns, runFields, type RunDetails, type RunView } from './run-view.ts';

const requestDocument = graphql(mutation('replicate', 'runs { ...RunFields }'), [runFields]);

/** Filters for a replication run. Without filters, the run creates every replica the policy requires. */
export interface RunRequest {
  readonly clusterId?: string;
  readonly vmids?: number[];
  readonly nodes?: string[];
  readonly retry?: boolean;
}

/** Queues a replication run for each matching cluster. */
export async function requestRuns(api: ApiClient, input: RunRequest): Promise<RunView[]> {
  const { runs } = await mutate(api, requestDocument, input);
  if (runs.length === 0) throw noClustersError();
  return runs;
}

export interface WatchInvocation {
  readonly options: WatchOptions & { readonly json?: boolean; readonly server?: string };
  readonly context: CliContext;
}

export interface WatchOptions {
  /** Maximum time to wait, in milliseconds. */
  readonly timeout?: number;
}

export function addWatchOptions(command: Command): Command {
  return command.option(
    '--timeout <duration>',
    'stop waiting after this time, such as 90s or 10m; does not cancel the run',
    parseDurationArgument,
  );
}

/**
 * Displays progress until the runs finish. With `--json`, progress goes to stderr.
 *
 * @throws {CommandFailed} `INTERRUPTED` or `TIMEOUT`. The runs are not cancelled.
 */
export function followRuns(
  api: ApiClient,
  runs: readonly RunView[],
  invocation: WatchInvocation,
): Promise<readonly RunDetails[]> {
  return watchRuns(api, runs, startWatch(invocation));
}

/**
 * Follows the requested runs like `followRuns`. Without `--server`, all work stops when this process exits,
 * so it also follows resumed transfers and the runs that transfers start in other clusters. The
 * replication of a new build or a recovered original is always followed.
 *
 * @param mayLeave - Returns whether the rest of the related runs is of no interest. It is asked at each poll.
 * @returns The requested runs, then the related runs that finished and had something to do.
 */
export async function followReplication(
  api: ApiClient,
  runs: readonly RunView[],
  invocation: WatchInvocation,
  mayLeave?: Watch['mayLeave'],
): Promise<readonly RunDetails[]> {
  const watch = startWatch(invocation);
  const requested = await watchRuns(api, runs, watch);
  if (invocation.options.server !== undefined && !requested.some(hasBuilt)) return requested;
  const related: RunDetails[] = [];
  const isDone = (run: RunView) => isFinished(run) || isSuspended(run);
  for (;;) {
    const seen = new Set([...requested, ...related].map((run) => run.databaseId));
    const found = (await listRelatedRuns(toWaitingClient(api, watch), requested)).filter(
      (run) => !seen.has(run.databaseId),
    );
    const watched = await watchRuns(api, found, { ...watch, isDone, mayLeave });
    related.push(...watched);
    if (!watched.every(isDone)) break;
    // Only a completed step can start another run.
    if (watched.every((run) => run.stepsDone === 0)) break;
  }
  for (const { databaseId, clusterId } of related.filter(isSuspended))
    writeError(
      invocation.context,
      `Run ${databaseId} on ${clusterId} has not finished. Unless a server is running, continue it later with: template-hub replicate run --cluster ${clusterId}`,
    );
  return [...requested, ...related.filter((run) => isFinished(run) && !isIdle(run))];
}

const linksDocument = graphql(`
  {
    links {
      fromClusterId
      toClusterId
    }
  }
`);

/** Lists the replication runs that overlap the given runs, in their clusters and over their links, ordered by ID. */
async function listRelatedRuns(api: ApiClient, requested: readonly RunView[]): Promise<RunView[]> {
  const { links } = await api.request(linksDocument, {});
  const related = new Map<number, RunView>();
  const addUnfinished = async (clusterId: string, since: string) => {
    const runs = await listRuns(api, { clusterId, first: 100 });
    for (const run of runs)
      if (isReplication(run) && !hadFinished(run, since)) related.set(run.databaseId, run);
  };
  for (const run of requested) {
    if (!isReplication(run) && !hasBuilt(run)) continue;
    await addUnfinished(run.clusterId, run.startedAt ?? run.createdAt);
    // A resumed transfer can start a run in a link's target while the requested run is still queued.
    for (const link of links)
      if (link.fromClusterId === run.clusterId) await addUnfinished(link.toClusterId, run.createdAt);
  }
  return [...related.values()].sort((a, b) => a.databaseId - b.databaseId);
}

/** Returns whether a run had finished at the given time, which is in ISO 8601 format. */
function hadFinished({ finishedAt }: RunView, time: string): boolean {
  return finishedAt !== null && Date.parse(finishedAt) <= Date.parse(time);
}

function isReplication({ kind }: RunView): boolean {
  return kind === 'REPLICATION';
}

function hasBuilt({ kind, stepsDone }: RunView): boolean {
  return (kind === 'BUILD' || kind === 'RECOVERY') && stepsDone > 0;
}

function isFinished({ status }: RunView): boolean {
  return status === 'FINISHED';
}

/** Returns whether a run waits for a pause or for quiet hours to end. */
function isSuspended({ waitingFor }: RunView): boolean {
  return waitingFor?.reason === 'PAUSED' || waitingFor?.reason === 'QUIET_HOURS';
}

/** Returns whether a run succeeded without any steps. */
export function isIdle({ outcome, stepsTotal }: RunView): boolean {
  return outcome === 'SUCCEEDED' && stepsTotal === 0;
}

interface Watch extends WatchInvocation {
  /** When to stop waiting, in epoch milliseconds. Infinity without a timeout. */
  readonly deadline: number;
  /** Returns whether to stop waiting for a run. */
  readonly isDone: (run: RunView) => boolean;
  /** Returns whether to stop waiting although some of the runs are not done. */
  readonly mayLeave?: (api: ApiClient, runs: readonly RunDetails[]) => Promise<boolean>;
}

function startWatch({ options, context }: WatchInvocation): Watch {
  return {
    options,
    context,
    deadline: context.clock.now() + (options.timeout ?? Infinity),
    isDone: isFinished,
  };
}

/** Returns a client for the queries of a command that waits outside a progress view. See `retryDuringOutages`. */
export function toWaitingClient(
  api: ApiClient,
  { context, deadline }: { readonly context: CliContext; readonly deadline: number },
): ApiClient {
  return retryDuringOutages(api, { context, deadline, log: (line) => writeError(context, line) });
}

async function watchRuns(
  api: ApiClient,
  runs: readonly RunView[],
  watch: Watch,
): Promise<readonly RunDetails[]> {
  if (runs.length === 0) return [];
  const { options, context } = watch;
  const { stdout, stderr, clock } = context;
  const { createProgressView } = await import('../../output/progress.ts');
  const view = createProgressView(options.json ? stderr : stdout, clock);
  const runIds = runs.map((run) => run.databaseId);
  const client = retryDuringOutages(api, { ...watch, log: (line) => view.log(line) });
  return pollRuns(client, runIds, { ...watch, view }).finally(() => view.end());
}

/** Creates the error thrown when waiting for runs times out, is interrupted or fails. */
function watchEndedError(
  end: 'INTERRUPTED' | 'TIMEOUT' | CommandFailed,
  runs: readonly RunView[],
  runIds: readonly number[],
  { timeout = 0, server }: WatchInvocation['options'],
): CommandFailed {
  const open = runs.filter((run) => !isFinished(run));
  const ids = open.length > 0 ? open.map((run) => run.databaseId) : runIds;
  const named = `${ids.length === 1 ? 'run' : 'runs'} ${ids.join(', ')}`;
  const after = `${named} had not finished after ${formatSeconds(timeout / 1000)}`;
  const summary = end === 'TIMEOUT' ? after : `stopped watching ${named}`;
  const executor = server === undefined ? 'The next server or command' : 'The server';
  const lines = [
    `${summary.charAt(0).toUpperCase()}${summary.slice(1)}.`,
    `${executor} will continue the remaining steps. See: template-hub replicate status ${ids[0] ?? ''}`,
  ];
  if (typeof end === 'string') return new CommandFailed(end, lines.join('\n'));
  return new CommandFailed(end.code, [end.message, ...lines].join('\n'), { cause: end });
}

export function printRuns(runs: readonly RunView[], { options, context }: WatchInvocation): void {
  if (options.json) writeJson(context.stdout, runs);
  else writeBlocks(context, describeRuns(runs));
}

/** Returns false if a run succeeded or left only copies that wait for offline nodes. */
export function isUnsuccessful({ outcome, errorCode }: RunView): boolean {
  return outcome === 'BLOCKED' ? !isCode(errorCode, 'NODE_OFFLINE') : outcome !== 'SUCCEEDED';
}

/** Throws `RUN_NOT_SUCCEEDED` if any run is unsuccessful. The message says how to retry each. */
export function assertRunsSucceeded(runs: readonly RunView[]): void {
  const unsuccessful = runs.filter(isUnsuccessful);
  if (unsuccessful.length === 0) return;
  throw new CommandFailed('RUN_NOT_SUCCEEDED', unsuccessful.map(describeUnsuccessfulRun).join('\n'));
}

function describeUnsuccessfulRun(run: RunView): string {
  const { databaseId: id, clusterId, stepsFailed, stepsTotal, errorMessage } = run;
  const failed =
    stepsFailed > 0 && run.kind !== 'BUILD'
      ? `, ${stepsFailed} of ${pluralize(stepsTotal, 'step')} failed`
      : '';
  const reason = errorMessage ? `: ${toSingleLine(errorMessage)}` : '';
  const result = formatEnum(run.outcome ?? run.status);
  // A retry cannot finish a reset, because the VMs that it did not reach may contain newer work.
  const retry = run.kind === 'CLASS_RESET' ? 'repeat the reset' : `template-hub replicate retry ${id}`;
  return `Run ${id} on ${clusterId}: ${result}${failed}${reason}\nSee: template-hub replicate status ${id}\nTry again: ${retry}`;
}

/** Initial and maximum polling intervals. Polling starts fast so that short runs return promptly. */
const pollIntervalMs = { first: 100, last: 500 };

/** Polls the API and displays the progress of the runs, even if another process is executing them. */
async function pollRuns(
  api: ApiClient,
  runIds: readonly number[],
  { view, options, context, deadline, isDone, mayLeave }: Watch & { view: ProgressView },
): Promise<readonly RunDetails[]> {
  const { clock, signal } = context;
  const waitMessages = new Map<number, string>();
  let runs: RunDetails[] = [];
  let interval = pollIntervalMs.first;
  while (!signal.aborted) {
    try {
      runs = await Promise.all(runIds.map((runId) => fetchRun(api, runId)));
      showRuns(runs, view, waitMessages);
      if (runs.every(isDone) || (await mayLeave?.(api, runs))) return runs;
    } catch (error) {
      if (signal.aborted) break;
      if (!(error instanceof CommandFailed) || error.code === 'RUN_NOT_FOUND') throw error;
      throw watchEndedError(clock.now() < deadline ? error : 'TIMEOUT', runs, runIds, options);
    }
    const left = deadline - clock.now();
    if (left <= 0) throw watchEndedError('TIMEOUT', runs, runIds, options);
    await sleepUnlessAborted(clock, Math.min(left, interval), signal);
    interval = Math.min(interval * 1.5, pollIntervalMs.last);
  }
  throw watchEndedError('INTERRUPTED', runs, runIds, options);
}

function showRuns(runs: readonly RunDetails[], view: ProgressView, waitMessages: Map<number, string>): void {
  for (const run of runs) {
    for (const step of run.steps) view.show({ ...step, id: step.databaseId });
    const message = run.waitingFor?.message ?? '';
    if (message !== '' && waitMessages.get(run.databaseId) !== message)
      view.log(`run ${run.databaseId} is waiting: ${message}`);
    waitMessages.set(run.databaseId, message);
  }
}
