/** What the campaign counts, and what it reads of `status`. */
import { z } from 'zod';
import { reportedProblemSchema } from '../../../support/oracle/oracle.ts';
import { adviceSchema } from '../../../support/remedies.ts';

export const counters = ['stale_weeks', 'false_green', 'false_alarms', 'dead_ends', 'interventions'] as const;

export interface Finding {
  readonly counter: (typeof counters)[number];
  readonly message: string;
  /** Set for an intervention after a reinstallation or a restore. Every other finding fails the run. */
  readonly isAllowed?: boolean;
}

/** The part of `template-hub status --json` that the campaign reads. */
export const problemSchema = reportedProblemSchema.extend({
  key: z.string(),
  commands: z.array(z.string()),
  remedies: adviceSchema.shape.remedies,
});
export type Problem = z.output<typeof problemSchema>;

export function describeProblem({ severity, key, message, commands }: Problem): string {
  return `${severity} ${key}: ${message} [${commands.join('; ')}]`;
}
