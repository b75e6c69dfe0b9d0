import { computeBackoff, type Backoff } from '../../lib/backoff.ts';
import type { ProxmoxClient } from '../client.ts';
import { getTaskLog, getTaskStatus, type TaskStatus } from '../endpoints/tasks.ts';
import { classifyExitStatus, getTaskOutcome, type TaskOutcome } from '../error-classification.ts';
import { ignoreProxmoxError, isProxmoxError, type FailureClass } from '../errors.ts';
import { withRetries } from '../http/retry.ts';
import { createProgressReader, type TaskProgress } from './progress.ts';

export type { TaskProgress } from './progress.ts';

/**
 * The result of a task. The outcome is `unknown` if the worker or log disappeared or the node stayed
 * unreachable; the caller must then inspect the cluster.
 */
export interface TaskResult {
  upid: string;
  outcome: TaskOutcome;
  /** The task's exit status (`OK`, `WARNINGS: n` or an error), or the reason its outcome is unknown. */
  exitStatus: string;
  /** The last lines of the task log; empty if the log could not be read. */
  logTail: string[];
  /** Classification of an unsuccessful task, based on its exit status and log. */
  failure?: FailureClass;
}

export interface WaitForTaskOptions {
  upid: string;
  signal?: AbortSignal;
  /** Called when the log reports new progress. */
  onProgress?: (progress: TaskProgress) => void;
  /**
   * Called when the log gains a line that shows work: other progress than before, or new text. The lines that it
   * already had when it was first read do not count. Requires `onProgress`.
   */
  onActivity?: () => void;
  /** Called after each poll that does not find the task finished. An error ends the wait, but not the task. */
  onPoll?: () => Promise<void>;
  /** Called once per outage when the task's node stops responding. */
  onUnreachable?: (reason: string) => void;
  /** How long the node may be unreachable before the outcome becomes `unknown`. Default: 10 minutes. */
  unreachableTimeoutMs?: number;
}

const pollBackoff: Backoff = { firstMs: 250, maxMs: 5_000, factor: 1.5, jitter: [0.9, 1.1] };
/** How long to tolerate "not found" errors, which Proxmox may return for a newly started task. */
const startupGraceMs = 10_000;
const tailLength = 40;
const pageLength = 500;
/** Attempts to read a page of a failed task's log, which take about half a minute in total. */
const failureLogAttempts = 8;

/**
 * Polls a task until it stops, at intervals that grow to 5 s. Tolerates server restarts and temporary node
 * outages. Resolves even if the task fails, and rejects with the signal's reason if aborted.
 *
 * @throws {ProxmoxError} On permanent errors such as `FORBIDDEN`, `UNAUTHENTICATED` or `MALFORMED_RESPONSE`.
 */
export async function waitForTask(client: ProxmoxClient, options: WaitForTaskOptions): Promise<TaskResult> {
  const { upid, signal } = options;
  const log = new LogReader(client, options);
  const polls = new StatusPoller(client, options);
  for (let attempt = 1; ; attempt += 1) {
    const status = await pollOnce(polls, log);
    if (typeof status === 'string') return unknownResult(upid, status, await log.readRest());
    if (status?.running === false) return readResult(upid, status.exitStatus ?? 'unexpected status', log);
    await options.onPoll?.();
    await client.clock.sleep(computeBackoff(attempt, pollBackoff, client.random), signal);
  }
}

/**
 * Follows the log and returns the result of `StatusPoller.next`, or undefined if the status was not requested. A task
 * logs its own end, so one whose log ends in new progress is still running. If it was killed, the next poll shows that.
 */
async function pollOnce(polls: StatusPoller, log: LogReader): Promise<TaskStatus | string | undefined> {
  if (log.showsProgress) {
    const page = await log.follow();
    // A second request to a node that hangs would delay `onPoll`.
    if (page === undefined) return undefined;
    if (!page.endsInProgress) return polls.next();
    polls.recordResponse();
    return undefined;
  }
  const status = await polls.next();
  if (typeof status === 'object' && status.running) await log.follow();
  return status;
}

/** Polls a task's status and tracks how long its node has been unreachable. */
class StatusPoller {
  readonly #client: ProxmoxClient;
  readonly #options: WaitForTaskOptions;
  readonly #started: number;
  #lastResponseAt: number;
  #found = false;
  #isUnreachable = false;

  constructor(client: ProxmoxClient, options: WaitForTaskOptions) {
    this.#client = client;
    this.#options = options;
    this.#started = client.clock.now();
    this.#lastResponseAt = this.#started;
  }

  /**
   * Fetches the task's status. Returns undefined if the status is temporarily unavailable. If polling should
   * stop, returns the reason as a string.
   */
  async next(): Promise<TaskStatus | string | undefined> {
    const { upid, signal } = this.#options;
    try {
      const status = await getTaskStatus(this.#client, upid, { signal });
      this.recordResponse();
      return status;
    } catch (error) {
      if (isProxmoxError(error, 'TASK_NOT_FOUND')) return this.#missing();
      // A malformed response is not an outage, and further polling would hide the error.
      const isOutage =
        isProxmoxError(error) && error.retryable === 'safe' && error.code !== 'MALFORMED_RESPONSE';
      if (!isOutage) throw error;
      if (error.retryAfterMs) await this.#client.clock.sleep(error.retryAfterMs, signal);
      return this.#unreachable(error.serverMessage);
    }
  }

  /** Records that the node has answered a request about the task. */
  recordResponse(): void {
    this.#lastResponseAt = this.#client.clock.now();
    this.#found = true;
    this.#isUnreachable = false;
  }

  #missing(): string | undefined {
    const age = this.#client.clock.now() - this.#started;
    return this.#found || age >= startupGraceMs ? 'no such task' : undefined;
  }

  #unreachable(reason: string): string | undefined {
    const { unreachableTimeoutMs = 10 * 60_000, onUnreachable } = this.#options;
    if (!this.#isUnreachable) onUnreachable?.(reason);
    this.#isUnreachable = true;
    const outageMs = this.#client.clock.now() - this.#lastResponseAt;
    if (outageMs < unreachableTimeoutMs) return undefined;
    return `the task's node has been unreachable for ${Math.round(outageMs / 1000)} s: ${reason}`;
  }
}

interface LogPage {
  /** Whether more lines may follow. */
  isFull: boolean;
  /** Whether the page holds the last line of the log, and that line reports progress. */
  endsInProgress: boolean;
}

/** Reads a task log incrementally, keeps its last lines and reports progress. */
class LogReader {
  /** Whether the log is readable, and ended in a progress report when it was last read. */
  showsProgress = false;
  readonly #client: ProxmoxClient;
  readonly #options: WaitForTaskOptions;
  #read = 0;
  #tail: string[] = [];
  #lastReported = '';
  #hasCaughtUp = false;
  readonly #progress = createProgressReader();

  constructor(client: ProxmoxClient, options: WaitForTaskOptions) {
    this.#client = client;
    this.#options = options;
  }

  /** Reads new lines from the task log if an `onProgress` callback was provided. */
  async follow(): Promise<LogPage | undefined> {
    return this.#options.onProgress && this.#readPage(1);
  }

  /** Reads the rest of the log and returns its last lines. */
  async readRest(attempts = 1): Promise<string[]> {
    let page = await this.#readPage(attempts);
    while (page?.isFull) page = await this.#readPage(attempts);
    return this.#tail;
  }

  /** Reads one page of the task log. Returns undefined after a Proxmox error. */
  async #readPage(attempts: number): Promise<LogPage | undefined> {
    const { upid, signal } = this.#options;
    const { clock, random } = this.#client;
    const repeatable = (error: unknown) => isProxmoxError(error) && error.retryable === 'safe';
    const page = withRetries({ clock, random, signal, attempts, repeatable }, () =>
      getTaskLog(this.#client, upid, { start: this.#read, limit: pageLength, signal }),
    );
    const lines = await ignoreProxmoxError(page);
    if (lines === undefined) {
      this.showsProgress = false;
      return undefined;
    }
    this.#read += lines.length;
    const reports = lines.map((line) => this.#progress.read(line));
    const known = new Set(this.#tail.map(omitTime));
    const hasNewText = lines.some((line, index) => !reports[index] && !known.has(omitTime(line)));
    const hasNewProgress = this.#reportProgress(reports.findLast((report) => report !== undefined));
    if (this.#hasCaughtUp && (hasNewText || hasNewProgress)) this.#options.onActivity?.();
    this.#tail = [...this.#tail, ...lines].slice(-tailLength);
    const isFull = lines.length >= pageLength;
    this.#hasCaughtUp ||= !isFull;
    const endsInProgress = !isFull && reports.at(-1) !== undefined;
    if (lines.length > 0) this.showsProgress = endsInProgress;
    return { isFull, endsInProgress };
  }

  /** Returns whether the progress differs from the last report. */
  #reportProgress(progress: TaskProgress | undefined): boolean {
    const key = JSON.stringify(progress);
    if (progress === undefined || key === this.#lastReported) return false;
    this.#lastReported = key;
    this.#options.onProgress?.(progress);
    return true;
  }
}

function omitTime(line: string): string {
  return line.replaceAll(/(?:\d{4}-\d\d-\d\d )?\d\d:\d\d:\d\d/g, '');
}

async function readResult(upid: string, exitStatus: string, log: LogReader): Promise<TaskResult> {
  const outcome = getTaskOutcome(exitStatus);
  const succeeded = outcome === 'ok' || outcome === 'warnings';
  // Often only the log says why a task failed. Without that reason, a rejection would look transient.
  const logTail = await log.readRest(succeeded ? 1 : failureLogAttempts);
  const failure = succeeded ? undefined : classifyExitStatus(exitStatus, logTail);
  return { upid, outcome, exitStatus, logTail, failure };
}

function unknownResult(upid: string, exitStatus: string, logTail: string[]): TaskResult {
  const code = exitStatus === 'no such task' ? 'TASK_NOT_FOUND' : 'NODE_UNREACHABLE';
  return { upid, outcome: 'unknown', exitStatus, logTail, failure: { code, retryable: 'unknown-outcome' } };
}
