import { compareStrings } from '../../lib/compare.ts';
import type { GuestKind } from './address.ts';
import { parseDisks } from './disks.ts';

/** A host device passed through to a guest. */
export interface HostDevice {
  /** The configuration key, such as `usb0`, `hostpci1` or `serial0`. */
  key: string;
  /** Whether cloning the guest requires a root@pam password login. */
  rootOnly: boolean;
  /** Whether the device prevents migration. */
  local: boolean;
  /** Resource mapping such as `pci/gpu`. Cloning requires Mapping.Use on `/mapping/pci/gpu`. */
  mapping?: string;
  /** Set if a mapped device has a `romfile`. Anyone may clone it, but only root@pam may set it. */
  hasRomFile?: true;
}

/** A network device and its bridge or SDN network. */
export interface NetworkDevice {
  key: string;
  bridge: string;
}

/** A file on a storage that the guest needs in order to start. */
export interface RequiredFile {
  /** The option that references the file: `hookscript` or `cicustom`. */
  key: string;
  /** The file's volume ID, such as `local:snippets/user.yaml`. */
  volume: string;
  storage: string;
}

/** The node resources that a guest needs in addition to its disks. */
export interface HostRequirements {
  devices: HostDevice[];
  networkDevices: NetworkDevice[];
  files: RequiredFile[];
  /** A pinned machine type, such as `pc-q35-10.0+pve1`, and the QEMU version that it needs, such as `10.0`. */
  machine?: { type: string; version: string };
  /** The CPU type, and the host flags that it is known to need, as `/proc/cpuinfo` spells them. */
  cpu?: { type: string; flags: string[] };
  /** The number of a VM's CPUs, including unplugged ones. Omitted if every node has enough. */
  cpus?: number;
  /** The CD drives in a VM's boot order, and whether each comes before all other devices. Omitted if there are none. */
  bootCds?: { drive: string; isFirst: boolean }[];
}

/** Extracts the host requirements from a guest configuration, sorted by option key. */
export function parseHostRequirements(
  kind: GuestKind,
  options: Readonly<Record<string, string>>,
): HostRequirements {
  const lines = Object.entries(options).sort(([a], [b]) => compareStrings(a, b));
  const cpus = Number(options['sockets'] ?? 1) * Number(options['cores'] ?? 1);
  return {
    devices: kind === 'qemu' ? lines.flatMap(readDevice) : [],
    networkDevices: lines.flatMap(readNetworkDevice),
    files: lines.flatMap(readFiles),
    machine: readMachine(options['machine']),
    cpu: readCpu(options),
    cpus: kind === 'qemu' && cpus > 1 ? cpus : undefined,
    bootCds: readBootCds(options),
  };
}

function readBootCds(options: Readonly<Record<string, string>>): HostRequirements['bootCds'] {
  const cds = parseDisks(options).flatMap(({ drive, cdrom }) => (cdrom ? drive : []));
  const bootCds = listBootDevices(options, cds)
    .filter((device) => device in options)
    .flatMap((drive, index) => (cds.includes(drive) ? { drive, isFirst: index === 0 } : []));
  return bootCds.length > 0 ? bootCds : undefined;
}

/**
 * Lists the devices that a VM tries to boot from. In the legacy form, `c` stands for the `bootdisk`, `d` for all CD
 * drives and `n` for all network devices (`device_bootorder` in qemu-server).
 */
function listBootDevices(options: Readonly<Record<string, string>>, cds: readonly string[]): string[] {
  const boot = parseProperties(options['boot'] ?? '', 'legacy');
  const order = boot.get('order');
  if (order !== undefined) return order.split(';');
  const devices: Record<string, readonly string[] | string | undefined> = {
    c: options['bootdisk'],
    d: cds,
    n: Object.keys(options).filter((key) => /^net\d+$/.test(key)),
  };
  return (boot.get('legacy') ?? 'cdn').split('').flatMap((letter) => devices[letter] ?? []);
}

/** The levels are those of the x86-64 psABI. Proxmox includes AES from v3 on. */
const v2 = ['pni', 'popcnt', 'sse4_1', 'sse4_2', 'ssse3'];
const v3 = [...v2, 'abm', 'aes', 'avx', 'avx2', 'bmi1', 'bmi2', 'f16c', 'fma', 'movbe', 'xsave'];
const cpuTypeFlags = new Map([
  ['x86-64-v2', v2],
  ['x86-64-v2-AES', [...v2, 'aes']],
  ['x86-64-v3', v3],
  ['x86-64-v4', [...v3, 'avx512bw', 'avx512cd', 'avx512dq', 'avx512f', 'avx512vl']],
]);

function readCpu({ cpu, kvm }: Readonly<Record<string, string>>): HostRequirements['cpu'] {
  const properties = parseProperties(cpu ?? '', 'cputype');
  const type = properties.get('cputype');
  if (type === undefined) return undefined;
  // QEMU tolerates missing flags for an emulated CPU and for the type `host`.
  if (kvm === '0' || type === 'host') return { type, flags: [] };
  const changes = properties.get('flags')?.split(';') ?? [];
  // A VM can enable other flags too, but `/proc/cpuinfo` does not reliably show those.
  const added = ['aes', 'pdpe1gb'].filter((flag) => changes.includes(`+${flag}`));
  const flags = new Set([...(cpuTypeFlags.get(type) ?? []), ...added]);
  return { type, flags: [...flags].filter((flag) => !changes.includes(`-${flag}`)) };
}

function readMachine(value = ''): HostRequirements['machine'] {
  const type = parseProperties(value, 'type').get('type') ?? '';
  const version = /-(\d+\.\d+)/.exec(type)?.[1];
  return version === undefined ? undefined : { type, version };
}

function readDevice([key, value]: [string, string]): HostDevice[] {
  const kind = /^(usb|hostpci|serial|parallel|virtiofs|rng)\d+$/.exec(key)?.[1] ?? key;
  switch (kind) {
    case 'usb':
    case 'hostpci':
      return readMappable(key, kind === 'usb' ? 'usb' : 'pci', value);
    case 'virtiofs':
      return readFolder(key, value);
    case 'rng':
      return parseProperties(value, 'source').get('source') === '/dev/hwrng' ? [toMapped(key, 'hwrng')] : [];
    case 'serial':
      return value === 'socket' ? [] : [{ key, rootOnly: false, local: true }];
    case 'parallel':
    case 'ivshmem':
      return [{ key, rootOnly: false, local: true }];
    default:
      return [];
  }
}

function readMappable(key: string, type: 'usb' | 'pci', value: string): HostDevice[] {
  const properties = parseProperties(value, 'host');
  const [host, id] = [properties.get('host'), properties.get('mapping')];
  if (id !== undefined)
    return [{ ...toMapped(key, `${type}/${id}`), ...(properties.has('romfile') && { hasRomFile: true }) }];
  return host?.toLowerCase() === 'spice' ? [] : [{ key, rootOnly: true, local: true }];
}

function readFolder(key: string, value: string): HostDevice[] {
  const id = parseProperties(value, 'dirid').get('dirid');
  return id === undefined ? [] : [toMapped(key, `dir/${id}`)];
}

function toMapped(key: string, mapping: string): HostDevice {
  return { key, rootOnly: false, local: false, mapping };
}

function readNetworkDevice([key, value]: [string, string]): NetworkDevice[] {
  if (!/^net\d+$/.test(key)) return [];
  const bridge = parseProperties(value, 'model').get('bridge');
  return bridge === undefined ? [] : [{ key, bridge }];
}

function readFiles([key, value]: [string, string]): RequiredFile[] {
  if (key === 'hookscript') return toFile(key, value);
  if (key !== 'cicustom') return [];
  return [...parseProperties(value, '').values()].flatMap((volume) => toFile(key, volume));
}

function toFile(key: string, volume: string): RequiredFile[] {
  const storage = /^([^:]+):/.exec(volume)?.[1];
  return storage === undefined ? [] : [{ key, volume, storage }];
}

/**
 * Parses a Proxmox property string such as `host=046d:c52b,usb3=1`. A value without a key is assigned to
 * `firstKey`.
 */
export function parseProperties(text: string, firstKey: string): ReadonlyMap<string, string> {
  const pairs = text
    .split(',')
    .filter((part) => part !== '')
    .map((part): [string, string] => {
      const at = part.indexOf('=');
      return at < 0 ? [firstKey, part] : [part.slice(0, at), part.slice(at + 1)];
    });
  return new Map(pairs);
}
