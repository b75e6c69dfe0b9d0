import type { Reason } from '../domain/reason.ts';
import type { Clock, Random } from '../lib/clock.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import type { Database } from '../store/database.ts';
import type { Store } from '../store/store.ts';
import type { Journal, ProgressTracker, StepChange } from './journal.ts';
import type { Lease } from './lease.ts';
import type { ManualTrigger, RunKind, RunRow, StepKind, StepPhase, StepRow } from './rows.ts';
import type { EngineCluster, JobLogger, JobRuntime, StepSettings } from './runtime.ts';
import type { StepFailure } from './step-failure.ts';

/** One handler for each step kind and each run kind. A missing handler is a compile error. */
export interface JobHandlers {
  readonly steps: Readonly<Record<StepKind, StepHandler>>;
  readonly runs: Readonly<Record<RunKind, RunHandler>>;
}

/**
 * Advances a step and returns its updated row. After a crash, the engine calls the handler of the stored phase again. A
 * handler must therefore check the state in Proxmox before it acts, and record its intent before each request. If a
 * handler repeats a write request, the request is not sent and the attempt fails (see `Attempt`).
 *
 * @throws {StepFailure} Its `action` determines whether the engine retries, rolls back or fails the step.
 */
export type PhaseHandler = (context: StepContext, step: StepRow) => Promise<StepRow>;

/** Defines how the engine executes one kind of step. */
export interface StepHandler {
  /** The handler for each phase. A step that is cancelled after claiming a VMID enters ROLLING_BACK. */
  readonly phases: Readonly<
    Partial<Record<StepPhase, PhaseHandler>> & Record<'PLANNED' | 'ROLLING_BACK', PhaseHandler>
  >;
  /** Phases that cancellation does not interrupt, in addition to ROLLING_BACK. */
  readonly uninterruptible: readonly StepPhase[];
  /** Whether the step creates a guest and must therefore be rolled back after a permanent failure. */
  readonly createsGuest: boolean;
  /** Returns the concurrency group whose limits apply to the step in its current phase. */
  concurrencyGroup(step: StepRow): ConcurrencyGroup;
  /**
   * Returns whether the step may start alongside the other active steps of the same kind.
   *
   * @param blocked - The run's blocked rollbacks, of any kind. `active` omits them, because they count toward no limit.
   */
  canStart?(step: StepRow, active: readonly StepRow[], blocked: readonly StepRow[]): boolean;
  /**
   * Estimates how many bytes to subtract from the remaining work because more steps will run in parallel
   * later. Both lists contain only steps of this handler's kind.
   */
  estimateOverlap?(
    waiting: readonly StepRow[],
    running: readonly StepRow[],
    limits: ConcurrencyLimits,
  ): number;
  /** Returns whether the step is just waiting for a long Proxmox task, so that other runs can proceed. */
  isDetached?(step: StepRow): boolean;
  /**
   * Describes what else may remain, besides the step's own guest, if its rollback does not finish: for example, a
   * build's test clone and downloaded files. Returns whole sentences, which are appended to the step's error message.
   */
  describeLeftovers?(database: Database, step: StepRow): Promise<string>;
  /**
   * Resets the handler's state before a failed step returns to PLANNED. The step fails instead if the returned `rounds`
   * exceeds `StepSettings.rounds`.
   */
  restart?(step: StepRow, failure: StepFailure): { rounds: number; change: StepChange };
}

/**
 * Selects which of the ready steps to start now. Steps share concurrency limits if their handlers return the
 * same function from `concurrencyGroup`. A group may assign resources by returning modified rows, which the
 * PLANNED phase receives and must store.
 */
export type ConcurrencyGroup = (steps: {
  ready: readonly StepRow[];
  running: readonly StepRow[];
  /** All steps of the run, in any group and phase. */
  all: readonly StepRow[];
  limits: ConcurrencyLimits;
}) => readonly StepRow[];

/** Maximum numbers of concurrent steps in a group. */
export interface ConcurrencyLimits {
  readonly perCluster: number;
  readonly perSource: number;
  readonly perTarget: number;
  readonly perStorage: number;
}

/** Defines how the engine executes one kind of run. */
export interface RunHandler {
  /** Creates a run's steps in one transaction. Not needed if runs are submitted with their steps. */
  plan?(context: RunContext, run: RunRow): Promise<PlanFailure | undefined>;
  /** Adds follow-up steps if a step has succeeded or lost a node. Returns the number of steps added. */
  followUp?(context: RunContext, run: RunRow): Promise<number>;
  /** Queues a retry of the run. If this method is omitted, failed and cancelled steps move to a new run. */
  retry?(run: RunRow, trigger: ManualTrigger): Promise<RunRow>;
  /** Throws if the run's steps must not move to a new run. Returns the new run's idempotency key, if any. */
  checkRetry?(database: Database, run: RunRow): Promise<string | undefined>;
  /**
   * Called for a run that would otherwise succeed. Returns the reason why some required work could not be planned, if
   * any. The run then ends as BLOCKED, with that reason as its error.
   */
  findBlocked?(run: RunRow): Promise<PlanFailure | undefined>;
  /** Called inside the transaction that marks the run as finished. Must be idempotent. */
  onFinished?(database: Database, run: RunRow): Promise<void>;
  /**
   * Returns whether an automatic run's failure needs no webhook event, because the run will be repeated or the cause has
   * already been reported. Called in the transaction that marks the run as finished.
   */
  isTolerated?(database: Database, run: RunRow): Promise<boolean>;
}

/** Supplies the per-cluster settings and timers that govern when work starts. */
export interface ClusterScheduler {
  /** Called before the workers start. `isServer` is false in a process that runs a single command. */
  onStart(process: { isServer: boolean }): Promise<void>;
  /** Watches a cluster for changes, alongside its worker, until `signal` is aborted. */
  watch(cluster: EngineCluster, signal: AbortSignal): Promise<void>;
  isPaused(clusterId: string): Promise<boolean>;
  /** Returns the pause policies by cluster ID, omitting clusters that are not configured. */
  readPausePolicies(clusterIds: readonly string[]): Promise<ReadonlyMap<string, PausePolicy>>;
  readLimits(clusterId: string): Promise<ConcurrencyLimits>;
  /** Returns the percentage of each storage that copies must leave free. */
  readReservePercent(clusterId: string): Promise<number>;
  /** Starts periodic work that is due. Returns the next due time in epoch milliseconds, or Infinity. */
  runTimers(cluster: EngineCluster, signal: AbortSignal): Promise<number>;
  /** Reacts to a change of the cluster's policy. Called while this server holds the cluster's lease. */
  onPolicyChanged(context: RunContext): Promise<void>;
}

/** The part of a cluster's policy that delays background runs. */
export interface PausePolicy {
  readonly paused: boolean;
  readonly timezone: string;
  /** Returns the quiet period that contains `now`, if any, in epoch milliseconds. A permanent one has no bounds. */
  findQuietPeriod(now: number): { since?: number; until?: number } | undefined;
}

/** The job runtime together with the handlers and scheduler needed to execute runs. */
export interface Engine extends JobRuntime {
  readonly handlers: JobHandlers;
  readonly scheduler: ClusterScheduler;
}

/** The dependencies of a run handler. Valid only while this server holds the cluster's lease. */
export interface RunContext {
  engine: Engine;
  cluster: EngineCluster;
  lease: Lease;
  journal: Journal;
  progress: ProgressTracker;
  /** Aborted when this server shuts down or loses the lease. */
  signal: AbortSignal;
}

/** The reason a run could not be planned completely. Any steps that were stored are still executed. */
export interface PlanFailure extends Reason {
  /** Whether planning must not be retried, for example because an administrator must intervene. */
  final?: boolean;
}

/** The dependencies of a step, from which each `Attempt` creates a `StepContext`. */
export interface StepResources extends Pick<ClusterScheduler, 'readReservePercent'> {
  client: ProxmoxClient;
  store: Store;
  journal: Journal;
  progress: ProgressTracker;
  lease: Lease;
  clock: Clock;
  random: Random;
  logger: JobLogger;
  settings: StepSettings;
  /** Aborted on shutdown or loss of the lease, and on cancellation if the phase is interruptible. */
  signal: AbortSignal;
}

/** The dependencies of a phase handler. `client` is already wrapped as described for `guardClient`. */
export interface StepContext extends StepResources {
  /**
   * Wraps the client of another cluster. A write then fails if the lease may have expired, or with
   * `REQUEST_REPEATED` if this attempt has already sent it.
   */
  readonly guardClient: (client: ProxmoxClient) => ProxmoxClient;
  /**
   * Sleeps until the next poll, and shows the reason as what the run is waiting for.
   *
   * @param subject - Completes "is waiting for", as in "the backup of guest 100".
   * @param ms - Default: `settings.guestPollMs`.
   */
  readonly waitFor: (subject: string, ms?: number) => Promise<void>;
}

/** The abort reason when a run is cancelled. */
export class Cancelled extends Error {}

/**
 * The abort reason when this server stops working on a run. Proxmox tasks keep running, and the server that
 * resumes the run takes them over.
 */
export class Stopped extends Error {}
