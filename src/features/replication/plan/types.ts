import type { ReplicationStep, Template } from '../../../../prisma/types.ts';
import type { Reason } from '../../../domain/reason.ts';
import type {
  CopyPreparation,
  DependentCode,
  PlannedUpdate,
  RetiredOriginal,
  SourceRoute,
} from '../../../guests/index.ts';
import type { ClusterFacts } from '../../../inventory/cluster-facts.ts';
import type { IntegrityRow } from '../../../inventory/integrity.ts';
import type { CopyTimes } from '../../../inventory/lineage/generation.ts';
import type { LineageRow } from '../../../inventory/lineage/lineage.ts';
import type { FamilyLookup } from '../../../inventory/lineage/successors.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import type { GuestKind } from '../../../proxmox/guests/address.ts';
import type {
  AbandonedBuild,
  AliasDemand,
  AttemptInputs,
  BaseOrder,
  FailedAttempt,
  PlacementStatus,
  ReplicationPolicy,
  Standing,
} from '../../placements/index.ts';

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
export interface PlannedPlacement {
  sourceVmid: number;
  sourceName: string;
  node: string;
  status: PlacementStatus;

  /** Whether the node already has a current replica, but needs another because the version has several aliases. */
  isAdditional?: boolean;
  /** VMID of the original or replica on the node. */
  vmid?: number;
  /** The copy method, if the plan has a step for this placement. */
  method?: CopyMethod | 'UPDATE';
  /** The reason no copy is planned. */
  reason?: Reason;
  /** Whether a failed copy or update may be retried at once, because a possible cause of the failure has changed. */
  canRetryEarly?: boolean;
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
  /** The token expected in the replica's lineage marker. A mismatch means that the VMID was reused. */
  markerToken?: string | undefined;
  cause: 'REPLACED' | 'ORPHANED' | 'EXPIRED' | 'RETIRED' | 'RETIRED_ORIGINAL';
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

/**
 * The `Template` columns that the planner reads. They supply the lineage of replicas that have no marker, and
 * describe templates that the scan could not read.
 */
export interface PlanRow
  extends Omit<LineageRow, 'createdAt'>, Omit<IntegrityRow, keyof CopyTimes>, CopyTimes {
  node: string | null;
  assignedName?: string | null;
  buildId?: string | null;
  keptUntil?: Date | null;
  /** Tags from the last scan, separated by semicolons. */
  tags?: string;
  pool?: string | null;
  onSharedStorage?: boolean | null;
  hasStaleBase?: boolean;
  cloneStorageNames?: string | null;
  storageNames?: string | null;
  /** When a scan last found that the template was missing or had become a regular guest. */
  reopenedAt: Date | null;
  /**
   * The guest's creation time, from `ctime` in a VM's `meta` option (`new_meta_info_string` in qemu-server). Proxmox
   * does not record it for containers.
   */
  builtAt: Date | null;
  kind?: Template['kind'];
  versionId?: number | null;
  state: NonNullable<LineageRow['state']>;
}

/** An unfinished step. Its `vmid` is null until it has claimed one. */
export type RunningStep = Pick<ReplicationStep, 'kind' | 'sourceVmid' | 'targetNode' | 'vmid'> &
  Partial<Pick<ReplicationStep, 'classId'>>;

/** What families add to a plan. Each fact is required, so that no caller can forget one. */
interface FamilyPlanFacts {
  findFamily: FamilyLookup;
  /** VMIDs of originals that are no longer replicated because their version is retired. */
  retired: ReadonlySet<number>;
  /** VMIDs of the replicas whose original was deleted, and whose version is retired. */
  retiredOrphans: ReadonlySet<number>;
  /** The originals and copies that a removed family built, by VMID. */
  abandoned: ReadonlyMap<number, AbandonedBuild>;
  /** VMIDs of originals that get no new copies because their version is revoked. */
  revoked: ReadonlySet<number>;
  /** The replicas that each original needs for its aliases, keyed by the VMID of the original. */
  aliases: ReadonlyMap<number, AliasDemand>;
  /** VMIDs of the templates that have an alias or are about to get one. */
  aliasHolders: ReadonlySet<number>;
  /** The names of aliases, which no replica gets as its regular name. */
  reservedNames: ReadonlySet<string>;
  /** Original templates that are scheduled for removal, with any reasons why they cannot be removed yet. */
  pendingRemovals: readonly (PendingOriginalRemoval & { readonly blocker?: Reason<GateBlockerCode> })[];
}

/** For a plan that has no database, such as the preview of a first run. */
export const withoutFamilies: FamilyPlanFacts = {
  findFamily: () => undefined,
  retired: new Set(),
  retiredOrphans: new Set(),
  abandoned: new Map(),
  revoked: new Set(),
  aliases: new Map(),
  aliasHolders: new Set(),
  reservedNames: new Set(),
  pendingRemovals: [],
};

export interface PlanInput extends FamilyPlanFacts {
  observation: ClusterObservation;
  policy: ReplicationPolicy;
  rows: readonly PlanRow[];
  running: readonly RunningStep[];
  /** The standing orders that are in force, by class ID. */
  baseOrders?: ReadonlyMap<number, BaseOrder>;
  /** The start of the cluster's first scan, in epoch milliseconds. Undefined until that scan is recorded. */
  firstScanAt?: number;
  /** VMIDs of the recorded originals that do not count as separate builds (see `hasBuildDate`). */
  undated?: ReadonlySet<number>;
  /** The standing of each original that shares its name, by VMID. */
  standings?: ReadonlyMap<number, Standing>;
  /** The nodes on which an original's replicas yield their name to a namesake, by the VMID of the original. */
  yieldingNodes?: ReadonlyMap<number, readonly string[]>;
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

/** A source VMID and a target node. */
export interface PlacementKey {
  vmid: number;
  node: string;
}

export interface PlanRequest {
  /** VMIDs of the templates to replicate. Defaults to all templates. */
  vmids?: readonly number[];
  /** Target nodes. Defaults to all nodes. */
  nodes?: readonly string[];
  /** The specific template and node pairs to replicate. Defaults to all pairs. */
  places?: readonly PlacementKey[];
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
