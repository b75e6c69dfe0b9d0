import {
  allocatePhase,
  clonePhase,
  cloneStepTraits,
  configurePhase,
  convertPhase,
  createRegisterPhase,
  migratePhase,
  rollbackPhase,
  startPhase,
} from '../../../guests/index.ts';
import type { StepHandler } from '../../../jobs/index.ts';
import { recordClassBase, recordClassMachine } from './guest-records.ts';

/** CLASS_BASE: creates the template that a class's student guests are cloned from. */
export const classBaseStepHandler: StepHandler = {
  ...cloneStepTraits,
  phases: {
    PLANNED: allocatePhase,
    CLONING: clonePhase,
    PREPARING: configurePhase,
    MIGRATING: migratePhase,
    CONVERTING: convertPhase,
    REGISTERING: createRegisterPhase(recordClassBase),
    ROLLING_BACK: rollbackPhase,
  },
};

/** CLASS_TEACHER and CLASS_STUDENT: creates a guest, and optionally snapshots and starts it. */
export const classMachineStepHandler: StepHandler = {
  ...cloneStepTraits,
  phases: {
    PLANNED: allocatePhase,
    CLONING: clonePhase,
    PREPARING: configurePhase,
    MIGRATING: migratePhase,
    STARTING: startPhase,
    REGISTERING: createRegisterPhase(recordClassMachine),
    ROLLING_BACK: rollbackPhase,
  },
};
