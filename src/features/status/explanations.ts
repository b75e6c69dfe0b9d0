/** Says in a few words why work failed or is blocked. Stored reasons may quote Proxmox, so summaries use their codes. */
import { parseProblemCode, type ProblemCode } from '../../domain/problem-codes.ts';
import type { Cause } from '../../domain/reason.ts';
import { createRemedy, localStep, type Remedy } from '../../domain/remedy.ts';
import { stagingStorage } from '../../guests/index.ts';
import { addSentence } from './problem.ts';

/** A clause that follows "because", and what must be done before another attempt can succeed. */
type Explanation = readonly [cause: string, fix?: string];

const noSpace: Explanation = ['a storage lacks space', 'free space on the storage, or extend it'];
const noPrivilege: Explanation = ['the Proxmox account lacks a privilege', 'grant the missing privilege'];
const inactiveStorage: Explanation = ['a storage is not available', 'activate the storage in Proxmox'];
const clusterDown: Explanation = ['a cluster does not answer', 'restore the connection'];

const explanations: Partial<Record<ProblemCode, Explanation>> = {
  // Clusters and nodes
  UNREACHABLE: clusterDown,
  CLUSTER_UNREACHABLE: clusterDown,
  TIMEOUT: ['Proxmox did not answer in time'],
  SERVER_ERROR: ['Proxmox reported an error'],
  SAME_CLUSTER: ['the clusters file has two entries for one cluster', 'remove one of the entries'],
  NO_QUORUM: ['the cluster has no quorum', 'bring its nodes back online'],
  NODE_OFFLINE: ['a node does not answer', 'bring the node back online'],
  NODE_UNREACHABLE: ['a node cannot be reached', 'check that the node is on, and that no firewall blocks it'],
  NODE_IN_MAINTENANCE: ['the node is in maintenance', 'end the maintenance'],
  NODE_TOO_OLD: ['Proxmox VE on the target is too old', 'upgrade Proxmox VE on the target node'],
  SSH_BROKEN: ['SSH between the nodes does not work', 'repair SSH between the nodes'],
  BRIDGE_MISSING: [
    'the target does not list a network bridge',
    'create and apply the bridge, or move it from interfaces.d to /etc/network/interfaces',
  ],
  // Access
  FORBIDDEN: noPrivilege,
  PRIVILEGE_MISSING: noPrivilege,
  NO_GUESTS_VISIBLE: ['the Proxmox account sees no guests', 'restore its permissions'],
  POOL_NOT_FOUND: ['a pool does not exist', 'create the pool in Proxmox'],
  // Storages
  NO_SPACE: noSpace,
  NO_SPACE_ON_SOURCE: noSpace,
  STORAGE_FULL: noSpace,
  OVERCOMMITTED: ['a thin pool would be overcommitted', "extend the pool, or raise the policy's limit"],
  STORAGE_INACTIVE: inactiveStorage,
  STORAGE_UNAVAILABLE: inactiveStorage,
  STORAGE_REMOVED: [
    'it has a volume on a storage that was removed',
    'add the storage again under the same ID, until the container has been removed',
  ],
  STORAGE_LOCK_TIMEOUT: ['another task kept a storage locked'],
  STORAGE_CANNOT_HOLD_BASES: ['the storage does not support linked clones'],
  INCOMPLETE_COPY: ['a disk was not copied or converted completely'],
  NO_STORAGE: ['no storage is suitable', 'add or choose a storage that can hold the disks'],
  FORMAT_NOT_CONVERTIBLE: ['Proxmox cannot move its disks between these types of storage'],
  // Guests and tasks
  NO_FREE_VMID: ['no VMID is free', 'widen the range of VMIDs'],
  POOL_UNSAFE: [
    'it could be open to more users than the original',
    'correct the permissions as the details say',
  ],
  VMID_FORBIDDEN: ['the datacenter forbids the VMID', 'check its option next-id'],
  VMID_RANGE_FORBIDDEN: ['next-id forbids the VMIDs in vmidRange', 'change or remove vmidRange'],
  LOCKED: ['a guest is locked'],
  SOURCE_LOCKED: ['the original is locked', 'wait for its task, or unlock it as the details say'],
  STALE_LOCK: ['an interrupted task left a guest locked', 'run the command in the details to unlock it'],
  SOURCE_UNAVAILABLE: ['the original cannot be read', 'bring its node and storage back online'],
  SOURCE_ISO_LOST: ["the storage of the original's ISO does not exist", 'eject the ISO'],
  SOURCE_USES_HOST_DEVICES: ['the original uses a device of its node', 'detach or map the device'],
  PROTECTED: ['the guest is protected', 'turn off its protection in Proxmox'],
  HA_MANAGED: ['the guest is managed by HA'],
  BEING_CLONED: ['it is still being cloned'],
  BEING_COPIED: ['it is being copied'],
  IN_GRACE_PERIOD: ['its grace period has not ended'],
  SUCCESSOR_NOT_READY: ['its successor is not ready'],
  COPY_MODIFIED: ['a copy was edited by hand', 'discard or adopt the edits'],
  ON_DEMAND: ['the policy copies only on request'],
  OUTDATED_KEPT: ['the policy keeps outdated replicas'],
  TASK_FAILED: ['a Proxmox task ended with an error'],
  MIGRATION_ABORTED: ['Proxmox aborted the migration'],
  INTERRUPTED: ['a Proxmox task was interrupted'],
  // Links
  OPTION_REJECTED: ['the target would reject one of its options', 'remove the option that the details name'],
  HOOK_SCRIPT: ['only root can set its hook script', 'remove the hook script, as the details say'],
  FIREWALL_NOT_CHECKED: [
    "the target's firewall cannot be read",
    'check that the target has the firewall objects that the details name',
  ],
  TRANSFER_SCHEDULED: ['it waits for a later run'],
  // Builds
  MIRROR_UNREACHABLE: ['the mirror does not answer'],
  IMAGE_NOT_FOUND: ['the mirror has no matching image', "correct the family's source"],
  IMAGE_REVOKED: ['the newest image was revoked', 'wait for a newer image'],
  SIGNATURE_INVALID: ["the image's signature is not valid"],
  KVM_UNAVAILABLE: ['the node has no hardware virtualization'],
  CUSTOMIZATION_FAILED: ['the image could not be customized'],
  BOOT_TEST_FAILED: ['the image did not pass its boot test'],
};

/** A reason without its message. `code` may come from the database. */
interface Coded {
  readonly code: string | null;
  readonly cause?: Cause;
  readonly proxmoxError?: string;
}

function findExplanation({ code, cause }: Coded): Explanation | undefined {
  if (cause?.type === 'raw-lxc-lines')
    return [
      'Proxmox would drop its raw lxc.* lines',
      `remove the lxc.* lines from /etc/pve/lxc/${cause.vmid}.conf on ${cause.node}, or exclude the template from the link`,
    ];
  if (cause?.type === 'firewall-object')
    return [
      `its firewall names the missing ${cause.object}`,
      `create what the details name under Datacenter > Firewall in cluster ${cause.clusterId}, or change the original's rules`,
    ];
  if (cause?.type !== 'endpoint') return explanations[parseProblemCode(code ?? '')];
  const clause = `${cause.node} cannot reach ${cause.address}`;
  const fix = `check the firewall and the link's "endpoints"`;
  return [`${clause} (${fix})`, `${fix}, because source node ${clause}`];
}

/** Completes a summary, such as `Run 7 failed`, with its cause. Adds at most 12 words. */
export function addCause(statement: string, reason: Coded): string {
  const { cause, proxmoxError } = reason;
  const [clause] = findExplanation(reason) ?? [];
  if (clause === undefined) return addSentence(statement, !proxmoxError && 'The details say why');
  const sentence = `${statement}, because ${clause}`;
  // The name comes from an error message, which may continue after it.
  const privilege = cause?.type === 'privileges' && cause.missing[0]?.privilege.match(/^[\w.]+/)?.[0];
  if (privilege) return `${sentence} (${privilege})`;
  if (cause?.type !== 'storage' && cause?.type !== 'inactive-storage') return sentence;
  return `${sentence} (${cause.storage}${cause.node ? ` on ${cause.node}` : ''})`;
}

/** The doctor cannot help with a restricted tag, because it never grants `Sys.Modify` on `/` for one. */
export const refusedTagFix: Remedy = {
  label:
    'Add or remove the refused tag yourself in Proxmox, or stop restricting it under Datacenter > Options (Registered Tags, User Tag Access)',
  steps: [],
};

const allowDisks =
  'Allow disk images (content type images, or rootdir for containers) on a directory storage';

/** Between ZFS and other types, Proxmox moves a disk only through a directory storage. The next run uses it unasked. */
const storageFixes: Partial<Record<Cause['type'], Remedy>> = {
  'needs-conversion': createRemedy(`${allowDisks} of the source node`),
  'needs-zfs': {
    ...createRemedy(`${allowDisks} of the target node, other than ${stagingStorage}`),
    caution:
      'The copy stays there, and a container there has no linked clones. If the policy or a link sets the storage, change it to this one',
  },
};

/** Returns what removes a cause. For a missing privilege, the doctor prints the commands. */
export function suggestFix(reason: Coded, clusterId: string): Remedy {
  const explanation = findExplanation(reason);
  if (explanation === noPrivilege) {
    const doctor = localStep('doctor', '--cluster', reason.cause?.clusterId ?? clusterId);
    return { label: 'Grant the privileges with the commands that the doctor prints', steps: [doctor] };
  }
  const fix = explanation?.[1] ?? 'remove the cause that the details name';
  return { label: fix.charAt(0).toUpperCase() + fix.slice(1), steps: [] };
}

/** Adds what must be done first, if that is known, to a remedy that tries the work again. A storage fix replaces it. */
export function requireFix(retry: Remedy, reason: Coded, clusterId: string): Remedy {
  const storageFix = reason.cause && storageFixes[reason.cause.type];
  if (storageFix) return storageFix;
  const [, fix] = findExplanation(reason) ?? [];
  if (fix === undefined) return retry;
  const { label, steps } = suggestFix(reason, clusterId);
  if (steps.length > 0) return { ...retry, label: `${label}, then retry`, steps: [...steps, ...retry.steps] };
  return { ...retry, caution: addSentence(`First ${fix}`, retry.caution) };
}
