import { z } from 'zod';
import type { StepContext } from './handlers.ts';
import type { StepRow } from './rows.ts';

/** Determines how a step continues after its rollback. */
const rollbackOutcomeSchema = z.enum(['RETRY', 'FAIL', 'CANCEL']);

export type RollbackOutcome = z.output<typeof rollbackOutcomeSchema>;

/**
 * Warnings to report when a step finishes, keyed by topic, so that a repeated phase replaces its earlier warning
 * instead of adding a second one.
 */
export const adviceSchema = z.record(z.string(), z.string());

export type Advice = z.output<typeof adviceSchema>;

/** Joins the warnings in the order in which their topics first arose. Returns undefined if there are none. */
export function formatAdvice(advice: Advice = {}): string | undefined {
  return Object.values(advice).join(' ') || undefined;
}

/**
 * The keys that the engine writes in a step's `parameters` JSON. All other keys belong to the step's handler
 * and are preserved.
 */
export const rollbackStateSchema = z.looseObject({
  /** How the step continues after the rollback. Stored steps use this key, so do not rename it. */
  verdict: rollbackOutcomeSchema.optional(),
  /** The original failure that triggered the rollback. */
  because: z
    .object({
      errorCode: z.string(),
      errorMessage: z.string(),
      errorDetail: z.string().nullish(),
      errorCause: z.string().nullish(),
    })
    .optional(),
  /** Number of times the step was rolled back and restarted. */
  rounds: z.int().default(0),
  /** Warnings to report when the step finishes, whether it succeeds, fails or is cancelled. */
  advice: adviceSchema.optional(),
});

type RollbackState = z.output<typeof rollbackStateSchema>;

/** Parses a step's rollback state. @throws {ZodError} If the stored JSON is invalid. */
export function readRollbackState(step: Pick<StepRow, 'parameters'>): RollbackState {
  return rollbackStateSchema.parse(JSON.parse(step.parameters));
}

/** Merges `change` into the step's rollback state and returns the updated `parameters` JSON. */
export function updateRollbackState(step: StepRow, change: Partial<RollbackState>): string {
  return JSON.stringify({ ...readRollbackState(step), ...change });
}

const dependenciesSchema = z.object({
  recipe: z
    .object({ after: z.array(z.string()).default([]), sourceStep: z.string().optional() })
    .prefault({}),
});

/** Returns the tokens of the steps that must finish before this step starts. */
export function readPredecessors({ parameters = '{}' }: { parameters?: string }): readonly string[] {
  const { after, sourceStep } = dependenciesSchema.parse(JSON.parse(parameters)).recipe;
  return sourceStep === undefined ? after : [...after, sourceStep];
}

/** Returns the error message of the first prerequisite step that did not succeed, if any. */
export async function findPredecessorError(
  { store }: StepContext,
  step: StepRow,
): Promise<string | undefined> {
  const tokens = readPredecessors(step);
  if (tokens.length === 0) return undefined;
  const found = await store.prisma.replicationStep.findMany({ where: { token: { in: [...tokens] } } });
  const failed = tokens.find((token) => found.find((row) => row.token === token)?.phase !== 'DONE');
  if (failed === undefined) return undefined;
  return found.find((row) => row.token === failed)?.errorMessage ?? 'the step did not complete';
}

/** Returns the column values that mark a step as started when it leaves the PLANNED phase. */
export function startedColumns(context: StepContext, step: StepRow): { startedAt: Date; notBefore: null } {
  return { startedAt: step.startedAt ?? new Date(context.clock.now()), notBefore: null };
}
