/** Reads the earlier builds of a family, and what is left of them. */
import { findUnusableReason } from '../../inventory/cloneable.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import { isRevoked, readRevokedBuilds } from '../../inventory/revocations.ts';
import type { ReplicationRuntime } from '../replication/index.ts';
import type { PastBuild } from './plan/decision.ts';
import { sortBuilds } from './source-status.ts';

/** Lists a family's builds, given whether the last scan has read the whole cluster that builds it. */
export async function readPastBuilds(
  { store: { prisma: database }, clock }: ReplicationRuntime,
  family: string,
  { complete, clusterId }: Pick<ClusterObservation, 'complete' | 'clusterId'>,
): Promise<PastBuild[]> {
  const builds = await database.imageBuild.findMany({
    where: { family },
    omit: { plan: true, progress: true },
  });
  const rows = await database.template.findMany({
    where: { clusterId, sourceClusterId: null, OR: [{ isReplica: false }, { state: 'ORPHANED' }] },
    select: { buildId: true, state: true, integrity: true, isReplica: true },
  });
  const hasLostOriginal = (buildId: string | null) => {
    const known = rows.filter((row) => row.buildId === buildId);
    // An original of which nothing is known may be on a node that could not be read.
    return (complete || known.length > 0) && known.every((row) => row.isReplica || findUnusableReason(row));
  };
  const revoked = await readRevokedBuilds(database);
  return builds.map((build) => {
    const { revokedFrom = null } = revoked.get(build.buildId ?? '') ?? {};
    return {
      ...build,
      isLost: !revokedFrom && hasLostOriginal(build.buildId),
      revocation: revokedFrom
        ? isRevoked({ revokedFrom }, clock.now())
          ? 'IN_EFFECT'
          : 'SCHEDULED'
        : undefined,
    };
  });
}

/** Returns the version of the newest build in use, if the cluster that builds the family has lost it. */
export async function findLostVersion(
  engine: ReplicationRuntime,
  family: string,
  clusterId: string,
): Promise<string | undefined> {
  const complete =
    (await engine.store.prisma.cluster.count({ where: { id: clusterId, status: 'ONLINE' } })) > 0;
  const newest = sortBuilds(await readPastBuilds(engine, family, { complete, clusterId })).findLast(
    ({ state, revocation }) => state === 'SUCCEEDED' && revocation !== 'IN_EFFECT',
  );
  return newest?.isLost ? newest.version : undefined;
}
