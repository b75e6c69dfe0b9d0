import type { FamilyVersion } from '../../../../prisma/generated/sqlite/client.ts';
import { isRevoked } from './versions.ts';

type StoredRevocation = Pick<FamilyVersion, 'revokedFrom' | 'unrevokedAt'>;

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
  stored: StoredRevocation,
  { reason, from, actor, isAdmin = false }: Revocation,
  now: Date,
): (Partial<FamilyVersion> & { revokedFrom: Date }) | undefined {
  const { revokedFrom: before } = stored;
  const revokedFrom = from ?? (before !== null && before < now ? before : now);
  const columns = { revokedFrom, revokedReason: reason, revokedBy: actor, revokedByAdmin: isAdmin };
  if (before === null) return columns;
  if (isAdmin)
    return revokedFrom > before ? { ...columns, unrevokedAt: computeUndoTime(stored, now) } : columns;
  if (isRevoked(stored, now.getTime()) || revokedFrom >= before) return undefined;
  // An administrator has not approved removals before the scheduled date.
  return { revokedFrom, revokedByAdmin: false };
}

/** Returns the `unrevokedAt` that invalidates a version's revocation tags, whose dates may be in the future. */
export function computeUndoTime({ revokedFrom, unrevokedAt }: StoredRevocation, now: Date): Date {
  return new Date(Math.max(now.getTime(), revokedFrom?.getTime() ?? 0, unrevokedAt?.getTime() ?? 0));
}
