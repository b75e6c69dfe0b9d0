import type { ClusterRow, PlacementStatus } from '../../live/fragments.ts';
import { coverageTexts as texts } from '../../texts/overview.ts';

/** The number of placements (template and node pairs) in a cluster that have a given status. */
export interface PlacementCount {
  readonly clusterId: string;
  readonly status: PlacementStatus;
  readonly count: number;
}

/** Counts of the template copies that are required and available, with a breakdown by status. */
export interface Coverage {
  readonly covered: number;
  readonly required: number;
  readonly counts: ReadonlyMap<PlacementStatus, number>;
}

const coveredStatuses: ReadonlySet<PlacementStatus> = new Set(['PRESENT', 'SHARED', 'OUTDATED']);
/** Statuses that indicate that a template is not required on a node. */
const excludedStatuses: ReadonlySet<PlacementStatus> = new Set(['EXCLUDED', 'ORPHANED']);

/** Sums placement counts across clusters. */
export function sumPlacements(placements: readonly PlacementCount[]): Coverage {
  const counts = new Map<PlacementStatus, number>();
  for (const { status, count } of placements) counts.set(status, (counts.get(status) ?? 0) + count);
  const sum = (isCounted: (status: PlacementStatus) => boolean) =>
    [...counts].reduce((all, [status, count]) => (isCounted(status) ? all + count : all), 0);
  return {
    covered: sum((status) => coveredStatuses.has(status)),
    required: sum((status) => !excludedStatuses.has(status)),
    counts,
  };
}

export interface CoverageInput {
  readonly counts: readonly PlacementCount[];
  readonly clusters: readonly Pick<ClusterRow, 'clusterId' | 'name' | 'status' | 'quorate' | 'nodes'>[];
  /** Reason codes of all blocked placements. */
  readonly blockerCodes?: ReadonlySet<string | null>;
}

/** Statuses that the overview reports as incomplete replication, in display order. */
const incompleteStatuses = [
  'FAILED',
  'BLOCKED',
  'UNKNOWN',
  'MISSING',
  'IN_PROGRESS',
  'WAITING',
  'OUTDATED',
] as const satisfies readonly PlacementStatus[];

/**
 * Summarizes coverage in one sentence, such as "13 of 15 placements are covered; 2 are blocked: beta3 is
 * offline." A cluster problem follows a count only if it explains every placement in that count. Other
 * problems are listed at the end.
 */
export function describeCoverage({ counts, clusters, blockerCodes }: CoverageInput): {
  sentence: string;
  isHealthy: boolean;
} {
  const placements = sumPlacements(counts);
  const unreachable = clusters.filter(({ status }) => status === 'UNREACHABLE');
  const unreachableText = texts.unreachable(unreachable.map(({ name }) => name));
  const offline = texts.offline(
    clusters
      .filter((cluster) => !unreachable.includes(cluster))
      .flatMap(({ nodes }) => nodes.filter(({ state }) => state === 'OFFLINE').map(({ name }) => name)),
  );
  const causes: Partial<Record<PlacementStatus, string>> = {};
  const isUnreachable = ({ clusterId }: PlacementCount) =>
    unreachable.some((cluster) => cluster.clusterId === clusterId);
  if (counts.filter(({ status }) => status === 'UNKNOWN').every(isUnreachable))
    causes.UNKNOWN = unreachableText;
  if (blockerCodes?.size === 1 && blockerCodes.has('NODE_OFFLINE')) causes.BLOCKED = offline;

  const mentioned = new Set<string>();
  const gaps = incompleteStatuses.flatMap((status) => {
    const count = placements.counts.get(status) ?? 0;
    if (count === 0) return [];
    const cause = causes[status];
    if (!cause) return [texts.incomplete[status](count)];
    mentioned.add(cause);
    return [`${texts.incomplete[status](count)}: ${cause}`];
  });
  const problems = [unreachableText, offline, ...clusters.flatMap(describeClusterProblem)].filter(
    (problem) => problem !== '' && !mentioned.has(problem),
  );
  const isHealthy = gaps.length === 0 && mentioned.size === 0 && problems.length === 0;
  const share = describeRatio(placements, problems.length > 0);
  return { sentence: `${[share, ...gaps, ...problems].join('; ')}.`, isHealthy };
}

function describeRatio({ covered, required }: Coverage, isPartlyKnown: boolean): string {
  if (required === 0) return texts.noPlacements;
  if (covered < required) return texts.share(covered, required);
  return isPartlyKnown ? texts.allKnown(required) : texts.all(required);
}

/** Returns a message if a cluster has never been scanned, has lost quorum or was only partly scanned. */
function describeClusterProblem({
  name,
  status,
  quorate,
  nodes,
}: CoverageInput['clusters'][number]): string[] {
  if (status === 'NEVER_SCANNED') return [texts.neverScanned(name)];
  if (status !== 'DEGRADED') return [];
  if (quorate === false) return [texts.noQuorum(name)];
  return nodes.some(({ state }) => state === 'OFFLINE') ? [] : [texts.partlyScanned(name)];
}
