import type { ReasonCode, Warning } from '../../../guests/index.ts';
import type { ClusterFacts } from '../../../inventory/cluster-facts.ts';
import type { FamilyLookup } from '../../../inventory/lineage/lineage.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import type { Permissions } from '../../../proxmox/endpoints/access.ts';
import type { GuestKind } from '../../../proxmox/guests/address.ts';
import type { PlannedPlacementStatus, PlanRequest, PlanRow } from '../../replication/index.ts';
import type { LinkEndpoint, Link } from '../link.ts';

/** Why a template is not brought to the other cluster, as words for programs. The list is closed. */
export type LinkReasonCode =
  | ReasonCode
  | 'NO_ENTRY'
  | 'TARGET_NOT_LISTED'
  | 'BRIDGE_MISSING'
  | 'NO_FREE_VMID'
  | 'LEFTOVERS'
  | 'HOOK_SCRIPT';

/** A code and a sentence that says what to do. */
export interface LinkReason {
  code: LinkReasonCode;
  message: string;
}

/** One of the two clusters as it is. */
export interface LinkSide {
  findFamily?: FamilyLookup;
  observation: ClusterObservation;
  rows: readonly PlanRow[];
}

/** What is known of a node of the target by asking it with the link's own token. */
export interface EndpointFacts {
  entry: LinkEndpoint;
  /** The node that answers there; undefined when none does, or it does not let us in. */
  node?: string;
  /** What the token may do, by path; undefined when that could not be read. */
  permissions?: Permissions;
  /** Why it is no way in. */
  fault?: string;
}

/** A transfer that was refused for good. */
export interface RejectedTransfer {
  sourceVmid: number;
  runId: number;
  message: string;
  /** What it was planned from. */
  basis: string;
}

export interface LinkPlanInput {
  link: Link;
  source: LinkSide & { isRoot: boolean };
  target: LinkSide & {
    entries: readonly EndpointFacts[];
    /** Somebody holds its replication. */
    paused?: boolean;
    bridges: ClusterFacts['bridges'];
    /** The lowest id that it gives to new guests. */
    firstVmid: number;
    /** Ids that are promised to others. */
    claimed: ReadonlySet<number>;
  };
  /** What broken transfers have left at the target, in words: what root has to run there. */
  leftovers?: readonly string[];
  /** VMIDs of originals that are under way to the target. */
  running: ReadonlySet<number>;
  rejections?: readonly RejectedTransfer[];
  /** VMIDs of originals whose version was retired. */
  retired?: ReadonlySet<number>;
  request?: PlanRequest;
}

/** One original of the source, and what is the case at the target. */
export interface LinkPlacement {
  sourceVmid: number;
  sourceName: string;
  status: PlannedPlacementStatus;
  /** VMID of the outdated copy that the planned transfer replaces. */
  replacesVmid?: number;
  /** The copy that is there, or will be. */
  vmid?: number;
  node?: string;
  reason?: LinkReason;
  warnings: Warning[];
  /** Bytes to be sent; with a step. */
  bytes?: number;
}

/** A template to be sent. */
export interface PlannedTransfer {
  guestKind: GuestKind;
  sourceVmid: number;
  sourceNode: string;
  sourceGeneration: string;
  name: string;
  bytes: number;
  /** Where it goes. */
  node: string;
  vmid: number;
  /** Maps `a:b,c:d` as Proxmox takes them. */
  storage: string;
  bridge: string;
  /** CD drives to be emptied, and keys to be taken out, before it goes. */
  detach: string[];
  remove: string[];
  /** Storages of the source that are read and written on the way. */
  storages: string[];
  basis: string;
}

export interface LinkPlan {
  from: string;
  to: string;
  /** Why nothing at all is sent. */
  blocker?: LinkReason;
  /** By the originals' VMIDs. */
  lines: LinkPlacement[];
  steps: PlannedTransfer[];
}
