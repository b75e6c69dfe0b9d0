import { isLastAttempt, StepFailure, type PhaseHandler } from '../jobs/index.ts';
import { clonesCopy } from './clone-source.ts';
import { canReplaceSource } from './source-selection.ts';
import { formatCloneState, readCloneState } from './step-state.ts';

/**
 * Wraps a phase that depends on the source or its node. If the copy must start again, the source is recorded as
 * failed so that the next attempt uses another. A permanent failure is final only if the step cloned the
 * original or has no other source.
 */
export function withSourceFailover(phase: PhaseHandler): PhaseHandler {
  return async (context, step) => {
    try {
      return await phase(context, step);
    } catch (failure) {
      if (!(failure instanceof StepFailure) || !canReplaceSource(step)) throw failure;
      const { action } = failure;
      if (action === 'leave' || action === 'new-vmid') throw failure;
      // Another source would fill the target's storage again.
      if (failure.code === 'STORAGE_FULL' && step.phase === 'MIGRATING') throw failure;
      const isFinal =
        action === 'give-up' || isLastAttempt(context, step, { failure, attempts: step.attempts + 1 });
      if (isFinal ? !clonesCopy(step) : action === 'retry') throw failure;
      const latest = await context.store.prisma.replicationStep.findUniqueOrThrow({ where: { id: step.id } });
      const state = readCloneState(latest);
      const failedSources = [...(state.failedSources ?? []), step.cloneSourceVmid ?? step.sourceVmid];
      await context.journal.writeStep(step, { parameters: formatCloneState({ ...state, failedSources }) });
      throw isFinal ? new StepFailure('roll-back', failure, failure.cause) : failure;
    }
  };
}
