import type { Cluster } from '../engine/cluster.ts';
import { parseProperties } from '../engine/property-string.ts';

type MappingType = 'pci' | 'usb' | 'dir';

/** A passed-through, mapped or emulated host device in a guest configuration. */
export interface HostDevice {
  /** The configuration key, such as `usb0`, `hostpci1` or `virtiofs0`. */
  readonly key: string;
  readonly kind: 'usb' | 'hostpci' | 'virtiofs' | 'serial' | 'parallel';
  /** The device's ID or path on the host, if any, such as `046d:c52b`, `0000:01:00` or `/dev/ttyS0`. */
  readonly host: string | undefined;
  readonly mapping: { readonly type: MappingType; readonly id: string } | undefined;
  /** Whether the device is emulated by QEMU and therefore available on every node. */
  readonly isEmulated: boolean;
}

const pattern = /^(usb|hostpci|virtiofs|serial|parallel)\d+$/;

/** Parses a host device option. Returns undefined for other options. */
export function parseHostDevice(key: string, value: string): HostDevice | undefined {
  switch (pattern.exec(key)?.[1]) {
    case 'usb':
      return readMappable(key, 'usb', value);
    case 'hostpci':
      return readMappable(key, 'hostpci', value);
    case 'virtiofs': {
      const id = parseProperties(value, 'dirid').get('dirid') ?? '';
      return { key, kind: 'virtiofs', host: undefined, mapping: { type: 'dir', id }, isEmulated: false };
    }
    case 'serial':
      return { key, kind: 'serial', host: value, mapping: undefined, isEmulated: value === 'socket' };
    case 'parallel':
      return { key, kind: 'parallel', host: value, mapping: undefined, isEmulated: false };
    default:
      return undefined;
  }
}

function readMappable(key: string, kind: 'usb' | 'hostpci', value: string): HostDevice {
  const properties = parseProperties(value, 'host');
  const [host, id] = [properties.get('host'), properties.get('mapping')];
  const mapping = id === undefined ? undefined : ({ type: kind === 'usb' ? 'usb' : 'pci', id } as const);
  return { key, kind, host, mapping, isEmulated: kind === 'usb' && host?.toLowerCase() === 'spice' };
}

export function listHostDevices(config: ReadonlyMap<string, string>): HostDevice[] {
  return [...config]
    .flatMap(([key, value]) => parseHostDevice(key, value) ?? [])
    .toSorted((left, right) => (left.key < right.key ? -1 : 1));
}

/** Checks whether a resource mapping has an entry for the node. */
export function hasMapping(
  cluster: Cluster,
  { type, id }: { readonly type: MappingType; readonly id: string },
  node: string,
): boolean {
  return cluster.world.mappings.some(
    (mapping) => mapping.type === type && mapping.id === id && mapping.nodes.includes(node),
  );
}

/** The devices of a guest that depend on host hardware and may prevent migration. */
export interface LocalResources {
  /** The guest's devices that Proxmox reports as local to the current node. */
  readonly local: readonly string[];
  /** The local devices that block migration because they have no resource mapping. */
  readonly blocking: readonly string[];
  readonly mapped: readonly { readonly key: string; readonly name: string }[];
}

export function listLocalResources(config: ReadonlyMap<string, string>, running: boolean): LocalResources {
  const devices = listHostDevices(config).filter((device) => !device.isEmulated);
  const mapped = devices.flatMap(({ key, mapping }) => (mapping ? [{ key, name: mapping.id }] : []));
  // A mapped PCI device counts as local only while it is in use.
  const local = devices.filter((device) => running || !(device.kind === 'hostpci' && device.mapping));
  const virtiofs = running && devices.some(({ kind }) => kind === 'virtiofs') ? ['virtiofs'] : [];
  return {
    local: [...virtiofs, ...local.map(({ key }) => key)],
    blocking: [...virtiofs, ...local.filter(({ mapping }) => !mapping).map(({ key }) => key)],
    mapped,
  };
}

/** Lists the option keys of mapped devices that are unavailable on the node. */
export function listMissingMappings(
  cluster: Cluster,
  config: ReadonlyMap<string, string>,
  node: string,
): string[] {
  return listHostDevices(config).flatMap(({ key, mapping }) =>
    mapping && !hasMapping(cluster, mapping, node) ? [key] : [],
  );
}
