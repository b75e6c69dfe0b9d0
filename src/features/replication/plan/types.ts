import type { DependentCode, Reason, RetiredOriginal, Warning } from '../../../guests/index.ts';
import type { ClusterFacts } from '../../../inventory/cluster-facts.ts';
import type { CopyTimes } from '../../../inventory/lineage/generation.ts';
import type { FamilyLookup, LineageRow } from '../../../inventory/lineage/lineage.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import type { GuestKind } from '../../../proxmox/guests/address.ts';
import type { ReplicationPolicy } from '../policy/policy.ts';

/**
 * How a replica comes to its node:
 * - SHARED_TARGET: one full clone with `target`; every storage is shared.
 * - LOCAL_MIGRATE: full clone on the node of the copy's source, offline migration to the same storage names, conversion.
 * - LOCAL_MIGRATE_STORAGE: the same with `targetstorage`.
 * - CONVERTING_CLONE: the clone goes to another `storage` first, whose type can be migrated to the target's.
 */
export type CopyMethod = 'SHARED_TARGET' | 'LOCAL_MIGRATE' | 'LOCAL_MIGRATE_STORAGE' | 'CONVERTING_CLONE';

export type PlannedPlacementStatus =
  | 'PRESENT'
  | 'WANTED'
  | 'BEING_MADE'
  | 'OUTDATED'
  | 'FAILED'
  | 'NOT_POSSIBLE'
  | 'NOT_WANTED';

/** One (original, node) and what is the case there. There is one for every original (and class base) and node. */
export interface PlannedPlacement {
  sourceVmid: number;
  sourceName: string;
  node: string;
  status: PlannedPlacementStatus;
  /** The original itself is on this node. */
  original: boolean;
  /** The guest that is there: the original, a replica or an outdated replica. */
  vmid?: number;
  /** How it will be made; with WANTED and OUTDATED where there is a step. */
  way?: CopyMethod;
  /** Why it is not possible, not wanted, or outdated without a step. */
  reason?: Reason;
  /** What deserves a look although the replica is made; where there is a step. */
  warnings?: Warning[];
  /** Of class bases and their replicas. */
  classId?: number;
}

/** Parameters of the clone call beyond newid, name, description and `full: 1`. */
export interface CloneParameters {
  /** The node the new guest is handed to; only with SHARED_TARGET. */
  target?: string;
  storage?: string;
  /** Where the copy must be converted to be movable. */
  format?: 'raw';
}

/** Parameters of the migration; undefined where there is none. */
export interface MigrateParameters {
  target: string;
  targetStorage?: string;
}

/**
 * What is done to the copy's configuration before it moves and is converted; the source is never touched. Tags stay as
 * the clone inherits them.
 */
export interface CopyPreparation {
  /** CD drives whose image the target node cannot reach. */
  detach: string[];
  /**
   * Keys that a replica must not inherit: `protection` (it could not be taken back), `onboot` (the unfinished copy would
   * start with its node), `hookscript` where we are root, who alone may take it out, and the target cannot read it.
   */
  remove: string[];
}

/**
 * What a copy was planned from, in fingerprints: where a copy was refused and none of it has changed, the next one would
 * be refused as well.
 */
export interface PlanBasis {
  /** The configuration of the template, and of the guest whose bytes are copied. */
  template: string;
  /** What of the policy says how copies are made. */
  policy: string;
  /** Storages of both nodes, without their room. */
  storages: string;
  /** Our rights; undefined when they could not be read. */
  rights?: string;
  /** How it is done. */
  way: string;
  /** Bytes free on the fullest storage that it writes to; undefined where none says. */
  room?: number;
}

/** A replica to be made. */
export interface PlannedStep {
  kind: 'REPLICA';
  guestKind: GuestKind;
  way: CopyMethod;
  /** The lineage source: an original or a class base. */
  sourceVmid: number;
  sourceNode: string;
  sourceGeneration: string;
  /** The source's description, for the marker to be added to. */
  sourceDescription: string;
  /** Whose bytes are copied: the source, or a current replica of it where that saves a copy over the network. */
  copyVmid: number;
  copyNode: string;
  targetNode: string;
  /** Where the disks will lie; undefined when they keep the names of the source's storages. */
  targetStorage?: string;
  clone: CloneParameters;
  migrate?: MigrateParameters;
  prepare: CopyPreparation;
  name: string;
  bytes: number;
  /** KiB/s. */
  bandwidthLimit?: number;
  /** Storages that the copy reads and writes, as `node/name`, or `name` where shared. */
  storages: string[];
  /** The outdated replica that is removed once this one is done. */
  replacesVmid?: number;
  classId?: number;
  /** What it was planned from. */
  basis: PlanBasis;
}

/** A replica, or an original that its family gives up, that is to be removed once nothing stands in its way. */
export interface PlannedRemoval {
  kind: 'REMOVE';
  guestKind: GuestKind;
  vmid: number;
  node: string;
  name: string;
  /** Of an original its own. */
  sourceVmid: number;
  /** Of a replica: the token in its marker. Another copy may have its id by the time it is to go. */
  made?: string | undefined;
  why: 'REPLACED' | 'ORPHANED' | 'RETIRED' | 'RETIRED_ORIGINAL';
  /** Of an original: as what it was given up, and from when on it goes. */
  original?: RetiredOriginal;
  goesAt?: Date;
}

/** An original that is to go, and why it stays for now. */
export interface DeferredOriginalRemoval extends PlannedRemoval {
  reason: DeferralReason;
}

/** What the store knows that keeps an original that is to go. */
export interface DeferralReason {
  code: DependentCode | 'IN_GRACE';
  message: string;
}

export interface Plan {
  clusterId: string;
  /** Why nothing is begun at all: unreachable, blind, no quorum, paused. */
  blocker?: Reason;
  /** Sorted by source and node. */
  placements: PlannedPlacement[];
  /** Longest first. */
  steps: PlannedStep[];
  removals: PlannedRemoval[];
  /** Originals that their families give up, and that stay for now. */
  deferredOriginals: DeferredOriginalRemoval[];
  /** What deserves a look of the policy as a whole, a sentence each. */
  remarks: string[];
  /** Removals that the steps will make possible: outdated replicas that get a successor. */
  laterRemovals: PlannedRemoval[];
}

/**
 * What a template's row knows beyond the observation: lineage without a marker, and that it was there when it is merely
 * not seen now. A row of the `Template` model fits.
 */
export interface PlanRow extends LineageRow, CopyTimes {
  node: string | null;
  /** When it was last found to be no template, or gone. */
  reopenedAt: Date | null;
  /** When the guest was made; containers do not say. */
  builtAt: Date | null;
  /** PRESENT, MISSING, OUTDATED or ORPHANED. */
  state: string;
}

/** A step that is under way. A row of the `ReplicationStep` model that is not final fits. */
export interface RunningStep {
  kind: string;
  sourceVmid: number;
  targetNode: string;
  /** The new guest's id once it is claimed. */
  vmid: number | null;
}

/** Where a class wants its base template. */
export interface ClassDemand {
  classId: number;
  /** Nodes that need a replica of the base. */
  nodes: string[];
}

/** A copy that Proxmox refused in a way that a repeat does not change. */
export interface PastRejection {
  sourceVmid: number;
  targetNode: string;
  runId: number;
  code: string;
  message: string;
  /** What it was planned from, as `formatBasis` wrote it. */
  basis: string;
}

export interface PlanInput {
  findFamily?: FamilyLookup;
  observation: ClusterObservation;
  policy: ReplicationPolicy;
  rows: readonly PlanRow[];
  running: readonly RunningStep[];
  classes?: readonly ClassDemand[];
  /** VMIDs of originals whose version was retired: no replicas of them are wanted any more. */
  retired?: ReadonlySet<number>;
  /** Originals that their families give up, with what keeps them for now. */
  leaving?: readonly (PendingOriginalRemoval & { readonly stays?: DeferralReason })[];
  /** What the cluster said of itself beyond its lists; without it nothing of that kind is known. */
  facts?: ClusterFacts;
  /** The last copies for their source and node, where Proxmox refused them for good. */
  rejections?: readonly PastRejection[];
  /** What was asked for: with it only these sources and nodes get steps, in the mode ON_DEMAND too. */
  request?: PlanRequest;
}

/** A source and a node that it is to be on. */
export interface PlacementKey {
  vmid: number;
  node: string;
}

export interface PlanRequest {
  /** Sources; all when undefined. */
  vmids?: readonly number[];
  /** Target nodes; all when undefined. */
  nodes?: readonly string[];
  /** Only these of all sources and nodes; all when undefined. */
  places?: readonly PlacementKey[];
  /** Also what was refused before and would be refused again, as far as is known. */
  retry?: boolean;
}

/** An original that its family gives up, and from when on it goes. */
export interface PendingOriginalRemoval extends RetiredOriginal {
  readonly vmid: number;
  /** As the last scan saw them, sorted, parted by semicolons. */
  readonly tags: string;
  readonly goesAt: Date;
}
