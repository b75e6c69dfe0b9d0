import type { StepSpec } from '../../guests/index.ts';
import type { FamilyLookup } from '../../inventory/lineage/lineage.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import {
  createJobRuntime,
  type JobIntervals,
  type JobRuntime,
  type JobRuntimeOptions,
  type RunContext,
  type StepPhase,
} from '../../jobs/index.ts';
import type { Random } from '../../lib/clock.ts';
import { type Limiter, createLimiter } from '../../lib/concurrency.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import type { PendingOriginalRemoval, DeferralReason, PlanRequest } from './plan/types.ts';

/** Intervals in milliseconds. */
export interface ReplicationIntervals extends JobIntervals {
  /** Between two runs by timer where the policy has no cron; 0 = no timer. Default 15 minutes. */
  runMs?: number;
  /** Between two scans without replication; 0 = none. Default 0: runs scan. */
  scanMs?: number;
}

export interface ReplicatorOptions extends JobRuntimeOptions {
  /** Unvalidated policies from the clusters file, by cluster ID. Stored policies override them. */
  policies?: ReadonlyMap<string, unknown>;
  intervals?: ReplicationIntervals;
  /** Whether to queue a run for each cluster at startup. Default true. Interrupted runs always resume. */
  runAtStart?: boolean;
}

/** The contributions of other features to scanning and planning. */
export interface ReplicationHooks {
  /** Called in order after each recorded scan that reached its cluster. */
  readonly scanListeners: readonly ((scan: RecordedScan) => Promise<void>)[];
  /** Each planner adds steps to every replication run. */
  readonly planners: readonly ((input: PlannerContext) => Promise<PlannerResult>)[];
  /** Loads the families, which decide whether a template may replace the copies of another. */
  loadFamilyLookup(clusterId: string): Promise<FamilyLookup>;
  /** Lists the originals that are pending removal, each with its blocker if it has one. */
  listOriginalRemovals(
    clusterId: string,
  ): Promise<readonly (PendingOriginalRemoval & { stays?: DeferralReason })[]>;
}

/** The job runtime, extended with the settings for scanning and planning. */
export interface ReplicationRuntime extends JobRuntime {
  policies: ReadonlyMap<string, unknown>;
  intervals: Required<ReplicationIntervals>;
  runAtStart: boolean;
  scanLimiter: Limiter;
  hooks: ReplicationHooks;
}

export interface ReplicationRunContext extends Omit<RunContext, 'engine'> {
  engine: ReplicationRuntime;
}

/** A scan stays in memory until it is recorded, and scans are CPU-bound, so more concurrency does not help. */
const maxConcurrentScans = 8;

/** Applies the defaults to the options. */
export function createReplicationRuntime(
  options: ReplicatorOptions,
  hooks: ReplicationHooks,
): ReplicationRuntime {
  const runtime = createJobRuntime(options);
  return {
    ...runtime,
    policies: options.policies ?? new Map(),
    intervals: { runMs: 15 * 60_000, scanMs: 0, ...options.intervals, ...runtime.intervals },
    runAtStart: options.runAtStart ?? true,
    scanLimiter: createLimiter(maxConcurrentScans),
    hooks,
  };
}

/** A pass over a cluster: the planning of a replication run, whoever asked for it. */
export interface PlannerContext {
  /** What is written goes through its transactions: they are refused once another server works on the cluster. */
  store: Store;
  client: ProxmoxClient;
  clusterId: string;
  random: Random;
  /** What the pass saw of the cluster. */
  observation: ClusterObservation;
  /** What was asked for, where somebody did. */
  request?: PlanRequest;
  signal?: AbortSignal;
}

/** An order of a pass: with `adoptedIn`, one that goes on with what is there already, from this phase on. */
export type PlannedStepSpec = StepSpec & { readonly adoptedIn?: StepPhase };

/** What a part of the house adds to a pass. */
export interface PlannerResult {
  readonly steps: readonly PlannedStepSpec[];
  /** Called in the transaction that writes the orders as steps: what holds only once they are there. */
  onCreated?(database: Database): Promise<void>;
}

/** A scan of a cluster that was recorded. */
export interface RecordedScan extends Pick<PlannerContext, 'client'> {
  /** What is written goes through its transactions: they are refused once a later scan is recorded. */
  store: Store;
  observation: ClusterObservation;
  signal?: AbortSignal;
}
