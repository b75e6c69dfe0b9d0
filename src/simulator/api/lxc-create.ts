import { describeError } from '../../lib/hub-error.ts';
import { listConfigVolumes, parseDrive, parseVolumeId } from '../engine/drives.ts';
import type { Guest } from '../engine/guests.ts';
import { describeVolume } from '../engine/volumes.ts';
import { parameterError, permissionError, serverError, WorkerKilled } from '../errors.ts';
import { removeGuest } from '../guests/destroy.ts';
import { requireUnlocked } from '../guests/guest-lock.ts';
import { renewMac } from '../guests/identity.ts';
import { requireBridges, requirePrivilege } from '../guests/privileges.ts';
import { adoptBackupIdentity, checkBackupOwner, readUid } from '../guests/restore.ts';
import { explainTaken, reserveVmid } from '../guests/vmids.ts';
import { describePath, requireUsable } from '../storage/access.ts';
import { allocateVolume, freeVolume } from '../storage/allocation.ts';
import { describeMkfs, describeTar } from '../storage/container-logs.ts';
import { holdsDisks } from '../storage/content.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { convertToBase } from '../storage/volumes.ts';
import { formatSize } from '../world/schema.ts';
import { type ApiCall, forkWorker } from './call.ts';

interface Creation {
  /** The volume ID of the archive that holds the container's files. */
  readonly archive: string;
  readonly storage: string;
  /** The size of the root file system in bytes. */
  readonly size: number;
  readonly options: ReadonlyMap<string, string>;
}

const creationParameters = new Set([
  'node',
  'vmid',
  'ostemplate',
  'rootfs',
  'restore',
  'storage',
  'force',
  'allow-identity-mismatch',
]);

/**
 * Handles `POST /nodes/{node}/lxc` for a container with new volumes, or for the backup of a root file system
 * that is restored. It follows `create_vm` in pve-container's `API2/LXC.pm`.
 */
export function createContainer(call: ApiCall): Promise<string> {
  const { cluster, identity, node, parameters } = call;
  const vmid = parameters.requireInteger('vmid');
  cluster.requireQuorum(node);
  const isRestore = parameters.flag('restore') === true;
  const existing = isRestore && parameters.flag('force') ? cluster.guests.find(vmid, 'lxc', node) : undefined;
  const taken = explainTaken(cluster, vmid);
  if (existing) requireUnlocked(existing);
  else if (taken !== undefined) throw serverError(taken);
  if (!cluster.permissions.has(identity, `/vms/${vmid}`, 'VM.Allocate')) throw permissionError();
  const options = new Map(parameters.entries().filter(([key]) => !creationParameters.has(key)));
  requireBridges(cluster, identity, options);
  const archive = parameters.require('ostemplate');
  const creation = isRestore
    ? readRestore(call, { archive, options })
    : { ...parseNewVolume('rootfs', parameters.text('rootfs') ?? ''), archive, options };
  checkStorage(call, creation.storage);
  const refuse = (reason: string) =>
    serverError(`unable to ${isRestore ? 'restore' : 'create'} CT ${vmid} - ${reason}`);
  const previous = readUid(existing?.config.get('meta'));
  const allowsMismatch = parameters.flag('allow-identity-mismatch') ?? false;
  const guest = existing ?? reserveVmid(cluster, { vmid, type: 'lxc', node }, { refuse });
  return forkWorker(call, { type: isRestore ? 'vzrestore' : 'vzcreate', id: vmid }, async (work) => {
    try {
      await (isRestore
        ? restore(work, guest, { ...creation, previous, allowsMismatch })
        : extractArchive(work, guest, creation));
    } catch (error) {
      if (error instanceof WorkerKilled) throw error;
      if (!existing) removeGuest(cluster, guest);
      throw refuse(describeError(error));
    }
  });
}

/** Parses `rootfs` or a mount point, whose volume has the form `<storage>:<GiB>`. */
function parseNewVolume(key: string, value: string) {
  const id = parseVolumeId(parseDrive(key, value).volume);
  const gibibytes = Number(id?.name);
  if (!id || !(gibibytes > 0)) throw parameterError({ [key]: 'the simulator needs <storage>:<GiB>' });
  return { storage: id.storage, size: Math.floor(gibibytes * 1024) * 1024 ** 2 };
}

/** The request's options take precedence over those in the backup. */
function readRestore(
  { cluster, node, parameters }: ApiCall,
  { archive, options }: Pick<Creation, 'archive' | 'options'>,
): Creation {
  const backup = cluster.volumes.findById(archive, node)?.backup;
  if (!backup) throw serverError(`volume '${archive}' does not exist`);
  return {
    archive,
    storage: parameters.text('storage') ?? 'local',
    size: backup.rootSize,
    options: new Map([...Object.entries(backup.config), ...options]),
  };
}

function checkStorage({ cluster, identity, node }: ApiCall, storage: string): void {
  if (!holdsDisks(requireUsable(cluster, storage, node), 'lxc'))
    throw parameterError({ storage: `storage '${storage}' does not support container directories` });
  requirePrivilege(cluster, identity, `/storage/${storage}`, 'Datastore.AllocateSpace');
}

/** The volumes of an overwritten container are freed last, so its new root file system has another name. */
async function restore(
  call: StorageCall,
  guest: Guest,
  creation: Creation & { readonly previous: string | undefined; readonly allowsMismatch: boolean },
): Promise<void> {
  const { cluster, worker, node } = call;
  const { archive, options, previous, allowsMismatch } = creation;
  const uids = { previous, saved: readUid(options.get('meta')) };
  worker.log(`recovering backed-up configuration from '${archive}'`);
  checkBackupOwner(call, guest, { ...uids, allowsMismatch });
  const replaced = listConfigVolumes(guest.config).flatMap(
    ({ volume }) => cluster.volumes.findById(volume, node) ?? [],
  );
  await extractArchive(call, guest, creation);
  worker.log('merging backed-up and given configuration..');
  for (const volume of replaced) await freeVolume(call, volume);
  for (const line of adoptBackupIdentity(cluster, guest, uids)) worker.log(line);
}

async function extractArchive(call: StorageCall, guest: Guest, creation: Creation): Promise<void> {
  const { cluster, node } = call;
  const { size, options } = creation;
  const archive = cluster.volumes.findById(creation.archive, node);
  if (!archive) throw serverError(`volume '${creation.archive}' does not exist`);
  const volume = await allocateFileSystem(call, guest, creation);
  if (archive.backup) call.worker.log(`restoring '${creation.archive}' now..`);
  for (const line of describeTar(
    describePath(cluster.requireStorage(archive.storage), archive.name),
    archive.size,
  ))
    call.worker.log(line);
  volume.data = archive.size;
  guest.firewall = archive.backup?.firewall ?? guest.firewall;
  volume.image = archive.image;
  const defaults = { arch: 'amd64', hostname: `CT${guest.vmid}`, memory: '512', swap: '512' };
  const config = new Map(Object.entries(defaults));
  for (const [key, value] of options)
    config.set(key, /^net\d+$/.test(key) ? renewMac(cluster, 'lxc', value, true) : value);
  if (!archive.backup && cluster.behaviourOn(node).keepsIdentity)
    config.set('meta', `ctime=${cluster.nowSeconds()}`);
  const root = archive.backup?.config['template'] === '1' ? await convertToBase(call, volume) : volume;
  config.set('rootfs', `${describeVolume(root)},size=${formatSize(size)}`);
  for (const [key, value] of options) {
    if (archive.backup || !/^mp\d+$/.test(key)) continue;
    const mounted = await allocateFileSystem(call, guest, parseNewVolume(key, value));
    config.set(key, `${value.replace(/^[^,]+/, describeVolume(mounted))},size=${formatSize(mounted.size)}`);
  }
  cluster.guests.replaceConfig(guest, config);
}

async function allocateFileSystem(
  call: StorageCall,
  { vmid }: Guest,
  { storage, size }: Pick<Creation, 'storage' | 'size'>,
) {
  const format = call.cluster.requireStorage(storage).type === 'zfspool' ? 'subvol' : 'raw';
  const volume = await allocateVolume(call, { storage, vmid, size, format });
  if (format === 'raw') for (const line of describeMkfs(volume)) call.worker.log(line);
  return volume;
}
