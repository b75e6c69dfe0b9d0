/**
 * A later run takes over a failed step with its row, because the step's token and ID prove which guest is its own. The
 * earlier run keeps a record of how the step ended there. Only people read that record, and no rule does.
 */
import { z } from 'zod';
import type { Database } from '../store/database.ts';
import type { StepChange } from './journal.ts';
import type { RunRow, StepRow } from './rows.ts';

/** The columns that another attempt can change, and that the API shows. */
const movedStepSchema = z.object({
  id: z.int(),
  phase: z.enum(['FAILED', 'CANCELLED']),
  vmid: z.int().nullable(),
  cloneSourceVmid: z.int().nullable(),
  cloneSourceNode: z.string().nullable(),
  upid: z.string().nullable(),
  attempts: z.int(),
  bytesTotal: z.coerce.bigint(),
  bytesDone: z.coerce.bigint(),
  errorCode: z.string().nullable(),
  errorMessage: z.string().nullable(),
  errorDetail: z.string().nullable(),
  notBefore: z.coerce.date().nullable(),
  startedAt: z.coerce.date().nullable(),
  finishedAt: z.coerce.date().nullable(),
});

export function readMovedSteps({
  movedSteps,
}: Pick<RunRow, 'movedSteps'>): z.output<typeof movedStepSchema>[] {
  return z.array(movedStepSchema).parse(JSON.parse(movedSteps ?? '[]'));
}

/** Changes failed or cancelled steps. Those that get another run are recorded in the run that they leave. */
export async function reopenSteps(
  database: Database,
  changes: readonly { readonly step: StepRow; readonly change: StepChange }[],
): Promise<void> {
  const leaving = changes.flatMap(({ step, change }) =>
    (change.runId ?? step.runId) === step.runId ? [] : step,
  );
  for (const [id, steps] of Map.groupBy(leaving, ({ runId }) => runId)) {
    const run = await database.replicationRun.findUniqueOrThrow({ where: { id } });
    const moved = [...readMovedSteps(run), ...steps.map((step) => movedStepSchema.parse(step))];
    const movedSteps = JSON.stringify(moved, (_key, value: unknown) =>
      typeof value === 'bigint' ? String(value) : value,
    );
    await database.replicationRun.update({ where: { id }, data: { movedSteps } });
  }
  for (const { step, change } of changes)
    await database.replicationStep.update({ where: { id: step.id }, data: change });
}
