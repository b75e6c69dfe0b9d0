/** Says what users get while a copy, update or transfer has failed or is blocked. */
import type { Gap } from '../../domain/problem.ts';
import { formatTemplate } from '../../inventory/assigned-name.ts';
import { findUnusableReason } from '../../inventory/cloneable.ts';
import type {
  ClusterEvaluation,
  EvaluatedBase,
  EvaluatedOriginal,
  NodePlacement,
} from '../placements/index.ts';

/** Returns undefined if the node has the template, and only lacks a further replica for an alias. */
export function findNodeGap(
  { originals, carriers, yieldingNodes }: ClusterEvaluation,
  source: EvaluatedOriginal | EvaluatedBase,
  { node, isUsable }: NodePlacement,
): Gap | undefined {
  if (isUsable) return undefined;
  const template = formatTemplate(source);
  // A class base gives only its own content.
  if (!('profile' in source)) return { template, node, hasOlderImage: false };
  const keepsName = (other: EvaluatedOriginal) =>
    other.name === source.name &&
    other.standing === 'DISPLACED' &&
    source.standing === 'CURRENT' &&
    !yieldingNodes.get(other.vmid)?.includes(node);
  const hasOlderOriginal = originals
    .filter((other) => isOlderVersion(other, source) || keepsName(other))
    .some(({ placements }) => placements.some((other) => other.node === node && other.cloneable));
  const hasOlderReplica = carriers
    .filter((row) => row.node === node && isOlderVersion(row, source))
    .some((row) => !findUnusableReason({ ...row, isRevoked: false, allowOutdated: true }));
  return { template, node, hasOlderImage: hasOlderOriginal || hasOlderReplica };
}

/** Returns undefined if the link's target can clone the original's current image. */
export function findLinkGap(target: ClusterEvaluation, source: EvaluatedOriginal): Gap | undefined {
  const offered = target.originals.filter(({ placements }) => placements.some(({ cloneable }) => cloneable));
  const copies = offered.filter(({ sourceClusterId }) => sourceClusterId === source.clusterId);
  if (copies.some(({ buildId, state }) => buildId === source.buildId && state === 'PRESENT'))
    return undefined;
  const hasOlderImage = offered.some((other) => other.name === source.name || isOlderVersion(other, source));
  return { template: formatTemplate(source), linkTo: target.id, hasOlderImage };
}

/** An older version counts only while `latest` points to it, because lookups do not fall back to it. */
function isOlderVersion(
  { versionId }: Pick<EvaluatedOriginal, 'versionId'>,
  { precededBy }: EvaluatedOriginal,
): boolean {
  return versionId === precededBy;
}

/**
 * Describes the gaps of one problem in a sentence of at most 16 words. Returns undefined if there are none.
 *
 * @param namedTemplate - The template that the preceding sentence is about.
 */
export function describeGaps(gaps: readonly Gap[], namedTemplate?: string): string | undefined {
  if (gaps.length === 0) return undefined;
  const templates = listDistinct(gaps.map(({ template }) => template));
  const names = templates.length > 2 ? `${templates.length} templates` : templates.join(' and ');
  const subject = names === namedTemplate ? 'it' : names;
  const place = describePlace(gaps, templates.length);
  return gaps.every(({ hasOlderImage }) => hasOlderImage)
    ? `Users get only an older image of ${subject} ${place}`
    : `Users cannot clone ${subject} ${place}`;
}

function describePlace(gaps: readonly Gap[], templateCount: number): string {
  const nodes = listDistinct(gaps.flatMap(({ node }) => node ?? []));
  const [cluster, ...otherClusters] = listDistinct(gaps.flatMap(({ linkTo }) => linkTo ?? []));
  if (nodes.length === 0) return otherClusters.length === 0 ? `in cluster ${cluster}` : 'in some clusters';
  // Several templates may each be lacking on different nodes.
  if (cluster !== undefined || gaps.length < templateCount * nodes.length) return 'on some nodes';
  return nodes.length > 3 ? `on ${nodes.length} nodes` : `on ${nodes.join(', ')}`;
}

function listDistinct(names: readonly string[]): string[] {
  return [...new Set(names)].toSorted();
}
