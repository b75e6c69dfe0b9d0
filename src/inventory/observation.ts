import { HubError, describeError } from '../lib/hub-error.ts';
import type { GuestKind } from '../proxmox/guests/address.ts';
import type { Disk } from '../proxmox/guests/disks.ts';
import type { HostRequirements } from '../proxmox/guests/host-requirements.ts';
import type { Marker } from './lineage/marker.ts';

/** The reason why a resource could not be scanned: a stable code and a human-readable message. */
export interface ScanFailure {
  code: string;
  message: string;
}

export type ObservedNodeState = 'ONLINE' | 'OFFLINE' | 'UNKNOWN';

export interface ObservedNode {
  name: string;
  /** The node's state. UNKNOWN means that it is a cluster member but reports no statistics. */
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
  /** True if the scan cannot have missed any template on the node. */
  listed: boolean;
  /** The reason why `listed` is false. */
  failure?: ScanFailure;
}

/** A storage's status on one node. */
export interface ObservedStorage {
  node: string;
  name: string;
  /** Proxmox storage type, such as `dir` or `lvmthin`; `unknown` if not reported. */
  type: string;
  shared: boolean;
  content: string[];
  /** True if the node can reach the storage and reports current statistics for it. */
  active: boolean;
  /** Capacity in bytes. */
  total?: number;
  /** Free space in bytes. This is an estimate on thin-provisioned storage. */
  available?: number;
}

/** A VM or container. Undefined fields are unknown. */
export interface ObservedGuest {
  vmid: number;
  kind: GuestKind;
  node: string;
  name?: string;
  /** Undefined if Proxmox has no statistics for the guest yet and its configuration was not read. */
  template?: boolean;
  running: boolean;
  lock?: string;
  tags: string[];
  pool?: string;
  /** Creation time in epoch milliseconds, if the configuration was read and records it. */
  builtAt?: number;
}

/** Data derived from a template's configuration. */
export interface TemplateDetails {
  /** SHA-1 of the configuration file. */
  digest: string;
  /** See `fingerprintGeneration`. */
  generation: string;
  /** The full description, including markers. */
  description: string;
  /** The guest's own lineage marker. Inherited markers are ignored. */
  marker?: Marker;
  /** All drives: disks, EFI, TPM, cloud-init, CD and unused ones. */
  disks: Disk[];
  /** Total size of the disks that a full clone copies. */
  diskBytes: number;
  /**
   * True if the volume names show that every disk to copy is a base volume. Linked clones require base
   * volumes.
   */
  linkedClones: boolean;
  protection: boolean;
  onboot: boolean;
  needs: HostRequirements;
  cores?: number;
  memoryBytes?: number;
  osType?: string;
  /** Creation time, in epoch milliseconds. */
  builtAt?: number;
  lock?: string;
  /** When the configuration was read, in epoch milliseconds. */
  readAt: number;
}

export interface ObservedTemplate {
  vmid: number;
  kind: GuestKind;
  node: string;
  name: string;
  tags: string[];
  pool?: string;
  lock?: string;
  /** True if this scan verified the template: its node is online and its configuration is current. */
  seen: boolean;
  /** Undefined if the configuration could not be read; see `failure`. */
  details?: TemplateDetails;
  failure?: ScanFailure;
}

/** The result of one cluster scan, including its failures. Lists are sorted by name or VMID. */
export interface ClusterObservation {
  clusterId: string;
  /** Start of the scan, in epoch milliseconds. */
  at: number;
  /** Whether the cluster responded. If it did not, only `failure` is meaningful. */
  reachable: boolean;
  failure?: ScanFailure;
  /**
   * Set if no guests are visible and missing privileges may be the cause. No work is started in that case.
   */
  guestsHidden?: ScanFailure;
  /** Undefined if the cluster status could not be read. */
  quorate?: boolean;
  /** Proxmox VE version of the responding node. */
  version?: string;
  /** Expiry of the server certificate, in epoch milliseconds. */
  certificateEnd?: number;
  /** The cluster name in Proxmox; undefined on a standalone node. */
  pveName?: string;
  nodes: ObservedNode[];
  storages: ObservedStorage[];
  guests: ObservedGuest[];
  templates: ObservedTemplate[];
  /**
   * VMIDs of tracked templates, and of sources named in lineage markers, that are confirmed to be free or to
   * belong to a regular guest. A template is not considered gone just because Proxmox does not list it.
   */
  gone: number[];
  /** True if all nodes and tracked templates are accounted for. */
  complete: boolean;
}

/** Converts an error to a scan failure. Throws the abort reason if the signal has aborted. */
export function toScanFailure(error: unknown, signal?: AbortSignal): ScanFailure {
  signal?.throwIfAborted();
  return { code: error instanceof HubError ? error.code : 'UNEXPECTED', message: describeError(error) };
}

/** Returns the names of the nodes that were online when the cluster was observed. */
export function listOnlineNodes({ nodes }: Pick<ClusterObservation, 'nodes'>): string[] {
  return nodes.filter(({ state }) => state === 'ONLINE').map(({ name }) => name);
}
