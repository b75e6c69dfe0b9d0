import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { StorageResource } from '../../proxmox/endpoints/cluster-resources.ts';
import type { GuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { listGuestDisks } from '../../proxmox/endpoints/storages.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { parseDisk, type Disk } from '../../proxmox/guests/disks.ts';
import { diskContent } from '../../proxmox/storage-types.ts';
import { isBackedBy, isCloneOf, mayUseOldVolume, type LinkedTemplate } from '../clone-matcher.ts';
import type { PresentGuest } from '../inspection.ts';
import { shareReads, type SharedReads } from './shared-reads.ts';

type CloneConfig = Pick<GuestConfig, 'disks' | 'description' | 'template' | 'createdAt'>;

interface ClusterAccess {
  readonly client: ProxmoxClient;
  readonly signal?: AbortSignal;
  readonly reads?: SharedReads;
}

/**
 * Storage types on which every clone that needs a base volume names it in its volume ID. A linked clone on LVM-thin
 * does not need its base: it stays intact if the base is deleted, and Proxmox allows the deletion
 * (`volume_is_base_and_used` in pve-storage).
 */
const transparentStorageTypes: ReadonlySet<string | undefined> = new Set([
  'dir',
  'nfs',
  'cifs',
  'cephfs',
  'glusterfs',
  'zfspool',
  'zfs',
  'rbd',
  'lvm',
  'lvmthin',
]);

/**
 * Returns whether a volume's storage is "opaque": a linked clone could depend on the volume without naming it in its
 * own volume ID. Raw volumes on btrfs are not opaque, because their clones are snapshots that survive the deletion of
 * the base, as on LVM-thin (observed on Proxmox VE 9.2).
 */
function isOpaque(storageType: string | undefined, volume = ''): boolean {
  return storageType === 'btrfs' ? !volume.endsWith('.raw') : !transparentStorageTypes.has(storageType);
}

/** A template whose linked clones are searched for. */
export interface BaseTemplate extends LinkedTemplate {
  /** The template's storages that may hide a dependency, including those that the account cannot see. */
  readonly opaqueStorages: readonly string[];
  /** The creation time that clones inherit. Set only for an original, which has no marker to inherit. */
  readonly createdAt?: number;
}

/**
 * Returns the VMIDs of guests that may depend on the disks of a template with a lineage marker.
 *
 * @throws {ProxmoxError} If a guest that might be a linked clone cannot be read.
 */
export async function findLinkedClones(access: ClusterAccess, template: PresentGuest): Promise<number[]> {
  const { opaqueStorages, search } = await prepareSearch(access, template);
  return search({ vmid: template.address.vmid, config: template.config, opaqueStorages });
}

/**
 * Returns the VMIDs of guests that may depend on the disks of an original.
 *
 * @returns Undefined if the creation time is needed but the original has none.
 * @throws {ProxmoxError} If a guest that might be a linked clone cannot be read.
 */
export async function findClonesOfOriginal(
  access: ClusterAccess,
  original: PresentGuest,
): Promise<number[] | undefined> {
  const { opaqueStorages, search } = await prepareSearch(access, original);
  const { createdAt } = original.config;
  if (opaqueStorages.length > 0 && createdAt === undefined) return undefined;
  return search({ vmid: original.address.vmid, config: original.config, opaqueStorages, createdAt });
}

/** Selects the guests to read. Other nodes cannot hold a linked clone of a volume on local storage. */
async function prepareSearch(
  { client, signal, reads = shareReads(client, signal) }: ClusterAccess,
  guest: PresentGuest,
) {
  const { address, config } = guest;
  const resources = await reads.listResources();
  const find = (name: string): StorageResource | undefined =>
    resources.storages.find(({ storage, node }) => storage === name && node === address.node);
  const volumes = [...config.disks, ...(await listOldVolumes({ client, signal }, guest, resources.storages))];
  const names = listStorages({ disks: volumes });
  const isLocal = names.every((name) => find(name)?.shared === false);
  const guests = resources.guests.filter(
    ({ vmid, node }) => vmid !== address.vmid && (!isLocal || node === address.node),
  );
  const disks = volumes.filter(({ storage = '', volume }) => isOpaque(find(storage)?.type, volume));
  return {
    opaqueStorages: listStorages({ disks }),
    search: async (template: BaseTemplate) => {
      const found = await Promise.all(
        guests.map(async ({ kind, node, vmid }) => {
          const other = await reads.findConfig({ kind, node, vmid });
          return other && dependsOnTemplate(other, template) ? [vmid] : [];
        }),
      );
      return found.flat().sort((a, b) => a - b);
    },
  };
}

/**
 * Lists the base volumes that a move with `--delete` has left behind for their linked clones. Only shared and opaque
 * storages can widen the search. One that cannot be listed is skipped, so that a broken NAS does not block every
 * removal: Proxmox keeps such a volume when it destroys the template.
 */
async function listOldVolumes(
  { client, signal }: ClusterAccess,
  { address: { node, vmid, kind }, config }: PresentGuest,
  storages: readonly StorageResource[],
): Promise<Disk[]> {
  const current = listStorages(config);
  const content = diskContent[kind];
  const lists = await Promise.all(
    storages
      .filter((other) => other.node === node && other.available && other.content.includes(content))
      .filter(({ storage, shared, type }) => !current.includes(storage) && (shared || isOpaque(type)))
      .map((storage) => ignoreProxmoxError(listGuestDisks(client, storage, { vmid, signal }))),
  );
  return lists
    .flatMap((list) => list ?? [])
    .map(({ volume }) => parseDisk('unused0', volume))
    .filter(({ base }) => base);
}

/**
 * Returns whether a guest may depend on a template's disks. On an opaque storage, a linked clone cannot be told
 * from a full one, so every guest that inherited the template's marker or creation time counts.
 */
export function dependsOnTemplate(config: CloneConfig, template: BaseTemplate): boolean {
  const { vmid, opaqueStorages, createdAt } = template;
  const bases = template.config.disks.filter(({ base }) => base);
  const isLinked = bases.some((base) => config.disks.some((disk) => isBackedBy(disk, base)));
  if (isLinked || mayUseOldVolume(config, template)) return true;
  if (config.template || !listStorages(config).some((name) => opaqueStorages.includes(name))) return false;
  return isCloneOf(config, { vmid, createdAt });
}

/**
 * Lists the storages of a guest's disks. CD and cloud-init drives never serve as base volumes (`template_create` in
 * qemu-server).
 */
function listStorages({ disks }: Pick<GuestConfig, 'disks'>): string[] {
  return disks.flatMap(({ storage, cdrom, cloudinit }) => (cdrom || cloudinit ? [] : (storage ?? [])));
}
