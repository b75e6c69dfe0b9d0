import type { Reason } from '../../domain/reason.ts';

/** Machine-readable reasons for not creating a replica. */
export type ReasonCode =
  // Cluster
  | 'CLUSTER_UNREACHABLE'
  | 'NO_GUESTS_VISIBLE'
  | 'NO_QUORUM'
  | 'PAUSED'
  // Node
  | 'NODE_OFFLINE'
  | 'NODE_UNKNOWN'
  | 'NODE_NOT_LISTED'
  | 'NODE_IN_MAINTENANCE'
  // Host resources
  | 'BRIDGE_MISSING'
  | 'SNIPPET_MISSING'
  | 'MAPPING_MISSING'
  | 'MACHINE_UNSUPPORTED'
  | 'CPU_UNSUPPORTED'
  | 'TOO_FEW_CPUS'
  | 'KVM_UNAVAILABLE'
  // Source
  | 'SOURCE_UNAVAILABLE'
  | 'SOURCE_LOCKED'
  | 'SOURCE_UNTRUSTED'
  | 'SOURCE_NOT_VERIFIED'
  | 'SOURCE_USES_HOST_DEVICES'
  | 'SOURCE_ISO_LOST'
  | 'PRIVILEGE_MISSING'
  | 'POOL_UNSAFE'
  // Existing copy
  | 'COPY_MODIFIED'
  | 'REPEATED_DISK_LOSS'
  // Earlier attempts
  | 'PREVIOUSLY_REJECTED'
  // Storage
  | 'NO_STORAGE'
  | 'STORAGE_UNAVAILABLE'
  | 'STORAGE_CANNOT_HOLD_BASES'
  | 'FORMAT_NOT_CONVERTIBLE'
  | 'NO_SPACE'
  | 'NO_SPACE_ON_SOURCE'
  // Policy
  | 'EXCLUDED_TEMPLATE'
  | 'EXCLUDED_NODE'
  | 'NOT_SELECTED'
  | 'ON_DEMAND'
  | 'NOT_REQUESTED'
  | 'SHARED_STORAGE'
  | 'NOT_REQUIRED_BY_CLASS'
  | 'SAME_NAME'
  | 'VERSION_RETIRED'
  | 'VERSION_REVOKED'
  | 'OUTDATED_KEPT';

/**
 * Machine-readable codes for problems that do not prevent a copy. They include every `ReasonCode`, because a problem
 * such as a missing bridge blocks the start of a guest, but is only a warning for a copy.
 */
export type WarningCode =
  | ReasonCode
  | 'NO_DISK'
  | 'DISK_MISSING'
  | 'SETTINGS_DRIFTED'
  | 'HOST_DEVICE'
  | 'POOL_NOT_ASSIGNED'
  | 'GRANT_NOT_INHERITED'
  | 'REPLICA_EXPOSED'
  | 'ISO_EJECTED'
  | 'HOOK_SCRIPT_REMOVED'
  | 'OVERCOMMITTED';

/**
 * Returns whether the node's CPU keeps a guest from starting. Unlike a missing bridge or file, this cannot be fixed by
 * configuring the node.
 */
export function isCpuProblem({ code }: Reason): boolean {
  return code === 'CPU_UNSUPPORTED' || code === 'TOO_FEW_CPUS';
}

export function blockedBy(code: ReasonCode, message: string): { reason: Reason<ReasonCode> } {
  return { reason: { code, message } };
}
