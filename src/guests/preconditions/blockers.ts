import {
  listClonePrivileges,
  type ClusterFacts,
  type GuestRequirements,
} from '../../inventory/cluster-facts.ts';
import type { ObservedNode } from '../../inventory/observation.ts';
import type { RequiredFile } from '../../proxmox/guests/host-requirements.ts';
import type { Reason, Warning } from './reasons.ts';
import type { StorageMap } from './storage.ts';

export interface HostBlockerInput {
  vmid: number;
  guest: GuestRequirements;
  /** Where the guest is, and where its copy is to be. */
  node: string;
  target: string;
  /** The copy is migrated there, which local devices stop. */
  migrates: boolean;
  facts: ClusterFacts;
}

/** Why Proxmox would refuse to clone or move a guest because of what it has of its host; undefined when nothing is known. */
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
  const mappable = rootOnly ? ', or give the template a mapped device in its place' : '';
  const message = `${key} of template ${vmid} is a device of node ${node} itself, which no copy takes along; take it out (qm set ${vmid} --delete ${key})${mappable}`;
  return { code: 'SOURCE_USES_HOST_DEVICES', message };
}

/** Only what Proxmox answered counts: rights that could not be read may be there. */
function findMissingPrivilege({ vmid, guest, facts }: HostBlockerInput): Reason | undefined {
  if (facts.isRoot) return undefined;
  const missing = listClonePrivileges(guest).find(
    ({ path, privilege }) => facts.privileges.get(path)?.has(privilege) === false,
  );
  if (!missing) return undefined;
  const { key, description, path, privilege } = missing;
  const message = `${key} of template ${vmid} is ${description}, and the account lacks ${privilege} on ${path}, without which Proxmox refuses every clone; give it that right (hub doctor has the command), or take ${key} out of the template`;
  return { code: 'RIGHT_MISSING', message };
}

function findMissingMapping({ vmid, guest, target, migrates, facts }: HostBlockerInput): Reason | undefined {
  if (!migrates) return undefined;
  const missing = guest.needs.devices.find(
    ({ mapping }) => mapping !== undefined && facts.mappings.get(mapping)?.has(target) === false,
  );
  if (!missing) return undefined;
  const message = `Node ${target} has no device under the mapping ${missing.mapping}, which ${missing.key} of template ${vmid} wants; add one there (Datacenter, Resource Mappings)`;
  return { code: 'SOURCE_USES_HOST_DEVICES', message };
}

function findMissingIso({ vmid, guest, facts }: HostBlockerInput): Reason | undefined {
  const lost = guest.disks.find(
    ({ cdrom, storage }) => cdrom && storage !== undefined && facts.missingStorages.has(storage),
  );
  if (!lost) return undefined;
  const message = `CD drive ${lost.drive} of template ${vmid} holds ${lost.volume}, and there is no storage ${lost.storage} any more, so Proxmox refuses every clone; eject it (qm set ${vmid} --${lost.drive} none,media=cdrom)`;
  return { code: 'SOURCE_ISO_LOST', message };
}

/** Why a node cannot take anything now. */
export function findNodeBlocker(node: ObservedNode, { facts }: { facts?: ClusterFacts }): Reason | undefined {
  if (node.state === 'OFFLINE') return { code: 'NODE_OFFLINE', message: `Node ${node.name} is offline` };
  if (node.state === 'UNKNOWN') {
    return {
      code: 'NODE_UNKNOWN',
      message: node.failure?.message ?? `Node ${node.name} sends no statistics`,
    };
  }
  if (facts?.maintenance.has(node.name)) {
    const message = `Node ${node.name} is in maintenance (HA): it gets no copies until that ends`;
    return { code: 'NODE_IN_MAINTENANCE', message };
  }
  if (node.listed) return undefined;
  const why = node.failure ? `: ${node.failure.message}` : '';
  return { code: 'NODE_NOT_LISTED', message: `Not every template on node ${node.name} could be read${why}` };
}

const allocatePrivilege = 'VM.Allocate';

/**
 * Why the account may make no guest, wherever and of whatever: it needs the right to on all guests, or, where the policy
 * names a pool, in that. Undefined when its rights could not be read. Pure.
 */
export function findPrivilegeBlocker(
  { permissions, isRoot }: Pick<ClusterFacts, 'permissions' | 'isRoot'>,
  { pool, vmidRange }: { pool?: string; vmidRange?: { first: number; last: number } },
): Reason | undefined {
  if (isRoot || permissions === undefined) return undefined;
  const paths = ['/vms', ...(pool === undefined ? [] : [`/pool/${pool}`])];
  const isHeld = paths.some((path) => permissions[path]?.[allocatePrivilege] !== undefined);
  // Rights on single ids that replicas may have: Proxmox knows better than we do.
  const isPartly = vmidRange !== undefined && canAllocateInRange(permissions, vmidRange);
  if (isHeld || isPartly) return undefined;
  const where = paths.toReversed().join(' and on ');
  const otherwise = pool === undefined ? ', or name a pool in the policy in which it has that right' : '';
  const message = `The account may make no guests: ${allocatePrivilege} is missing on ${where}; give it that right (hub doctor has the command)${otherwise}`;
  return { code: 'RIGHT_MISSING', message };
}

function canAllocateInRange(
  permissions: NonNullable<ClusterFacts['permissions']>,
  { first, last }: { first: number; last: number },
): boolean {
  return Object.entries(permissions).some(([path, held]) => {
    const vmid = Number(/^\/vms\/(\d+)$/.exec(path)?.[1]);
    return vmid >= first && vmid <= last && held[allocatePrivilege] !== undefined;
  });
}

export interface StartBlockerInput {
  /** The guest, or what machines are cloned from. */
  guest: GuestRequirements;
  node: string;
  facts: ClusterFacts;
  storages: Pick<StorageMap, 'find' | 'isSeen'>;
}

/**
 * What machines like this one would miss when they start on a node: bridges, files, mapped devices. A warning where only
 * a template is put there, and a reason against the node where machines are to start. What is not known is not told.
 */
export function findStartBlockers({ guest, node, facts, storages }: StartBlockerInput): Warning[] {
  const { cards, files, devices } = guest.needs;
  const bridges = facts.bridges.get(node);
  return [
    ...cards.flatMap(({ key, bridge }): Warning[] => {
      if (bridges === undefined || bridges.has(bridge)) return [];
      return [
        { code: 'BRIDGE_MISSING', message: `Node ${node} has no bridge or network ${bridge} (${key})` },
      ];
    }),
    ...files.flatMap((file): Warning[] => {
      if (getFileAvailability(file, { node, facts, storages }) !== 'MISSING') return [];
      return [{ code: 'SNIPPET_MISSING', message: `Node ${node} has no ${file.volume} (${file.key})` }];
    }),
    ...devices.flatMap(({ key, mapping }): Warning[] => {
      if (mapping === undefined || facts.mappings.get(mapping)?.has(node) !== false) return [];
      return [
        {
          code: 'MAPPING_MISSING',
          message: `Node ${node} has no device under the mapping ${mapping} (${key})`,
        },
      ];
    }),
  ];
}

/** Whether a node can read a file of a storage. */
export function getFileAvailability(
  { volume, storage }: Pick<RequiredFile, 'volume' | 'storage'>,
  { node, facts, storages }: Omit<StartBlockerInput, 'guest'>,
): 'PRESENT' | 'MISSING' | 'UNKNOWN' {
  if (facts.missingStorages.has(storage)) return 'MISSING';
  const there = storages.find(node, storage);
  if (there?.shared && there.active) return 'PRESENT';
  if (there === undefined && storages.isSeen(storage)) return 'MISSING';
  const files = facts.files.get(`${node}/${storage}`);
  if (files === undefined) return 'UNKNOWN';
  return files.has(volume) ? 'PRESENT' : 'MISSING';
}
