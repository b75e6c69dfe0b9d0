import { getTemplateRole } from '../../domain/template-role.ts';
import { isTrusted, type TrustRule } from '../../domain/trust.ts';
import { findLinkedSuccessor, toLinkCopy } from '../link-originals.ts';
import type { LinkedOriginals } from '../observation.ts';
import { isCopiedDisk } from './generation.ts';
import { findLegacyReplicas } from './legacy.ts';
import {
  identify,
  identifyRow,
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
import { followRebuilds } from './orphans.ts';
import { isPublished } from './publication.ts';
import { isSuccessor, type FamilyLookup } from './successors.ts';

export type { Lineage, LineageRow, PolicyRules } from './lineage-index.ts';

const defaultRules: PolicyRules = { isSelected: () => true, nameReplica: ({ name }) => `${name}-replica` };

export interface LineageInput {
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
 * marker, row or name is used only if the template's `proof` accepts it as evidence (see `LineageProof.basis`).
 */
export function resolveLineage({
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
    const { basis = 'name' } = template.proof ?? {};
    if (basis !== 'name') legacy.delete(template.vmid);
    if (basis === 'none') lineages.delete(template.vmid);
    const lineage = lineageFromMarker(template) ?? lineages.get(template.vmid);
    lineages.set(template.vmid, lineage ?? { role: 'original', marked: false });
  }
  for (const [vmid, original] of legacy) {
    if (lineages.get(vmid)?.role === 'original') {
      lineages.set(vmid, { role: 'replica', sourceVmid: original, marked: false });
    }
  }
  const index: LineageIndex = {
    templates: templatesByVmid,
    rows: new Map(rows.map((row) => [row.vmid, row])),
    lineages,
    findFamily,
    trust,
    originals,
    policyRules,
    gone: goneVmids,
  };
  const linkCopies = indexLinkCopies(index);
  for (const [vmid, lineage] of lineages) {
    const followed = followLinkCopy(vmid, linkCopies, index);
    if (followed) lineages.set(vmid, followed);
    else if (isPublished(lineage) || isSourceReused(vmid, lineage, index))
      lineages.set(vmid, { ...lineage, sourceReused: true });
  }
  const chains = supersedeTransferredCopies(index);
  const flat = new Map([...chains].map(([vmid, lineage]) => [vmid, flattenChain(lineage, chains)]));
  return followRebuilds({ ...index, lineages: flat });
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

/**
 * Returns whether a copy's source VMID now belongs to an unrelated template, that is, neither the source nor
 * a successor of the source.
 */
function isSourceReused(vmid: number, lineage: Lineage, index: LineageIndex): boolean {
  const { templates, rows, lineages, findFamily } = index;
  const source = lineage.sourceVmid === undefined ? undefined : templates.get(lineage.sourceVmid);
  if (source === undefined) return false;
  const [copyRow, sourceRow] = [rows.get(vmid), rows.get(source.vmid)];
  const generation = source.details?.generation ?? sourceRow?.generation ?? undefined;
  if (generation !== undefined && generation === lineage.sourceGeneration) return false;

  // Only the legacy application recorded a replica as the source of another replica, and it wrote no markers.
  const sourceLineage = lineages.get(source.vmid);
  if (
    lineage.role === 'replica' &&
    sourceLineage?.role === 'replica' &&
    (lineage.marked || sourceLineage.marked)
  )
    return true;
  if (generation === undefined) return copyRow?.state === 'ORPHANED';

  // An untrusted template is never a successor, whatever its name.
  if (source.proof?.problemCode === 'RESTORED') return true;
  if (lineage.sourceGeneration !== undefined && !isTrusted(index.trust, source)) return true;

  const current = identify(source.vmid, index);
  if (isSourceRowTrusted(lineage, copyRow, sourceRow)) {
    if (!sourceRow?.generation || sourceRow.generation === generation) return false;
    if (isSuccessor(identifyRow(sourceRow), current, findFamily)) return false;
  }
  // The rows do not settle the question, so fall back to the copy's name. By default, it is `<source name>-replica`,
  // which still reveals the source's name after the database is lost.
  const copy = identify(vmid, index);
  const name = copy.name.replace(/^(.*)-replica(?:-.+)?$/, '$1');
  return !isSuccessor({ ...copy, vmid: source.vmid, name }, current, findFamily);
}

/**
 * Returns whether `sourceRow` is known to describe the copy's source, or a rebuild of that source that an
 * earlier scan accepted.
 */
function isSourceRowTrusted(
  { role, sourceGeneration }: Lineage,
  copyRow: LineageRow | undefined,
  sourceRow: LineageRow | undefined,
): boolean {
  if (sourceGeneration !== undefined && sourceGeneration === sourceRow?.generation) return true;
  if (role === 'class-base') return copyRow?.state !== 'ORPHANED';
  if (sourceGeneration === undefined) return copyRow?.state !== 'ORPHANED' || sourceRow?.state === 'MISSING';
  return copyRow?.state === 'OUTDATED' && copyRow.sourceVmid === sourceRow?.vmid;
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
  if (role === 'replica' && sourceVmid !== null && sourceVmid !== vmid) return { role, ...origin };
  return { role: 'original', marked: false };
}

/**
 * Selects the newest transferred copy of each remote original as the source within this cluster. Older copies
 * and their replicas become outdated replicas of that source, so each is replaced before it is removed.
 * Copies of unrelated templates that shared a VMID do not replace each other, and a rebuild may have another VMID.
 */
function supersedeTransferredCopies(index: LineageIndex): Map<number, Lineage> {
  const { templates, rows, lineages, findFamily, originals } = index;
  const transferred = [...lineages].flatMap(([vmid, { origin, marked }]) => {
    if (!origin) return [];
    const identity = { ...identify(vmid, index), clusterId: origin.clusterId, vmid: origin.vmid };
    return [{ vmid, origin, marked, identity }];
  });
  const renewed = new Map(lineages);
  const groups = Map.groupBy(transferred, ({ origin }) => `${origin.clusterId}/${origin.vmid}`);
  for (const { vmid, origin, marked, identity } of transferred) {
    const template = templates.get(vmid);
    const copy = { ...identity, kind: template?.kind, ...toLinkCopy(origin, template, rows.get(vmid)) };
    const rebuild = findLinkedSuccessor(copy, originals, findFamily);
    const last = [...new Set([origin.vmid, rebuild?.vmid])]
      .flatMap((source) => groups.get(`${origin.clusterId}/${source}`) ?? [])
      .sort((a, b) => b.origin.at - a.origin.at || b.vmid - a.vmid)
      .find(
        (other) =>
          (origin.generation !== undefined && other.origin.generation === origin.generation) ||
          isSuccessor(identity, other.identity, findFamily),
      );
    if (last === undefined || last.vmid === vmid) continue;
    const sourceGeneration = origin.generation ?? unknownGeneration;
    renewed.set(vmid, { role: 'replica', sourceVmid: last.vmid, sourceGeneration, marked, renewed: true });
  }
  return renewed;
}

/** Traces a replica of a replica back to the first source. The legacy application created such chains. */
function flattenChain(lineage: Lineage, lineages: ReadonlyMap<number, Lineage>): Lineage {
  const visited = new Set<number>();
  let source = lineage.sourceVmid;
  let renewed = false;
  let { sourceReused } = lineage;
  while (!sourceReused && source !== undefined && !visited.has(source)) {
    const next = lineages.get(source);
    if (lineage.role !== 'replica' || next?.role !== 'replica') break;
    visited.add(source);
    renewed ||= next.renewed === true;
    source = next.sourceVmid;
    sourceReused = next.sourceReused;
  }
  if (source === lineage.sourceVmid) return lineage;
  if (renewed)
    return {
      ...lineage,
      sourceVmid: source,
      sourceGeneration: lineage.sourceGeneration ?? unknownGeneration,
    };
  // The recorded generation belongs to the intermediate replica, not to the original.
  return { ...lineage, sourceVmid: source, sourceGeneration: undefined, sourceReused };
}
