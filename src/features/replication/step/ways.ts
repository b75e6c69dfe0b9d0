import type { StepKind, StepPhase, StepRow } from '../rows.ts';
import type { StepContext } from './context.ts';

/** The work of one phase: brings a step on from whatever is there; returns its row as it is then. */
export type PhaseWork = (context: StepContext, step: StepRow) => Promise<StepRow>;

/** Kinds of steps that do some phases in a way of their own. */
export type StepWays = ReadonlyMap<StepKind, Readonly<Partial<Record<StepPhase, PhaseWork>>>>;
