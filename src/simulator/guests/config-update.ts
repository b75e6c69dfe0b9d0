import type { Cluster } from '../engine/cluster.ts';
import {
  isCdrom,
  isCloudinit,
  isDriveKey,
  listBootDrives,
  parseDrive,
  readBootOrder,
  type Drive,
} from '../engine/drives.ts';
import { describeConfigPath, digestGuest, requireUnprotected, type Guest } from '../engine/guests.ts';
import { splitList } from '../engine/property-string.ts';
import { permissionError, serverError } from '../errors.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { applyPending, setOption, type ConfigChange } from './config-change.ts';
import { detachDrive, attachDrive } from './drives.ts';
import { requireUnlocked } from './guest-lock.ts';
import { renewMac } from './identity.ts';
import { storePassword } from './password.ts';
import {
  checkContainerOptions,
  checkCpuModel,
  checkDevicePrivileges,
  checkFeatureChange,
  checkSerialPrivileges,
  checkVmOptions,
  isRootUser,
  requireBridges,
  requireGuestPrivilege,
  type GuestAccess,
} from './privileges.ts';

/** Checks that the caller may modify the affected options. The new values are validated separately. */
export function checkChangePrivileges(cluster: Cluster, guest: Guest, change: ConfigChange): void {
  const { identity } = change;
  if (isRootUser(identity)) return;
  const access = { cluster, identity, vmid: guest.vmid };
  const keys = [...change.remove, ...change.set.keys()];
  if (guest.type === 'qemu') checkVmOptions(access, keys, guest.node);
  else checkContainerOptions(access, guest, keys);
  if (keys.includes('features')) checkFeatureChange(guest.config.get('features'), change.set.get('features'));
  checkCpuModel(access, change.set.get('cpu'), guest.config.get('cpu'));
  requireBridges(cluster, identity, change.set);
}

/** Throws if the guest is locked or its digest differs from the expected digest. */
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

/** Applies a configuration change. The caller must hold the guest's file lock. */
export async function applyChange(call: StorageCall, guest: Guest, change: ConfigChange): Promise<void> {
  const { cluster } = call;
  cluster.requireWritable(call.node, describeConfigPath(guest.type, guest.node, guest.vmid));
  checkValues(cluster, guest, change);
  checkRegisteredTags(cluster, guest, change);
  const values = new Map<string, string>();
  for (const [key, value] of change.set) values.set(key, await prepareValue(call, guest, { key, value }));
  const boot = chooseBootOrder(cluster, guest, change);
  if (boot !== undefined) values.set('boot', boot);
  for (const key of change.remove) await detachDrive(call, guest, { key, force: change.force });
  for (const key of listReplaced(guest, values)) await detachDrive(call, guest, { key });
  cluster.guests.write(guest, () => {
    for (const key of change.revert) guest.pending.delete(key);
    for (const key of change.remove) setOption(guest, key, undefined);
    if (readBootOrder(change.set.get('boot') ?? '').length > 0) setOption(guest, 'bootdisk', undefined);
    for (const [key, value] of values) setOption(guest, key, value === '' ? undefined : value);
    if (!guest.running) applyPending(guest);
  });
  const hasNewCloudinit = [...values].some(
    ([key, value]) => isDriveKey(key) && isCloudinit(parseDrive(key, value)),
  );
  if (hasNewCloudinit && !guest.running) call.worker.log('generating cloud-init ISO');
}

/**
 * Refuses to add or remove one of the datacenter's `registered-tags` without Sys.Modify on `/` (`assert_tag_permissions`
 * in pve-guest-common). A VM's options are written as pending one by one, in random order (`update_vm_api` in
 * qemu-server), so the refused request can change the digest. Here, the tags come after all options except drives.
 */
function checkRegisteredTags(cluster: Cluster, guest: Guest, { set, remove, identity }: ConfigChange): void {
  if (!set.has('tags') && !remove.includes('tags')) return;
  const before = splitList(guest.config.get('tags') ?? '');
  const after = splitList(set.get('tags') ?? '');
  const refused = splitList(cluster.options.get('registered-tags') ?? '').find(
    (tag) => before.includes(tag) !== after.includes(tag),
  );
  if (refused === undefined || cluster.permissions.has(identity, '/', 'Sys.Modify')) return;
  const written = [...remove, ...set.keys()].filter((key) => key !== 'tags' && !isDriveKey(key));
  if (guest.type === 'qemu')
    cluster.guests.write(guest, () => {
      for (const key of written) guest.pending.set(key, set.get(key));
    });
  throw permissionError(`/, Sys.Modify for modifying tag '${refused}'`);
}

/** Lists the drives whose volume is being replaced. */
function listReplaced(guest: Guest, values: ReadonlyMap<string, string>): string[] {
  return [...values.keys()].filter((key) => {
    const [old, now] = [guest.config.get(key), values.get(key)];
    if (old === undefined || now === undefined || !isDriveKey(key)) return false;
    return parseDrive(key, old).volume !== parseDrive(key, now).volume;
  });
}

async function prepareValue(call: StorageCall, guest: Guest, { key, value }: Line): Promise<string> {
  const { cluster } = call;
  if (key === 'tags') return normaliseTags(cluster, value);
  if (key === 'cipassword') return storePassword(cluster, value, guest.config.get('ostype'));
  if (/^net\d+$/.test(key)) return renewMac(cluster, guest.type, value, true);
  if (isDriveKey(key)) return attachDrive(call, guest, parseDrive(key, value));
  return value;
}

/** Checks that the caller may replace the current option values. The guest's file lock must be held. */
export function checkValues(cluster: Cluster, guest: Guest, change: ConfigChange): void {
  if (guest.type === 'lxc') {
    checkContainerVolumes(guest, change);
    return;
  }
  const access = { cluster, identity: change.identity, vmid: guest.vmid };
  for (const key of change.remove) {
    const value = guest.config.get(key);
    if (value !== undefined) checkRemoval(access, guest, { key, value });
  }
  for (const [key, value] of change.set) checkSetting(access, guest, { key, value });
}

interface Line {
  readonly key: string;
  readonly value: string;
}

function checkRemoval(access: GuestAccess, guest: Guest, { key, value }: Line): void {
  if (key.startsWith('unused')) {
    requireUnprotected(guest, `can't remove unused disk '${parseDrive(key, value).volume}'`);
    requireGuestPrivilege(access, 'VM.Config.Disk');
  }
  if (isDriveKey(key)) {
    requireUnprotected(guest, `can't remove drive '${key}'`);
    checkDrivePrivileges(access, parseDrive(key, value));
  }
  if (/^serial\d+$/.test(key)) checkSerialPrivileges(access, { key, values: [value], verb: 'delete' });
  if (/^net\d+$/.test(key)) requireBridges(access.cluster, access.identity, [[key, value]]);
  if (key === 'tags') requireGuestPrivilege(access, 'VM.Config.Options');
  checkDevicePrivileges(access, key, value);
}

function checkSetting(access: GuestAccess, guest: Guest, { key, value }: Line): void {
  const before = guest.config.get(key);
  const values = [...(before === undefined ? [] : [before]), value];
  if (isDriveKey(key)) for (const line of values) checkDrivePrivileges(access, parseDrive(key, line));
  if (/^serial\d+$/.test(key)) checkSerialPrivileges(access, { key, values, verb: 'modify' });
  if (/^net\d+$/.test(key))
    requireBridges(
      access.cluster,
      access.identity,
      values.map((line) => [key, line]),
    );
  if (key === 'tags') requireGuestPrivilege(access, 'VM.Config.Options');
  for (const line of values) checkDevicePrivileges(access, key, line);
}

function checkDrivePrivileges(access: GuestAccess, drive: Drive): void {
  const isGenerated = isCloudinit(drive) || drive.volume.endsWith(':cloudinit');
  const plain = isCdrom(drive) ? ['VM.Config.CDROM'] : ['VM.Config.Disk'];
  const requested = isGenerated ? ['VM.Config.Cloudinit', 'VM.Config.CDROM'] : plain;
  for (const privilege of requested) requireGuestPrivilege(access, privilege);
}

/** Rejects volume changes on a protected container. */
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

/**
 * Builds the default boot order: first disk, first CD-ROM (including cloud-init), first NIC. Returns a space
 * if there are no devices.
 */
export function composeBootOrder(config: ReadonlyMap<string, string>): string {
  const drives = listBootDrives(config);
  const disk = drives.find((drive) => !isCdrom(drive))?.key;
  const cdrom = drives.find((drive) => isCdrom(drive))?.key;
  const net = [...config.keys()].filter((key) => /^net\d+$/.test(key)).toSorted()[0];
  return formatOrder([disk, cdrom, net].filter((key) => key !== undefined));
}

/**
 * Returns the boot order with deleted devices removed and new CD-ROM drives appended, or undefined if no
 * adjustment is needed. Throws if an explicit order names a missing device.
 */
function chooseBootOrder(
  { random }: Cluster,
  { config }: Guest,
  { set, remove }: ConfigChange,
): string | undefined {
  const requested = set.get('boot');
  const before = readBootOrder(config.get('boot') ?? '');
  if (requested !== undefined) {
    const missing = readBootOrder(requested).find(
      (key) => (!config.has(key) && !set.has(key)) || remove.includes(key),
    );
    if (missing !== undefined) throw serverError(`invalid bootorder: device '${missing}' does not exist'`);
    // Proxmox applies parameters in random order, so a CD-ROM drive that it appends may restore the old order.
    const addsCdrom = [...set].some(([key, value]) => !before.includes(key) && isNewCdrom(key, value));
    if (!addsCdrom || random() < 0.5) return undefined;
  }
  if (before.length === 0 || remove.includes('boot')) return undefined;
  const retained = before.filter((key) => !remove.includes(key));
  const added = [...set].flatMap(([key, value]) =>
    isNewCdrom(key, value) && !retained.includes(key) ? [key] : [],
  );
  const order = [...retained, ...added];
  return order.join() === before.join() ? undefined : formatOrder(order);
}

function isNewCdrom(key: string, value: string): boolean {
  if (!isDriveKey(key)) return false;
  const drive = parseDrive(key, value);
  return drive.volume.endsWith(':cloudinit') || (isCdrom(drive) && !isCloudinit(drive));
}

function formatOrder(keys: readonly string[]): string {
  return keys.length > 0 ? `order=${keys.join(';')}` : ' ';
}

/** Deduplicates, sorts and lowercases tags. `tag-style` can disable sorting and lowercasing. */
export function normaliseTags(cluster: Cluster, text: string): string {
  const style = cluster.options.get('tag-style') ?? '';
  const keepsCase = style.includes('case-sensitive=1');
  const tags = [...new Set(splitList(text).map((tag) => (keepsCase ? tag : tag.toLowerCase())))];
  return (style.includes('ordering=config') ? tags : tags.toSorted()).join(';');
}
