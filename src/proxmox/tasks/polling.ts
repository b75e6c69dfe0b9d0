import { computeBackoff, type Backoff } from '../../lib/backoff.ts';
import type { ProxmoxClient } from '../client.ts';
import { getTaskStatus } from '../endpoints/tasks.ts';
import { classifyExitStatus, getTaskOutcome, type TaskOutcome } from '../error-classification.ts';
import { isProxmoxError, type FailureClass } from '../errors.ts';
import { LogReader, type LogOptions } from './log-reader.ts';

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

export interface WaitForTaskOptions extends LogOptions {
  /** Called after each poll that does not find the task finished. An error ends the wait, but not the task. */
  onPoll?: () => Promise<void>;
  /** Called once per outage when the task's node stops responding. */
  onUnreachable?: (reason: string) => void;
  /** How long the node may be unreachable before the outcome becomes `unknown`. Default: 10 minutes. */
  unreachableTimeoutMs?: number;
}

/** What one poll has found out. After `silent`, the next poll may succeed. After `lost`, none is made. */
type Poll =
  | { state: 'running' }
  | { state: 'silent' }
  | { state: 'stopped'; exitStatus: string }
  | { state: 'lost'; code: 'TASK_NOT_FOUND' | 'NODE_UNREACHABLE'; reason: string };

const pollBackoff: Backoff = { firstMs: 250, maxMs: 5_000, factor: 1.5, jitter: [0.9, 1.1] };
/** How long to tolerate "not found" errors, which Proxmox may return for a newly started task. */
const startupGraceMs = 10_000;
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
    const poll = await pollOnce(polls, log);
    if (poll.state === 'lost') return unknownResult(upid, poll, await log.readRest());
    if (poll.state === 'stopped') return readResult(upid, poll.exitStatus, log);
    await options.onPoll?.();
    await client.clock.sleep(computeBackoff(attempt, pollBackoff, client.random), signal);
  }
}

/**
 * Follows the log, and requests the status only if the log does not show it. A task logs its own end, so one whose log
 * ends in new progress is still running. If it was killed, the next poll shows that.
 */
async function pollOnce(polls: StatusPoller, log: LogReader): Promise<Poll> {
  if (log.showsProgress) {
    const page = await log.follow();
    // A second request to a node that hangs would delay `onPoll`.
    if (page === undefined) return { state: 'silent' };
    if (!page.endsInProgress) return polls.next();
    polls.recordResponse();
    return { state: 'running' };
  }
  const poll = await polls.next();
  if (poll.state === 'running') await log.follow();
  return poll;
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

  /** Requests the task's status. */
  async next(): Promise<Poll> {
    const { upid, signal } = this.#options;
    try {
      const { running, exitStatus = 'unexpected status' } = await getTaskStatus(this.#client, upid, {
        signal,
      });
      this.recordResponse();
      return running ? { state: 'running' } : { state: 'stopped', exitStatus };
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

  /** Records that the node has responded to a request about the task. */
  recordResponse(): void {
    this.#lastResponseAt = this.#client.clock.now();
    this.#found = true;
    this.#isUnreachable = false;
  }

  #missing(): Poll {
    const age = this.#client.clock.now() - this.#started;
    if (!this.#found && age < startupGraceMs) return { state: 'silent' };
    return { state: 'lost', code: 'TASK_NOT_FOUND', reason: 'no such task' };
  }

  #unreachable(cause: string): Poll {
    const { unreachableTimeoutMs = 10 * 60_000, onUnreachable } = this.#options;
    if (!this.#isUnreachable) onUnreachable?.(cause);
    this.#isUnreachable = true;
    const outageMs = this.#client.clock.now() - this.#lastResponseAt;
    if (outageMs < unreachableTimeoutMs) return { state: 'silent' };
    const reason = `the task's node has been unreachable for ${Math.round(outageMs / 1000)} s: ${cause}`;
    return { state: 'lost', code: 'NODE_UNREACHABLE', reason };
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

function unknownResult(
  upid: string,
  { code, reason: exitStatus }: Poll & { state: 'lost' },
  logTail: string[],
): TaskResult {
  return { upid, outcome: 'unknown', exitStatus, logTail, failure: { code, retryable: 'unknown-outcome' } };
}
