import { describeError } from '../../lib/hub-error.ts';
import { parseDrive, parseVolumeId } from '../engine/drives.ts';
import type { Guest } from '../engine/guests.ts';
import { describeVolume } from '../engine/volumes.ts';
import { parameterError, permissionError, serverError, WorkerKilled } from '../errors.ts';
import { removeGuest } from '../guests/destroy.ts';
import { renewMac } from '../guests/identity.ts';
import { requireBridges, requirePrivilege } from '../guests/privileges.ts';
import { explainTaken, reserveVmid } from '../guests/vmids.ts';
import { requireUsable } from '../storage/access.ts';
import { allocateVolume } from '../storage/allocation.ts';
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

const creationParameters = new Set(['node', 'vmid', 'ostemplate', 'rootfs', 'restore', 'storage']);

/**
 * Handles `POST /nodes/{node}/lxc` for a container with new volumes, or for the backup of a root file system
 * that is restored under a free VMID. It follows `create_vm` in pve-container's `API2/LXC.pm`.
 * No recording covers it.
 */
export function createContainer(call: ApiCall): Promise<string> {
  const { cluster, identity, node, parameters } = call;
  const vmid = parameters.requireInteger('vmid');
  cluster.requireQuorum(node);
  const taken = explainTaken(cluster, vmid);
  if (taken !== undefined) throw serverError(taken);
  if (!cluster.permissions.has(identity, `/vms/${vmid}`, 'VM.Allocate')) throw permissionError();
  const options = new Map(parameters.entries().filter(([key]) => !creationParameters.has(key)));
  requireBridges(cluster, identity, options);
  const isRestore = parameters.flag('restore') === true;
  const archive = parameters.require('ostemplate');
  const creation = isRestore
    ? readRestore(call, { archive, options })
    : { ...parseNewVolume('rootfs', parameters.text('rootfs') ?? ''), archive, options };
  checkStorage(call, creation.storage);
  const refuse = (reason: string) =>
    serverError(`unable to ${isRestore ? 'restore' : 'create'} CT ${vmid} - ${reason}`);
  const guest = reserveVmid(cluster, { vmid, type: 'lxc', node }, { refuse });
  return forkWorker(call, { type: isRestore ? 'vzrestore' : 'vzcreate', id: vmid }, async (work) => {
    try {
      await extractArchive(work, guest, creation);
    } catch (error) {
      if (error instanceof WorkerKilled) throw error;
      removeGuest(cluster, guest);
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

async function extractArchive(call: StorageCall, guest: Guest, creation: Creation): Promise<void> {
  const { cluster, node } = call;
  const { size, options } = creation;
  const archive = cluster.volumes.findById(creation.archive, node);
  if (!archive) throw serverError(`volume '${creation.archive}' does not exist`);
  const volume = await allocateFileSystem(call, guest, creation);
  volume.data = archive.size;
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

function allocateFileSystem(
  call: StorageCall,
  { vmid }: Guest,
  { storage, size }: Pick<Creation, 'storage' | 'size'>,
) {
  const format = call.cluster.requireStorage(storage).type === 'zfspool' ? 'subvol' : 'raw';
  return allocateVolume(call, { storage, vmid, size, format });
}
