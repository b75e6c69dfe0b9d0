import type { Reason } from '../../../domain/reason.ts';
import type { VmidRange } from '../../../domain/vmid.ts';
import type { CloneOptionsInput, PlannedUpdate } from '../../../guests/index.ts';
import type { ClusterFacts } from '../../../inventory/cluster-facts.ts';
import type { NodeEndpoint } from '../../../lib/endpoint.ts';
import type { AccountAccess, Permissions } from '../../../proxmox/endpoints/access.ts';
import type { GuestKind } from '../../../proxmox/guests/address.ts';
import type {
  PlacementStatus,
  AttemptInputs,
  FoundBlocker,
  ReplicationPolicy,
} from '../../placements/index.ts';
import type { PlanInput, StoredCluster } from '../../replication/index.ts';
import type { Link } from '../link.ts';
import type { FirewallReason } from './firewall.ts';

/** The current state of the source or target cluster. */
export interface LinkSide extends Pick<PlanInput, 'observation' | 'policy'> {
  stored: StoredCluster;
}

/** The result of probing an endpoint with the link's token. */
export interface EndpointFacts {
  entry: NodeEndpoint;
  /** The name of the node at this endpoint. Undefined if the connection or authentication failed. */
  node?: string;
  /** The token's privileges by path. Undefined if they could not be read. */
  permissions?: Permissions;
  /** The token's roles. Read only if it lacks a privilege of the documented role. */
  access?: AccountAccess;
  /** The reason why the endpoint is unusable. */
  error?: string;
}

export interface LinkPlanInput extends Pick<PlanInput, 'failures' | 'request' | 'postponed'> {
  link: Link;
  source: LinkSide & {
    facts: ClusterFacts;
    /** The roles of the cluster's account. Read only if it lacks a privilege that a template may need. */
    access?: AccountAccess;
  };
  target: LinkSide & {
    endpoints: readonly EndpointFacts[];
    facts: ClusterFacts;
    /** The range that applies if the policy has none, and the last VMID used in the range that applies. */
    vmids: { range: VmidRange; lastUsed?: number };
    /** VMIDs reserved by other steps. */
    claimed: ReadonlySet<number>;
  };
  /** What the target's firewall lacks for the originals that are about to be transferred, and for link copies, by VMID. */
  firewalls?: Record<'originals' | 'copies', ReadonlyMap<number, FirewallReason>> & {
    /** The link copies whose own firewall could not be read. */
    unreadCopies: ReadonlySet<number>;
  };
  /** What the link's previous plan has found. */
  storedFindings?: readonly FoundBlocker[];
  /** Cleanup instructions, one for each guest that a failed transfer left in the target cluster. */
  leftovers?: readonly string[];
  /** VMIDs of the originals with a transfer in progress. */
  running: ReadonlySet<number>;
}

/** The status of one original template's transfer to the target cluster. */
export interface LinkPlacement {
  sourceVmid: number;
  sourceName: string;
  status: PlacementStatus;
  /** VMID of the outdated copy that the planned transfer replaces. */
  replacesVmid?: number;
  /** VMID of the existing or planned copy. */
  vmid?: number;
  node?: string;
  reason?: Reason;
  warnings: Reason[];
  /** The stored findings that this plan could not check again. */
  keptFindings?: readonly FoundBlocker[];
  /** Bytes to transfer. Set only if a transfer is planned. */
  bytes?: number;
}

export interface PlannedTransfer {
  guestKind: GuestKind;
  sourceVmid: number;
  sourceNode: string;
  sourceGeneration: string;
  name: string;
  bytes: number;
  /** The destination node in the target cluster. */
  node: string;
  vmid: number;
  /** The source-to-target storage mapping, in the Proxmox syntax `a:b,c:d`, or one storage for all disks. */
  storage: string;
  bridge: string;
  /** The range from which to choose another target VMID if `vmid` is taken. */
  vmids?: ReplicationPolicy['vmidRange'];
  /** The options of the temporary clone in the source cluster. */
  clone: CloneOptionsInput;
  inputs: AttemptInputs;
}

export interface LinkPlan {
  from: string;
  to: string;
  /** The problem that blocks the whole link, if any. */
  blocker?: Reason;
  /** The transfer status of each original template, sorted by source VMID. */
  lines: LinkPlacement[];
  steps: PlannedTransfer[];
  /** The drifted copies to update in place. */
  updates: PlannedUpdate[];
}
