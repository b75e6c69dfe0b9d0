/** The one rule that decides whether a template may be cloned. Lookups, names, placements and status use it. */
import type { Template } from '../../prisma/generated/sqlite/client.ts';
import type { Database } from '../store/database.ts';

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

type Build = Pick<Template, 'id' | 'buildId'>;

/**
 * Returns a function that tells whether a template's build is revoked. A replica shares only its build ID with the
 * member of a version, so no relation leads to the revocation.
 *
 * @param only - Limits the query to these templates.
 */
export async function readRevocations(prisma: Pick<Database, 'template'>, only?: readonly Build[]) {
  const revoked = await prisma.template.findMany({
    where: {
      version: { revokedFrom: { not: null }, revokesLater: false },
      OR: only && [
        { buildId: { in: [...new Set(only.flatMap(({ buildId }) => buildId ?? []))] } },
        { id: { in: only.flatMap(({ id, buildId }) => (buildId === null ? id : [])) } },
      ],
    },
    select: { id: true, buildId: true },
  });
  const keys = new Set(revoked.map(({ id, buildId }) => buildId ?? id));
  return ({ id, buildId }: Build) => keys.has(buildId ?? id);
}
