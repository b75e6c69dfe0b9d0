import { z } from 'zod';
import { describeError } from '../../lib/hub-error.ts';
import { changeDrive, formatDrive, listConfigVolumes, parseVolumeId } from '../engine/drives.ts';
import { renderConfig, type Guest } from '../engine/guests.ts';
import { readBridge } from '../engine/networks.ts';
import { describeVolume, type Volume } from '../engine/volumes.ts';
import { ApiError, serverError, WorkerKilled, WorkerStopped } from '../errors.ts';
import type { Fault } from '../faults.ts';
import { eraseGuest, removeGuest } from '../guests/destroy.ts';
import {
  defaultLockWait,
  requireGuest,
  requireUnlocked,
  withFileLock,
  withGuestLock,
} from '../guests/guest-lock.ts';
import { listLocalResources } from '../guests/host-devices.ts';
import { MigrationLog } from '../guests/migration-log.ts';
import { listMovingDrives, scanContainerVolumes, scanVmVolumes } from '../guests/migration-volumes.ts';
import { requireUsable } from '../storage/access.ts';
import { cleanUp } from '../storage/allocation.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import type { RemoteClient } from './client.ts';
import { mapId, type IdMap } from './id-map.ts';
import { importConfig } from './import.ts';
import { breakTransfer, TunnelClient } from './tunnel-client.ts';
import type { Tunnel } from './tunnel.ts';
import { sendVolume, type VolumeTransfer } from './volume-transfer.ts';

/** A guest's way to another cluster. */
export interface RemoteMigration {
  readonly guest: Guest;
  readonly client: RemoteClient;
  /** The node over there. */
  readonly target: string;
  /** The guest's number over there. */
  readonly vmid: number;
  readonly storages: IdMap;
  readonly bridges: IdMap;
  /** The source is removed in the end; else it stays, locked. */
  readonly deletes: boolean;
  /** Bytes per second; undefined = as fast as it goes. */
  readonly limit: number | undefined;
}

/** The work of a `qmigrate` or `vzmigrate` task whose guest goes to another cluster. */
export async function migrateRemotely(call: StorageCall, migration: RemoteMigration): Promise<void> {
  const { vmid, type } = migration.guest;
  const path = `/var/lock/pve-manager/pve-migrate-${vmid}`;
  await withFileLock(call, { path, mode: 'exclusive', timeout: defaultLockWait }, () =>
    withGuestLock(call, { type, vmid }, () => run(call, migration)),
  );
}

async function run(call: StorageCall, migration: RemoteMigration): Promise<void> {
  const log = new MigrationLog(call);
  let line: TunnelClient | undefined;
  try {
    line = await connectTunnel(call, migration, log);
    await sendOrRollBack(call, migration, { line, log, sent: [] });
  } catch (error) {
    if (error instanceof WorkerKilled) {
      void line?.close();
      throw error;
    }
    log.fail(`migration aborted (duration ${log.duration()}): ${describeError(error)}`);
    throw serverError('migration aborted');
  }
  await finishRemotely(call, migration, { line, log });
}

/** Sends everything; when that fails the source is unlocked, and what has arrived is taken back as far as possible. */
async function sendOrRollBack(
  call: StorageCall,
  migration: RemoteMigration,
  way: TransferContext,
): Promise<void> {
  const { guest } = migration;
  const { line, log } = way;
  try {
    const kind = guest.type === 'qemu' ? 'VM' : 'CT';
    const { host } = migration.client.endpoint;
    log.write(`starting migration of ${kind} ${guest.vmid} to node '${migration.target}' (${host})`);
    call.cluster.guests.setLock(guest, 'migrate');
    breakTransfer(call, line, 'opened');
    await sendGuest(call, migration, way);
  } catch (error) {
    if (error instanceof WorkerKilled) throw error;
    const reason = line.explain(error);
    log.fail(describeError(reason));
    log.write('aborting phase 1 - cleanup resources');
    if (guest.type === 'lxc')
      for (const volume of way.sent)
        log.fail(`found stale volume copy '${volume}' on node '${migration.target}'`);
    call.cluster.guests.setLock(guest, undefined);
    await rollBack(line, log);
    if (guest.type === 'lxc') log.write('start final cleanup');
    throw reason;
  }
}

/** The version of the tunnel's protocol that all servers speak. */
const tunnelVersion = 2;

/** Milliseconds that a tunnel waits for its client. */
const acceptTimeout = 300_000;

const openedSchema = z.object({ upid: z.string() });

/** Looks at what can be known before, has the target open its end of the tunnel, and connects. */
async function connectTunnel(
  call: StorageCall,
  migration: RemoteMigration,
  log: MigrationLog,
): Promise<TunnelClient> {
  const { guest, client, target, vmid } = migration;
  requireUnlocked(guest);
  if (guest.type === 'qemu') requireNoDevices(guest);
  const opened = await client.call('POST', `/nodes/${target}/${guest.type}/${vmid}/mtunnel`, {
    storages: listTargetStorages(call, migration).join(','),
    bridges: listTargetBridges(migration).join(','),
  });
  const { upid } = openedSchema.parse(opened);
  const tunnel = client.network.tunnels.get(upid);
  const { cluster } = await client.connect().catch((error: unknown) => {
    void abandon(call, tunnel);
    throw error;
  });
  if (!tunnel) throw serverError('failed to connect via WS');
  log.write(`remote: started tunnel worker '${upid}'`);
  const line = new TunnelClient(call, { network: client.network, tunnel, cluster, vmid: guest.vmid });
  try {
    await line.send('version', {}, () => undefined);
  } catch (error) {
    void line.close();
    throw error;
  }
  log.write(`local WS tunnel version: ${tunnelVersion}`);
  log.write(`remote WS tunnel version: ${tunnelVersion}`);
  log.write(`minimum required WS tunnel version: ${tunnelVersion}`);
  if (guest.type === 'qemu') call.worker.log('websocket tunnel started');
  else log.write('websocket tunnel started');
  return line;
}

/** Nobody comes to the other end: it waits for a while. */
async function abandon({ cluster }: StorageCall, tunnel: Tunnel | undefined): Promise<void> {
  await cluster.clock.sleep(acceptTimeout);
  tunnel?.disconnect();
}

function requireNoDevices(guest: Guest): void {
  const { blocking } = listLocalResources(guest.config, guest.running);
  if (blocking.length > 0)
    throw serverError(`can't migrate VM which uses local devices: ${blocking.join(', ')}`);
}

/** Storages over there that volumes will be put on; those of CD images are among them. */
function listTargetStorages({ cluster, node }: StorageCall, { guest, storages }: RemoteMigration): string[] {
  const ids = listConfigVolumes(guest.config).flatMap(({ volume }) => parseVolumeId(volume)?.storage ?? []);
  return [...new Set(ids.map((id) => mapId(storages, requireUsable(cluster, id, node).id)))];
}

function listTargetBridges({ guest, bridges }: RemoteMigration): string[] {
  const used = [...guest.config].flatMap(([key, value]) => readBridge(key, value) ?? []);
  return [...new Set(used.map((bridge) => mapId(bridges, bridge)))];
}

/** The guest is over there now: what fails from here on leaves it there, and the source locked. */
async function finishRemotely(
  call: StorageCall,
  { guest, deletes }: RemoteMigration,
  { line, log }: { readonly line: TunnelClient; readonly log: MigrationLog },
): Promise<void> {
  try {
    breakTransfer(call, line, 'configured');
    if (guest.type === 'lxc') log.write('start final cleanup');
    await line.send('unlock', {}, (target) => unlock(target, line));
    breakTransfer(call, line, 'unlocked');
    if (guest.type === 'qemu') await closeTunnel(line);
    if (deletes) await removeSource(call, guest, { line, log });
    if (guest.type === 'lxc') await closeTunnel(line);
  } catch (error) {
    void line.close();
    if (error instanceof WorkerKilled) throw error;
    if (error instanceof WorkerStopped)
      log.fail('received interrupt - delayed\nwriting to tunnel failed: broken pipe');
    else log.fail(describeError(line.explain(error)));
    log.fail(`migration finished with problems (duration ${log.duration()})`);
    throw serverError('migration problems');
  }
  call.cluster.counts.migrations += 1;
  log.write(`migration finished successfully (duration ${log.duration()})`);
}

async function closeTunnel(line: TunnelClient): Promise<void> {
  await line.quit();
  await line.close();
}

function unlock({ cluster, node }: StorageCall, { tunnel }: TunnelClient): void {
  const guest = requireGuest(cluster, tunnel.guest.type, { node, vmid: tunnel.guest.vmid });
  cluster.guests.change(guest, ({ config }) => config.delete('lock'));
  tunnel.lock = undefined;
  cluster.counts.arrivals += 1;
}

/**
 * Removes what has been sent. Whoever wants to stop the task comes too late: that is noted, and it goes on. A guest that
 * cannot be removed stays as it is, locked, and the task ends well all the same.
 */
async function removeSource(
  call: StorageCall,
  guest: Guest,
  { line, log }: { readonly line: TunnelClient; readonly log: MigrationLog },
): Promise<void> {
  const { clock } = call.cluster;
  const { worker } = call;
  let isNoted = false;
  breakLate('deleting');
  try {
    await eraseGuest({ ...call, worker: { ...worker, signal: undefined, sleep } }, guest);
  } catch (error) {
    if (error instanceof WorkerKilled) throw error;
    worker.log(`Failed to remove source VM - ${describeError(error)}`);
  }
  breakLate('deleted');

  async function sleep(ms: number): Promise<void> {
    const end = clock.now() + ms;
    await worker.sleep(ms).catch(note);
    await clock.sleep(Math.max(0, end - clock.now()));
  }

  function breakLate(place: Extract<Fault, { kind: 'transfer-breaks' }>['at']): void {
    try {
      breakTransfer(call, line, place);
    } catch (error) {
      note(error);
    }
  }

  function note(error: unknown): void {
    if (!(error instanceof WorkerStopped)) throw error;
    if (!isNoted) log.fail('received interrupt - delayed');
    isNoted = true;
  }
}

/** Has the target remove what has arrived, and hangs up. What is over there stays when the line is dead. */
async function rollBack(line: TunnelClient, log: MigrationLog): Promise<void> {
  const { tunnel } = line;
  try {
    await line.quit(async (call) => {
      const { cluster, worker, node } = call;
      for (const volume of tunnel.volumes) {
        worker.log(`freeing volume '${describeVolume(volume)}' as part of cleanup`);
        await cleanUp(call, [volume]);
      }
      removeGuest(cluster, requireGuest(cluster, tunnel.guest.type, { node, vmid: tunnel.guest.vmid }));
    });
  } catch (error) {
    if (error instanceof WorkerKilled) throw error;
    log.fail(describeError(error));
  }
  await line.close();
}

/** A guest on its way. */
export interface TransferContext {
  readonly line: TunnelClient;
  readonly log: MigrationLog;
  /** Ids of the volumes that were begun: those of their copies as soon as there are any. */
  readonly sent: string[];
}

/** Sends all volumes, then the configuration. */
async function sendGuest(
  call: StorageCall,
  migration: RemoteMigration,
  sending: TransferContext,
): Promise<void> {
  const { guest } = migration;
  const { line, log } = sending;
  const scan = { guest, withLocalDisks: true, isRemote: true };
  const parcels = listVolumeTransfers(call, migration);
  for (const { to } of parcels) await line.send('bwlimit', { storages: [to] }, () => undefined);
  if (guest.type === 'qemu') scanVmVolumes(call.cluster, scan, log);
  else scanContainerVolumes(call.cluster, scan, log);
  if (guest.type === 'qemu' && parcels.length > 0) log.write('copying local disk images');
  const copies = new Map<string, string>();
  for (const parcel of parcels) {
    const volume = describeVolume(parcel.volume);
    sending.sent.push(volume);
    const copy = describeVolume(await transferVolume(call, parcel, sending));
    sending.sent.splice(-1, 1, copy);
    copies.set(volume, copy);
    log.write(`volume '${volume}' is '${copy}' on the target`);
    breakTransfer(call, line, 'imported');
  }
  for (const { key, from, to } of listBridgeChanges(guest, migration.bridges)) {
    log.write(`mapped: ${key} from ${from} to ${to}`);
  }
  const config = buildTargetConfig(migration, copies);
  await line.send('config', { conf: renderConfig(config), 'firewall-config': null }, (target) =>
    importConfig(target, line.tunnel, config),
  );
}

/** Of a container the log says which volume failed. */
async function transferVolume(
  call: StorageCall,
  parcel: VolumeTransfer,
  sending: TransferContext,
): Promise<Volume> {
  try {
    return await sendVolume(call, parcel, sending);
  } catch (error) {
    if (!(error instanceof ApiError) || sending.line.tunnel.guest.type === 'qemu') throw error;
    const what = `storage migration for '${describeVolume(parcel.volume)}' to storage '${parcel.to}'`;
    throw serverError(`${what} failed - ${describeError(error)}`);
  }
}

function listVolumeTransfers({ cluster, node }: StorageCall, migration: RemoteMigration): VolumeTransfer[] {
  const { guest, storages, limit } = migration;
  return listMovingDrives(guest).flatMap((drive) => {
    const id = parseVolumeId(drive.volume);
    const from = id && cluster.storages.get(id.storage);
    const volume = id && cluster.volumes.find(id.storage, id.name, node);
    return from && volume ? [{ volume, from, to: mapId(storages, from.id), limit }] : [];
  });
}

/** The configuration that a guest has over there. `copies` tells what became of each volume id. */
function buildTargetConfig(
  { guest, bridges }: Pick<RemoteMigration, 'guest' | 'bridges'>,
  copies: ReadonlyMap<string, string>,
): Map<string, string> {
  const config = new Map(guest.config);
  for (const drive of listConfigVolumes(config)) {
    const copy = copies.get(drive.volume);
    if (copy !== undefined) config.set(drive.key, formatDrive(changeDrive(drive, copy)));
  }
  for (const { key, from, to } of listBridgeChanges(guest, bridges)) {
    config.set(key, (config.get(key) ?? '').replace(`bridge=${from}`, `bridge=${to}`));
  }
  return config;
}

/** Which bridge each network card is plugged into here and over there. */
function listBridgeChanges(
  { config }: Guest,
  bridges: RemoteMigration['bridges'],
): { readonly key: string; readonly from: string; readonly to: string }[] {
  return [...config].flatMap(([key, value]) => {
    const from = readBridge(key, value);
    return from === undefined ? [] : [{ key, from, to: mapId(bridges, from) }];
  });
}
