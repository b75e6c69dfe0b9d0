/** The rules that `checkNode` applies. Each one reports problems; `check.ts` decides what they mean for a purpose. */
import type { Reason } from '../../domain/reason.ts';
import { findOldNodeBlocker } from '../../inventory/cloneable.ts';
import {
  isEnforced,
  lacksBridge,
  listClonePrivileges,
  type ClusterFacts,
  type GuestRequirements,
} from '../../inventory/cluster-facts.ts';
import type { ObservedNode } from '../../inventory/observation.ts';
import { isOlderVersion } from '../../lib/compare.ts';
import { lacksKvm } from '../../proxmox/endpoints/nodes.ts';
import type { RequiredFile } from '../../proxmox/guests/host-requirements.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import type { DiskRequest, StorageMap } from './storage.ts';

/**
 * What a node is needed for: a clone within the cluster that stays stopped, a copy from another cluster, a
 * guest that must run, or an image build.
 */
export type Purpose = 'copy' | 'transfer' | 'start' | 'build';

type NodeStatus = Pick<ObservedNode, 'name' | 'state' | 'failure' | 'cpus'> &
  Partial<Pick<ObservedNode, 'listed'>>;

/** What is known about the cluster of the node to check. */
export interface TargetCluster {
  nodes: readonly NodeStatus[];
  storages: StorageMap;
  facts?: ClusterFacts;
}

export interface NodeRequest {
  node: string;
  purpose: Purpose;
  /** What the guest needs on the node. */
  guest?: GuestRequirements;
  /** The template that is cloned to create the guest. */
  source?: {
    vmid: number;
    node: string;
    /** Whether the clone must be migrated to the node. */
    migrates: boolean;
    /** Where the clone is created. */
    location?: NewGuestLocation;
    /** The facts of the template's cluster, if that is not the node's cluster. */
    facts?: ClusterFacts;
  };
  disks?: DiskRequest;
  /** Whether the guest can have only one VMID, so that Proxmox itself prevents a duplicate. */
  hasFixedVmid?: boolean;
}

interface RuleInput extends NodeRequest {
  /** Undefined if the cluster has no such node. */
  status: NodeStatus | undefined;
  storages: StorageMap;
  facts: ClusterFacts;
}

export type Rule = (input: RuleInput) => Reason[];

export const findUnreachableNode: Rule = ({ node, status }) => {
  if (!status) return [{ code: 'NODE_UNKNOWN', message: `Node ${node} does not exist in the cluster` }];
  if (status.state === 'ONLINE') return [];
  if (status.state === 'OFFLINE') return [{ code: 'NODE_OFFLINE', message: `Node ${node} is offline` }];
  const message = status.failure?.message ?? `Node ${node} is not reporting its status`;
  return [{ code: 'NODE_UNKNOWN', message }];
};

export const findMaintenance: Rule = ({ node, facts }) => {
  if (!facts.maintenance.has(node)) return [];
  return [{ code: 'NODE_IN_MAINTENANCE', message: `Node ${node} is in HA maintenance mode` }];
};

export const findOldNode: Rule = ({ node, source, facts }) => {
  const blocker =
    source && findVersionBlocker({ node: source.node, facts: source.facts ?? facts }, { node, facts });
  return blocker ? [blocker] : [];
};

/** A node, and what is known about its cluster. */
interface VersionedNode {
  node: string;
  facts: Pick<ClusterFacts, 'versions'> | undefined;
}

/** Applies `findOldNodeBlocker` to the versions that a plan has read. */
export function findVersionBlocker(source: VersionedNode, target: VersionedNode): Reason | undefined {
  const describe = ({ node, facts }: VersionedNode) => ({ name: node, version: facts?.versions.get(node) });
  return findOldNodeBlocker(describe(source), describe(target));
}

export const findUnlistedTemplates: Rule = ({ node, status, hasFixedVmid }) => {
  if (hasFixedVmid || status?.listed !== false) return [];
  const detail = status.failure ? `: ${status.failure.message}` : '';
  return [{ code: 'NODE_NOT_LISTED', message: `Some templates on node ${node} could not be read${detail}` }];
};

export const findLocalDevice: Rule = ({ guest, source, facts }) => {
  if (!guest || !source) return [];
  const { vmid, node, migrates, facts: { isRoot } = facts } = source;
  return guest.needs.devices
    .filter(({ rootOnly, local }) => (rootOnly && !isRoot) || (local && migrates))
    .map(({ key, rootOnly }) => {
      const mappable = rootOnly ? ', or replace it with a mapped device' : '';
      const message = `Template ${vmid} cannot be copied because it uses a local device on node ${node} (${key}). Remove the device (qm set ${vmid} --delete ${key})${mappable}`;
      return { code: 'SOURCE_USES_HOST_DEVICES', message };
    });
};

/** Finds the privileges that are required for cloning but have not been granted to the Proxmox account. */
export const findMissingPrivileges: Rule = ({ guest, source, facts: targetFacts }) => {
  if (!guest || !source) return [];
  const { vmid, node, location, facts = targetFacts } = source;
  if (facts.isRoot) return [];
  const cannotCreate = location && findPrivilegeBlocker(facts, location);
  if (cannotCreate) return [cannotCreate];
  return listClonePrivileges(guest)
    .filter((required) => isEnforced(required, facts.versions.get(node)))
    .filter(({ path, privilege }) => facts.privileges.get(path)?.has(privilege) === false)
    .map(({ key, description, path, privilege }) => ({
      code: 'PRIVILEGE_MISSING',
      cause: { type: 'privileges', missing: [{ privilege, path }] },
      message: `Cannot clone template ${vmid}: ${key} is ${description}, and the Proxmox account does not have ${privilege} on ${path}. Grant the privilege (template-hub doctor shows the command) or remove ${key} from the template`,
    }));
};

/**
 * Proxmox refuses to migrate a guest to a node that has no device for one of its mappings (`prepare` in qemu-server's
 * `QemuMigrate.pm`).
 */
export const findUnmappedMigration: Rule = (input) => {
  const { node, source } = input;
  if (!source?.migrates) return [];
  return listUnmappedDevices(input).map(({ key, mapping }) => ({
    code: 'SOURCE_USES_HOST_DEVICES',
    message: `Node ${node} has no device for mapping ${mapping}, which template ${source.vmid} uses as ${key}. Add a device for this node under Datacenter > Resource Mappings`,
  }));
};

export const findIsoOnMissingStorage: Rule = ({ guest, source, facts }) => {
  if (!guest || !source) return [];
  const { vmid, facts: { missingStorages } = facts } = source;
  return guest.disks
    .filter(({ cdrom, storage }) => cdrom && storage !== undefined && missingStorages.has(storage))
    .map(({ drive, volume, storage }) => ({
      code: 'SOURCE_ISO_LOST',
      message: `Cannot clone template ${vmid}: CD drive ${drive} contains ${volume}, but storage ${storage} no longer exists. Eject the image (qm set ${vmid} --${drive} none,media=cdrom)`,
    }));
};

/**
 * Returns a blocker if the account is not allowed to create guests. Creating a guest requires VM.Allocate on
 * `/vms` or on the policy's pool (`POST /nodes/{node}/qemu/{vmid}/clone`). Returns undefined if the privileges could
 * not be read.
 */
export function findPrivilegeBlocker(
  facts: Pick<ClusterFacts, 'permissions' | 'isRoot'>,
  { pool, vmidRange }: NewGuestLocation,
): Reason | undefined {
  if (!lacksGuestPrivilege(facts, requiredTo.createGuests, { pool, vmidRange })) return undefined;
  const where = pool === undefined ? '/vms' : `/pool/${pool} and on /vms`;
  const otherwise =
    pool === undefined ? ', or change the policy to use a pool on which the account has this privilege' : '';
  const message = `The Proxmox account cannot create guests: ${requiredTo.createGuests} is missing on ${where}. Grant the privilege (template-hub doctor shows the command)${otherwise}`;
  const missing = [
    { privilege: requiredTo.createGuests, path: pool === undefined ? '/vms' : `/pool/${pool}` },
  ];
  return { code: 'PRIVILEGE_MISSING', message, cause: { type: 'privileges', missing } };
}

interface NewGuestLocation {
  pool?: string;
  vmidRange?: { first: number; last: number };
}

/** Returns whether the account is known to lack a privilege on the guests that it creates. */
export function lacksGuestPrivilege(
  { permissions, isRoot }: Pick<ClusterFacts, 'permissions' | 'isRoot'>,
  privilege: string,
  { pool, vmidRange }: NewGuestLocation,
): boolean {
  if (isRoot || permissions === undefined) return false;
  const paths = ['/vms', ...(pool === undefined ? [] : [`/pool/${pool}`])];
  return !Object.entries(permissions).some(([path, granted]) => {
    // If the privilege is granted on individual VMIDs in the range, let Proxmox decide.
    const vmid = Number(/^\/vms\/(\d+)$/.exec(path)?.[1]);
    const isInRange = vmidRange !== undefined && vmid >= vmidRange.first && vmid <= vmidRange.last;
    return (isInRange || paths.includes(path)) && granted[privilege] !== undefined;
  });
}

export const findMissingBridges: Rule = ({ guest, node, purpose, facts }) => {
  // A build would fail whether the bridge is missing or may not be used.
  const isUnusable = (bridge: string) => purpose === 'build' && facts.hiddenBridges.has(bridge);
  return (guest?.needs.networkDevices ?? [])
    .filter(({ bridge }) => lacksBridge(facts, node, bridge) || isUnusable(bridge))
    .map(({ key, bridge }) => ({
      code: 'BRIDGE_MISSING',
      message: `Node ${node} lists no bridge or network ${bridge} (${key})`,
    }));
};

export const findMissingFiles: Rule = (input) =>
  (input.guest?.needs.files ?? [])
    .filter((file) => getFileAvailability(file, input) === 'MISSING')
    .map(({ key, volume }) => ({
      code: 'SNIPPET_MISSING',
      message: `Node ${input.node} is missing the file ${volume} (${key})`,
    }));

export const findMissingMappings: Rule = (input) =>
  listUnmappedDevices(input).map(({ key, mapping }) => ({
    code: 'MAPPING_MISSING',
    message: `Node ${input.node} has no device for mapping ${mapping} (${key})`,
  }));

function listUnmappedDevices({ guest, node, facts }: RuleInput) {
  return (guest?.needs.devices ?? []).filter(
    ({ mapping }) => mapping !== undefined && facts.mappings.get(mapping)?.has(node) === false,
  );
}

export const findOldQemu: Rule = ({ guest, node, facts }) => {
  const machine = guest?.needs.machine;
  const supported = [...(facts.machines.get(node) ?? [])];
  if (!machine || supported.length === 0) return [];
  if (supported.some((version) => !isOlderVersion(version, machine.version))) return [];
  const message = `QEMU on node ${node} is too old for machine type ${machine.type} (machine)`;
  return [{ code: 'MACHINE_UNSUPPORTED', message }];
};

export const findMissingCpuFlags: Rule = ({ guest, node, facts }) => {
  const cpu = guest?.needs.cpu;
  const available = facts.cpuFlags.get(node);
  // Every x86-64 CPU has SSE2. A list without that flag is not a usable list of x86-64 flags, so the check is skipped.
  if (!cpu || !available?.has('sse2')) return [];
  const missing = cpu.flags.filter((flag) => !available.has(flag));
  if (missing.length === 0) return [];
  const message = `The CPU of node ${node} lacks ${missing.join(', ')} for CPU type ${cpu.type} (cpu)`;
  return [{ code: 'CPU_UNSUPPORTED', message }];
};

/**
 * Reports a node without hardware virtualization. The rule applies only to a VM that requires CPU flags: only a VM that
 * uses KVM requires any, and the node's flags are not read for other VMs.
 */
export const findMissingKvm: Rule = ({ guest, node, facts }) => {
  if (!guest?.needs.cpu?.flags.length || !lacksKvm(facts.cpuFlags.get(node))) return [];
  return [{ code: 'KVM_UNAVAILABLE', message: `Node ${node} has no hardware virtualization (KVM)` }];
};

/** Proxmox refuses to start a VM that has more CPUs than its node has threads (`config_to_command` in qemu-server). */
export const findTooFewCpus: Rule = ({ guest, node, status }) => {
  const [needed, available] = [guest?.needs.cpus, status?.cpus];
  if (!needed || !available || needed <= available) return [];
  const message = `The VM has ${needed} CPUs (cores), but node ${node} has only ${available}`;
  return [{ code: 'TOO_FEW_CPUS', message }];
};

/** Determines whether a file on a storage is available to a node. */
export function getFileAvailability(
  { volume, storage }: Pick<RequiredFile, 'volume' | 'storage'>,
  { node, facts, storages }: Pick<RuleInput, 'node' | 'facts' | 'storages'>,
): 'PRESENT' | 'MISSING' | 'UNKNOWN' {
  if (facts.missingStorages.has(storage)) return 'MISSING';
  const nodeStorage = storages.find(node, storage);
  if (nodeStorage?.shared && nodeStorage.active) return 'PRESENT';
  if (nodeStorage === undefined && storages.isSeen(storage)) return 'MISSING';
  const files = facts.files.get(`${node}/${storage}`);
  if (files === undefined) return 'UNKNOWN';
  return files.has(volume) ? 'PRESENT' : 'MISSING';
}
