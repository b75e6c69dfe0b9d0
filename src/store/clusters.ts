import { sqltag as sql, type Sql } from '@prisma/client/runtime/client';
import type { Prisma, Template } from '../../prisma/types.ts';
import { trustRuleSchema, type TrustRule } from '../domain/trust.ts';
import { describeUnknownCluster } from '../domain/unknown-cluster.ts';
import { listEndpointAliases, type ClusterEndpoints } from '../lib/endpoint.ts';
import type { Database } from './database.ts';
import { isUniqueViolation } from './errors.ts';
import type { Store } from './store.ts';

/** The cluster settings that are saved in the database. Credentials are never saved. */
export interface ConfiguredCluster extends ClusterEndpoints {
  readonly id: string;
  readonly name: string;
  readonly trust?: TrustRule;
  /** The replication policy in the clusters file, which has not been validated. */
  readonly replication?: unknown;
  /** The initial value of the `firstUse` column. */
  readonly trustedCopies?: Readonly<Record<string, string>>;
}

/**
 * Reads a cluster's trust rule. Returns undefined if it has none.
 *
 * @throws If the cluster does not exist, so that a wrong ID cannot pass for a cluster without a rule.
 */
export async function readTrustRule(
  { cluster }: Pick<Database, 'cluster'>,
  id: string,
): Promise<TrustRule | undefined> {
  const row = await cluster.findUniqueOrThrow({ where: { id }, select: { trust: true } });
  return parseTrustRule(row.trust);
}

export function parseTrustRule(json: string | null): TrustRule | undefined {
  return json ? trustRuleSchema.parse(JSON.parse(json)) : undefined;
}

function serializeTrustRule(rule: TrustRule | undefined): string | null {
  return rule ? JSON.stringify(rule) : null;
}

/**
 * Synchronizes the cluster table with the configuration. Removed clusters keep their rows but are marked as
 * unconfigured. Imported templates without a cluster are assigned to the cluster with a matching host.
 * Unchanged rows are not written.
 *
 * @param others - IDs of clusters configured on other servers, which stay configured.
 */
export async function recordConfiguredClusters(
  store: Store,
  clusters: readonly ConfiguredCluster[],
  others: ReadonlySet<string> = new Set(),
): Promise<void> {
  await insertNewClusters(store, clusters);
  const configuredIds = [...clusters.map(({ id }) => id), ...others];
  await store.transaction(async (database) => {
    await database.cluster.updateMany({
      where: { id: { notIn: configuredIds }, configured: true },
      data: { configured: false },
    });
    await updateChangedClusters(database, clusters);
    await recordFilePolicies(database, clusters);
    for (const { id, trustedCopies } of clusters) {
      const where = { id, firstUse: null };
      if (trustedCopies)
        await database.cluster.updateMany({ where, data: { firstUse: JSON.stringify(trustedCopies) } });
    }
    await adoptTemplates(database, clusters);
  });
}

/**
 * Marks the clusters that were once scanned and now have no entry. Nothing keeps their rows true, so lists, counts and
 * lookups omit them until the entry is back. An inventory that was only imported stays listed.
 */
export async function markRemovedClusters({ cluster }: Pick<Database, 'cluster'>): Promise<void> {
  await cluster.updateMany({
    where: { configured: false, removed: false, lastScanAt: { not: null } },
    data: { removed: true },
  });
}

/** Matches the templates that are not in a removed cluster, including those without a cluster. */
export const whereListed = { cluster: { isNot: { removed: true } } } as const;

/** Returns whether a template may answer a lookup. */
export type ClusterPreference = (template: Pick<Template, 'clusterId'>) => boolean;

/**
 * Lookups prefer configured clusters, because imported rows may be an old picture of one of them. Other rows answer
 * only if no configured cluster knows the name or VMID, even as a template that is deleted or must not be cloned.
 *
 * @param asked - Matches the templates with the requested name or VMID, in the requested cluster if there is one.
 */
export async function loadClusterPreference(
  { template }: Pick<Database, 'template'>,
  asked: Prisma.TemplateWhereInput,
): Promise<ClusterPreference> {
  const known = await template.findMany({
    where: { AND: [asked, { cluster: { configured: true } }] },
    select: { clusterId: true },
  });
  const preferred = new Set(known.map(({ clusterId }) => clusterId));
  return ({ clusterId }) => preferred.size === 0 || preferred.has(clusterId);
}

/** Stores the policies of the clusters file, so that every reader can apply them. Writes only those that changed. */
export async function recordFilePolicies(
  { cluster }: Pick<Database, 'cluster'>,
  clusters: readonly Pick<ConfiguredCluster, 'id' | 'replication'>[],
): Promise<void> {
  const where = { id: { in: clusters.map(({ id }) => id) } };
  const rows = await cluster.findMany({ where, select: { id: true, filePolicy: true } });
  const stored = new Map(rows.map(({ id, filePolicy }) => [id, filePolicy]));
  for (const { id, replication } of clusters) {
    const filePolicy = replication === undefined ? null : JSON.stringify(replication);
    if (filePolicy !== stored.get(id)) await cluster.updateMany({ where: { id }, data: { filePolicy } });
  }
}

/** Inserts new clusters in one statement, so that servers starting together do not block each other. */
async function insertNewClusters({ prisma }: Store, clusters: readonly ConfiguredCluster[]): Promise<void> {
  const where = { id: { in: clusters.map(({ id }) => id) } };
  const existing = new Set(
    (await prisma.cluster.findMany({ where, select: { id: true } })).map(({ id }) => id),
  );
  const data = clusters.flatMap(({ id, name, host, port, trust }) =>
    existing.has(id) ? [] : { id, name, host, port, trust: serializeTrustRule(trust) },
  );
  try {
    if (data.length > 0) await prisma.cluster.createMany({ data });
  } catch (error) {
    // Another server inserted clusters concurrently. `updateChangedClusters` adds any that are still missing.
    if (!isUniqueViolation(error)) throw error;
  }
}

async function updateChangedClusters(
  database: Database,
  clusters: readonly ConfiguredCluster[],
): Promise<void> {
  const rows = await database.cluster.findMany({ where: { configured: true } });
  const existing = new Map(rows.map((row) => [row.id, row]));
  for (const { id, name, host, port, trust: rule } of clusters) {
    const row = existing.get(id);
    const trust = serializeTrustRule(rule);
    if (row && row.trust !== trust) await database.cluster.update({ where: { id }, data: { trust } });
    if (row?.name === name && row.host === host && row.port === port) continue;
    // Reset the identity, because the endpoint may now belong to a different cluster.
    const data = { name, host, port, trust, configured: true, removed: false, identity: null };
    await database.cluster.upsert({ where: { id }, create: { id, ...data }, update: data });
    await database.$executeRaw(sql`UPDATE templates SET cluster_ip = ${host}
      WHERE cluster_id = ${id} AND cluster_ip <> ${host} AND NOT EXISTS (${selectDuplicate(id)})`);
  }
}

async function adoptTemplates(database: Database, clusters: readonly ConfiguredCluster[]): Promise<void> {
  const unassigned = await database.template.groupBy({ by: ['clusterIp'], where: { clusterId: null } });
  const hosts = new Set(unassigned.map(({ clusterIp }) => clusterIp));
  for (const cluster of clusters) {
    const { id, host } = cluster;
    for (const alias of listEndpointAliases(cluster)) {
      // If several clusters share a host, the first cluster adopts its templates.
      if (!hosts.delete(alias)) continue;
      await database.$executeRaw(sql`UPDATE templates SET cluster_id = ${id}, cluster_ip = ${host}
        WHERE cluster_id IS NULL AND cluster_ip = ${alias} AND NOT EXISTS (${selectDuplicate(id)})`);
    }
  }
}

/**
 * Builds a subquery that finds duplicate rows for a template, which the legacy application could create.
 * `coalesce` makes SQLite look up rows by VMID instead of scanning the cluster's rows.
 */
function selectDuplicate(clusterId: string): Sql {
  return sql`SELECT 1 FROM templates other WHERE coalesce(other.cluster_id, '') = ${clusterId}
    AND other.node = templates.node AND other.proxmox_vmid = templates.proxmox_vmid AND other.id <> templates.id`;
}

/** Builds the error message for an unknown cluster ID. */
export async function explainUnknownCluster(
  { cluster }: Pick<Database, 'cluster'>,
  clusterId: string,
): Promise<string> {
  const existing = await cluster.findMany({ select: { id: true }, orderBy: { id: 'asc' } });
  const ids = existing.map(({ id }) => id);
  return describeUnknownCluster(clusterId, ids);
}

/** The columns of a cluster that change even if a scan finds nothing new. */
export const scanTimeColumns = {
  lastScanStartedAt: true,
  lastScanAt: true,
  lastErrorAt: true,
  measures: true,
  updatedAt: true,
} as const;
