import { isDeepStrictEqual } from 'node:util';
import type { Reason } from '../../domain/reason.ts';
import type { GuestResource } from '../../proxmox/endpoints/cluster-resources.ts';
import { getGuestConfig, type GuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import type { GuestKind } from '../../proxmox/guests/address.ts';
import { parseHostRequirements } from '../../proxmox/guests/host-requirements.ts';
import { readNameNote, readRegularName } from '../assigned-name.ts';
import { describeInheritance } from '../inheritance/values.ts';
import {
  fingerprintGeneration,
  fingerprintIdentity,
  fingerprintMachine,
  isCopiedDisk,
  listEquivalentGenerations,
  readBuildTime,
  readUid,
} from '../lineage/generation.ts';
import { toRegularName } from '../lineage/incomplete-name.ts';
import { parseMarker } from '../lineage/marker.ts';
import { toScanFailure, type TemplateDetails } from '../observation.ts';
import { readEarlierBootOrders, readSettings } from '../settings.ts';
import { fingerprintRow, type CachedGuest, type ListedGuest } from './cache.ts';
import { completeInheritance, isCopyRow, type InheritanceOptions } from './inheritance.ts';
import { isRereadDue, type ScanInterval } from './schedule.ts';

/** The result of reading the configuration of a guest that may be a template. */
export interface GuestReadResult {
  row: GuestResource;
  /** The data read from the guest; undefined if the read failed or the node is not online. */
  read?: CachedGuest;
  failure?: Reason;
}

export interface GuestReadOptions extends InheritanceOptions {
  interval: ScanInterval;
  copyInterval: ScanInterval;
  /** Leaves out the firewalls and passwords. */
  skipsInheritance?: boolean;
}

/** Limits concurrent reads per cluster so that other requests do not queue behind a whole scan. */
const readConcurrency = 5;

/** Returns each guest's configuration, from the cache if it is fresh and from Proxmox otherwise. */
export async function readGuests(
  rows: readonly GuestResource[],
  options: GuestReadOptions,
): Promise<GuestReadResult[]> {
  const results: GuestReadResult[] = [];
  const queue = rows.entries();
  const worker = async () => {
    for (const [index, row] of queue) results[index] = await readGuestCached(row, options);
  };
  await Promise.all(Array.from({ length: readConcurrency }, worker));
  return results;
}

async function readGuestCached(row: GuestResource, options: GuestReadOptions): Promise<GuestReadResult> {
  const { cache, rows, signal } = options;
  const interval = isCopyRow(rows?.get(row.vmid) ?? {}) ? options.copyInterval : options.interval;
  const cached = cache.guests.get(row.vmid);
  const isDue = isRereadDue(row.vmid, interval) || cache.dueFirewalls.has(row.vmid);
  if (cached && matchesRow(cached, row) && !isDue) return { row, read: cached };
  try {
    return { row, read: await readGuest(row, options) };
  } catch (error) {
    cache.guests.delete(row.vmid);
    return { row, failure: toScanFailure(error, signal) };
  }
}

/**
 * Returns whether a guest's entry in the resource list still matches the cached configuration. A template flag that is
 * missing, or differs from the cached one, counts as a mismatch. The list updates that flag only about every 10 s
 * (`pvestatd` in pve-manager).
 */
function matchesRow(cached: CachedGuest, row: ListedGuest): boolean {
  return row.template === (cached.details !== undefined) && cached.fingerprint === fingerprintRow(row);
}

const mebibyte = 2 ** 20;

/**
 * Reads a guest's configuration and caches it. An unchanged template keeps its entry, including its volume check.
 *
 * @throws {ProxmoxError} If the request fails.
 */
export async function readGuest(
  row: ListedGuest,
  options: Omit<GuestReadOptions, 'interval' | 'copyInterval'>,
): Promise<CachedGuest> {
  const { client, cache, signal, skipsInheritance } = options;
  const config = await getGuestConfig(client, row, { signal });
  const cached = cache.guests.get(row.vmid);
  const isUnchanged = cached?.fingerprint === fingerprintRow(row) && cached.details?.digest === config.digest;
  let read = isUnchanged ? cached : toCachedGuest(row, config, client.clock.now());
  const { details } = read;
  if (details && !skipsInheritance) {
    const inheritance = await completeInheritance(row, { config, details, cached: cached?.details }, options);
    if (!isDeepStrictEqual(inheritance, details.inheritance))
      read = { ...read, details: { ...details, inheritance } };
  }
  if (read !== cached) cache.guests.set(row.vmid, read);
  cache.dueFirewalls.delete(row.vmid);
  return read;
}

function toCachedGuest(row: ListedGuest, config: GuestConfig, readAt: number): CachedGuest {
  return {
    fingerprint: fingerprintRow(row),
    // Strip the `incomplete-` prefix. A copy is renamed just after its conversion, but the resource list shows the
    // new name late (see `matchesRow`), so a temporary name that was read in between would stay in the cache.
    // `features/names/handover.ts` therefore asks Proxmox before an old copy gives up this name.
    name: toRegularName(readRegularName(row.vmid, config) ?? `VM ${row.vmid}`, row.vmid),
    tags: config.tags,
    builtAt: readBuildTime(config.options),
    details: config.template ? toTemplateDetails(config, { ...row, readAt }) : undefined,
  };
}

/** Extracts the fields that the inventory tracks from a template's configuration. */
export function toTemplateDetails(
  config: GuestConfig,
  { kind, vmid, readAt }: { kind: GuestKind; vmid: number; readAt: number },
): TemplateDetails {
  const copied = config.disks.filter(isCopiedDisk);
  const needs = parseHostRequirements(kind, config.options);
  return {
    machineId: fingerprintMachine(config.options),
    digest: config.digest,
    generation: fingerprintGeneration(kind, config),
    equivalentGenerations: listEquivalentGenerations(kind, config),
    identity: fingerprintIdentity(config.options),
    uid: readUid(config.options),
    description: config.description ?? '',
    assignedName: readNameNote(vmid, config) === undefined ? undefined : config.name,
    marker: parseMarker(config.description, vmid),
    disks: config.disks,
    settings: readSettings(config.options),
    earlierBootOrders: readEarlierBootOrders(config.options),
    inheritance: describeInheritance(config, needs),
    diskBytes: copied.reduce((sum, disk) => sum + (disk.size ?? 0), 0),
    linkedClones: copied.length > 0 && copied.every((disk) => disk.base),
    protection: config.protection,
    onboot: config.options['onboot'] === '1',
    privileged: kind === 'lxc' ? config.options['unprivileged'] !== '1' : undefined,
    features: config.options['features']?.split(','),
    rawLxcKeys: config.rawLxcLines && [...new Set(config.rawLxcLines.map(([key]) => key))],
    needs,
    cores: config.cores,
    memoryBytes: config.memory === undefined ? undefined : config.memory * mebibyte,
    osType: config.ostype,
    builtAt: readBuildTime(config.options),
    lock: config.lock,
    readAt,
  };
}
