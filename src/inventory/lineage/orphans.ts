/** Applies the rules of `successors.ts` to the copies in a cluster whose source was deleted or changed. */
import {
  describeCandidate,
  describeTemplate,
  type Lineage,
  type LineageIndex,
  type LocalCandidate,
} from './lineage-index.ts';
import { isNewlyDiscovered, parseProfile, readProfile, type TemplateProfile } from './profile.ts';
import { findRebuild, supersedes, mayBeRestoredSince } from './successors.ts';

/** A replica or class base. */
interface Copy extends Lineage {
  vmid: number;
  sourceVmid: number;
}

/**
 * Returns a function that checks whether a copy still has its source. If not, the lineage that it returns leads to the
 * rebuild of that source, under any VMID, or is that of an orphan.
 */
export function createRebuildFollower(index: LineageIndex): (vmid: number, lineage: Lineage) => Lineage {
  let candidates: LocalCandidate[] | undefined;
  return (vmid, lineage) => {
    const { sourceVmid } = lineage;
    if (sourceVmid === undefined) return lineage;
    const copy = { ...lineage, vmid, sourceVmid };
    if (!hasLostSource(copy, index))
      return isOlderThanRestore(copy, index) ? { ...lineage, mayBeNewer: true } : lineage;
    candidates ??= [...index.templates.keys()]
      .filter((other) => index.lineages.get(other)?.role !== 'replica')
      .map((other) => describeCandidate(other, index));
    return { ...lineage, ...followRebuild(copy, narrowCandidates(copy, candidates, index), index) };
  };
}

function followRebuild(
  copy: Copy,
  candidates: readonly LocalCandidate[],
  index: LineageIndex,
): Partial<Lineage> {
  const sourceProfile = recallSource(copy, index) ?? estimateSource(copy, candidates, index);
  const lost = { ...sourceProfile, ...readAcceptedName(copy, index) };
  const rebuild = findRebuild(lost, candidates, index.findFamily);
  if (rebuild)
    return { sourceProfile, sourceVmid: rebuild.localVmid, mayBeNewer: !supersedes(rebuild, lost) };
  // Deleting a wrongly restored backup must not release the copies that were kept because of it.
  const { mayBeNewer } = index.rows.get(copy.vmid) ?? {};
  return { sourceProfile, mayBeNewer, ...(index.templates.has(copy.sourceVmid) && { sourceReused: true }) };
}

/** Returns whether a replica is outdated because its source was restored, although the generation is the same. */
function isOlderThanRestore(copy: Copy, index: LineageIndex): boolean {
  const row = index.rows.get(copy.vmid);
  const copiedAt = row?.copiedAt ?? row?.createdAt;
  const reopenedAt = index.rows.get(copy.sourceVmid)?.reopenedAt;
  if (!canBeOutdated(copy) || !copiedAt || !reopenedAt || reopenedAt <= copiedAt) return false;
  return mayBeRestoredSince(describeTemplate(copy.sourceVmid, index), copiedAt.getTime());
}

/**
 * Lists the templates that a copy could follow. The policy replaces neither class templates nor legacy replicas, so
 * for them the only question is whether the template with their source's VMID is still related to them.
 */
function narrowCandidates(copy: Copy, candidates: readonly LocalCandidate[], { lineages }: LineageIndex) {
  if (canBeOutdated(copy) && copy.classId === undefined)
    return candidates.filter(({ localVmid }) => lineages.get(localVmid)?.role === 'original');
  return candidates
    .filter(({ localVmid }) => localVmid === copy.sourceVmid)
    .map((candidate) => ({ ...candidate, isSelected: true }));
}

/** A class base keeps its content on purpose, and a legacy replica has no source generation to compare. */
function canBeOutdated({ role, sourceGeneration }: Lineage): boolean {
  return role === 'replica' && sourceGeneration !== undefined;
}

/** Returns whether a copy's source VMID is known to be free, or to hold something else than what was copied. */
function hasLostSource(copy: Copy, index: LineageIndex): boolean {
  const { templates, rows, lineages, gone } = index;
  const source = templates.get(copy.sourceVmid);
  if (source === undefined) return gone.has(copy.sourceVmid);
  const recorded = rows.get(source.vmid)?.generation ?? undefined;
  const generation = source.details?.generation ?? recorded;
  if (generation !== undefined && generation === copy.sourceGeneration) return false;

  // Only the legacy application recorded a replica as the source of another replica, and it wrote no markers.
  const { role, marked } = lineages.get(source.vmid) ?? {};
  if (copy.role === 'replica' && role === 'replica' && (copy.marked || marked)) return true;
  if (generation === undefined) return rows.get(copy.vmid)?.state === 'ORPHANED';
  if (canBeOutdated(copy) || source.proof?.problemCode === 'RESTORED') return true;
  return !isSourceRowOf(copy, index) || (recorded !== undefined && recorded !== generation);
}

/**
 * Returns whether the row with a copy's source VMID describes that source. A copy that cannot be outdated belongs to
 * the row until a scan finds an unrelated template there.
 */
function isSourceRowOf(copy: Copy, { rows }: LineageIndex): boolean {
  const sourceRow = rows.get(copy.sourceVmid);
  if (copy.sourceGeneration !== undefined && copy.sourceGeneration === sourceRow?.generation) return true;
  if (canBeOutdated(copy)) return false;
  return (
    rows.get(copy.vmid)?.state !== 'ORPHANED' || (copy.role === 'replica' && sourceRow?.state === 'MISSING')
  );
}

/** Returns a lost source as a scan last saw it, or undefined if the database has no record of it. */
export function recallSource(copy: Copy, index: LineageIndex): TemplateProfile | undefined {
  const sourceRow = index.rows.get(copy.sourceVmid);
  if (sourceRow && isSourceRowOf(copy, index)) return readProfile(sourceRow);
  return [index.rows.get(copy.vmid)?.sourceProfile, sourceRow?.previousProfile]
    .map(parseProfile)
    .find((profile) => profile && profile.generation === copy.sourceGeneration);
}

/**
 * Estimates a lost source from its copy, as after the loss of the database. The source was at least as old as the copy.
 * Its name is that of a candidate from which the policy would derive the copy's name, or else follows from the default
 * pattern.
 */
function estimateSource(
  copy: Copy,
  candidates: readonly LocalCandidate[],
  index: LineageIndex,
): TemplateProfile {
  const { templates, rows, policyRules } = index;
  const own = describeTemplate(copy.vmid, index);
  const vmid = copy.sourceVmid;
  const node = templates.get(copy.vmid)?.node ?? '';
  const namesake = candidates.find(({ name }) => policyRules.nameReplica({ vmid, name }, node) === own.name);
  // If a link copy has the source's VMID, the source was probably an earlier copy of the same original.
  const origin = index.lineages.get(vmid)?.origin;
  return {
    ...own,
    clusterId: origin?.clusterId,
    vmid: origin?.vmid ?? vmid,
    name: namesake?.name ?? own.name.replace(/^(.*)-replica(?:-.+)?$/, '$1'),
    pool: namesake?.pool ?? own.pool,
    discoveredAt: Math.min(own.discoveredAt, rows.get(copy.vmid)?.copiedAt?.getTime() ?? Infinity),
    isEstimate: true,
  };
}

/** Returns the name and tags of the rebuild that an outdated copy already follows, so that renaming it changes nothing. */
function readAcceptedName(
  { vmid }: Copy,
  index: LineageIndex,
): Pick<TemplateProfile, 'name' | 'tags'> | undefined {
  const row = index.rows.get(vmid);
  const accepted = row?.state === 'OUTDATED' ? index.rows.get(row.sourceVmid ?? 0) : undefined;
  if (accepted === undefined) return undefined;
  const template = index.templates.get(accepted.vmid);
  const isSameGuest = template !== undefined && !isNewlyDiscovered(template, accepted);
  const { name, tags } = isSameGuest ? describeTemplate(accepted.vmid, index) : readProfile(accepted);
  return { name, tags };
}
