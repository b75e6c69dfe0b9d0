import type { Cluster, Storage } from '../engine/cluster.ts';
import {
  isCdrom,
  isCloudinit,
  isTpmState,
  listConfigVolumes,
  listDrives,
  parseVolumeId,
  type Drive,
} from '../engine/drives.ts';
import type { Guest } from '../engine/guests.ts';
import { mapId, type IdMap } from '../engine/id-map.ts';
import type { Volume } from '../engine/volumes.ts';
import { serverError } from '../errors.ts';
import { requireUsable } from '../storage/access.ts';
import { holdsDisks } from '../storage/content.ts';
import { isBaseInUse } from '../storage/volumes.ts';
import type { MigrationLog } from './migration-log.ts';

/** Throws if a target storage is unavailable on the target node or does not allow the content type. */
export function checkTargetStorages(
  cluster: Cluster,
  guest: Guest,
  to: { target: string; map: IdMap },
): void {
  for (const drive of listConfigVolumes(guest.config)) {
    const id = parseVolumeId(drive.volume);
    if (!id || (isCdrom(drive) && !isCloudinit(drive))) continue;
    const source = requireUsable(cluster, id.storage, guest.node);
    const targetId = source.shared ? source.id : mapId(to.map, source.id);
    const storage = requireUsable(cluster, targetId, to.target);
    if (!holdsDisks(storage, guest.type)) {
      const content = guest.type === 'qemu' ? 'vm images' : 'CT rootdirs';
      throw serverError(`storage '${targetId}' does not support ${content}`);
    }
  }
}

/** A local volume to migrate, with its source and target storages. */
export interface LocalVolume {
  readonly drive: Drive;
  readonly volume: Volume;
  readonly from: Storage;
  readonly to: Storage;
}

export interface ImageTransfer {
  readonly local: LocalVolume;
  /** The volume on the target node. */
  readonly copy: Volume;
  readonly target: string;
  readonly log: MigrationLog;
}

function listLocalVolumes(cluster: Cluster, guest: Guest, map: IdMap): LocalVolume[] {
  return listLocalDrives(cluster, guest).flatMap((drive) => {
    const id = parseVolumeId(drive.volume);
    const from = id && cluster.storages.get(id.storage);
    const volume = id && cluster.volumes.find(id.storage, id.name, guest.node);
    const to = from && cluster.storages.get(mapId(map, from.id));
    return from && volume && to && !isIso(drive) ? [{ drive, volume, from, to }] : [];
  });
}

/** Lists node-local drives and unused volumes, including ISO images and devices, sorted by volume ID. */
function listLocalDrives(cluster: Cluster, guest: Guest): Drive[] {
  const isLocal = ({ volume }: Drive): boolean => {
    const id = parseVolumeId(volume);
    return id ? cluster.storages.get(id.storage)?.shared === false : volume.startsWith('/');
  };
  return sortDrives(listConfigVolumes(guest.config).filter(isLocal));
}

/** Lists the drives and unused volumes involved in a remote migration, sorted by volume ID. */
export function listMovingDrives({ config }: Guest): Drive[] {
  return sortDrives(
    listConfigVolumes(config).filter(
      ({ volume }) => parseVolumeId(volume) !== undefined || volume.startsWith('/'),
    ),
  );
}

function sortDrives(drives: readonly Drive[]): Drive[] {
  return drives.toSorted((left, right) => (left.volume < right.volume ? -1 : 1));
}

function isIso(drive: Drive): boolean {
  return isCdrom(drive) && !isCloudinit(drive);
}

/** Options for the pre-migration volume scan. */
export interface Scan {
  readonly guest: Guest;
  readonly map: IdMap;
  /** Whether a running VM with local disks may be migrated. */
  readonly withLocalDisks?: boolean | undefined;
}

/** The guest whose volumes are scanned. If `isRemote` is true, shared volumes are included. */
type ScanTarget = Pick<Scan, 'guest' | 'withLocalDisks'> & { readonly isRemote?: boolean };

/** Logs and returns the guest's local volumes. Throws if any of them cannot be migrated. */
export function scanVolumes(cluster: Cluster, scan: Scan, log: MigrationLog): LocalVolume[] {
  const { guest } = scan;
  const locals = listLocalVolumes(cluster, guest, scan.map);
  if (guest.type === 'lxc') scanContainerVolumes(cluster, scan, log);
  else scanVmVolumes(cluster, scan, log);
  return locals;
}

/** Logs the VM volumes to transfer. Throws if any of them cannot be migrated. */
export function scanVmVolumes(cluster: Cluster, scan: ScanTarget, log: MigrationLog): void {
  const { guest, isRemote } = scan;
  const drives = isRemote ? listMovingDrives(guest) : listLocalDrives(cluster, guest);
  for (const drive of drives) log.write(describeDrive(drive));
  const blocked = drives.flatMap((drive) => {
    const reason = explainBlocked(cluster, scan, drive);
    return reason === undefined ? [] : [`can't migrate local disk '${drive.volume}': ${reason}`];
  });
  const host = listDrives(guest.config).filter(({ volume }) => volume === 'cdrom');
  const lines = [...blocked, ...host.map(() => `can't migrate local cdrom drive`)];
  for (const line of lines) log.write(line);
  if (lines.length > 0)
    throw serverError(`Problem found while scanning volumes - can't migrate VM - check log`);
  for (const drive of drives) {
    const base = findBaseName(cluster.volumes.findById(drive.volume, guest.node));
    if (base === undefined) continue;
    const reason = `can't migrate '${drive.volume}' as it's a clone of '${base}'`;
    const location = `at /usr/share/perl5/PVE/QemuMigrate.pm line 540${isRemote ? ', <GEN2048> line 2' : ''}.`;
    throw serverError(`Problem found while scanning volumes - ${reason} ${location}`);
  }
}

function describeDrive(drive: Drive): string {
  const { volume, key } = drive;
  if (isCloudinit(drive) || isTpmState(drive))
    return `found generated disk '${volume}' (in current VM config)`;
  if (volume.startsWith('/')) return `found local disk '${volume}'`;
  return `found local disk '${volume}' (${key.startsWith('unused') ? 'unused' : 'attached'})`;
}

/** Returns the reason that Proxmox logs if the drive blocks migration, otherwise undefined. */
function explainBlocked(
  cluster: Cluster,
  { guest, withLocalDisks, isRemote }: ScanTarget,
  drive: Drive,
): string | undefined {
  if (drive.volume.startsWith('/')) return 'local file/device';
  if (isCloudinit(drive)) return undefined;
  const isAttached = !isTpmState(drive) && !drive.key.startsWith('unused');
  if (guest.running && isAttached && !withLocalDisks)
    return `can't live migrate attached local disks without with-local-disks option`;
  if (isIso(drive)) return 'local cdrom image';
  const volume = cluster.volumes.findById(drive.volume, guest.node);
  if (volume?.vmid !== undefined && volume.vmid !== guest.vmid)
    return `owned by other VM (owner = VM ${volume.vmid})`;
  if (isRemote && isInSnapshot(guest, drive)) return 'remote migration with snapshots not supported yet';
  return volume && isBaseInUse({ cluster }, volume) ? 'referenced by linked clone(s)' : undefined;
}

/** Logs the container volumes to transfer. Throws if any of them cannot be migrated. */
export function scanContainerVolumes(
  cluster: Cluster,
  { guest, isRemote }: ScanTarget,
  log: MigrationLog,
): void {
  for (const drive of isRemote ? [] : listDrives(guest.config)) {
    const id = parseVolumeId(drive.volume);
    if (id && cluster.storages.get(id.storage)?.shared)
      log.write(`volume '${drive.volume}' is on shared storage '${id.storage}'`);
  }
  const drives = isRemote ? listMovingDrives(guest) : listLocalDrives(cluster, guest);
  for (const { volume } of drives) log.write(`found local volume '${volume}' (in current VM config)`);
  const lines = drives.flatMap((drive) => {
    const volume = cluster.volumes.findById(drive.volume, guest.node);
    if (isRemote && isInSnapshot(guest, drive))
      return [
        `can't migrate local volume '${drive.volume}': remote migration with snapshots not supported yet`,
      ];
    const base = findBaseName(volume);
    const isForeign = volume?.vmid !== undefined && volume.vmid !== guest.vmid;
    if (!isForeign && base === undefined) return [];
    const reason = isForeign
      ? `owned by other guest (owner = ${volume.vmid})`
      : `clone of '${base}' at /usr/share/perl5/PVE/LXC/Migrate.pm line 323.`;
    return [`can't migrate local volume '${drive.volume}': ${reason}`];
  });
  for (const line of lines) log.write(line);
  if (lines.length > 0) throw serverError(`can't migrate CT - check log`);
}

function isInSnapshot({ snapshots }: Guest, { volume }: Drive): boolean {
  return [...snapshots.values()].some(({ config }) =>
    Object.values(config).some((line) => line.split(',')[0] === volume),
  );
}

/** Returns the name of a linked clone's base volume, or undefined if no base is recorded. */
function findBaseName(volume: Volume | undefined): string | undefined {
  return volume?.parent?.split('/').at(-1);
}
