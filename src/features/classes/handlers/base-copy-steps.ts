/** What a class adds to the REPLICA steps that copy its registered bases. */
import { createRegisterPhase } from '../../../guests/index.ts';
import {
  finalPhases,
  StepFailure,
  type PhaseHandler,
  type StepHandler,
  type StepRow,
} from '../../../jobs/index.ts';
import type { Database } from '../../../store/database.ts';
import { readDeployableBases } from '../bases.ts';
import { recordClassBase } from './guest-records.ts';

type ReplicaHandler = StepHandler & { phases: Record<'PLANNED' | 'REGISTERING', PhaseHandler> };

const registerCopy = createRegisterPhase(recordClassBase);

/** Extends the handler of REPLICA steps. It stays the same for the steps without a class. */
export function withBaseCopies({ phases, ...traits }: ReplicaHandler): StepHandler {
  return {
    ...traits,
    phases: {
      ...phases,
      PLANNED: async (context, step) => {
        await assertStillNeeded(context.store.prisma, step);
        return phases.PLANNED(context, step);
      },
      REGISTERING: (context, step) =>
        step.classId === null ? phases.REGISTERING(context, step) : registerCopy(context, step),
    },
  };
}

/**
 * A registration, its retry and an automatic run can each have a step for the same copy. The first to start makes it.
 *
 * @throws {StepFailure} `CANCELLED`
 */
async function assertStillNeeded(database: Database, step: StepRow): Promise<void> {
  const { clusterId, classId, kind, sourceVmid, sourceGeneration, targetNode, replacesVmid } = step;
  if (classId === null) return;
  const sameCopy = { clusterId, classId, kind, sourceVmid, sourceGeneration, targetNode };
  const started = await database.replicationStep.count({
    where: { ...sameCopy, phase: { notIn: [...finalPhases, 'PLANNED', 'ROLLING_BACK'] } },
  });
  const hasCopy = (await readDeployableBases(database, { id: classId, clusterId }))
    .filter(({ isBaseCopy, vmid }) => isBaseCopy && vmid !== replacesVmid)
    .some((copy) => copy.sourceVmid === sourceVmid && copy.node === targetNode);
  if (started === 0 && !hasCopy) return;
  const message = `Node ${targetNode} gets its copy of template ${sourceVmid} from another run.`;
  throw new StepFailure('replan', { code: 'CANCELLED', message });
}
