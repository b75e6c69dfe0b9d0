import type { ClassImage } from '../../../domain/class-image.ts';
import type { VmidRange } from '../../../domain/vmid.ts';
import type { InheritedContent, SpacePolicy } from '../../../guests/index.ts';
import type { CloneBlocker } from '../../../inventory/cloneable.ts';
import type { ClusterFacts, GuestRequirements } from '../../../inventory/cluster-facts.ts';
import type { ObservedNodeState, ObservedStorage } from '../../../inventory/observation.ts';
import type { GuestKind } from '../../../proxmox/guests/address.ts';
import type { Disk } from '../../../proxmox/guests/disks.ts';
import type { ReplicationPolicy } from '../../placements/index.ts';
import type { ClassGuest } from './deletion.ts';
import type { SourceTemplate } from './types.ts';
import type { RangeRequest } from './vmid-range.ts';

/** The desired configuration of a class. */
export interface ClassSpec {
  classId: number;
  name: string;
  teacher: string | null;
  namePattern: string;
  vmids: VmidRange;
  /** Whether `vmids` was chosen for the class, and not by its user. */
  isRangeAutomatic?: boolean;
  pool?: string;
  /** Nodes that may host student guests. Empty means those that the replication policy allows. */
  nodes: readonly string[];
  /** Storage for the teacher's guest and the base templates. Defaults to the original's storage. */
  storage?: string;
  /** Name of the initial snapshot taken of each student guest. */
  snapshot?: string;
  /** Whether to start student guests after creating them. */
  start: boolean;
  /** Whether to fall back to full clones if the storage does not support linked clones. */
  allowFullClones: boolean;
  dhcp?: boolean;
}

export type DriveUse = 'DISK' | 'CLOUDINIT' | 'CD';

export interface SourceDrive {
  /** The drive's key in the guest configuration, for example `scsi0`. */
  drive: string;
  use: DriveUse;
  storage: string;
  /** Size in bytes, if the configuration specifies it. */
  size?: number;
}

/** The original template of a class, or the bases that stand in for it. */
export interface SourceFacts extends SourceTemplate {
  kind: GuestKind;
  name: string;
  /** When a scan last found that the original had been edited as a VM, in epoch milliseconds. */
  reopenedAt?: number;
  drives: readonly SourceDrive[];
  /** See `listStaticAddresses`. */
  staticAddresses?: readonly string[];
  /** See `findLogin`. Undefined without a cloud-init drive. */
  login?: 'PASSWORD' | 'SSH_KEY' | 'NONE';
  /** Host resources that the original and its clones require. */
  guest: Omit<GuestRequirements, 'disks'> & { disks: readonly Disk[] };
  /** Whether every disk of the template is a Proxmox base volume (a read-only template disk). */
  baseVolumes: boolean;
  /** Whether Proxmox reports that the template supports linked clones. */
  canLink: boolean;
  /** Size of a full clone, in bytes. */
  bytes: number;
  /** Memory per clone in bytes, or 0 if unknown. */
  memory: number;
  /** The up-to-date replicas of the original template. Storage names are separated by commas. */
  replicas: readonly (SourceTemplate & { storageNames?: string | null })[];
  /**
   * The replica that is cloned instead of the original, which cannot be cloned at present. If set, the drives and the
   * content are those of this replica.
   */
  substitute?: SourceTemplate;
  /** Why the original cannot be cloned at present, if it has no substitute. Existing bases can still be used. */
  blocker?: CloneBlocker;
  /**
   * Set if the content is the class's own. `substitute` is then the teacher VM (NEW) or a published base
   * (EXISTING), `replicas` are the published bases, and only `vmid` refers to the original.
   */
  publication?: 'NEW' | 'EXISTING';
  content?: InheritedContent;
  /** Whether the original template was deleted. If so, the other fields describe a base template. */
  gone: boolean;
}

export interface NodeFacts {
  name: string;
  state: ObservedNodeState;
  /** Proxmox VE version, if known. */
  version?: string;
  /** Number of CPU threads, if known. */
  cpus?: number;
  /** Free memory, in bytes. */
  freeMemory?: number;
  storages: readonly Omit<ObservedStorage, 'node'>[];
}

/** An existing base template of the class, or a copy of a registered one that students may get. */
export interface BaseFacts extends SourceTemplate {
  name: string;
  image: ClassImage;
  /** The nodes on which this template can be cloned at present. */
  reach: readonly string[];
  /** When its content was read from the original, in epoch milliseconds. */
  copiedAt?: number;
  /** Whether the base template may be removed, which requires that Template Hub created it for the class. */
  removable: boolean;
  /** Whether a disk of the base template is missing, so that it cannot be cloned. */
  damaged?: boolean;
  /** Whether it is a base with a standing order, or a current copy of one. */
  hasOrder?: boolean;
}

/** What a class has stored about its images, besides its bases and existing students. */
export interface ImageHistory {
  originalName: string;
  /** The generation of the latest publication. */
  publication?: string;
  /** The registered base that the class lost last, unless one was registered since. */
  lostBase?: ClassImage;
  /** The students without a VM: the image that they had, and the one that the latest run was to give them. */
  absent?: readonly { number: number; image?: ClassImage; plannedImage?: ClassImage }[];
}

/** All that decides which image students get. */
export interface ImageFacts extends ImageHistory {
  /** Undefined unless the class's original exists, is verified and is not revoked. */
  original?: { vmid: number; generation: string; reopenedAt?: number };
  /** Whether the request itself makes the publication. */
  isPublishing?: boolean;
  bases: readonly BaseFacts[];
  students: readonly StudentFacts[];
}

/** An existing student guest. */
export interface StudentFacts {
  /** What the guest was cloned from, if that is known. */
  image?: ClassImage;
  number: number;
  vmid: number;
  node: string;
  name: string;
  baseVmid?: number;
  /** Whether Template Hub created the guest for the class. */
  managed: boolean;
}

/** An existing student guest or, without a number, the teacher's guest. */
export type MachineFacts = Omit<StudentFacts, 'number'> & { number?: number };

/** A student on the roster, whose guest may not exist yet. */
export interface RosterStudent {
  number: number;
  /** The student's name. */
  assignedTo: string | null;
  proxmoxUser: string | null;
}

/** All the data needed to plan a class operation without further I/O. */
export interface ClassFacts {
  spec: ClassSpec;
  source: SourceFacts;
  /** Set if the class's original was built from a cloud image. */
  build?: { cloudConfig?: unknown };
  nodes: readonly NodeFacts[];
  cluster: ClusterFacts;
  policy: SpacePolicy & Pick<ReplicationPolicy, 'nodes'> & { copyFrom?: 'any' | 'originals' };
  /** VMIDs in use in the cluster or reserved for active steps and students. */
  taken: ReadonlySet<number>;
  /** VMIDs that the datacenter's rule is known to forbid because they were used before. */
  formerVmids?: ReadonlySet<number>;
  /** The ranges to avoid if the class reserves another. */
  otherRanges?: Pick<RangeRequest, 'ranges' | 'trusted'>;
  /** The names and aliases by which provisioning tools select templates. No class guest may get one. */
  templateNames?: ReadonlySet<string>;
  /** The VMIDs reserved for students who currently have no guest, keyed by student number. */
  reservedVmids?: ReadonlyMap<number, number>;
  /** The teacher's guest, if it exists. */
  teacher?: MachineFacts;
  bases: readonly BaseFacts[];
  history?: ImageHistory;
  /** How to copy the images that only the class's own bases still have, by `getImageKey`. */
  earlierSources?: ReadonlyMap<string, SourceFacts>;
  /** The nodes that have the chosen image, if it cannot be copied to others. */
  imageNodes?: readonly string[];
  students: readonly StudentFacts[];
  roster?: readonly RosterStudent[];
  pendingRemovals: readonly ClassGuest[];
}
