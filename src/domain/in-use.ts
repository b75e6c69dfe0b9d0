import type { ProblemCode } from './problem-codes.ts';

const useCodes: ReadonlySet<string | null> = new Set<ProblemCode>([
  'HAS_LINKED_CLONES',
  'BEING_CLONED',
  'STILL_IN_USE',
  'HAS_REPLICAS',
  'USED_BY_CLASS',
]);

/** Returns whether a removal with this reason only waits for the clones, copies or classes that use the template. */
export function isInUse(reasonCode: string | null): boolean {
  return useCodes.has(reasonCode);
}
