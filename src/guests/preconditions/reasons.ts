import type { ProblemCode } from '../../domain/problem-codes.ts';
import type { Reason } from '../../domain/reason.ts';

/**
 * Returns whether the node's CPU keeps a guest from starting. Unlike a missing bridge or file, this cannot be fixed by
 * configuring the node.
 */
export function isCpuProblem({ code }: Reason): boolean {
  return code === 'CPU_UNSUPPORTED' || code === 'TOO_FEW_CPUS';
}

export function blockedBy(code: ProblemCode, message: string): { reason: Reason } {
  return { reason: { code, message } };
}
