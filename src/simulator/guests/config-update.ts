import type { Cluster } from '../engine/cluster.ts';
import {
  isCdrom,
  isCloudinit,
  isDriveKey,
  listBootDrives,
  parseDrive,
  type Drive,
} from '../engine/drives.ts';
import { describeConfigPath, digestGuest, requireUnprotected, type Guest } from '../engine/guests.ts';
import { splitList } from '../engine/property-string.ts';
import { serverError } from '../errors.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { setOption, type ConfigChange } from './config-change.ts';
import { detachDrive, attachDrive } from './drives.ts';
import { requireUnlocked } from './guest-lock.ts';
import { renewMac } from './identity.ts';
import {
  checkContainerOptions,
  checkDevicePrivileges,
  checkSerialPrivileges,
  checkVmOptions,
  isRootUser,
  requireBridges,
  requireGuestPrivilege,
  type GuestAccess,
} from './privileges.ts';

/** Refuses what the caller may not change, as far as the options' names tell it. */
export function checkChangePrivileges(cluster: Cluster, guest: Guest, change: ConfigChange): void {
  const { identity } = change;
  if (isRootUser(identity)) return;
  const asking = { cluster, identity, vmid: guest.vmid };
  const keys = [...change.remove, ...change.set.keys()];
  if (guest.type === 'qemu') checkVmOptions(asking, keys);
  else checkContainerOptions(asking, guest, keys);
  requireBridges(cluster, identity, change.set);
}

/** Refuses a change of what is locked, or of what has changed since the caller looked. */
export function checkUnchanged(guest: Guest, change: ConfigChange): void {
  if (change.digest !== undefined && change.digest !== digestGuest(guest)) {
    throw serverError(
      guest.type === 'qemu'
        ? 'checksum mismatch (file change by other user?)'
        : 'detected modified configuration - file changed by other user? Try again.',
    );
  }
  if (!change.skipLock) requireUnlocked(guest);
}

/** Applies a change under the guest's lock, which the caller holds. */
export async function applyChange(call: StorageCall, guest: Guest, change: ConfigChange): Promise<void> {
  const { cluster } = call;
  cluster.requireWritable(call.node, describeConfigPath(guest.type, guest.node, guest.vmid));
  checkValues(cluster, guest, change);
  const values = new Map<string, string>();
  for (const [key, value] of change.set) values.set(key, await prepareValue(call, guest, { key, value }));
  const boot = chooseBootOrder(guest, change);
  if (boot !== undefined) values.set('boot', boot);
  for (const key of [...change.remove, ...listReplaced(guest, values)]) await detachDrive(call, guest, key);
  cluster.guests.change(guest, () => {
    for (const key of change.revert) guest.pending.delete(key);
    for (const key of change.remove) setOption(guest, key, undefined);
    for (const [key, value] of values) setOption(guest, key, value === '' ? undefined : value);
  });
  const hasNewCloudinit = [...values].some(
    ([key, value]) => isDriveKey(key) && isCloudinit(parseDrive(key, value)),
  );
  if (hasNewCloudinit && !guest.running) call.worker.log('generating cloud-init ISO');
}

/** Drives that get another volume than they have. */
function listReplaced(guest: Guest, values: ReadonlyMap<string, string>): string[] {
  return [...values.keys()].filter((key) => {
    const [old, now] = [guest.config.get(key), values.get(key)];
    if (old === undefined || now === undefined || !isDriveKey(key)) return false;
    return parseDrive(key, old).volume !== parseDrive(key, now).volume;
  });
}

async function prepareValue(
  call: StorageCall,
  guest: Guest,
  { key, value }: { readonly key: string; readonly value: string },
): Promise<string> {
  const { cluster } = call;
  if (key === 'tags') return normaliseTags(cluster, value);
  if (/^net\d+$/.test(key)) return renewMac(cluster, guest.type, value, true);
  if (isDriveKey(key)) return attachDrive(call, guest, parseDrive(key, value));
  return value;
}

/** Refuses what depends on the values that are there or shall be there: looked at under the guest's lock. */
export function checkValues(cluster: Cluster, guest: Guest, change: ConfigChange): void {
  if (guest.type === 'lxc') return checkContainerVolumes(guest, change);
  const asking = { cluster, identity: change.identity, vmid: guest.vmid };
  for (const key of change.remove) {
    const value = guest.config.get(key);
    if (value !== undefined) checkRemoval(asking, guest, { key, value });
  }
  for (const [key, value] of change.set) checkSetting(asking, guest, { key, value });
}

interface Line {
  readonly key: string;
  readonly value: string;
}

function checkRemoval(asking: GuestAccess, guest: Guest, { key, value }: Line): void {
  if (key.startsWith('unused')) {
    requireUnprotected(guest, `can't remove unused disk '${parseDrive(key, value).volume}'`);
    requireGuestPrivilege(asking, 'VM.Config.Disk');
  }
  if (isDriveKey(key)) {
    requireUnprotected(guest, `can't remove drive '${key}'`);
    checkDrivePrivileges(asking, parseDrive(key, value));
  }
  if (/^serial\d+$/.test(key)) checkSerialPrivileges(asking, { key, values: [value], verb: 'delete' });
  if (/^net\d+$/.test(key)) requireBridges(asking.cluster, asking.identity, [[key, value]]);
  if (key === 'tags') requireGuestPrivilege(asking, 'VM.Config.Options');
  checkDevicePrivileges(asking, key, value);
}

function checkSetting(asking: GuestAccess, guest: Guest, { key, value }: Line): void {
  const before = guest.config.get(key);
  const values = [...(before === undefined ? [] : [before]), value];
  if (isDriveKey(key)) for (const line of values) checkDrivePrivileges(asking, parseDrive(key, line));
  if (/^serial\d+$/.test(key)) checkSerialPrivileges(asking, { key, values, verb: 'modify' });
  if (/^net\d+$/.test(key))
    requireBridges(
      asking.cluster,
      asking.identity,
      values.map((line) => [key, line]),
    );
  if (key === 'tags') requireGuestPrivilege(asking, 'VM.Config.Options');
  for (const line of values) checkDevicePrivileges(asking, key, line);
}

function checkDrivePrivileges(asking: GuestAccess, drive: Drive): void {
  const isGenerated = isCloudinit(drive) || drive.volume.endsWith(':cloudinit');
  const plain = isCdrom(drive) ? ['VM.Config.CDROM'] : ['VM.Config.Disk'];
  const wanted = isGenerated ? ['VM.Config.Cloudinit', 'VM.Config.CDROM'] : plain;
  for (const privilege of wanted) requireGuestPrivilege(asking, privilege);
}

/** A protected container keeps its volumes as they are. */
function checkContainerVolumes(guest: Guest, change: ConfigChange): void {
  for (const key of change.remove) {
    if (/^(?:mp|unused)\d+$/.test(key) && guest.config.has(key)) {
      requireUnprotected(guest, `can't remove CT ${guest.vmid} drive '${key}'`);
    }
  }
  for (const key of change.set.keys()) {
    if (/^(?:rootfs|mp\d+)$/.test(key))
      requireUnprotected(guest, `can't update CT ${guest.vmid} drive '${key}'`);
  }
}

/** First disk, then the first CD drive (a cloud-init one too), then network; a blank when there is nothing. */
export function composeBootOrder(config: ReadonlyMap<string, string>): string {
  const drives = listBootDrives(config);
  const disk = drives.find((drive) => !isCdrom(drive))?.key;
  const cdrom = drives.find((drive) => isCdrom(drive))?.key;
  const net = [...config.keys()].filter((key) => /^net\d+$/.test(key)).toSorted()[0];
  return formatOrder([disk, cdrom, net].filter((key) => key !== undefined));
}

/**
 * The boot order after a change: what is deleted leaves it, a new CD drive is put last. Undefined when it stays as it
 * is. An order that is asked for must name what is there.
 */
function chooseBootOrder({ config }: Guest, { set, remove }: ConfigChange): string | undefined {
  const wanted = set.get('boot');
  if (wanted !== undefined) {
    const missing = readOrder(wanted).find(
      (key) => (!config.has(key) && !set.has(key)) || remove.includes(key),
    );
    if (missing !== undefined) throw serverError(`invalid bootorder: device '${missing}' does not exist'`);
    return undefined;
  }
  const before = readOrder(config.get('boot') ?? '');
  if (before.length === 0 || remove.includes('boot')) return undefined;
  const kept = before.filter((key) => !remove.includes(key));
  const added = [...set].flatMap(([key, value]) =>
    isNewCdrom(key, value) && !kept.includes(key) ? [key] : [],
  );
  const order = [...kept, ...added];
  return order.join() === before.join() ? undefined : formatOrder(order);
}

function isNewCdrom(key: string, value: string): boolean {
  if (!isDriveKey(key)) return false;
  const drive = parseDrive(key, value);
  return isCdrom(drive) && !isCloudinit(drive);
}

function readOrder(boot: string): string[] {
  return /order=([^,]+)/.exec(boot)?.[1]?.split(';') ?? [];
}

function formatOrder(keys: readonly string[]): string {
  return keys.length > 0 ? `order=${keys.join(';')}` : ' ';
}

/** Tags as they are stored: without doubles, sorted and in lower case unless the datacenter wants them otherwise. */
export function normaliseTags(cluster: Cluster, text: string): string {
  const style = cluster.options.get('tag-style') ?? '';
  const keepsCase = style.includes('case-sensitive=1');
  const tags = [...new Set(splitList(text).map((tag) => (keepsCase ? tag : tag.toLowerCase())))];
  return (style.includes('ordering=config') ? tags : tags.toSorted()).join(';');
}
