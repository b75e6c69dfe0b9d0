/**
 * The rules by which the removal gate keeps a template. Each is a pure function that returns a reason or undefined, and
 * states its own exemptions. One reason is enough to block a removal.
 *
 * A new rule can still lead to more removals, because the bulk rule in `gate.ts` counts only the templates that no rule
 * keeps. For example, the orphans of three builds need approval, but if a rule keeps those of one build, the others are
 * removed without approval.
 */
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import type { GateBlockerCode, PlannedRemoval } from '../../replication/index.ts';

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
export interface RemovalCandidate extends Pick<PlannedRemoval, 'vmid' | 'node' | 'cause'> {
  readonly build: string;
  readonly version: CandidateVersion | undefined;
  readonly integrity: TemplateRow['integrity'];
  /** The alias that the template holds on its node, if no successor has taken it over. */
  readonly alias?: string;
  /** Whether a new copy of the same build takes the template's place. */
  readonly isReplacedBySameBuild: boolean;
  /** Whether the template that was to replace this one has since been deleted or damaged, or is unrelated. */
  readonly hasLostReplacement?: boolean;
  /** Whether the template that replaces this one is not known to be newer. */
  readonly mayBeNewer?: boolean;
  /** For an orphan, the VMID of a template that has the name or family of the lost original, but does not replace it. */
  readonly failedSuccessor?: number;
  /** Whether the template is a previous image whose retention period has not ended. */
  readonly isKeptImage?: boolean;
  /** Whether the policy requires a previous image for this replica, and no intact one is confirmed yet. */
  readonly lacksPreviousImage?: boolean;
  /** Whether no intact original of the build would remain. */
  readonly isLastCopy: boolean;
  /** Whether someone has deleted the build's original, in a family that has no grace period for originals. */
  readonly isOriginalDeleted?: boolean;
  /** The channels that point to the build, as `family@channel`. */
  readonly channels: readonly string[];
  /** The channels that pointed to the build in families that were renamed or removed from the clusters file. */
  readonly formerChannels: readonly string[];
  /** Channel tags on the build's templates that match no channel in the database. */
  readonly unknownTags: readonly string[];
  /**
   * Whether records that protect the build may have been lost because the database was recreated or restored.
   */
  readonly predatesDatabaseLoss: boolean;
  /** Whether an administrator removed the family that made the build, and chose to delete its templates. */
  readonly isDiscarded?: boolean;
  /** The earlier decision about this removal, if its circumstances have not changed. */
  readonly previousDecision: 'APPROVED' | 'ALLOWED' | 'MANY_BUILDS' | undefined;
}

/** Why a rule keeps a template. `because` completes a sentence such as "Template 100 is kept because". */
export interface KeepReason {
  readonly code: GateBlockerCode;
  readonly because: string;
}

type KeepRule = (candidate: RemovalCandidate) => KeepReason | undefined;

/** The rules that apply even to an approved removal. In both lists, the order only decides which reason is reported. */
export const protections: readonly KeepRule[] = [
  keepUnverified,
  keepAliasHolder,
  keepChannelVersion,
  keepWithoutReplacement,
  keepAfterFailedSuccessor,
  keepUnknownChannel,
  keepUnretiredVersion,
  keepUntilSuccessorsAreUsable,
  keepLastCopy,
  keepPreviousImage,
];

/** The rules that keep a template until an administrator approves its removal. */
export const approvalRules: readonly KeepRule[] = [
  keepAfterDatabaseLoss,
  keepFormerChannelVersion,
  keepPossiblyNewer,
  keepRevokedByOperator,
  keepAfterRuleChange,
  keepRetiredByOperator,
];

/** The only rules for an expired previous image. It passed the other rules before it was chosen, and has no version. */
export const expiryRules: readonly KeepRule[] = [keepUnverified, keepPreviousImage];

/** Returns whether a copy is replaced by a new copy of the same build, whose original is intact. */
function isRecopied({ isReplacedBySameBuild, hasLostReplacement }: RemovalCandidate): boolean {
  return isReplacedBySameBuild && !hasLostReplacement;
}

/** Returns whether the replacement is known to hold the same build, and not an older backup of it. */
function keepsBuild({ isReplacedBySameBuild, mayBeNewer }: RemovalCandidate): boolean {
  return isReplacedBySameBuild && !mayBeNewer;
}

/** Returns whether a removal deletes a retired version or an orphan that no administrator has explicitly discarded. */
export function isPruning({ cause, isDiscarded }: RemovalCandidate): boolean {
  return cause !== 'REPLACED' && cause !== 'EXPIRED' && !isDiscarded;
}

/** Returns whether a family's retention asks for a removal, as opposed to the policy or an administrator. */
function isRetirement(candidate: RemovalCandidate): boolean {
  return isPruning(candidate) && candidate.cause !== 'ORPHANED';
}

function keepUnverified({ integrity }: RemovalCandidate): KeepReason | undefined {
  if (integrity === 'MODIFIED') return { code: 'COPY_MODIFIED', because: 'it was edited by hand' };
  if (integrity !== 'UNVERIFIED' && integrity !== 'UNTRUSTED') return undefined;
  return { code: 'UNVERIFIED', because: 'it is unverified or untrusted' };
}

function keepAliasHolder({ alias, node }: RemovalCandidate): KeepReason | undefined {
  if (!alias) return undefined;
  return { code: 'STILL_WANTED', because: `it is the only template named ${alias} on ${node}` };
}

function keepChannelVersion(candidate: RemovalCandidate): KeepReason | undefined {
  if (isRecopied(candidate) || candidate.channels.length === 0) return undefined;
  return { code: 'STILL_WANTED', because: `its version is in use by ${candidate.channels.join(', ')}` };
}

function keepWithoutReplacement({ hasLostReplacement }: RemovalCandidate): KeepReason | undefined {
  if (!hasLostReplacement) return undefined;
  return { code: 'SUCCESSOR_NOT_READY', because: 'no intact template replaces it' };
}

function keepAfterFailedSuccessor({ failedSuccessor }: RemovalCandidate): KeepReason | undefined {
  if (failedSuccessor === undefined) return undefined;
  const because = `template ${failedSuccessor} has the name or family of its original, but does not replace it`;
  return { code: 'SUCCESSOR_NOT_READY', because };
}

/** A discarded build is exempt, because its channels were removed with its family. */
function keepUnknownChannel(candidate: RemovalCandidate): KeepReason | undefined {
  if (isRecopied(candidate) || candidate.isDiscarded || candidate.unknownTags.length === 0) return undefined;
  const because = `it, its original or a copy is tagged ${candidate.unknownTags.join(', ')} and the database has no such channel. Promote a version to that channel or remove the tag`;
  return { code: 'UNKNOWN_CHANNEL_TAG', because };
}

function keepUnretiredVersion(candidate: RemovalCandidate): KeepReason | undefined {
  if (!isRetirement(candidate) || candidate.version?.isRetired) return undefined;
  return { code: 'STILL_WANTED', because: 'its version is no longer retired' };
}

function keepUntilSuccessorsAreUsable(candidate: RemovalCandidate): KeepReason | undefined {
  const { version, node } = candidate;
  if (!isRetirement(candidate) || !version?.missingSuccessors || version.revokedBy) return undefined;
  const because = `the versions that replace ${version.family} ${version.name} are not usable on ${node} yet`;
  return { code: 'SUCCESSOR_NOT_READY', because };
}

/** Keeps the last copies of a retired version. A running grace period has its own code, because it needs no action. */
function keepLastCopy(candidate: RemovalCandidate): KeepReason | undefined {
  const { cause, version, isLastCopy, isOriginalDeleted, isDiscarded } = candidate;
  if (cause !== 'RETIRED' || isDiscarded || !isLastCopy || !version) return undefined;
  if (version.gracePeriod === 'ENDED' || (isOriginalDeleted && version.missingSuccessors === 0))
    return undefined;
  if (version.gracePeriod === 'RUNNING')
    return {
      code: 'IN_GRACE_PERIOD',
      because: 'its original was deleted, and the grace period of its version has not ended',
    };
  const because =
    'it is among the last copies of its version: the original has lost a disk, or it was deleted and no newer version replaces it. They are removed only with removeOriginals, after the grace period';
  return { code: 'LAST_COPY', because };
}

function keepPreviousImage({ isKeptImage }: RemovalCandidate): KeepReason | undefined {
  if (!isKeptImage) return undefined;
  return { code: 'STILL_WANTED', because: 'its retention period has not ended' };
}

function keepAfterDatabaseLoss(candidate: RemovalCandidate): KeepReason | undefined {
  if (keepsBuild(candidate) || !candidate.predatesDatabaseLoss) return undefined;
  const because = 'the database was empty or restored, so promotions may have been lost';
  return { code: 'DATABASE_RECOVERED', because };
}

function keepFormerChannelVersion(candidate: RemovalCandidate): KeepReason | undefined {
  if (keepsBuild(candidate) || candidate.formerChannels.length === 0) return undefined;
  const because = `its version was in use by ${candidate.formerChannels.join(', ')} until that family was renamed or removed`;
  return { code: 'RULES_CHANGED', because };
}

function keepPossiblyNewer({ mayBeNewer }: RemovalCandidate): KeepReason | undefined {
  if (!mayBeNewer) return undefined;
  const because =
    'the template that replaces it was restored from a backup, has fewer disks, or is not known to be a newer build';
  return { code: 'MAY_BE_NEWER', because };
}

function keepRevokedByOperator(candidate: RemovalCandidate): KeepReason | undefined {
  const { version } = candidate;
  if (!isPruning(candidate) || version?.revokedBy !== 'OPERATOR') return undefined;
  const because = `no administrator has confirmed the revocation of ${version.family} ${version.name}`;
  return { code: 'REVOKED_BY_OPERATOR', because };
}

function keepAfterRuleChange(candidate: RemovalCandidate): KeepReason | undefined {
  const { version } = candidate;
  if (!isPruning(candidate) || !version?.isRetired || version.wasKeptByRules) return undefined;
  const because = `the current rules of family ${version.family} never kept version ${version.name}. Either the rules are new, or a template was added or renamed with an old version`;
  return { code: 'RULES_CHANGED', because };
}

function keepRetiredByOperator(candidate: RemovalCandidate): KeepReason | undefined {
  const { version } = candidate;
  if (!isPruning(candidate) || !version?.isRetired) return undefined;
  if (!version.isRetiredByOperator || version.revokedBy) return undefined;
  const because = `an operator retired ${version.family} ${version.name} by changing a channel or forcing a build`;
  return { code: 'RETIRED_BY_OPERATOR', because };
}
