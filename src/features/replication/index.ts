/**
 * Keeps a replica of each template on the nodes that the cluster's policy selects. A replication run (`run.ts`) scans
 * the cluster, computes a plan with the pure rules in `plan/`, and queues steps for the job engine (`handlers/`).
 * `service.ts` creates the Replicator, through which the API and other features request scans, plans and runs.
 */

export { digestTemplateState } from './adoption.ts';
export { clearAbandonedWork } from './automatic-runs.ts';
export { digestPolicy, listOverrideWarnings, readPolicy } from './effective-policy.ts';
export { listWarningsToStore } from './plan/findings.ts';
export { recoverStepHandler } from './handlers/recover-step.ts';
export { replicaStepHandler } from './handlers/replica-step.ts';
export { findCancelledCopyError } from './handlers/run-outcome.ts';
export { digestPrivileges, digestTemplate } from './plan/attempt-inputs.ts';
export { describeHosts, type ClusterHosts } from './plan/context.ts';
export {
  evaluateFirstScan,
  evaluateScan,
  isObserved,
  isTransferred,
  listFailures,
  type EvaluatedScan,
  type ObservedPlanTemplate,
  type PlanOriginal,
  type PlanTemplate,
  type StoredCluster,
} from './plan/evaluated-scan.ts';
export { listSameNames } from './plan/same-names.ts';
export { adviseOnOfflineOriginal, lostNodeCondition } from './plan/offline-originals.ts';
export { findSourceBlocker, postponedReason } from './plan/work.ts';
export { explainRecoveryBlocker, findRecoveryBlocker } from './plan/recoverable.ts';
export { createCauseFinder } from './plan/unwanted.ts';
export { findRoute } from './plan/routes.ts';
export { planReplication } from './plan/planner.ts';
export type {
  GateBlockerCode,
  PendingOriginalRemoval,
  Plan,
  PlanInput,
  PlannedPlacement,
  PlanRequest,
  PlannedRemoval,
  SelectedRemoval,
} from './plan/types.ts';
export {
  createReplicationRuntime,
  type GateDecision,
  type PlannedStepSpec,
  type PlannerContext,
  type PlannerResult,
  type PlanningInputs,
  type PreviousImageInput,
  type RecordedScan,
  type ReplicationRuntime,
  type ReplicatorOptions,
  type ScanFeatures,
  type ScanListener,
} from './runtime.ts';
export { digestPlan } from './confirmed-requests.ts';
export { followOwnDelivery } from './deliveries.ts';
export { readStoredCluster } from './plan-input.ts';
export { createReplicationRunHandler } from './run.ts';
export { observeAndProve, scanOnce } from './scan.ts';
export { createScheduler } from './scheduler.ts';
export { createReplicator } from './service.ts';
export type {
  AdoptionResult,
  BasePlan,
  ApprovalRequest,
  DeferredRemoval,
  PlanLine,
  PlanPreview,
  PolicyChangeResult,
  PolicyTrial,
  RecoveryPlan,
  RecoveryResult,
  RemainingGroup,
  RemovalResult,
  ReplicaRemoval,
  Replicator,
  Schedule,
} from './types.ts';
export { draftUpdate, findRepairExclusion, listRepairWarnings, type UpdateDraft } from './plan/drift.ts';
export { createRecoveryRunHandler } from './recover.ts';
export { removalRunHandler } from './removal-requests.ts';
export { readRunTitles } from './run-titles.ts';
export { partitionPlannedRemovals } from './removals.ts';
export { createTrustSources } from './trust-sources.ts';
