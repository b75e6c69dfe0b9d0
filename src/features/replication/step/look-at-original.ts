import { fingerprintGeneration } from '../../../inventory/lineage/generation.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import type { GivenUp } from '../retention.ts';
import { findClonesOfOriginal } from './clones-of-original.ts';
import type { PresentGuest } from './look.ts';
import { lookForObstacle } from './look-for-obstacle.ts';
import type { Obstacle } from './obstacle.ts';

/** Why an original that is to go stays. */
export interface OriginalObstacle {
  code: Obstacle['code'] | 'NOT_OURS' | 'CLONES_UNKNOWN';
  message: string;
}

interface OriginalSearch {
  client: ProxmoxClient;
  guest: PresentGuest;
  original: Pick<GivenUp, 'name' | 'generation'>;
  signal?: AbortSignal;
}

/** Looks for what would keep an original from being removed; changes nothing. Undefined: nothing does. */
export async function lookAtOriginal(search: OriginalSearch): Promise<OriginalObstacle | undefined> {
  const { client, guest, original, signal } = search;
  const other = refuseOther(guest, original);
  if (other) return other;
  const clones = await findClonesOfOriginal({ client, signal }, guest);
  if (clones) return lookForObstacle({ client, signal, guest, stop: false, clones });
  const message = `Original ${guest.address.vmid} stays: nobody can tell whether linked clones hang on it. Remove it yourself.`;
  return { code: 'CLONES_UNKNOWN', message };
}

/** Under its id there must be the very guest that was given up, and it must be an original still. Pure. */
export function refuseOther(
  { address, config, marker }: Pick<PresentGuest, 'address' | 'config' | 'marker'>,
  { name, generation }: OriginalSearch['original'],
): (OriginalObstacle & { code: 'NOT_OURS' }) | undefined {
  const isSame =
    config.template &&
    marker === undefined &&
    config.name === name &&
    fingerprintGeneration(address.kind, config) === generation;
  if (isSame) return undefined;
  const message = `Guest ${address.vmid} stays: it is no longer the original ${name} that was to go.`;
  return { code: 'NOT_OURS', message };
}
