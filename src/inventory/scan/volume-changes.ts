/** Repeats the checks of an observation's volumes, without a new scan. */
import { digest } from '../../lib/digest.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listOnlineNodes, type ClusterObservation, type ObservedTemplate } from '../observation.ts';
import { noteEvent, type TemplateCache } from './cache.ts';
import { addStampReadings } from './stamps.ts';
import { checkTemplateVolumes, expireVolumeChecks } from './volumes.ts';

/** Lists the volumes now, and returns whether a template differs from the observation. The next scan uses the listings. */
export async function haveVolumesChanged(
  observation: ClusterObservation,
  options: { client: ProxmoxClient; cache: TemplateCache; signal?: AbortSignal },
): Promise<boolean> {
  const { client, cache } = options;
  const known = observation.templates.filter(({ isRead }) => isRead);
  const online = listOnlineNodes(observation);
  const storages = observation.storages
    .filter(({ node, active }) => active && online.includes(node))
    .map(({ node, name }) => ({ node, storage: name }));
  const now = client.clock.now();
  try {
    noteEvent(cache, 'volumes-needed');
    expireVolumeChecks(cache, { guests: known, storages, interval: { from: now, to: now } });
    const templates = known.map((item) => ({ ...item, details: cache.guests.get(item.vmid)?.details }));
    const checked = await checkTemplateVolumes({ ...observation, templates }, options);
    const current = await addStampReadings(checked, { ...options, known });
    return digest(current.templates.map(pickVolumeFacts)) !== digest(known.map(pickVolumeFacts));
  } finally {
    cache.guests.pack();
  }
}

function pickVolumeFacts({ details }: ObservedTemplate): unknown[] {
  return [details?.digest, details?.missingDisks, details?.diskTimes, details?.diskUsage, details?.taskTrail];
}
