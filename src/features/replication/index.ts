/**
 * Keeps a replica of each template on the nodes that the cluster's policy selects. A replication run scans the
 * cluster, computes a plan with the pure rules in `plan/`, and queues steps for the job engine (`handlers/`).
 * `service.ts` creates the Replicator, through which the API and other features request scans, plans and runs.
 */

export { digestTemplateState } from './adoption.ts';
export { clearAbandonedWork } from './automatic-runs.ts';
export { digestPolicy, listOverrideWarnings, readPolicy } from './effective-policy.ts';
export { listWarningsToStore } from './findings.ts';
export { recoverStepHandler } from './handlers/recover-step.ts';
export { replicaStepHandler } from './handlers/replica-step.ts';
export { createReplicationRunHandler, findCancelledCopyError } from './handlers/replication-run.ts';
export { digestPrivileges, digestTemplate } from './plan/attempt-inputs.ts';
export {
  buildClusterModel,
  isObserved,
  type ClusterModel,
  type ObservedPlanTemplate,
  type PlanTemplate,
} from './plan/cluster-model.ts';
export { adviseOnOfflineOriginal, lostNodeCondition } from './plan/offline-originals.ts';
export { findSourceBlocker, isRequested, postponedReason } from './plan/placement-rules.ts';
export { explainRecoveryBlocker, findRecoveryBlocker } from './plan/recoverable.ts';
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
  type ClusterPlan,
  type GateDecision,
  type PlannedStepSpec,
  type PlannerContext,
  type PlannerResult,
  type PlanningInputs,
  type PreviousImageInput,
  type RecordedScan,
  type ReplicationRuntime,
  type ReplicatorOptions,
  type ScanOptions,
  type ScanStages,
} from './runtime.ts';
export { followOwnDelivery } from './deliveries.ts';
export { withoutFamilies } from './plan/types.ts';
export { readClusterKey, readFailures, readVersionFacts } from './plan-input.ts';
export {
  emitScanEvents,
  getGuardedStore,
  isReached,
  readObservation,
  observeAndProve,
  toProofContext,
  verifyLineage,
  recordScan,
} from './scan.ts';
export {
  addCopyFacts,
  computeDraft,
  computeFinalPlan,
  confirmWithNodes,
  hasExecutableWork,
  hasWork,
  listSourceClusters,
  needsConfirmation,
  needsRefresh,
  storeBlockers,
} from './scan-plans.ts';
export { createScheduler } from './scheduler.ts';
export { createReplicator } from './service.ts';
export type {
  BasePlan,
  ApprovalRequest,
  DeferredRemoval,
  PlanLine,
  PlanPreview,
  PolicyChangeResult,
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
