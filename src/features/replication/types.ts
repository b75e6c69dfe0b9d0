import type { OriginalBlocker, StepSpec } from '../../guests/index.ts';
import type {
  GuestKind,
  JobEvents,
  LeasedResources,
  LeaseRequest,
  ManualTrigger,
  RunProgress,
  RunRow,
  RunSpec,
  RunTrigger,
  StepRow,
} from '../../jobs/index.ts';
import type { DeferralReason, PlacementKey, PlannedPlacementStatus } from './plan/types.ts';
import type { EffectivePolicy } from './policy/policy.ts';
import type { RunWait } from './run-waits.ts';

/** Which templates and nodes a run is about; nothing given = everything the policies want. */
export interface ReplicationRequest {
  /** Default: every configured cluster. */
  clusterId?: string;
  vmids?: readonly number[];
  nodes?: readonly string[];
  /** Only these sources on these nodes, in place of the two lists above. */
  places?: readonly PlacementKey[];
  /** Also what Proxmox refused before and nothing that matters has changed about. */
  retry?: boolean;
  trigger: RunTrigger;
  /** The same key gives the first answer; with another request IDEMPOTENCY_CONFLICT. */
  idempotencyKey?: string;
}

/** One (original, node) of a plan and what is to be done about it. */
export interface PlanLine {
  clusterId: string;
  sourceVmid: number;
  sourceName: string;
  /** Undefined when the last scan did not see it. */
  sourceNode?: string;
  guestKind: GuestKind;
  targetNode: string;
  state: PlannedPlacementStatus;
  /** The replica (or original) that is there. */
  vmid?: number;
  /** How it would be made; of WANTED and OUTDATED. */
  way?: string;
  targetStorage?: string;
  /** Guest the bytes would come from. */
  copyVmid?: number;
  /** Bytes to be copied. */
  bytes?: bigint;
  /** Why, as a word for programs and a sentence for people. */
  reasonCode?: string;
  reason?: string;
  /** What deserves a look although it is made. */
  warnings: readonly { code: string; message: string }[];
}

/** A replica, or an original that its family gives up, that is to go. */
export interface ReplicaRemoval {
  vmid: number;
  name: string;
  node: string;
  /** Of an original its own. */
  sourceVmid: number;
  /**
   * REPLACED: something newer is there, or is when the plan is carried out; ORPHANED; RETIRED: its version was;
   * RETIRED_ORIGINAL: it is an original whose version was; REQUESTED: somebody asks.
   */
  why: 'REPLACED' | 'ORPHANED' | 'RETIRED' | 'RETIRED_ORIGINAL' | 'REQUESTED';
  /** Of an original: from when on it goes. */
  goesAt?: Date;
}

/** What is to go and stays for now, and why. */
export interface DeferredRemoval extends ReplicaRemoval {
  reasonCode: KeepReason['code'];
  reason: string;
}

/** What a dry run answers, one for each cluster. A cluster that cannot be reached has an error and no lines. */
export interface PlanPreview {
  clusterId: string;
  lines: PlanLine[];
  /** What goes: replicas, some of them only when their successors are there, and originals of retired versions. */
  remove: ReplicaRemoval[];
  keep: DeferredRemoval[];
  /** What deserves a look of the policy as a whole, a sentence each. */
  remarks: string[];
  errorCode?: string;
  errorMessage?: string;
}

export interface ScanReport {
  clusterId: string;
  /** False: nothing could be read; rows stay as they were. */
  reached: boolean;
  templates: number;
  appeared: number;
  missing: number;
  errorCode?: string;
  errorMessage?: string;
}

export interface RemovalRequest {
  clusterId: string;
  /** The replicas to be removed. Originals and guests without our marker are refused. */
  vmids: readonly number[];
  trigger: RunTrigger;
  /** The cluster's id; needed where more than a few go. */
  confirm?: string;
  /** Only say what would go and what would stay. Default false. */
  dryRun?: boolean;
  idempotencyKey?: string;
}

/** What becomes of replicas that are to be removed. */
export interface RemovalResult {
  /** Undefined of a dry run. A replica that is kept has a step in it all the same, which says why. */
  run?: RunRow;
  remove: ReplicaRemoval[];
  keep: DeferredRemoval[];
}

/** A policy that is to hold for a cluster from now on. */
export interface PolicyChange {
  clusterId: string;
  /** As it is written in the clusters file; checked here. It replaces the one that holds, defaults for what it leaves out. */
  policy: unknown;
  /** Store nothing, answer the plan that it would lead to. Default false. */
  dryRun?: boolean;
  /** The same key gives the first answer; with another policy IDEMPOTENCY_CONFLICT. */
  idempotencyKey?: string;
}

/** What holds now, or in a dry run would hold. */
export interface PolicyChangeResult extends EffectivePolicy {
  /** Of a dry run only. */
  plan?: PlanPreview;
  /** What deserves a look, a sentence each: names that the cluster does not have. */
  remarks?: string[];
}

/**
 * Keeps replicas where the policies want them. All state is in the store and in Proxmox: any number of servers may run
 * one on the same store; per cluster one of them works at a time.
 */
export interface Replicator {
  readonly events: JobEvents;
  /**
   * Adopts what a former process left, asks for a boot run of each cluster, and starts the timers. A server `shares` the
   * clusters with the others on its store; else whatever is free is worked on.
   */
  start(options?: { shares?: boolean }): Promise<void>;
  /** Ends in order: what is written is finished, leases are given back, tasks in Proxmox go on and are adopted later. */
  stop(): Promise<void>;
  /** Observes and records, without replicating. @throws ReplicationError CLUSTER_NOT_FOUND */
  scan(clusterId?: string): Promise<ScanReport[]>;
  /** Asks for a run of each cluster meant; joins one that is queued. @throws ReplicationError */
  request(request: ReplicationRequest): Promise<RunRow[]>;
  /** What a request would do, without doing it. */
  plan(request: Omit<ReplicationRequest, 'trigger' | 'idempotencyKey'>): Promise<PlanPreview[]>;
  /** Stops a run's Proxmox tasks, takes back what is half made; returns the run at once, see its status. */
  cancel(runId: number): Promise<RunRow>;
  /** A new run for the FAILED and CANCELLED steps of a finished one. */
  retry(runId: number, trigger: ManualTrigger): Promise<RunRow>;
  /** Holds a cluster: steps under way are finished, no other begins. Survives restarts, with `by`: who wants it. */
  pause(clusterId: string, by?: string): Promise<void>;
  resume(clusterId: string): Promise<void>;
  /** The policies that hold, by cluster id; without clusters that are not configured. */
  readPolicies(clusterIds: readonly string[]): Promise<ReadonlyMap<string, EffectivePolicy>>;
  /**
   * Does something on a cluster beside its runs, while no other server does the same. False: one does, or took it over; it
   * is to be looked at again. @throws ReplicationError CLUSTER_NOT_FOUND
   */
  withLease(request: LeaseRequest, work: (tools: LeasedResources) => Promise<void>): Promise<boolean>;
  /** When the timers begin something next on one of these clusters. */
  readSchedule(clusterIds: readonly string[]): Promise<Schedule>;
  /** Stores a policy, which stands over the clusters file's. @throws InvalidPolicyError, ReplicationError */
  setPolicy(change: PolicyChange): Promise<PolicyChangeResult>;
  /** Takes a stored policy away: the clusters file's holds again. @throws ReplicationError CLUSTER_NOT_FOUND */
  resetPolicy(clusterId: string): Promise<EffectivePolicy>;
  /** Removes replicas that carry our marker, as far as nothing stands in the way. @throws ReplicationError */
  removeReplicas(request: RemovalRequest): Promise<RemovalResult>;
  /** Runs steps of other kinds on the same machine. Returns the queued run. @throws ReplicationError INVALID_ORDER */
  submit(order: RunSpec<StepSpec>): Promise<RunRow>;
  /** A run's progress and estimate. @throws ReplicationError RUN_NOT_FOUND */
  progress(runId: number): Promise<RunProgress>;
  /** What holds runs that are not finished, by their numbers: the others are under way, or about to begin. */
  findRunWaits(runIds: readonly number[]): Promise<ReadonlyMap<number, RunWait>>;
  /** Resolves when the run has finished. */
  finished(runId: number, options?: { signal?: AbortSignal }): Promise<RunRow>;
  /** Steps of a run in their order. */
  steps(runId: number): Promise<StepRow[]>;
  /** Resolves when no run of this store is queued or running on a reachable cluster that is not paused. */
  settled(options?: { signal?: AbortSignal }): Promise<void>;
}

/** Why something that is to go stays for now. */
export interface KeepReason {
  code: OriginalBlocker['code'] | DeferralReason['code'] | 'NODE_UNREACHABLE';
  message: string;
}

/** When this server scans and replicates by itself. Intervals in milliseconds, moments in epoch milliseconds. */
export interface Schedule {
  /** 0 = never. */
  readonly scanMs: number;
  /** Where a policy has no schedule of its own; 0 = never. */
  readonly runMs: number;
  /** Of the cluster whose turn is first; undefined when none will have one. */
  readonly nextScanAt: number | undefined;
  readonly nextRunAt: number | undefined;
}
