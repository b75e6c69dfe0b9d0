/**
 * Estimates when merged originals were built. Their disks cannot be compared, so only these dates show whether they are
 * the same build, and which is the newest. The dates do not affect `current-original.ts`. Everything here is pure.
 */
import { isAdoptedOriginal } from '../../inventory/lineage/adoption.ts';
import { compareDiscovery } from '../../inventory/lineage/discovery-order.ts';
import type { TemplateProfile } from '../../inventory/lineage/profile.ts';
import { waitingPeriodMs } from '../../inventory/waiting-period.ts';
import type { SnapshotTemplate } from './snapshot.ts';

interface Original {
  readonly vmid: number;
  readonly profile: Pick<
    TemplateProfile,
    'builtAt' | 'discoveredAt' | 'history' | 'previousScanAt' | 'convertedAt'
  >;
}

/** The start of the cluster's first scan, in epoch milliseconds. Undefined until that scan is recorded, as in `init`. */
type FirstScanAt = number | undefined;

export interface SeparateBuilds<Item> {
  readonly newest: Item;
  readonly others: readonly Item[];
  /** The latest date of any of them, in epoch milliseconds. */
  readonly lastMadeAt: number;
}

/**
 * Returns when an original was made, in epoch milliseconds. A clone inherits its `ctime`, so that is used only for an
 * original that existed before the first scan, whose discovery says nothing about its age.
 */
export function dateOriginal(
  { profile: { builtAt, discoveredAt } }: Pick<Original, 'profile'>,
  firstScanAt = Infinity,
): number {
  return builtAt !== undefined && discoveredAt <= firstScanAt ? builtAt : discoveredAt;
}

/**
 * Like `dateOriginal`, but does not take the discovery of an original that may be much older for its date. Returns
 * undefined if such an original has no `ctime`, like a container from before Proxmox VE 9.2.33.
 */
export function findKnownDate(
  { profile }: Pick<Original, 'profile'>,
  firstScanAt = Infinity,
): number | undefined {
  const { builtAt, discoveredAt, history } = profile;
  if (discoveredAt <= firstScanAt || history === 'RESTORED') return builtAt;
  return history === 'UNKNOWN' && builtAt === undefined ? undefined : discoveredAt;
}

/**
 * Returns a comparator that sorts the newest first, then the lowest VMID. An unknown date counts as old. A restored
 * backup may be old too, and comes last.
 */
export function byNewestBuild(firstScanAt: FirstScanAt): (a: Original, b: Original) => number {
  const isRestored = ({ profile }: Original) => Number(profile.history === 'RESTORED');
  return (a, b) =>
    isRestored(a) - isRestored(b) ||
    (findKnownDate(b, firstScanAt) ?? 0) - (findKnownDate(a, firstScanAt) ?? 0) ||
    compareDiscovery(b.profile, a.profile) ||
    a.vmid - b.vmid;
}

/**
 * Returns whether an original counts for `findSeparateBuilds`. The date on which Template Hub built, transferred or
 * adopted a template says nothing about its image, and a withdrawn one is no longer replicated.
 */
export function hasBuildDate(
  original: SnapshotTemplate & { readonly builtBy?: string; readonly withdrawal?: string },
): boolean {
  const { builtBy, sourceClusterId, withdrawal } = original;
  return !builtBy && sourceClusterId === null && !isAdoptedOriginal(original) && !withdrawal;
}

/**
 * Detects separate builds: a gap of over two hours between the dates of two consecutive originals. Returns undefined if
 * there is no such gap. For example, six originals that were made 40 minutes apart count as one build.
 */
export function findSeparateBuilds<Item extends Original>(
  originals: readonly Item[],
  firstScanAt: FirstScanAt,
): SeparateBuilds<Item> | undefined {
  const dates = originals.map((original) => dateOriginal(original, firstScanAt)).sort((a, b) => a - b);
  const hasGap = dates.some((date, index) => date - (dates[index - 1] ?? date) > waitingPeriodMs);
  const [newest, ...others] = originals.toSorted(byNewestBuild(firstScanAt));
  return newest && hasGap ? { newest, others, lastMadeAt: Math.max(...dates) } : undefined;
}

/** Says what separate builds mean and what to do, for status and plans alike. */
export function describeSeparateBuilds({
  newest,
  others,
}: SeparateBuilds<{ readonly vmid: number; readonly node: string | null }>): string {
  const vmids = others.map(({ vmid }) => vmid).join(', ');
  return `They were made over two hours apart, so nodes may clone different images. The newest is ${newest.vmid} on ${newest.node}. To bring it to every node, rename ${vmids}`;
}
