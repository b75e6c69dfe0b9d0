/**
 * Lists everything that keeps the clusters from their desired state. The CLI, API, dashboard, doctor and metrics all
 * use this summary. It is derived from the database, so it reflects the last scan and run and never calls Proxmox.
 */

export { createProblemService, requireProblem, type ProblemService } from './acknowledgements.ts';
export { isBuildFailing, readSourceHealth, type SourceHealth } from './builds.ts';
export { readClassFailures, type ClassFailure } from './class-failures.ts';
export { readRetryCaution } from './failed-removals.ts';
export { computeHeadline, type Headline } from './headline.ts';
export { readHubProblems, readOverdueScans } from './hub.ts';
export { listProblems, readStatus, type Status } from './summary.ts';
export { recordStageFailure, recordStageSuccess, type Stage, type StageScope } from './stages.ts';
export { createProblemTracker } from './tracker.ts';
export {
  readStorageUsage,
  readTemplateSizes,
  sumTemplateBytes,
  type StorageUsage,
  type TemplateSizes,
} from './usage.ts';
