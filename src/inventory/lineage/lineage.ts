import { getTemplateRole } from '../../domain/template-role.ts';
import type { TrustRule } from '../../domain/trust.ts';
import { describeLinkedOriginal, findLinkedOriginal, toLinkCopy } from '../link-originals.ts';
import type { LinkedOriginals } from '../observation.ts';
import { isPreviousImage } from '../previous-images.ts';
import { isCopiedDisk } from './generation.ts';
import { findLegacyReplicas } from './legacy.ts';
import {
  describeCandidate,
  describeTemplate,
  type Lineage,
  type LineageIndex,
  type LineageRow,
  type LineageTemplate,
  type PolicyRules,
} from './lineage-index.ts';
import {
  legacyToken,
  registeredToken,
  unknownGeneration,
  type Marker,
  type MarkerTransfer,
} from './marker.ts';
import { createRebuildFollower } from './orphans.ts';
import { parseProfile } from './profile.ts';
import { isPublished } from './publication.ts';
import { findRebuild, supersedes, mayBeRestoredSince, type FamilyLookup } from './successors.ts';

export type { Lineage, LineageRow, PolicyRules } from './lineage-index.ts';

const defaultRules: PolicyRules = { isSelected: () => true, nameReplica: ({ name }) => `${name}-replica` };

export interface LineageInput {
  /** The start of the scan, in epoch milliseconds. */
  at: number;
  templates: readonly LineageTemplate[];
  /** Includes the rows of templates that are gone. */
  rows: readonly LineageRow[];
  /** See `ClusterObservation.gone`. */
  gone?: readonly number[];
  /** Names of the cluster's nodes. */
  nodes: readonly string[];
  /** Looks up a template's family. If omitted, rebuilt templates are recognized by name only. */
  findFamily?: FamilyLookup;
  trust?: TrustRule;
  /** See `ClusterObservation.originals`. */
  originals?: LinkedOriginals;
  /** Defaults to the rules of the default policy. */
  policyRules?: PolicyRules;
}

/**
 * Resolves the lineage of every template and row, keyed by VMID. Uses the guest's marker if it has one, otherwise its
 * database row, and otherwise the legacy naming convention for replicas. All remaining templates are originals. A
 * marker, row or name is used only if the template's `proof` accepts it as evidence (see `LineageProof.evidence`).
 */
export function resolveLineage({
  at,
  templates,
  rows,
  gone = [],
  nodes,
  findFamily,
  trust,
  originals,
  policyRules = defaultRules,
}: LineageInput): Map<number, Lineage> {
  const lineages = new Map<number, Lineage>();
  const legacy = findLegacyReplicas(templates, nodes);
  const templatesByVmid = new Map(templates.map((template) => [template.vmid, template]));
  const missing = rows.flatMap(({ vmid, state }) => (state === 'MISSING' ? vmid : []));
  const goneVmids = new Set([...gone, ...missing].filter((vmid) => !templatesByVmid.has(vmid)));
  for (const row of rows) {
    // Skip the rows of deleted copies, because no template can have such a copy as its source. Legacy rows, which have
    // no source generation, are kept: the legacy application made replicas of replicas, and such a chain may lead
    // through a deleted one.
    if (!goneVmids.has(row.vmid) || row.sourceGeneration === null)
      lineages.set(row.vmid, lineageFromRow(row));
  }
  for (const template of templates) {
    const { evidence = 'name' } = template.proof ?? {};
    if (evidence !== 'name') legacy.delete(template.vmid);
    if (evidence === 'none') lineages.delete(template.vmid);
    const lineage = lineageFromMarker(template) ?? lineages.get(template.vmid);
    lineages.set(template.vmid, lineage ?? { role: 'original', marked: false });
  }
  for (const [vmid, original] of legacy) {
    if (lineages.get(vmid)?.role === 'original') {
      lineages.set(vmid, { role: 'replica', sourceVmid: original, marked: false });
    }
  }
  const index: LineageIndex = {
    at,
    templates: templatesByVmid,
    rows: new Map(rows.map((row) => [row.vmid, row])),
    lineages,
    findFamily,
    trust,
    originals,
    policyRules,
    gone: goneVmids,
  };
  for (const [vmid, lineage] of lineages)
    lineages.set(vmid, detachPreviousImage(vmid, lineage, index) ?? addLinkedOriginal(vmid, lineage, index));
  const linkCopies = indexLinkCopies(index);
  const followRebuild = createRebuildFollower(index);
  for (const [vmid, lineage] of lineages) {
    if (lineage.isPrevious) continue;
    if (isPublished(lineage)) lineages.set(vmid, { ...lineage, sourceReused: true });
    else lineages.set(vmid, followLinkCopy(vmid, linkCopies, index) ?? followRebuild(vmid, lineage));
  }
  const chains = supersedeTransferredCopies(index);
  return new Map([...chains].map(([vmid, lineage]) => [vmid, flattenChain(lineage, chains)]));
}

/** Returns the lineage of a previous image, which follows no original, or undefined for any other template. */
function detachPreviousImage(
  vmid: number,
  lineage: Lineage,
  { templates, rows }: LineageIndex,
): Lineage | undefined {
  const row = rows.get(vmid);
  if (lineage.role !== 'replica' || !isPreviousImage(templates.get(vmid), row)) return undefined;
  return {
    ...lineage,
    isPrevious: true,
    sourceVmid: undefined,
    sourceProfile: parseProfile(row?.sourceProfile),
  };
}

/** Adds the profile of its original to the lineage of a link copy. */
function addLinkedOriginal(vmid: number, lineage: Lineage, index: LineageIndex): Lineage {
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
function followLinkCopy(vmid: number, linkCopies: LinkCopyIndex, index: LineageIndex): Lineage | undefined {
  const { templates, rows, lineages } = index;
  const lineage = lineages.get(vmid);
  const candidates = linkCopies.get(readBuildId(vmid, index)) ?? [];
  if (lineage?.role !== 'replica' || lineage.classId !== undefined || candidates.length === 0)
    return undefined;
  const { sourceVmid = 0, sourceGeneration = unknownGeneration } = lineage;
  const source = templates.get(sourceVmid)?.details;
  const generation = source?.generation ?? rows.get(sourceVmid)?.generation;
  if (lineages.has(sourceVmid) && (lineage.sourceGeneration ?? generation) === generation) return undefined;
  if (!candidates.includes(sourceVmid)) return { ...lineage, sourceVmid: candidates[0], sourceGeneration };
  const hasLostDisk = templates
    .get(vmid)
    ?.details?.disks.some(
      (disk) => isCopiedDisk(disk) && source?.disks.every(({ drive }) => drive !== disk.drive),
    );
  return hasLostDisk ? { ...lineage, sourceGeneration: source?.generation } : lineage;
}

/** The VMIDs of link copies by build ID. */
type LinkCopyIndex = ReadonlyMap<string | undefined, readonly number[]>;

function indexLinkCopies(index: LineageIndex): LinkCopyIndex {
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

function lineageFromMarker({ details }: LineageTemplate): Lineage | undefined {
  const marker = details?.marker;
  if (marker?.kind === 'original') return { role: 'original', marked: true };
  if (marker?.kind === 'link-copy' && marker.transfer) return lineageFromTransfer(marker, marker.transfer);
  if (!marker || (marker.kind !== 'replica' && marker.kind !== 'class-base')) return undefined;
  return {
    role: marker.kind,
    sourceVmid: marker.source,
    sourceGeneration: marker.generation === unknownGeneration ? undefined : marker.generation,
    classId: marker.classId,
    classKey: marker.classKey,
    marked: marker.token !== legacyToken,
    ...(marker.token === registeredToken && { registered: true }),
  };
}

function lineageFromTransfer(
  { source: vmid, generation }: Marker,
  { from: clusterId, at }: MarkerTransfer,
): Lineage {
  const generationField = generation === unknownGeneration ? {} : { generation };
  return { role: 'original', marked: true, origin: { clusterId, vmid, at, ...generationField } };
}

function lineageFromRow({
  vmid,
  isReplica,
  isClassTemplate,
  sourceVmid,
  classId,
  sourceGeneration,
  sourceClusterId = null,
  copiedAt,
  state,
}: LineageRow): Lineage {
  if (sourceClusterId !== null && sourceVmid !== null) {
    const at = Math.floor((copiedAt?.getTime() ?? 0) / 1000);
    const generation = sourceGeneration ?? undefined;
    return {
      role: 'original',
      marked: false,
      origin: { clusterId: sourceClusterId, vmid: sourceVmid, generation, at },
    };
  }
  const origin = {
    sourceVmid: sourceVmid ?? undefined,
    sourceGeneration: sourceGeneration ?? undefined,
    classId: classId ?? undefined,
    marked: false,
  };
  const role = getTemplateRole({ isReplica, isClassTemplate, sourceClusterId });
  if (role === 'class-base') return { role, ...origin };
  const hasSource = sourceVmid !== null && sourceVmid !== vmid;
  if (role === 'replica' && (hasSource || state === 'PREVIOUS')) return { role, ...origin };
  return { role: 'original', marked: false };
}

/**
 * Selects the newest transferred copy of each remote original as the source within this cluster. Older copies
 * and their replicas become outdated replicas of that source, so each is replaced before it is removed.
 * Copies of unrelated templates that shared a VMID do not replace each other, and a rebuild may have another VMID.
 */
function supersedeTransferredCopies(index: LineageIndex): Map<number, Lineage> {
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

/** Traces a replica of a replica back to the first source. The legacy application created such chains. */
function flattenChain(lineage: Lineage, lineages: ReadonlyMap<number, Lineage>): Lineage {
  const visited = new Set<number>();
  let source = lineage.sourceVmid;
  let renewed = false;
  let { sourceReused, sourceProfile, mayBeNewer } = lineage;
  while (!sourceReused && source !== undefined && !visited.has(source)) {
    const next = lineages.get(source);
    if (lineage.role !== 'replica' || next?.role !== 'replica') break;
    visited.add(source);
    // A replaced link copy on an offline node has no `renewed` flag, because its lineage comes from its row. The
    // cluster ID in its stored profile identifies it as a former link copy.
    renewed ||= next.renewed === true || next.sourceProfile?.clusterId !== undefined;
    sourceProfile ??= next.sourceProfile;
    mayBeNewer ||= next.mayBeNewer;
    source = next.sourceVmid;
    sourceReused = next.sourceReused;
  }
  if (source === lineage.sourceVmid) return lineage;
  if (renewed)
    return {
      ...lineage,
      sourceVmid: source,
      sourceGeneration: lineage.sourceGeneration ?? unknownGeneration,
      sourceReused,
      sourceProfile,
      mayBeNewer,
    };
  // The recorded generation belongs to the intermediate replica, not to the original.
  return { ...lineage, sourceVmid: source, sourceGeneration: undefined, sourceReused };
}
