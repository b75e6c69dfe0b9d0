import {
  cloneStepPhases,
  cloneStepTraits,
  convertPhase,
  createRegisterPhase,
  startPhase,
  withSourceFailover,
} from '../../../guests/index.ts';
import type { StepHandler } from '../../../jobs/index.ts';
import {
  withCaptureCheck,
  withRetriedReads,
  withTeacherRestored,
  withTeacherShutdown,
} from './capture-phases.ts';
import { recordClassBase } from './guest-records.ts';
import {
  allocateStudentPhase,
  canStartStudent,
  configureStudentPhase,
  registerStudentPhase,
} from './student-phases.ts';

/** Handles CLASS_BASE steps, which create the template that student guests are cloned from. */
export const classBaseStepHandler: StepHandler = {
  ...cloneStepTraits,
  phases: {
    ...cloneStepPhases,
    CLONING: withRetriedReads(withTeacherShutdown(cloneStepPhases.CLONING)),
    PREPARING: withRetriedReads(withCaptureCheck(cloneStepPhases.PREPARING)),
    ROLLING_BACK: withRetriedReads(withTeacherRestored(cloneStepPhases.ROLLING_BACK)),
    CONVERTING: convertPhase,
    REGISTERING: createRegisterPhase(recordClassBase),
  },
};

/**
 * Handles CLASS_TEACHER and CLASS_STUDENT steps, which create a guest, optionally snapshot and start it, and
 * grant access.
 */
export const classMachineStepHandler: StepHandler = {
  ...cloneStepTraits,
  canStart: canStartStudent,
  phases: {
    ...cloneStepPhases,
    PLANNED: allocateStudentPhase,
    PREPARING: withSourceFailover(configureStudentPhase),
    STARTING: startPhase,
    REGISTERING: registerStudentPhase,
  },
};
