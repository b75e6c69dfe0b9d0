import type { StepFailure, StepHandler, StepPhase, StepRow } from '../jobs/index.ts';
import { fullCloneGroup, linkedCloneGroup } from './concurrency.ts';
import { readCloneState, formatCloneState } from './step-state.ts';
import { addAdvice } from './volumes.ts';

/** The handler properties shared by all steps that create a guest by cloning. Each kind adds its own phases. */
export const cloneStepTraits: Omit<StepHandler, 'phases'> = {
  uninterruptible: ['REGISTERING'],
  createsGuest: true,
  concurrencyGroup: (step) => (readCloneState(step).recipe.full ? fullCloneGroup : linkedCloneGroup),
  restart: (step, failure) => {
    const { rounds, change } = nextRound(step);
    return { rounds, change: { ...(failure.action === 'new-vmid' && avoidId(step, failure)), ...change } };
  },
};

/** Another id is to be taken; what is in the way under this one is told once the step is done. */
function avoidId(step: StepRow, { code, message }: StepFailure): { vmid: null; parameters: string } {
  const state = readCloneState(step);
  const avoid = step.vmid === null ? state.avoid : [...state.avoid, step.vmid];
  const advice = code === 'VOLUME_EXISTS' ? addAdvice(state.advice, message) : state.advice;
  return { vmid: null, parameters: formatCloneState({ ...state, avoid, advice }) };
}

/** Phases in which a whole copy was there: whoever begins again from here copies everything once more. */
const copied: readonly StepPhase[] = ['PREPARING', 'MIGRATING', 'CONVERTING', 'STARTING'];

/** How often a whole copy was lost, this time included, and the state that remembers it. */
function nextRound(step: StepRow): { rounds: number; change: { parameters?: string } } {
  if (!copied.includes(step.phase)) return { rounds: 0, change: {} };
  const state = readCloneState(step);
  const rounds = state.rounds + 1;
  return {
    rounds,
    change: { parameters: formatCloneState({ ...state, rounds, made: undefined, prepared: false }) },
  };
}
