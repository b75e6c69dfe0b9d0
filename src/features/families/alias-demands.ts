/** Decides which replicas the aliases of a family need in addition to those that the policy requires. */
import type { Database } from '../../store/database.ts';
import { requestUnlessScheduled, type AliasDemand, type Replicator } from '../replication/index.ts';
import { readFamilies, type StoredFamily } from './repository.ts';
import { expandAlias } from './spec.ts';
import type { TagReconcilerOptions } from './tags/reconciler.ts';

/**
 * Returns what the aliases need of a cluster's originals, keyed by VMID. An original without an entry keeps
 * the replicas that it has.
 */
export async function readAliasDemands(
  database: Pick<Database, 'family' | 'template' | 'imageBuild' | 'channelMove' | 'replicationStep'>,
  clusterId: string,
): Promise<Map<number, AliasDemand>> {
  const demands = new Map<number, AliasDemand>();
  const families = await readFamilies(database);
  if (families.length === 0) return demands;
  const originals = await database.template.findMany({
    where: { clusterId, isReplica: false, versionId: { not: null }, state: { not: 'MISSING' } },
    select: { vmid: true, versionId: true, buildId: true, sourceClusterId: true },
  });
  const builds = await database.imageBuild.findMany({ select: { buildId: true } });
  const built = new Set<string | null>(builds.flatMap(({ buildId }) => buildId ?? []));
  const inPlace = await database.replicationStep.findMany({
    where: { clusterId, kind: 'REPLICA', method: { in: ['LINKED_COPY', 'FULL_CLONE'] } },
    select: { sourceVmid: true },
  });
  for (const family of families) {
    const channels = await readAliasedChannels(database, family);
    for (const { vmid, versionId, buildId, sourceClusterId } of originals) {
      const version = family.versions.find(({ id }) => id === versionId);
      // If a family never had aliases, a replica is next to its original because a user has moved one of them.
      if (!version || (channels.length === 0 && !inPlace.some((step) => step.sourceVmid === vmid))) continue;
      const aliases = channels.flatMap(({ alias, current }) => (current === versionId ? alias : []));
      // The previous version holds the alias until the new one is ready, and makes a rollback immediate. An
      // empty channel may have been lost with the database.
      const isKept = channels.some(({ current, previous }) => !current || previous === version.name);
      if (aliases.length === 0 && isKept) continue;
      const mayRename = sourceClusterId !== null || built.has(buildId);
      demands.set(vmid, {
        count: aliases.length,
        ownNode: Math.max(0, aliases.length - Number(mayRename)),
        everyNode: aliases.some((alias) => alias.includes('<node>')),
      });
    }
  }
  return demands;
}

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

function readAliasedChannels(database: Pick<Database, 'channelMove'>, { id, spec, channels }: StoredFamily) {
  return Promise.all(
    Object.entries(spec.aliases).map(async ([channel, alias]) => {
      const where = { familyId: id, channel };
      const move = await database.channelMove.findFirst({ where, orderBy: { id: 'desc' } });
      const current = channels.find(({ name }) => name === channel)?.versionId;
      return { alias, current, previous: move?.fromVersion };
    }),
  );
}

/**
 * Returns a function that queues a run in each cluster whose aliases need other replicas than at the previous
 * call. Its first call queues nothing, and a policy with a schedule is left to that schedule. It never rejects.
 */
export function createAliasFollower(
  { store, clients, logger }: Pick<TagReconcilerOptions, 'store' | 'clients' | 'logger'>,
  replicator: Pick<Replicator, 'readPolicies' | 'request'>,
): () => Promise<unknown> {
  const known = new Map<string, string[]>();
  const follow = async (clusterId: string) => {
    const needs = [...(await readAliasDemands(store.prisma, clusterId))]
      .filter(([, { count, ownNode, everyNode }]) => count > 1 || ownNode > 0 || everyNode)
      .map((demand) => JSON.stringify(demand));
    const before = known.get(clusterId) ?? needs;
    known.set(clusterId, needs);
    if (needs.every((need) => before.includes(need))) return;
    // After the loss of the database, retired versions look current until every cluster has been scanned.
    const unscanned = { id: { in: [...clients.keys()] }, status: 'NEVER_SCANNED' as const };
    if ((await store.prisma.cluster.count({ where: unscanned })) > 0) return;
    await requestUnlessScheduled(replicator, clusterId);
  };
  const report = (err: unknown) => logger.error({ err }, 'Failed to queue replication for an alias');
  return () => Promise.all([...clients.keys()].map((clusterId) => follow(clusterId).catch(report)));
}
