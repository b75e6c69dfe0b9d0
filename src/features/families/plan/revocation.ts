import type { FamilyVersion } from '../../../../prisma/types.ts';
import { isRevoked } from '../../../inventory/revocations.ts';
import type { FamilySpec } from '../spec.ts';
import { chooseLatest, type LatestSearch } from './channels.ts';
import { findRetired } from './retention.ts';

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

/** Returns the version that `latest` settles on if its current version is revoked. */
export function findLatestAfterRevocation(search: LatestSearch & { family: FamilySpec }): string | undefined {
  const others = search.versions.filter(({ name }) => name !== search.current);
  // A revoked version does not count towards the retention limit, so a retired one may take its place.
  const retired = findRetired({ ...search, versions: others, pointedTo: new Set() });
  const versions = others.map((version) =>
    retired.has(version.name) ? version : { ...version, retiredAt: null },
  );
  return chooseLatest({ ...search, versions });
}
