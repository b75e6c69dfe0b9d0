import type { ReplicationStep } from '../../prisma/generated/sqlite/client.ts';
import type { RunTrigger, StepPhase } from '../../prisma/generated/sqlite/enums.ts';

/** The stored rows replication works on; the SQLite client's types stand for both providers. */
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

/** Who asked for a run, where somebody did: a client of the API, or a command of this process. */
export type ManualTrigger = Extract<RunTrigger, 'MUTATION' | 'COMMAND'>;

/** Phases in which nothing more is done. */
export const finalPhases: readonly StepPhase[] = ['DONE', 'FAILED', 'CANCELLED'];

export function isFinal({ phase }: Pick<ReplicationStep, 'phase'>): boolean {
  return finalPhases.includes(phase);
}
