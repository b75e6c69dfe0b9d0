/**
 * Durable operations on a Proxmox guest, shared by all features. `phases/` holds the building blocks of step handlers
 * (clone, configure, migrate, convert, start, register, roll back); each inspects the guest before it acts, so it is
 * safe to repeat after a crash. `preconditions/` holds the rules that planners check first. Every deletion goes through
 * `beginDeletion` in `removal/deletion.ts`. `leftovers/` finds, records and removes the guests that should no longer
 * exist; the feature modules decide only whether they can resume work on such a guest instead of removing it.
 */

export { describeLineage, hasForeignTask, readCopyHistory } from './clone-source.ts';
export { cloneStepPhases, cloneStepTraits } from './clone-step.ts';
export { fullCloneGroup } from './concurrency.ts';
export { computeBytesAfterClone } from './copy-progress.ts';
export { getOwnGuestLookup, getSourceLookup } from './expected-address.ts';
export {
  describeHidden,
  inspectProvenVmid,
  inspectVmid,
  findGuestConfig,
  type GuestInspection,
  type PresentGuest,
} from './inspection.ts';
export {
  findLeftoverReplicas,
  findLeftoverTransfers,
  renameFinishedCopy,
  renameFinishedCopies,
  toCloneRemoval,
  type LeftoverTransfer,
  type MarkedClone,
} from './leftovers/clones.ts';
export {
  deleteLeftoverRecord,
  markForRemoval,
  readPendingRemovals,
  recordDiscovery,
  recordRemovalBlocker,
  recordRemovalBlockers,
  reportLeftover,
  type GuestKey,
  type LeftoverGuestRow,
  type LeftoverIdentity,
  type PendingGuestRemoval,
} from './leftovers/records.ts';
export { createLockRemedy, tunnelTaskTypes, updateLeftoverReports } from './leftovers/reports.ts';
export {
  awaitUnlock,
  checkRepurposed,
  classifyOwnership,
  findOwnGuest,
  fingerprintGuest,
  hasFingerprint,
  isClonePlaceholder,
  type Ownership,
} from './ownership.ts';
export { isPlannedGuest, isPlannedTemplate } from './planned-guest.ts';
export { inspectAfterBackup, describeBeingCloned, isBeingCloned } from './locks.ts';
export { readMarkedClass } from './marked-class.ts';
export {
  allocatePhase,
  assertPredecessorsDone,
  takeVmid,
  readClaimedVmids,
  readReservedVmids,
} from './phases/allocate.ts';
export { clonePhase } from './phases/clone.ts';
export { planBootIsos } from './boot-isos.ts';
export { configurePhase } from './phases/configure.ts';
export { convertPhase, requireConverted } from './phases/convert.ts';
export {
  completeStep,
  createRegisterPhase,
  recordCreatedOriginal,
  recordCreatedTemplate,
  recordTransferredTemplate,
} from './phases/register.ts';
export { finishRollback, rollbackPhase } from './phases/rollback.ts';
export { startPhase } from './phases/start.ts';
export {
  findPrivilegeBlocker,
  findVersionBlocker,
  getFileAvailability,
  lacksGuestPrivilege,
  type NodeRequest,
  type TargetCluster,
} from './preconditions/blockers.ts';
export { checkNode, findBlocker, type NodeCheck } from './preconditions/check.ts';
export { digestContent, selectSubstitutes, type InheritedContent } from './preconditions/content.ts';
export {
  describeDependentCopies,
  findDependentBlocker,
  type DependentCode,
} from './preconditions/dependents.ts';
export {
  choosePool,
  findExposureBlocker,
  listAccessWarnings,
  listPreviousImageWarnings,
  type PoolChoice,
} from './preconditions/exposure.ts';
export { planPreparation, type CopyPreparation } from './preconditions/preparation.ts';
export { blockedBy, isCpuProblem } from './preconditions/reasons.ts';
export {
  canCloneInPlace,
  isLinkedCloneIndependent,
  findConversion,
  listSpaceUses,
  resolveCopySource,
  type CopiedDisk,
  type CopySource,
  type DiskConversion,
} from './preconditions/source-disks.ts';
export {
  createSpaceLedger,
  formatBytes,
  getReserveBytes,
  type SpaceDemand,
  type SpaceLedger,
  type SpacePolicy,
} from './preconditions/space.ts';
export {
  canMigrateVolume,
  createStorageMap,
  findStorageBlockers,
  getStorageKey,
  isThinStorage,
  listDestinations,
  stagingContent,
  stagingStorage,
  supportsLinkedClones,
  type StorageMap,
} from './preconditions/storage.ts';
export { planUpdate, type PlannedUpdate } from './preconditions/updates.ts';
export {
  checkOriginalIdentity,
  checkOriginalRemoval,
  checkRemoval,
  type DeletionBlockerCode,
  type OriginalBlockerCode,
} from './removal/blockers.ts';
export { readRemoveOptions, removalCauseSchema, type RetiredOriginal } from './removal/remove-state.ts';
export { findConfirmationError, maxUnconfirmedRemovals } from './removal/confirmation.ts';
export { beginDeletion } from './removal/deletion.ts';
export {
  findBaseVmid,
  inheritsMarker,
  isBackedBy,
  matchClone,
  mayUseOldVolume,
  type CloneSource,
  type LinkedTemplate,
} from './clone-matcher.ts';
export { findLinkedClones } from './removal/linked-clones.ts';
export { createRemoveStepHandler, type RemovalHooks } from './removal/remove-step.ts';
export { shareReads, type SharedReads } from './removal/shared-reads.ts';
export { withSourceFailover } from './source-failover.ts';
export { groupSources, type PlannedSource } from './source-selection.ts';
export {
  toNewStep,
  toRemoveStepSpec,
  type CloneStepSpec,
  type RemovalTarget,
  type RemoveStepSpec,
  type StepSpec,
} from './step-spec.ts';
export {
  cloneOptionsSchema,
  formatCloneState,
  formatInitialState,
  hasPartialVolumes,
  linkedCopy,
  linkedMigration,
  readCloneState,
  readFailureCode,
  requireVmid,
  type BootIso,
  type CloneOptionsInput,
  type CloneState,
  type LeftoverVolume,
  type SourceRoute,
} from './step-state.ts';
export {
  abortTask,
  awaitTask,
  describeTaskFailure,
  getEarliestTaskTime,
  describeFailedRemoval,
  failWithoutEffect,
  findRunningTasks,
  hasCloneStarted,
  hasRunningTask,
  isRetryableTask,
  isSuccess,
  readTaskHistory,
} from './tasks.ts';
export { describePoolShortage, findPoolShortage, listTargetStorages, PoolWatch } from './thin-pools.ts';
export { createUpdateStepHandler, type RemoteCopyAccess } from './update-step.ts';
export {
  addLeftoverVolumes,
  findConflictingVolumes,
  findUnattachedVolumes,
  findUnreferencedVolumes,
  findPartialVolumes,
  markProven,
  toUnusedDisks,
} from './volumes.ts';
export { findUsableVmid } from './vmid-search.ts';
export { listVmidsAfter, readFormerVmids, readLastVmid, recordVmid } from './vmids.ts';
export { readLeftoverVolumes } from './leftovers/volumes.ts';
