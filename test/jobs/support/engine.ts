import type { Engine, StepHandler } from '../../../src/jobs/handlers.ts';
import { createJobRuntime } from '../../../src/jobs/runtime.ts';
import type { Random } from '../../../src/lib/clock.ts';
import { silentLogger, type TestServer } from '../../support/environment/environment.ts';

/** Creates an engine without features, in which `step` handles every kind of step. */
export function createEngine(
  { store, clients, clock }: TestServer,
  random: Random,
  step: StepHandler,
): Engine {
  const run = {};
  return {
    ...createJobRuntime({ store, clients, clock, random, logger: silentLogger }),
    handlers: {
      steps: {
        REPLICA: step,
        RECOVER: step,
        TRANSFER: step,
        UPDATE: step,
        CLASS_BASE: step,
        CLASS_TEACHER: step,
        CLASS_STUDENT: step,
        REMOVE: step,
        BUILD: step,
      },
      runs: {
        REPLICATION: run,
        REMOVAL: run,
        RECOVERY: run,
        CLASS_DEPLOY: run,
        CLASS_STUDENTS: run,
        CLASS_PUBLISH: run,
        CLASS_RESET: run,
        CLASS_DELETE: run,
        CLASS_REPLICATE: run,
        BUILD: run,
      },
    },
    scheduler: {
      onStart: async () => undefined,
      watch: async () => undefined,
      isPaused: async () => false,
      readPausePolicies: async () => new Map(),
      readLimits: async () => ({ perCluster: 1, perSource: 1, perTarget: 1, perStorage: 1 }),
      readReservePercent: async () => 0,
      runTimers: async () => Infinity,
      onPolicyChanged: async () => undefined,
    },
  };
}
