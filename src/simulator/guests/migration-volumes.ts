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
import type { Volume } from '../engine/volumes.ts';
import { parameterError, serverError } from '../errors.ts';
import { requireUsable } from '../storage/access.ts';
import { isBaseInUse } from '../storage/volumes.ts';
import type { MigrationLog } from './migration-log.ts';

/** Where local volumes go: by storage, and for all others. */
export interface StorageMap {
  readonly pairs: ReadonlyMap<string, string>;
  /** `1` = the same id. */
  readonly fallback: string | undefined;
}

/** Reads `1`, `store`, `a:b,c:d`, or pairs with one bare default. */
export function parseStorageMap(text: string | undefined): StorageMap {
  const pairs = new Map<string, string>();
  let fallback: string | undefined;
  for (const part of (text ?? '').split(/[,;\s]+/).filter((piece) => piece !== '')) {
    const [from = '', to] = part.split(':');
    if (to === undefined && fallback !== undefined) {
      throw parameterError({
        targetstorage: `failed to parse storage map: only one default mapping is allowed\n`,
      });
    }
    if (to === undefined) fallback = from;
    else pairs.set(from, to);
  }
  return { pairs, fallback };
}

/** The storage on the target that a local storage's volumes go to. */
function mapStorage(map: StorageMap, storage: string): string {
  const fallback = map.fallback === undefined || map.fallback === '1' ? storage : map.fallback;
  return map.pairs.get(storage) ?? fallback;
}

/** Refuses when a storage of the guest, as mapped, is not to be had on the target. */
export function checkTargetStorages(
  cluster: Cluster,
  guest: Guest,
  to: { target: string; map: StorageMap },
): void {
  for (const drive of listConfigVolumes(guest.config)) {
    const id = parseVolumeId(drive.volume);
    if (!id || (isCdrom(drive) && !isCloudinit(drive))) continue;
    const source = requireUsable(cluster, id.storage, guest.node);
    const wanted = source.shared ? source.id : mapStorage(to.map, source.id);
    const storage = requireUsable(cluster, wanted, to.target);
    if (!storage.content.includes(guest.type === 'qemu' ? 'images' : 'rootdir')) {
      const what = guest.type === 'qemu' ? 'vm images' : 'CT rootdirs';
      throw serverError(`storage '${wanted}' does not support ${what}`);
    }
  }
}

/** One local volume of a guest on its way to another node. */
export interface LocalVolume {
  readonly drive: Drive;
  readonly volume: Volume;
  readonly from: Storage;
  readonly to: Storage;
}

/** Local volumes with their targets, by volume id. */
function listLocalVolumes(cluster: Cluster, guest: Guest, map: StorageMap): LocalVolume[] {
  return listLocalDrives(cluster, guest).flatMap((drive) => {
    const id = parseVolumeId(drive.volume);
    const from = id && cluster.storages.get(id.storage);
    const volume = id && cluster.volumes.find(id.storage, id.name, guest.node);
    const to = from && cluster.storages.get(mapStorage(map, from.id));
    return from && volume && to && !isIso(drive) ? [{ drive, volume, from, to }] : [];
  });
}

/** Drives and unused volumes that only the guest's own node has, CD images and devices among them, by volume id. */
function listLocalDrives(cluster: Cluster, guest: Guest): Drive[] {
  const isLocal = ({ volume }: Drive): boolean => {
    const id = parseVolumeId(volume);
    return id ? cluster.storages.get(id.storage)?.shared === false : volume.startsWith('/');
  };
  return sortDrives(listConfigVolumes(guest.config).filter(isLocal));
}

/** Drives and unused volumes that have to be sent to another cluster, by volume id: all but empty CD drives. */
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

/** A CD drive with an image that belongs to no guest. */
function isIso(drive: Drive): boolean {
  return isCdrom(drive) && !isCloudinit(drive);
}

/** What a look through the volumes depends on. */
export interface Scan {
  readonly guest: Guest;
  readonly map: StorageMap;
  /** Disks of the node may be copied while the guest runs. */
  readonly withLocalDisks?: boolean | undefined;
}

/** Whose volumes are looked at. To another cluster (`isRemote`) everything has to be sent, shared volumes too. */
type ScanTarget = Pick<Scan, 'guest' | 'withLocalDisks'> & { readonly isRemote?: boolean };

/** Looks through a guest's volumes before a migration, tells what is local, and refuses what cannot move. */
export function scanVolumes(cluster: Cluster, scan: Scan, log: MigrationLog): LocalVolume[] {
  const { guest } = scan;
  const locals = listLocalVolumes(cluster, guest, scan.map);
  if (guest.type === 'lxc') scanContainerVolumes(cluster, scan, log);
  else scanVmVolumes(cluster, scan, log);
  return locals;
}

/** Tells what of a VM has to move, and refuses what cannot. */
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
    const base = findBaseName(findVolume(cluster, guest, drive));
    if (base === undefined) continue;
    const reason = `can't migrate '${drive.volume}' as it's a clone of '${base}'`;
    const place = `at /usr/share/perl5/PVE/QemuMigrate.pm line 540${isRemote ? ', <GEN2048> line 2' : ''}.`;
    throw serverError(`Problem found while scanning volumes - ${reason} ${place}`);
  }
}

function describeDrive(drive: Drive): string {
  const { volume, key } = drive;
  if (isCloudinit(drive) || isTpmState(drive))
    return `found generated disk '${volume}' (in current VM config)`;
  if (volume.startsWith('/')) return `found local disk '${volume}'`;
  return `found local disk '${volume}' (${key.startsWith('unused') ? 'unused' : 'attached'})`;
}

/** Why a drive keeps a VM from moving, as the log words it behind the volume; undefined when it does not. */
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
  const volume = findVolume(cluster, guest, drive);
  if (volume?.vmid !== undefined && volume.vmid !== guest.vmid)
    return `owned by other VM (owner = VM ${volume.vmid})`;
  if (isRemote && isInSnapshot(guest, drive)) return 'remote migration with snapshots not supported yet';
  return volume && isBaseInUse({ cluster }, volume) ? 'referenced by linked clone(s)' : undefined;
}

/** The same of a container. */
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
    const volume = findVolume(cluster, guest, drive);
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

/** Whether a snapshot of the guest needs the volume. */
function isInSnapshot({ snapshots }: Guest, { volume }: Drive): boolean {
  return [...snapshots.values()].some(({ config }) =>
    Object.values(config).some((line) => line.split(',')[0] === volume),
  );
}

function findVolume(cluster: Cluster, guest: Guest, { volume }: Drive): Volume | undefined {
  const id = parseVolumeId(volume);
  return id && cluster.volumes.find(id.storage, id.name, guest.node);
}

/** The base volume that a linked clone stands on, as far as its name tells. */
function findBaseName(volume: Volume | undefined): string | undefined {
  return volume?.parent?.split('/').at(-1);
}
