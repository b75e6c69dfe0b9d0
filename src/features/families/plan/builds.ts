/**
 * Decides which templates belong to each version of a family.
 *
 * - A build ID (`buildId`) identifies disk **content**: an original and its copies share one. A rebuild, restore or
 *   resize gives new content. A version stores the build IDs that it has **accepted**.
 * - A version is **pinned** if it is revoked, or promoted to a channel other than `latest`.
 * - A **claim** is the version that a template appears to have (`claims.ts`). An original claims the version in its
 *   name, tag or creation time. The content of a pinned version keeps claiming it after a rename.
 * - A **link copy** was brought from another cluster. It claims the version of its original. If that is gone, it claims
 *   the version that stores its content as `accepted` or `displaced`, or else the one in its own name, tag or time.
 *
 * A claim proves nothing: any guest owner can write a name or tag, and clones inherit tags and creation times. So for
 * each version, `listCandidates` groups the claims by content, `judgeCandidates` gives each group a verdict,
 * `recordVerdicts` says what to store, and `describeConflicts` says what to report.
 */

import { getBuildKey } from '../../../inventory/revocations.ts';
import { hasRetention } from '../spec.ts';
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
import type { StandInCheck } from './stand-ins.ts';

export interface VersionDecision<T extends BuildOriginal> {
  readonly family: string;
  /** The version name. Undefined for the group of originals that have no version. */
  readonly version: string | undefined;
  /** The originals and link copies that belong to the version. */
  readonly members: readonly BuildClaim<T>[];
  /** What the version stores for the next decision. */
  readonly builds: VersionBuilds;
  /** At most one message for the administrator. */
  readonly conflicts: readonly string[];
}

const noBuilds: VersionBuilds = { accepted: [], excluded: [] };

/** Returns a decision for each version that at least one original or link copy claims. */
export function assignBuilds<T extends BuildOriginal>(input: BuildInput<T>): VersionDecision<T>[] {
  const known = listKnownVersions(input.families);
  const byName = new Map(known.map((version) => [`${version.family} ${version.name}`, version]));
  const groups = Map.groupBy(listClaims(input, known), ({ family, version = '' }) => `${family} ${version}`);
  return [...groups].flatMap(([key, claims]) => {
    const [first] = claims;
    if (first === undefined) return [];
    const { family, version } = first;
    if (version === undefined) return { family, version, members: claims, builds: noBuilds, conflicts: [] };
    const stored = byName.get(key);
    const facts = collectFacts(stored, input.replacing);
    const judged = judgeCandidates(listCandidates(claims, stored, input.checkStandIn), facts);
    return {
      family,
      version,
      members: judged.filter(isMember).flatMap((member) => member.claims),
      builds: recordVerdicts(judged, facts),
      conflicts: describeConflicts(version, judged, facts),
    };
  });
}

interface StoredFacts extends Pick<KnownVersion, 'pin' | 'isRetired'> {
  /** What the previous decision stored. */
  readonly before: VersionBuilds;
  /**
   * Whether the version refuses new content: it is pinned and has accepted some. Repeating a promotion with `--force`
   * (`replacing`) opens the version for one decision, in which it is still pinned.
   */
  readonly isClosed: boolean;
}

function collectFacts(stored: KnownVersion | undefined, replacing: number | undefined): StoredFacts {
  if (stored === undefined) return { before: noBuilds, pin: undefined, isRetired: false, isClosed: false };
  const { id, pin, isRetired, accepted } = stored;
  const isClosed = pin !== undefined && accepted.length > 0 && id !== replacing;
  return { before: stored, pin, isRetired, isClosed };
}

/** The templates with the same content that claim a version. They join it together or not at all. */
interface ClaimingBuild<T extends BuildOriginal = BuildOriginal> {
  readonly claims: readonly BuildClaim<T>[];
  /** False if there are only link copies. */
  readonly hasOriginal: boolean;
  /** The template that the rules compare: the original, or else a link copy. */
  readonly template: T;
  /** The clusters that have the content or sent it over a link. */
  readonly clusters: ReadonlySet<string>;
  /** Whether the content belonged to the version before this decision. */
  readonly isAccepted: boolean;
  /** Whether it can stand in for the content that the version had before this decision. */
  readonly canStandIn: boolean;
}

function listCandidates<T extends BuildOriginal>(
  all: readonly BuildClaim<T>[],
  stored: KnownVersion | undefined,
  checkStandIn: StandInCheck | undefined,
): ClaimingBuild<T>[] {
  return [...Map.groupBy(all, ({ original }) => getBuildKey(original)).values()].flatMap((claims) => {
    const templates = claims.map(({ original }) => original);
    const original = templates.find(isSource);
    const template = original ?? templates[0];
    if (template === undefined) return [];
    const clusters = new Set(
      templates.flatMap((item) => [item.clusterId, item.sourceClusterId ?? item.clusterId]),
    );
    const isAccepted = stored !== undefined && hasAccepted(stored, template);
    const canStandIn = !checkStandIn?.([getBuildKey(template)], stored?.accepted);
    return { claims, hasOriginal: original !== undefined, template, clusters, isAccepted, canStandIn };
  });
}

function hasAccepted(stored: KnownVersion, { buildId, versionId }: BuildOriginal): boolean {
  // A template that was never read has no build ID.
  if (buildId === null) return versionId === stored.id;
  return stored.accepted.includes(buildId);
}

type Verdict = 'clone' | 'too-late' | 'ambiguous' | 'outranked' | 'member';

interface JudgedCandidate<T extends BuildOriginal = BuildOriginal> extends ClaimingBuild<T> {
  readonly verdict: Verdict;
}

function isMember({ verdict }: JudgedCandidate): boolean {
  return verdict === 'member';
}

/**
 * Judges the candidates in order of preference. The first matching row applies, and "new" means not yet accepted.
 *
 * |   | The candidate                                                         | Verdict   |
 * | - | --------------------------------------------------------------------- | --------- |
 * | 1 | is stored as `excluded`, or is new and may be an accepted one's clone | clone     |
 * | 2 | is new, and the version is closed                                     | too-late  |
 * | 3 | claims a revoked version                                              | member    |
 * | 4 | is new, and may be the clone of one that passed rows 1 and 2          | ambiguous |
 * | 5 | cannot coexist with a preferred member                                | outranked |
 * | 6 | is any other                                                          | member    |
 *
 * Examples, in which all templates claim version 7:
 * 1. `web-7` is accepted, and someone clones it to `web-7-test`. The clone stays out, even after `web-7` is deleted.
 * 2. Version 7 is `stable`, and `web-7` is rebuilt. The new template stays out, although the old one is gone.
 * 3. Two merged originals are revoked, and then the policy stops merging them. Both stay in, and so stay revoked.
 * 4. One scan discovers both `web-7` and `web-7-test`. Nothing shows which is the clone, so both stay out.
 * 5. Version 7 is not pinned, and a newer `web-7` appears in the same cluster. The older one drops out.
 * 6. The newer `web-7` appears in an unrelated cluster instead. Both are members.
 */
function judgeCandidates<T extends BuildOriginal>(
  candidates: readonly ClaimingBuild<T>[],
  facts: StoredFacts,
): JudgedCandidate<T>[] {
  const accepted = candidates.filter(({ isAccepted }) => isAccepted);
  const isClone = (candidate: ClaimingBuild) =>
    facts.before.excluded.includes(getBuildKey(candidate.template)) || mayBeNewClone(candidate, accepted);
  const isTooLate = ({ isAccepted }: ClaimingBuild) => !isAccepted && facts.isClosed;
  const remaining = candidates.filter((candidate) => !isClone(candidate) && !isTooLate(candidate));

  const judge = (candidate: ClaimingBuild, preferredMembers: readonly ClaimingBuild[]): Verdict => {
    if (isClone(candidate)) return 'clone';
    if (isTooLate(candidate)) return 'too-late';
    if (facts.pin === 'revoked') return 'member';
    if (mayBeNewClone(candidate, remaining)) return 'ambiguous';
    if (preferredMembers.some((member) => !canCoexist(candidate, member, facts))) return 'outranked';
    return 'member';
  };
  const judged: JudgedCandidate<T>[] = [];
  for (const candidate of candidates.toSorted((a, b) => comparePreference(a, b, facts)))
    judged.push({ ...candidate, verdict: judge(candidate, judged.filter(isMember)) });
  return judged;
}

/**
 * Sorts the preferred candidate first. For example, an accepted original from May precedes a new one from June only
 * if the version is pinned, or the new one cannot stand in for it.
 * A link copy without an original comes after both.
 */
function comparePreference(a: ClaimingBuild, b: ClaimingBuild, { pin }: StoredFacts): number {
  const originalFirst = Number(b.hasOriginal) - Number(a.hasOriginal);
  const acceptedFirst = Number(b.isAccepted) - Number(a.isAccepted);
  const standInFirst = Number(b.canStandIn) - Number(a.canStandIn);
  const newerFirst = (b.template.ctime ?? 0) - (a.template.ctime ?? 0);
  const lowerIdFirst = a.template.id - b.template.id;
  return pin === undefined
    ? originalFirst || standInFirst || newerFirst || acceptedFirst || lowerIdFirst
    : originalFirst || acceptedFirst || standInFirst || newerFirst || lowerIdFirst;
}

/** A clone that was made for another purpose has its source's cluster and creation time, but another name. */
function mayBeNewClone({ isAccepted, template }: ClaimingBuild, sources: readonly ClaimingBuild[]): boolean {
  if (isAccepted) return false;
  return sources.some(
    ({ template: { clusterId, ctime, name } }) =>
      clusterId === template.clusterId && ctime === template.ctime && name !== template.name,
  );
}

/**
 * A version has one content per cluster, unless the policy merges hand-made originals with the same name. For example,
 * `web-7` on pve1 and `web-7` on pve2 coexist under `sameName: merge`, but not if Template Hub built either.
 */
function canCoexist(a: ClaimingBuild, b: ClaimingBuild, { isRetired }: StoredFacts): boolean {
  if (a.clusters.isDisjointFrom(b.clusters)) return true;
  const [first, second] = [a.template, b.template];
  if (first.clusterId !== second.clusterId || first.name !== second.name) return false;
  if (first.builtAs || second.builtAs) return false;
  // The plan of a retired version no longer shows whether its originals were merged.
  const wereMerged = isRetired && a.isAccepted && b.isAccepted;
  return first.isMerged || second.isMerged || wereMerged;
}

/**
 * Returns what the version stores for the next decision.
 *
 * | Field     | Holds                                                                                  |
 * | --------- | -------------------------------------------------------------------------------------- |
 * | accepted  | the members' build IDs, and the earlier ones if the version is closed or has no member |
 * | machines  | the machine IDs of their originals, by which a revocation recognizes restored backups  |
 * | excluded  | the build IDs with the verdict `clone`                                                 |
 * | displaced | the build IDs that are not members and have only link copies, so that they claim again |
 *
 * For example, an original with content A is rebuilt with content B. An open version then stores only B as accepted,
 * and a closed one only A.
 */
function recordVerdicts(
  judged: readonly JudgedCandidate[],
  { before, isClosed }: StoredFacts,
): VersionBuilds {
  const members = judged.filter(isMember);
  const keepsEarlierContent = isClosed || members.length === 0;
  const earlier = keepsEarlierContent ? before : noBuilds;
  const machines = { ...earlier.machines };
  for (const { hasOriginal, template } of members)
    if (hasOriginal && template.buildId && template.machineId)
      machines[template.buildId] = template.machineId;
  const displaced = listBuildIds(judged.filter((item) => !isMember(item) && !item.hasOriginal));
  return {
    accepted: [...new Set([...earlier.accepted, ...listBuildIds(members)])].sort(),
    excluded: listBuildIds(judged.filter(({ verdict }) => verdict === 'clone')),
    ...(displaced.length > 0 && { displaced }),
    ...(Object.keys(machines).length > 0 && { machines }),
  };
}

function listBuildIds(candidates: readonly ClaimingBuild[]): string[] {
  return candidates.flatMap(({ template }) => template.buildId ?? []).sort();
}

/**
 * Returns the message of the first matching row. A refused link copy needs no attention: its link replaces it.
 *
 * | Case                                                            | Message             | Examples above |
 * | --------------------------------------------------------------- | ------------------- | -------------- |
 * | Any originals were refused                                      | one for all of them | 1, 2, 4, 5     |
 * | Clusters have different content, and the version is not revoked | built separately    | 6              |
 * | Otherwise                                                       | none                | 3              |
 */
function describeConflicts(
  version: string,
  judged: readonly JudgedCandidate[],
  { pin }: StoredFacts,
): string[] {
  const members = judged.filter(isMember);
  const refused = judged.filter((item) => !isMember(item) && item.hasOriginal);
  if (refused.length > 0)
    return [
      `Version ${version} has a conflict: ${describeAll(refused)} will not be returned for this version or retired, because ${describeCause(members, pin)}. ${describeRemedy(judged, pin)}`,
    ];
  const clusters = new Set(members.map(({ template }) => template.clusterId));
  if (clusters.size > 1 && pin !== 'revoked')
    return [
      `Version ${version} was built separately in several clusters, so these templates may differ: ${describeAll(members)}. To use identical templates everywhere, keep one original and configure a link that copies it to the other clusters`,
    ];
  return [];
}

function describeCause(members: readonly ClaimingBuild[], pin: KnownVersion['pin']): string {
  if (members.length > 0) return `the version belongs to ${describeAll(members)}`;
  if (pin !== undefined) return `the version belongs to the disk content that was ${pin}`;
  return 'the version may have been inherited by cloning another template';
}

function describeRemedy(judged: readonly JudgedCandidate[], pin: KnownVersion['pin']): string {
  const wasBuiltTwice = judged.filter(({ template }) => template.builtAs).length > 1;
  // A revocation follows its original to any other version.
  const separate =
    pin === 'revoked'
      ? 'Give a new build its own version. Delete a revoked original that was only moved, resized or restored, because it stays revoked under any name'
      : 'Give each original its own version';
  const remedy = wasBuiltTwice
    ? 'A second installation may be building this family: stop it, and delete the unused template'
    : separate;
  const canForce = pin === 'promoted' && !judged.some((item) => isMember(item) && item.hasOriginal);
  return canForce ? `${remedy}, or force the promotion to accept the new original` : remedy;
}

function describeAll(candidates: readonly ClaimingBuild[]): string {
  return candidates.map(({ template }) => describeOriginal(template)).join(', ');
}

/** Formats an original for messages, such as `debian-12 (9000 in lab)`. */
export function describeOriginal({ name, vmid, clusterId }: Original): string {
  return `${name} (${vmid} in ${clusterId})`;
}

/**
 * Returns whether a version has accepted other content since a channel last left it, or false if the history does not
 * say. For example, `stable` moves from 7 to 8, and `web-7` is then rebuilt: true, so a rollback skips version 7.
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

/** A replica that is, or may need to be, assigned to a version directly instead of through its original. */
export interface DetachedReplica extends Pick<BuildOriginal, 'id' | 'versionId' | 'buildId'> {
  readonly clusterId: string | null;
  readonly state: string;
}

/**
 * Returns the replicas whose `versionId` must change. It is normally null, because a replica belongs to a version
 * through its original or link copy. The first matching row applies; "the version" has accepted the replica's content.
 *
 * | Case                                        | `versionId` | Example                                     |
 * | ------------------------------------------- | ----------- | ------------------------------------------- |
 * | Neither ORPHANED nor OUTDATED               | null        | The replica is up to date                   |
 * | A member in its cluster has its content     | null        | A link has delivered the content again      |
 * | No version accepts its content              | null        | The original of an open version was rebuilt |
 * | The version is pinned                       | the version | The original of `stable` was deleted        |
 * | The version is a cloud image's `latest`     | the version | The build node was reinstalled              |
 * | Its original is a member in another cluster | the version | Only the link copy was deleted              |
 * | It is ORPHANED, and the family has `keep`   | the version | A script deleted the original of an old one |
 * | Otherwise                                   | null        | The same, in a family without `keep`        |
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
  const withRetention = new Set(families.flatMap(({ spec }) => (hasRetention(spec) ? spec.name : [])));

  const chooseVersionId = ({ clusterId, buildId, state }: DetachedReplica): number | null => {
    if (state !== 'ORPHANED' && state !== 'OUTDATED') return null;
    if (present.has(`${clusterId} ${buildId}`)) return null;
    const version = byBuild.get(buildId);
    if (version === undefined) return null;
    if (version.pin !== undefined) return version.id;
    if (latest.get(version.family) === version.name) return version.id;
    if (withOriginal.has(buildId)) return version.id;
    if (state === 'ORPHANED' && withRetention.has(version.family)) return version.id;
    return null;
  };
  return replicas.flatMap((replica) => {
    const versionId = chooseVersionId(replica);
    return versionId === replica.versionId ? [] : { id: replica.id, versionId };
  });
}
