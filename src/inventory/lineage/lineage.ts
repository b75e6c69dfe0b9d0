/**
 * Works out each template's lineage: whether it is an original, a replica or a class base, and which template is its
 * source. `resolveLineage` takes these steps in order:
 *
 * 1. Read the recorded lineage: from the marker in the guest's notes, otherwise from its database row. A template that
 *    is still an original then becomes a replica if its name follows the legacy convention (`legacy.ts`).
 * 2. Detach previous images from their source, and describe the remote original of each link copy.
 * 3. If a copy's source was deleted or changed, find its new source: a link copy of the same build (`link-copies.ts`),
 *    otherwise a rebuild (`orphans.ts`). Without either, the copy is an orphan. A copy of a class base gets no new source,
 *    only a state (`base-copy-states.ts`).
 * 4. Turn each link copy that another one replaces into an outdated replica of that one (`link-copies.ts`).
 * 5. Point each replica of a replica at the original.
 *
 * A link copy is a template that was transferred from another cluster. It acts as an original in this one.
 */
import { getTemplateRole } from '../../domain/template-role.ts';
import type { TrustRule } from '../../domain/trust.ts';
import type { LinkedOriginals } from '../observation.ts';
import { isPreviousImage } from '../previous-images.ts';
import { isBaseCopyToken } from './base-copies.ts';
import { resolveBaseCopies } from './base-copy-states.ts';
import { findLegacyReplicas } from './legacy.ts';
import type { Lineage, LineageIndex, LineageRow, LineageTemplate, PolicyRules } from './lineage-index.ts';
import { addLinkedOriginal, followLinkCopy, indexLinkCopies, supersedeLinkCopies } from './link-copies.ts';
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
import type { FamilyLookup } from './successors.ts';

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

/** Resolves the lineage of every template and row, keyed by VMID. */
export function resolveLineage(input: LineageInput): Map<number, Lineage> {
  const { at, findFamily, trust, originals, policyRules = defaultRules } = input;
  const templates = new Map(input.templates.map((template) => [template.vmid, template]));
  const rows = new Map(input.rows.map((row) => [row.vmid, row]));
  const missing = input.rows.filter(({ state }) => state === 'MISSING').map(({ vmid }) => vmid);
  const gone = new Set([...(input.gone ?? []), ...missing].filter((vmid) => !templates.has(vmid)));

  // Step 1. The next two steps update `lineages` in place, so `index` always has their latest results.
  const lineages = readRecordedLineages(input, gone);
  const index: LineageIndex = {
    at,
    templates,
    rows,
    lineages,
    findFamily,
    trust,
    originals,
    policyRules,
    gone,
  };

  // Step 2.
  for (const [vmid, lineage] of lineages)
    lineages.set(vmid, detachPreviousImage(vmid, lineage, index) ?? addLinkedOriginal(vmid, lineage, index));

  // Step 3.
  const linkCopies = indexLinkCopies(index);
  const followRebuild = createRebuildFollower(index);
  for (const [vmid, lineage] of lineages) {
    if (lineage.isPrevious || lineage.isBaseCopy) continue;
    // A published base is a copy of a teacher's VM, not of the template that has its source VMID.
    if (isPublished(lineage)) lineages.set(vmid, { ...lineage, sourceReused: true });
    else lineages.set(vmid, followLinkCopy(vmid, linkCopies, index) ?? followRebuild(vmid, lineage));
  }
  for (const [vmid, lineage] of resolveBaseCopies(index)) lineages.set(vmid, lineage);

  // Steps 4 and 5.
  const chains = supersedeLinkCopies(index);
  return new Map([...chains].map(([vmid, lineage]) => [vmid, flattenChain(lineage, chains)]));
}

/** Reads lineages from markers, rows and legacy names, as far as each template's `proof` accepts them as evidence. */
function readRecordedLineages(
  { templates, rows, nodes }: LineageInput,
  gone: ReadonlySet<number>,
): Map<number, Lineage> {
  // Skip the rows of deleted copies, because no template can have such a copy as its source. Legacy rows, which have
  // no source generation, are kept: the legacy application made replicas of replicas, and such a chain may lead
  // through a deleted one.
  const relevantRows = rows.filter((row) => !gone.has(row.vmid) || row.sourceGeneration === null);
  const lineages = new Map(relevantRows.map((row) => [row.vmid, lineageFromRow(row)]));
  const legacySources = findLegacyReplicas(templates, nodes);
  for (const template of templates) {
    const { vmid, proof } = template;
    // The scan has found no evidence that this guest is a copy, so its stored row does not count.
    if (proof?.evidence === 'none') lineages.delete(vmid);
    const stored = lineages.get(vmid);
    // A scan before the import knew a copy of a base only by its name, and marked it as a legacy replica.
    const isMarkerOutdated = stored?.isBaseCopy && template.details?.marker?.token === legacyToken;
    const marked = isMarkerOutdated ? undefined : lineageFromMarker(template);
    const recorded = marked ?? stored ?? { role: 'original', marked: false };
    const acceptsName = proof === undefined || proof.evidence === 'name';
    const sourceVmid = legacySources.get(vmid);
    const isLegacyReplica = recorded.role === 'original' && acceptsName && sourceVmid !== undefined;
    lineages.set(vmid, isLegacyReplica ? { role: 'replica', sourceVmid, marked: false } : recorded);
  }
  return lineages;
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
    // A legacy marker does not prove that Template Hub made the copy.
    marked: marker.token !== legacyToken,
    ...(marker.token === registeredToken && { registered: true }),
    ...(isBaseCopyToken(marker.token) && { isBaseCopy: true }),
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
  isBaseCopy,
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
  const copy = {
    sourceVmid: sourceVmid ?? undefined,
    sourceGeneration: sourceGeneration ?? undefined,
    classId: classId ?? undefined,
    marked: false,
  };
  const role = getTemplateRole({ isReplica, isClassTemplate, sourceClusterId });
  if (role === 'class-base') return { role, ...copy, ...(isBaseCopy && { isBaseCopy }) };
  const hasSource = sourceVmid !== null && sourceVmid !== vmid;
  if (role === 'replica' && (hasSource || state === 'PREVIOUS')) return { role, ...copy };
  return { role: 'original', marked: false };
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

/**
 * Traces a replica of a replica back to the first source. The legacy application created such chains, and so does
 * step 4, for the replicas of a replaced link copy.
 */
function flattenChain(lineage: Lineage, lineages: ReadonlyMap<number, Lineage>): Lineage {
  const intermediates = listIntermediateReplicas(lineage, lineages);
  const last = intermediates.at(-1);
  if (last === undefined || last.sourceVmid === lineage.sourceVmid) return lineage;
  const flattened = { ...lineage, sourceVmid: last.sourceVmid, sourceReused: last.sourceReused };
  // In a legacy chain, the recorded generation belongs to the intermediate replica, not to the original.
  if (!intermediates.some(isReplacedLinkCopy)) return { ...flattened, sourceGeneration: undefined };

  // The replica is outdated like its link copy. It needs a source generation to count as such.
  flattened.sourceGeneration ??= unknownGeneration;
  for (const { sourceProfile, mayBeNewer } of intermediates) {
    flattened.sourceProfile ??= sourceProfile;
    flattened.mayBeNewer ||= mayBeNewer;
  }
  return flattened;
}

/** Lists the replicas between a replica and its first source, nearest first. Stops at a reused VMID or a cycle. */
function listIntermediateReplicas(lineage: Lineage, lineages: ReadonlyMap<number, Lineage>): Lineage[] {
  if (lineage.role !== 'replica') return [];
  const visited = new Map<number, Lineage>();
  let copy = lineage;
  while (!copy.sourceReused && copy.sourceVmid !== undefined && !visited.has(copy.sourceVmid)) {
    const source = lineages.get(copy.sourceVmid);
    if (source?.role !== 'replica') break;
    visited.set(copy.sourceVmid, source);
    copy = source;
  }
  return [...visited.values()];
}

function isReplacedLinkCopy({ isSuperseded, sourceProfile }: Lineage): boolean {
  // On an offline node, the copy has no `isSuperseded` flag, because its lineage comes from its row. The cluster ID
  // in its stored profile identifies it as a former link copy.
  return isSuperseded === true || sourceProfile?.clusterId !== undefined;
}
