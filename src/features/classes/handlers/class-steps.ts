import type { StepHandler } from '../../../jobs/handlers.ts';
import { cloneStepTraits } from '../../../guests/clone-step.ts';
import { allocatePhase } from '../../../guests/phases/allocate.ts';
import { clonePhase } from '../../../guests/phases/clone.ts';
import { configurePhase } from '../../../guests/phases/configure.ts';
import { migratePhase } from '../../../guests/phases/migrate.ts';
import { convertPhase } from '../../../guests/phases/convert.ts';
import { createRegisterPhase } from '../../../guests/phases/register.ts';
import { recordClassBase, recordClassMachine } from './guest-records.ts';
import { rollbackPhase } from '../../../guests/phases/rollback.ts';
import { startPhase } from '../../../guests/phases/start.ts';

/** CLASS_BASE: creates the template that a class's student machines are cloned from. */
export const classBaseStepHandler: StepHandler = {
  ...cloneStepTraits,
  phases: {
    PLANNED: allocatePhase,
    CLONING: clonePhase,
    PREPARING: configurePhase,
    MIGRATING: migratePhase,
    CONVERTING: convertPhase,
    REGISTERING: createRegisterPhase(recordClassBase),
    TAKING_BACK: rollbackPhase,
  },
};

/** CLASS_TEACHER and CLASS_STUDENT: creates a machine, and optionally snapshots and starts it. */
export const classMachineStepHandler: StepHandler = {
  ...cloneStepTraits,
  phases: {
    PLANNED: allocatePhase,
    CLONING: clonePhase,
    PREPARING: configurePhase,
    MIGRATING: migratePhase,
    STARTING: startPhase,
    REGISTERING: createRegisterPhase(recordClassMachine),
    TAKING_BACK: rollbackPhase,
  },
};
