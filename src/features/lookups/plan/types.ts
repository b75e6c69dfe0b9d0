import type { Template } from '../../../../prisma/types.ts';
import type { Availability, findUnusableReason } from '../../../inventory/cloneable.ts';

/** A request to find the template to clone for a given name, channel and location. */
export interface ResolutionRequest {
  /** A family name, an alias in the cluster or, if it is neither and the channel is `latest`, a template name. */
  readonly name: string;
  /** A channel name or a version name. If both exist with this name, the channel is used. */
  readonly channel: string;
  /** The node on which the clone will be created. Defaults to any node of the cluster. */
  readonly node?: string | null;
  readonly clusterId?: string | null;
  /** Whether the template is chosen for later use, so that a present outage must not change the choice. */
  readonly ignoreOutages?: boolean;
}

/** A request to find the template to clone for the VMID of an original, a replica or a class base. */
export interface VmidRequest extends Pick<ResolutionRequest, 'node' | 'clusterId'> {
  readonly vmid: number;
  /** Ignored if `clusterId` is set. */
  readonly clusterIp?: string | null;
}

export type ResolutionReason =
  | 'TEMPLATE_NOT_FOUND'
  | 'FAMILY_NOT_FOUND'
  | 'CHANNEL_NOT_FOUND'
  | 'CHANNEL_EMPTY'
  | 'REVOKED'
  | 'CLUSTER_NOT_FOUND'
  | 'NODE_NOT_FOUND'
  | 'NODE_AMBIGUOUS'
  | 'NAME_AMBIGUOUS'
  | 'VMID_AMBIGUOUS'
  | 'NOT_IN_CLUSTER'
  | 'NOT_ON_NODE'
  | 'NOT_CLONEABLE';

/** An original, a replica or a class base that a lookup may return. */
export type ServableTemplate = Pick<
  Template,
  | 'id'
  | 'name'
  | 'proxmoxName'
  | 'vmid'
  | 'clusterIp'
  | 'clusterId'
  | 'node'
  | 'isReplica'
  | 'isClassTemplate'
  | 'hasStaleBase'
  | 'replicate'
  | 'sourceVmid'
  | 'sourceGeneration'
  | 'buildId'
  | 'integrity'
  | 'storageNames'
  | 'cloneStorageNames'
  | 'lastVerifiedAt'
> & {
  /** When the revocation of its build starts, if there is one. That may be in the future. */
  readonly revokedFrom?: Date | null;
};

/** A template with the reason why it may not be cloned, if any. */
export interface CheckedTemplate extends ServableTemplate {
  readonly unusableReason: ReturnType<typeof findUnusableReason> | 'BEING_DELETED';
}

/** The result of the first step of every lookup. */
export interface Candidates {
  /** The templates that hold the requested image, and are safe to clone. */
  readonly instances: readonly ServableTemplate[];
  /** The IDs of those to use if the node can clone them, such as the class base that was asked for. */
  readonly preferredIds?: readonly number[];
  /** The IDs of those that may be cloned from another node, over shared storage. Defaults to all. */
  readonly sharedIds?: readonly number[];
}

/** What a name, a channel or a version points to. */
export interface ImagePointer {
  readonly isChannel: boolean;
  /** Whether the request could mean both a channel and another version. */
  readonly isAmbiguous?: boolean;
  /** Null for a template name, an empty channel and an unknown channel. */
  readonly version: string | null;
  readonly revokedFrom: Date | null;
  readonly revokedReason: string | null;
  /** Only for a template name: a VMID for each original or class that matches at the requested location. */
  readonly matchingVmids?: readonly number[];
  /** Only for the name of a class base: the class, if it is known. */
  readonly classId?: number | null;
}

/** The result of the first step of a lookup by name or channel. */
export interface FoundImage extends Candidates {
  /** Undefined if no family or template has the name. */
  readonly pointer: ImagePointer | undefined;
}

/** What is known about the place where the clone will be created. */
export interface Destination {
  /** IDs of the clusters that match the requested node and cluster. */
  readonly clusterIds: readonly string[];
  /** The availability of the first of those clusters. */
  readonly availability: Availability;
}

/** The input of the second step. */
export type ResolutionFacts = FoundImage & Destination;

/** The input of the second step of a lookup by VMID. */
export interface VmidFacts {
  /** IDs of the configured clusters that have both the VMID and the node. */
  readonly clusterIds: readonly string[];
  /** Null if no template that may be served has the VMID. */
  readonly image: (Candidates & Pick<Template, 'clusterId'>) | null;
  /** Whether the lookup fails because its build is revoked. */
  readonly isRevoked: boolean;
  /** The availability of the image's cluster. */
  readonly availability: Availability;
}

/** The template to clone, or the reason why none is available. */
export interface Resolution {
  /** The requested name, or the requested VMID as a string. */
  readonly name: string;
  readonly version: string | null;
  readonly instance: ServableTemplate | null;
  readonly reasonCode: ResolutionReason | null;
  readonly reason: string | null;
  /** Set if the lookup failed only because the template has not arrived yet. */
  readonly isPending?: boolean;
}
