import {
  cloneStepPhases,
  cloneStepTraits,
  convertPhase,
  createRegisterPhase,
  recordCreatedTemplate,
  type CloneStepSpec,
} from '../../../guests/index.ts';
import { formatBaseCopyToken } from '../../../inventory/lineage/base-copies.ts';
import { toRowKind } from '../../../inventory/template-rows.ts';
import type { StepHandler } from '../../../jobs/index.ts';
import type { Random } from '../../../lib/clock.ts';
import { createToken } from '../../../lib/token.ts';
import { formatAttemptInputs } from '../../placements/index.ts';
import type { PlannedStep } from '../plan/types.ts';

/** Handles REPLICA steps, which copy a template to another node of the same cluster. */
export const replicaStepHandler = {
  ...cloneStepTraits,
  phases: {
    ...cloneStepPhases,
    CONVERTING: convertPhase,
    REGISTERING: createRegisterPhase((database, step, current) =>
      recordCreatedTemplate(database, step, { now: current }),
    ),
  },
} satisfies StepHandler;

/** Creates the token of a planned step. It distinguishes the copy of a class base from a replica. */
export function createStepToken({ classId }: PlannedStep, random: Random): string {
  const token = createToken(random);
  return classId === undefined ? token : formatBaseCopyToken(token);
}

/** Converts a planned replica to a step spec for the job engine. */
export function toReplicaStepSpec(step: PlannedStep, token: string): CloneStepSpec {
  const { clone, migrate, prepare, bandwidthLimit, storages } = step;
  return {
    kind: 'REPLICA',
    token,
    guestKind: toRowKind(step.guestKind),
    sourceVmid: step.sourceVmid,
    sourceNode: step.sourceNode,
    sourceGeneration: step.sourceGeneration,
    cloneSourceVmid: step.cloneSourceVmid,
    cloneSourceNode: step.cloneSourceNode,
    targetNode: step.targetNode,
    targetStorage: step.targetStorage,
    method: step.method,
    name: step.name,
    classId: step.classId,
    replacesVmid: step.replacesVmid,
    bytes: BigInt(step.bytes),
    basis: formatAttemptInputs(step.inputs),
    recipe: {
      full: true,
      cloneTarget: clone.target !== undefined,
      cloneStorage: clone.storage,
      cloneFormat: clone.format,
      pool: step.pool,
      migrateStorage: migrate?.targetStorage,
      bandwidthLimit,
      detach: prepare.detach,
      insert: prepare.insert,
      remove: prepare.remove,
      set: step.tags && { tags: step.tags.join(';') },
      vmids: step.vmidRange,
      storages,
      content: step.content,
      sources: step.sources,
    },
  };
}
