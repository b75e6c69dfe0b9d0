/** How the dashboard and the CLI read a line of a replication or link plan. */
import type { ProblemCode } from './problem-codes.ts';

/** The reasons that say that the request or the policy wants no replacement, so that nothing is held up. */
const unwantedCodes: ReadonlySet<string> = new Set<ProblemCode>([
  'NOT_REQUESTED',
  'OUTDATED_KEPT',
  'ON_DEMAND',
  'EXCLUDED_NODE',
  'EXCLUDED_TEMPLATE',
  'NOT_SELECTED',
  'NOT_REQUIRED_BY_CLASS',
  'VERSION_RETIRED',
  'VERSION_REVOKED',
  'SHARED_STORAGE',
  'SAME_NAME',
]);

/** Returns whether a copy is blocked or has failed. A replacement keeps the state `OUTDATED`, and only gains a reason. */
export function isHeldUp({ state, reasonCode }: { state: string; reasonCode: string | null }): boolean {
  if (state === 'OUTDATED') return reasonCode !== null && !unwantedCodes.has(reasonCode);
  return state === 'BLOCKED' || state === 'FAILED';
}
