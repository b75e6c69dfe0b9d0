import type { ClusterRow, Placement, PlacementStatus, TemplateRow } from '../../live/fragments.ts';
import { coverageTexts as texts } from '../../texts/overview.ts';

/** How often something is the case in a cluster, for an original on a node. */
export interface PlacementCount {
  readonly clusterId: string;
  readonly status: PlacementStatus;
  readonly count: number;
}

/** How many places have what is wanted there, and how many places are in each state. */
export interface Coverage {
  readonly covered: number;
  readonly wanted: number;
  readonly counts: ReadonlyMap<PlacementStatus, number>;
}

const coveredStatuses: ReadonlySet<PlacementStatus> = new Set(['PRESENT', 'SHARED', 'OUTDATED']);
/** A replica whose original is gone is none of the places that are to be covered. */
const excludedStatuses: ReadonlySet<PlacementStatus> = new Set(['NOT_WANTED', 'ORPHANED']);

/** Adds up the places of some clusters. */
export function sumPlacements(places: readonly PlacementCount[]): Coverage {
  const counts = new Map<PlacementStatus, number>();
  for (const { status, count } of places) counts.set(status, (counts.get(status) ?? 0) + count);
  const sum = (isCounted: (status: PlacementStatus) => boolean) =>
    [...counts].reduce((all, [status, count]) => (isCounted(status) ? all + count : all), 0);
  return {
    covered: sum((status) => coveredStatuses.has(status)),
    wanted: sum((status) => !excludedStatuses.has(status)),
    counts,
  };
}

/** What is known when the overview is told in a sentence. */
export interface CoverageInput {
  readonly counts: readonly PlacementCount[];
  readonly clusters: readonly Pick<ClusterRow, 'clusterId' | 'name' | 'status' | 'quorate' | 'nodes'>[];
  /** Codes of all reasons why places are not possible; undefined while they are not known. */
  readonly blockerCodes?: ReadonlySet<string | null>;
}

/** The states of places that lack something, in the order in which they are told. */
const incompleteStatuses = [
  'FAILED',
  'NOT_POSSIBLE',
  'UNKNOWN',
  'MISSING',
  'BEING_MADE',
  'WAITING',
  'OUTDATED',
] as const satisfies readonly PlacementStatus[];

/**
 * How things are, in one sentence, and whether all is well: "13 of 15 places are covered; 2 are not possible: beta3 is
 * offline." A cause is named as one only where it is known to be the only one; else it stands beside.
 */
export function describeCoverage({ counts, clusters, blockerCodes }: CoverageInput): {
  sentence: string;
  isHealthy: boolean;
} {
  const places = sumPlacements(counts);
  const silent = clusters.filter(({ status }) => status === 'UNREACHABLE');
  const silence = texts.silent(silent.map(({ name }) => name));
  const offline = texts.offline(
    clusters
      .filter((cluster) => !silent.includes(cluster))
      .flatMap(({ nodes }) => nodes.filter(({ state }) => state === 'OFFLINE').map(({ name }) => name)),
  );
  const causes: Partial<Record<PlacementStatus, string>> = {};
  const isSilent = ({ clusterId }: PlacementCount) =>
    silent.some((cluster) => cluster.clusterId === clusterId);
  if (counts.filter(({ status }) => status === 'UNKNOWN').every(isSilent)) causes.UNKNOWN = silence;
  if (blockerCodes?.size === 1 && blockerCodes.has('NODE_OFFLINE')) causes.NOT_POSSIBLE = offline;

  const told = new Set<string>();
  const lacks = incompleteStatuses.flatMap((status) => {
    const many = places.counts.get(status) ?? 0;
    if (many === 0) return [];
    const cause = causes[status];
    if (!cause) return [texts.lacking[status](many)];
    told.add(cause);
    return [`${texts.lacking[status](many)}: ${cause}`];
  });
  const troubles = [silence, offline, ...clusters.flatMap(describeClusterProblem)].filter(
    (trouble) => trouble !== '' && !told.has(trouble),
  );
  const isHealthy = lacks.length === 0 && told.size === 0 && troubles.length === 0;
  const share = describeRatio(places, troubles.length > 0);
  return { sentence: `${[share, ...lacks, ...troubles].join('; ')}.`, isHealthy };
}

function describeRatio(
  { covered, wanted }: { covered: number; wanted: number },
  isPartlyKnown: boolean,
): string {
  if (wanted === 0) return texts.noPlaces;
  if (covered < wanted) return texts.share(covered, wanted);
  return isPartlyKnown ? texts.allKnown(wanted) : texts.all(wanted);
}

/** What else keeps a cluster from being wholly known. */
function describeClusterProblem({
  name,
  status,
  quorate,
  nodes,
}: CoverageInput['clusters'][number]): string[] {
  if (status === 'NEVER_SCANNED') return [texts.neverScanned(name)];
  if (status !== 'DEGRADED') return [];
  if (quorate === false) return [texts.noQuorum(name)];
  return nodes.some(({ state }) => state === 'OFFLINE') ? [] : [texts.partlySeen(name)];
}

/** Places that lack something for the same reason. */
export interface PlacementProblem {
  readonly clusterId: string;
  readonly status: PlacementStatus;
  readonly reason: string | null;
  readonly places: readonly { readonly name: string; readonly vmid: number; readonly node: string }[];
}

/** States that somebody should look at, the worst first; what is under way or waits is none. */
const problemStatuses = [
  'FAILED',
  'NOT_POSSIBLE',
  'UNKNOWN',
  'OUTDATED',
  'MISSING',
] as const satisfies readonly PlacementStatus[];

type Original = Pick<TemplateRow, 'name' | 'vmid' | 'clusterId'> & {
  readonly placements: readonly Pick<Placement, 'node' | 'status' | 'reason'>[];
};

/** Puts together what has one cause: an offline node is one trouble, however many templates it should have. */
export function groupProblems(originals: readonly Original[]): PlacementProblem[] {
  const lacking = originals.flatMap(({ name, vmid, clusterId, placements }) =>
    placements
      .filter(({ status }) => problemStatuses.some((one) => one === status))
      .map(({ node, status, reason }) => ({ clusterId: clusterId ?? '', status, reason, name, vmid, node })),
  );
  const groups = Map.groupBy(
    lacking,
    ({ clusterId, status, reason }) => `${clusterId}\n${status}\n${reason}`,
  );
  const rank = ({ status }: PlacementProblem) => problemStatuses.findIndex((one) => one === status);
  return [...groups.values()]
    .flatMap((places) =>
      places.slice(0, 1).map(({ clusterId, status, reason }) => ({ clusterId, status, reason, places })),
    )
    .sort((a, b) => rank(a) - rank(b) || b.places.length - a.places.length);
}

/** Codes of all reasons why places are not possible. */
export function findBlockerCodes(originals: readonly Pick<TemplateRow, 'placements'>[]): Set<string | null> {
  const places = originals.flatMap(({ placements }) => placements);
  return new Set(
    places.filter(({ status }) => status === 'NOT_POSSIBLE').map(({ reasonCode }) => reasonCode),
  );
}
