import { findMarkers, parseMarker } from '../../inventory/lineage/marker.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listClusterResources, type StorageResource } from '../../proxmox/endpoints/cluster-resources.ts';
import type { GuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import { findGuestConfig, type PresentGuest } from '../inspection.ts';

/**
 * Returns the VMIDs of guests that may be linked clones of a managed template. Reads the configuration of
 * every guest.
 *
 * @throws {ProxmoxError} If any guest cannot be read, because that guest might be a linked clone.
 */
export async function findLinkedClones(
  { client, signal }: { client: ProxmoxClient; signal?: AbortSignal },
  template: GuestAddress,
): Promise<number[]> {
  const { guests } = await listClusterResources(client, { type: 'vm', signal });
  const others = guests.filter(({ vmid }) => vmid !== template.vmid);
  const found = await Promise.all(
    others.map(async ({ kind, node, vmid }) => {
      const config = await findGuestConfig(client, { kind, node, vmid }, signal);
      return config !== undefined && dependsOnTemplate(config, template.vmid) ? vmid : undefined;
    }),
  );
  return found.filter((vmid) => vmid !== undefined).sort((a, b) => a - b);
}

/**
 * Returns whether a guest references the template's base volume or inherited its marker. The marker is the
 * only evidence on LVM-thin and btrfs, whose volume IDs do not include the base.
 */
export function dependsOnTemplate(
  config: Pick<GuestConfig, 'disks' | 'description' | 'template'>,
  vmid: number,
): boolean {
  if (referencesBase(config, vmid)) return true;
  return !config.template && findMarkers(config.description).some((marker) => marker.vmid === vmid);
}

/** Returns whether any disk is backed by a base volume of template `vmid`. */
export function referencesBase({ disks }: Pick<GuestConfig, 'disks'>, vmid: number): boolean {
  const parent = new RegExp(`(?:^|[:/])base(?:vol)?-${vmid}-[^/]*/`);
  return disks.some(({ volume }) => volume !== undefined && parent.test(volume));
}

/** Storage types on which a linked clone's volume ID includes its base volume. */
const baseTrackingStorageTypes: ReadonlySet<string> = new Set([
  'dir',
  'nfs',
  'cifs',
  'cephfs',
  'zfspool',
  'zfs',
  'rbd',
  'lvm',
]);

/**
 * Returns the VMIDs of an original's linked clones and managed copies. LVM-thin and btrfs do not reveal a
 * clone's base volume, so on those storages a guest counts as a clone if it shares both a storage and its
 * creation time with the original.
 *
 * @returns Undefined if the creation time is needed but the original has none.
 * @throws {ProxmoxError} If any guest cannot be read, because that guest might be a linked clone.
 */
export async function findClonesOfOriginal(
  { client, signal }: { client: ProxmoxClient; signal?: AbortSignal },
  { address, config }: PresentGuest,
): Promise<number[] | undefined> {
  const { guests, storages } = await listClusterResources(client, { signal });
  const opaqueStorages = listStorages(config).filter((name) => !tracksBaseVolumes(name, storages));
  if (opaqueStorages.length > 0 && config.createdAt === undefined) return undefined;
  const others = guests.filter(({ vmid }) => vmid !== address.vmid);
  const found = await Promise.all(
    others.map(async ({ kind, node, vmid }) => {
      const other = await findGuestConfig(client, { kind, node, vmid }, signal);
      return other && isClonedFrom({ vmid, config: other }, { vmid: address.vmid, config, opaqueStorages })
        ? [vmid]
        : [];
    }),
  );
  return found.flat().sort((a, b) => a - b);
}

interface GuestFacts {
  readonly vmid: number;
  readonly config: Pick<GuestConfig, 'disks' | 'description' | 'template' | 'createdAt'>;
}

/**
 * Returns whether a guest may be a clone of the original. `opaqueStorages` lists the storages on which a
 * linked clone's volume ID does not include its base volume.
 */
export function isClonedFrom(
  guest: GuestFacts,
  original: GuestFacts & { readonly opaqueStorages: readonly string[] },
): boolean {
  if (referencesBase(guest.config, original.vmid)) return true;
  if (parseMarker(guest.config.description, guest.vmid)?.source === original.vmid) return true;
  const isSameAge = guest.config.createdAt === original.config.createdAt;
  return (
    !guest.config.template &&
    isSameAge &&
    listStorages(guest.config).some((name) => original.opaqueStorages.includes(name))
  );
}

function listStorages({ disks }: Pick<GuestConfig, 'disks'>): string[] {
  return [...new Set(disks.flatMap(({ storage, cdrom }) => (cdrom ? [] : (storage ?? []))))];
}

/**
 * Returns whether volume IDs on this storage include the base volume. Returns false if the storage is hidden
 * from the account or has an unknown type.
 */
function tracksBaseVolumes(name: string, storages: readonly StorageResource[]): boolean {
  const types = storages.flatMap(({ storage, type }) => (storage === name ? [type ?? ''] : []));
  return types.length > 0 && types.every((type) => baseTrackingStorageTypes.has(type));
}
