import type { ReplicationStep } from '../../prisma/generated/sqlite/client.ts';
import type { RunTrigger, StepPhase } from '../../prisma/generated/sqlite/enums.ts';

/** The SQLite client's generated types are used for both database providers. */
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
