import { hash } from 'node:crypto';
import { z } from 'zod';
import type { ProxmoxClient } from '../client.ts';
import { ignoreProxmoxError } from '../errors.ts';
import { isProxmoxError } from '../errors.ts';
import { buildPath, get, type CallOptions } from '../http/call.ts';
import {
  integer,
  listOf,
  maybe,
  maybeFlag,
  number,
  sortedListOf,
  sortedNames,
  text,
} from '../lenient-schemas.ts';
import { expandContent } from '../storage-types.ts';
import { upidSchema } from '../tasks/upid.ts';

/** A storage's cluster-wide configuration. */
export interface StorageDefinition {
  storage: string;
  type: string;
  /** See `expandContent`. */
  content: string[];
  shared: boolean;
  disabled: boolean;
  /** Nodes to which the storage is restricted; undefined means all nodes. */
  nodes?: string[];
  /** The volume group and the pool of an LVM-thin storage. */
  vgname?: string;
  thinpool?: string;
  /** Whether a ZFS storage creates volumes without reserving their size. */
  sparse?: boolean;
}

/** A storage as one node accesses it. */
export interface StorageAddress {
  node: string;
  storage: string;
}

export interface StorageVolume {
  volume: string;
  vmid?: number;
  content?: string;
  /** Creation time in epoch seconds. Not every storage type reports it. */
  ctime?: number;
  /** Bytes of data. Only file storage reports it. */
  used?: number;
  /** In bytes. */
  size?: number;
  /** The first line of a backup's notes. */
  notes?: string;
}

const definition = z
  .object({
    storage: text,
    type: text,
    content: sortedNames.transform(expandContent),
    shared: maybeFlag,
    disable: maybeFlag,
    nodes: sortedNames,
    vgname: maybe(text),
    thinpool: maybe(text),
    sparse: maybeFlag,
  })
  .transform(({ disable, nodes, ...rest }): StorageDefinition => ({
    ...rest,
    disabled: disable,
    nodes: nodes.length === 0 ? undefined : nodes,
  }));

const definitionsResponse = sortedListOf(definition, ({ storage }) => storage);

const volume = z
  .object({
    volid: text,
    content: maybe(text),
    vmid: maybe(integer),
    ctime: maybe(integer),
    used: maybe(number),
    size: maybe(number),
    notes: maybe(text),
  })
  .transform(({ volid, ...rest }): StorageVolume => ({ volume: volid, ...rest }));

/**
 * Lists a storage's volumes on one node. Listing disk images requires Datastore.Audit and privileges on the
 * guests that own them.
 */
export function listStorageContent(
  client: ProxmoxClient,
  { node, storage }: StorageAddress,
  { content, vmid, ...options }: CallOptions & { content?: string; vmid?: number } = {},
): Promise<StorageVolume[]> {
  const path = buildPath('nodes', node, 'storage', storage, 'content');
  return client.call(get(path, listOf(volume), { parameters: { content, vmid }, ...options }));
}

/**
 * Lists the disks that are named after a VMID, without its backups. A disk counts as `rootdir` only while a container
 * has its VMID, and otherwise as `images`. A storage omits the disks of a type that it does not allow.
 */
export async function listGuestDisks(
  client: ProxmoxClient,
  address: StorageAddress,
  options: CallOptions & { vmid: number },
): Promise<StorageVolume[]> {
  return (await listStorageContent(client, address, options)).filter(
    ({ vmid, content = 'images' }) => vmid === options.vmid && ['images', 'rootdir'].includes(content),
  );
}

/** Returns whether a volume exists, even if its storage does not list it. @throws {ProxmoxError} If that is unknown. */
export async function hasVolume(...request: Parameters<typeof getVolumeUsage>): Promise<boolean> {
  try {
    await getVolumeUsage(...request);
    return true;
  } catch (error) {
    const absence = /volume_size_info on .* failed|failed to find logical volume|no such|does not exist/i;
    if (isProxmoxError(error) && absence.test(error.message)) return false;
    throw error;
  }
}

/** Returns the bytes of data on a volume. ZFS reports them after compression, and LVM-thin reports 0. */
export async function getVolumeUsage(
  client: ProxmoxClient,
  { node, storage, volume: id }: StorageAddress & { volume: string },
  options?: CallOptions,
): Promise<number | undefined> {
  const path = buildPath('nodes', node, 'storage', storage, 'content', id);
  return (await client.call(get(path, z.object({ used: maybe(number) }), options))).used;
}

/** Lists the configuration of all storages visible to the caller. */
export function listStorageDefinitions(
  client: ProxmoxClient,
  options?: CallOptions,
): Promise<StorageDefinition[]> {
  return client.call(get('/storage', definitionsResponse, options));
}

/** Capacity and usage, in bytes. */
export interface Usage {
  size: number;
  used: number;
}

export interface ThinPoolUsage {
  data: Usage;
  metadata?: Usage;
}

const thinPoolsResponse = listOf(
  z.object({
    vg: maybe(text),
    lv: text,
    lv_size: number,
    used: maybe(number),
    metadata_size: maybe(number),
    metadata_used: maybe(number),
  }),
);

const statusResponse = z.object({ total: number, used: number });

/**
 * Reads the current usage of an LVM-thin storage. `metadata` is missing without Sys.Audit on `/`. An inactive
 * storage has the size 0.
 */
export async function getThinPoolUsage(
  client: ProxmoxClient,
  { node, storage, vgname, thinpool }: StorageAddress & Pick<StorageDefinition, 'vgname' | 'thinpool'>,
  options?: CallOptions,
): Promise<ThinPoolUsage> {
  const request = get(buildPath('nodes', node, 'disks', 'lvmthin'), thinPoolsResponse, options);
  const pools = await ignoreProxmoxError(client.call(request), 'FORBIDDEN');
  const pool = pools?.find(({ vg, lv }) => vg === vgname && lv === thinpool);
  if (pool?.used !== undefined) {
    const metadata = { size: pool.metadata_size ?? 0, used: pool.metadata_used ?? 0 };
    return { data: { size: pool.lv_size, used: pool.used }, metadata };
  }
  const path = buildPath('nodes', node, 'storage', storage, 'status');
  const { total: size, used } = await client.call(get(path, statusResponse, options));
  return { data: { size, used } };
}

export interface ImageDownload {
  url: string;
  /** The name on the storage. Its extension determines the image format. */
  filename: string;
  /** The expected digest, such as `sha256:<hex>`. */
  digest: string;
}

/**
 * Makes a node download a disk image and check its digest, and returns the UPID. The task succeeds without a
 * download if the file exists with that digest. Requires Proxmox VE 8.4.
 */
export function downloadImage(
  client: ProxmoxClient,
  { node, storage }: StorageAddress,
  { url, filename, digest, ...options }: CallOptions & ImageDownload,
): Promise<string> {
  const [algorithm, checksum] = digest.split(':');
  const parameters = { content: 'import', url, filename, 'checksum-algorithm': algorithm, checksum };
  const path = buildPath('nodes', node, 'storage', storage, 'download-url');
  return client.call({ method: 'POST', path, parameters, schema: upidSchema, ...options });
}

/** Returns the size in bytes that a URL reports to a HEAD request from the node. Requires Sys.AccessNetwork. */
export async function getUrlSize(
  client: ProxmoxClient,
  node: string,
  { url, ...options }: CallOptions & { url: string },
): Promise<number | undefined> {
  const path = buildPath('nodes', node, 'query-url-metadata');
  const response = z.object({ size: maybe(number) });
  return (await client.call(get(path, response, { parameters: { url }, ...options }))).size;
}

/** Uploads an ISO file, replacing any file of the same name, and returns the UPID. */
export function uploadIso(
  client: ProxmoxClient,
  { node, storage }: StorageAddress,
  { filename, bytes, ...options }: CallOptions & { filename: string; bytes: Uint8Array },
): Promise<string> {
  return client.call({
    method: 'POST',
    path: buildPath('nodes', node, 'storage', storage, 'upload'),
    parameters: { content: 'iso', 'checksum-algorithm': 'sha256', checksum: hash('sha256', bytes) },
    file: new File([new Uint8Array(bytes)], filename),
    schema: upidSchema,
    ...options,
  });
}

/** Starts deleting a volume, and returns the UPID. Deleting an image or an ISO requires Datastore.Allocate. */
export function deleteVolume(
  client: ProxmoxClient,
  { node, storage, volume: id }: StorageAddress & { volume: string },
  options?: CallOptions,
): Promise<string> {
  const path = buildPath('nodes', node, 'storage', storage, 'content', id);
  return client.call({ method: 'DELETE', path, schema: upidSchema, ...options });
}
