import type { ClassImage } from '../../../domain/class-image.ts';
import type { VmidRange } from '../../../domain/vmid.ts';
import type { DeletionBlockerCode, BootIso, InheritedContent } from '../../../guests/index.ts';
import type { GuestKind } from '../../../proxmox/guests/address.ts';

export type GuestRole = 'TEACHER' | 'BASE' | 'STUDENT';

/**
 * How a clone reaches its target node:
 * - SAME_NODE: the source is already on that node.
 * - TARGET: the clone request names the target node. Requires shared storage.
 * - MIGRATE: the clone is migrated afterwards, together with its disks.
 */
export type NodeTransfer = 'SAME_NODE' | 'TARGET' | 'MIGRATE';

export interface SourceTemplate {
  vmid: number;
  node: string;
  /** A fingerprint of the template's content that changes when the template is rebuilt, if known. */
  generation?: string;
}

/**
 * An alternative template to clone. An entry without a VMID refers to the base template planned for its node.
 */
export interface AlternativeSource {
  vmid?: number;
  node: string;
  transfer: NodeTransfer;
  viaLink?: boolean;
}

/** A base template that students are cloned from. It has no VMID if the same plan creates it. */
export type PlannedBase = Pick<PlannedGuest, 'name' | 'vmid'>;

/** A guest to create for a class. */
export interface PlannedGuest {
  /** Identifier within the plan: `teacher`, `base-<node>` or `student-<number>`. */
  key: string;
  role: GuestRole;
  /** Student number, starting at 1. */
  number?: number;
  name: string;
  node: string;
  /** The VMID of a student guest, or of the teacher's after a reset. Other guests receive a VMID when they are created. */
  vmid?: number;
  /** Identifiers of the planned removals that must finish first. Set only by a reset. */
  after?: string[];
  /** Whether the guest is independent of its source, rather than a linked clone. */
  full: boolean;
  /** Whether a linked clone on LVM-thin takes the place of the full clone. It needs no space on the source's node. */
  viaLink?: boolean;
  transfer: NodeTransfer;
  /** The template to record as the guest's source, if that template already exists. */
  source?: SourceTemplate;
  /** The `key` of the base template to clone, if the same plan creates that template. */
  baseKey?: string;
  /** A replica to clone in place of `source`. */
  copy?: SourceTemplate;
  /** Whether `copy` is the teacher VM, which is shut down for the copy. */
  capture?: boolean;
  alternatives?: AlternativeSource[];
  /** Bytes to be copied; 0 for linked clones. */
  bytes: number;
}

export interface PlannedGuestRemoval {
  /** Identifier within the plan: `remove-<vmid>`. */
  key: string;
  role: GuestRole;
  number?: number;
  vmid: number;
  node: string;
  name: string;
  /** Whether the guest was only partially created. */
  halfMade: boolean;
  /** Identifies a student guest even if its notes were edited. */
  fingerprint?: string;
  /** Identifiers of the planned creations and removals that must finish before this guest is removed. */
  after: string[];
}

export type RetainReason =
  | 'NOT_MANAGED'
  | 'NO_LONGER_MANAGED'
  | 'STILL_IN_USE'
  | 'ALREADY_GONE'
  | 'NODE_OFFLINE'
  | DeletionBlockerCode;

/** A guest that the plan does not remove, with the reason. */
export interface RetainedGuest {
  role: GuestRole;
  vmid: number;
  node: string;
  name: string;
  reason: RetainReason;
  message: string;
}

/** A partially created guest that an earlier run failed to delete. */
export interface IncompleteGuest {
  stepId: number;
  vmid: number;
  node: string;
  name: string;
  /** Explains why the guest was left behind and what an administrator may need to do. */
  message: string;
}

/** A storage that receives clones. Shared storage has one concurrency limit for the whole cluster. */
export interface PlannedStorage {
  name: string;
  shared: boolean;
}

/** The changes that a class operation makes. Also the result of a dry run. */
export interface ClassPlan extends GuestPlan {
  /** Partially created guests that earlier runs left behind and that this run will remove. */
  rollBack: IncompleteGuest[];
}

/** The guests that a class operation will create, remove or keep. */
export interface GuestPlan {
  guestKind: GuestKind;
  /** CD drives whose ISO image must be ejected in each clone because the image is on local storage. */
  detach: string[];
  /** The ejected images that guests get back, by node. */
  insert?: Record<string, BootIso[] | undefined>;
  /** The original's configuration, which any other source must match. */
  content?: InheritedContent;
  /** Storages used by the class's guests. */
  storages: PlannedStorage[];
  /** The image of all planned students and bases, and its name for people. */
  image?: { content: ClassImage; name: string };
  /** The bases of the planned students. A base with a standing order also stands for its copies. */
  bases?: PlannedBase[];
  /** The guests to create, ordered so that each guest follows its prerequisites. */
  create: PlannedGuest[];
  /** The guests to remove, ordered so that linked clones come before their base templates. */
  remove: PlannedGuestRemoval[];
  /**
   * Removals that are attempted although they are currently blocked; `keep` gives the reasons. If a removal
   * is still blocked when its step runs, the step fails and the guest is marked as pending removal.
   */
  attempt: PlannedGuestRemoval[];
  keep: RetainedGuest[];
  /** The VMID range that the class reserves in place of its present one. */
  newRange?: VmidRange;
  /** The VMIDs that the created guests are expected to take, except those that a reset keeps. */
  newVmids?: number[];
  warnings: string[];
  /** Says that students may be unable to log in. It is not in `warnings`, so that a client can show it only once. */
  loginWarning?: string;
}
