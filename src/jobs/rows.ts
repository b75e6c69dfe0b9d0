import type { ReplicationStep, RunTrigger, StepPhase } from '../../prisma/types.ts';

/** The row types of runs and steps. They are generated for SQLite but also apply to PostgreSQL. */
export type { ReplicationRun as RunRow, ReplicationStep as StepRow } from '../../prisma/types.ts';
export type { GuestKind, RunKind, RunOutcome, RunTrigger, StepKind, StepPhase } from '../../prisma/types.ts';

/** The triggers of runs that a user requested through the API or the CLI. */
export type ManualTrigger = Extract<RunTrigger, 'MUTATION' | 'COMMAND'>;

export const finalPhases: readonly StepPhase[] = ['DONE', 'FAILED', 'CANCELLED'];

export function isFinal({ phase }: Pick<ReplicationStep, 'phase'>): boolean {
  return finalPhases.includes(phase);
}
