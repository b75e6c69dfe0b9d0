import { z } from 'zod';
import { describeError } from '../../lib/hub-error.ts';
import {
  changeDrive,
  formatDrive,
  listConfigVolumes,
  parseVolumeId,
  resetEfiSize,
} from '../engine/drives.ts';
import { renderConfig, type Guest } from '../engine/guests.ts';
import { mapId, type IdMap } from '../engine/id-map.ts';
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
import { shakeHands } from './handshake.ts';
import { importConfig } from './import.ts';
import { breakTransfer, TunnelClient } from './tunnel-client.ts';
import type { Tunnel } from './tunnel.ts';
import { sendVolume, type VolumeTransfer } from './volume-transfer.ts';

export interface RemoteMigration {
  readonly guest: Guest;
  readonly client: RemoteClient;
  /** The node in the target cluster that receives the guest. */
  readonly target: string;
  /** The VMID that the guest will have on the target cluster. */
  readonly vmid: number;
  readonly storages: IdMap;
  readonly bridges: IdMap;
  /** Whether to delete the source guest after the migration. If it is kept, it remains locked. */
  readonly deletes: boolean;
  /** Whether the guest may get a new `uid` if a guest of the target cluster has its own. */
  readonly allowsNewUid: boolean;
  /** The bandwidth limit in bytes per second, or undefined if unlimited. */
  readonly limit: number | undefined;
}

/** Migrates a guest to another cluster while holding the guest's file lock. */
export async function migrateRemotely(call: StorageCall, migration: RemoteMigration): Promise<void> {
  const { vmid, type } = migration.guest;
  const path = `/var/lock/pve-manager/pve-migrate-${vmid}`;
  await withFileLock(call, { path, mode: 'exclusive', timeout: defaultLockWait }, () =>
    withGuestLock(call, { type, vmid }, () => run(call, migration)),
  );
}

async function run(call: StorageCall, migration: RemoteMigration): Promise<void> {
  const log = new MigrationLog(call);
  let connection: TunnelClient | undefined;
  try {
    connection = await connectTunnel(call, migration, log);
    await sendOrRollBack(call, migration, { connection, log, sent: [] });
  } catch (error) {
    if (error instanceof WorkerKilled) {
      void connection?.close();
      throw error;
    }
    log.fail(`migration aborted (duration ${log.duration()}): ${describeError(error)}`);
    throw serverError('migration aborted');
  }
  await finishRemotely(call, migration, { connection, log });
}

/** Transfers the guest. On failure, unlocks the source guest and tries to delete the partial copy. */
async function sendOrRollBack(
  call: StorageCall,
  migration: RemoteMigration,
  context: TransferContext,
): Promise<void> {
  const { guest } = migration;
  const { connection, log } = context;
  try {
    const kind = guest.type === 'qemu' ? 'VM' : 'CT';
    const { host } = migration.client.endpoint;
    log.write(`starting migration of ${kind} ${guest.vmid} to node '${migration.target}' (${host})`);
    call.cluster.guests.setLock(guest, 'migrate');
    breakTransfer(call, connection, 'opened');
    await sendGuest(call, migration, context);
  } catch (error) {
    if (error instanceof WorkerKilled) throw error;
    const reason = connection.explain(error);
    log.fail(describeError(reason));
    log.write('aborting phase 1 - cleanup resources');
    if (guest.type === 'lxc')
      for (const volume of context.sent)
        log.fail(`found stale volume copy '${volume}' on node '${migration.target}'`);
    call.cluster.guests.setLock(guest, undefined);
    await rollBack(connection, log);
    if (guest.type === 'lxc') log.write('start final cleanup');
    throw reason;
  }
}

/** How long a migration tunnel waits for the source node to connect, in milliseconds. */
const acceptTimeout = 300_000;

const openedSchema = z.object({ upid: z.string() });

/** Checks preconditions, starts the tunnel worker on the target and connects to it. */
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
  const connection = new TunnelClient(call, { network: client.network, tunnel, cluster, vmid: guest.vmid });
  try {
    await connection.send('version', {}, () => undefined);
  } catch (error) {
    void connection.close();
    throw error;
  }
  try {
    await shakeHands(call, migration, { connection, log });
  } catch (error) {
    if (!(error instanceof WorkerKilled)) await rollBack(connection, log);
    throw error;
  }
  if (guest.type === 'qemu') call.worker.log('websocket tunnel started');
  else log.write('websocket tunnel started');
  return connection;
}

/** Closes an unused migration tunnel after the time allowed for a client to connect has passed. */
async function abandon({ cluster }: StorageCall, tunnel: Tunnel | undefined): Promise<void> {
  await cluster.clock.sleep(acceptTimeout);
  tunnel?.disconnect();
}

function requireNoDevices(guest: Guest): void {
  const { blocking } = listLocalResources(guest.config, guest.running);
  if (blocking.length > 0)
    throw serverError(`can't migrate VM which uses local devices: ${blocking.join(', ')}`);
}

/** Lists the target storages for the guest's disks and ISO images. */
function listTargetStorages({ cluster, node }: StorageCall, { guest, storages }: RemoteMigration): string[] {
  const ids = listConfigVolumes(guest.config).flatMap(({ volume }) => parseVolumeId(volume)?.storage ?? []);
  return [...new Set(ids.map((id) => mapId(storages, requireUsable(cluster, id, node).id)))];
}

function listTargetBridges({ guest, bridges }: RemoteMigration): string[] {
  const used = [...guest.config].flatMap(([key, value]) => readBridge(key, value) ?? []);
  return [...new Set(used.map((bridge) => mapId(bridges, bridge)))];
}

/** Completes a remote migration. If this fails, both guests remain and the source guest stays locked. */
async function finishRemotely(
  call: StorageCall,
  { guest, deletes }: RemoteMigration,
  { connection, log }: { readonly connection: TunnelClient; readonly log: MigrationLog },
): Promise<void> {
  try {
    breakTransfer(call, connection, 'configured');
    if (guest.type === 'lxc') log.write('start final cleanup');
    await connection.send('unlock', {}, (target) => unlock(target, connection));
    breakTransfer(call, connection, 'unlocked');
    if (guest.type === 'qemu') await closeTunnel(connection);
    if (deletes) await removeSource(call, guest, { connection, log });
    if (guest.type === 'lxc') await closeTunnel(connection);
  } catch (error) {
    void connection.close();
    if (error instanceof WorkerKilled) throw error;
    if (error instanceof WorkerStopped)
      log.fail('received interrupt - delayed\nwriting to tunnel failed: broken pipe');
    else log.fail(describeError(connection.explain(error)));
    log.fail(`migration finished with problems (duration ${log.duration()})`);
    throw serverError('migration problems');
  }
  call.cluster.counts.migrations += 1;
  log.write(`migration finished successfully (duration ${log.duration()})`);
}

async function closeTunnel(connection: TunnelClient): Promise<void> {
  await connection.quit();
  await connection.close();
}

function unlock({ cluster, node }: StorageCall, { tunnel }: TunnelClient): void {
  const guest = requireGuest(cluster, tunnel.guest.type, { node, vmid: tunnel.guest.vmid });
  cluster.guests.setLock(guest, undefined);
  tunnel.lock = undefined;
  cluster.counts.arrivals += 1;
}

/**
 * Deletes the source guest. A stop request at this stage is logged and ignored. If deletion fails, the source
 * remains locked but the task still succeeds.
 */
async function removeSource(
  call: StorageCall,
  guest: Guest,
  { connection, log }: { readonly connection: TunnelClient; readonly log: MigrationLog },
): Promise<void> {
  const { clock } = call.cluster;
  const { worker } = call;
  let isLogged = false;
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

  function breakLate(stage: Extract<Fault, { kind: 'transfer-breaks' }>['at']): void {
    try {
      breakTransfer(call, connection, stage);
    } catch (error) {
      note(error);
    }
  }

  function note(error: unknown): void {
    if (!(error instanceof WorkerStopped)) throw error;
    if (!isLogged) log.fail('received interrupt - delayed');
    isLogged = true;
  }
}

/**
 * Removes the imported data and closes the tunnel. If the tunnel is broken, the data remains on the target.
 */
async function rollBack(connection: TunnelClient, log: MigrationLog): Promise<void> {
  const { tunnel } = connection;
  try {
    await connection.quit(async (call) => {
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
  await connection.close();
}

export interface TransferContext {
  readonly connection: TunnelClient;
  readonly log: MigrationLog;
  /** The volumes sent so far. Completed transfers use the target volume ID; others use the source ID. */
  readonly sent: string[];
}

/** Transfers the guest's volumes and then its configuration to the target cluster. */
async function sendGuest(
  call: StorageCall,
  migration: RemoteMigration,
  context: TransferContext,
): Promise<void> {
  const { guest } = migration;
  const { connection, log } = context;
  const scan = { guest, withLocalDisks: true, isRemote: true };
  const transfers = listVolumeTransfers(call, migration);
  for (const { to } of transfers) await connection.send('bwlimit', { storages: [to] }, () => undefined);
  if (guest.type === 'qemu') scanVmVolumes(call.cluster, scan, log);
  else scanContainerVolumes(call.cluster, scan, log);
  if (guest.type === 'qemu' && transfers.length > 0) log.write('copying local disk images');
  const copies = new Map<string, string>();
  for (const transfer of transfers) {
    const volume = describeVolume(transfer.volume);
    context.sent.push(volume);
    const copy = describeVolume(await transferVolume(call, transfer, context));
    context.sent.splice(-1, 1, copy);
    copies.set(volume, copy);
    log.write(`volume '${volume}' is '${copy}' on the target`);
    breakTransfer(call, connection, 'imported');
  }
  for (const { key, from, to } of listBridgeChanges(guest, migration.bridges)) {
    log.write(`mapped: ${key} from ${from} to ${to}`);
  }
  const config = buildTargetConfig(migration, copies);
  const { firewall } = guest;
  const sent = { conf: renderConfig(config), 'firewall-config': firewall ? JSON.stringify(firewall) : null };
  await connection.send('config', sent, (target) =>
    importConfig(target, connection.tunnel, { config, firewall }),
  );
}

/** Transfers a volume to the target cluster. For containers, error messages start with the volume ID. */
async function transferVolume(
  call: StorageCall,
  transfer: VolumeTransfer,
  context: TransferContext,
): Promise<Volume> {
  try {
    return await sendVolume(call, transfer, context);
  } catch (error) {
    if (!(error instanceof ApiError) || context.connection.tunnel.guest.type === 'qemu') throw error;
    const prefix = `storage migration for '${describeVolume(transfer.volume)}' to storage '${transfer.to}'`;
    throw serverError(`${prefix} failed - ${describeError(error)}`);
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

/** Builds the target configuration. `copies` maps source volume IDs to target volume IDs. */
function buildTargetConfig(
  { guest, bridges }: Pick<RemoteMigration, 'guest' | 'bridges'>,
  copies: ReadonlyMap<string, string>,
): Map<string, string> {
  const config = new Map(guest.config);
  for (const drive of listConfigVolumes(config)) {
    const copy = copies.get(drive.volume);
    if (copy !== undefined) config.set(drive.key, formatDrive(changeDrive(drive, copy)));
  }
  resetEfiSize(config);
  for (const { key, from, to } of listBridgeChanges(guest, bridges)) {
    config.set(key, (config.get(key) ?? '').replace(`bridge=${from}`, `bridge=${to}`));
  }
  return config;
}

/** Lists the source and target bridge of each NIC. */
function listBridgeChanges(
  { config }: Guest,
  bridges: RemoteMigration['bridges'],
): { readonly key: string; readonly from: string; readonly to: string }[] {
  return [...config].flatMap(([key, value]) => {
    const from = readBridge(key, value);
    return from === undefined ? [] : [{ key, from, to: mapId(bridges, from) }];
  });
}
