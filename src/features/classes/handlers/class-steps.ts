import {
  allocatePhase,
  clonePhase,
  cloneStepTraits,
  configurePhase,
  convertPhase,
  createRegisterPhase,
  migratePhase,
  rollbackPhase,
  withSourceFailover,
  startPhase,
} from '../../../guests/index.ts';
import type { StepHandler } from '../../../jobs/index.ts';
import { recordClassBase, recordClassMachine } from './guest-records.ts';

/** Handles CLASS_BASE steps, which create the template that student guests are cloned from. */
export const classBaseStepHandler: StepHandler = {
  ...cloneStepTraits,
  phases: {
    PLANNED: allocatePhase,
    CLONING: withSourceFailover(clonePhase),
    PREPARING: withSourceFailover(configurePhase),
    MIGRATING: withSourceFailover(migratePhase),
    CONVERTING: convertPhase,
    REGISTERING: createRegisterPhase(recordClassBase),
    ROLLING_BACK: rollbackPhase,
  },
};

/**
 * Handles CLASS_TEACHER and CLASS_STUDENT steps, which create a guest and optionally snapshot and start it.
 */
export const classMachineStepHandler: StepHandler = {
  ...cloneStepTraits,
  phases: {
    PLANNED: allocatePhase,
    CLONING: withSourceFailover(clonePhase),
    PREPARING: withSourceFailover(configurePhase),
    MIGRATING: withSourceFailover(migratePhase),
    STARTING: startPhase,
    REGISTERING: createRegisterPhase(recordClassMachine),
    ROLLING_BACK: rollbackPhase,
  },
};
