/** Which image a node gets if several originals have the same name. */
import type { Template } from '../../../../prisma/types.ts';
import { isUnscannedLinkCopy } from '../../../domain/template-role.ts';
import { readLostName, stripReplicaSuffix } from '../../../inventory/lineage/adoption.ts';
import { getBuildKey, type Build } from '../../../inventory/revocations.ts';
import {
  hasHadCurrentImage,
  isCurrentImageHeldUp,
  type ClusterEvaluation,
  type EvaluatedOriginal,
  type RecordedNamesake,
} from '../../placements/index.ts';
import type { ServableTemplate } from './types.ts';

/** Returns the VMID of a replica's original, if it is known, or else the template's own VMID. */
export function getOriginalVmid({ isReplica, sourceVmid, vmid }: ServableTemplate): number {
  return isReplica && sourceVmid ? sourceVmid : vmid;
}

type NamesakeRow = Pick<
  Template,
  | 'vmid'
  | 'name'
  | 'state'
  | 'isReplica'
  | 'generation'
  | 'buildId'
  | 'sourceVmid'
  | 'sourceClusterId'
  | 'sourceProfile'
>;

/**
 * Returns an upper bound on the number of namesakes that `groupNamesakes` finds for a name.
 *
 * @param rows - A cluster's originals with the name, and the replicas whose original may have had it.
 */
export function countNamesakes(name: string, rows: readonly NamesakeRow[]): number {
  const originals = rows.filter(({ isReplica }) => !isReplica);
  // The evaluation does not yet know a link copy that no scan has read.
  const known = originals.filter((row) => row.state !== 'MISSING' && !isUnscannedLinkCopy(row));
  const absent = rows
    .filter(({ isReplica, state }) => isReplica && state !== 'PREVIOUS')
    .filter(({ state, sourceVmid }) => state === 'ORPHANED' || !known.some(({ vmid }) => vmid === sourceVmid))
    .filter((row) => stripReplicaSuffix(row.name) === name || readLostName(row) === name)
    .map(({ sourceVmid, buildId }) => `${sourceVmid} ${buildId}`);
  return originals.length + new Set(absent).size;
}

/**
 * Lists the IDs of the originals and replicas that a lookup by name must skip. Displaced originals are skipped once the
 * node can use the current original, or if the copy of that is held up.
 *
 * @param node - If omitted, all displaced originals are skipped.
 */
export function listSkippedIds(
  { originals, sharedNames }: ClusterEvaluation,
  name: string,
  node: string | null | undefined,
): number[] {
  return sharedNames
    .filter((shared) => shared.name === name)
    .flatMap(({ namesakes, current: meant }) => {
      const rows = originals.filter(({ id }) => namesakes.some(({ row }) => row?.id === id));
      const current = rows.flatMap(({ standing, placements }) =>
        standing === 'CURRENT' ? placements.filter((item) => item.node === node) : [],
      );
      const displaced = namesakes.filter(({ standing }) => standing === 'DISPLACED');
      const hasWaitEnded = (item: RecordedNamesake) =>
        !node ||
        current.some(({ isUsable }) => isUsable) ||
        isCurrentImageHeldUp(meant, current) ||
        hasHadCurrentImage(meant, item, node);
      // While the replicas of a deleted local original hold its name, lookups must not fall back to a link copy.
      const isKept = ({ clusterId }: { clusterId?: string }) =>
        clusterId !== undefined && meant?.missing && meant.holdsName && meant.clusterId === undefined;
      const others = [
        ...namesakes.filter(({ standing }) => standing === 'OTHER_POOL'),
        ...displaced.filter((item) => hasWaitEnded(item) || isKept(item)),
      ].flatMap(({ row, replicas }) => [row, ...replicas]);
      // A contested original is used only on its own node, even if it is on shared storage.
      const contested = rows.filter((row) => row.standing === 'CONTESTED' && node && row.node !== node);
      return [...others, ...contested].flatMap((template) => template?.id ?? []);
    });
}

interface NameFacts {
  readonly originals: readonly EvaluatedOriginal[];
  readonly node: string | null | undefined;
  /** See `listSharedIds`. */
  readonly sharedIds: readonly number[];
}

/** Lists the VMIDs of the originals that a name refers to on a node, given the templates that match the name. */
export function listMatchingOriginals(matches: readonly ServableTemplate[], facts: NameFacts): number[] {
  const nearest = [...new Set(listNearestMatches(matches, facts).map(getOriginalVmid))];
  // A link copy competes for its name only once a scan has read it. Until then, it is used if there is nothing else.
  const unscanned = new Set(facts.originals.filter(isUnscannedLinkCopy).map(({ vmid }) => vmid));
  const scanned = nearest.filter((vmid) => !unscanned.has(vmid));
  const vmids = scanned.length > 0 ? scanned : nearest.slice(-1);
  const merged = findMergedOriginal(vmids, facts);
  return merged === undefined ? vmids : [merged];
}

/** Returns the matches on the node or, if there are none, those that the policy lets it use on shared storage. */
function listNearestMatches(matches: readonly ServableTemplate[], { node, sharedIds }: NameFacts) {
  if (typeof node !== 'string') return matches;
  const own = matches.filter((template) => template.node === node);
  return own.length > 0 ? own : matches.filter(({ id }) => sharedIds.includes(id));
}

/**
 * Finds a single original that represents all of `vmids`: the one that the node uses instead of the others, or else one
 * that is merged with all others. Cloneable and selected originals are preferred.
 */
function findMergedOriginal(vmids: readonly number[], { originals, node }: NameFacts): number | undefined {
  const placements = originals
    .filter(({ vmid }) => vmids.includes(vmid))
    .flatMap((source) =>
      source.placements
        .filter((item) => item.node === (node ?? source.node))
        .map((item) => ({ ...item, source })),
    )
    .sort((a, b) => Number(b.cloneable) - Number(a.cloneable) || Number(!b.exclusion) - Number(!a.exclusion));
  const ranked = placements.map(({ source }) => source.vmid);
  const areAllOthers = ({ length }: readonly unknown[]) => length === vmids.length - 1;
  return (
    ranked.find((vmid) => node && areAllOthers(placements.filter(({ servedBy }) => servedBy === vmid))) ??
    ranked.find((vmid) => areAllOthers(placements.filter(({ source }) => source.mergedWith.includes(vmid))))
  );
}

/** Lists the IDs of a node's templates, except those for which the node uses another original instead. */
export function listServingIds(
  own: readonly ServableTemplate[],
  originals: readonly EvaluatedOriginal[],
): number[] {
  const replaced = originals
    .flatMap(({ placements }) => placements)
    .filter(({ servedBy }) => servedBy !== undefined);
  return own.map(({ id }) => id).filter((id) => !replaced.some(({ templateId }) => templateId === id));
}

/**
 * Moves the replicas of displaced originals to the end, followed by those originals. An original with the standing
 * OTHER_POOL counts as displaced.
 */
export function sortDisplacedLast(
  templates: readonly ServableTemplate[],
  clusters: readonly ClusterEvaluation[],
): ServableTemplate[] {
  const displaced = clusters
    .flatMap(({ sharedNames }) => sharedNames.flatMap(({ namesakes }) => namesakes))
    .filter(({ standing }) => standing === 'DISPLACED' || standing === 'OTHER_POOL');
  const last = [
    ...displaced.flatMap(({ replicas }) => replicas),
    ...displaced.flatMap(({ row }) => row ?? []),
  ].map(({ id }) => id);
  return templates.toSorted((a, b) => last.indexOf(a.id) - last.indexOf(b.id));
}

/**
 * Lists the keys of the builds that a name means. Only the usable templates count if there are any, so that a revoked
 * build does not fail the lookup of another build with the same name.
 */
export function listNamedBuilds(usable: readonly Build[], named: readonly Build[]): string[] {
  return (usable.length > 0 ? usable : named).map(getBuildKey);
}
