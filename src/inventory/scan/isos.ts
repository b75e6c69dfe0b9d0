/** Adds to a scan the ISO images that could fill the empty boot drives of copies. */
import { compareStrings } from '../../lib/compare.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listStorageContent } from '../../proxmox/endpoints/storages.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import type { ClusterObservation, ObservedStorage, TemplateDetails } from '../observation.ts';
import type { TemplateCache } from './cache.ts';

/**
 * Lists a storage's images on the nodes where a copy has an empty drive in its boot order, if a template boots from that
 * storage. A listing is repeated hourly, and when a template gets another image. The original of a link copy is not in
 * the scan, so all storages of its node are listed.
 */
export async function addIsos(
  observation: ClusterObservation,
  { client, cache, signal }: { client: ProxmoxClient; cache: TemplateCache; signal?: AbortSignal },
): Promise<ClusterObservation> {
  const { templates, at } = observation;
  const bootIsos = templates
    .flatMap(({ details }) => details?.inheritance?.isos ?? [])
    .filter(({ isInBootOrder }) => isInBootOrder);
  const isosByStorage = Map.groupBy(bootIsos, ({ storage }) => storage);
  const copiesByNode = Map.groupBy(
    templates.filter(({ isRead, details }) => isRead && details?.marker && hasEmptyBootDrive(details)),
    ({ node }) => node,
  );
  const addListing = async (storage: ObservedStorage): Promise<ObservedStorage> => {
    const { node, name, active, shared, content } = storage;
    const copies = copiesByNode.get(node);
    if (!copies || !active || !content.includes('iso')) return storage;
    const wanted = new Set(shared ? [] : isosByStorage.get(name)?.map(({ volume }) => volume));
    if (wanted.size === 0 && !copies.some(({ details }) => details?.marker?.kind === 'link-copy'))
      return storage;
    const key = JSON.stringify(['iso', node, name, [...wanted].sort()]);
    const volumes = await cache.listings.reuse(key, at, async () => {
      const listing = listStorageContent(client, { node, storage: name }, { content: 'iso', signal });
      // A failure is kept for the hour too, so that a hanging storage does not delay every scan.
      return (await ignoreProxmoxError(listing)) ?? [];
    });
    const isos = volumes.map(({ volume, size }) => ({ volume, size }));
    return { ...storage, isos: isos.sort((a, b) => compareStrings(a.volume, b.volume)) };
  };
  return { ...observation, storages: await Promise.all(observation.storages.map(addListing)) };
}

function hasEmptyBootDrive({ needs: { bootCds = [] }, inheritance }: TemplateDetails): boolean {
  return bootCds.some(({ drive }) => inheritance?.values[drive] === '');
}
