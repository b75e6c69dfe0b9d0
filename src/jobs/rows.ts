import type { ReplicationStep } from '../../prisma/generated/sqlite/client.ts';
import type { RunTrigger, StepPhase } from '../../prisma/generated/sqlite/enums.ts';

/** The row types of runs and steps. They are generated for SQLite but also apply to PostgreSQL. */
export type {
  ReplicationRun as RunRow,
  ReplicationStep as StepRow,
} from '../../prisma/generated/sqlite/client.ts';
export type {
  GuestKind,
  RunKind,
  RunOutcome,
  RunTrigger,
  StepKind,
  StepPhase,
} from '../../prisma/generated/sqlite/enums.ts';

/** The triggers of runs that a user requested through the API or the CLI. */
export type ManualTrigger = Extract<RunTrigger, 'MUTATION' | 'COMMAND'>;

export const finalPhases: readonly StepPhase[] = ['DONE', 'FAILED', 'CANCELLED'];

export function isFinal({ phase }: Pick<ReplicationStep, 'phase'>): boolean {
  return finalPhases.includes(phase);
}
