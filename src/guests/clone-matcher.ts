/** Proxmox does not record what a guest was cloned from. These pure rules infer it from the guest's configuration. */
import { isDeepStrictEqual } from 'node:util';
import { findMarkers } from '../inventory/lineage/marker.ts';
import type { GuestConfig } from '../proxmox/endpoints/guest-config.ts';
import type { Disk } from '../proxmox/guests/disks.ts';

type Volume = Pick<Disk, 'storage' | 'volume'>;

/** What a template passes on to its clones. */
export interface CloneSource {
  readonly vmid: number;
  /**
   * Its volumes, with their node if the storage is local. If they are unknown, any base volume with its VMID counts,
   * although an earlier template may have left that behind.
   */
  readonly volumes?: readonly { storage?: string; volume?: string; node?: string }[];
  /** The build IDs and generations by which a marker can name its image. */
  readonly builds: readonly string[];
  /** The template's `ctime`, in epoch seconds. */
  readonly createdAt?: number;
}

interface Guest {
  readonly node: string;
  readonly config: Pick<GuestConfig, 'disks' | 'description' | 'createdAt'>;
}

/** The kinds of evidence, the strongest first. The last two prove nothing: `ctime` is shared, and VMIDs are reused. */
const rules = [
  ['BASE_VOLUME', usesBaseVolume],
  ['MARKED_BUILD', hasMarkedBuild],
  ['CREATION_TIME', hasCreationTime],
  ['MARKED_VMID', hasMarkedVmid],
] as const;

/** Returns the strongest evidence that a guest was cloned from any of `candidates`, and all that it points to. */
export function matchClone<Source extends CloneSource>(
  guest: Guest,
  candidates: readonly Source[],
): { evidence: (typeof rules)[number][0]; sources: Source[] } | undefined {
  for (const [evidence, matches] of rules) {
    const sources = candidates.filter(matches(guest));
    if (sources.length > 0) return { evidence, sources };
  }
  return undefined;
}

/** A linked clone's volume ID has its base as a prefix, as in `tank:base-9000-disk-0/vm-100-disk-0`, except on LVM-thin. */
function usesBaseVolume(guest: Guest) {
  const { disks } = guest.config;
  return ({ vmid, volumes }: CloneSource) =>
    volumes?.some(
      ({ node = guest.node, ...base }) => node === guest.node && disks.some((disk) => isBackedBy(disk, base)),
    ) ?? referencesBase({ disks }, vmid);
}

/** Only a template's marker has a build. That of a class's VM has the generation of its source. */
function hasMarkedBuild({ config }: Guest) {
  const marked = findMarkers(config.description).map(({ build, generation }) => build ?? generation);
  return ({ builds }: CloneSource) => marked.some((build) => builds.includes(build));
}

function hasCreationTime({ config }: Pick<Guest, 'config'>) {
  return ({ createdAt }: Pick<CloneSource, 'createdAt'>) =>
    createdAt !== undefined && createdAt === config.createdAt;
}

function hasMarkedVmid({ config }: Pick<Guest, 'config'>) {
  const markers = findMarkers(config.description);
  return ({ vmid }: Pick<CloneSource, 'vmid'>) => markers.some((marker) => marker.vmid === vmid);
}

/**
 * Returns whether a guest inherited the template's marker or creation time, as both full and linked clones do
 * (`clone_vm` in qemu-server).
 */
export function isCloneOf(
  config: Guest['config'],
  template: Pick<CloneSource, 'vmid' | 'createdAt'>,
): boolean {
  return hasCreationTime({ config })(template) || hasMarkedVmid({ config })(template);
}

/** Returns whether any disk is backed by a base volume that is named after `vmid`. */
export function referencesBase({ disks }: Pick<GuestConfig, 'disks'>, vmid: number): boolean {
  return disks.some((disk) => findBaseVmid(disk) === vmid);
}

/** Returns the VMID in the name of the base volume that backs a linked clone's disk. */
export function findBaseVmid({ volume = '' }: Volume): number | undefined {
  const [, vmid] = /(?:^|[:/])base(?:vol)?-(\d+)-[^/]*\//.exec(volume) ?? [];
  return vmid === undefined ? undefined : Number(vmid);
}

/** A template as Proxmox has it now. */
export interface LinkedTemplate {
  readonly vmid: number;
  readonly config: Guest['config'];
}

/** Returns whether a linked clone's disk is backed by `base`, provided that both are on one node or shared. */
export function isBackedBy(disk: Volume, { storage, volume = '' }: Volume): boolean {
  return disk.storage === storage && (disk.volume?.includes(`${volume.replace(/^.*[:/]/, '')}/`) ?? false);
}

/**
 * Returns whether a guest may be linked to a volume that the template had before a move. It is not if it has inherited
 * the creation time or the marker of another guest with the template's VMID.
 */
export function mayUseOldVolume(config: Guest['config'], template: LinkedTemplate): boolean {
  const { vmid } = template;
  if (!referencesBase(config, vmid)) return false;
  const differ = <Value>(a?: Value, b?: Value) => a !== undefined && b !== undefined && a !== b;
  return (
    !differ(config.createdAt, template.config.createdAt) &&
    !differ(findMarkerOf(vmid, config)?.token, findMarkerOf(vmid, template.config)?.token)
  );
}

/** Returns whether a guest has the very marker that was written for the template. */
export function inheritsMarker(config: Guest['config'], template: LinkedTemplate): boolean {
  const own = findMarkerOf(template.vmid, template.config);
  return own !== undefined && isDeepStrictEqual(own, findMarkerOf(template.vmid, config));
}

function findMarkerOf(vmid: number, { description }: Guest['config']) {
  return findMarkers(description).find((marker) => marker.vmid === vmid);
}
