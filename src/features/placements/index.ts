/**
 * Derives which templates each node must have, under which names, and which it actually has. A placement is the
 * state of one original on one node. An alias is a fixed template name that follows a channel from version to
 * version.
 *
 * `snapshot.ts` reads the state, `evaluate.ts` applies the pure rules of this folder to it, and `current.ts` caches
 * the resulting evaluation until the state changes. The name reconciler, the removal gate, lookups, the matrix, status
 * and metrics use that evaluation. So does the planner, which decides only how to get there.
 *
 * Rules:
 * - `current-original.ts`: of several originals with one name, one is current. `shared-names.ts` gives its replicas the
 *   name, and calls the others' `namesake-<vmid>-<name>`.
 * - `older-images.ts`: a node uses an older image under a name only while the newer one is on its way.
 * - `requirements.ts`: a node needs one copy of each original, unless an exclusion applies. If the original's
 *   version has several aliases, the node needs one copy per alias. Under `sameName: merge`, a node needs only one
 *   of several originals that can stand in for each other (`same-names.ts`).
 * - `replica-classes.ts`: a replica is current or outdated while its node needs it. It is surplus or replaced once
 *   the node has the original, a newer original that is merged with it, or enough other replicas.
 * - `placement.ts`: the status of a placement comes from the first of these that exists: a template observed on the
 *   node, an unfinished step, an exclusion, a blocker.
 * - `bases.ts`: a class base with a standing order is placed like an original, under a policy of its own.
 * - `readiness.ts`: a version is ready once a required node can clone it and no copy is pending. A node or linked
 *   cluster that is offline, or that cannot receive the version, does not delay readiness.
 * - `names.ts`: only the templates of a channel's version get the channel's alias. The old template keeps the alias
 *   until the new one on the same node has it, unless the old template is revoked, modified or damaged.
 * - `aliases/rules.ts`: an alias is not used for the first time in a cluster while a user's template of the same
 *   guest type has that name. Other guests with that name are only reported. In each cluster an alias belongs to
 *   one family. A family whose originals are made in the cluster takes precedence over one that a link brings in.
 * - `aliases/unconfirmed.ts`: after the database is lost or restored, or a family is renamed, a channel's alias or tag in
 *   Proxmox may be on another version than the database expects. The channel then counts as empty until someone
 *   promotes a version, so that its alias is not moved.
 * - `link-names.ts`: a link copy takes its original's name if that is free, and a transfer waits if the target's own
 *   template has the name.
 * - `abandoned.ts`: the templates that a removed family built count as retired, but are deleted only on request.
 * - `retries.ts`: the wait before a retry grows with each failure, up to a day. It ends early if the inputs of the
 *   work change.
 * - `outstanding.ts`: the copies, updates, transfers and clean-ups that a cluster needs, and which are possible.
 * - `due-work.ts`: work for which the server will start a run automatically is shown as planned. If the run is
 *   imminent, the work causes no warning, and the copy that it will update or replace keeps its name.
 * - `blockers.ts`: a stored blocker is ignored once its template or the policy has changed. The next scan refreshes
 *   the blockers.
 *
 * Invariants:
 * - The database stores only observations, decisions, steps, and the blockers that can be found only by querying
 *   Proxmox. Everything else is derived here, so code that reads the database never has to correct a stale result.
 * - The evaluation depends on the state alone, and not on the order of the events or rows that led to it.
 * - A placement is cloneable exactly if a lookup for its node succeeds.
 */

export { markDiscarded } from './abandoned.ts';
export { findAliasByName } from './aliases/rules.ts';
export { explainAliasDelay, listAliasStatuses, type AliasStatus } from './aliases/status.ts';
export {
  aliasRulesSchema,
  expandAlias,
  latestChannel,
  listAliases,
  mayExpandTo,
  type AliasPlacement,
} from './aliases/alias.ts';
export { savePlanBlockers, toBlockerRow, waitsForTask, type Blocker, type FoundBlocker } from './blockers.ts';
export {
  abandonEvaluations,
  createAliasAvoider,
  readClusterEvaluation,
  readClusterState,
  readEvaluation,
  type EvaluationContext,
} from './current.ts';
export {
  formatWorkKey,
  isOverdue,
  parseUpcomingWork,
  recordUpcomingWork,
  type UpcomingWork,
  type DueWork,
} from './due-work.ts';
export {
  evaluateCluster,
  listExpectingNodes,
  listReplacingOriginals,
  type ClusterEvaluation,
  type EvaluatedOriginal,
  type Evaluation,
} from './evaluate.ts';
export { findFailedSuccessor } from './failed-successors.ts';
export {
  listLinkCopies,
  listNameDifferences,
  listOwnNamesakes,
  type LinkedClusters,
  type NameDifference,
} from './link-names.ts';
export { isJustDeleted, type NameUse } from './name-uses.ts';
export { findNamedOriginals, type NamedOriginal } from './named-originals.ts';
export {
  avoidAliases,
  findCreator,
  isAliasName,
  isWithdrawnName,
  listLostNames,
  toProxmoxName,
  type DesiredName,
} from './names.ts';
export {
  findAliasConflict,
  recordConflictingGuests,
  recordUsedAliases,
  suggestAlias,
} from './aliases/conflicts.ts';
export { listOutstandingWork, type OutstandingWork } from './outstanding.ts';
export {
  awaitsRun,
  findPlacementBlocker,
  needsRepair,
  needsReplica,
  permitsUpdate,
  type NodePlacement,
  type Placement,
  type PlacementStatus,
  isSourceDelay,
} from './placement.ts';
export { countPlacements, listPlacements, type PlacementCount } from './placement-lists.ts';
export {
  defaultPolicy,
  getDefaultClusterLimit,
  replicationPolicySchema,
  storedPolicySchema,
  type EffectivePolicy,
  type ReplicationPolicy,
  type ReplicationPolicyInput,
} from './policy/policy.ts';
export { formatReplicaName, sanitizeGuestName } from './policy/replica-name.ts';
export {
  channelTagPrefix,
  computeInitialTags,
  computeReplicaTags,
  isOwnTag,
  normalizeTag,
  type ReplicaTags,
} from './policy/replica-tags.ts';
export {
  findNodeExclusion,
  findTemplateExclusion,
  toPolicyRules,
  getTargetStorage,
} from './policy/selection.ts';
export {
  findNextCronTime,
  findNextRunTime,
  findNextScanTime,
  findQuietEnd,
  inQuietHours,
  toPausePolicy,
} from './policy/timing.ts';
export {
  builtTemplates,
  findUnknownPolicyNames,
  InvalidPolicyError,
  listScheduleWarnings,
  validatePolicy,
} from './policy/validation.ts';
export {
  computeReadiness,
  describeGaps,
  listGaps,
  listLinkGaps,
  listVersionBlockers,
  type Gap,
  type Readiness,
} from './readiness.ts';
export {
  describeModifiedCopy,
  describeSameName,
  findDisplacement,
  findIntegrityExclusion,
  findSupersedingVersion,
  findVersionExclusion,
  isDerivable,
  outdatedKept,
} from './requirements.ts';
export {
  computeRetryDelay,
  decideRetry,
  describeFailure,
  findFailure,
  findRetryTime,
  formatAttemptInputs,
  formatTime,
  haveInputsChanged,
  listFreeSpace,
  parseAttemptInputs,
  type FailedAttempt,
  type AttemptInputs,
  type RetryDecision,
} from './retries.ts';
export {
  byNewestBuild,
  dateOriginal,
  describeSeparateBuilds,
  findSeparateBuilds,
  findKnownDate,
  hasBuildDate,
} from './build-dates.ts';
export { groupMergedOriginals, toCandidate } from './same-names.ts';
export { hasHadCurrentImage, isCurrentImageHeldUp } from './older-images.ts';
export { readServedTemplates, type ServedTemplate } from './served.ts';
export { describeNeed, describeUnorderedBase, type Need } from './needs.ts';
export { applyScan, createBlankState, type ClusterState } from './scanned-snapshot.ts';
export { coversCluster, isInScope, listNamedVmids, type PlacementKey, type PlacementScope } from './scope.ts';
export {
  describeProfiledRows,
  toSnapshotFamily,
  type ClusterSnapshot,
  type FamilyRow,
  type SnapshotTemplate,
} from './snapshot.ts';
export { forgetUnneededFailures, recordFreeSpaceAfterRollbacks } from './steps.ts';
export { isUpToDate, needsNewCopy, permitsReplacement } from './replica-classes.ts';
export { channelName, type DisputedChannel } from './aliases/unconfirmed.ts';
export { isAvailable } from './current-original.ts';
export { findDisplacingVmids, type RecordedNamesake, type SharedName } from './shared-names.ts';
export { toBaseOrder, type BaseOrder } from './base-orders.ts';
export { chooseCopyNamePattern } from './bases.ts';
export { findOrderedBase, listBaseGaps, type EvaluatedBase } from './evaluate-bases.ts';
