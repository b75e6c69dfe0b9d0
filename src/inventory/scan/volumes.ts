import type { ProxmoxClient } from '../../proxmox/client.ts';
import { getPermissions } from '../../proxmox/endpoints/access.ts';
import { getGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { listStorageContent } from '../../proxmox/endpoints/storages.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { Disk } from '../../proxmox/guests/disks.ts';
import { isCopiedDisk } from '../lineage/generation.ts';
import type { ClusterObservation, ObservedTemplate, TemplateDetails } from '../observation.ts';
import type { TemplateCache } from './cache.ts';

interface VolumeOptions {
  client: ProxmoxClient;
  cache: TemplateCache;
  signal?: AbortSignal;
}

interface VolumeCheck extends VolumeOptions {
  storages: ClusterObservation['storages'];
  /** Volume names by storage, so that a scan lists each storage once. */
  listings: Map<string, Promise<ReadonlySet<string>>>;
}

/**
 * Fills in `missingDisks` for the templates whose configuration was just read. The result is cached with the
 * configuration, so a scan that reads no configuration lists no storage.
 */
export async function checkTemplateVolumes(
  observation: ClusterObservation,
  options: VolumeOptions,
): Promise<ClusterObservation> {
  const check: VolumeCheck = { ...options, storages: observation.storages, listings: new Map() };
  const templates = await Promise.all(
    observation.templates.map((template) => checkTemplate(template, check)),
  );
  return { ...observation, templates };
}

async function checkTemplate(template: ObservedTemplate, check: VolumeCheck): Promise<ObservedTemplate> {
  const { vmid, seen, details } = template;
  if (!seen || !details || details.missingDisks !== undefined || details.lock !== undefined) return template;
  const missingDisks = await findMissingDisks(template, details, check).catch((error: unknown) => {
    check.signal?.throwIfAborted();
    // A failure is cached too, so that a storage that times out does not delay every scan.
    if (isProxmoxError(error)) return null;
    throw error;
  });
  if (missingDisks === undefined) return template;
  const cached = check.cache.guests.get(vmid);
  if (cached?.details?.digest === details.digest)
    check.cache.guests.set(vmid, { ...cached, details: { ...cached.details, missingDisks } });
  return { ...template, details: { ...details, missingDisks } };
}

/** Returns the keys of the disks that are certain to be missing, or undefined if the check must be repeated. */
async function findMissingDisks(
  template: ObservedTemplate,
  { disks, digest }: TemplateDetails,
  check: VolumeCheck,
): Promise<string[] | undefined> {
  const missing: string[] = [];
  for (const disk of disks.filter(isCopiedDisk)) {
    const names = await listVolumeNames(template, disk, check);
    if (names === undefined) return undefined;
    if (!names.has(toVolumeName(disk.volume)) && (await isConfirmedAbsent(template, disk, check)))
      missing.push(disk.drive);
  }
  if (missing.length === 0) return missing;
  // The guest or its disk may have moved between the two requests.
  const config = await getGuestConfig(check.client, template, { signal: check.signal });
  return config.digest === digest ? missing : undefined;
}

function listVolumeNames(
  { node, kind }: ObservedTemplate,
  disk: Disk,
  { client, storages, listings, signal }: VolumeCheck,
): Promise<ReadonlySet<string>> | undefined {
  const storage = storages.find((candidate) => candidate.node === node && candidate.name === disk.storage);
  const content = kind === 'qemu' ? 'images' : 'rootdir';
  if (!storage?.active || !storage.content.includes(content)) return undefined;
  const key = `${storage.shared ? '' : node}/${storage.name}/${content}`;
  const listing =
    listings.get(key) ??
    listStorageContent(client, { node, storage: storage.name }, { content, signal }).then(
      (volumes) => new Set(volumes.map(({ volume }) => toVolumeName(volume))),
    );
  listings.set(key, listing);
  return listing;
}

/** Omits the parts of a volume ID that change during conversion to a template: `100-disk-0.qcow2`. */
function toVolumeName(volume = ''): string {
  return volume.replace(/^.*[:/](?:(?:base|basevol|vm|subvol)-)?/, '');
}

/**
 * Confirms that an unlisted volume does not exist. A listing also omits volumes that are classified as another
 * content type and volumes that the account may not see.
 */
async function isConfirmedAbsent(
  { node }: ObservedTemplate,
  { storage, volume }: Disk,
  { client, signal }: VolumeCheck,
): Promise<boolean> {
  const name = toVolumeName(volume);
  const owner = /^(\d+)-/.exec(name)?.[1];
  if (owner === undefined || storage === undefined) return false;
  const owned = await listStorageContent(client, { node, storage }, { vmid: Number(owner), signal });
  if (owned.some((entry) => toVolumeName(entry.volume) === name)) return false;
  const read = async (path: string) => (await getPermissions(client, { path, signal }))[path] ?? {};
  const onStorage = await read(`/storage/${storage}`);
  if ('Datastore.Allocate' in onStorage) return true;
  return 'Datastore.Audit' in onStorage && 'VM.Config.Disk' in (await read(`/vms/${owner}`));
}
