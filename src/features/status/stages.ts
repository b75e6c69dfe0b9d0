/** Records the stages in `app/` that fail, and reports those that keep failing. */
import { createProblem } from '../../domain/problem.ts';
import type { Store } from '../../store/store.ts';
import { advise, type ProblemSource } from './problem.ts';

const consequences = {
  records: 'Scans are only partly recorded and replication cannot be planned',
  blockers: 'The reasons why copies wait are not being updated',
  builds: 'Image checks and other runs are not being started',
  families: 'Versions and channels are not being updated',
  names: 'Aliases and tags are not being updated in Proxmox',
  runs: 'Copies that could start now wait for the next scheduled run',
  problems: 'Problems are not being announced',
};

export type Stage = keyof typeof consequences;

export interface StageScope {
  readonly stage: Stage;
  /** Set if the stage runs for each cluster, so that a success in one does not hide the failures in another. */
  readonly clusterId?: string;
}

const formatKey = (stage: string, clusterId?: string) => (clusterId ? `${stage}/${clusterId}` : stage);

/** Fewer failures in a row may have a temporary cause, such as a busy database. */
const minFailures = 3;

export async function recordStageFailure({ prisma }: Store, scope: StageScope): Promise<void> {
  const stage = formatKey(scope.stage, scope.clusterId);
  await prisma.stageFailure.upsert({
    where: { stage },
    create: { stage, failures: 1 },
    update: { failures: { increment: 1 } },
  });
}

/** Forgets the failures of a stage. Writes nothing if it has none. */
export async function recordStageSuccess({ prisma }: Store, scope: StageScope): Promise<void> {
  const where = { stage: formatKey(scope.stage, scope.clusterId) };
  if (await prisma.stageFailure.findUnique({ where })) await prisma.stageFailure.deleteMany({ where });
}

/** A stage serves all clusters, so every caller sees its problem. The error may name any of them, and is only logged. */
export const readFailingStages: ProblemSource = async (store) => {
  const { prisma } = store.unscoped ?? store;
  const failing = await prisma.stageFailure.findMany({ where: { failures: { gte: minFailures } } });
  if (failing.length === 0) return [];
  const clusters = await prisma.cluster.findMany({ where: { configured: true }, select: { id: true } });
  const keys = new Set(failing.map(({ stage }) => stage));
  return Object.entries(consequences)
    .filter(([stage]) => keys.has(stage) || clusters.some(({ id }) => keys.has(formatKey(stage, id))))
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
          ...advise(
            `${consequence}, because the stage "${stage}" keeps failing`,
            `Search Template Hub's log for "A stage failed", and fix or report that error`,
          ),
        },
      ),
    );
};
