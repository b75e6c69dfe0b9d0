import { getTemplateRole } from '../../../domain/template-role.ts';
import { findUnusableReason } from '../../../inventory/cloneable.ts';
import type { StandInBlocker } from '../../../inventory/lineage/successors.ts';
import {
  findEarliest,
  getBuildKey,
  isRevoked,
  type RevocationTimes,
} from '../../../inventory/revocations.ts';
import { isInFuture } from '../../../lib/clock.ts';
import { compareStrings } from '../../../lib/compare.ts';
import { computeReadiness, listGaps, type Evaluation, type Readiness } from '../../placements/index.ts';
import type { StoredFamily, StoredOriginal } from '../repository.ts';
import { hasRetention, validateVersionPattern, type FamilySpec } from '../spec.ts';
import { describeOriginal, type VersionDecision } from './builds.ts';
import { listNameClashes } from './channel-names.ts';
import { chooseLatest, findChannelVersion, latestChannel } from './channels.ts';
import { parseVersionBuilds, type BuildClaim } from './claims.ts';
import { findRetired, listRetirementWarnings } from './retention.ts';
import { findLatestAfterRevocation } from './revocation.ts';
import { createStandInCheck, type StandInCheck } from './stand-ins.ts';
import { compareVersions, isValidVersion, type VersionFacts } from './versions.ts';

export interface DesiredVersion extends VersionFacts {
  /** The database ID, or undefined if the version has not been stored yet. */
  readonly id: number | undefined;
  /** The version's `VersionBuilds` as JSON. */
  readonly builds: string;
  /** Whether the stored version or one of its builds does not have `revokedFrom` yet. */
  readonly isRevocationPending: boolean;
}

/** The state that a family should have after a scan. */
export interface DesiredFamily {
  readonly family: StoredFamily;
  readonly versions: readonly DesiredVersion[];
  /** The version that `latest` points to. */
  readonly latest: string | undefined;
  readonly warnings: readonly FamilyWarning[];
}

/** What the evaluation says about the templates of families. */
export interface Coverage {
  /** Decides the readiness of the version that consists of the originals with these template IDs. */
  readonly findReadiness: (templateIds: readonly number[]) => Readiness;
  readonly checkStandIn?: StandInCheck;
  /** IDs of the link copies whose version no longer exists in the link's source cluster. */
  readonly orphaned: ReadonlySet<number>;
  /** IDs of the versions that a node serves under an alias, with no successor there, or that may have been promoted. */
  readonly served: ReadonlySet<number | null | undefined>;
  /** IDs of the originals that `sameName: merge` treats as one template with others. */
  readonly merged: ReadonlySet<number>;
  /** The builds that had an alias of `latest` before the database was lost or restored. */
  readonly formerLatest: ReadonlySet<string>;
  /** The builds of cloud images that have lost their original, but still have an intact replica. */
  readonly carried: ReadonlySet<string>;
}

export function computeCoverage(evaluation: Evaluation): Coverage {
  const all = evaluation.clusters.flatMap(({ originals }) => originals);
  const byId = new Map(all.map((original) => [original.id, original]));
  const gaps = listGaps(evaluation, (row) => getTemplateRole(row) !== 'class-base');
  const byTemplate = Map.groupBy(gaps, ({ templateId }) => templateId);
  const aliases = evaluation.clusters.flatMap(({ aliasPlacements }) => aliasPlacements);
  const unconfirmed = evaluation.clusters.flatMap((cluster) => cluster.unconfirmed);
  return {
    findReadiness: (ids) => {
      const members = ids.flatMap((id) => byId.get(id) ?? []);
      // An original has not been checked yet if it was recorded after the evaluation was made, or if the evaluation
      // did not know its version and let an original of another version take its place.
      const isChecked =
        members.length === ids.length &&
        members.every(({ standing }) => standing === undefined) &&
        members
          .flatMap(({ mergedWith }) => mergedWith)
          .every((vmid) => members.some((member) => member.vmid === vmid));
      const memberGaps = ids.flatMap((id) => byTemplate.get(id) ?? []);
      return isChecked ? computeReadiness(members, memberGaps) : 'UNKNOWN';
    },
    checkStandIn: createStandInCheck(evaluation),
    orphaned: new Set(gaps.flatMap(({ kind, templateId }) => (kind === 'ORPHANED' ? templateId : []))),
    served: new Set([
      ...aliases.flatMap(({ holder, isCurrent, hasSuccessor }) =>
        holder && (isCurrent || !hasSuccessor) ? holder.versionId : [],
      ),
      ...unconfirmed.flatMap(({ claims }) => claims.map(({ versionId }) => versionId)),
    ]),
    merged: new Set(all.flatMap(({ id, mergedWith }) => (mergedWith.length > 0 ? id : []))),
    formerLatest: new Set(evaluation.clusters.flatMap(({ formerLatest }) => formerLatest)),
    carried: new Set(
      evaluation.clusters
        .flatMap(({ orphans, carriers }) => [...orphans, ...carriers])
        .filter((row) => getTemplateRole(row) !== 'class-base')
        .filter((row) => !findUnusableReason({ ...row, allowOutdated: true }))
        .map(getBuildKey),
    ).intersection(evaluation.built),
  };
}

interface DesiredFamilyInput {
  readonly decisions: readonly VersionDecision<StoredOriginal>[];
  readonly coverage: Coverage;
  /** The build IDs of the replicas whose original is gone. */
  readonly orphanedBuilds?: ReadonlySet<string | null>;
  /** The versions that recent promotions left. */
  readonly keptForRollback?: ReadonlySet<string>;
  /** The stored revocations by build key. */
  readonly revocations: ReadonlyMap<string, RevocationTimes>;
  /** The current time, in epoch milliseconds. */
  readonly now: number;
}

export interface FamilyWarning {
  /** The rule, version or original that the warning concerns. Unlike the message, it never changes. */
  readonly about: string | null;
  readonly message: string;
}

/** Maximum number of warnings per family. Further warnings usually repeat the same problem. */
const maxWarnings = 20;

/** Computes a family's versions, `latest` channel and warnings from the templates in the family. */
export function computeDesiredFamily(family: StoredFamily, input: DesiredFamilyInput): DesiredFamily {
  const { decisions, coverage, orphanedBuilds, keptForRollback, now } = input;
  const { spec, channels } = family;
  const standInBlockers = findVersionStandInBlockers(family, input);
  const versions = listVersions(family, input, standInBlockers);
  const orphaned = listOrphanedVersions(input);
  const latest = computeLatest(family, input, { versions, orphaned });
  const pinned = channels.flatMap(({ name }) =>
    name === latestChannel ? [] : (findChannelVersion(family, name)?.name ?? []),
  );
  const pointedTo = new Set([...pinned, ...(latest === undefined ? [] : [latest])]);
  const served = versions.filter(({ id }) => id !== undefined && coverage.served.has(id));
  const deleted = new Set(
    versions
      .filter(({ hasOriginal }) => !hasOriginal && hasRetention(spec))
      .filter((version) => hasBuildIn(version, orphanedBuilds))
      .map(({ name }) => name),
  );
  const retired = findRetired({
    family: spec,
    versions,
    pointedTo: new Set([...pointedTo, ...served.map(({ name }) => name)]),
    keptForRollback,
    orphaned,
    standInBlockers,
    deleted,
    now,
  });
  const members = decisions.flatMap((decision) => decision.members);
  const needed = new Set([...decisions.map(({ version }) => version), ...deleted, ...pointedTo]);
  return {
    family,
    latest,
    versions: versions
      .map((version): DesiredVersion => {
        const retiredAt = retired.has(version.name) ? (version.retiredAt ?? new Date(now)) : null;
        return { ...version, retiredAt };
      })
      // Keep revoked versions, because their originals may reappear.
      .filter(({ name, revokedFrom }) => needed.has(name) || revokedFrom !== null),
    warnings: [
      ...warn('pattern', describeInvalidPattern(spec)),
      ...warn('channels', listNameClashes(family, versions)),
      ...decisions.flatMap(({ version, conflicts }) => warn(`version/${version}`, conflicts)),
      ...warn('order', listRetirementWarnings({ family: spec, versions, now }, members, retired)),
      ...members.flatMap((member) => {
        const { clusterId, vmid } = member.original;
        return warn(`${clusterId}/${vmid}`, listMemberWarnings(member, spec, standInBlockers));
      }),
    ].slice(0, maxWarnings),
  };
}

/** Returns the version that `latest` should point to. */
function computeLatest(
  family: StoredFamily,
  { decisions, coverage, now }: DesiredFamilyInput,
  { versions, orphaned }: { versions: readonly DesiredVersion[]; orphaned: ReadonlySet<string> },
): string | undefined {
  // After a database loss or restore, an alias may serve a newer version than the stored channel. `latest` resumes there.
  const current = decisions
    .filter(({ builds }) => builds.accepted.some((id) => coverage.formerLatest.has(id)))
    .flatMap(({ version }) => version ?? [])
    .concat(findChannelVersion(family, latestChannel)?.name ?? [])
    .sort((a, b) => compareVersions(family.spec.version.order, a, b))
    .at(-1);
  const search = { family: family.spec, versions, current, now };
  // A rollback has named this version, so `latest` must not stop at an older one while it is copied again.
  if (versions.some((item) => item.name === current && isRevoked(item, now)))
    return findLatestAfterRevocation(search);
  // If a cloud image has lost its original, its replicas serve `latest` until the image is built again.
  const isCarried = versions.some((item) => item.name === current && hasBuildIn(item, coverage.carried));
  if (isCarried) return chooseLatest({ ...search, isCarried });
  // Link copies alone must not keep `latest` on a version that the source cluster has lost, so choose from scratch.
  if (current !== undefined && orphaned.has(current)) return chooseLatest({ ...search, current: undefined });
  return chooseLatest(search);
}

function hasBuildIn(version: DesiredVersion, buildIds: ReadonlySet<string | null> | undefined): boolean {
  return parseVersionBuilds(version).accepted.some((id) => buildIds?.has(id));
}

/** Lists the versions of which only link copies are left. */
function listOrphanedVersions({ decisions, coverage }: DesiredFamilyInput): Set<string> {
  return new Set(
    decisions
      .filter(({ members }) => members.length > 0)
      .filter(({ members }) => members.every(({ original }) => coverage.orphaned.has(original.id)))
      .flatMap(({ version }) => version ?? []),
  );
}

function warn(about: string, messages: readonly string[]): FamilyWarning[] {
  return messages.map((message) => ({ about, message }));
}

/**
 * Finds the versions that cannot stand in for the one in use: `latest`, or else the oldest that is kept in replicas.
 * They are not ready, so they neither become `latest` nor displace an intact version.
 */
function findVersionStandInBlockers(
  family: StoredFamily,
  { decisions, coverage, orphanedBuilds, now }: DesiredFamilyInput,
): Map<string, StandInBlocker> {
  const latest = findChannelVersion(family, latestChannel);
  const inUse = family.versions
    .filter((version) => version.retiredAt === null && !isRevoked(version, now))
    .toSorted(
      (a, b) =>
        Number(b === latest) - Number(a === latest) ||
        compareVersions(family.spec.version.order, a.name, b.name),
    )
    .flatMap((version) =>
      parseVersionBuilds(version).accepted.filter((id) => version === latest || orphanedBuilds?.has(id)),
    );
  const standInBlockers = new Map<string, StandInBlocker>();
  for (const { version, members } of decisions) {
    const builds = members.map(({ original }) => getBuildKey(original));
    const blocker = coverage.checkStandIn?.(builds, inUse);
    if (version !== undefined && blocker) standInBlockers.set(version, blocker);
  }
  return standInBlockers;
}

function listVersions(
  family: StoredFamily,
  { decisions, coverage, revocations, now }: DesiredFamilyInput,
  standInBlockers: ReadonlyMap<string, StandInBlocker>,
): DesiredVersion[] {
  const decided = new Map(decisions.map((decision) => [decision.version, decision]));
  const claimed = decisions.flatMap(({ version }) => version ?? []).sort(compareStrings);
  const storedByName = new Map(family.versions.map((version) => [version.name, version]));
  const names = [...new Set([...storedByName.keys(), ...claimed])];
  return names.map((name) => {
    const decision = decided.get(name);
    const ids = decision?.members.map(({ original }) => original.id) ?? [];
    const stored = storedByName.get(name);
    const readiness = standInBlockers.has(name) ? 'NOT_READY' : coverage.findReadiness(ids);
    const recorded = isInFuture(Number(stored?.readySince), now) ? new Date(now) : stored?.readySince;
    const since = recorded ?? (readiness === 'READY' ? new Date(now) : null);
    const builds = decision ? JSON.stringify(decision.builds) : (stored?.builds ?? '{}');
    const buildKeys = [
      ...(decision?.builds ?? parseVersionBuilds({ builds })).accepted,
      ...(decision?.members.map(({ original }) => getBuildKey(original)) ?? []),
    ];
    // A version and its builds share one revocation: the earliest that any of them has.
    const times = [stored?.revokedFrom, ...buildKeys.map((key) => revocations.get(key)?.revokedFrom)];
    const revokedFrom = findEarliest(times);
    return {
      id: stored?.id,
      builds,
      name,
      firstSeenAt: stored?.firstSeenAt ?? new Date(now),
      readySince: readiness === 'NOT_READY' ? null : since,
      retiredAt: stored?.retiredAt ?? null,
      revokedFrom,
      isRevocationPending: times.some((time) => time?.getTime() !== revokedFrom?.getTime()),
      hasOriginal: ids.length > 0,
    };
  });
}

function describeInvalidPattern({ version: { from, pattern = '' } }: FamilySpec): string[] {
  const error = from === 'CREATED' ? undefined : validateVersionPattern(pattern);
  if (error === undefined) return [];
  return [
    `version.pattern ${error}. Until the pattern is corrected, no versions of this family are detected or retired`,
  ];
}

function listMemberWarnings(
  { original, family, version, others, heldAs }: BuildClaim<StoredOriginal>,
  { version: { order } }: FamilySpec,
  standInBlockers: ReadonlyMap<string, StandInBlocker>,
): string[] {
  const name = describeOriginal(original);
  if (heldAs === 'predecessor')
    return [
      `${name} was not built from the family's source, so retention never removes it. Delete the template when it is no longer needed`,
    ];
  if (heldAs)
    return [
      `${name} remains version ${version} because it was ${heldAs}. To create another version, clone the template`,
    ];
  const overlap = `${name} matches several families and was not assigned to ${others.join(', ')}, because family ${family} takes precedence`;
  const warnings = others.length > 0 ? [overlap] : [];
  if (version === undefined)
    return [...warnings, `${name} has no version because version.pattern does not match the template`];
  // The other blockers are intended, or are reported for the template itself.
  if (standInBlockers.get(version) === 'OTHER_GUEST_TYPE')
    warnings.push(
      `${name} is not ready, because its guest type differs from that of the version in use. Keep VMs and containers in separate families`,
    );
  else if (!isValidVersion(order, version))
    warnings.push(
      `${name} has version "${version}", which is not in ${order} format. This version will never be retired or become "latest". Correct the version, version.pattern or version.order`,
    );
  return warnings;
}
