/** Starts the runs that aliases need, and lists the names that other guests must not get. */
import type { Database } from '../../store/database.ts';
import { expandAlias, readEvaluation, type ClusterEvaluation } from '../placements/index.ts';
import { requestUnlessScheduled, type Replicator } from '../replication/index.ts';
import { readFamilies } from './repository.ts';
import type { TagReconcilerOptions } from './tags/reconciler.ts';

/** Returns the names by which tools can select a template on these nodes, including aliases that have no holder yet. */
export async function readTemplateNames(
  database: Database,
  clusterId: string,
  nodes: readonly { name: string }[],
) {
  const templates = await database.template.findMany({ where: { clusterId, isClassTemplate: false } });
  const aliases = (await readFamilies(database)).flatMap(({ spec }) => Object.values(spec.aliases));
  const expanded = aliases.flatMap((alias) => nodes.map(({ name }) => expandAlias(alias, name)));
  return new Set([...templates.map(({ name }) => name), ...expanded]);
}

/**
 * Returns a function that queues a run in each cluster whose aliases need other replicas than at the previous
 * call. An original that is new or was just edited is left to settle like any other, and a policy with a schedule is
 * left to that schedule.
 */
export function createAliasFollower(
  { store, clock, clients }: Pick<TagReconcilerOptions, 'store' | 'clock' | 'clients'>,
  replicator: Pick<Replicator, 'readPolicies' | 'request'>,
): () => Promise<void> {
  /** For each cluster, the demand on each original as it was configured at the previous call. */
  const known = new Map<string, ReadonlyMap<string, string>>();
  const follow = async ({ id: clusterId, originals }: ClusterEvaluation) => {
    const demands = new Map(
      originals.map(({ id, configDigest, demand }) => {
        const needsReplicas = demand && (demand.count > 1 || demand.ownNode > 0 || demand.everyNode);
        return [`${id} ${configDigest}`, needsReplicas ? JSON.stringify(demand) : ''];
      }),
    );
    const before = known.get(clusterId);
    known.set(clusterId, demands);
    if ([...demands].every(([key, demand]) => demand === '' || (before?.get(key) ?? demand) === demand))
      return;
    // After the loss of the database, retired versions look current until every cluster has been scanned.
    const unscanned = { id: { in: [...clients.keys()] }, status: 'NEVER_SCANNED' as const };
    if ((await store.prisma.cluster.count({ where: unscanned })) > 0) return;
    await requestUnlessScheduled(replicator, clusterId);
  };
  return async () => {
    const { clusters } = await readEvaluation({ store, clock });
    for (const cluster of clusters) if (clients.has(cluster.id)) await follow(cluster);
  };
}
