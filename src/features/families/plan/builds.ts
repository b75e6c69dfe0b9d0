/**
 * Binds versions to builds. A name or tag is only a claim to a version: any guest owner can write one, and clones
 * inherit tags and creation times. These rules decide which claims are accepted.
 */

import { getBuildKey } from '../../../inventory/revocations.ts';
import {
  indexVersions,
  isSource,
  listClaims,
  listKnownVersions,
  parseVersionBuilds,
  type BuildClaim,
  type BuildFamily,
  type BuildInput,
  type BuildOriginal,
  type KnownVersion,
  type VersionBuilds,
} from './claims.ts';
import type { Original } from './membership.ts';

/** The result of deciding which builds belong to a version. */
export interface VersionDecision<T extends BuildOriginal> {
  readonly family: string;
  /** The version name. Undefined for the group of originals that have no version. */
  readonly version: string | undefined;
  readonly members: readonly BuildClaim<T>[];
  readonly builds: VersionBuilds;
  /** Messages describing conflicts between builds that match the same version. */
  readonly conflicts: readonly string[];
}

/** Decides which originals belong to each version. A version has at most one build per cluster. */
export function assignBuilds<T extends BuildOriginal>(input: BuildInput<T>): VersionDecision<T>[] {
  const known = listKnownVersions(input.families);
  const byName = new Map(known.map((version) => [`${version.family} ${version.name}`, version]));
  const groups = Map.groupBy(listClaims(input, known), ({ family, version = '' }) => `${family} ${version}`);
  return [...groups].flatMap(([key, claims]) => {
    const [first] = claims;
    if (first === undefined) return [];
    const { family, version } = first;
    if (version === undefined) return { family, version, members: claims, builds: noBuilds, conflicts: [] };
    return { family, version, ...decideVersion(claims, byName.get(key), input.replacing) };
  });
}

const noBuilds: VersionBuilds = { accepted: [], excluded: [] };

/** A build that is a candidate for a version. */
interface Candidate<T extends BuildOriginal> {
  readonly claims: readonly BuildClaim<T>[];
  /** The build's original or, if the original is gone, a link copy. */
  readonly template: T;
  /** The clusters that have the build or sent it over a link. */
  readonly clusters: ReadonlySet<string>;
  /** Whether the build already belongs to the version. */
  readonly isAccepted: boolean;
}

type AnyCandidate = Candidate<BuildOriginal>;

function listCandidates<T extends BuildOriginal>(
  all: readonly BuildClaim<T>[],
  known: KnownVersion | undefined,
): Candidate<T>[] {
  return [...Map.groupBy(all, ({ original }) => getBuildKey(original)).values()].flatMap((claims) => {
    const templates = claims.map(({ original }) => original);
    const template = templates.find(isSource) ?? templates[0];
    if (template === undefined) return [];
    const clusters = new Set(
      templates.flatMap((item) => [item.clusterId, item.sourceClusterId ?? item.clusterId]),
    );
    return { claims, template, clusters, isAccepted: known !== undefined && belongsTo(template, known) };
  });
}

function belongsTo({ buildId, versionId }: BuildOriginal, known: KnownVersion): boolean {
  // Earlier releases recorded only the templates of a version.
  if (buildId === null || known.accepted.length === 0) return versionId === known.id;
  return known.accepted.includes(buildId);
}

function decideVersion<T extends BuildOriginal>(
  claims: readonly BuildClaim<T>[],
  known: KnownVersion | undefined,
  replacing: number | undefined,
): Omit<VersionDecision<T>, 'family' | 'version'> {
  const before = known ?? noBuilds;
  const pin = known?.pin;
  const candidates = listCandidates(claims, known).sort((a, b) => compareCandidates(a, b, pin));
  const isClosed = pin !== undefined && before.accepted.length > 0 && known?.id !== replacing;
  const isExcluded = (candidate: AnyCandidate) =>
    before.excluded.includes(getBuildKey(candidate.template)) ||
    (!candidate.isAccepted && candidates.some((other) => other.isAccepted && mayBeClone(candidate, other)));
  const eligible = candidates.filter((item) => !isExcluded(item) && (item.isAccepted || !isClosed));
  const winners = pin === 'revoked' ? eligible : pickWinners(eligible, known);

  const kept = isClosed || winners.length === 0 ? before : noBuilds;
  const members = winners.flatMap((winner) => winner.claims);
  const losers = candidates.filter((item) => !winners.includes(item)).map(({ template }) => template);
  const displaced = toIdList(losers.map((template) => (isSource(template) ? null : template.buildId)));
  const machines = { ...kept.machines };
  for (const { template } of winners)
    if (isSource(template) && template.buildId && template.machineId)
      machines[template.buildId] = template.machineId;
  return {
    members,
    builds: {
      accepted: toIdList([...kept.accepted, ...winners.map(({ template }) => template.buildId)]),
      excluded: toIdList(candidates.filter(isExcluded).map(({ template }) => template.buildId)),
      ...(displaced.length > 0 && { displaced }),
      ...(Object.keys(machines).length > 0 && { machines }),
    },
    conflicts: describeConflicts(candidates, winners, pin),
  };
}

function toIdList(ids: readonly (string | null)[]): string[] {
  return [...new Set(ids)].filter((id) => id !== null).sort();
}

/**
 * Orders builds by preference. The criteria, in order, are: has an original, is pinned, is newer, and is
 * already accepted.
 */
function compareCandidates(a: AnyCandidate, b: AnyCandidate, pin: KnownVersion['pin']): number {
  const byAcceptance = Number(b.isAccepted) - Number(a.isAccepted);
  return (
    Number(isSource(b.template)) - Number(isSource(a.template)) ||
    (pin === undefined ? 0 : byAcceptance) ||
    (b.template.ctime ?? 0) - (a.template.ctime ?? 0) ||
    byAcceptance ||
    a.template.id - b.template.id
  );
}

/** Returns whether one of two originals may have been cloned from the other for an unrelated purpose. */
function mayBeClone({ template: a }: AnyCandidate, { template: b }: AnyCandidate): boolean {
  return a.clusterId === b.clusterId && a.ctime === b.ctime && a.name !== b.name;
}

/** Picks the preferred build of each cluster. `candidates` must be sorted by preference. */
function pickWinners<Item extends AnyCandidate>(
  candidates: readonly Item[],
  known: KnownVersion | undefined,
): Item[] {
  const canCoexist = (a: Item, b: Item) => {
    if (a.clusters.isDisjointFrom(b.clusters)) return true;
    // The plan of a retired version no longer shows whether its originals were merged.
    const wasMerged = known?.isRetired === true && a.isAccepted && b.isAccepted;
    const [first, second] = [a.template, b.template];
    const isSameName = first.clusterId === second.clusterId && first.name === second.name;
    const isByHand = !first.builtAs && !second.builtAs;
    return isSameName && isByHand && (first.isMerged || second.isMerged || wasMerged);
  };
  const winners: Item[] = [];
  for (const candidate of candidates) {
    // If a template and its clone are discovered together, nothing shows which of them is the clone.
    const isAmbiguous = !candidate.isAccepted && candidates.some((other) => mayBeClone(candidate, other));
    if (!isAmbiguous && winners.every((winner) => canCoexist(candidate, winner))) winners.push(candidate);
  }
  return winners;
}

function describeConflicts(
  candidates: readonly AnyCandidate[],
  winners: readonly AnyCandidate[],
  pin: KnownVersion['pin'],
): string[] {
  const version = candidates[0]?.claims[0]?.version;
  const list = (items: readonly AnyCandidate[]) =>
    items.map(({ template }) => describeOriginal(template)).join(', ');
  // The link replaces an outdated link copy, so the copy needs no attention.
  const losers = candidates.filter((item) => !winners.includes(item) && isSource(item.template));
  if (losers.length === 0) {
    const clusters = new Set(winners.map(({ template }) => template.clusterId));
    if (clusters.size <= 1 || pin === 'revoked') return [];
    return [
      `Version ${version} was built separately in several clusters, so these templates may differ: ${list(winners)}. To use identical templates everywhere, keep one original and configure a link that copies it to the other clusters`,
    ];
  }
  const absent = pin
    ? `the version belongs to the build that was ${pin}`
    : 'the version may have been inherited by cloning another template';
  const reason = winners.length > 0 ? `the version belongs to another build, ${list(winners)}` : absent;
  const isReplaceable = pin === 'promoted' && !winners.some(({ template }) => isSource(template));
  const alternative = isReplaceable ? ', or repeat the promotion with --force to accept the new build' : '';
  const advice =
    candidates.filter(({ template }) => template.builtAs).length > 1
      ? 'A second installation may be building this family: stop it, and delete the unused build'
      : 'Give each build its own version';
  return [
    `Conflicting claim to version ${version}: ${list(losers)} will not be served or retired, because ${reason}. ${advice}${alternative}`,
  ];
}

/**
 * Returns whether a version has accepted another build since a channel last pointed to it. Returns false if
 * the history has no record of the builds.
 *
 * @param moves - The channel's history, oldest first.
 */
export function hasUnpromotedBuild(
  version: { readonly name: string; readonly builds: string },
  moves: readonly { readonly fromVersion: string | null; readonly fromBuilds: string | null }[],
): boolean {
  const builds = moves.findLast(({ fromVersion }) => fromVersion === version.name)?.fromBuilds ?? '{}';
  const promoted = parseVersionBuilds({ builds }).accepted;
  return promoted.length > 0 && parseVersionBuilds(version).accepted.some((id) => !promoted.includes(id));
}

/** Formats an original for messages, such as `debian-12 (9000 in lab)`. */
export function describeOriginal({ name, vmid, clusterId }: Original): string {
  return `${name} (${vmid} in ${clusterId})`;
}

/** A replica that is, or may need to be, assigned to a version directly instead of through its original. */
export interface DetachedReplica extends Pick<BuildOriginal, 'id' | 'versionId' | 'buildId'> {
  readonly clusterId: string | null;
  readonly state: string;
}

/**
 * Returns the replicas whose version must change. A replica normally belongs to a version through its
 * original or link copy. If its cluster has neither, it is assigned to the version directly, provided that the build
 * is promoted or revoked, that `latest` stays on it, or that its original exists in another cluster.
 *
 * @param latest - The version that `latest` is to point to in each cloud image family.
 */
export function assignDetachedReplicas(
  replicas: readonly DetachedReplica[],
  families: readonly BuildFamily[],
  decisions: readonly VersionDecision<BuildOriginal>[],
  latest: ReadonlyMap<string, string | undefined> = new Map(),
): { id: number; versionId: number | null }[] {
  if (replicas.length === 0) return [];
  const decided = new Map(decisions.map(({ family, version, builds }) => [`${family} ${version}`, builds]));
  const byBuild = indexVersions(
    listKnownVersions(families).map((version) => ({
      ...version,
      ...decided.get(`${version.family} ${version.name}`),
    })),
  );
  const members = decisions.flatMap((decision) => decision.members.map(({ original }) => original));
  const present = new Set(members.map(({ clusterId, buildId }) => `${clusterId} ${buildId}`));
  const withOriginal = new Set(members.filter(isSource).map(({ buildId }) => buildId));
  return replicas.flatMap(({ id, clusterId, buildId, state, versionId: before }) => {
    const isDetached = ['ORPHANED', 'OUTDATED'].includes(state) && !present.has(`${clusterId} ${buildId}`);
    const version = isDetached ? byBuild.get(buildId) : undefined;
    const isNeeded = version && (version.pin !== undefined || latest.get(version.family) === version.name);
    const versionId = version && (isNeeded || withOriginal.has(buildId)) ? version.id : null;
    return versionId === before ? [] : { id, versionId };
  });
}
