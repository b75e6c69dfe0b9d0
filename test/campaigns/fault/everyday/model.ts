/** What a cluster's state means for a copy. It is pure, and shares no rule with the server. */
import type { WorldCluster, WorldGuest } from '../../../../src/simulator/world/schema.ts';
import { olderVersion, type Original } from './world.ts';

const ownOption =
  /^(?:name|hostname|description|tags|protection|onboot|template|lock|meta|vmgenid|smbios1|unused\d+)$/;
const drive = /^(?:scsi\d+|rootfs|mp\d+)$/;

export function findGuest({ guests }: WorldCluster, vmid: number): WorldGuest {
  const guest = guests.find((other) => other.vmid === vmid);
  if (!guest) throw new Error(`Guest ${vmid} is gone`);
  return guest;
}

export function isTemplate({ template, config }: WorldGuest): boolean {
  return template || config['template'] === '1';
}

/** Lists the replicas of an original. Nobody else makes templates, and each original has its own guest type. */
export function listReplicas({ guests }: WorldCluster, { vmid, type }: Original): WorldGuest[] {
  return guests.filter((guest) => guest.type === type && guest.vmid !== vmid && isTemplate(guest));
}

/** Describes the options that match `isWanted`, without the volumes and addresses that each guest has for itself. */
function describeOptions({ config }: WorldGuest, isWanted: (key: string) => boolean): string {
  const lines = Object.entries(config)
    .filter(([key]) => isWanted(key) && !ownOption.test(key))
    .map(([key, value]) => {
      const parts = value.replace(/(?:\w\w:){5}\w\w/, '').split(',');
      const kept = drive.test(key) ? parts.slice(1).filter((part) => !/^(?:size|format)=/.test(part)) : parts;
      return `${key}: ${kept.sort().join()}`;
    });
  return lines.sort().join('\n');
}

/** Returns whether only a new copy gets what the original has: its drives' options and the effect of its firewall. */
function needsNewCopy(copy: WorldGuest, original: WorldGuest): boolean {
  const describe = (guest: WorldGuest) =>
    describeOptions(guest, (key) => drive.test(key)) + JSON.stringify(guest.firewall?.rules ?? []);
  return describe(copy) !== describe(original);
}

export function isCurrent(copy: WorldGuest, original: WorldGuest): boolean {
  const describe = (guest: WorldGuest) => describeOptions(guest, () => true);
  return describe(copy) === describe(original) && !needsNewCopy(copy, original);
}

export function findPool({ pools }: WorldCluster, vmid: number): string | undefined {
  return pools.find(({ guests }) => guests.includes(vmid))?.id;
}

/** Lists the users who can log in and clone a guest, apart from an entry on its VMID. Only closed accounts are denied anything. */
function listCloners(cluster: WorldCluster, { vmid }: WorldGuest): Set<string> {
  const paths = ['/vms', `/pool/${findPool(cluster, vmid)}`];
  const holders = cluster.acl.flatMap(({ path, id }) => (paths.includes(path) ? id : []));
  const users = cluster.users.filter(({ enabled, expire }) => enabled && expire === 0);
  return new Set(
    users.flatMap(({ id, groups }) => ([id, ...groups].some((name) => holders.includes(name)) ? id : [])),
  );
}

export function isExposed(cluster: WorldCluster, copy: WorldGuest, original: WorldGuest): boolean {
  return !listCloners(cluster, copy).isSubsetOf(listCloners(cluster, original));
}

export function lacksAccess(cluster: WorldCluster, copy: WorldGuest, original: WorldGuest): boolean {
  return !listCloners(cluster, original).isSubsetOf(listCloners(cluster, copy));
}

/** Returns whether a replica is to be replaced. One with an entry on its VMID would lose that entry. */
export function hasCause(cluster: WorldCluster, copy: WorldGuest, original: WorldGuest): boolean {
  const hasEntry = cluster.acl.some(({ path }) => path === `/vms/${copy.vmid}`);
  return (
    needsNewCopy(copy, original) ||
    isExposed(cluster, copy, original) ||
    (lacksAccess(cluster, copy, original) && !hasEntry)
  );
}

export function isOlderNode({ nodes, version }: WorldCluster, name: string): boolean {
  return (nodes.find((node) => node.name === name)?.version ?? version) === olderVersion;
}

/** Returns whether Proxmox refuses to send a copy of the original to a node. */
export function isTooOld(cluster: WorldCluster, node: string, original: WorldGuest): boolean {
  return isOlderNode(cluster, node) && !isOlderNode(cluster, original.node);
}
