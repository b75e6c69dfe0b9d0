/** Records the stages of `app/stages.ts` that fail, and reports those that keep failing. */
import { createProblem } from '../../lib/problem.ts';
import type { Store } from '../../store/store.ts';
import type { ProblemSource } from './problem.ts';

const consequences = {
  families: 'Versions and channels are not being updated',
  names: 'Aliases and tags are not being updated in Proxmox',
  runs: 'Copies that could start now wait for the next scheduled run',
  problems: 'Problems are not being announced',
};

export type Stage = keyof typeof consequences;

/** Fewer failures in a row may have a temporary cause, such as a busy database. */
const minFailures = 3;

export async function recordStageFailure({ prisma }: Store, stage: Stage): Promise<void> {
  await prisma.stageFailure.upsert({
    where: { stage },
    create: { stage, failures: 1 },
    update: { failures: { increment: 1 } },
  });
}

/** Forgets the failures of a stage. Writes nothing if it has none. */
export async function recordStageSuccess({ prisma }: Store, stage: Stage): Promise<void> {
  const where = { stage };
  if (await prisma.stageFailure.findUnique({ where })) await prisma.stageFailure.deleteMany({ where });
}

/** A stage serves all clusters, so every caller sees its problem. The error may name any of them, and is only logged. */
export const readFailingStages: ProblemSource = async (store) => {
  const { prisma } = store.unscoped ?? store;
  const failing = await prisma.stageFailure.findMany({ where: { failures: { gte: minFailures } } });
  return Object.entries(consequences)
    .filter(([stage]) => failing.some((row) => row.stage === stage))
    .map(([stage, consequence]) =>
      createProblem(
        {},
        {
          kind: 'DEGRADED',
          severity: 'ERROR',
          code: 'STAGE_FAILING',
          subject: 'stages',
          discriminator: stage,
          title: 'Background work failing',
          message: `${consequence}, because the stage "${stage}" keeps failing. Search Template Hub's log for "A stage failed", and fix or report that error`,
        },
      ),
    );
};
