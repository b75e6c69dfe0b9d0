import { listEndpointAliases, type ClusterEndpoints } from '../lib/endpoint.ts';
import { describeUnknownCluster } from '../lib/suggestions.ts';
import type { Database } from './database.ts';
import { isUniqueViolation } from './errors.ts';
import { sql, type Sql } from './sql/sql.ts';
import type { Store } from './store.ts';

/** What the store keeps of a configured cluster: never its credentials. */
export interface ConfiguredCluster extends ClusterEndpoints {
  readonly id: string;
  readonly name: string;
}

/**
 * Writes which clusters are configured: those of this process's clusters file, and `others`, ids that the files of other
 * servers name. Clusters that no longer are keep their rows and are marked; template rows of a host that belonged to no
 * cluster (imported ones) get the cluster that now has this host. What is known already is not written again.
 */
export async function recordConfiguredClusters(
  store: Store,
  clusters: readonly ConfiguredCluster[],
  others: ReadonlySet<string> = new Set(),
): Promise<void> {
  await insertNewClusters(store, clusters);
  const named = [...clusters.map(({ id }) => id), ...others];
  await store.transaction(async (database) => {
    await database.cluster.updateMany({
      where: { id: { notIn: named }, configured: true },
      data: { configured: false },
    });
    await updateChangedClusters(database, clusters);
    await adoptTemplates(database, clusters);
  });
}

/** By one statement, however many there are: servers that start together on an empty database would wait for each other. */
async function insertNewClusters(
  { prisma }: Pick<Store, 'prisma'>,
  clusters: readonly ConfiguredCluster[],
): Promise<void> {
  const where = { id: { in: clusters.map(({ id }) => id) } };
  const known = new Set((await prisma.cluster.findMany({ where, select: { id: true } })).map(({ id }) => id));
  const data = clusters.flatMap(({ id, name, host, port }) =>
    known.has(id) ? [] : { id, name, host, port },
  );
  try {
    if (data.length > 0) await prisma.cluster.createMany({ data });
  } catch (error) {
    // Another server makes them at this moment; what it does not know is written with what has changed.
    if (!isUniqueViolation(error)) throw error;
  }
}

async function updateChangedClusters(
  database: Database,
  clusters: readonly ConfiguredCluster[],
): Promise<void> {
  const rows = await database.cluster.findMany({ where: { configured: true } });
  const known = new Map(rows.map((row) => [row.id, row]));
  for (const { id, name, host, port } of clusters) {
    const row = known.get(id);
    if (row?.name === name && row.host === host && row.port === port) continue;
    // Another one may be there now.
    const facts = { name, host, port, configured: true, identity: null };
    await database.cluster.upsert({ where: { id }, create: { id, ...facts }, update: facts });
    await updateTemplateHosts(database, { id, host });
  }
}

/** Gives a cluster's rows its host. */
async function updateTemplateHosts(
  database: Database,
  { id, host }: Pick<ConfiguredCluster, 'id' | 'host'>,
): Promise<void> {
  await database.$executeRaw(sql`UPDATE templates SET cluster_ip = ${host}
    WHERE cluster_id = ${id} AND cluster_ip <> ${host} AND NOT EXISTS (${selectDuplicate(id)})`);
}

async function adoptTemplates(database: Database, clusters: readonly ConfiguredCluster[]): Promise<void> {
  const loose = await database.template.groupBy({ by: ['clusterIp'], where: { clusterId: null } });
  const hosts = new Set(loose.map(({ clusterIp }) => clusterIp));
  for (const cluster of clusters) {
    const { id, host } = cluster;
    for (const place of listEndpointAliases(cluster)) {
      // Of several clusters on one host the first one gets them.
      if (!hosts.delete(place)) continue;
      await database.$executeRaw(sql`UPDATE templates SET cluster_id = ${id}, cluster_ip = ${host}
        WHERE cluster_id IS NULL AND cluster_ip = ${place} AND NOT EXISTS (${selectDuplicate(id)})`);
    }
  }
}

/**
 * Another row of the cluster for the same guest, as the predecessor left some: a scan settles which of them lives. It is looked
 * for by its VMID: SQLite, which knows of no statistics here, would go through all of the cluster.
 */
function selectDuplicate(clusterId: string): Sql {
  return sql`SELECT 1 FROM templates other WHERE coalesce(other.cluster_id, '') = ${clusterId}
    AND other.node = templates.node AND other.proxmox_vmid = templates.proxmox_vmid AND other.id <> templates.id`;
}

/** The words about a cluster that the store does not have. */
export async function explainUnknownCluster(
  { cluster }: Pick<Database, 'cluster'>,
  clusterId: string,
): Promise<string> {
  const known = await cluster.findMany({ select: { id: true }, orderBy: { id: 'asc' } });
  const ids = known.map(({ id }) => id);
  return describeUnknownCluster(clusterId, ids);
}
