/**
 * Classes deploy one original as a set of guests for a course: a base template on each node that needs one, a
 * teacher's machine, and one machine per student, normally a linked clone. `service.ts` is the entry point. An
 * operation in `operations/` loads the facts, computes a plan with the pure rules in `plan/`, and submits the
 * plan as a run. `handlers/` records the results of that run. Only guests that Template Hub created for the
 * class are removed; a guest whose removal is blocked is tracked in `guests/leftovers/` until it is gone.
 */

export { readRevisions } from './bases.ts';
export { findClass, type FamilyFacts } from './context.ts';
export { ClassError, RosterError } from './errors.ts';
export { withBaseCopies } from './handlers/base-copy-steps.ts';
export { finishClassRun, planPendingRemovals } from './handlers/class-run.ts';
export { classBaseStepHandler, classMachineStepHandler } from './handlers/class-steps.ts';
export { deleteGuestRecords, isAttached } from './handlers/guest-records.ts';
export { savePreservedSettings } from './handlers/student-phases.ts';
export { readImageSummaries } from './image-loader.ts';
export {
  createClassSchema,
  parseClassInput,
  registerClassTemplateSchema,
  type CreateClassInput,
} from './input.ts';
export type { ClassStatus } from './live-status.ts';
export { syncScannedMachines } from './machines.ts';
export { parseClassSettings } from './model.ts';
export type { BaseCopyResult } from './operations/base-copies.ts';
export type { PowerResult } from './operations/power.ts';
export type { ClassTemplateRegistration, RegistrationResult } from './operations/registration.ts';
export { checkClassRetry, type ClassResult } from './operations/submission.ts';
export { assertNotRestored } from './pending-removals.ts';
export type { ImageChoice, ImageSummary } from './plan/image-summary.ts';
export type {
  ClassPlan,
  IncompleteGuest,
  PlannedBase,
  PlannedGuest,
  PlannedGuestRemoval,
  RetainedGuest,
} from './plan/types.ts';
export { formatRoster, previewRoster, type Roster } from './roster.ts';
export { createClassService, type ClassService } from './service.ts';
export { findIncompleteGuests, readDeployedStates, type DeployedState } from './state.ts';
export { reconcileUntrackedGuests } from './untracked-guests.ts';
export { findOriginal } from './source.ts';
