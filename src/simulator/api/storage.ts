import { createHash } from 'node:crypto';
import type { Storage } from '../engine/cluster.ts';
import { describeVolume, type Volume } from '../engine/volumes.ts';
import { serverError, parameterError, permissionError } from '../errors.ts';
import {
  describePath,
  isActive,
  isUsable,
  measureReportedSpace,
  measureUsed,
  requireActive,
} from '../storage/access.ts';
import { freeVolume } from '../storage/allocation.ts';
import {
  holdsDisks,
  isVolumeType,
  matchesContent,
  normaliseContent,
  volumeTypes,
} from '../storage/content.ts';
import { findKind, roundSize } from '../storage/kinds.ts';
import { describeThinPool } from '../storage/thin-pool.ts';
import { readFileFormat } from '../storage/volume-names.ts';
import { isBaseInUse } from '../storage/volumes.ts';
import { storageSchema } from '../world/schema.ts';
import { type ApiCall, forkWorker, type Handlers, waitForTask } from './call.ts';

const base = '/nodes/{node}/storage';
const emptyZvolBytes = 56 * 1024;
/** A migration can shrink a zvol by an indirect block, even between equal pools. Here, the first one always does. */
const indirectBlockBytes = 8 * 1024;

export const storageHandlers: Handlers = {
  'GET /storage': listDefinitions,
  'POST /storage': createDirectoryStorage,
  'PUT /storage/{storage}': updateStorage,
  'DELETE /storage/{storage}': deleteStorage,
  'GET /storage/{storage}': ({ cluster, parameters }) =>
    describeDefinition(
      cluster,
      cluster.requireStorage(parameters.require('storage')),
      digestDefinitions(cluster),
    ),
  [`GET ${base}`]: listNodeStorages,
  [`GET ${base}/{storage}/status`]: getState,
  [`GET ${base}/{storage}/content`]: listContent,
  [`GET ${base}/{storage}/content/{volume}`]: getAttributes,
  [`DELETE ${base}/{storage}/content/{volume}`]: deleteVolume,
  'GET /nodes/{node}/disks/lvmthin': ({ cluster, node }) =>
    [...cluster.storages.values()]
      .filter((storage) => storage.type === 'lvmthin' && isActive(cluster, storage, node))
      .map((storage) => describeThinPool(cluster, storage, node)),
};

/** Returns the storage status, even if the storage is disabled or restricted to other nodes. */
function getState(call: ApiCall): object {
  const storage = call.cluster.storages.get(call.parameters.require('storage'));
  if (!storage) throw parameterError({ storage: 'No such storage.' });
  const { storage: _id, used_fraction: _fraction, ...state } = describeState(call, storage);
  return state;
}

function checkContentTypes({ cluster, node, parameters }: ApiCall): void {
  const unknown = cluster.behaviourOn(node).hasVolumeTypes
    ? undefined
    : parameters.list('content').find(isVolumeType);
  if (unknown !== undefined)
    throw parameterError({ content: `invalid format - invalid content type '${unknown}'\n` });
}

function createDirectoryStorage(call: ApiCall): object {
  const { cluster, parameters } = call;
  checkContentTypes(call);
  const id = parameters.require('storage');
  if (cluster.storages.has(id))
    throw serverError(`create storage failed: storage ID '${id}' already defined`);
  const content = parameters.text('content')?.split(',');
  cluster.setStorage(storageSchema.parse({ id, type: 'dir', path: parameters.require('path'), content }));
  return { storage: id, type: 'dir' };
}

/** The refusals follow `update` in pve-storage's `API2/Storage/Config.pm`. */
function updateStorage(call: ApiCall): object {
  const { cluster, parameters } = call;
  checkContentTypes(call);
  const storage = cluster.requireStorage(parameters.require('storage'));
  const refuse = (reason: string) => serverError(`update storage failed: ${reason}`);
  const hasFiles = findKind(storage.type).layout === 'file';
  const preallocation = parameters.text('preallocation');
  if (preallocation !== undefined && !hasFiles) throw refuse(`unexpected property 'preallocation'`);
  const updated = {
    ...storage,
    content: parameters.has('content') ? normaliseContent(parameters.list('content')) : storage.content,
    disabled: parameters.flag('disable') ?? storage.disabled,
    nodes: parameters.has('nodes') ? parameters.list('nodes') : storage.nodes,
    options: { ...storage.options, ...(preallocation !== undefined && { preallocation }) },
  };
  for (const option of parameters.list('delete')) {
    if (parameters.has(option)) throw refuse(`cannot set and delete property '${option}' at the same time!`);
    if (option === 'disable') updated.disabled = false;
    else if (option === 'nodes') updated.nodes = undefined;
    else if (option === 'preallocation' && hasFiles) delete updated.options.preallocation;
    else throw refuse(`no such option '${option}'`);
  }
  // An empty list of nodes also lifts the restriction.
  cluster.setStorage({ ...updated, nodes: updated.nodes?.length ? updated.nodes : undefined });
  return { storage: storage.id, type: storage.type };
}

function deleteStorage({ cluster, parameters }: ApiCall): null {
  const id = parameters.require('storage');
  if (!cluster.storages.has(id)) throw serverError(`delete storage failed: storage '${id}' does not exist`);
  cluster.removeStorage(id);
  return null;
}

function listDefinitions({ cluster, identity, parameters }: ApiCall): object[] {
  const digest = digestDefinitions(cluster);
  const type = parameters.text('type');
  return [...cluster.storages.values()]
    .filter((storage) => type === undefined || storage.type === type)
    .filter(({ id }) => hasAny({ cluster, identity }, id, ['Datastore.Audit', 'Datastore.AllocateSpace']))
    .map((storage) => describeDefinition(cluster, storage, digest));
}

function digestDefinitions(cluster: ApiCall['cluster']): string {
  return createHash('sha1')
    .update(JSON.stringify([...cluster.storages.values()]))
    .digest('hex');
}

function describeDefinition(cluster: ApiCall['cluster'], storage: Storage, digest: string): object {
  return {
    storage: storage.id,
    type: storage.plugin ?? storage.type,
    content: cluster.order.shuffle(storage.content).join(','),
    digest,
    ...(storage.path === undefined ? {} : { path: storage.path }),
    ...(storage.shared ? { shared: 1 } : {}),
    ...(storage.nodes ? { nodes: cluster.order.shuffle(storage.nodes).join(',') } : {}),
    ...(storage.disabled ? { disable: 1 } : {}),
    ...storage.options,
    ...('sparse' in storage.options && { sparse: Number(storage.options['sparse']) }),
  };
}

function hasAny(
  { cluster, identity }: Pick<ApiCall, 'cluster' | 'identity'>,
  id: string,
  privileges: readonly string[],
): boolean {
  return privileges.some((privilege) => cluster.permissions.has(identity, `/storage/${id}`, privilege));
}

function listNodeStorages(call: ApiCall): object[] {
  const { cluster, node, parameters } = call;
  checkContentTypes(call);
  const contents = parameters.list('content');
  const requested = parameters.text('storage');
  const target = parameters.text('target');
  const isRemote = target !== undefined && target !== node && target !== 'localhost';
  const supported = [...cluster.storages.values()].filter(
    (storage) => contents.length === 0 || (isUsable(storage, node) && hasContent(storage, contents)),
  );
  if (requested !== undefined && !supported.some(({ id }) => id === requested))
    throw parameterError({ storage: 'No such storage.' });
  return supported
    .filter((storage) => requested === undefined || storage.id === requested)
    .filter(({ id }) => hasAny(call, id, ['Datastore.Audit', 'Datastore.AllocateSpace']))
    .filter((storage) => !parameters.flag('enabled') || !storage.disabled)
    .filter((storage) => !isRemote || (storage.shared && isFor(storage, [node, target])))
    .map((storage) => describeState(call, storage));
}

function hasContent(storage: Storage, contents: readonly string[]): boolean {
  return contents.some((content) => matchesContent(storage, content));
}

/** Returns whether the storage is configured for all of the requested nodes. */
function isFor({ nodes }: Storage, requested: readonly string[]): boolean {
  return nodes === undefined || requested.every((node) => nodes.includes(node));
}

function describeState({ cluster, node }: ApiCall, storage: Storage): Record<string, unknown> {
  const active = isActive(cluster, storage, node);
  const { total, used, available } = active
    ? measureReportedSpace(cluster, storage, node)
    : { total: 0, used: 0, available: 0 };
  return {
    storage: storage.id,
    type: storage.plugin ?? storage.type,
    content: cluster.order.shuffle(storage.content).join(','),
    shared: storage.shared ? 1 : 0,
    enabled: isUsable(storage, node) ? 1 : 0,
    active: active ? 1 : 0,
    total,
    used,
    avail: available,
    ...(total > 0 ? { used_fraction: used / total } : {}),
  };
}

function listContent(call: ApiCall): object[] {
  const { cluster, node, parameters } = call;
  checkContentTypes(call);
  const storage = requireActive(cluster, parameters.require('storage'), node);
  const [content, vmid] = [parameters.text('content'), parameters.integer('vmid')];
  const volumes = cluster.volumes
    .listOn(storage.id, node)
    .flatMap((volume) => classifyContent(call, storage, volume) ?? [])
    .filter(
      (volume) =>
        content === undefined || volume.content === content || findVolumeType(call, volume) === content,
    )
    .filter((volume) => vmid === undefined || volume.vmid === vmid);
  applyListingFault(call, storage, volumes);
  return volumes
    .filter((volume) => isVisible(call, storage, volume))
    .toSorted((left, right) => (describeVolume(left) < describeVolume(right) ? -1 : 1))
    .map((volume) => {
      const vtype = findVolumeType(call, volume);
      return { ...describeContent(storage, volume), ...(vtype !== undefined && { vtype }) };
    });
}

function findVolumeType({ cluster, node }: ApiCall, { content }: Volume): string | undefined {
  if (!cluster.behaviourOn(node).hasVolumeTypes) return undefined;
  if (content === 'rootdir') return volumeTypes.lxc;
  return content === 'images' ? volumeTypes.qemu : undefined;
}

/** Proxmox runs `qemu-img info` on each disk file that it has found, and fails the whole listing if one is gone. */
function applyListingFault({ cluster, node }: ApiCall, storage: Storage, volumes: readonly Volume[]): void {
  const disk = volumes.find(({ content }) => content === 'images' || content === 'rootdir');
  if (!disk || findKind(storage.type).layout !== 'file') return;
  const fault = cluster.faults.trigger(
    'listing-fails',
    (candidate) => candidate.storage === storage.id && (candidate.node ?? node) === node,
  );
  if (!fault) return;
  const failure = `Could not open '${describePath(storage, disk.name)}'`;
  throw serverError(`qemu-img: ${failure}: ${failure}: No such file or directory`);
}

/** A disk is `rootdir` only while a container has its VMID, and is listed only if the storage allows its type. */
function classifyContent({ cluster }: ApiCall, storage: Storage, volume: Volume): Volume | undefined {
  if (volume.content !== 'images' && volume.content !== 'rootdir') return volume;
  const type = cluster.guests.get(volume.vmid ?? 0)?.type ?? 'qemu';
  return holdsDisks(storage, type)
    ? { ...volume, content: type === 'lxc' ? 'rootdir' : 'images' }
    : undefined;
}

/** Follows `check_volume_access` in pve-storage. Any other content, such as a snippet, needs Datastore.Allocate. */
function isVisible({ cluster, identity }: ApiCall, storage: Storage, volume: Volume): boolean {
  const onStorage = (...privileges: string[]) => hasAny({ cluster, identity }, storage.id, privileges);
  const onOwner = (privilege: string) =>
    cluster.permissions.has(identity, `/vms/${volume.vmid ?? 0}`, privilege);
  if (onStorage('Datastore.Allocate')) return true;
  if (['iso', 'vztmpl', 'import'].includes(volume.content))
    return onStorage('Datastore.AllocateSpace', 'Datastore.Audit');
  if (['images', 'rootdir'].includes(volume.content))
    return onStorage('Datastore.Audit') && onOwner('VM.Config.Disk');
  return volume.content === 'backup' && onStorage('Datastore.AllocateSpace') && onOwner('VM.Backup');
}

function describeContent(storage: Storage, volume: Volume): object {
  const { layout, links } = findKind(storage.type);
  const [isFile, isPool] = [layout === 'file', ['zfspool', 'rbd'].includes(storage.type)];
  const { format, size, content, createdAt: ctime } = volume;
  const row = {
    volid: describeVolume(volume),
    format,
    // LVM knows only the size of the logical volume, which includes the qcow2 metadata.
    ...(storage.type === 'lvm' && format === 'qcow2'
      ? { 'approximate-size': roundSize('lvm', size + 1) }
      : { size }),
    content,
    ...(!isPool && { ctime: storage.type.startsWith('lvm') ? String(ctime) : ctime }),
  };
  if (volume.backup)
    return {
      ...row,
      vmid: volume.vmid,
      subtype: format === 'vma' ? 'qemu' : 'lxc',
      notes: volume.backup.notes,
    };
  if (readFileFormat(volume.name) !== undefined) return row;
  const parent = isFile && volume.parent !== undefined ? `../${volume.parent}` : `${volume.parent}@__base__`;
  const noParent = isFile || isPool ? { parent: null } : {};
  const parentField = volume.parent === undefined ? noParent : { parent };
  return {
    ...row,
    ...(volume.vmid === undefined ? {} : { vmid: volume.vmid }),
    ...(isPool && { name: volume.name.split('/').at(-1) }),
    ...(isFile ? { used: volume.data } : {}),
    ...(links === 'plain' || links === 'none' ? {} : parentField),
  };
}

/** LVM-thin and RBD report `used: 0` for a base volume, whatever it holds. */
function getAttributes(call: ApiCall): object {
  const { storage, name, volume, volid } = findRequested(call);
  if (!volume) throw serverError(describeMissingSize(storage, volid, name));
  if (!isVisible(call, storage, volume)) throw permissionError(`/vms/${volume.vmid}, VM.Config.Disk`);
  const isZfs = storage.type === 'zfspool';
  const saved = isZfs && volume.isMigrated ? indirectBlockBytes : 0;
  const taken = Math.max(measureUsed(storage, volume) - saved, isZfs ? emptyZvolBytes : 0);
  const used = ['lvmthin', 'rbd'].includes(storage.type) && /^base-[^/]+$/.test(name) ? 0 : taken;
  const size = volume.file?.virtualSize ?? volume.size;
  return { path: describePath(storage, name), format: volume.format, size, used };
}

function describeMissingSize(storage: Storage, volid: string, name: string): string {
  if (!storage.type.startsWith('lvm')) return `volume_size_info on '${volid}' failed - no format`;
  const path = describePath(storage, name);
  return `can't get size of '${path}':   Failed to find logical volume "${path.replace('/dev/', '')}"`;
}

function findRequested({ cluster, node, parameters }: ApiCall) {
  const storage = requireActive(cluster, parameters.require('storage'), node);
  const name = parameters.require('volume').replace(new RegExp(`^${storage.id}:`), '');
  return {
    storage,
    name,
    volume: cluster.volumes.find(storage.id, name, node),
    volid: `${storage.id}:${name}`,
  };
}

async function deleteVolume(call: ApiCall): Promise<string | null> {
  const { cluster, identity, parameters } = call;
  const { storage, name, volume, volid } = findRequested(call);
  if (!hasAny({ cluster, identity }, storage.id, ['Datastore.Allocate'])) {
    throw permissionError(`/storage/${storage.id}, Datastore.Allocate`);
  }
  if (!volume && readFileFormat(name) === undefined) {
    const isFile = /^(?:import|iso|vztmpl)\//.test(name);
    throw serverError(
      isFile ? `unable to parse directory volume name '${name}'` : `volume '${volid}' does not exist`,
    );
  }
  const id = volume?.vmid === undefined ? storage.id : `${volume.vmid}@${storage.id}`;
  const upid = await forkWorker(call, { type: 'imgdel', id }, async (work) => {
    if (volume && isBaseInUse({ cluster }, volume))
      throw serverError(`base volume '${volid}' is still in use by linked clones`);
    if (volume) await freeVolume(work, volume);
    else work.worker.log(`disk image '${describePath(storage, name)}' does not exist`);
    work.worker.log(`Removed volume '${volid}'`);
  });
  return waitForTask(call, upid, { seconds: parameters.integer('delay'), prefix: '' });
}
