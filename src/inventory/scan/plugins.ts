import type { ProxmoxClient } from '../../proxmox/client.ts';
import { hasCloneFeature } from '../../proxmox/endpoints/guest-config.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { getLinkedCloneSupport } from '../../proxmox/storage-types.ts';
import { isCopiedDisk } from '../lineage/generation.ts';
import type { ClusterObservation, ObservedTemplate } from '../observation.ts';
import type { TemplateCache } from './cache.ts';

/**
 * Sets `canLink` on the storages of unknown types, such as third-party plugins. Proxmox reports support for linked
 * clones only for a guest, not for a storage (`vm_feature` in qemu-server), so the check uses a template on the
 * storage. The check is repeated if that template changes or the request failed.
 */
export async function checkStoragePlugins(
  observation: ClusterObservation,
  { client, cache, signal }: { client: ProxmoxClient; cache: TemplateCache; signal?: AbortSignal },
): Promise<ClusterObservation> {
  const plugins = observation.storages.filter(
    ({ type }) => getLinkedCloneSupport(type, 'qemu') === undefined,
  );
  for (const name of new Set(plugins.map((storage) => storage.name))) {
    const candidates = observation.templates.filter((template) => dependsOnlyOn(name, template));
    // Prefer a template whose disks are all base volumes. A disk that was moved after the conversion is not a base
    // volume, and would fail the check on any storage.
    const template = candidates.find(({ details }) => details?.linkedClones) ?? candidates[0];
    if (!template?.details || cache.plugins.get(name)?.digest === template.details.digest) continue;
    const canLink = await ignoreProxmoxError(hasCloneFeature(client, template, { signal }));
    if (canLink !== undefined) cache.plugins.set(name, { digest: template.details.digest, canLink });
  }
  const storages = observation.storages.map((storage) =>
    plugins.includes(storage) ? { ...storage, canLink: cache.plugins.get(storage.name)?.canLink } : storage,
  );
  return { ...observation, storages };
}

/** Returns whether a template's feature check depends on no storage other than the named one. */
function dependsOnlyOn(name: string, { isRead, details }: ObservedTemplate): boolean {
  const disks = isRead && details && !details.lock ? details.disks.filter(isCopiedDisk) : [];
  const isOnStorage = ({ storage }: { storage?: string }) => storage === name;
  return disks.some(isOnStorage) && disks.every((disk) => isOnStorage(disk) || disk.base);
}
