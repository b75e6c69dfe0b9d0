/**
 * Tracks the volumes that steps have left behind (see `addLeftVolumes`). Each volume is reported until a scan finds
 * that it was deleted or that a guest uses it.
 */
import { canListVolumes } from '../../inventory/scan/volumes.ts';
import { finalPhases } from '../../jobs/index.ts';
import { hasVolume, listGuestDisks } from '../../proxmox/endpoints/storages.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import type { Database } from '../../store/database.ts';
import { hasLeftVolumes } from '../../store/history-pruner.ts';
import { inspectVmid } from '../inspection.ts';
import { readVolumeState, type LeftVolume } from '../step-state.ts';
import { isUsed, withdrawVolumes } from '../volumes.ts';
import type { LeftoverScan } from './clones.ts';

/** Lists the volumes that finished steps left in the given clusters. A volume may be listed more than once. */
export async function readLeftVolumes(
  { replicationStep }: Database,
  clusterIds: string[],
): Promise<LeftVolume[]> {
  const where = { phase: { in: [...finalPhases] }, errorMessage: { not: null }, ...hasLeftVolumes };
  const steps = await replicationStep.findMany({ where, select: { parameters: true } });
  return steps
    .flatMap(({ parameters }) => readVolumeState(parameters).leftVolumes ?? [])
    .filter(({ clusterId }) => clusterIds.includes(clusterId));
}

/** Withdraws the reports of left volumes that have been deleted or now belong to a guest. */
export async function updateLeftVolumes(scan: LeftoverScan): Promise<void> {
  const { store, observation } = scan;
  for (const left of await readLeftVolumes(store.prisma, [observation.clusterId])) {
    if (!(await ignoreProxmoxError(isResolved(scan, left)))) continue;
    const isGone = ({ clusterId, node, volume }: LeftVolume) =>
      clusterId === left.clusterId && node === left.node && volume === left.volume;
    await store.transaction((database) => withdrawVolumes(database, isGone));
  }
}

async function isResolved(scan: LeftoverScan, { node, volume, vmid }: LeftVolume): Promise<boolean> {
  const place = scan.observation.storages.find(
    (item) => item.node === node && volume.startsWith(`${item.name}:`),
  );
  if (!place?.active) return false;
  const address = { node, storage: place.name, volume };
  const listed = await listGuestDisks(scan.client, address, { vmid, signal: scan.signal });
  if (listed.some((entry) => entry.volume === volume))
    return isUsed({ node, volume, shared: place.shared }, await inspectVmid(scan.client, vmid, scan.signal));
  if (!place.content.includes('images'))
    return !(await hasVolume(scan.client, address, { signal: scan.signal }));
  return canListVolumes(scan, { storage: place.name, vmid });
}
