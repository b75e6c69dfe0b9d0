import type { ReplicationStep } from '../../../../prisma/types.ts';
import type { Reason } from '../../../domain/reason.ts';
import type {
  CopyPreparation,
  DependentCode,
  PlannedUpdate,
  RetiredOriginal,
  SourceRoute,
} from '../../../guests/index.ts';
import type { ClusterFacts } from '../../../inventory/cluster-facts.ts';
import type { GuestKind } from '../../../proxmox/guests/address.ts';
import type {
  AttemptInputs,
  BaseOrder,
  FailedAttempt,
  FoundBlocker,
  Need,
  PlacementScope,
  ReplicationPolicy,
} from '../../placements/index.ts';
import type { EvaluatedScan } from './evaluated-scan.ts';

/**
 * How a replica reaches its node:
 * - LINKED_COPY, FULL_CLONE: a clone that stays on the original's node, where it carries an alias.
 * - SHARED_TARGET: a full clone directly to the target node, on shared storage.
 * - LINKED_MIGRATE: a linked clone on LVM-thin, which an offline migration turns into a complete copy.
 * - LOCAL_MIGRATE: a local full clone, then an offline migration to storages with the same names.
 * - LOCAL_MIGRATE_STORAGE: like LOCAL_MIGRATE, but with `targetstorage`.
 * - CONVERTING_CLONE: a full clone to an intermediate storage from which the disks can be migrated.
 */
export type CopyMethod = (typeof methodsByCost)[number];

/** The copy methods, ordered from cheapest to most expensive. */
export const methodsByCost = [
  'LINKED_COPY',
  'FULL_CLONE',
  'SHARED_TARGET',
  'LINKED_MIGRATE',
  'LOCAL_MIGRATE',
  'LOCAL_MIGRATE_STORAGE',
  'CONVERTING_CLONE',
] as const;

/**
 * The planned status of one original or class base on one node. A plan has an entry for every pair of
 * template and node.
 */
export interface PlannedPlacement extends Need {
  sourceVmid: number;
  sourceName: string;
  node: string;
  /** The copy method, if the plan has a step for this placement. */
  method?: CopyMethod | 'UPDATE';
  /** Whether a failed copy or update may be retried at once, because a possible cause of the failure has changed. */
  canRetryEarly?: boolean;
  /** Whether a kept replica has settings that no update can change. The database alone does not show that. */
  isBeyondUpdate?: boolean;
  /** Problems that do not prevent the planned copy. */
  warnings?: Reason[];
}

/** The parameters of the clone request other than `newid`, `name`, `description` and `full`. */
export interface CloneParameters {
  /** The target node. Set only for SHARED_TARGET. */
  target?: string;
  storage?: string;
  /** The format to convert the disks to, if migration requires a conversion. */
  format?: 'raw';
}

export interface MigrateParameters {
  target: string;
  targetStorage?: string;
}

/** A replica to create. */
export interface PlannedStep {
  kind: 'REPLICA';
  guestKind: GuestKind;
  method: CopyMethod;
  /** VMID of the original or class base that is recorded as the replica's source. */
  sourceVmid: number;
  sourceNode: string;
  sourceGeneration: string;
  /** Digest of the settings and CD media that the copy must have (see `digestContent`). */
  content: string;
  /** All templates that the step can clone. One is chosen when the step starts. */
  sources?: SourceRoute[];
  /** The preferred guest to clone: the source, or a current replica if that avoids a network transfer. */
  cloneSourceVmid: number;
  cloneSourceNode: string;
  targetNode: string;
  /** The destination storage. If undefined, each disk keeps its source storage name. */
  targetStorage?: string;
  clone: CloneParameters;
  migrate?: MigrateParameters;
  prepare: CopyPreparation;
  /** The tags that replace the inherited ones. */
  tags?: readonly string[];
  name: string;
  /** The resource pool in which to create the replica, if any (see `choosePool`). */
  pool?: string;
  bytes: number;
  /**
   * The bytes that the copy is expected to occupy (`space`) and to send between nodes (`traffic`). If the amount of
   * data on a disk is unknown, the disk's full size is assumed.
   */
  expected: { space: number; traffic: number };
  /** Bandwidth limit, in KiB/s. */
  bandwidthLimit?: number;
  /** Keys of the storages that the copy reads and writes (see `getStorageKey`). */
  storages: string[];
  /** The outdated replica to remove once this step is done. */
  replacesVmid?: number;
  /** Set for a copy of a class base. */
  classId?: number;
  vmidRange?: ReplicationPolicy['vmidRange'];
  inputs: AttemptInputs;
}

/** A replica or retired original template that will be removed if it passes the safety checks. */
export interface PlannedRemoval {
  kind: 'REMOVE';
  guestKind: GuestKind;
  vmid: number;
  node: string;
  name: string;
  /** VMID of the replica's source or, if an original is being removed, of the original itself. */
  sourceVmid: number;
  lostSourceName?: string;
  /** The token expected in the replica's lineage marker. A mismatch means that the VMID was reused. */
  markerToken?: string | undefined;
  cause: 'REPLACED' | 'ORPHANED' | 'EXPIRED' | 'RETIRED' | 'RETIRED_ORIGINAL';
  /** Names the accounts for which a misplaced replica is removed. */
  detail?: string;
  /** The expected name and generation of the original, verified just before removal. */
  original?: RetiredOriginal;
  /** Set for a copy of a class base. */
  classId?: number;
  removeAfter?: Date;
}

/** A removal that a plan has selected, with the reason if the plan itself defers it. */
export type SelectedRemoval = PlannedRemoval & { reason?: Reason<GateBlockerCode> };

export interface DeferredPlannedRemoval extends PlannedRemoval {
  reason: Reason<GateBlockerCode>;
}

/** The reason why a template cannot be removed yet, such as a dependent guest or the grace period. */
export type GateBlockerCode =
  | DependentCode
  | 'IN_GRACE_PERIOD'
  | 'UNVERIFIED'
  | 'COPY_MODIFIED'
  | 'STILL_WANTED'
  | 'UNKNOWN_CHANNEL_TAG'
  | 'SUCCESSOR_NOT_READY'
  | 'LAST_COPY'
  | 'PREVIOUS_IMAGE_PENDING'
  | 'MAY_BE_NEWER'
  | 'DATABASE_RECOVERED'
  | 'RULES_CHANGED'
  | 'REVOKED_BY_OPERATOR'
  | 'RETIRED_BY_OPERATOR'
  | 'MANY_BUILDS';

export interface Plan {
  clusterId: string;
  /**
   * The reason that no work can start, if any: the cluster is unreachable, is paused, has no quorum or lists
   * no guests.
   */
  blocker?: Reason;
  /** All placements, sorted by source and node. */
  placements: PlannedPlacement[];
  /** The blockers because of which another merged original serves a node. The evaluation needs them to choose alike. */
  passedOver: FoundBlocker[];
  /** The copies to make, ordered from largest to smallest. */
  steps: PlannedStep[];
  /**
   * The bytes that the copies are expected to occupy on each target storage, sorted by storage key (see
   * `getStorageKey`). If the amount of data on a disk is unknown, the disk's full size is assumed.
   */
  storageUse: { storage: string; bytes: number }[];
  /** The drifted replicas to update in place. */
  updates: PlannedUpdate[];
  removals: PlannedRemoval[];
  /** Templates that cannot be removed yet. */
  deferredRemovals: DeferredPlannedRemoval[];
  /** Warnings about the policy as a whole. */
  warnings: string[];
  /**
   * Messages that say which originals count as one template under `sameName: merge`, and whether they seem
   * to be separate builds.
   */
  notes: string[];
  /** Outdated replicas to remove once the steps have created their replacements. */
  laterRemovals: PlannedRemoval[];
}

/** An unfinished copy or update. Its `vmid` is null until it has claimed one. */
export type RunningStep = Pick<ReplicationStep, 'sourceVmid' | 'targetNode' | 'vmid' | 'classId'>;

export interface PlanInput extends EvaluatedScan {
  running: readonly RunningStep[];
  /** Original templates that are scheduled for removal, with any reasons why they cannot be removed yet. */
  pendingRemovals: readonly (PendingOriginalRemoval & { readonly blocker?: Reason<GateBlockerCode> })[];
  /** The account's privileges and each node's resources. If omitted, the related checks are skipped. */
  facts?: ClusterFacts;
  /** The copies, updates and transfers whose last attempt has failed. */
  failures?: readonly FailedAttempt[];
  /** The copies and transfers that an automatic run leaves for a later run (see `postponeWork` and `formatWorkKey`). */
  postponed?: ReadonlySet<string>;
  /** Limits the plan's steps to the requested placements. In ON_DEMAND mode, copies require a request. */
  request?: PlanRequest;
}

/** The registration of a class base with a standing order. */
export interface BaseRegistration {
  readonly vmid: number;
  readonly order: BaseOrder;
  /** Whether the registration was only validated, and not recorded. */
  readonly dryRun: boolean;
}

export interface PlanRequest extends PlacementScope {
  /** Whether to skip the wait after a failure. */
  retry?: boolean;
}

/** A retired original and the earliest time at which it may be removed. */
export interface PendingOriginalRemoval extends RetiredOriginal {
  readonly vmid: number;
  /** Tags from the last scan, sorted and separated by semicolons. */
  readonly tags: string;
  readonly removeAfter: Date;
}
