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
    const status = await polls.next();
    if (typeof status === 'string') return unknownResult(upid, status, await log.readRest());
    if (status?.running === false) return readResult(upid, status.exitStatus ?? 'unexpected status', log);
    if (status !== undefined) await log.follow();
    await options.onPoll?.();
    await client.clock.sleep(computeBackoff(attempt, pollBackoff, client.random), signal);
  }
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
      this.#lastResponseAt = this.#client.clock.now();
      this.#found = true;
      this.#isUnreachable = false;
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

/** Reads a task log incrementally, keeps its last lines and reports progress. */
class LogReader {
  readonly #client: ProxmoxClient;
  readonly #options: WaitForTaskOptions;
  #read = 0;
  #tail: string[] = [];
  #lastReported = '';
  readonly #progress = createProgressReader();

  constructor(client: ProxmoxClient, options: WaitForTaskOptions) {
    this.#client = client;
    this.#options = options;
  }

  /** Reads new lines from the task log if an `onProgress` callback was provided. */
  async follow(): Promise<void> {
    if (this.#options.onProgress) await this.#readPage(1);
  }

  /** Reads the rest of the log and returns its last lines. */
  async readRest(attempts = 1): Promise<string[]> {
    let more = pageLength;
    while (more >= pageLength) more = await this.#readPage(attempts);
    return this.#tail;
  }

  /** Reads one page of the task log and returns its line count. Proxmox errors are ignored. */
  async #readPage(attempts: number): Promise<number> {
    const { upid, signal } = this.#options;
    const { clock, random } = this.#client;
    const repeatable = (error: unknown) => isProxmoxError(error) && error.retryable === 'safe';
    const page = withRetries({ clock, random, signal, attempts, repeatable }, () =>
      getTaskLog(this.#client, upid, { start: this.#read, limit: pageLength, signal }),
    );
    const lines = (await ignoreProxmoxError(page)) ?? [];
    this.#read += lines.length;
    this.#tail = [...this.#tail, ...lines].slice(-tailLength);
    this.#reportProgress(lines);
    return lines.length;
  }

  #reportProgress(lines: readonly string[]): void {
    const progress = lines.map((line) => this.#progress.read(line)).findLast((step) => step !== undefined);
    const key = JSON.stringify(progress);
    if (progress === undefined || key === this.#lastReported) return;
    this.#lastReported = key;
    this.#options.onProgress?.(progress);
  }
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
