/** The pure rules about the gate's stored decisions: how long they hold, and when they are forgotten. */
import type { PendingRemoval } from '../../../../prisma/types.ts';
import { isCode } from '../../../domain/problem-codes.ts';
import type { RemovalCandidate } from './keep-rules.ts';

/** Returns the stored decision about a removal, if it was made in the circumstances that `fingerprint` identifies. */
export function findPreviousDecision(
  pending: Pick<PendingRemoval, 'approvedBasis' | 'basis' | 'reasonCode' | 'passedGate'> | undefined,
  fingerprint: string,
): RemovalCandidate['previousDecision'] {
  if (pending?.approvedBasis === fingerprint) return 'APPROVED';
  if (pending?.basis !== fingerprint) return undefined;
  if (isCode(pending.reasonCode, 'MANY_BUILDS')) return 'MANY_BUILDS';
  return pending.passedGate ? 'ALLOWED' : undefined;
}

/**
 * Returns whether a decision stays although the plan no longer selects its template. A plan selects nothing on a node
 * that is not online, and the bulk rule must not count the removals that had passed there as new when the node returns.
 */
export function awaitsNode(
  { node, passedGate }: Pick<PendingRemoval, 'node' | 'passedGate'>,
  offlineNodes: readonly { readonly name: string }[],
): boolean {
  return passedGate && offlineNodes.some(({ name }) => name === node);
}
