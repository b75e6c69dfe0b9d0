import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { GuestResource } from '../../proxmox/endpoints/cluster-resources.ts';
import { getNextId } from '../../proxmox/endpoints/cluster.ts';
import { getGuestConfig, type GuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { GuestKind } from '../../proxmox/guests/address.ts';
import { parseHostRequirements } from '../../proxmox/guests/host-requirements.ts';
import { fingerprintGeneration, isCopiedDisk, readBuildTime } from '../lineage/generation.ts';
import { parseMarker } from '../lineage/marker.ts';
import { toScanFailure, type ScanFailure, type TemplateDetails } from '../observation.ts';
import { fingerprintRow, type CachedGuest, type ListedGuest, type TemplateCache } from './cache.ts';

/** What is known of a guest that may be a template. */
export interface GuestReadResult {
  row: GuestResource;
  /** The configuration as last read; undefined with a fault, or when its node is not online. */
  read?: CachedGuest;
  failure?: ScanFailure;
}

export interface GuestReadOptions {
  client: ProxmoxClient;
  cache: TemplateCache;
  /** A configuration read longer ago is read again, milliseconds. */
  maxAgeMs: number;
  signal?: AbortSignal;
}

/** So many configurations of a cluster are asked for at once. Whatever else is asked meanwhile does not wait behind all of them. */
const readConcurrency = 5;

/** Knows each guest's configuration: from the cache where nothing speaks against it, from the cluster otherwise. */
export async function readGuests(
  rows: readonly GuestResource[],
  options: GuestReadOptions,
): Promise<GuestReadResult[]> {
  const known: GuestReadResult[] = [];
  const left = rows.entries();
  const readOn = async () => {
    for (const [index, row] of left) known[index] = await readGuestCached(row, options);
  };
  await Promise.all(Array.from({ length: readConcurrency }, readOn));
  return known;
}

async function readGuestCached(row: GuestResource, options: GuestReadOptions): Promise<GuestReadResult> {
  const { client, cache, maxAgeMs, signal } = options;
  const cached = cache.guests.get(row.vmid);
  if (cached && isFresh(cached, row, client.clock.now() - maxAgeMs)) return { row, read: cached };
  try {
    const read = await readGuest(client, row, signal);
    cache.guests.set(row.vmid, read);
    return { row, read };
  } catch (error) {
    cache.guests.delete(row.vmid);
    return { row, failure: toScanFailure(error, signal) };
  }
}

/**
 * A rebuilt template can look the same in every list, so nothing is fresh for ever. A row that contradicts what was read
 * (the lists lag behind by about 10 s) or knows nothing yet is read again.
 */
function isFresh(cached: CachedGuest, row: ListedGuest, notBefore: number): boolean {
  const agrees = row.template === (cached.details !== undefined);
  return agrees && cached.readAt >= notBefore && cached.fingerprint === fingerprintRow(row);
}

const mebibyte = 2 ** 20;

/** Reads one guest's configuration. Throws what the client throws. */
export async function readGuest(
  client: ProxmoxClient,
  row: ListedGuest,
  signal?: AbortSignal,
): Promise<CachedGuest> {
  const config = await getGuestConfig(client, row, { signal });
  const readAt = client.clock.now();
  return {
    fingerprint: fingerprintRow(row),
    readAt,
    name: config.name ?? `VM ${row.vmid}`,
    tags: config.tags,
    builtAt: readBuildTime(config.options),
    details: config.template ? toTemplateDetails(config, { ...row, readAt }) : undefined,
  };
}

/** What matters of a template's configuration. */
export function toTemplateDetails(
  config: GuestConfig,
  { kind, vmid, readAt }: { kind: GuestKind; vmid: number; readAt: number },
): TemplateDetails {
  const copied = config.disks.filter(isCopiedDisk);
  return {
    digest: config.digest,
    generation: fingerprintGeneration(kind, config),
    description: config.description ?? '',
    marker: parseMarker(config.description, vmid),
    disks: config.disks,
    diskBytes: copied.reduce((sum, disk) => sum + (disk.size ?? 0), 0),
    linkedClones: copied.length > 0 && copied.every((disk) => disk.base),
    protection: config.protection,
    onboot: config.options['onboot'] === '1',
    needs: parseHostRequirements(kind, config.options),
    cores: config.cores,
    memoryBytes: toBytes(config.memory),
    osType: config.ostype,
    builtAt: readBuildTime(config.options),
    lock: config.lock,
    readAt,
  };
}

function toBytes(mebibytes: number | undefined): number | undefined {
  return mebibytes === undefined ? undefined : mebibytes * mebibyte;
}

/** So many ids are asked for in one scan; the rest stay in doubt until the next. */
const maxProbesPerScan = 50;
/** So many ids that are not free show that the list is cut; asking for more would tell nothing new. */
const maxUsedVmids = 3;

interface VmidProbeOptions {
  vmids: readonly number[];
  cache: TemplateCache;
  signal?: AbortSignal;
}

/**
 * Which of the ids that are in no list are really free. A list may be cut by permissions, but anybody may ask whether an
 * id is free: only that proves that a guest is gone. Ids that were taken the last time are asked for last.
 */
export async function findFreeVmids(
  client: ProxmoxClient,
  { vmids, cache, signal }: VmidProbeOptions,
): Promise<number[]> {
  const free = vmids.filter((vmid) => cache.free.has(vmid) || !isValidVmid(vmid));
  const open = vmids.filter((vmid) => !free.includes(vmid));
  const asked = open
    .sort((a, b) => Number(cache.taken.has(a)) - Number(cache.taken.has(b)))
    .slice(0, maxProbesPerScan);
  let taken = 0;
  for (const vmid of asked) {
    if (taken >= maxUsedVmids) break;
    const isFree = await isVmidFree(client, vmid, signal);
    if (isFree) free.push(vmid);
    else taken += 1;
    (isFree ? cache.free : cache.taken).add(vmid);
    (isFree ? cache.taken : cache.free).delete(vmid);
  }
  return free;
}

/** Proxmox never gives any other id; the predecessor's rows may hold one all the same. */
function isValidVmid(vmid: number): boolean {
  return vmid >= 100 && vmid <= 999_999_999;
}

/** No answer is no proof. */
async function isVmidFree(client: ProxmoxClient, vmid: number, signal?: AbortSignal): Promise<boolean> {
  try {
    return (await getNextId(client, { vmid, signal })) === vmid;
  } catch (error) {
    if (isProxmoxError(error)) return false;
    throw error;
  }
}
