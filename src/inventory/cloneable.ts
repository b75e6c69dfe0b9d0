/** The one rule that decides whether a template may be cloned. Lookups, names, placements and status use it. */
import type { Template } from '../../prisma/generated/sqlite/client.ts';
import type { Database } from '../store/database.ts';
import { getBuildKey, type Build } from './revocations.ts';

interface CloneFacts extends Pick<Template, 'state' | 'integrity' | 'isReplica'> {
  readonly isRevoked?: boolean;
  /** Whether a replica is wanted for the version that it carries, rather than as a copy of its rebuilt original. */
  readonly isCarrier?: boolean;
}

/** Returns why lookups do not return a template, or undefined if they do. */
export function findCloneRefusal({ state, integrity, isReplica, isRevoked, isCarrier }: CloneFacts) {
  if (state === 'MISSING') return state;
  if (isRevoked) return 'REVOKED';
  if (integrity !== 'VERIFIED') return integrity;
  return state === 'OUTDATED' && isReplica && !isCarrier ? state : undefined;
}

/**
 * Returns a function that tells whether a template's build is revoked.
 *
 * @param only - Limits the query to these templates.
 */
export async function readRevocations(prisma: Pick<Database, 'revokedBuild'>, only?: readonly Build[]) {
  const revoked = await prisma.revokedBuild.findMany({
    where: {
      revokedFrom: { not: null },
      revokesLater: false,
      buildId: only && { in: [...new Set(only.map(getBuildKey))] },
    },
    select: { buildId: true },
  });
  const keys = new Set(revoked.map(({ buildId }) => buildId));
  return (template: Build) => keys.has(getBuildKey(template));
}
