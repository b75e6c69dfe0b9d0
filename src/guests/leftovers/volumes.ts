/**
 * Tracks the volumes that steps have left behind (see `addLeftoverVolumes`). Each volume is reported until a scan finds
 * that it was deleted or that a guest uses it.
 */
import { canListVolumes } from '../../inventory/scan/volumes.ts';
import { finalPhases } from '../../jobs/index.ts';
import { hasVolume, listGuestDisks } from '../../proxmox/endpoints/storages.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import type { Database } from '../../store/database.ts';
import { inspectVmid } from '../inspection.ts';
import { readVolumeState, type LeftoverVolume } from '../step-state.ts';
import { isUsed, deleteVolumeRecords } from '../volumes.ts';
import type { LeftoverScan } from './clones.ts';

/** Lists the volumes that finished steps left in the given clusters. A volume may be listed more than once. */
export async function readLeftoverVolumes(
  { replicationStep }: Database,
  clusterIds: string[],
): Promise<LeftoverVolume[]> {
  const where = { phase: { in: [...finalPhases] }, errorMessage: { not: null }, hasLeftVolumes: true };
  const steps = await replicationStep.findMany({ where, select: { parameters: true } });
  return steps
    .flatMap(({ parameters }) => readVolumeState(parameters).leftVolumes ?? [])
    .filter(({ clusterId }) => clusterIds.includes(clusterId));
}

/** Withdraws the reports of left volumes that have been deleted or now belong to a guest. */
export async function updateLeftoverVolumes(scan: LeftoverScan): Promise<void> {
  const { store, observation } = scan;
  for (const left of await readLeftoverVolumes(store.prisma, [observation.clusterId])) {
    if (!(await ignoreProxmoxError(isResolved(scan, left)))) continue;
    const isGone = ({ clusterId, node, volume }: LeftoverVolume) =>
      clusterId === left.clusterId && node === left.node && volume === left.volume;
    await store.transaction((database) => deleteVolumeRecords(database, isGone));
  }
}

async function isResolved(scan: LeftoverScan, { node, volume, vmid }: LeftoverVolume): Promise<boolean> {
  const nodeStorage = scan.observation.storages.find(
    (item) => item.node === node && volume.startsWith(`${item.name}:`),
  );
  if (!nodeStorage?.active) return false;
  const address = { node, storage: nodeStorage.name, volume };
  const listed = await listGuestDisks(scan.client, address, { vmid, signal: scan.signal });
  if (listed.some((entry) => entry.volume === volume))
    return isUsed(
      { node, volume, shared: nodeStorage.shared },
      await inspectVmid(scan.client, vmid, scan.signal),
    );
  if (!nodeStorage.content.includes('images'))
    return !(await hasVolume(scan.client, address, { signal: scan.signal }));
  return canListVolumes(scan, { storage: nodeStorage.name, vmid });
}
