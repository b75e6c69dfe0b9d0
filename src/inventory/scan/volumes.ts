import type { ProxmoxClient } from '../../proxmox/client.ts';
import { readPrivileges } from '../../proxmox/endpoints/access.ts';
import type { GuestResource, StorageResource } from '../../proxmox/endpoints/cluster-resources.ts';
import { getGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { hasVolume, listStorageContent } from '../../proxmox/endpoints/storages.ts';
import { ignoreProxmoxError, isProxmoxError } from '../../proxmox/errors.ts';
import type { Disk } from '../../proxmox/guests/disks.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import { diskContent } from '../../proxmox/storage-types.ts';
import { readStorageNodes } from '../cluster-facts.ts';
import { isCopiedDisk, toVolumeName } from '../lineage/generation.ts';
import type { ClusterObservation, ObservedTemplate, TemplateDetails } from '../observation.ts';
import { isDestruction } from '../proof/lifecycle.ts';
import { noteOutdated, type TemplateCache } from './cache.ts';
import { isRetryDue, type ScanInterval } from './schedule.ts';
import { readTasks } from './tasks.ts';

interface VolumeOptions {
  client: ProxmoxClient;
  cache: TemplateCache;
  signal?: AbortSignal;
}

/** The names of a storage's volumes, and their creation times in epoch seconds if the storage reports them. */
type VolumeTimes = ReadonlyMap<string, number | undefined>;

interface VolumeCheck extends VolumeOptions {
  storages: ClusterObservation['storages'];
  /** Volumes by storage, so that a scan lists each storage once. */
  listings: Map<string, Promise<VolumeTimes>>;
}

interface ExpiryInput {
  guests: readonly Pick<GuestResource, 'vmid' | 'node'>[];
  /** The active storages of the online nodes. */
  storages: readonly Pick<StorageResource, 'node' | 'storage'>[];
  interval: ScanInterval;
}

/** Discards the cached volume checks that are due, and the readings for content stamps, so that the scan repeats them. */
export function expireVolumeChecks(cache: TemplateCache, { guests, storages, interval }: ExpiryInput): void {
  const reachable = storages.map(({ node, storage }) => `${node}/${storage}`);
  const lost = cache.listings.listLost(reachable);
  const due = cache.listings.takeDue(reachable, interval.to);
  const mayRetry = isRetryDue(interval);
  if (due.size === 0 && lost.size === 0 && !mayRetry) return;
  for (const { vmid, node } of guests) {
    const cached = cache.guests.get(vmid);
    if (!cached?.details) continue;
    const { details } = cached;
    const isDue = details.disks.some((disk) => isCopiedDisk(disk) && due.has(`${node}/${disk.storage}`));
    const repeatsCheck = isDue || (mayRetry && details.missingDisks === null);
    if (repeatsCheck || (mayRetry && (details.taskTrail === null || details.diskUsage === null)))
      cache.guests.set(vmid, {
        ...cached,
        details: {
          ...details,
          ...(repeatsCheck && { missingDisks: undefined, diskCreatedAt: undefined, diskTimes: undefined }),
          taskTrail: undefined,
          diskUsage: undefined,
        },
      });
    // People empty a storage before they remove it, so the cached configuration may name disks that have since moved.
    if (details.disks.some(({ storage }) => lost.has(`${node}/${storage}`))) noteOutdated(cache, [{ vmid }]);
  }
}

/**
 * Fills in `missingDisks` for the templates that are new, changed or expired. The result is cached with the
 * configuration, so most scans list no storage.
 */
export async function checkTemplateVolumes(
  observation: ClusterObservation,
  options: VolumeOptions,
): Promise<ClusterObservation> {
  const check: VolumeCheck = { ...options, storages: observation.storages, listings: new Map() };
  const listed = new Set(observation.storages.map(({ node, name }) => `${node}/${name}`));
  const unlisted = observation.templates.flatMap((template) => listUnlistedDisks(template, listed));
  const storageNodes = await ignoreProxmoxError(
    readStorageNodes(
      options,
      unlisted.map(({ storage }) => storage),
    ),
  );
  options.signal?.throwIfAborted();
  const templates = await Promise.all(
    observation.templates.map(
      async (template) => checkStorages(template, listed, storageNodes) ?? checkTemplate(template, check),
    ),
  );
  const unseen = new Set(unlisted.map(({ storage }) => storage))
    .difference(new Set(observation.storages.map(({ name }) => name)))
    .values()
    .filter((name) => storageNodes?.get(name)?.length !== 0);
  const hiddenStorages = await selectHiddenStorages([...unseen], options);
  return { ...observation, templates, ...(hiddenStorages.length > 0 && { hiddenStorages }) };
}

/** Proxmox omits a storage that the account may not audit, just as it omits a disabled one (`GET /cluster/resources`). */
async function selectHiddenStorages(
  names: readonly string[],
  { client, signal }: VolumeOptions,
): Promise<string[]> {
  const held = await Promise.all(
    names.map((name) => ignoreProxmoxError(readPrivileges(client, [`/storage/${name}`], signal))),
  );
  return names.filter((_name, index) => held[index]?.has(requiredTo.readStorages) === false);
}

/**
 * Lists the disks and cloud-init drives whose storage the template's node does not list, because it is hidden,
 * disabled, removed or restricted to other nodes.
 */
function listUnlistedDisks({ node, isRead, details }: ObservedTemplate, listed: ReadonlySet<string>) {
  return (isRead && details ? details.disks : []).flatMap(({ drive, storage, cdrom, unused }) =>
    storage === undefined || cdrom || unused || listed.has(`${node}/${storage}`) ? [] : { drive, storage },
  );
}

/**
 * Fills in `missingDisks` if the storage configuration says that the template's node lacks one of its storages. This
 * is not cached, because people also remove a storage just to add it again with another address.
 *
 * @param storageNodes - The result of `readStorageNodes`, or undefined if it failed.
 */
function checkStorages(
  template: ObservedTemplate,
  listed: ReadonlySet<string>,
  storageNodes: ReadonlyMap<string, readonly string[]> | undefined,
): ObservedTemplate | undefined {
  const { node, details } = template;
  const unlisted = listUnlistedDisks(template, listed);
  // A migration writes the target's storages into the configuration before it moves that file.
  if (!details || details.lock === 'migrate' || unlisted.length === 0) return undefined;
  if (!storageNodes) return { ...template, details: { ...details, missingDisks: null } };
  const missingDisks = [...Map.groupBy(unlisted, ({ storage }) => storage)].flatMap(([storage, disks]) => {
    const nodes = storageNodes.get(storage);
    if (nodes === undefined || nodes.includes(node)) return [];
    const cause =
      nodes.length === 0
        ? 'no longer exists; adding it again restores access'
        : `is not available on ${node}`;
    return `${disks.map(({ drive }) => drive).join(' and ')} (storage ${storage} ${cause})`;
  });
  return missingDisks.length === 0 ? undefined : { ...template, details: { ...details, missingDisks } };
}

async function checkTemplate(template: ObservedTemplate, check: VolumeCheck): Promise<ObservedTemplate> {
  const { vmid, isRead, details } = template;
  if (!isRead || !details || details.missingDisks !== undefined || details.lock !== undefined)
    return template;
  const missingDisks = await findMissingDisks(template, details, check).catch((error: unknown) => {
    check.signal?.throwIfAborted();
    // A failure is cached too, so that a storage that times out does not delay every scan.
    if (isProxmoxError(error)) return null;
    throw error;
  });
  if (missingDisks === undefined) return template;
  const times = missingDisks ? await readCreationTimes(template, details, check) : {};
  const cached = check.cache.guests.get(vmid);
  if (cached?.details?.digest === details.digest)
    check.cache.guests.set(vmid, { ...cached, details: { ...cached.details, missingDisks, ...times } });
  return { ...template, details: { ...details, missingDisks, ...times } };
}

/**
 * Returns when the disks of a template were created, in epoch milliseconds. ZFS does not report this time
 * (`list_images` in pve-storage's `ZFSPoolPlugin.pm`).
 */
async function readCreationTimes(
  template: ObservedTemplate,
  { disks }: TemplateDetails,
  check: VolumeCheck,
): Promise<Pick<TemplateDetails, 'diskCreatedAt' | 'diskTimes'>> {
  const diskTimes: Record<string, number> = {};
  for (const disk of disks.filter(isCopiedDisk)) {
    const seconds = (await listVolumes(template, disk, check))?.get(toVolumeName(disk.volume));
    if (seconds !== undefined) diskTimes[disk.drive] = seconds * 1000;
  }
  const times = Object.values(diskTimes);
  return times.length === 0 ? {} : { diskTimes, diskCreatedAt: Math.max(...times) };
}

/** Returns the keys of the disks that are certain to be missing, or undefined if the check must be repeated. */
async function findMissingDisks(
  template: ObservedTemplate,
  { disks, digest }: TemplateDetails,
  check: VolumeCheck,
): Promise<string[] | undefined> {
  const copied = disks.filter(isCopiedDisk);
  // Postpone the whole check until all of the template's storages are available. An incomplete result cannot be cached,
  // so every scan would otherwise list the available storages again.
  if (!copied.every((disk) => findListableStorage(template, disk, check))) return undefined;
  const missing: string[] = [];
  for (const disk of copied) {
    const names = await listVolumes(template, disk, check);
    if (!names?.has(toVolumeName(disk.volume)) && (await isConfirmedAbsent(template, disk, check)))
      missing.push(disk.drive);
  }
  if (missing.length === 0) return missing;
  if (await isBeingDestroyed(template, check)) return undefined;
  // The guest or its disk may have moved between the two requests.
  const config = await getGuestConfig(check.client, template, { signal: check.signal });
  return config.digest === digest ? missing : undefined;
}

/** Proxmox deletes a guest's disks before its configuration, and sets no lock meanwhile (`destroy_vm` in qemu-server). */
async function isBeingDestroyed({ node, vmid }: ObservedTemplate, check: VolumeCheck): Promise<boolean> {
  const tasks = await readTasks(check, node, { source: 'active', vmid });
  return tasks?.some(({ running, type }) => running && isDestruction(type)) ?? false;
}

function findListableStorage({ node, kind }: ObservedTemplate, disk: Disk, { storages }: VolumeCheck) {
  const storage = storages.find((candidate) => candidate.node === node && candidate.name === disk.storage);
  return storage?.active && storage.content.includes(diskContent[kind]) ? storage : undefined;
}

function listVolumes(
  template: ObservedTemplate,
  disk: Disk,
  check: VolumeCheck,
): Promise<VolumeTimes> | undefined {
  const storage = findListableStorage(template, disk, check);
  if (!storage) return undefined;
  const { node, kind } = template;
  const { client, listings, signal } = check;
  const content = diskContent[kind];
  const key = `${storage.shared ? '' : node}/${storage.name}/${content}`;
  const listing =
    listings.get(key) ??
    listStorageContent(client, { node, storage: storage.name }, { content, signal }).then(
      (volumes) => new Map(volumes.map(({ volume, ctime }) => [toVolumeName(volume), ctime])),
    );
  listings.set(key, listing);
  return listing;
}

/** Asks Proxmox now whether a disk of one template is certain to be missing. Returns false if that is unknown. */
export async function hasLostDisk(
  { node, disks }: { node: string; disks: readonly Disk[] },
  options: Omit<VolumeOptions, 'cache'>,
): Promise<boolean> {
  const { client, signal } = options;
  for (const disk of disks.filter(isCopiedDisk)) {
    const { storage, volume } = disk;
    if (!storage || !volume || !(await ignoreProxmoxError(isConfirmedAbsent({ node }, disk, options))))
      continue;
    // Ask for the volume itself, because a listing omits the disks whose content type the storage no longer allows
    // (`volume_list` in pve-storage).
    const exists = await ignoreProxmoxError(hasVolume(client, { node, storage, volume }, { signal }));
    if (exists === false) return true;
  }
  return false;
}

/**
 * Confirms that an unlisted volume does not exist. A listing also omits volumes that are classified as another
 * content type and volumes that the account may not see (`list_volumes` and `check_volume_access` in pve-storage).
 */
async function isConfirmedAbsent(
  { node }: { node: string },
  { storage, volume }: Disk,
  { client, signal }: Omit<VolumeOptions, 'cache'>,
): Promise<boolean> {
  const name = toVolumeName(volume);
  const owner = /^(\d+)-/.exec(name)?.[1];
  if (owner === undefined || storage === undefined) return false;
  const owned = await listStorageContent(client, { node, storage }, { vmid: Number(owner), signal });
  if (owned.some((entry) => toVolumeName(entry.volume) === name)) return false;
  return canListVolumes({ client, signal }, { storage, vmid: Number(owner) });
}

/**
 * Returns whether a storage's listing shows the account every volume of a VMID (`check_volume_access` in
 * pve-storage).
 */
export async function canListVolumes(
  { client, signal }: Pick<VolumeOptions, 'client' | 'signal'>,
  { storage, vmid }: { storage: string; vmid: number },
): Promise<boolean> {
  const onStorage = await readPrivileges(client, [`/storage/${storage}`], signal);
  if (onStorage.has(requiredTo.manageVolumes)) return true;
  if (!onStorage.has(requiredTo.readStorages)) return false;
  return (await readPrivileges(client, [`/vms/${vmid}`], signal)).has(requiredTo.listGuestVolumes);
}
