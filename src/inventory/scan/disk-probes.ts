/**
 * Looks for a replaced or written disk between the hourly checks of the volumes. A probe reads only the evidence of one
 * original or registered base, so copies cost no request. It records nothing: any difference or failure makes the scan
 * read that template and check its volumes again (`volumes.ts` and `stamps.ts`).
 */
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { GuestResource, StorageResource } from '../../proxmox/endpoints/cluster-resources.ts';
import { getVolumeUsage, listStorageContent, type StorageVolume } from '../../proxmox/endpoints/storages.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { findFileOwner } from '../../proxmox/guests/disks.ts';
import { diskContent } from '../../proxmox/storage-types.ts';
import { toVolumeName } from '../lineage/generation.ts';
import { marksCopy } from '../lineage/marker.ts';
import { fingerprintRow, noteOutdated, type TemplateCache } from './cache.ts';
import { isProbeDue, type ScanInterval } from './schedule.ts';

interface ProbeOptions {
  client: ProxmoxClient;
  cache: TemplateCache;
  signal?: AbortSignal;
}

interface ProbeInput {
  guests: readonly GuestResource[];
  /** The active storages of the online nodes. */
  storages: readonly StorageResource[];
  interval: ScanInterval;
}

/** A disk, and what the last check has found of it: its usage on ZFS, and its creation time elsewhere. */
interface Probe {
  guest: GuestResource;
  storage: StorageResource;
  volume: string;
  used?: number;
  /** In epoch milliseconds. */
  createdAt?: number;
}

/** Probes the disks of the templates that are due, and expires the templates that may have changed. */
export async function expireChangedDisks(
  options: ProbeOptions,
  { guests, storages, interval }: ProbeInput,
): Promise<void> {
  const { cache, signal } = options;
  const probes = guests
    .filter(({ vmid }) => isProbeDue(vmid, interval))
    .flatMap((guest) => listProbes(guest, storages, cache));
  const byStorage = [...Map.groupBy(probes, ({ storage }) => storage).values()];
  const doubtful = await Promise.all(byStorage.map((group) => selectDoubtful(group, options)));
  signal?.throwIfAborted();
  const changed = doubtful.flat().map(({ guest }) => guest);
  noteOutdated(cache, changed);
}

/** Lists no probe for a template whose volumes the scan will check anyway, or whose last check has failed. */
function listProbes(guest: GuestResource, storages: ProbeInput['storages'], cache: TemplateCache): Probe[] {
  const { fingerprint, details } = cache.guests.get(guest.vmid) ?? {};
  if (details?.missingDisks?.length !== 0 || marksCopy(details.marker)) return [];
  if (fingerprint !== fingerprintRow(guest)) return [];
  return details.disks.flatMap(({ drive, storage: name, volume = '' }) => {
    const storage = storages.find((item) => item.node === guest.node && item.storage === name);
    const used = details.diskUsage?.[volume];
    const createdAt = details.diskTimes?.[drive];
    return storage && (used ?? createdAt) !== undefined ? { guest, storage, volume, used, createdAt } : [];
  });
}

/** Probes the disks on one storage. It stops at a failure, so that a hanging storage delays the scan only once. */
async function selectDoubtful(probes: readonly Probe[], options: ProbeOptions): Promise<Probe[]> {
  const listings = new Map<string, Promise<StorageVolume[]>>();
  const doubtful: Probe[] = [];
  for (const [index, probe] of probes.entries()) {
    const isSame = await ignoreProxmoxError(isUnchanged(probe, listings, options));
    if (isSame === undefined) return [...doubtful, ...probes.slice(index)];
    if (!isSame) doubtful.push(probe);
  }
  return doubtful;
}

async function isUnchanged(
  { guest, storage: { node, storage, type }, volume, used, createdAt }: Probe,
  listings: Map<string, Promise<StorageVolume[]>>,
  { client, signal }: ProbeOptions,
): Promise<boolean> {
  if (used !== undefined)
    return used === (await getVolumeUsage(client, { node, storage, volume }, { signal }));
  // File storage runs `qemu-img` only for the disks of the given VMID, whereas LVM runs one `lvs` for all volumes in
  // any case (`list_images` in pve-storage).
  const vmid = type?.startsWith('lvm') ? undefined : (findFileOwner(volume) ?? guest.vmid);
  const filter = { content: diskContent[guest.kind], vmid };
  const volumes = await listings.getOrInsertComputed(JSON.stringify(filter), () =>
    listStorageContent(client, { node, storage }, { ...filter, signal }),
  );
  const found = volumes.find((entry) => toVolumeName(entry.volume) === toVolumeName(volume));
  return found?.ctime !== undefined && found.ctime * 1000 === createdAt;
}
