import type { FamilyVersion } from '../../../../prisma/generated/sqlite/client.ts';
import { isRevoked } from '../../../inventory/revocations.ts';

export interface Revocation {
  /** The explanation shown to clients that request the revoked version. */
  readonly reason: string;
  /** When the revocation takes effect. Defaults to now. */
  readonly from?: Date;
  /** Name of the caller. */
  readonly actor: string;
  /** Whether the caller is an administrator. If not, the resulting removals need approval. */
  readonly isAdmin?: boolean;
}

/**
 * Returns the columns that a revocation changes, or undefined if it changes nothing. Only an administrator can
 * postpone an existing revocation, by giving a date, or replace its author and reason.
 */
export function applyRevocation(
  stored: Pick<FamilyVersion, 'revokedFrom'>,
  { reason, from, actor, isAdmin = false }: Revocation,
  now: Date,
): (Partial<FamilyVersion> & { revokedFrom: Date }) | undefined {
  const { revokedFrom: before } = stored;
  const revokedFrom = from ?? (before !== null && before < now ? before : now);
  const columns = { revokedFrom, revokedReason: reason, revokedBy: actor, revokedByAdmin: isAdmin };
  if (before === null || isAdmin) return columns;
  if (isRevoked(stored, now.getTime()) || revokedFrom >= before) return undefined;
  // An administrator has not approved removals before the scheduled date.
  return { revokedFrom, revokedByAdmin: false };
}
