import type { ProblemCode } from '../domain/problem-codes.ts';
import {
  isLastAttempt,
  StepFailure,
  toFailure,
  type PhaseHandler,
  type StepContext,
  type StepRow,
} from '../jobs/index.ts';
import { ProxmoxError } from '../proxmox/errors.ts';
import { clonesCopy } from './clone-source.ts';
import { canReplaceSource } from './source-selection.ts';
import { usesLinkedClone, formatCloneState, linkedCopy, readCloneState } from './step-state.ts';

/**
 * Wraps a phase that depends on the source or its node, so that a step can switch to another source after a failure.
 *
 * - If Proxmox refuses a linked clone or its migration, the step starts again with a full clone.
 * - If the copy must start again, the source is recorded as failed, so that the next attempt uses another one.
 * - After a permanent failure, the step is rolled back and tries another source. It fails only if it has cloned the
 *   original or has no other source.
 */
export function withSourceFailover(phase: PhaseHandler): PhaseHandler {
  return async (context, step) => {
    try {
      return await phase(context, step);
    } catch (failure) {
      const refusal = usesLinkedClone(step) && findRefusal(context, step, failure);
      if (refusal) return fallBackToFullClone(context, step, refusal);
      if (!(failure instanceof StepFailure) || !canReplaceSource(step)) throw failure;
      const { action } = failure;
      if (action === 'leave' || action === 'new-vmid') throw failure;
      // Another source would fill the target's storage again.
      if (failure.code === 'STORAGE_FULL' && step.phase === 'MIGRATING') throw failure;
      const isFinal = isFinalFailure(context, step, failure);
      if (isFinal ? !clonesCopy(step) : action === 'retry') throw failure;
      const latest = await context.store.prisma.replicationStep.findUniqueOrThrow({ where: { id: step.id } });
      const state = readCloneState(latest);
      const failedSources = [...(state.failedSources ?? []), step.cloneSourceVmid ?? step.sourceVmid];
      await context.journal.writeStep(step, { parameters: formatCloneState({ ...state, failedSources }) });
      throw isFinal ? new StepFailure('roll-back', failure.reason, failure.cause) : failure;
    }
  };
}

const refusalCodes: ReadonlySet<ProblemCode> = new Set(['LINKED_CLONE_UNSUPPORTED', 'TRANSFER_UNSUPPORTED']);
/**
 * Generic error codes. Proxmox may refuse a linked clone with a message that Template Hub does not recognize, so these
 * errors also count as a refusal once they will no longer be retried.
 */
const unclassifiedCodes: ReadonlySet<ProblemCode> = new Set([
  'TASK_FAILED',
  'MIGRATION_ABORTED',
  'REQUEST_REFUSED',
]);

/** Returns the failure if it means that Proxmox refuses a linked clone or its migration. */
function findRefusal(context: StepContext, step: StepRow, error: unknown): StepFailure | undefined {
  const failure = error instanceof ProxmoxError ? toFailure(error) : error;
  if (!(failure instanceof StepFailure)) return undefined;
  const isUnexplained = unclassifiedCodes.has(failure.code) && isFinalFailure(context, step, failure);
  return isUnexplained || refusalCodes.has(failure.code) ? failure : undefined;
}

/**
 * Switches the step and its sources to full clones and starts the rollback. Both changes are saved in one write, so
 * that a crash cannot leave one without the other.
 */
async function fallBackToFullClone(
  context: StepContext,
  step: StepRow,
  { message }: StepFailure,
): Promise<StepRow> {
  context.logger.warn(
    { stepId: step.id },
    `Cannot copy through a linked clone, so a full clone is made: ${message}`,
  );
  const state = readCloneState(
    await context.store.prisma.replicationStep.findUniqueOrThrow({ where: { id: step.id } }),
  );
  const sources = state.recipe.sources?.map((route) =>
    usesLinkedClone(route) ? { ...route, method: nameFullMethod(route.method, route) } : route,
  );
  const recipe = { ...state.recipe, sources };
  // Earlier restarts must not use up the full clone's rounds. A step falls back only once.
  const parameters = formatCloneState({ ...state, recipe, verdict: 'RETRY', rounds: 0 });
  const method = nameFullMethod(step.method, state.recipe);
  return context.journal.writeStep(step, { phase: 'ROLLING_BACK', attempts: 0, method, parameters });
}

function nameFullMethod(method: string | null, { migrateStorage }: { migrateStorage?: string }): string {
  if (method === linkedCopy) return 'FULL_CLONE';
  return migrateStorage === undefined ? 'LOCAL_MIGRATE' : 'LOCAL_MIGRATE_STORAGE';
}

function isFinalFailure(context: StepContext, step: StepRow, failure: StepFailure): boolean {
  return (
    failure.action === 'give-up' ||
    failure.action === 'replan' ||
    isLastAttempt(context, step, { failure, attempts: step.attempts + 1 })
  );
}
