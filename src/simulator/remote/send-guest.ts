import { describeError } from '../../lib/hub-error.ts';
import { renderConfig } from '../engine/config-text.ts';
import { parseVolumeId } from '../engine/drives.ts';
import { describeVolume, type Volume } from '../engine/volumes.ts';
import { ApiError, refuse } from '../errors.ts';
import type { MigrationLog } from '../guests/migration-log.ts';
import { listMovingDrives } from '../guests/migration-plan.ts';
import { scanOfContainer, scanOfVm } from '../guests/scan-volumes.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { breakTransfer } from './break-transfer.ts';
import { describeArrival, listBridgeChanges } from './describe-arrival.ts';
import { mapId } from './id-map.ts';
import { importConfig } from './import-config.ts';
import type { Line } from './line.ts';
import type { RemoteMigration } from './migration.ts';
import type { Parcel } from './parcel.ts';
import { sendVolume } from './send-volume.ts';

/** A guest on its way. */
export interface Sending {
  readonly line: Line;
  readonly log: MigrationLog;
  /** Ids of the volumes that were begun: those of their copies as soon as there are any. */
  readonly sent: string[];
}

/** Sends all volumes, then the configuration. */
export async function sendGuest(
  call: StorageCall,
  migration: RemoteMigration,
  sending: Sending,
): Promise<void> {
  const { guest } = migration;
  const { line, log } = sending;
  const scan = { guest, withLocalDisks: true, isRemote: true };
  const parcels = listParcels(call, migration);
  for (const { to } of parcels) await line.send('bwlimit', { storages: [to] }, () => undefined);
  if (guest.type === 'qemu') scanOfVm(call.cluster, scan, log);
  else scanOfContainer(call.cluster, scan, log);
  if (guest.type === 'qemu' && parcels.length > 0) log.write('copying local disk images');
  const copies = new Map<string, string>();
  for (const parcel of parcels) {
    const volume = describeVolume(parcel.volume);
    sending.sent.push(volume);
    const copy = describeVolume(await sendParcel(call, parcel, sending));
    sending.sent.splice(-1, 1, copy);
    copies.set(volume, copy);
    log.write(`volume '${volume}' is '${copy}' on the target`);
    breakTransfer(call, line, 'imported');
  }
  for (const { key, from, to } of listBridgeChanges(guest, migration.bridges)) {
    log.write(`mapped: ${key} from ${from} to ${to}`);
  }
  const config = describeArrival(migration, copies);
  await line.send('config', { conf: renderConfig(config), 'firewall-config': null }, (target) =>
    importConfig(target, line.tunnel, config),
  );
}

/** Of a container the log says which volume failed. */
async function sendParcel(call: StorageCall, parcel: Parcel, sending: Sending): Promise<Volume> {
  try {
    return await sendVolume(call, parcel, sending);
  } catch (error) {
    if (!(error instanceof ApiError) || sending.line.tunnel.guest.type === 'qemu') throw error;
    const what = `storage migration for '${describeVolume(parcel.volume)}' to storage '${parcel.to}'`;
    throw refuse(`${what} failed - ${describeError(error)}`);
  }
}

function listParcels({ cluster, node }: StorageCall, migration: RemoteMigration): Parcel[] {
  const { guest, storages, limit } = migration;
  return listMovingDrives(guest).flatMap((drive) => {
    const id = parseVolumeId(drive.volume);
    const from = id && cluster.storages.get(id.storage);
    const volume = id && cluster.volumes.find(id.storage, id.name, node);
    return from && volume ? [{ volume, from, to: mapId(storages, from.id), limit }] : [];
  });
}
