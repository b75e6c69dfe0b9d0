import { describeError } from '../../lib/hub-error.ts';
import type { Cluster } from '../engine/cluster.ts';
import { changeDrive, formatDrive, isCloudinit, resetEfiSize } from '../engine/drives.ts';
import { describeConfigPath, type Guest } from '../engine/guests.ts';
import type { IdMap } from '../engine/id-map.ts';
import { describeVolume, inheritContents, type Volume } from '../engine/volumes.ts';
import { ImageNotCreated, serverError, WorkerKilled, WorkerStopped } from '../errors.ts';
import { allocateVolume, cleanUp, freeVolume } from '../storage/allocation.ts';
import { measureData } from '../storage/copy.ts';
import { explainNoTransfer } from '../storage/kinds.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { translateVolumeName } from '../storage/volume-names.ts';
import { formatSize } from '../world/schema.ts';
import { defaultLockWait, requireUnlocked, withFileLock, withGuestLock } from './guest-lock.ts';
import { listLocalResources, listMissingMappings } from './host-devices.ts';
import { sendImage } from './image-transfer.ts';
import { MigrationLog } from './migration-log.ts';
import { checkTargetStorages, scanVolumes, type LocalVolume } from './migration-volumes.ts';
import { setRunning } from './power.ts';

/** The duration of a migration's cleanup phase in milliseconds. */
const finishTime = 500;
/** How long a stopped task may clean up before Proxmox kills it, in milliseconds. */
const killGraceTime = 5000;

/** Migrates a guest to another node while holding the guest's file lock. */
export async function migrateGuest(call: StorageCall, migration: Migration): Promise<void> {
  const { vmid, type } = migration.guest;
  const path = `/var/lock/pve-manager/pve-migrate-${vmid}`;
  await withFileLock(call, { path, mode: 'exclusive', timeout: defaultLockWait }, () =>
    withGuestLock(call, { type, vmid }, () => run(call, migration)),
  );
}

async function run(call: StorageCall, migration: Migration): Promise<void> {
  const { cluster } = call;
  const { guest, target } = migration;
  const log = new MigrationLog(call);
  const copies: CopiedVolume[] = [];
  try {
    await prepareMigration(call, migration, log);
    const kind = guest.type === 'qemu' ? 'VM' : 'CT';
    log.write(
      `starting migration of ${kind} ${guest.vmid} to node '${target}' (${cluster.nodes.get(target)?.ip})`,
    );
    cluster.requireWritable(call.node, describeConfigPath(guest.type, guest.node, guest.vmid));
    call.cluster.guests.setLock(guest, 'migrate');
    await copyOrRollBack(call, { migration, log, copies });
  } catch (error) {
    if (error instanceof WorkerKilled) throw error;
    log.write(`ERROR: migration aborted (duration ${log.duration()}): ${describeError(error)}`);
    throw serverError('migration aborted');
  }
  moveConfig(call, migration, copies);
  await finish(call, { migration, log, copies });
}

interface CopiedVolume {
  readonly local: LocalVolume;
  readonly copy: Volume;
}

interface Phase {
  readonly migration: Migration;
  readonly log: MigrationLog;
  readonly copies: CopiedVolume[];
}

/**
 * Copies the local volumes. On failure, removes the copies and unlocks the source. If the task is stopped, a thin
 * volume with unflushed data stays open, so it remains and the task is killed, as recorded on Proxmox VE 9.2.
 */
async function copyOrRollBack(call: StorageCall, { migration, log, copies }: Phase): Promise<void> {
  try {
    const locals = scanVolumes(call.cluster, migration, log).map((local) => addMissingSize(local, log));
    breakEarly(call, migration);
    await copyAll(call, { migration, log, copies }, locals);
  } catch (error) {
    if (error instanceof WorkerKilled) throw error;
    log.write(`ERROR: ${describeError(error)}`);
    log.write('aborting phase 1 - cleanup resources');
    const volumes = copies.map(({ copy }) => copy);
    const closed = error instanceof WorkerStopped ? volumes.filter(({ cache }) => !cache) : volumes;
    await cleanUp({ ...call, node: migration.target }, closed);
    call.cluster.guests.setLock(migration.guest, undefined);
    if (closed.length < volumes.length) {
      await call.cluster.clock.sleep(killGraceTime);
      throw new WorkerKilled();
    }
    throw error;
  }
}

/** A cloud-init drive has no `size` option until it is cloned or migrated. */
function addMissingSize(local: LocalVolume, log: MigrationLog): LocalVolume {
  const { drive, volume } = local;
  if (!isCloudinit(drive) || drive.options.has('size')) return local;
  const size = formatSize(volume.size);
  log.write(`drive '${drive.key}': size of disk '${drive.volume}' updated from 0T to ${size}`);
  return { ...local, drive: changeDrive(drive, drive.volume, { size }) };
}

function breakEarly({ cluster }: StorageCall, { guest }: Migration): void {
  const broken = cluster.faults.trigger(
    'migration-breaks',
    (fault) => fault.when === 'early' && (fault.vmid === undefined || fault.vmid === guest.vmid),
  );
  if (broken) throw serverError(broken.message);
}

async function copyAll(
  call: StorageCall,
  { migration, log, copies }: Phase,
  locals: readonly LocalVolume[],
): Promise<void> {
  if (locals.length > 0 && migration.guest.type === 'qemu') log.write('copying local disk images');
  for (const local of locals) {
    const { volume, to } = local;
    const reason = explainNoTransfer({ type: local.from.type, format: volume.format }, to.type);
    if (reason) {
      throw serverError(
        `storage migration for '${describeVolume(volume)}' to storage '${to.id}' failed - ${reason}`,
      );
    }
    const targetCall = { ...call, node: migration.target, worker: log.prefix(call.worker) };
    const spec = { storage: to.id, vmid: migration.guest.vmid, size: volume.size, format: volume.format };
    const name = translateVolumeName(volume, { from: local.from.type, to: to.type });
    const copy = await allocateVolume(targetCall, { ...spec, ...(name === undefined ? {} : { name }) }).catch(
      (error: unknown) => {
        if (!(error instanceof ImageNotCreated)) throw error;
        log.write(error.cleanupLine);
        log.write(error.message);
        const source = describeVolume(volume);
        throw serverError(
          `storage migration for '${source}' to storage '${to.id}' failed - command 'set -o pipefail && pvesm export ${source} | /usr/bin/ssh -- pvesm import' failed: exit code 255`,
        );
      },
    );
    copy.isMigrated = true;
    // ZFS sends a volume with its snapshots.
    copy.snapshot = volume.snapshot;
    copies.push({ local, copy });
    await sendImage(call, { local, copy, target: migration.target, log });
    inheritContents(copy, volume, measureData(call.cluster, volume));
    log.write(`successfully imported '${describeVolume(copy)}'`);
    log.write(`volume '${describeVolume(volume)}' is '${describeVolume(copy)}' on the target`);
  }
}

function moveConfig(
  { cluster }: StorageCall,
  { guest, target }: Migration,
  copies: readonly CopiedVolume[],
): void {
  cluster.guests.change(guest, () => {
    for (const { local, copy } of copies) {
      guest.config.set(local.drive.key, formatDrive(changeDrive(local.drive, describeVolume(copy))));
    }
    resetEfiSize(guest.config);
    guest.node = target;
  });
  if (guest.running) setRunning(cluster, guest, true);
}

/** Frees the source volumes and unlocks the guest. On failure, the guest stays on the target node. */
async function finish(call: StorageCall, { migration, log, copies }: Phase): Promise<void> {
  const { cluster, worker } = call;
  const { guest } = migration;
  const broken = cluster.faults.trigger(
    'migration-breaks',
    (fault) => fault.when === 'late' && (fault.vmid === undefined || fault.vmid === guest.vmid),
  );
  if (guest.type === 'lxc') {
    log.write(describeStateTransfer(cluster, migration));
    log.write('start final cleanup');
  }
  await worker.sleep(finishTime);
  if (broken) {
    log.write(`ERROR: ${broken.message}`);
    log.write(`ERROR: migration finished with problems (duration ${log.duration()})`);
    throw serverError('migration problems');
  }
  for (const { local } of copies) await freeVolume(call, local.volume);
  call.cluster.guests.setLock(guest, undefined);
  cluster.counts.migrations += 1;
  log.write(`migration finished successfully (duration ${log.duration()})`);
}

/** The command that hands a container's replication state to the target node. */
function describeStateTransfer(cluster: Cluster, { guest, target }: Migration): string {
  const hosts = `-o 'UserKnownHostsFile=/etc/pve/nodes/${target}/ssh_known_hosts' -o 'GlobalKnownHostsFile=none'`;
  const ssh = `/usr/bin/ssh -e none -o 'BatchMode=yes' -o 'HostKeyAlias=${target}' ${hosts}`;
  return `# ${ssh} root@${cluster.requireNode(target).ip} pvesr set-state ${guest.vmid} \\''{}'\\'`;
}

export interface Migration {
  readonly guest: Guest;
  readonly target: string;
  readonly map: IdMap;
  /** Whether a stopped guest that uses local devices may be migrated. */
  readonly force?: boolean | undefined;
  /** Whether a running VM with local disks may be migrated. */
  readonly withLocalDisks?: boolean | undefined;
}

/** Milliseconds needed to connect to the target node. */
const connectTime = 500;

/** Checks the guest's lock, local devices, target storages and connectivity before a migration starts. */
async function prepareMigration(call: StorageCall, migration: Migration, log: MigrationLog): Promise<void> {
  const { cluster, worker } = call;
  const { guest, target, map } = migration;
  requireUnlocked(guest);
  if (guest.type === 'qemu') checkDevices(cluster, migration, log);
  checkTargetStorages(cluster, guest, { target, map });
  await worker.sleep(connectTime);
  if (!cluster.canReach(call.node, target))
    throw serverError(`Can't connect to destination address using public key`);
  if ([call.node, target].every((node) => cluster.behaviourOn(node).checksConfigOnTarget))
    log.write('ssh tunnel ver 1');
}

function checkDevices(cluster: Cluster, { guest, target, force }: Migration, log: MigrationLog): void {
  const { blocking, mapped } = listLocalResources(guest.config, guest.running);
  if (blocking.length > 0) {
    if (guest.running || !force)
      throw serverError(`can't migrate VM which uses local devices: ${blocking.join(', ')}`);
    log.write('migrating VM which uses local devices');
  }
  if (mapped.length === 0) return;
  const missing = listMissingMappings(cluster, guest.config, target);
  if (missing.length > 0)
    throw serverError(`can't migrate to '${target}': missing mapped devices ${missing.join(', ')}`);
  if (guest.running) {
    const names = mapped.map(({ key, name }) => `${key}:${name}`).join(', ');
    throw serverError(`can't live migrate running VM which uses following mapped devices: ${names}`);
  }
  log.write('migrating VM which uses mapped local devices');
}
