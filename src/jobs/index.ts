/**
 * The durable job engine. A run is a queued unit of work on one cluster and consists of steps. A step advances through
 * phases that are stored in the database, so any server can resume it after a crash. This module owns leases,
 * scheduling, retries, cancellation and progress. It implements no step or run kinds: each kind implements an interface
 * from `handlers.ts` and is registered in `app/job-services.ts`. Callers control runs through `service.ts`.
 */

export { repeatedWriteCode } from './attempt.ts';
export { JobError } from './errors.ts';
export { JobEvents, type ClusterScanned } from './events.ts';
export { describeException, isInterruption } from './exceptions.ts';
export {
  type ClusterScheduler,
  type ConcurrencyGroup,
  type ConcurrencyLimits,
  type Engine,
  type JobHandlers,
  type PausePolicy,
  type PhaseHandler,
  type PlanFailure,
  type RunContext,
  type RunHandler,
  type StepContext,
  type StepHandler,
} from './handlers.ts';
export type { StepChange } from './journal.ts';
export { clusterLeaseName, guardClient, guardStore, Lease, LeaseLostError } from './lease.ts';
export {
  hasRejectedReload,
  readConfiguredNames,
  readExpectedServers,
  readServers,
  type ServerInstance,
} from './membership.ts';
export {
  estimateEnd,
  estimateRunEnd,
  measureRate,
  measureRun,
  measureStep,
  updateRunTotals,
} from './progress.ts';
export {
  finalPhases,
  type GuestKind,
  type RunKind,
  type RunRow,
  type RunTrigger,
  type StepKind,
  type StepPhase,
  type StepRow,
  type ManualTrigger,
} from './rows.ts';
export { readRunWaits, type RunWait } from './run-waits.ts';
export {
  announceRuns,
  createJobRuntime,
  getCluster,
  getRun,
  wakeWorker,
  type EngineCluster,
  type JobIntervals,
  type JobLogger,
  type JobRuntime,
  type JobRuntimeOptions,
} from './runtime.ts';
export { createJobService, type JobService } from './service.ts';
export {
  isTransient,
  StepFailure,
  toFailure,
  type FailureAction,
  type FailureReason,
} from './step-failure.ts';
export { isLastAttempt } from './step-executor.ts';
export {
  adviceSchema,
  findPredecessorError,
  formatAdvice,
  rollbackStateSchema,
  startedColumns,
  type Advice,
} from './step-state.ts';
export { runIdempotent, submitRun, type NewStep, type StepData } from './submission.ts';
export { readMovedSteps, reopenSteps } from './moved-steps.ts';
