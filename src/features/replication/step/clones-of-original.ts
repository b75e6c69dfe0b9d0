import { parseMarker } from '../../../inventory/lineage/marker.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { listClusterResources, type StorageResource } from '../../../proxmox/endpoints/cluster-resources.ts';
import { getGuestConfig, type GuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { isProxmoxError } from '../../../proxmox/failures/proxmox-error.ts';
import { namesBase } from './linked-clones.ts';
import type { PresentGuest } from './look.ts';

/** Types of storages on which the volume of a linked clone names its base. Of any other nobody can tell. */
const telling: ReadonlySet<string> = new Set([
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
  const silent = listStorages(config).filter((name) => !isTelling(name, storages));
  if (silent.length > 0 && config.createdAt === undefined) return undefined;
  const others = guests.filter(({ vmid }) => vmid !== address.vmid);
  const found = await Promise.all(
    others.map(async ({ kind, node, vmid }) => {
      const other = await ifThere(getGuestConfig(client, { kind, node, vmid }, { signal }));
      return other && isMadeOf({ vmid, config: other }, { vmid: address.vmid, config, silent }) ? [vmid] : [];
    }),
  );
  return found.flat().sort((a, b) => a - b);
}

interface Judged {
  readonly vmid: number;
  readonly config: Pick<GuestConfig, 'disks' | 'description' | 'template' | 'createdAt'>;
}

/** Whether a guest was made of an original. `silent`: storages of the original whose volumes do not tell. */
export function isMadeOf(guest: Judged, original: Judged & { readonly silent: readonly string[] }): boolean {
  if (namesBase(guest.config, original.vmid)) return true;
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
function isTelling(name: string, storages: readonly StorageResource[]): boolean {
  const types = storages.flatMap(({ storage, type }) => (storage === name ? [type ?? ''] : []));
  return types.length > 0 && types.every((type) => telling.has(type));
}

async function ifThere(asked: Promise<GuestConfig>): Promise<GuestConfig | undefined> {
  try {
    return await asked;
  } catch (error) {
    if (isProxmoxError(error, 'GUEST_NOT_FOUND')) return undefined;
    throw error;
  }
}
