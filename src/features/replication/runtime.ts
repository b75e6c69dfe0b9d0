import type { Reason } from '../../domain/reason.ts';
import type { StepSpec } from '../../guests/index.ts';
import { createEarlyStop, type EarlyStop } from '../../inventory/early-stop.ts';
import type { FamilyLookup } from '../../inventory/lineage/successors.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import type { TrustSources } from '../../inventory/trust/judgement.ts';
import {
  createJobRuntime,
  type EngineCluster,
  type JobIntervals,
  type JobRuntime,
  type JobRuntimeOptions,
  type Lease,
  type PlanFailure,
  type RunContext,
  type RunRow,
  type StepPhase,
} from '../../jobs/index.ts';
import type { Random } from '../../lib/clock.ts';
import { createLimiter, withBackpressure, type Limiter } from '../../lib/concurrency.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import type {
  ClusterEvaluation,
  UpcomingWork,
  FoundBlocker,
  ReplicationPolicy,
} from '../placements/index.ts';
import type { TrackedWork } from './plan/run-start.ts';
import type {
  BaseRegistration,
  GateBlockerCode,
  PendingOriginalRemoval,
  Plan,
  PlanRequest,
  SelectedRemoval,
} from './plan/types.ts';

/** In milliseconds. A timer is off if its interval is 0 or omitted. The defaults are in `config/environment.ts`. */
export interface ReplicationIntervals extends JobIntervals {
  /** Interval between automatic runs if the policy has no schedule. */
  runMs?: number;
  /** Interval between standalone scans. */
  scanMs?: number;
}

export interface ReplicatorOptions extends JobRuntimeOptions {
  /** Unvalidated policies from the clusters file, by cluster ID. Stored policies override them. */
  policies?: ReadonlyMap<string, unknown>;
  intervals?: ReplicationIntervals;
  /** Whether to queue a run for each cluster at startup. Interrupted runs always resume. */
  runAtStart?: boolean;
  /**
   * Called before a scan skips its comparison with the database because nothing has changed. Returning false forces
   * a full scan, so that tests can compare the results of both kinds.
   */
  allowEarlyStop?: (clusterId: string) => boolean;
}

/** The functions through which other features, such as families and links, contribute to a plan. */
export interface PlanningInputs {
  /**
   * Loads the family membership of templates, which determines whether one template may replace another
   * template's copies.
   */
  loadFamilyLookup(clusterId: string): Promise<FamilyLookup>;
  /** Returns what the verdicts on a cluster's originals need to know about families, links and names. */
  getTrustSources(clusterId: string): TrustSources;
  /** Lists the original templates scheduled for removal, with any reasons why they must be kept for now. */
  listOriginalRemovals(
    clusterId: string,
  ): Promise<readonly (PendingOriginalRemoval & { blocker?: Reason<GateBlockerCode> })[]>;
  /** Decides which of the removals that a cluster's plan has selected must wait. */
  gateRemovals(clusterId: string, removals: readonly SelectedRemoval[]): Promise<GateDecision>;
  /** Chooses and stores a previous image for each image whose replicas wait for that. Returns whether it stored any. */
  keepPreviousImages(input: PreviousImageInput): Promise<boolean>;
  /** Functions that add extra steps to each replication run. They run concurrently. */
  readonly planners: readonly ((input: PlannerContext) => Promise<PlannerResult>)[];
}

export interface PreviousImageInput extends Pick<PlannerContext, 'store' | 'client' | 'observation'> {
  readonly policy: ReplicationPolicy;
  /** The VMIDs of the replicas that the gate holds for no other reason. */
  readonly vmids: readonly number[];
  readonly signal?: AbortSignal;
}

export interface GateDecision {
  /** The reasons to keep templates, by VMID. */
  readonly reasons: ReadonlyMap<number, Reason<GateBlockerCode>>;
  /** Stores the decision as the cluster's list of pending removals. */
  save(store: Store): Promise<void>;
}

/** The job runtime, extended with the settings for scanning and planning. */
export interface ReplicationRuntime extends JobRuntime {
  policies: ReadonlyMap<string, unknown>;
  intervals: Required<ReplicationIntervals>;
  runAtStart: boolean;
  scanLimiter: Pick<Limiter, 'run'>;
  recordLimiter: Limiter;
  withEarlyStop: EarlyStop;
  /** By cluster ID. */
  workTrackers: ReadonlyMap<string, WorkTracker>;
  /** The IDs of the clusters that their workers must scan without waiting for the scan interval. */
  requestedScans: Set<string>;
  /** Whether this process was started as a server, rather than for one command. All copies of the runtime share it. */
  process: { isServer: boolean };
  planning: PlanningInputs;
  features: ScanFeatures;
  /** The evaluations whose blockers have been refreshed. A cluster gets a new evaluation whenever its state changes. */
  refreshed: WeakSet<ClusterEvaluation>;
}

/** The in-memory state from which this server decides when a cluster's outstanding work starts a run. */
export interface WorkTracker {
  readonly mutex: Limiter;
  tracked: readonly TrackedWork[];
  /** The upcoming work as stored in the database, kept here to avoid writing it again unchanged. */
  upcomingWork: UpcomingWork;
}

export interface ReplicationRunContext extends Omit<RunContext, 'engine'> {
  engine: ReplicationRuntime;
}

/**
 * Maximum number of concurrent scans. Scans are CPU-bound and stay in memory until they are recorded, so a
 * higher limit does not help.
 */
const maxConcurrentScans = 8;

/**
 * Maximum number of scans that are written to the database concurrently. Recording a new cluster takes seconds of
 * this process's CPU time. If more transactions shared that CPU, they would all exceed their time limit, and none
 * of the clusters would ever be recorded.
 */
const maxConcurrentRecordings = 2;

/** Creates the replication runtime, using defaults for omitted options. */
export function createReplicationRuntime(
  options: ReplicatorOptions,
  dependencies: Pick<ReplicationRuntime, 'planning' | 'features'>,
): ReplicationRuntime {
  const runtime = createJobRuntime(options);
  const recordLimiter = createLimiter(maxConcurrentRecordings);
  return {
    ...runtime,
    policies: options.policies ?? new Map(),
    intervals: { runMs: 0, scanMs: 0, ...options.intervals, ...runtime.intervals },
    runAtStart: options.runAtStart === true,
    scanLimiter: withBackpressure(createLimiter(maxConcurrentScans), recordLimiter),
    recordLimiter,
    withEarlyStop: createEarlyStop(options.allowEarlyStop),
    workTrackers: new Map(
      [...runtime.clusters.keys()].map((id) => [
        id,
        { mutex: createLimiter(1), tracked: [], upcomingWork: { dueWork: [] } },
      ]),
    ),
    requestedScans: new Set(),
    refreshed: new WeakSet(),
    process: { isServer: false },
    ...dependencies,
  };
}

/** The input of a planner, which is called when a replication run is planned. */
export interface PlannerContext {
  /** The database. Use `transaction` for writes, so that they fail if the cluster's lease is lost. */
  store: Store;
  client: ProxmoxClient;
  clusterId: string;
  random: Random;
  observation: ClusterObservation;
  /** The templates and nodes that a manually requested run is limited to. */
  request?: PlanRequest;
  /**
   * The keys of the copies and transfers that this automatic run must leave for a later run (see `formatWorkKey`).
   */
  postponed?: ReadonlySet<string>;
  signal?: AbortSignal;
}

/** A step spec. If `adoptedIn` is set, the step adopts an existing guest and starts in that phase. */
export type PlannedStepSpec = StepSpec & { readonly adoptedIn?: StepPhase };

/** The steps that a feature adds to a replication run. */
export interface PlannerResult {
  readonly steps: readonly PlannedStepSpec[];
  /** Problems to include in the status summary. */
  readonly findings?: readonly FoundBlocker[];
  /** Set if steps may be missing because a read failed. The run then does not succeed. */
  readonly failure?: PlanFailure;
  /** Callback that writes additional database rows in the same transaction that creates the steps. */
  onCreated?(database: Database): Promise<void>;
}

export interface RecordedScan extends Pick<PlannerContext, 'client'> {
  /** The database. Use `transaction` for writes, so that they fail if a newer scan has been recorded. */
  store: Store;
  reader: EngineCluster['reader'];
  observation: ClusterObservation;
  signal?: AbortSignal;
}

export interface ScanOptions {
  engine: ReplicationRuntime;
  cluster: EngineCluster;
  /** What someone has asked to replicate or preview. Undefined for automatic runs and scans. */
  request?: PlanRequest;
  /** The policy to apply. Defaults to the cluster's effective policy. */
  policy?: ReplicationPolicy;
  /** Set if the plan is for the registration of a class base. */
  registration?: BaseRegistration;
  /** The lease that guards database writes. Writes fail once the lease is lost. */
  lease?: Pick<Lease, 'guard'>;
  /** Whether a run will execute the plan. Other plans must not change anything in Proxmox. */
  isRun?: boolean;
  /** The trigger of the run that will execute the plan. An automatic run postpones the work that is not ready. */
  trigger?: RunRow['trigger'];
  /** Limits concurrent scans. Defaults to the engine's limiter. */
  limiter?: Pick<Limiter, 'run'>;
  signal?: AbortSignal;
}

export interface ClusterPlan extends Pick<PlannerContext, 'postponed'> {
  observation: ClusterObservation;
  policy: ReplicationPolicy;
  plan: Plan;
}

export type ScanListener = (scan: RecordedScan) => Promise<void>;

/** What the other features do during a scan. None of them calls back into it. */
export interface ScanFeatures {
  /** Update the features' records after the inventory, in order. */
  readonly listeners: readonly ScanListener[];
  /** Brings versions and channels up to date, and with `names` also the names in Proxmox. */
  reconcile(last: 'families' | 'names'): Promise<void>;
  refreshLinkBlockers(scan: Pick<RecordedScan, 'observation' | 'signal'>): Promise<void>;
  /** Runs a part of a scan, so that status reports if it keeps failing. Rethrows its error. */
  runStage(
    scope: { stage: 'records' | 'blockers'; clusterId: string; signal?: AbortSignal },
    work: () => Promise<void>,
  ): Promise<void>;
}
