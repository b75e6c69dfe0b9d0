import type { Clock } from '../../lib/clock.ts';
import { describeError } from '../../lib/hub-error.ts';
import { WorkerKilled, WorkerStopped } from '../errors.ts';
import type { WorldTask } from '../world/schema.ts';

export interface Task {
  readonly upid: string;
  readonly parts: UpidParts;
  readonly log: string[];
  /** The time at which the task started, in epoch milliseconds. */
  readonly startedAt: number;
  endedAt?: number;
  /** The task's result: `OK`, `WARNINGS: n` or an error. Undefined for a running or killed task. */
  exitStatus?: string;
  /** Stops the worker, either gracefully (`term`) or without cleanup (`kill`). */
  stop(how: 'term' | 'kill'): void;
  /** Resolves when the task has ended. */
  readonly ended: Promise<void>;
}

/** A node's list of finished tasks: the files `index` and `index.1` in `/var/log/pve/tasks`. */
interface TaskIndex {
  readonly current: Task[];
  readonly rotated: readonly Task[];
  bytes: number;
}

/** Above this size, `index` replaces `index.1` (`active_workers` in pve-common's `RESTEnvironment.pm`). */
const maxIndexBytes = 50_000;

export class TaskRegistry {
  readonly #indexes = new Map<string, TaskIndex>();
  readonly #tasks = new Map<string, Task>();
  /** Finished tasks in order of completion. */
  readonly #archive: Task[] = [];
  /** The task that finished last on each node, or undefined if another task has started since. */
  readonly #lastEvents = new Map<string, Task | undefined>();

  add(task: Task): void {
    this.#tasks.set(task.upid, task);
    this.#lastEvents.set(task.parts.node, undefined);
  }

  archive(task: Task): void {
    this.#archive.push(task);
    this.#lastEvents.set(task.parts.node, task);
    this.#addToIndex(task);
  }

  #addToIndex(task: Task): void {
    const { node } = task.parts;
    const index = this.#indexes.get(node) ?? { current: [], rotated: [], bytes: 0 };
    index.current.push(task);
    // A line holds the UPID, the end time as eight hexadecimal digits, and the status.
    index.bytes += `${task.upid} 00000000 ${task.exitStatus ?? 'unexpected status'}\n`.length;
    const isFull = index.bytes > maxIndexBytes;
    this.#indexes.set(node, isFull ? { current: [], rotated: index.current, bytes: 0 } : index);
  }

  /** Lists the finished tasks that a node still remembers, most recent first. */
  indexed(node: string): Task[] {
    const { rotated = [], current = [] } = this.#indexes.get(node) ?? {};
    return [...rotated, ...current].toReversed();
  }

  find(upid: string): Task | undefined {
    return this.#tasks.get(upid);
  }

  running(node?: string): Task[] {
    return [...this.#tasks.values()]
      .filter((task) => task.endedAt === undefined && (node === undefined || task.parts.node === node))
      .toReversed();
  }

  /** Lists finished tasks, most recent first. */
  finished(node?: string): Task[] {
    return this.#archive.filter((task) => node === undefined || task.parts.node === node).toReversed();
  }

  /** Returns true if the task has finished and no other task has started or finished on its node since. */
  endedLast(task: Task): boolean {
    return this.#lastEvents.get(task.parts.node) === task;
  }
}

/** Creates a finished task from its entry in a world file. */
export function restoreTask(task: WorldTask, parts: UpidParts): Task {
  const log = [...task.log];
  return {
    upid: formatUpid(parts),
    parts,
    log,
    startedAt: task.startTime * 1000,
    endedAt: task.endTime * 1000,
    exitStatus: task.exitStatus,
    stop: () => undefined,
    ended: Promise.resolve(),
  };
}

/** Returns the final log line for an exit status. */
function describeExit(exitStatus: string): string {
  if (exitStatus === 'OK') return 'TASK OK';
  return exitStatus.startsWith('WARNINGS: ') ? `TASK ${exitStatus}` : `TASK ERROR: ${exitStatus}`;
}

/** Returns whether the exit status indicates success. Proxmox counts warnings as success. */
export function isSuccess(exitStatus: string | undefined): boolean {
  return exitStatus === 'OK' || /^WARNINGS: \d+$/.test(exitStatus ?? '');
}

/** The log, timer and abort signal available to a running task. */
export interface Worker {
  readonly signal: AbortSignal | undefined;
  /** Appends one or more lines to the task log. */
  log(text: string): void;
  /** Appends to the last log line, like a program that reports progress with carriage returns. */
  amend(text: string): void;
  /** Logs a warning, which makes the task end with `WARNINGS: n`. */
  warn(line: string): void;
  sleep(ms: number): Promise<void>;
}

/** Creates a worker that discards its log and cannot be aborted, for use outside a task. */
export function createSilentWorker(clock: Clock): Worker {
  const ignore = (): void => undefined;
  return { signal: undefined, log: ignore, amend: ignore, warn: ignore, sleep: (ms) => clock.sleep(ms) };
}

interface SpawnOptions {
  readonly clock: Clock;
  readonly registry: TaskRegistry;
  readonly parts: UpidParts;
  run(worker: Worker): Promise<void>;
}

/** Starts a task and runs it up to its first await. If the task throws, the error is its exit status. */
export function spawnTask({ clock, registry, parts, run }: SpawnOptions): Task {
  const abort = new AbortController();
  const ended = Promise.withResolvers<void>();
  const task: Task = {
    upid: formatUpid(parts),
    parts,
    log: [],
    startedAt: clock.now(),
    stop: (how) => abort.abort(how === 'kill' ? new WorkerKilled() : new WorkerStopped()),
    ended: ended.promise,
  };
  registry.add(task);
  let warnings = 0;
  const worker: Worker = {
    signal: abort.signal,
    log: (text) => void task.log.push(...text.split('\n')),
    amend: (text) => void task.log.push(...`${task.log.pop() ?? ''}${text}`.split('\n')),
    warn: (line) => {
      warnings += 1;
      task.log.push(`WARN: ${line}`);
    },
    sleep: (ms) => clock.sleep(ms, abort.signal),
  };
  void work();
  return task;

  async function work(): Promise<void> {
    try {
      await run(worker);
      finish(task, warnings > 0 ? `WARNINGS: ${warnings}` : 'OK');
    } catch (error) {
      if (!(error instanceof WorkerKilled)) finish(task, describeError(error));
    }
    task.endedAt = clock.now();
    registry.archive(task);
    ended.resolve();
  }
}

function finish(task: Task, exitStatus: string): void {
  task.exitStatus = exitStatus.replaceAll('\n', ' ').trim();
  task.log.push(describeExit(task.exitStatus));
}

/** The fields encoded in a Proxmox task ID (UPID). */
export interface UpidParts {
  readonly node: string;
  readonly pid: number;
  readonly pstart: number;
  /** The task's start time in epoch seconds. */
  readonly startTime: number;
  readonly type: string;
  /** The ID of the object that the task operates on (usually a VMID), or an empty string. */
  readonly id: string;
  /** The task's owner, as `user@realm` or `user@realm!token`. */
  readonly user: string;
}

const upidPattern =
  /^UPID:([A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?):([0-9A-Fa-f]{8}):([0-9A-Fa-f]{8,9}):([0-9A-Fa-f]{8}):([^:\s/]+):([^:\s/]*):([^:\s/]+):$/;

/** Parses a UPID. Returns undefined if it is malformed. */
export function parseUpid(upid: string): UpidParts | undefined {
  const match = upidPattern.exec(upid);
  if (!match) return undefined;
  const [, node = '', pid = '', pstart = '', start = '', type = '', id = '', user = ''] = match;
  return {
    node,
    pid: Number.parseInt(pid, 16),
    pstart: Number.parseInt(pstart, 16),
    startTime: Number.parseInt(start, 16),
    type,
    id,
    user,
  };
}

export function formatUpid(parts: UpidParts): string {
  const hex = (value: number): string => value.toString(16).toUpperCase().padStart(8, '0');
  return `UPID:${parts.node}:${hex(parts.pid)}:${hex(parts.pstart)}:${hex(parts.startTime)}:${parts.type}:${parts.id}:${parts.user}:`;
}
