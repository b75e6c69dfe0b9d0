/**
 * Decides when a scan reads a firewall or a cloud-init password. A firewall has its own file, so an original's is read
 * with each read of its configuration. A copy's is read rarely (see `markDueFirewalls`), so that the cost does not grow
 * with the nodes, and that of a class base that nothing follows only once. A password is part of the configuration, and is
 * read only when that has changed.
 */
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { getGuestConfig, type GuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import { readFirewall, readPassword } from '../inheritance/reading.ts';
import {
  describeInheritance,
  parseInheritance,
  type Inheritance,
  type InheritedValues,
} from '../inheritance/values.ts';
import type { TemplateDetails } from '../observation.ts';
import type { TemplateRow } from '../template-rows.ts';
import type { TemplateCache } from './cache.ts';
import { facts } from './freshness.ts';
import { isRereadDue } from './schedule.ts';

type CopyColumns = Partial<
  Pick<TemplateRow, 'isReplica' | 'isClassTemplate' | 'isBaseCopy' | 'sourceClusterId'>
>;

export type InheritanceRow = CopyColumns &
  Partial<
    Pick<
      TemplateRow,
      'inheritance' | 'generation' | 'configDigest' | 'sourceVmid' | 'replicate' | 'lastVerifiedAt'
    >
  >;

/** Returns whether a template is a replica, a link copy or the copy of a class base. People edit all others. */
export function isCopyRow({ isReplica, isClassTemplate, isBaseCopy, sourceClusterId }: CopyColumns): boolean {
  return Boolean(isClassTemplate ? isBaseCopy : isReplica || sourceClusterId);
}

export interface InheritanceOptions {
  client: ProxmoxClient;
  cache: TemplateCache;
  /** The recorded templates by VMID. */
  rows?: ReadonlyMap<number, InheritanceRow>;
  signal?: AbortSignal;
}

/**
 * Finds the copies whose firewalls a scan must read. The period counts from the row's last verification, so that a
 * restart neither repeats nor skips a read.
 */
export function markDueFirewalls(
  cache: TemplateCache,
  known: readonly (InheritanceRow & { vmid: number })[],
  now: number,
): void {
  for (const row of known.filter(isCopyRow)) {
    const cached = cache.guests.get(row.vmid)?.details;
    const interval = {
      from: Number(row.lastVerifiedAt ?? now),
      to: now,
      periodMs: facts.copyFirewalls.maxAge,
    };
    // The cache may be newer than the row, if the scan that found an edit was not recorded.
    const isDisputed = cached?.inheritance?.values['firewall'] !== undefined && hasOtherFirewall(row, cached);
    if (cache.areFirewallsExpired || isDisputed || isRereadDue(row.vmid, interval))
      cache.dueFirewalls.add(row.vmid);
  }
  cache.areFirewallsExpired = false;
}

/**
 * Adds the firewall and the password to the values that a template's configuration shows.
 *
 * @param cached - The details of the previous read.
 * @throws {ProxmoxError} If the guest was deleted meanwhile.
 */
export async function completeInheritance(
  guest: GuestAddress,
  { config, details, cached }: { config: GuestConfig; details: TemplateDetails; cached?: TemplateDetails },
  options: InheritanceOptions,
): Promise<Inheritance> {
  const { client, cache, rows, signal } = options;
  const { values, isos } = describeInheritance(config, details.needs);
  const row = rows?.get(guest.vmid);
  // The row may be that of an earlier guest with this VMID.
  const generations = [details.generation, ...(details.equivalentGenerations ?? [])];
  const record = generations.includes(row?.generation ?? '') ? row : undefined;
  const recorded = parseInheritance(record?.inheritance).values;
  const isRecordedCopy = record !== undefined && isCopyRow(record) && Object.keys(recorded).length > 0;
  // A copy's unreadable value is tried again only if there is something to compare it with.
  const isSettled = (key: string) =>
    isRecordedCopy && (key in recorded || !isKnownOfSource(key, record, rows));

  const isFirewallSettled =
    isSettled('firewall') || ('firewall' in recorded && isUnfollowedBase(guest.vmid, rows));
  const isFirewallDue = !isFirewallSettled || cache.dueFirewalls.has(guest.vmid);
  const firewall = isFirewallDue ? await readFirewall(options, guest) : pick(recorded, 'firewall');
  const previous = recorded['firewall'] ?? cached?.inheritance?.values['firewall'];
  // A guest that has just been deleted seems to have an empty firewall.
  if (previous !== undefined && previous !== (firewall['firewall'] ?? previous))
    await getGuestConfig(client, guest, { signal });

  const isRecordCurrent = record?.configDigest === details.digest;
  const known = {
    ...(isRecordCurrent && pick(recorded, 'cipassword')),
    ...(cached?.digest === details.digest && pick(cached.inheritance?.values, 'cipassword')),
    ...pick(values, 'cipassword'),
  };
  const isPasswordDue = !('cipassword' in known) && !(isRecordCurrent && isSettled('cipassword'));
  const password = isPasswordDue ? await readPassword(options, guest) : known;
  return { values: { ...values, ...password, ...firewall }, isos };
}

/** Returns whether a template is a class base with neither a standing order nor copies, as a deployment makes them. */
function isUnfollowedBase(vmid: number, rows: InheritanceOptions['rows']): boolean {
  const row = rows?.get(vmid);
  if (!rows || !row?.isClassTemplate || row.isBaseCopy || row.replicate) return false;
  return !rows
    .values()
    .some((other) => other.sourceVmid === vmid && !other.sourceClusterId && isCopyRow(other));
}

/** The source of a link copy is in another cluster, and is assumed to be readable. */
function isKnownOfSource(key: string, copy: InheritanceRow, rows: InheritanceOptions['rows']): boolean {
  if (copy.sourceClusterId) return true;
  return key in parseInheritance(rows?.get(copy.sourceVmid ?? 0)?.inheritance).values;
}

function pick(values: InheritedValues | undefined, key: string): InheritedValues {
  const value = values?.[key];
  return value === undefined ? {} : { [key]: value };
}

/** Returns whether a step or another process has recorded another firewall than the cached one. */
export function hasOtherFirewall(
  { inheritance }: InheritanceRow,
  cached: TemplateDetails | undefined,
): boolean {
  const { firewall } = parseInheritance(inheritance).values;
  return firewall !== undefined && firewall !== cached?.inheritance?.values['firewall'];
}
