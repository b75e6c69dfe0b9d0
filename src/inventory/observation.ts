import type { Template, TemplateHistory } from '../../prisma/types.ts';
import { parseProblemCode } from '../domain/problem-codes.ts';
import type { Reason } from '../domain/reason.ts';
import type { TrustRule } from '../domain/trust.ts';
import { HubError, describeError } from '../lib/hub-error.ts';
import type { Permissions } from '../proxmox/endpoints/access.ts';
import { isProxmoxError } from '../proxmox/errors.ts';
import type { GuestAccess } from '../proxmox/guest-access.ts';
import type { GuestKind } from '../proxmox/guests/address.ts';
import type { Disk } from '../proxmox/guests/disks.ts';
import type { HostRequirements } from '../proxmox/guests/host-requirements.ts';
import type { Inheritance } from './inheritance/values.ts';
import type { Marker } from './lineage/marker.ts';
import type { PoolClaim } from './rebuilds/pool-claim.ts';
import type { RebuildGuests } from './rebuilds/unconverted.ts';
import type { Settings } from './settings.ts';
import type { Verdict } from './trust/verdict.ts';

export type ObservedNodeState = 'ONLINE' | 'OFFLINE' | 'UNKNOWN';

export interface ObservedNode {
  name: string;
  /** The node's state. UNKNOWN means that the node is a cluster member but reports no statistics. */
  state: ObservedNodeState;
  /** Proxmox VE version, cached for up to an hour. */
  version?: string;
  /** Number of CPU cores. */
  cpus?: number;
  /** Total memory in bytes. */
  memoryTotal?: number;
  /** Used memory in bytes. */
  memoryUsed?: number;
  /** Number of guests visible to the account. */
  guests: number;
  /** Whether the scan is certain to have found every template on the node. */
  listed: boolean;
  /** The reason the node's templates could not all be listed. */
  failure?: Reason;
}

/** A storage's status on one node. */
export interface ObservedStorage {
  node: string;
  name: string;
  /** Proxmox storage type, such as `dir` or `lvmthin`; `unknown` if not reported. */
  type: string;
  shared: boolean;
  content: string[];
  /**
   * Whether Proxmox allows linked clones. Set only for a storage of an unknown type that holds a template (see
   * `checkStoragePlugins`).
   */
  canLink?: boolean;
  /** Whether the node can reach the storage and reports current statistics for it. */
  active: boolean;
  /** Capacity in bytes. */
  total?: number;
  /** Free space in bytes. This is an estimate on thin-provisioned storage. */
  available?: number;
  /** Whether a ZFS storage is thin-provisioned. Set by `readSizes`. */
  sparse?: boolean;
  /** Bytes of data by volume ID, after compression on ZFS. Set by `readSizes`. */
  written?: ReadonlyMap<string, number>;
  /** The number of the node's guests that have a disk on the storage. Set by `countGuests`. */
  guests?: number;
  /** The storage's ISO images, with their sizes in bytes. Set by `addIsos` if a copy may lack one. */
  isos?: { volume: string; size?: number }[];
}

/** A VM or container found by a scan. A field is undefined if its value is unknown. */
export interface ObservedGuest {
  vmid: number;
  kind: GuestKind;
  node: string;
  name?: string;
  /** Whether the guest is a template; undefined if the scan could not determine this. */
  template?: boolean;
  running: boolean;
  lock?: string;
  tags: string[];
  pool?: string;
  /** Creation time from the guest's configuration, in epoch milliseconds. */
  builtAt?: number;
  /** Why the scan could not read the guest's configuration, if it tried. */
  failure?: Reason;
}

/** The creation, conversion or restore from which a template has its content. */
export interface OriginTask {
  readonly upid: string;
  /** In epoch seconds. */
  readonly startTime: number;
  readonly action: 'build' | 'restore';
  /** Whether it ran on the guest's node, and the guest has not left that node since. No other node then has a later one. */
  readonly isConclusive: boolean;
}

/** The latest tasks of a guest that matter to its content stamp. Each is undefined if the history has none. */
export interface TaskTrail {
  readonly origin?: OriginTask;
  /** The UPID of its last resize after `origin`. */
  readonly resize?: string;
  /** The UPID of its last migration or disk move after `origin`. */
  readonly relocation?: string;
}

/** Data derived from a template's configuration. */
export interface TemplateDetails {
  /** SHA-1 of the configuration file. */
  digest: string;
  /** A hash that changes when the template is rebuilt (see `fingerprintGeneration`). */
  generation: string;
  /** See `listEquivalentGenerations`. `proveObservation` sets `generation` to the one that is already recorded. */
  equivalentGenerations?: string[];
  /** A hash that stays the same when the template is restored from a backup (see `fingerprintMachine`). */
  machineId?: string;
  /** Creation time of the newest disk in epoch milliseconds, if its storage reports one. */
  diskCreatedAt?: number;
  /** The same for each disk, by configuration key. */
  diskTimes?: Record<string, number>;
  /** The random ID that Proxmox VE 9.2.33 and later give a guest when they first write its configuration. */
  uid?: string;
  /** The tasks of an original or a registered base. Null if the request failed, undefined if it was not sent. */
  taskTrail?: TaskTrail | null;
  /** The bytes that each of its VM disks on ZFS occupies, by volume ID. Null and undefined are as for `taskTrail`. */
  diskUsage?: Record<string, number> | null;
  /** Set by `proveObservation` if the disks differ from the recorded ones only by moves: the UPIDs of those tasks. */
  moves?: string[];
  /** The hash that binds a marker to this guest (see `fingerprintIdentity`). */
  identity?: string;
  /** The template's full description in Proxmox, including any lineage markers. */
  description: string;
  /** The name in Proxmox, if Template Hub has replaced the template's regular name. */
  assignedName?: string;
  /** The lineage marker written for this guest. `proveObservation` removes it unless it is proven. */
  marker?: Marker;
  /** All of the template's drives, including EFI, TPM, cloud-init, CD-ROM and unused drives. */
  disks: Disk[];
  /** The disks whose volumes do not exist, for display. Null if the check failed, undefined if it has not run. */
  missingDisks?: string[] | null;
  settings: Settings;
  /** See `readEarlierBootOrders`. */
  earlierBootOrders?: string[];
  /** What clones inherit besides the disks and `settings`. Only a scan adds the firewall and the password. */
  inheritance?: Inheritance;
  /** Total size of the disks that a full clone copies. */
  diskBytes: number;
  /** Whether the template supports linked clones, which requires all of its disks to be base volumes. */
  linkedClones: boolean;
  protection: boolean;
  onboot: boolean;
  /** Whether a container is privileged. Undefined for a VM. */
  privileged?: boolean;
  /** A container's feature flags, such as `nesting=1`. */
  features?: string[];
  /** The keys of a container's raw `lxc.*` lines. */
  rawLxcKeys?: string[];
  needs: HostRequirements;
  cores?: number;
  memoryBytes?: number;
  osType?: string;
  /** Creation time, in epoch milliseconds. */
  builtAt?: number;
  lock?: string;
  /** When the configuration was read, in epoch milliseconds. A periodic read that finds no change does not count. */
  readAt: number;
}

/** The result of verifying the lineage indicated by a template's notes and name. */
export interface LineageProof {
  /** The accepted source of the template's lineage. With `none`, the template is not treated as a copy. */
  evidence: 'marker' | 'row' | 'name' | 'none';
  /** Explains why the template is UNVERIFIED. */
  problem?: string;
  problemCode?: 'PUBLICATION_UNVERIFIED' | 'RESTORED' | 'RESTORE_LOGGED';
  /** A proven marker that must still be signed with the current key. */
  unsigned?: Marker;
  /** Whether `unsigned` refers to a new original, and must therefore be written even without a key. */
  isRedirected?: boolean;
}

export interface ObservedTemplate {
  vmid: number;
  kind: GuestKind;
  node: string;
  name: string;
  tags: string[];
  pool?: string;
  /** Set if only its node has listed the template, because that list has no pools. */
  isPoolUnknown?: boolean;
  lock?: string;
  /** Whether its lock will end, or has just ended, without anyone's help. Set by `checkLocks`. */
  isLockTemporary?: boolean;
  /** Whether this scan verified the template: its node is online, its configuration is current, and no move is pending. */
  isRead: boolean;
  /** Details from the template's configuration; undefined if the read failed (see `failure`). */
  details?: TemplateDetails;
  /** The result of verifying the template's lineage. Set by `proveObservation`. */
  proof?: LineageProof;
  /** Set by `proveObservation` if the template is an original that is new or has other disks. */
  history?: TemplateHistory;
  /** Set with the history CONVERTED: the start of that task, in epoch milliseconds. */
  convertedAt?: number;
  /** Set by `proveObservation` for the same templates: the end of the cluster's previous scan, if there was one. */
  previousScanAt?: number;
  /** Set by `proveObservation`: whether a backup may have replaced the recorded guest without changing its identity. */
  mayBeBackup?: boolean;
  /** Set by `proveObservation` if the template is an original, and its cluster has no trust rule. */
  verdict?: Verdict;
  /** Set by `proveObservation` if the template was read. Null for a copy, and if it may have been in a pool. */
  poolClaim?: PoolClaim | null;
  failure?: Reason;
}

/** The row of an original in the source cluster of a link. */
export interface LinkedOriginal extends Template {
  /** The original's generation, followed by its equivalent generations (see `listEquivalentGenerations`). */
  generations: string[];
  /** Whether the link's `templates` setting selects the original. */
  isSelected: boolean;
  /** What its copies have after the link's bridge mapping. */
  expected: { settings: Settings; disks: string[]; inheritance: Inheritance & { isRemote: true } };
}

/** An index for `findLinkedOriginal`. */
export type LinkedOriginals = ReadonlyMap<string, LinkedOriginal>;

/** Who may use which guest. */
export interface ObservedAccess {
  guests: GuestAccess | 'forbidden';
  /** Those of Template Hub's own account. */
  permissions: Permissions;
  /** Whether a guest that is listed in no pool may be in one that the account cannot see. */
  hidesPools: boolean;
  /** Set if a request has failed, so that this is an earlier scan's reading. */
  isStale?: true;
}

/** The result of one cluster scan, including its failures. Lists are sorted by name or VMID. */
export interface ClusterObservation {
  clusterId: string;
  /** Start of the scan, in epoch milliseconds. */
  at: number;
  /** Whether the cluster responded. If it did not, only `failure` is meaningful. */
  reachable: boolean;
  failure?: Reason;
  /**
   * Set if Proxmox returned no guests and missing account privileges may be the cause. No work starts on the
   * cluster while this failure is present.
   */
  guestsHidden?: Reason;
  /** The storages that templates use, and that the account may not see. Their state is unknown. */
  hiddenStorages?: readonly string[];
  /** Whether the cluster has quorum; undefined if the cluster status could not be read. */
  quorate?: boolean;
  /** Proxmox VE version of the responding node. */
  version?: string;
  /** When the TLS certificate of the Proxmox API expires, in epoch milliseconds. */
  certificateEnd?: number;
  /** The cluster name in Proxmox; undefined on a standalone node. */
  pveName?: string;
  /** The cluster's trust rule at the time of the scan; undefined if each original's `verdict` decides. */
  trust?: TrustRule;
  /** The originals that links may have copied to this cluster. Set by `proveObservation`. */
  originals?: LinkedOriginals;
  /** By the VMID of an original. Set by `proveObservation`, which omits the records that stay as they are. */
  rebuildGuests?: ReadonlyMap<number, RebuildGuests>;
  /** Set by `addAccess`. */
  access?: ObservedAccess;
  nodes: ObservedNode[];
  storages: ObservedStorage[];
  guests: ObservedGuest[];
  templates: ObservedTemplate[];
  /**
   * VMIDs of known templates that are confirmed to no longer exist: each VMID is now free or belongs to a
   * regular guest. Absence from the Proxmox resource list is not enough to confirm this.
   */
  gone: number[];
  /** Whether the scan listed the templates on every node and determined the state of all known templates. */
  complete: boolean;
}

/** Converts an error to a scan failure. Throws the abort reason if the signal has aborted. */
export function toScanFailure(error: unknown, signal?: AbortSignal): Reason {
  signal?.throwIfAborted();
  return {
    code: error instanceof HubError ? parseProblemCode(error.code) : 'UNEXPECTED',
    // A person compares the fingerprints host by host.
    message: isProxmoxError(error, 'TLS_UNTRUSTED') ? error.messageByHost : describeError(error),
  };
}

/** Returns the names of the nodes that were online when the cluster was observed. */
export function listOnlineNodes({ nodes }: Pick<ClusterObservation, 'nodes'>): string[] {
  return nodes.filter(({ state }) => state === 'ONLINE').map(({ name }) => name);
}
