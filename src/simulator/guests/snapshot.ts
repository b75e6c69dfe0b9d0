import type { Cluster } from '../engine/cluster.ts';
import { isCdrom, listDrives } from '../engine/drives.ts';
import { type Guest, isTemplate } from '../engine/guests.ts';
import { serverError } from '../errors.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { guestSupports } from './features.ts';
import { requireUnlocked, withGuestLock } from './guest-lock.ts';

/** Time needed to take a snapshot, in milliseconds. */
const snapshotTime = 100;

export interface SnapshotRequest {
  readonly name: string;
  readonly description: string | undefined;
}

export async function takeSnapshot(call: StorageCall, guest: Guest, request: SnapshotRequest): Promise<void> {
  const { cluster, worker } = call;
  await withGuestLock(call, { type: guest.type, vmid: guest.vmid }, async () => {
    requireUnlocked(guest);
    if (isTemplate(guest)) throw serverError(`you can't take a snapshot if it's a template`);
    if (guest.snapshots.has(request.name)) throw serverError(`snapshot name '${request.name}' already used`);
    if (!guestSupports(cluster, guest, { feature: 'snapshot' }))
      throw serverError('snapshot feature is not available');
    for (const drive of listDrives(guest.config).filter((disk) => !isCdrom(disk) && guest.type === 'qemu')) {
      worker.log(`snapshotting 'drive-${drive.key}' (${drive.volume})`);
    }
    recordSnapshot(cluster, guest, request);
    await worker.sleep(snapshotTime);
  });
}

/** Saves the current configuration as a snapshot and makes it the guest's parent snapshot. */
export function recordSnapshot(cluster: Cluster, guest: Guest, { name, description }: SnapshotRequest): void {
  const excluded = /^(?:unused\d+|lock|description)$/;
  const config = Object.fromEntries([...guest.config].filter(([key]) => !excluded.test(key)));
  if (description !== undefined) config['description'] = description;
  cluster.guests.write(guest, () => {
    guest.snapshots.set(name, { name, time: cluster.nowSeconds(), config });
    guest.config.set('parent', name);
  });
}
