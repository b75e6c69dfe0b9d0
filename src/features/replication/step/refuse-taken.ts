import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { readDoneTasks, type DoneTasks } from './done-tasks.ts';
import type { PresentGuest } from './look.ts';

/** Made to stay machines; everything else of ours is a template as soon as it is finished. */
const machines: ReadonlySet<string> = new Set(['teacher', 'student']);

export interface TakenSearch {
  client: ProxmoxClient;
  /** It was never finished: what is to be a template is none yet. */
  halfMade?: boolean;
  signal?: AbortSignal;
}

/**
 * Why something of ours is somebody's by now, whatever its marker says, and is not removed: a person made a machine of a
 * template or a template of a machine, and may have worked in it since. A template that was started in between is theirs, too.
 * @throws ProxmoxError when its node does not answer.
 */
export async function refuseTaken(
  { client, halfMade = false, signal }: TakenSearch,
  { address, config, marker }: Pick<PresentGuest, 'address' | 'config' | 'marker'>,
): Promise<{ code: 'NOT_OURS'; message: string } | undefined> {
  if (marker === undefined) return undefined;
  const refuse = (why: string) => ({
    code: 'NOT_OURS' as const,
    message: `Guest ${address.vmid} stays: ${why}, so it is somebody's.`,
  });
  if (machines.has(marker.kind))
    return config.template ? refuse('it was made as a machine and is a template by now') : undefined;
  if (!config.template && !halfMade) return refuse('it was made as a template and is a machine by now');
  const done = await readDoneTasks(client, address, { signal });
  const wasStarted = config.template ? wasStartedBetween(done) : done.starts.length > 0;
  return wasStarted ? refuse('it was made as a template and was started as a machine since') : undefined;
}

/** Only a start after a conversion: one before it may be of a guest that had the id and left the node. */
function wasStartedBetween({ starts, conversions }: DoneTasks): boolean {
  return starts.some((start) => conversions.some((conversion) => conversion < start));
}
