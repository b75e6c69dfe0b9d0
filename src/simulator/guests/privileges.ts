import type { Identity } from '../access/permissions.ts';
import type { Cluster } from '../engine/cluster.ts';
import { isDriveKey } from '../engine/drives.ts';
import type { Guest } from '../engine/guests.ts';
import { findZone, readBridge } from '../engine/networks.ts';
import { parseProperties } from '../engine/property-string.ts';
import { parameterError, permissionError, serverError } from '../errors.ts';
import { type HostDevice, listHostDevices, parseHostDevice } from './host-devices.ts';

/** Throws an HTTP 403 error unless the user or token has the privilege on the ACL path. */
export function requirePrivilege(
  cluster: Cluster,
  identity: Identity,
  path: string,
  privilege: string,
): void {
  if (!cluster.permissions.has(identity, path, privilege)) throw permissionError(`${path}, ${privilege}`);
}

/** The context for checking a caller's privileges on a guest. */
export interface GuestAccess {
  readonly cluster: Cluster;
  readonly identity: Identity;
  readonly vmid: number;
  /** The pool that a new guest will join. Privileges on the pool apply to the guest. */
  readonly pool?: string | undefined;
}

/** Throws a 403 unless the caller has at least one of the privileges on the guest. */
export function requireGuestPrivilege(
  { cluster, identity, vmid, pool }: GuestAccess,
  ...privileges: readonly string[]
): void {
  const path = `/pool/${pool}`;
  if (
    pool !== undefined &&
    privileges.some((privilege) => cluster.permissions.has(identity, path, privilege))
  )
    return;
  requireAnyPrivilege(cluster, identity, `/vms/${vmid}`, privileges);
}

/** Throws an HTTP 403 error unless the user or token has one of the privileges on the ACL path. */
export function requireAnyPrivilege(
  cluster: Cluster,
  identity: Identity,
  path: string,
  privileges: readonly string[],
): void {
  if (privileges.some((privilege) => cluster.permissions.has(identity, path, privilege))) return;
  throw permissionError(`${path}, ${privileges.join('|')}`);
}

/** Checks that the caller has SDN.Use on the bridge of each NIC (Proxmox VE 8.0 and later). */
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
    // Privileges on a bridge propagate to its VLANs.
    requirePrivilege(cluster, identity, tag === undefined ? path : `${path}/${tag}`, 'SDN.Use');
  }
}

/** Returns whether the caller is `root@pam` itself, rather than one of its API tokens. */
export function isRootUser(identity: Identity): boolean {
  return identity.user === 'root@pam' && identity.token === undefined;
}

/** Rejects a root-only option unless the caller is root@pam. */
export function requireRootForOption(identity: Identity, option: string): void {
  if (!isRootUser(identity)) throw parameterError({ [option]: 'Only root may use this option.' });
}

/** Matches the options whose required privilege depends on the value being set. */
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

/** The rules of Proxmox VE 9.3, in which the first match applies. */
const newVmOptionPrivileges: typeof vmOptionPrivileges = [
  [/^(?:cicustom|cipassword|citype|ciuser|ciupgrade|sshkeys|ipconfig\d+)$/, ['VM.Config.Cloudinit']],
  ...vmOptionPrivileges,
];

/** Checks that the caller may change the VM options on a node. Options with no privilege rule require root. */
export function checkVmOptions(access: GuestAccess, keys: readonly string[], node: string): void {
  const rules = access.cluster.behaviourOn(node).guardsCloudinit ? newVmOptionPrivileges : vmOptionPrivileges;
  for (const key of keys) {
    if (isDriveKey(key) || valueDependentOptions.test(key)) continue;
    if (key === 'vmstate') {
      requireGuestPrivilege(access, 'VM.Config.Disk');
      requireGuestPrivilege(access, 'VM.PowerMgmt');
      continue;
    }
    const privileges = rules.find(([pattern]) => pattern.test(key))?.[1];
    if (!privileges) throw serverError(`only root can set '${key}' config`);
    requireGuestPrivilege(access, ...privileges);
    // The startup order affects the whole node.
    if (key === 'startup') requirePrivilege(access.cluster, access.identity, '/', 'Sys.Modify');
  }
}

const containerOptionPrivileges: readonly (readonly [RegExp, string])[] = [
  [/^(?:cores|cpuunits|cpulimit)$/, 'VM.Config.CPU'],
  [/^(?:rootfs|mp\d+)$/, 'VM.Config.Disk'],
  [/^(?:memory|swap)$/, 'VM.Config.Memory'],
  [/^(?:net\d+|nameserver|searchdomain|hostname)$/, 'VM.Config.Network'],
  [/^features$/, 'VM.Allocate'],
];

/** Checks the privileges needed to change container options. */
export function checkContainerOptions(access: GuestAccess, guest: Guest, keys: readonly string[]): void {
  for (const key of keys) {
    const action = explainRootOnly(guest, key);
    if (action !== undefined) throw permissionError(`${action} is only allowed for root@pam`);
    const privilege =
      containerOptionPrivileges.find(([pattern]) => pattern.test(key))?.[1] ?? 'VM.Config.Options';
    requireGuestPrivilege(access, privilege);
  }
}

/** Allows only root to change a container's feature flags other than `nesting`. */
export function checkFeatureChange(before = '', after = ''): void {
  const [old, now] = [parseProperties(before, ''), parseProperties(after, '')];
  if ([...old.keys(), ...now.keys()].some((flag) => flag !== 'nesting' && old.get(flag) !== now.get(flag)))
    throw permissionError('changing feature flags (except nesting) is only allowed for root@pam');
}

function explainRootOnly({ config }: Guest, key: string): string | undefined {
  if (/^dev\d+$/.test(key)) return 'configuring device passthrough';
  if (key === 'hookscript') return 'changing the hookscript';
  const isPrivileged = config.get('unprivileged') !== '1';
  return key === 'features' && isPrivileged ? 'changing feature flags for privileged container' : undefined;
}

/** Checks the privileges needed to add or remove a host device. */
export function checkDevicePrivileges(access: GuestAccess, key: string, value: string): void {
  if (isRootUser(access.identity)) return;
  const device = parseHostDevice(key, value);
  if (device?.kind === 'usb') checkUsb(access, device);
  if (device?.kind === 'hostpci') checkPci(access, device, value);
  if (device?.kind === 'virtiofs') {
    requireGuestPrivilege(access, 'VM.Config.Disk');
    requireMapping(access, device);
  }
  if (/^rng\d+$/.test(key)) checkRandomness(access, value);
}

/** Allows only root to configure physical serial ports. `verb` is the action shown in the error message. */
export function checkSerialPrivileges(
  access: GuestAccess,
  { key, values, verb }: { readonly key: string; readonly values: readonly string[]; readonly verb: string },
): void {
  if (isRootUser(access.identity)) return;
  if (values.some((value) => value !== 'socket'))
    throw serverError(`only root can ${verb} '${key}' config for real devices`);
  requireGuestPrivilege(access, 'VM.Config.HWType');
}

/**
 * Checks that the caller may clone a VM's host devices. Since Proxmox VE 8.0, physical devices require root
 * and mapped devices require Mapping.Use.
 */
export function checkCopiedDevices(access: GuestAccess, config: ReadonlyMap<string, string>): void {
  if (isRootUser(access.identity) || !access.cluster.behaviour.sdn) return;
  for (const device of listHostDevices(config)) {
    if (device.isEmulated || device.kind === 'serial' || device.kind === 'parallel') continue;
    requireMapped(device);
    requireMapping(access, device);
  }
  const source = parseProperties(config.get('rng0') ?? '', 'source').get('source');
  if (source === '/dev/hwrng')
    requirePrivilege(access.cluster, access.identity, '/mapping/hwrng', 'Mapping.Use');
  checkCpuModel(access, config.get('cpu'));
}

/** Checks that the caller may use a custom CPU model, unless the guest had that model `before`. */
export function checkCpuModel({ cluster, identity }: GuestAccess, cpu = '', before = ''): void {
  const [model, old] = [cpu, before].map((value) => /(?:^|cputype=)custom-([^,]+)/.exec(value)?.[1]);
  if (model !== undefined && model !== old && cluster.behaviour.guardsCpuModels)
    requirePrivilege(cluster, identity, `/mapping/cpu/${model}`, 'Mapping.Use');
}

function checkUsb(access: GuestAccess, device: HostDevice): void {
  requireGuestPrivilege(access, 'VM.Config.HWType');
  if (device.isEmulated) return;
  requireMapped(device);
  requireMapping(access, device);
}

function checkPci(access: GuestAccess, device: HostDevice, value: string): void {
  requireMapped(device);
  requireMapping(access, device);
  requireGuestPrivilege(access, 'VM.Config.HWType');
  if (parseProperties(value, 'host').has('romfile')) {
    throw parameterError({ [device.key]: `only root@pam can set 'romfile' option` });
  }
}

function checkRandomness(access: GuestAccess, value: string): void {
  requireGuestPrivilege(access, 'VM.Config.HWType');
  if (parseProperties(value, 'source').get('source') !== '/dev/hwrng') return;
  requirePrivilege(access.cluster, access.identity, '/mapping/hwrng', 'Mapping.Use');
}

function requireMapped({ key, kind, host, mapping }: HostDevice): void {
  if (host !== undefined) {
    const label = kind === 'usb' ? 'real' : 'non-mapped';
    throw serverError(`only root can set '${key}' config for ${label} devices`);
  }
  if (!mapping) throw serverError(`either 'host' or 'mapping' must be set.`);
}

function requireMapping({ cluster, identity }: GuestAccess, { mapping }: HostDevice): void {
  if (mapping) requirePrivilege(cluster, identity, `/mapping/${mapping.type}/${mapping.id}`, 'Mapping.Use');
}
