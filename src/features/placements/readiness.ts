/** Decides whether a version is ready, and explains where it cannot be cloned. */
import type { ProblemCode } from '../../domain/problem-codes.ts';
import { actsAsOriginal, getTemplateRole } from '../../domain/template-role.ts';
import { compareStrings } from '../../lib/compare.ts';
import type { ClusterEvaluation, EvaluatedOriginal, Evaluation } from './evaluate.ts';
import { isSelected, listOwnNamesakes } from './link-names.ts';
import { findPlacementBlocker, isSourceDelay, type NodePlacement } from './placement.ts';
import { describeFailure } from './retries.ts';
import type { SnapshotLink } from './snapshot.ts';

/** A node or cluster that cannot clone an original, or that the policy excludes from having it. */
export interface Gap {
  readonly templateId: number;
  readonly versionId: number | null;
  readonly clusterId: string;
  /** The affected node, or null if the version has not reached the cluster or has left it. */
  readonly node: string | null;
  readonly reason: string;
  /**
   * - PENDING: the copy or transfer has yet to be made. The version is not ready.
   * - ORPHANED: a link copy has lost its original. The version is not ready.
   * - UNKNOWN: the last scan could not read the node.
   * - OFFLINE, BLOCKED and EXCLUDED: the location cannot receive the version. The version can be ready without it.
   */
  readonly kind: 'PENDING' | 'ORPHANED' | 'UNKNOWN' | 'OFFLINE' | 'BLOCKED' | 'EXCLUDED';
}

/** UNKNOWN means that readiness cannot be determined now, so the version keeps its previous readiness. */
export type Readiness = 'READY' | 'NOT_READY' | 'UNKNOWN';

/**
 * Decides whether a version is ready.
 *
 * @param originals - The version's originals and link copies.
 * @param gaps - The result of `listGaps` for those originals.
 */
export function computeReadiness(
  originals: readonly Pick<EvaluatedOriginal, 'placements'>[],
  gaps: readonly Pick<Gap, 'kind'>[],
): Readiness {
  const kinds = new Set(gaps.map(({ kind }) => kind));
  if (kinds.has('PENDING') || kinds.has('ORPHANED')) return 'NOT_READY';
  if (kinds.has('UNKNOWN')) return 'UNKNOWN';
  const usable = originals.flatMap(({ placements }) =>
    placements.filter((item) => item.isUsable && !isDeselected(item)),
  );
  if (usable.length === 0) return 'NOT_READY';
  return usable.some(({ nodeState }) => nodeState === 'ONLINE') ? 'READY' : 'UNKNOWN';
}

const selectorCodes: ReadonlySet<ProblemCode | undefined> = new Set<ProblemCode>([
  'EXCLUDED_NODE',
  'EXCLUDED_TEMPLATE',
  'NOT_SELECTED',
]);

function isDeselected({ exclusion }: NodePlacement): boolean {
  return selectorCodes.has(exclusion?.code);
}

/** Lists the gaps of the originals that `isWanted` selects, on nodes and across links. */
export function listGaps(evaluation: Evaluation, isWanted: (original: EvaluatedOriginal) => boolean): Gap[] {
  const onNodes = evaluation.clusters.flatMap(({ id: clusterId, isAvailable, originals }) =>
    originals.filter(isWanted).flatMap((original) =>
      original.placements.flatMap((placement) => {
        const gap = findNodeGap(placement, !isAvailable && original.sourceClusterId !== null);
        const { id: templateId, versionId } = original;
        return gap ? { ...gap, templateId, versionId, clusterId, node: placement.node } : [];
      }),
    ),
  );
  return [...onNodes, ...listLinkGaps(evaluation, isWanted)];
}

/** The gap for a link's target cluster that is unavailable, whether or not the version has been transferred to it. */
const targetOffline = { kind: 'OFFLINE', reason: 'The cluster cannot be scanned or has no quorum' } as const;

function findNodeGap(
  placement: NodePlacement,
  isTargetUnavailable: boolean,
): Pick<Gap, 'kind' | 'reason'> | undefined {
  const { status, exclusion, missingReplica, isUsable, nodeState } = placement;
  if (exclusion && isDeselected(placement)) return { kind: 'EXCLUDED', reason: exclusion.message };
  if (isTargetUnavailable) return targetOffline;
  if (status === 'UNKNOWN' || nodeState === 'UNKNOWN')
    return { kind: 'UNKNOWN', reason: 'The last scan could not list the templates on the node' };
  if (nodeState === 'OFFLINE') return { kind: 'OFFLINE', reason: 'The node is not online' };
  if (isUsable) return undefined;
  const blocker = findPlacementBlocker(placement);
  if (blocker) return { kind: 'BLOCKED', reason: blocker.message };
  if (exclusion) return undefined;
  return {
    kind: 'PENDING',
    reason: missingReplica?.reason ?? 'The node does not have an up-to-date replica of this version yet',
  };
}

/**
 * Finds the originals that a link selects but has not transferred, and the link copies whose version no longer
 * exists in the source cluster. After a transfer, the link copy acts as an original in the target cluster, and its
 * own placements cover the nodes there.
 */
export function listLinkGaps(
  evaluation: Evaluation,
  isWanted: (original: EvaluatedOriginal) => boolean,
): Gap[] {
  const { links, clusters, families } = evaluation;
  const familyIds = new Map<number | null, number>(
    families.flatMap((family) => family.versions.map(({ id }) => [id, family.id] as const)),
  );
  const listOriginals = ({ originals }: ClusterEvaluation) =>
    originals.filter((row) => actsAsOriginal(row) && row.integrity !== 'UNVERIFIED');
  return links.flatMap((link) => {
    const [from, to] = [link.fromId, link.toId].map((id) => clusters.find((cluster) => cluster.id === id));
    if (!from || !to) return [];
    const [sources, targets] = [listOriginals(from), listOriginals(to)];
    const transferred = new Set(targets.map(({ buildId }) => buildId));
    // Of several originals that `sameName: merge` treats as one template, a link transfers only one. Once one of
    // them has been transferred or is blocked, the others are not reported as waiting.
    const attempted = new Set(
      sources
        .filter((row) => row.mergedWith.length > 0)
        .filter(
          (row) =>
            transferred.has(row.buildId) || explainTransfer(link, row, { from, to }).kind === 'BLOCKED',
        )
        .map(({ vmid }) => vmid),
    );
    const waiting = sources
      .filter(
        ({ vmid, mergedWith }) => attempted.has(vmid) || !mergedWith.some((other) => attempted.has(other)),
      )
      .filter((row) => isWanted(row) && getTemplateRole(row) === 'original' && row.withdrawal !== 'RETIRED')
      .filter((row) => !transferred.has(row.buildId) && row.standing !== 'DISPLACED' && isSelected(link, row))
      .filter((row) => listOwnNamesakes(row, to).length === 0);
    const versions = new Set(sources.map(({ versionId }) => versionId));
    const sourceFamilies = new Set(sources.flatMap(({ versionId }) => familyIds.get(versionId) ?? []));
    const orphaned = targets
      .filter((row) => isWanted(row) && row.sourceClusterId === from.id && !versions.has(row.versionId))
      .filter(({ versionId }) => sourceFamilies.has(familyIds.get(versionId) ?? 0));
    const reason = 'The original was deleted. Rebuild the template, or adopt a replica as the new original';
    const locate = ({ id, versionId }: EvaluatedOriginal) => ({ templateId: id, versionId, node: null });
    return [
      ...waiting.map((row): Gap => ({
        ...locate(row),
        clusterId: to.id,
        ...explainTransfer(link, row, { from, to }),
      })),
      ...orphaned.map((row): Gap => ({ ...locate(row), clusterId: from.id, kind: 'ORPHANED', reason })),
    ];
  });
}

function explainTransfer(
  { fromId, toId, paused }: SnapshotLink,
  original: EvaluatedOriginal,
  { from, to }: Record<'from' | 'to', ClusterEvaluation>,
): Pick<Gap, 'kind' | 'reason'> {
  // A paused link could make the transfer, so the version counts as pending rather than blocked.
  if (paused) return { kind: 'PENDING', reason: `The link from cluster ${fromId} is paused` };
  if (!to.isAvailable) return targetOffline;
  // A blocker without a template concerns the whole link.
  const planned = from.blockers.filter(
    ({ linkTo, templateId, kind }) =>
      linkTo === toId && (templateId ?? original.id) === original.id && kind !== 'DEGRADED',
  );
  const blocker = planned.find(({ kind, code }) => kind !== 'PENDING' && !isSourceDelay(code));
  if (blocker) return { kind: 'BLOCKED', reason: blocker.message };
  const failure = original.failures.find(({ kind, linkTo }) => kind === 'TRANSFER' && linkTo === toId);
  if (failure && planned.length === 0) return { kind: 'BLOCKED', reason: describeFailure(failure) };
  const reason = `The link from cluster ${fromId} has not transferred the version yet (see: template-hub link plan)`;
  return { kind: 'PENDING', reason };
}

/** Lists the locations that keep a version from being ready, sorted by cluster and node. */
export function listVersionBlockers(evaluation: Evaluation, versionId: number): Gap[] {
  const gaps = listGaps(evaluation, (original) => original.versionId === versionId);
  const delays = gaps.filter(({ kind }) => kind === 'PENDING' || kind === 'ORPHANED' || kind === 'UNKNOWN');
  // If no gap is pending, orphaned or unknown, the version can be unready only because no required node can clone
  // it. The remaining gaps then explain why.
  const unique = new Map(
    (delays.length > 0 ? delays : gaps).map((gap) => [`${gap.clusterId} ${gap.node} ${gap.reason}`, gap]),
  );
  return [...unique].sort(([a], [b]) => compareStrings(a, b)).map(([, gap]) => gap);
}

const maxDescribedGaps = 3;

/** Formats the first few gaps as one sentence per cluster and reason, and counts the others. */
export function describeGaps(gaps: readonly Gap[]): string[] {
  const described = gaps.slice(0, maxDescribedGaps);
  const groups = Map.groupBy(
    described,
    ({ clusterId, reason }) => `${clusterId}: ${reason.replace(/\.$/, '')}.`,
  );
  const sentences = [...groups].map(([text, group]) => {
    const nodes = [...new Set(group.flatMap(({ node }) => node ?? []))];
    if (nodes.length === 0) return `Cluster ${text}`;
    return `${nodes.length === 1 ? 'Node' : 'Nodes'} ${nodes.join(', ')} in cluster ${text}`;
  });
  const omitted = gaps.length - described.length;
  return omitted > 0 ? [...sentences, `Other affected locations: ${omitted}.`] : sentences;
}
