import {
  listClonePrivileges,
  type ClusterFacts,
  type GuestRequirements,
} from '../../inventory/cluster-facts.ts';
import type { ObservedNode } from '../../inventory/observation.ts';
import { isOlderVersion } from '../../lib/compare.ts';
import type { RequiredFile } from '../../proxmox/guests/host-requirements.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import type { Reason, Warning } from './reasons.ts';
import type { StorageMap } from './storage.ts';

export interface HostBlockerInput {
  vmid: number;
  guest: GuestRequirements;
  /** The guest's current node. */
  node: string;
  target: string;
  /** Whether the copy must be migrated. A guest with local devices cannot be migrated. */
  migrates: boolean;
  facts: ClusterFacts;
}

/**
 * Checks whether the host resources that a guest uses would make Proxmox reject a clone or migration. Returns
 * the reason, or undefined if no problem is known.
 */
export function findHostBlocker(input: HostBlockerInput): Reason | undefined {
  return (
    findLocalDevice(input) ??
    findMissingPrivilege(input) ??
    findMissingMapping(input) ??
    findMissingIso(input)
  );
}

function findLocalDevice({ vmid, guest, node, migrates, facts }: HostBlockerInput): Reason | undefined {
  const device = guest.needs.devices.find(
    ({ rootOnly, local }) => (rootOnly && !facts.isRoot) || (local && migrates),
  );
  if (!device) return undefined;
  const { key, rootOnly } = device;
  const mappable = rootOnly ? ', or replace it with a mapped device' : '';
  const message = `Template ${vmid} cannot be copied because it uses a local device on node ${node} (${key}). Remove the device (qm set ${vmid} --delete ${key})${mappable}`;
  return { code: 'SOURCE_USES_HOST_DEVICES', message };
}

/** Finds a privilege that is required for cloning but has not been granted to the Proxmox account. */
function findMissingPrivilege({ vmid, guest, facts }: HostBlockerInput): Reason | undefined {
  if (facts.isRoot) return undefined;
  const missing = listClonePrivileges(guest).find(
    ({ path, privilege }) => facts.privileges.get(path)?.has(privilege) === false,
  );
  if (!missing) return undefined;
  const { key, description, path, privilege } = missing;
  const message = `Cannot clone template ${vmid}: ${key} is ${description}, and the Proxmox account does not have ${privilege} on ${path}. Grant the privilege (hub doctor shows the command) or remove ${key} from the template`;
  return { code: 'PRIVILEGE_MISSING', message };
}

function findMissingMapping({ vmid, guest, target, migrates, facts }: HostBlockerInput): Reason | undefined {
  if (!migrates) return undefined;
  const missing = guest.needs.devices.find(
    ({ mapping }) => mapping !== undefined && facts.mappings.get(mapping)?.has(target) === false,
  );
  if (!missing) return undefined;
  const message = `Node ${target} has no device for mapping ${missing.mapping}, which template ${vmid} uses as ${missing.key}. Add a device for this node under Datacenter > Resource Mappings`;
  return { code: 'SOURCE_USES_HOST_DEVICES', message };
}

function findMissingIso({ vmid, guest, facts }: HostBlockerInput): Reason | undefined {
  const lost = guest.disks.find(
    ({ cdrom, storage }) => cdrom && storage !== undefined && facts.missingStorages.has(storage),
  );
  if (!lost) return undefined;
  const message = `Cannot clone template ${vmid}: CD drive ${lost.drive} contains ${lost.volume}, but storage ${lost.storage} no longer exists. Eject the image (qm set ${vmid} --${lost.drive} none,media=cdrom)`;
  return { code: 'SOURCE_ISO_LOST', message };
}

/** Returns the reason a node cannot receive copies now, if any. */
export function findNodeBlocker(node: ObservedNode, { facts }: { facts?: ClusterFacts }): Reason | undefined {
  if (node.state === 'OFFLINE') return { code: 'NODE_OFFLINE', message: `Node ${node.name} is offline` };
  if (node.state === 'UNKNOWN') {
    return {
      code: 'NODE_UNKNOWN',
      message: node.failure?.message ?? `Node ${node.name} is not reporting its status`,
    };
  }
  if (facts?.maintenance.has(node.name)) {
    const message = `Node ${node.name} is in HA maintenance mode, so nothing is copied to it until maintenance ends`;
    return { code: 'NODE_IN_MAINTENANCE', message };
  }
  if (node.listed) return undefined;
  const detail = node.failure ? `: ${node.failure.message}` : '';
  return {
    code: 'NODE_NOT_LISTED',
    message: `Some templates on node ${node.name} could not be read${detail}`,
  };
}

/**
 * Returns a blocker if the account is not allowed to create guests. Creating a guest requires VM.Allocate on
 * `/vms` or on the policy's pool. Returns undefined if the privileges could not be read.
 */
export function findPrivilegeBlocker(
  facts: Pick<ClusterFacts, 'permissions' | 'isRoot'>,
  { pool, vmidRange }: NewGuestLocation,
): Reason | undefined {
  if (!lacksGuestPrivilege(facts, requiredTo.createGuests, { pool, vmidRange })) return undefined;
  const where = pool === undefined ? '/vms' : `/pool/${pool} and on /vms`;
  const otherwise =
    pool === undefined ? ', or change the policy to use a pool on which the account has this privilege' : '';
  const message = `The Proxmox account cannot create guests: ${requiredTo.createGuests} is missing on ${where}. Grant the privilege (hub doctor shows the command)${otherwise}`;
  return { code: 'PRIVILEGE_MISSING', message };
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

export interface StartBlockerInput {
  /** The guest to start, or the template it will be cloned from. */
  guest: GuestRequirements;
  node: string;
  facts: ClusterFacts;
  storages: Pick<StorageMap, 'find' | 'isSeen'>;
}

/**
 * Lists the bridges, files, devices and QEMU versions that are missing on a node but required to start the guest.
 * Callers treat these as warnings for templates and as blockers for guests that must run.
 */
export function findStartBlockers({ guest, node, facts, storages }: StartBlockerInput): Warning[] {
  const { networkDevices, files, devices } = guest.needs;
  const bridges = facts.bridges.get(node);
  return [
    ...networkDevices.flatMap(({ key, bridge }): Warning[] => {
      if (bridges === undefined || bridges.has(bridge)) return [];
      const message = `Node ${node} has no bridge or network ${bridge} (${key})`;
      return [{ code: 'BRIDGE_MISSING', message }];
    }),
    ...files.flatMap((file): Warning[] => {
      if (getFileAvailability(file, { node, facts, storages }) !== 'MISSING') return [];
      const message = `Node ${node} is missing the file ${file.volume} (${file.key})`;
      return [{ code: 'SNIPPET_MISSING', message }];
    }),
    ...devices.flatMap(({ key, mapping }): Warning[] => {
      if (mapping === undefined || facts.mappings.get(mapping)?.has(node) !== false) return [];
      const message = `Node ${node} has no device for mapping ${mapping} (${key})`;
      return [{ code: 'MAPPING_MISSING', message }];
    }),
    ...listMachineWarnings({ guest, node, facts }),
  ];
}

function listMachineWarnings({ guest, node, facts }: Omit<StartBlockerInput, 'storages'>): Warning[] {
  const { machine } = guest.needs;
  const supported = [...(facts.machines.get(node) ?? [])];
  if (!machine || supported.length === 0) return [];
  if (supported.some((version) => !isOlderVersion(version, machine.version))) return [];
  const message = `QEMU on node ${node} is too old for machine type ${machine.type} (machine)`;
  return [{ code: 'MACHINE_UNSUPPORTED', message }];
}

/** Determines whether a file on a storage is available to a node. */
export function getFileAvailability(
  { volume, storage }: Pick<RequiredFile, 'volume' | 'storage'>,
  { node, facts, storages }: Omit<StartBlockerInput, 'guest'>,
): 'PRESENT' | 'MISSING' | 'UNKNOWN' {
  if (facts.missingStorages.has(storage)) return 'MISSING';
  const nodeStorage = storages.find(node, storage);
  if (nodeStorage?.shared && nodeStorage.active) return 'PRESENT';
  if (nodeStorage === undefined && storages.isSeen(storage)) return 'MISSING';
  const files = facts.files.get(`${node}/${storage}`);
  if (files === undefined) return 'UNKNOWN';
  return files.has(volume) ? 'PRESENT' : 'MISSING';
}
