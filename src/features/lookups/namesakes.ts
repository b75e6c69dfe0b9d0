/**
 * Finds out cheaply whether several originals may share a name, so that other lookups need no evaluation. The caller's
 * scope is ignored, because a hidden original can take a name from a visible one.
 */
import type { Prisma } from '../../../prisma/types.ts';
import { whereActsAsOriginal, whereReplica } from '../../domain/template-role.ts';
import { waitingPeriodMs } from '../../inventory/waiting-period.ts';
import type { LookupContext } from './context.ts';
import { countNamesakes } from './plan/namesakes.ts';

interface NameInCluster {
  readonly clusterId: string;
  readonly name: string;
}

/** Matches the originals and link copies with a name, including deleted ones whose rebuild is awaited. */
function whereOriginalNamed(name: string, now: number): Prisma.TemplateWhereInput {
  const isAwaited = { missingSince: { gt: new Date(now - waitingPeriodMs) } };
  return { ...whereActsAsOriginal, name, OR: [{ state: { not: 'MISSING' } }, isAwaited] };
}

/** Returns whether several originals are on record with a name. Only then can one be used instead of another. */
export async function hasSeveralOriginals(
  { store, now }: LookupContext,
  { clusterId, name }: NameInCluster,
): Promise<boolean> {
  const { prisma } = store.unscoped ?? store;
  return (await prisma.template.count({ where: { clusterId, ...whereOriginalNamed(name, now) } })) > 1;
}

/** Like `hasSeveralOriginals`, but also counts the originals of which only replicas are left. Those can hold the name. */
export async function mayBeSharedName(
  { store, now }: LookupContext,
  { clusterId, name }: NameInCluster,
): Promise<boolean> {
  const { prisma } = store.unscoped ?? store;
  const orphan = { ...whereReplica, state: 'ORPHANED' } as const;
  // An index can count the orphans, but searching their profiles reads the whole cluster.
  const hasOrphans = (await prisma.template.count({ where: { clusterId, ...orphan } })) > 0;
  const replica = { ...whereReplica, state: { not: 'MISSING' } } as const;
  const rows = await prisma.template.findMany({
    where: {
      clusterId,
      OR: [
        whereOriginalNamed(name, now),
        { ...replica, name },
        // The names that start with `<name>-replica`. Unlike `startsWith`, a range uses the index.
        { ...replica, name: { gte: `${name}-replica`, lt: `${name}-replicb` } },
        ...(hasOrphans ? [{ ...orphan, sourceProfile: { contains: name } }] : []),
      ],
    },
    select: {
      vmid: true,
      name: true,
      state: true,
      isReplica: true,
      generation: true,
      buildId: true,
      sourceVmid: true,
      sourceClusterId: true,
      sourceProfile: true,
    },
  });
  return countNamesakes(name, rows) > 1;
}
