import { findMarkers, parseMarker } from '../../inventory/lineage/marker.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listClusterResources, type StorageResource } from '../../proxmox/endpoints/cluster-resources.ts';
import type { GuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import { findGuestConfig, type PresentGuest } from '../inspection.ts';

/**
 * Guests that may be linked clones of a template: their volume ids name its base, or (on storages whose ids do not tell:
 * lvmthin, btrfs) their descriptions still carry the marker they inherited from it. Reads every guest's configuration;
 * a guest that cannot be read fails the search, because it might be one.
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

/** Whether a configuration names the template's base, or inherited its marker and lies where volume ids do not tell. */
export function dependsOnTemplate(
  config: Pick<GuestConfig, 'disks' | 'description' | 'template'>,
  vmid: number,
): boolean {
  if (referencesBase(config, vmid)) return true;
  return !config.template && findMarkers(config.description).some((marker) => marker.vmid === vmid);
}

/** Whether the volume of a disk stands on a template's base. */
export function referencesBase({ disks }: Pick<GuestConfig, 'disks'>, vmid: number): boolean {
  const parent = new RegExp(`(?:^|[:/])base(?:vol)?-${vmid}-[^/]*/`);
  return disks.some(({ volume }) => volume !== undefined && parent.test(volume));
}

/** Types of storages on which the volume of a linked clone names its base. Of any other nobody can tell. */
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
 * Guests on any node that hang on an original, or that Template Hub made of it. An original has no marker that its clones
 * inherit: where volumes do not tell (LVM-thin, btrfs), each guest counts that has its time of creation, which clones
 * inherit as well, and a disk on the same storage. Undefined: there is no such time, so nobody can tell.
 *
 * A guest that cannot be read fails the search, because it might be one.
 */
export async function findClonesOfOriginal(
  { client, signal }: { client: ProxmoxClient; signal?: AbortSignal },
  { address, config }: PresentGuest,
): Promise<number[] | undefined> {
  const { guests, storages } = await listClusterResources(client, { signal });
  const silent = listStorages(config).filter((name) => !tracksBaseVolumes(name, storages));
  if (silent.length > 0 && config.createdAt === undefined) return undefined;
  const others = guests.filter(({ vmid }) => vmid !== address.vmid);
  const found = await Promise.all(
    others.map(async ({ kind, node, vmid }) => {
      const other = await findGuestConfig(client, { kind, node, vmid }, signal);
      return other && isClonedFrom({ vmid, config: other }, { vmid: address.vmid, config, silent })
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

/** Whether a guest was made of an original. `silent`: storages of the original whose volumes do not tell. */
export function isClonedFrom(
  guest: GuestFacts,
  original: GuestFacts & { readonly silent: readonly string[] },
): boolean {
  if (referencesBase(guest.config, original.vmid)) return true;
  if (parseMarker(guest.config.description, guest.vmid)?.source === original.vmid) return true;
  const isSameAge = guest.config.createdAt === original.config.createdAt;
  return (
    !guest.config.template &&
    isSameAge &&
    listStorages(guest.config).some((name) => original.silent.includes(name))
  );
}

function listStorages({ disks }: Pick<GuestConfig, 'disks'>): string[] {
  return [...new Set(disks.flatMap(({ storage, cdrom }) => (cdrom ? [] : (storage ?? []))))];
}

/** A storage that we may not see, or whose type is not known, tells nothing. */
function tracksBaseVolumes(name: string, storages: readonly StorageResource[]): boolean {
  const types = storages.flatMap(({ storage, type }) => (storage === name ? [type ?? ''] : []));
  return types.length > 0 && types.every((type) => baseTrackingStorageTypes.has(type));
}
