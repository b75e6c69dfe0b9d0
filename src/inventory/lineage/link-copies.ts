/**
 * The steps of `resolveLineage` that concern link copies: templates that were transferred from another cluster.
 *
 * For example, a link transfers the original 100 to this cluster as 500, which gets the replica 501. A later transfer
 * creates 600. While 500 exists, `supersedeLinkCopies` makes it an outdated replica of 600. If 500 was deleted and 600
 * has the same build, `followLinkCopy` makes 600 the source of 501.
 */
import { preferRecordedBuild } from '../earlier-forms.ts';
import { describeLinkedOriginal, findLinkedOriginal, toLinkCopy } from '../link-originals.ts';
import { isCopiedDisk } from './generation.ts';
import {
  describeCandidate,
  describeTemplate,
  type Lineage,
  type LineageIndex,
  type LocalCandidate,
} from './lineage-index.ts';
import { unknownGeneration, type RemoteOrigin } from './marker.ts';
import { recallSource } from './orphans.ts';
import { findRebuild, mayBeRestoredSince, supersedes } from './successors.ts';

/** Adds the profile of its original to the lineage of a link copy. */
export function addLinkedOriginal(vmid: number, lineage: Lineage, index: LineageIndex): Lineage {
  if (lineage.origin === undefined) return lineage;
  const copy = toLinkCopy(lineage.origin, index.templates.get(vmid), index.rows.get(vmid));
  const sourceProfile = describeLinkedOriginal(copy, describeTemplate(vmid, index), index.originals);
  return { ...lineage, sourceProfile };
}

/** The VMIDs of link copies by build ID. */
type LinkCopyIndex = ReadonlyMap<string | undefined, readonly number[]>;

/** Groups the link copies whose build is known, lowest VMID first. */
export function indexLinkCopies(index: LineageIndex): LinkCopyIndex {
  const vmids = [...index.lineages].flatMap(([vmid, { origin }]) => (origin ? vmid : []));
  const byBuild = Map.groupBy(
    vmids.sort((a, b) => a - b),
    (vmid) => readBuildId(vmid, index),
  );
  byBuild.delete(undefined);
  return byBuild;
}

function readBuildId(vmid: number, { templates, rows }: LineageIndex): string | undefined {
  const details = templates.get(vmid)?.details;
  const row = rows.get(vmid);
  const isOwnRow = !details || row?.generation === details.generation;
  return preferRecordedBuild(isOwnRow ? row?.buildId : undefined, details?.marker);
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
  const lineage = index.lineages.get(vmid);
  if (lineage?.role !== 'replica' || lineage.classId !== undefined) return undefined;
  const sameBuild = linkCopies.get(readBuildId(vmid, index)) ?? [];
  if (sameBuild.length === 0 || hasUnchangedSource(lineage, index)) return undefined;
  // A build ID is a hash of settings, which people in the link's source can imitate.
  if (hadLocalOriginal(vmid, lineage, index)) return undefined;

  const { sourceVmid, sourceGeneration = unknownGeneration } = lineage;
  if (sourceVmid === undefined || !sameBuild.includes(sourceVmid))
    return { ...lineage, sourceVmid: sameBuild[0], sourceGeneration };

  // The source VMID still has the same build, so the link copy was either transferred again or damaged.
  const source = index.templates.get(sourceVmid)?.details;
  const copiedDisks = index.templates.get(vmid)?.details?.disks.filter(isCopiedDisk) ?? [];
  const hasLostDisk = copiedDisks.some((disk) => source?.disks.every(({ drive }) => drive !== disk.drive));
  return hasLostDisk ? { ...lineage, sourceGeneration: source?.generation } : lineage;
}

/** Returns whether a replica is known to be a copy of an original that was made in this cluster. */
function hadLocalOriginal(vmid: number, lineage: Lineage, index: LineageIndex): boolean {
  const { sourceVmid, sourceGeneration } = lineage;
  if (sourceVmid === undefined) return false;
  // A superseded link copy is recorded as a replica, without its source cluster.
  const row = index.rows.get(sourceVmid);
  if (row?.isReplica && row.generation === sourceGeneration) return false;
  const source = recallSource({ ...lineage, vmid, sourceVmid }, index);
  return source !== undefined && source.clusterId === undefined;
}

/** Returns whether a replica's source exists, and is not known to have changed since it was copied. */
function hasUnchangedSource(
  { sourceVmid, sourceGeneration }: Lineage,
  { templates, rows, lineages }: LineageIndex,
): boolean {
  if (sourceVmid === undefined || !lineages.has(sourceVmid)) return false;
  const currentGeneration =
    templates.get(sourceVmid)?.details?.generation ?? rows.get(sourceVmid)?.generation;
  return sourceGeneration === undefined || sourceGeneration === currentGeneration;
}

/**
 * Returns all lineages, with each link copy that has a successor turned into an outdated replica of that successor.
 * Like any outdated replica, it is then replaced before it is removed.
 */
export function supersedeLinkCopies(index: LineageIndex): Map<number, Lineage> {
  const newestFirst = listLinkCopies(index);
  const updatedLineages = new Map(index.lineages);
  for (const copy of newestFirst) {
    const successor = findSuccessor(copy, newestFirst, index);
    if (successor === undefined) continue;
    const { marked = false, sourceProfile } = index.lineages.get(copy.localVmid) ?? {};
    updatedLineages.set(copy.localVmid, {
      role: 'replica',
      sourceVmid: successor.vmid,
      sourceGeneration: copy.origin.generation ?? unknownGeneration,
      marked,
      isSuperseded: true,
      sourceProfile,
      mayBeNewer: !successor.isProvenNewer,
    });
  }
  return updatedLineages;
}

interface LinkCopyCandidate extends LocalCandidate {
  readonly origin: RemoteOrigin;
  /** Whether its original still exists in the other cluster. */
  readonly hasOriginal: boolean;
}

/** Lists the cluster's link copies, starting with the latest transfer. */
function listLinkCopies(index: LineageIndex): LinkCopyCandidate[] {
  const { templates, rows, lineages, originals } = index;
  return [...lineages]
    .flatMap(([vmid, { origin }]) => {
      if (!origin) return [];
      const { buildId } = toLinkCopy(origin, templates.get(vmid), rows.get(vmid));
      const hasOriginal = findLinkedOriginal({ origin, buildId }, originals) !== undefined;
      // The link has selected the copy, whether or not this cluster's policy replicates it.
      return { ...describeCandidate(vmid, index), isSelected: true, origin, hasOriginal };
    })
    .sort((a, b) => b.origin.at - a.origin.at || b.localVmid - a.localVmid);
}

/**
 * Finds the link copy that replaces `copy`, and returns its VMID in this cluster. The successor is:
 *
 * 1. a later transfer of the same generation of the original, or else
 * 2. a copy of a rebuild, but only if the original is gone.
 */
function findSuccessor(
  copy: LinkCopyCandidate,
  newestFirst: readonly LinkCopyCandidate[],
  { findFamily }: LineageIndex,
): { vmid: number; isProvenNewer: boolean } | undefined {
  const laterTransfers = newestFirst
    .slice(0, newestFirst.indexOf(copy))
    .filter(({ origin }) => origin.clusterId === copy.origin.clusterId && origin.vmid === copy.origin.vmid);
  const repeated = laterTransfers.find(({ origin }) => origin.generation === copy.origin.generation);
  if (repeated) {
    // The marker's time is rounded down to seconds.
    const transferredAt = (copy.origin.at + 1) * 1000;
    return { vmid: repeated.localVmid, isProvenNewer: !mayBeRestoredSince(repeated, transferredAt) };
  }
  if (copy.hasOriginal) return undefined;

  // A rebuild may have another VMID, and a later template with the same VMID may be unrelated.
  const withOriginal = newestFirst.filter((other) => other.hasOriginal && other.clusterId === copy.clusterId);
  const rebuild = findRebuild(copy, [...laterTransfers, ...withOriginal], findFamily);
  return rebuild && { vmid: rebuild.localVmid, isProvenNewer: supersedes(rebuild, copy) };
}
