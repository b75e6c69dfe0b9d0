import type { StorageType } from '../world/schema.ts';
import { findKind } from './kinds.ts';

/** A parsed volume name, such as `9000/base-9000-disk-0.qcow2/101/vm-101-disk-0.qcow2`. */
export interface VolumeName {
  /** The name of the base volume, if this is a linked clone. */
  readonly parent: string | undefined;
  /** The last path segment of the volume name, such as `vm-101-disk-0.qcow2`. */
  readonly file: string;
  readonly vmid: number;
  readonly isBase: boolean;
  readonly format: string;
}

const filePattern = /^(?:(\d+)\/(base(?:vol)?-[^/]+)\/)?(\d+)\/((?:vm|base|subvol|basevol)-(\d+)-[^/]+)$/;
const blockPattern = /^(?:(base(?:vol)?-[^/]+)\/)?((?:vm|base|subvol|basevol)-(\d+)-[^/]+)$/;

/** Parses a guest volume name. Returns undefined for other content, such as ISO images and backups. */
export function parseVolumeName(type: StorageType, name: string): VolumeName | undefined {
  return findKind(type).layout === 'file' ? parseFile(name) : parseBlock(name);
}

/** Returns the format of a file such as `iso/seed.iso`, or undefined if its content type forbids the extension. */
export function readFileFormat(name: string): string | undefined {
  if (/^iso\/[^/]+\.(?:iso|img)$/i.test(name)) return 'iso';
  const archive = /^vztmpl\/[^/]+\.tar(?:\.(gz|xz|zst|bz2))?$/i.exec(name);
  if (archive) return `t${archive[1] ?? 'ar'}`;
  return /^import\/[^/]+\.(qcow2|raw|vmdk|ova)$/.exec(name)?.[1];
}

/** The parts of a new volume name. `suffix` follows the VMID, for example `disk-0` or `cloudinit`. */
export interface NewName {
  readonly vmid: number;
  readonly suffix: string;
  readonly format: string;
  /** The base volume of a linked clone. Some storage types include it in the name. */
  readonly parent?: string | undefined;
}

export function formatVolumeName(type: StorageType, spec: NewName): string {
  const kind = findKind(type);
  const prefix = spec.format === 'subvol' ? 'subvol' : 'vm';
  const stem = `${prefix}-${spec.vmid}-${spec.suffix}`;
  const own = kind.layout === 'file' ? `${spec.vmid}/${stem}.${spec.format}` : stem;
  return spec.parent !== undefined && kind.links !== 'plain' ? `${spec.parent}/${own}` : own;
}

/** Converts a volume name to another storage type's naming scheme, if an equivalent name exists. */
export function translateVolumeName(
  { name, format }: { readonly name: string; readonly format: string },
  { from, to }: { readonly from: StorageType; readonly to: StorageType },
): string | undefined {
  if (findKind(from).layout === findKind(to).layout) return name;
  const parsed = parseVolumeName(from, name);
  if (!parsed || format === 'subvol') return undefined;
  const stem = findKind(from).layout === 'file' ? parsed.file.replace(/\.[^.]+$/, '') : parsed.file;
  return findKind(to).layout === 'file' ? `${parsed.vmid}/${stem}.${format}` : stem;
}

/**
 * Returns the name of a volume after conversion to a base volume. A linked clone still names its own base
 * (`create_base` in pve-storage).
 */
export function formatBaseName(type: StorageType, name: string): string {
  const parsed = parseVolumeName(type, name);
  if (!parsed) return name;
  const file = parsed.file.replace(/^vm-/, 'base-').replace(/^subvol-/, 'basevol-');
  return name.slice(0, -parsed.file.length) + file;
}

/** Returns the guest's lowest unused `disk-<n>` suffix. */
export function chooseSuffix(vmid: number, names: readonly string[]): string {
  const pattern = new RegExp(`(?:vm|base|subvol|basevol)-${vmid}-disk-(\\d+)(?:\\.|$)`);
  const taken = new Set(names.map((name) => pattern.exec(name.split('/').at(-1) ?? '')?.[1]));
  let number = 0;
  while (taken.has(String(number))) number += 1;
  return `disk-${number}`;
}

function parseFile(name: string): VolumeName | undefined {
  const match = filePattern.exec(name);
  if (!match) return undefined;
  const [, parentVmid, parentFile, , file = '', vmid = ''] = match;
  return {
    parent: parentFile === undefined ? undefined : `${parentVmid}/${parentFile}`,
    file,
    vmid: Number(vmid),
    isBase: file.startsWith('base'),
    format: file.split('.').at(-1) ?? 'raw',
  };
}

function parseBlock(name: string): VolumeName | undefined {
  const match = blockPattern.exec(name);
  if (!match) return undefined;
  const [, parent, file = '', vmid = ''] = match;
  const format = /^(?:subvol|basevol)-/.test(file) ? 'subvol' : 'raw';
  return { parent, file, vmid: Number(vmid), isBase: file.startsWith('base'), format };
}
