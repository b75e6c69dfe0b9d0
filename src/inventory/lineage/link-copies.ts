/** The steps of `resolveLineage` that concern link copies: templates that were transferred from another cluster. */
import { describeLinkedOriginal, findLinkedOriginal, toLinkCopy } from '../link-originals.ts';
import { isCopiedDisk } from './generation.ts';
import { describeCandidate, describeTemplate, type Lineage, type LineageIndex } from './lineage-index.ts';
import { unknownGeneration } from './marker.ts';
import { findRebuild, mayBeRestoredSince, supersedes } from './successors.ts';

/** Adds the profile of its original to the lineage of a link copy. */
export function addLinkedOriginal(vmid: number, lineage: Lineage, index: LineageIndex): Lineage {
  if (lineage.origin === undefined) return lineage;
  const copy = toLinkCopy(lineage.origin, index.templates.get(vmid), index.rows.get(vmid));
  const sourceProfile = describeLinkedOriginal(copy, describeTemplate(vmid, index), index.originals);
  return { ...lineage, sourceProfile };
}

/**
 * Finds the source of a replica whose link copy was deleted, damaged or replaced. The new source is a link copy of the
 * same build, whatever its VMID. Returns undefined if the replica needs no new source or there is none.
 *
 * The replica then counts as outdated, because the original may have been edited between two transfers of the same
 * build. The exception is a link copy that has merely lost a disk: its replicas stay current.
 */
export function followLinkCopy(
  vmid: number,
  linkCopies: LinkCopyIndex,
  index: LineageIndex,
): Lineage | undefined {
  const { templates, rows, lineages } = index;
  const lineage = lineages.get(vmid);
  const candidates = linkCopies.get(readBuildId(vmid, index)) ?? [];
  if (lineage?.role !== 'replica' || lineage.classId !== undefined || candidates.length === 0)
    return undefined;

  const { sourceVmid, sourceGeneration } = lineage;
  const redirected = {
    ...lineage,
    sourceVmid: candidates[0],
    sourceGeneration: sourceGeneration ?? unknownGeneration,
  };
  if (sourceVmid === undefined) return redirected;
  const source = templates.get(sourceVmid)?.details;
  const currentGeneration = source?.generation ?? rows.get(sourceVmid)?.generation;
  const hasSourceChanged = sourceGeneration !== undefined && sourceGeneration !== currentGeneration;
  if (lineages.has(sourceVmid) && !hasSourceChanged) return undefined;
  if (!candidates.includes(sourceVmid)) return redirected;

  // The source VMID still has the same build, so the link copy was either transferred again or damaged.
  const copiedDisks = templates.get(vmid)?.details?.disks.filter(isCopiedDisk) ?? [];
  const hasLostDisk = copiedDisks.some((disk) => source?.disks.every(({ drive }) => drive !== disk.drive));
  return hasLostDisk ? { ...lineage, sourceGeneration: source?.generation } : lineage;
}

/** The VMIDs of link copies by build ID. */
type LinkCopyIndex = ReadonlyMap<string | undefined, readonly number[]>;

export function indexLinkCopies(index: LineageIndex): LinkCopyIndex {
  const vmids = [...index.lineages].flatMap(([vmid, { origin }]) => (origin ? vmid : []));
  const byBuild = Map.groupBy(
    vmids.sort((a, b) => a - b),
    (vmid) => readBuildId(vmid, index),
  );
  byBuild.delete(undefined);
  return byBuild;
}

/**
 * Returns a template's build ID. The row takes precedence over the marker, because earlier releases could write a wrong
 * build ID into the marker of a link copy's replica: the link copy's generation.
 */
function readBuildId(vmid: number, { templates, rows }: LineageIndex): string | undefined {
  const details = templates.get(vmid)?.details;
  const row = rows.get(vmid);
  const isOwnRow = !details || row?.generation === details.generation;
  return (isOwnRow ? row?.buildId : undefined) ?? details?.marker?.build;
}

/**
 * Selects the newest link copy of each remote original as the source within this cluster. Older copies
 * and their replicas become outdated replicas of that source, so each is replaced before it is removed.
 * Copies of unrelated templates that shared a VMID do not replace each other, and a rebuild may have another VMID.
 */
export function supersedeLinkCopies(index: LineageIndex): Map<number, Lineage> {
  const { templates, rows, lineages, findFamily, originals } = index;
  const newestFirst = [...lineages]
    .flatMap(([vmid, { origin }]) => {
      if (!origin) return [];
      const { buildId } = toLinkCopy(origin, templates.get(vmid), rows.get(vmid));
      const hasOriginal = findLinkedOriginal({ origin, buildId }, originals) !== undefined;
      // The link has selected the copy, whether or not this cluster's policy replicates it.
      return { ...describeCandidate(vmid, index), isSelected: true, origin, hasOriginal };
    })
    .sort((a, b) => b.origin.at - a.origin.at || b.localVmid - a.localVmid);
  const renewed = new Map(lineages);
  const groups = Map.groupBy(newestFirst, ({ origin }) => `${origin.clusterId}/${origin.vmid}`);
  for (const group of groups.values())
    for (const [position, copy] of group.entries()) {
      const later = group.slice(0, position);
      // A later transfer of the same generation replaces a copy. A rebuild does so only if the original is gone.
      const resent = later.find(({ origin }) => origin.generation === copy.origin.generation);
      const candidates = copy.hasOriginal
        ? []
        : [
            ...later,
            ...newestFirst.filter((other) => other.hasOriginal && other.clusterId === copy.clusterId),
          ];
      const next = resent ?? findRebuild(copy, candidates, findFamily);
      if (next === undefined) continue;
      const { marked = false, sourceProfile } = lineages.get(copy.localVmid) ?? {};
      renewed.set(copy.localVmid, {
        role: 'replica',
        sourceVmid: next.localVmid,
        sourceGeneration: copy.origin.generation ?? unknownGeneration,
        marked,
        renewed: true,
        sourceProfile,
        // The marker's time is rounded down to seconds.
        mayBeNewer: resent
          ? mayBeRestoredSince(resent, (copy.origin.at + 1) * 1000)
          : !supersedes(next, copy),
      });
    }
  return renewed;
}
