/**
 * Derives what each node must have, under which names, and what it has. `snapshot.ts` reads the state, `evaluate.ts`
 * applies the pure rules of this folder to it, and `current.ts` keeps the result until the state changes. The planner,
 * the name reconciler, the removal gate, lookups on shared storage, the matrix, status and metrics all use that result.
 *
 * Rules:
 * - `requirements.ts`: a node needs a copy of an original unless one exclusion applies, and one more for each further
 *   alias. Of several originals with one name, one serves each node.
 * - `surplus.ts`: a replica is surplus if its node has the original, a merged namesake or another replica, unless an
 *   alias needs it.
 * - `placement.ts`: what was observed takes precedence over a running step, a step over an exclusion, and an exclusion
 *   over a blocker.
 * - `readiness.ts`: a version is ready once a required node can clone it and no copy is pending. A node that is offline
 *   or cannot receive the version does not hold it back, nor does such a target of a link.
 * - `names.ts`: only a channel's version is given an alias. A node keeps an alias until its successor has it, unless the
 *   holder is revoked, modified or damaged.
 * - `alias-rules.ts`: an alias is not used for the first time in a cluster while a user's template of the same guest type
 *   has that name. Any other namesake is only reported. In each cluster an alias belongs to one family, and a family
 *   that is at home there takes precedence over one that a link brings in.
 * - `unconfirmed.ts`: after a database loss or restore, or a family's rename, a channel that Proxmox shows on another
 *   version counts as empty until someone promotes a version, so its alias stays where it is.
 * - `abandoned.ts`: what a removed family built counts as retired, but is deleted only on request.
 * - `retries.ts`: failed work waits longer each time, up to a day, unless its inputs change.
 * - `due-work.ts`: work that will start by itself is planned. If it is on its way, it is no warning, and the copy that it
 *   updates or replaces keeps its name.
 * - `blockers.ts`: a stored blocker is ignored once its basis differs. The next scan refreshes it.
 *
 * Invariants:
 * - Only observations, decisions, steps, and blockers that need Proxmox to find are stored. No reader corrects a
 *   stored result.
 * - The evaluation depends on the state alone, and not on the order of the events or rows that led to it.
 * - A placement is cloneable exactly if a lookup for its node succeeds.
 */

export { markDiscarded, type AbandonedBuild } from './abandoned.ts';
export { findAliasByName } from './alias-rules.ts';
export { explainAliasDelay, listAliasStatuses, type AliasStatus } from './alias-status.ts';
export {
  aliasRulesSchema,
  expandAlias,
  latestChannel,
  listAliases,
  type AliasDemand,
  type AliasPlacement,
} from './aliases.ts';
export { savePlanBlockers, type Blocker, type FoundBlocker } from './blockers.ts';
export { createAliasAvoider, readClusterEvaluation, readEvaluation } from './current.ts';
export { formatWorkKey, recordDueWork, type DueWork, type WorkTarget } from './due-work.ts';
export {
  listExpectingNodes,
  type ClusterEvaluation,
  type EvaluatedOriginal,
  type Evaluation,
} from './evaluate.ts';
export { findDistribution } from './lookups.ts';
export { avoidAliases, isAliasName, listLostNames, toShown, type DesiredName } from './names.ts';
export { findAliasObstacle, recordNamesakes, recordUsedAliases, suggestAlias } from './namesakes.ts';
export {
  findObstacle,
  countPlacements,
  listPlacements,
  needsReplica,
  type NodePlacement,
  type Placement,
  type PlacementCount,
  type PlacementStatus,
} from './placement.ts';
export {
  defaultPolicy,
  getDefaultClusterLimit,
  replicationPolicySchema,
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
  matchesSelector,
  type SelectableTemplate,
} from './policy/selection.ts';
export {
  findNextCronTime,
  findNextRunTime,
  findNextScanTime,
  findQuietEnd,
  findQuietStart,
  inQuietHours,
} from './policy/timing.ts';
export {
  builtTemplates,
  findUnknownPolicyNames,
  InvalidPolicyError,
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
  findIntegrityExclusion,
  findRequirement,
  findSharedStorages,
  findSuccessor,
  findVersionExclusion,
  groupSameNames,
  isDerivable,
  outdatedKept,
  type RequiredOriginal,
} from './requirements.ts';
export {
  computeRetryDelay,
  decideRetry,
  describeFailure,
  findFailure,
  findRetryTime,
  isAwaitingRetry,
  formatBasis,
  formatTime,
  hasBasisChanged,
  listFreeSpace,
  parseBasis,
  type FailedAttempt,
  type PlanBasis,
  type RetryDecision,
} from './retries.ts';
export type { SnapshotTemplate } from './snapshot.ts';
export { recordFreeSpaceAfterRollbacks } from './steps.ts';
export { canReplaceReplica, countNeededReplicas, listSurplusReplicas } from './surplus.ts';
export { channelName, type DisputedChannel } from './unconfirmed.ts';
