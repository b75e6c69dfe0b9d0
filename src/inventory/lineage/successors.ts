/**
 * Decides whether one template is a rebuild of another, so that it replaces the other's copies. Scans, plans and links
 * share these rules. Everything here is pure.
 *
 * | The original is gone, and                      | Its copies are | Example                                      |
 * | ---------------------------------------------- | -------------- | -------------------------------------------- |
 * | its family has `keep`, and the version differs | orphans        | `web-7` is deleted, and `web-8` is built     |
 * | its VMID has a template of its name or family  | outdated       | `packer build -force`                        |
 * | a newer original has its name                  | outdated       | `noble` was 9000, and is now 9001            |
 * | otherwise                                      | orphans        | Only an older `noble` is left                |
 *
 * The first row that matches applies. `keep` is a family's retention rule. Only a trusted template counts as a rebuild.
 * An outdated copy is removed only once its node has the new template.
 */
import type { ObservedTemplate } from '../observation.ts';
import type { TemplateRow } from '../template-rows.ts';

/** The properties that determine whether one template is the successor of another. */
export interface TemplateIdentity {
  readonly vmid: number;
  readonly name: string;
  readonly tags: readonly string[];
  readonly pool?: string | undefined;
  /** ID of the cluster in which to look up the template's family. Defaults to the cluster being scanned. */
  readonly clusterId?: string;
}

export interface FamilyMembership {
  readonly family: string;
  /** Undefined if each build is a version of its own (`version.from: CREATED`). */
  readonly version: string | undefined;
  /** Whether the family has a `keep` rule. */
  readonly hasRetention: boolean;
}

/** Returns a template's family, or undefined if the template is not a valid version of any family. */
export type FamilyLookup = (template: TemplateIdentity) => FamilyMembership | undefined;

/**
 * Returns whether `next` may be a new build of `previous`: both have the same name or family. In a family with a `keep`
 * rule, that rule decides when one version gives way to another, so both must have the same version.
 */
export function isSuccessor(
  previous: TemplateIdentity,
  next: TemplateIdentity,
  findFamily?: FamilyLookup,
): boolean {
  const before = findFamily?.(previous);
  if (before === undefined) return previous.name === next.name;
  const after = findFamily?.(next);
  if (!before.hasRetention) return previous.name === next.name || before.family === after?.family;
  return before.family === after?.family && before.version !== undefined && before.version === after.version;
}

/** How old a template is. Times are in epoch milliseconds. */
export interface Age {
  /** When a scan first found the template. Infinity if no scan has recorded it yet. */
  readonly discoveredAt: number;
  /**
   * The `ctime` in its configuration. A clone inherits it from its source (`clone_vm` in qemu-server), and containers
   * have none.
   */
  readonly builtAt?: number | undefined;
}

export type DatedTemplate = TemplateIdentity & Age;

/**
 * Returns the rebuild of a lost original under another VMID: the newest original that has its name and is newer.
 *
 * A template is newer if a scan discovered it later. If the same scan discovered both, as the first scan after a
 * database loss does, the creation time in the configuration (`ctime`) decides.
 *
 * A candidate whose `ctime` is earlier than the lost original's is probably a restored old backup, and is rejected. It
 * is accepted if an original with another name has the same `ctime`: the candidate was then probably cloned from that
 * original, such as a cloud image, and inherited the time.
 *
 * @param originals - The cluster's trusted and intact originals of the same guest type, sorted by VMID.
 */
export function findRebuild<Original extends DatedTemplate>(
  lost: DatedTemplate,
  originals: readonly Original[],
  findFamily?: FamilyLookup,
): Original | undefined {
  const isClone = ({ name, builtAt }: Original) =>
    originals.some((other) => other.name !== name && other.builtAt === builtAt);
  return originals
    .filter((original) => original.name === lost.name && isSuccessor(lost, original, findFamily))
    .filter((original) => compareAges(original, lost) > 0)
    .filter((original) => compareBuildTimes(original, lost) >= 0 || isClone(original))
    .toSorted(compareAges)
    .at(-1);
}

/** Sorts the oldest first. */
function compareAges(a: Age, b: Age): number {
  return a.discoveredAt === b.discoveredAt ? compareBuildTimes(a, b) : a.discoveredAt - b.discoveredAt;
}

function compareBuildTimes(a: Age, b: Age): number {
  return a.builtAt === undefined || b.builtAt === undefined ? 0 : a.builtAt - b.builtAt;
}

export type AgeColumns = Partial<
  Pick<TemplateRow, 'generation' | 'machineId' | 'createdAt' | 'discoveredAt' | 'builtAt'>
>;

/** Returns the age of the template that a row describes. */
export function readAge({ discoveredAt, createdAt, builtAt }: AgeColumns): Age {
  return { discoveredAt: (discoveredAt ?? createdAt)?.getTime() ?? Infinity, builtAt: builtAt?.getTime() };
}

/** Returns whether a scan has found a new template: its VMID has no row, or the row describes a different guest. */
export function isNewlyDiscovered(
  { details }: Pick<ObservedTemplate, 'details'>,
  row: AgeColumns | undefined,
): boolean {
  if (row === undefined) return true;
  if (details === undefined || !row.generation || row.generation === details.generation) return false;
  // A new generation alone does not prove a new guest, because resizing a disk also changes it. The machine ID decides.
  return details.machineId === undefined || details.machineId !== row.machineId;
}
