import type { CloneObstacle } from '../../../inventory/cloneable.ts';

/** A request to find the template to clone for a given family, channel and location. */
export interface ResolutionRequest {
  /** A family name, an alias in the cluster or, if it is neither and the channel is `latest`, a template name. */
  readonly family: string;
  /** A channel name or a version name. If both exist with this name, the channel is used. */
  readonly channel: string;
  /** The node on which the clone will be created. Defaults to any node of the cluster. */
  readonly node?: string | null;
  readonly clusterId?: string | null;
  /** Whether the template is chosen for later use, so that a present outage must not change the choice. */
  readonly ignoreObstacles?: boolean;
}

export type ResolutionReason =
  | 'FAMILY_NOT_FOUND'
  | 'CHANNEL_NOT_FOUND'
  | 'CHANNEL_EMPTY'
  | 'REVOKED'
  | 'CLUSTER_NOT_FOUND'
  | 'NODE_NOT_FOUND'
  | 'NODE_AMBIGUOUS'
  | 'NAME_AMBIGUOUS'
  | 'NOT_IN_CLUSTER'
  | 'NOT_ON_NODE'
  | 'NOT_CLONEABLE';

/** An existing template, either an original or a replica, that holds the requested image. */
export interface VersionInstance {
  readonly id: number;
  readonly vmid: number;
  readonly name: string;
  readonly clusterId: string;
  readonly node: string;
  readonly isReplica: boolean;
  /** Why Proxmox cannot clone it on its own node at present. */
  readonly obstacle?: CloneObstacle;
}

/** What a name, a channel or a version points to. */
export interface ImagePointer {
  readonly isChannel: boolean;
  /** Null for a template name, an empty channel and an unknown channel. */
  readonly version: string | null;
  readonly revokedFrom: Date | null;
  readonly revokedReason: string | null;
  /** Only for a template name: the VMIDs of the originals that it matches at the requested location. */
  readonly originals?: readonly number[];
}

/** The result of the first step of a lookup by name or channel. */
export interface FoundImage {
  /** Undefined if no family or template has the name. */
  readonly pointer: ImagePointer | undefined;
  /** The image's templates, sorted by VMID. Outdated replicas are excluded. */
  readonly instances: readonly VersionInstance[];
}

/** The input of the second step. */
export interface ResolutionFacts extends FoundImage {
  /** IDs of the clusters that match the requested node and cluster. */
  readonly clusterIds: readonly string[];
}

/** The template to clone, or the reason why none is available. */
export interface Resolution {
  readonly family: string;
  readonly version: string | null;
  readonly instance: VersionInstance | null;
  readonly reasonCode: ResolutionReason | null;
  readonly reason: string | null;
}
