import type { PendingRemoval } from '../../../prisma/types.ts';
import type { Confirmed, Digested } from '../../domain/confirmation.ts';
import type { Reason } from '../../domain/reason.ts';
import type { OriginalBlockerCode, StepSpec } from '../../guests/index.ts';
import type { KeptImage } from '../../inventory/kept-images.ts';
import type { ScanSubject } from '../../inventory/scan/subject.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import type { ClusterScanned, GuestKind, RunRow, RunTrigger } from '../../jobs/index.ts';
import type { ClusterSnapshot, EffectivePolicy, PlacementStatus } from '../placements/index.ts';
import type { AdoptionEffects } from './plan/adoption-effects.ts';
import type {
  BaseRegistration,
  GateBlockerCode,
  Plan,
  PlannedRemoval,
  PlannedStep,
  PlanRequest,
} from './plan/types.ts';

/** A replication request. Without filters, it covers all templates and nodes that the policies select. */
export interface ReplicationRequest extends PlanRequest {
  /** The cluster to replicate. Defaults to all configured clusters. */
  clusterId?: string;
  trigger: RunTrigger;
  /**
   * Makes the request safe to retry. Reusing the key returns the first result, or fails with
   * `IDEMPOTENCY_CONFLICT` if the request differs.
   */
  idempotencyKey?: string;
}

export type DiscardEditsRequest = Pick<AdoptionRequest, 'clusterId' | 'vmid' | 'expectedDigest'> & {
  trigger: RunTrigger;
  /** Throws if the caller may not start a run in a cluster. A link copy is repaired by its source cluster. */
  authorize?: (clusterId: string) => unknown;
};

/** A plan preview entry that describes one template on one target node. */
export interface PlanLine {
  clusterId: string;
  sourceVmid: number;
  sourceName: string;
  /** The source template's node, or undefined if the scan did not find the template. */
  sourceNode?: string;
  guestKind: GuestKind;
  targetNode: string;
  state: PlacementStatus;
  /** VMID of the replica or original on the target node. */
  vmid?: number;
  /** The copy method, if a copy is planned. */
  method?: string;
  targetStorage?: string;
  /** VMID of the guest that would be cloned to create the replica. */
  cloneSourceVmid?: number;
  bytes?: bigint;
  spaceBytes?: bigint;
  trafficBytes?: bigint;
  /** The reason no copy is planned. */
  reasonCode?: string;
  reason?: string;
  /** Problems that do not prevent the copy. */
  warnings: readonly Reason[];
}

/** A guest to remove: either a replica or an original template whose version is retired. */
export interface ReplicaRemoval extends Pick<PlannedRemoval, 'vmid' | 'name' | 'node' | 'sourceVmid'> {
  /**
   * Why the guest is being removed: a newer replica replaces it (REPLACED), its source is gone (ORPHANED),
   * its retention period has ended (EXPIRED), its version is retired (RETIRED, RETIRED_ORIGINAL),
   * or a user asked (REQUESTED).
   */
  cause: 'REPLACED' | 'ORPHANED' | 'EXPIRED' | 'RETIRED' | 'RETIRED_ORIGINAL' | 'REQUESTED';
  /** The earliest time at which an original may be removed. */
  removeAfter?: Date;
}

export interface ApprovalRequest extends Confirmed {
  readonly clusterId: string;
  /**
   * VMIDs of the templates whose removal to approve. Defaults to all templates awaiting approval in the
   * cluster.
   */
  readonly vmids?: readonly number[];
  /** The cluster ID. Required to approve many removals at once. */
  readonly confirm?: string;
  readonly dryRun?: boolean;
}

/** A removal that is currently blocked. */
export interface DeferredRemoval extends ReplicaRemoval {
  reasonCode: RemovalBlockerCode;
  reason: string;
}

/**
 * The result of a dry run for one cluster. If the cluster is unreachable, the result contains an error and no
 * placements.
 */
export interface PlanPreview {
  clusterId: string;
  lines: PlanLine[];
  /** The planned removals, including outdated replicas that must wait for their replacements. */
  remove: ReplicaRemoval[];
  keep: DeferredRemoval[];
  /** Warnings about the policy as a whole. */
  warnings: string[];
  errorCode?: string;
  errorMessage?: string;
}

/** Selects the replicas to remove. Exactly one field must be set, but `deletedSources` may join `sourceVmids`. */
export interface ReplicaSelection {
  /** VMIDs of replicas. Originals and guests not created by Template Hub are rejected. */
  vmids?: readonly number[];
  /** VMIDs of the originals whose replicas are selected. */
  sourceVmids?: readonly number[];
  /** Names of deleted originals whose replicas are selected. Their VMIDs may belong to other templates by now. */
  deletedSources?: readonly string[];
  /** Selects the replicas that the policy excludes. */
  excluded?: boolean;
  /** Selects the replicas that have a disk on this storage. */
  storage?: string;
  all?: boolean;
}

export interface RemovalRequest extends ReplicaSelection, Confirmed {
  clusterId: string;
  /** Limits the selection to the replicas that a confirmed preview would remove. */
  previewedVmids?: readonly number[];
  /** Whether to exclude the names of the replicas' originals in the policy, so that no run recreates the replicas. */
  excludeSources?: boolean;
  trigger: RunTrigger;
  /** The cluster ID, required as confirmation to remove more than `maxUnconfirmedRemovals` replicas. */
  confirm?: string;
  /** Whether to preview the removals without performing them. Defaults to false. */
  dryRun?: boolean;
  idempotencyKey?: string;
}

/** Guests that a removal leaves behind for the same reason. */
export interface RemainingGroup {
  code:
    | 'CLASS'
    | 'PREVIOUS_IMAGE'
    | 'LAST_COPY'
    | 'OTHER_REPLICA'
    | 'ORIGINAL'
    | 'LINK_COPY'
    | 'BUILT'
    | 'LEFTOVER';
  clusterId: string;
  guests: Pick<ReplicaRemoval, 'vmid' | 'name' | 'node'>[];
  /** Why the guests stay, and what the administrator should do next. */
  reason: string;
  commands: string[];
}

export interface RemovalResult extends Digested {
  remaining: RemainingGroup[];
  /** Consequences to show before the removal is confirmed, beginning with `caution`. */
  warnings: string[];
  /** Set if the removal deletes the last copies of an image. */
  caution?: string;
  /** The names that `excludeSources` adds to the policy. */
  excludedNames: string[];
  /** The queued run, which attempts only the removals in `remove`. Undefined for a dry run. */
  run?: RunRow;
  remove: ReplicaRemoval[];
  keep: DeferredRemoval[];
}

export interface PolicyChange extends Confirmed {
  clusterId: string;
  /** An unvalidated policy in the format of the clusters file. Omitted settings revert to their defaults. */
  policy: unknown;
  /** Whether to preview the resulting plan without storing the policy. Defaults to false. */
  dryRun?: boolean;
  /**
   * Makes the request safe to retry. Reusing the key returns the first result, or fails with
   * `IDEMPOTENCY_CONFLICT` if the policy differs.
   */
  idempotencyKey?: string;
}

/** What a scan and a plan have found under a policy that is only tried. */
export interface PolicyTrial extends Pick<ClusterSnapshot, 'policy' | 'blockers'> {
  readonly clusterId: string;
  /** The rows as the scan would record them. */
  readonly rows: readonly TemplateRow[];
  /** The VMIDs of the replicas that get a new copy, rather than an update in place. */
  readonly replacedVmids: readonly number[];
}

export interface PolicyChangeResult extends EffectivePolicy {
  /** The plan that the policy would produce. Set only for a dry run. */
  plan?: PlanPreview;
  /** Set only for a dry run. */
  trial?: PolicyTrial;
  /** Warnings about resources that the policy refers to but that do not exist in the cluster. */
  warnings?: string[];
}

/** The replication service. The runs that it queues are executed and controlled by the `JobService`. */
export interface Replicator {
  /**
   * Scans one or all clusters without replicating.
   *
   * @param vmids - Templates to read even if Proxmox still lists them as regular guests.
   * @param subject - What the caller needs the scan for. The replicas of other originals are then read only if an
   *   automatic scan would read them.
   * @throws {JobError} `CLUSTER_NOT_FOUND`
   */
  scan(clusterId?: string, vmids?: readonly number[], subject?: ScanSubject): Promise<ClusterScanned[]>;
  /**
   * Queues a run for each requested cluster, or extends a run that is already queued. Skips a cluster if Proxmox
   * shows that none of `vmids` is a template there. `expectedDigest` is the `digestPlan` of the cluster's preview.
   *
   * @throws {HubError} `STATE_CHANGED`
   * @throws {JobError} `CLUSTER_NOT_FOUND`, `TEMPLATE_NOT_FOUND`, `NODE_NOT_FOUND`, `IDEMPOTENCY_CONFLICT`
   * @throws {IdempotencyKeyError} `INVALID_INPUT` if the key is empty or too long
   */
  request(request: ReplicationRequest & Confirmed): Promise<RunRow[]>;
  /** Queues a run in each of this server's clusters that has a copy, update or transfer to make now. */
  startOutstandingWork(): Promise<void>;
  /** Records that a link has delivered or updated a template in a cluster (see `deliveries.ts`). */
  recordDelivery(clusterId: string): Promise<void>;
  /**
   * Returns the plan for a replication request without executing the plan.
   *
   * @throws {JobError} `CLUSTER_NOT_FOUND`, `TEMPLATE_NOT_FOUND`, `NODE_NOT_FOUND`
   */
  plan(request: Omit<ReplicationRequest, 'trigger' | 'idempotencyKey'>): Promise<PlanPreview[]>;
  /**
   * Scans a cluster, and plans the copies of a class base. It queues nothing.
   *
   * @throws {JobError} `CLUSTER_NOT_FOUND`
   */
  planBase(clusterId: string, registration: BaseRegistration): Promise<BasePlan>;
  /**
   * Pauses a cluster's replication. Active steps finish, but no new steps start, even after a server restart.
   * `by` is the name of the user who requested the pause.
   */
  pause(clusterId: string, by?: string): Promise<void>;
  resume(clusterId: string): Promise<void>;
  /** Returns the effective policies by cluster ID, omitting clusters that are not configured. */
  readPolicies(clusterIds: readonly string[]): Promise<ReadonlyMap<string, EffectivePolicy>>;
  /** Returns when the next scan and the next run are due on any of the given clusters. */
  readSchedule(clusterIds: readonly string[]): Promise<Schedule>;
  /** Stores a policy that overrides the clusters file. @throws {InvalidPolicyError | JobError} */
  setPolicy(change: PolicyChange): Promise<PolicyChangeResult>;
  /**
   * Deletes the stored policy, so that the clusters file applies again. @throws {JobError}
   * `CLUSTER_NOT_FOUND`
   */
  resetPolicy(
    clusterId: string,
    request?: Confirmed & { dryRun?: boolean | null },
  ): Promise<PolicyChangeResult>;
  /** Queues the removal of replicas and reports any that cannot be removed yet. @throws {JobError} */
  removeReplicas(request: RemovalRequest): Promise<RemovalResult>;
  /** Accepts an unverified or modified copy, or makes it an original. @throws {JobError} */
  adoptTemplate(request: AdoptionRequest): Promise<AdoptionResult>;
  /** Discards the manual edits to a copy, and returns the run that repairs the copy. @throws {JobError} */
  discardTemplateEdits(request: DiscardEditsRequest): Promise<RunRow>;
  /** Makes an original again from a kept copy. @throws {JobError} */
  recoverTemplate(request: RecoveryRequest): Promise<RecoveryResult>;
  /** Approves automatic removals that the removal gate has deferred, and returns them. */
  approveRemovals(request: ApprovalRequest): Promise<PendingRemoval[]>;
}

/** The reason a removal is deferred. */
export type RemovalBlockerCode =
  | OriginalBlockerCode
  | GateBlockerCode
  | 'NODE_UNREACHABLE'
  | 'BEING_CLONED'
  | 'CHECK_FAILED';

/** The schedule of automatic scans and runs. Times are in epoch milliseconds. */
export interface Schedule {
  /** Time between automatic scans in milliseconds, or 0 if automatic scans are disabled. */
  readonly scanMs: number;
  /** Time between runs in milliseconds if the policy has no cron schedule. 0 disables these runs. */
  readonly runMs: number;
  /** When the next scan is due on any of the clusters, or undefined if no scan is scheduled. */
  readonly nextScanAt: number | undefined;
  readonly nextRunAt: number | undefined;
}

/** An administrator's request to accept a template that Template Hub cannot verify by itself. */
export interface AdoptionRequest extends Confirmed {
  clusterId: string;
  vmid: number;
  /** Makes the template an original. */
  asOriginal?: boolean;
  /** Accepts an unverified template as a replica of the original that it claims as its source. */
  asCopy?: boolean;
  /** The template's VMID, which confirms `asCopy`. */
  confirm?: string;
  dryRun?: boolean;
}

export interface AdoptionResult extends AdoptionEffects, Partial<Digested> {
  readonly template: TemplateRow;
}

/** Which image to recover, and what overrides the record of its original. */
export interface RecoveryChoice {
  name: string;
  /** The VMID of a copy that holds the image. Required if the name has several images. */
  from?: number;
  vmid?: number;
  node?: string;
  /** An empty string means no pool. */
  pool?: string;
}

export interface RecoveryRequest extends RecoveryChoice, Confirmed {
  clusterId: string;
  trigger: RunTrigger;
  dryRun?: boolean;
}

/** The original that a recovery makes. */
export interface RecoveryTarget {
  readonly name: string;
  readonly vmid: number;
  readonly node: string;
  readonly pool: string | undefined;
  readonly tags: readonly string[];
}

export interface RecoveryPlan extends RecoveryTarget {
  readonly image: KeptImage;
  /** The copy that is cloned. */
  readonly source: TemplateRow;
  /** The storages that get the disks. */
  readonly storages: readonly string[];
  readonly warnings: readonly string[];
}

export interface RecoveryResult extends Digested {
  readonly plan: RecoveryPlan;
  /** Undefined for a dry run. */
  readonly run?: RunRow;
}

/** The part of a cluster's plan that concerns one class base. */
export interface BasePlan extends Pick<Plan, 'blocker' | 'placements'> {
  copies: PlannedStep[];
  remove: PlannedRemoval[];
  /** The replaced copies that cannot be removed yet. */
  keep: (PlannedRemoval & { reason: Reason<RemovalBlockerCode> })[];
  /** The copies, updates and removals, ready to be queued. */
  steps: StepSpec[];
  /** The VMIDs of the cluster's guests. */
  usedVmids: ReadonlySet<number>;
}
