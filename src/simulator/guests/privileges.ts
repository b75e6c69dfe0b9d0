import type { Identity } from '../access/permissions.ts';
import type { Cluster } from '../engine/cluster.ts';
import { isDriveKey } from '../engine/drives.ts';
import type { Guest } from '../engine/guests.ts';
import { findZone, readBridge } from '../engine/networks.ts';
import { parseProperties } from '../engine/property-string.ts';
import { parameterError, permissionError, serverError } from '../errors.ts';
import { type HostDevice, listHostDevices, parseHostDevice } from './host-devices.ts';

/** Refuses with 403 when the identity lacks a privilege on a path. */
export function requirePrivilege(
  cluster: Cluster,
  identity: Identity,
  path: string,
  privilege: string,
): void {
  if (!cluster.permissions.has(identity, path, privilege)) throw permissionError(`${path}, ${privilege}`);
}

/** Who asks, and about which guest. */
export interface GuestAccess {
  readonly cluster: Cluster;
  readonly identity: Identity;
  readonly vmid: number;
  /** The pool that a guest in the making will be in: its rights stand in for the guest's. */
  readonly pool?: string | undefined;
}

/** Refuses with 403 when none of the privileges is held on the guest. */
export function requireGuestPrivilege(
  { cluster, identity, vmid, pool }: GuestAccess,
  ...privileges: readonly string[]
): void {
  const path = `/pool/${pool}`;
  if (pool !== undefined && privileges.some((one) => cluster.permissions.has(identity, path, one))) return;
  requireAnyPrivilege(cluster, identity, `/vms/${vmid}`, privileges);
}

/** Refuses with 403 when the identity has none of the privileges on a path. */
export function requireAnyPrivilege(
  cluster: Cluster,
  identity: Identity,
  path: string,
  privileges: readonly string[],
): void {
  if (privileges.some((privilege) => cluster.permissions.has(identity, path, privilege))) return;
  throw permissionError(`${path}, ${privileges.join('|')}`);
}

/** Refuses when the identity may not use the bridges of these network lines (from 8.0 on). */
export function requireBridges(
  cluster: Cluster,
  identity: Identity,
  config: Iterable<readonly [string, string]>,
): void {
  if (!cluster.behaviour.sdn) return;
  for (const [key, value] of config) {
    const bridge = readBridge(key, value);
    if (bridge === undefined) continue;
    const path = `/sdn/zones/${findZone(cluster, bridge)}/${bridge}`;
    const tag = /(?:^|,)tag=(\d+)/.exec(value)?.[1];
    // A right on the bridge goes down to its VLANs.
    requirePrivilege(cluster, identity, tag === undefined ? path : `${path}/${tag}`, 'SDN.Use');
  }
}

/** Whether the identity is the root user itself, logged in with a password: some options are for nobody else. */
export function isRootUser(identity: Identity): boolean {
  return identity.user === 'root@pam' && identity.token === undefined;
}

/** Refuses an option that only the root user itself may use. */
export function requireRootForOption(identity: Identity, option: string): void {
  if (!isRootUser(identity)) throw parameterError({ [option]: 'Only root may use this option.' });
}

/** Options whose right depends on the value: they are looked at when the change is made. */
const valueDependentOptions = /^(?:unused\d+|serial\d+|usb\d+|hostpci\d+|virtiofs\d+|tags|cdrom)$/;

const vmOptionPrivileges: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^(?:cores|cpu|cpulimit|cpuunits|numa\d*|runningcpu|smp|sockets|vcpus)$/, ['VM.Config.CPU']],
  [/^(?:memory|balloon|shares|allow-ksm)$/, ['VM.Config.Memory']],
  [
    /^(?:acpi|hotplug|kvm|machine|runningmachine|scsihw|smbios1|tablet|vga|watchdog|audio0|rng0)$/,
    ['VM.Config.HWType'],
  ],
  [
    /^(?:agent|autostart|bios|description|keyboard|localtime|migrate_downtime|migrate_speed|name|onboot|ostype|protection|reboot|startdate|startup|tdf|template)$/,
    ['VM.Config.Options'],
  ],
  [/^freeze$/, ['VM.PowerMgmt']],
  [/^(?:boot|bootdisk|vmstatestorage)$/, ['VM.Config.Disk']],
  [/^net\d+$/, ['VM.Config.Network']],
  [
    /^(?:cicustom|cipassword|citype|ciuser|ciupgrade|nameserver|searchdomain|sshkeys|ipconfig\d+)$/,
    ['VM.Config.Cloudinit', 'VM.Config.Network'],
  ],
];

/** Refuses options of a VM that the caller may not change; whatever is in no list is for root's own login alone. */
export function checkVmOptions(asking: GuestAccess, keys: readonly string[]): void {
  for (const key of keys) {
    if (isDriveKey(key) || valueDependentOptions.test(key)) continue;
    if (key === 'vmstate') {
      requireGuestPrivilege(asking, 'VM.Config.Disk');
      requireGuestPrivilege(asking, 'VM.PowerMgmt');
      continue;
    }
    const privileges = vmOptionPrivileges.find(([pattern]) => pattern.test(key))?.[1];
    if (!privileges) throw serverError(`only root can set '${key}' config`);
    requireGuestPrivilege(asking, ...privileges);
    // The order of the start changes the whole node.
    if (key === 'startup') requirePrivilege(asking.cluster, asking.identity, '/', 'Sys.Modify');
  }
}

const containerOptionPrivileges: readonly (readonly [RegExp, string])[] = [
  [/^(?:cores|cpuunits|cpulimit)$/, 'VM.Config.CPU'],
  [/^(?:rootfs|mp\d+)$/, 'VM.Config.Disk'],
  [/^(?:memory|swap)$/, 'VM.Config.Memory'],
  [/^(?:net\d+|nameserver|searchdomain|hostname)$/, 'VM.Config.Network'],
];

/** The same for a container. */
export function checkContainerOptions(asking: GuestAccess, guest: Guest, keys: readonly string[]): void {
  for (const key of keys) {
    const refusal = explainRootOnly(guest, key);
    if (refusal !== undefined) throw permissionError(`${refusal} is only allowed for root@pam`);
    const privilege =
      containerOptionPrivileges.find(([pattern]) => pattern.test(key))?.[1] ?? 'VM.Config.Options';
    requireGuestPrivilege(asking, privilege);
  }
}

function explainRootOnly({ config }: Guest, key: string): string | undefined {
  if (/^dev\d+$/.test(key)) return 'configuring device passthrough';
  if (key === 'hookscript') return 'changing the hookscript';
  const isPrivileged = config.get('unprivileged') !== '1';
  return key === 'features' && isPrivileged ? 'changing feature flags for privileged container' : undefined;
}

/** Refuses to put a device of the host into a guest, or to take it out, for whoever is not root by its own login. */
export function checkDevicePrivileges(asking: GuestAccess, key: string, value: string): void {
  if (isRootUser(asking.identity)) return;
  const device = parseHostDevice(key, value);
  if (device?.kind === 'usb') checkUsb(asking, device);
  if (device?.kind === 'hostpci') checkPci(asking, device, value);
  if (device?.kind === 'virtiofs') {
    requireGuestPrivilege(asking, 'VM.Config.Disk');
    requireMapping(asking, device);
  }
  if (/^rng\d+$/.test(key)) checkRandomness(asking, value);
}

/** A real serial port is root's own: `verb` is what the caller wants to do to it. */
export function checkSerialPrivileges(
  asking: GuestAccess,
  { key, values, verb }: { readonly key: string; readonly values: readonly string[]; readonly verb: string },
): void {
  if (isRootUser(asking.identity)) return;
  if (values.some((value) => value !== 'socket'))
    throw serverError(`only root can ${verb} '${key}' config for real devices`);
  requireGuestPrivilege(asking, 'VM.Config.HWType');
}

/** What a clone looks at: real devices are root's own, mapped ones want a right on their mapping (from 8.0 on). */
export function checkCopiedDevices(asking: GuestAccess, config: ReadonlyMap<string, string>): void {
  if (isRootUser(asking.identity) || !asking.cluster.behaviour.sdn) return;
  for (const device of listHostDevices(config)) {
    if (device.isEmulated || device.kind === 'serial' || device.kind === 'parallel') continue;
    requireMapped(device);
    requireMapping(asking, device);
  }
  const source = parseProperties(config.get('rng0') ?? '', 'source').get('source');
  if (source === '/dev/hwrng')
    requirePrivilege(asking.cluster, asking.identity, '/mapping/hwrng', 'Mapping.Use');
}

function checkUsb(asking: GuestAccess, device: HostDevice): void {
  requireGuestPrivilege(asking, 'VM.Config.HWType');
  if (device.isEmulated) return;
  requireMapped(device);
  requireMapping(asking, device);
}

function checkPci(asking: GuestAccess, device: HostDevice, value: string): void {
  requireMapped(device);
  requireMapping(asking, device);
  requireGuestPrivilege(asking, 'VM.Config.HWType');
  if (parseProperties(value, 'host').has('romfile')) {
    throw parameterError({ [device.key]: `only root@pam can set 'romfile' option` });
  }
}

function checkRandomness(asking: GuestAccess, value: string): void {
  requireGuestPrivilege(asking, 'VM.Config.HWType');
  if (parseProperties(value, 'source').get('source') !== '/dev/hwrng') return;
  requirePrivilege(asking.cluster, asking.identity, '/mapping/hwrng', 'Mapping.Use');
}

function requireMapped({ key, kind, host, mapping }: HostDevice): void {
  if (host !== undefined) {
    const what = kind === 'usb' ? 'real' : 'non-mapped';
    throw serverError(`only root can set '${key}' config for ${what} devices`);
  }
  if (!mapping) throw serverError(`either 'host' or 'mapping' must be set.`);
}

function requireMapping({ cluster, identity }: GuestAccess, { mapping }: HostDevice): void {
  if (mapping) requirePrivilege(cluster, identity, `/mapping/${mapping.type}/${mapping.id}`, 'Mapping.Use');
}
