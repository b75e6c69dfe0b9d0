import type { Reason } from '../../../domain/reason.ts';
import type { DeferralCode, PlannedRemoval } from '../../replication/index.ts';

/**
 * Maximum number of builds per family that can be removed at once without approval. Builds without a family
 * count as one group.
 */
const maxRoutineBuilds = 2;

/** The family version that a removal candidate belongs to. */
export interface CandidateVersion {
  readonly family: string;
  readonly name: string;
  readonly isRetired: boolean;
  readonly revokedBy: 'ADMIN' | 'OPERATOR' | undefined;
  /** Whether this version was previously retained under the family's current rules. */
  readonly wasKeptByRules: boolean;
  /** Whether the version would be retained if no operator had changed a channel or forced a build. */
  readonly isRetiredByOperator: boolean;
  /**
   * The number of additional newer versions that must be usable on the node before this version can be
   * removed.
   */
  readonly missingSuccessors: number;
  /** The state of the grace period after which `removeOriginals` deletes the version. `NONE` without that setting. */
  readonly gracePeriod: 'NONE' | 'RUNNING' | 'ENDED';
}

/** The details that the removal gate uses to evaluate a template selected for removal. */
export interface Candidate extends Pick<PlannedRemoval, 'vmid' | 'node' | 'cause'> {
  readonly build: string;
  readonly version: CandidateVersion | undefined;
  readonly isVerified: boolean;
  /** The alias that the template holds on its node, if no successor has taken it over. */
  readonly alias?: string;
  /** Whether a new copy of the same build takes the template's place. */
  readonly isReplacedBySameBuild: boolean;
  /** Whether the template that was to replace this one has since been deleted or damaged, or is unrelated. */
  readonly hasLostReplacement?: boolean;
  /** Whether the template that replaces this one is not known to be newer. */
  readonly mayBeNewer?: boolean;
  /** For an orphan, the VMID of a template that has the name or family of the lost original, but does not replace it. */
  readonly namesake?: number;
  /** Whether no intact original of the build would remain. */
  readonly isLastCopy: boolean;
  /** Whether someone has deleted the build's original, in a family that has no grace period for originals. */
  readonly isGivenUp?: boolean;
  /** The channels that point to the build, as `family@channel`. */
  readonly channels: readonly string[];
  /** The channels that pointed to the build in families that were renamed or removed from the clusters file. */
  readonly formerChannels: readonly string[];
  /** Channel tags on the build's templates that match no channel in the database. */
  readonly unknownTags: readonly string[];
  /**
   * Whether records that protect the build may have been lost because the database was recreated or restored.
   */
  readonly isRecovered: boolean;
  /** Whether an administrator removed the family that made the build, and chose to delete its templates. */
  readonly isDiscarded?: boolean;
  /** The earlier decision about this removal, if its circumstances have not changed. */
  readonly previous: 'APPROVED' | 'ALLOWED' | 'MANY_BUILDS' | undefined;
}

/** The reason why the removal gate defers a template's removal. */
export interface Hold extends Reason<DeferralCode> {
  /** Whether the removal can proceed once an administrator approves it. */
  readonly needsApproval: boolean;
}

/** Decides which of a cluster's removal candidates must be kept, and returns the reasons by VMID. */
export function findHolds(candidates: readonly Candidate[]): ReadonlyMap<number, Hold> {
  const bulk = findBulkRemovals(candidates);
  const holds = new Map<number, Hold>();
  for (const candidate of candidates) {
    const protection = findProtection(candidate);
    const reason = protection ?? findApprovalReason(candidate, bulk.has(candidate));
    if (reason) holds.set(candidate.vmid, { ...reason, needsApproval: protection === undefined });
  }
  return holds;
}

/**
 * Returns the VMIDs that the gate allows once their successors are usable. That wait is a delay like a grace period:
 * builds that were retired one by one must not become a bulk removal when it ends.
 */
export function findRoutineRemovals(candidates: readonly Candidate[]): ReadonlySet<number> {
  const holds = findHolds(
    candidates.map(({ version, ...rest }) => ({
      ...rest,
      version: version && { ...version, missingSuccessors: 0 },
    })),
  );
  return new Set(candidates.flatMap(({ vmid }) => (holds.has(vmid) ? [] : vmid)));
}

/** Why the last copies of a version are kept. A grace period ends by itself, so status reports it only as a note. */
const lastCopyReasons: Record<'NONE' | 'RUNNING', [DeferralCode, string]> = {
  NONE: [
    'LAST_COPY',
    'it is among the last copies of its version: the original has lost a disk, or it is gone and no newer version replaces it. They are removed only with removeOriginals, after the grace period',
  ],
  RUNNING: ['IN_GRACE_PERIOD', 'its original is gone, and the grace period of its version has not ended'],
};

/** Returns the reason why a template must be kept even if its removal is approved, if any. */
function findProtection(candidate: Candidate): Reason<DeferralCode> | undefined {
  const { vmid, node, cause, version, channels, unknownTags } = candidate;
  const keep = (code: DeferralCode, reason: string) => ({
    code,
    message: `Template ${vmid} is kept because ${reason}.`,
  });
  if (!candidate.isVerified) return keep('UNVERIFIED', 'it is unverified, untrusted or was edited manually');
  if (candidate.alias)
    return keep('STILL_WANTED', `it is the only template named ${candidate.alias} on ${node}`);
  if (candidate.isReplacedBySameBuild && !candidate.hasLostReplacement) return undefined;
  if (channels.length > 0) return keep('STILL_WANTED', `its version is in use by ${channels.join(', ')}`);
  if (candidate.hasLostReplacement) return keep('SUCCESSOR_NOT_READY', 'no intact template replaces it');
  if (candidate.namesake !== undefined)
    return keep(
      'SUCCESSOR_NOT_READY',
      `template ${candidate.namesake} has the name or family of its original, but does not replace it`,
    );
  // The remaining rules protect the channels and versions that were removed with the family.
  if (candidate.isDiscarded) return undefined;
  if (unknownTags.length > 0)
    return keep(
      'UNKNOWN_CHANNEL_TAG',
      `it, its original or a copy is tagged ${unknownTags.join(', ')} and the database has no such channel. Promote a version to that channel or remove the tag`,
    );
  // The policy settings `outdated: replace` and `orphans: remove` explicitly cover the last copy of a build.
  if (cause === 'REPLACED' || cause === 'ORPHANED') return undefined;
  if (!version?.isRetired) return keep('STILL_WANTED', 'its version is no longer retired');
  if (version.missingSuccessors > 0 && version.revokedBy === undefined)
    return keep(
      'SUCCESSOR_NOT_READY',
      `the versions that replace ${version.family} ${version.name} are not usable on ${node} yet`,
    );
  const isReplaced = candidate.isGivenUp === true && version.missingSuccessors === 0;
  const isLastCopy = cause === 'RETIRED' && candidate.isLastCopy && !isReplaced;
  return isLastCopy && version.gracePeriod !== 'ENDED'
    ? keep(...lastCopyReasons[version.gracePeriod])
    : undefined;
}

/** Returns the reason why a removal needs approval, or undefined if it is routine or already approved. */
function findApprovalReason(candidate: Candidate, isBulk: boolean): Reason<DeferralCode> | undefined {
  const { vmid, cause, version, previous, formerChannels } = candidate;
  if (previous === 'APPROVED' || (candidate.isReplacedBySameBuild && !candidate.mayBeNewer)) return undefined;
  const wait = (code: DeferralCode, reason: string) => ({
    code,
    message: `The removal of template ${vmid} needs approval because ${reason}.`,
  });
  if (candidate.isRecovered)
    return wait('DATABASE_RECOVERED', 'the database was empty or restored, so promotions may have been lost');
  if (formerChannels.length > 0)
    return wait(
      'RULES_CHANGED',
      `its version was in use by ${formerChannels.join(', ')} until that family was renamed or removed`,
    );
  if (candidate.mayBeNewer)
    return wait(
      'MAY_BE_NEWER',
      'the template that replaces it was restored from a backup, has fewer disks, or is not known to be a newer build',
    );
  if (cause === 'REPLACED' || candidate.isDiscarded) return undefined;
  if (version?.revokedBy === 'OPERATOR')
    return wait(
      'REVOKED_BY_OPERATOR',
      `no administrator has confirmed the revocation of ${version.family} ${version.name}`,
    );
  if (version?.isRetired && !version.wasKeptByRules)
    return wait(
      'RULES_CHANGED',
      `the current rules of family ${version.family} never kept version ${version.name}. Either the rules are new, or a template was added or renamed with an old version`,
    );
  if (version?.isRetired && version.isRetiredByOperator && version.revokedBy === undefined)
    return wait(
      'RETIRED_BY_OPERATOR',
      `an operator retired ${version.family} ${version.name} by changing a channel or forcing a build`,
    );
  if (isBulk || previous === 'MANY_BUILDS')
    return wait(
      'MANY_BUILDS',
      `more than ${maxRoutineBuilds} versions or unrelated templates were selected for removal at once`,
    );
  return undefined;
}

/**
 * Finds the candidates of families that would lose unusually many builds at once. Builds that passed the gate
 * earlier do not count, because linked clones and grace periods can delay their removal for weeks.
 */
function findBulkRemovals(candidates: readonly Candidate[]): ReadonlySet<Candidate> {
  const passed = new Set(candidates.flatMap(({ previous, build }) => (previous === 'ALLOWED' ? build : [])));
  const added = candidates
    .filter(({ isDiscarded }) => !isDiscarded)
    .filter(({ cause, build, previous }) => cause !== 'REPLACED' && !previous && !passed.has(build))
    .filter((candidate) => !findProtection(candidate) && !findApprovalReason(candidate, false));
  const families = [...Map.groupBy(added, ({ version }) => version?.family).values()];
  return new Set(
    families.filter((group) => new Set(group.map(({ build }) => build)).size > maxRoutineBuilds).flat(),
  );
}
