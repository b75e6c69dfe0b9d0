import { z } from 'zod';
import { isNodeOf, isReplicaOf } from '../../inventory/lineage/sql.ts';
import { asList, decodeColumn, encodeColumns } from '../../store/sql/json-codec.ts';
import { RowRef, type SqlTarget } from '../../store/sql/row-ref.ts';
import { all, sql, type Sql, type SqlValue } from '../../store/sql/sql.ts';
import type { Store } from '../../store/store.ts';
import type { VersionInstance, ResolutionFacts, ResolutionRequest } from './plan/resolution.ts';

/** The arguments of a channel lookup, given as SQL values or parameter placeholders. */
export type ResolutionValues = { readonly [Name in keyof ResolutionRequest]: SqlValue | null | undefined };

/** One result row of the SQL query that finds the template for a channel. */
export type ResolutionFact =
  | { readonly kind: 'POINTER'; readonly pointer: ResolutionFacts['pointer'] }
  | { readonly kind: 'CLUSTER'; readonly id: string }
  | (FoundInstance & { readonly kind: 'INSTANCE' });

interface FoundInstance extends VersionInstance {
  /** Whether the request matches exactly this template's node, and the node's cluster is configured. */
  readonly isCertain: boolean;
}

const text = z.string().nullable();
const sqlBoolean = z.union([z.boolean(), z.literal([0, 1])]).transform(Boolean);
const time = z
  .union([z.string(), z.number()])
  .transform((encoded) => z.date().parse(decodeColumn({ type: 'DateTime' }, encoded)))
  .nullable();

const factSchemas = {
  INSTANCE: z
    .tuple([
      z.int(),
      z.int(),
      z.string(),
      z.string(),
      z.string(),
      sqlBoolean,
      sqlBoolean,
      z.literal('INSTANCE'),
    ])
    .transform(([id, vmid, name, clusterId, node, isReplica, isCertain, kind]) => ({
      kind,
      id,
      vmid,
      name,
      clusterId,
      node,
      isReplica,
      isCertain,
    })),
  CLUSTER: z.tuple([z.string(), z.literal('CLUSTER')]).transform(([id, kind]) => ({ kind, id })),
  POINTER: z
    .tuple([time, text, text, sqlBoolean, sqlBoolean, z.literal('POINTER')])
    .transform(([revokedFrom, revokedReason, version, isChannel, isVisible, kind]) => ({
      kind,
      pointer: isVisible ? { revokedFrom, revokedReason, version, isChannel } : undefined,
    })),
};
const factKind = z.enum(['INSTANCE', 'CLUSTER', 'POINTER']);

/** Parses one result row of a channel lookup. The row is an array whose last element is the row type. */
export function parseResolutionFact(encoded: unknown): ResolutionFact {
  return factSchemas[factKind.parse(asList(encoded).at(-1))].parse(encoded);
}

/** Groups the result rows of a channel lookup by row type. */
export function collectResolutionFacts(
  facts: readonly ResolutionFact[],
): ResolutionFacts & { readonly instances: readonly FoundInstance[] } {
  const instances: FoundInstance[] = [];
  const clusterIds: string[] = [];
  let pointer: ResolutionFacts['pointer'];
  for (const fact of facts) {
    if (fact.kind === 'INSTANCE') instances.push(fact);
    else if (fact.kind === 'CLUSTER') clusterIds.push(fact.id);
    else pointer = fact.pointer;
  }
  return { pointer, clusterIds: clusterIds.sort(), instances: instances.sort((a, b) => a.vmid - b.vmid) };
}

const factRows = z.array(z.object({ facts: z.string() }));

/** Reads the data needed to resolve a channel to a template, within the caller's access scope. */
export async function readResolutionFacts(
  store: Store,
  request: ResolutionRequest,
): Promise<ResolutionFacts> {
  const version = selectResolvedVersion(request, store, () => sql`''`);
  const statement = sql`${version} UNION ALL ${selectClusters(store, request)}`;
  const rows = factRows.parse(await store.prisma.$queryRaw(statement));
  return collectResolutionFacts(rows.map(({ facts }) => parseResolutionFact(JSON.parse(facts))));
}

/**
 * Builds the SELECT for a channel's version and its templates. `write` supplies an extra column for each
 * template. The statement does not depend on the requested node.
 */
export function selectResolvedVersion(
  request: ResolutionValues,
  target: SqlTarget,
  write: (template: RowRef) => Sql,
): Sql {
  const version = new RowRef(target, 'FamilyVersion', 'v');
  const original = new RowRef(target, 'Template', 't');
  const replica = new RowRef(target, 'Template', 'r');
  // Besides originals, this matches the replicas of a promoted build whose original is gone.
  const isVersion = sql`${original.column('versionId')} = pointed.version
    AND ${original.column('state')} <> 'MISSING'`;
  const instance = (row: RowRef) =>
    encodeColumns(
      row,
      ['id', 'vmid', 'name', 'clusterId', 'node', 'isReplica'],
      [isUnambiguous(row, request), sql`CAST('INSTANCE' AS TEXT)`],
    );
  const pointer = encodeColumns(
    version,
    ['revokedFrom', 'revokedReason', 'name'],
    [sql`pointed.channel IS NOT NULL`, isFamilyVisible(target), sql`CAST('POINTER' AS TEXT)`],
  );
  return sql`WITH pointed AS (${selectChannelTarget(target, request)})
    SELECT ${pointer} AS facts, '' AS written
      FROM pointed LEFT JOIN ${version.from} ON ${version.column('id')} = pointed.version AND ${isVersionVisible(version)}
    UNION ALL SELECT ${instance(original)}, ${write(original)}
      FROM pointed JOIN ${original.from} ON ${isVersion} AND ${isCloneable(original)}
    UNION ALL SELECT ${instance(replica)}, ${write(replica)}
      FROM pointed JOIN ${original.from} ON ${isVersion} AND NOT ${original.column('isReplica')}
      JOIN ${replica.from} ON ${isReplicaOf(replica, original)} AND ${replica.column('state')} = 'PRESENT'
        AND ${replica.column('isClassTemplate')} = FALSE AND ${isCloneable(replica)}`;
}

function isUnambiguous(template: RowRef, { clusterId }: ResolutionValues): Sql {
  const [cluster, node] = [template.sibling('Cluster'), template.sibling('Node')];
  const isConfigured = sql`${cluster.column('id')} = ${template.column('clusterId')} AND ${cluster.column('configured')} = TRUE`;
  const elsewhere = node.exists(
    sql`${node.column('name')} = ${template.column('node')} AND ${node.column('clusterId')} <> ${template.column('clusterId')}`,
  );
  return all([
    cluster.exists(isConfigured),
    node.exists(isNodeOf(node, template)),
    ...(isProvided(clusterId) ? [] : [sql`NOT ${elsewhere}`]),
  ]);
}

function isCloneable(template: RowRef): Sql {
  return sql`${template.column('integrity')} = 'VERIFIED' AND NOT ${isBeingRemoved(template)}`;
}

/** Builds the SQL condition that matches templates that are being removed and must not be cloned. */
function isBeingRemoved(template: RowRef): Sql {
  const step = template.sibling('ReplicationStep');
  return step.exists(
    all([
      sql`${step.column('clusterId')} = ${template.column('clusterId')}`,
      sql`${step.column('phase')} = 'REMOVING'`,
      sql`${step.column('vmid')} = ${template.column('vmid')}`,
    ]),
  );
}

/** Selects the version that a channel name or version name refers to. Channels take precedence. */
function selectChannelTarget(
  target: SqlTarget,
  { family: name, channel: channelName }: ResolutionValues,
): Sql {
  const family = new RowRef(target, 'Family', 'f');
  const channel = new RowRef(target, 'FamilyChannel', 'c');
  const version = new RowRef(target, 'FamilyVersion', 'w');
  return sql`SELECT ${family.column('id')} AS family, ${channel.column('id')} AS channel,
      CASE WHEN ${channel.column('id')} IS NULL THEN ${version.column('id')} ELSE ${channel.column('versionId')} END AS version
    FROM ${family.from}
    LEFT JOIN ${channel.from} ON ${channel.column('familyId')} = ${family.column('id')} AND ${channel.column('name')} = ${channelName}
    LEFT JOIN ${version.from} ON ${version.column('familyId')} = ${family.column('id')} AND ${version.column('name')} = ${channelName}
    WHERE ${family.column('name')} = ${name}`;
}

/** Builds the SQL condition that hides versions without an original in the caller's clusters. */
function isVersionVisible(version: RowRef): Sql {
  if (!version.target.scope?.clusters) return sql`TRUE`;
  const template = version.sibling('Template');
  return template.exists(sql`${template.column('versionId')} = ${version.column('id')}`);
}

/** Builds the SQL condition that hides families without an original in the caller's clusters. */
function isFamilyVisible(target: SqlTarget): Sql {
  if ((target.scope?.clusters ?? null) === null) return sql`TRUE`;
  const version = new RowRef(target, 'FamilyVersion', 's');
  const template = version.sibling('Template');
  return sql`EXISTS (SELECT 1 FROM ${version.from} JOIN ${template.from}
    ON ${template.column('versionId')} = ${version.column('id')} WHERE ${version.column('familyId')} = pointed.family)`;
}

/** Selects the configured clusters that match the requested node and cluster ID. */
function selectClusters(target: SqlTarget, { node: name, clusterId }: ResolutionValues): Sql {
  const cluster = new RowRef(target, 'Cluster', 'k');
  const node = cluster.sibling('Node');
  const isCluster = isProvided(clusterId) ? [sql`${cluster.column('id')} = ${clusterId}`] : [];
  const isNode = sql`${node.column('clusterId')} = ${cluster.column('id')} AND ${node.column('name')} = ${name ?? null}`;
  const hasNode = isProvided(name) ? [node.exists(isNode)] : [];
  return sql`SELECT ${encodeColumns(cluster, ['id'], [sql`CAST('CLUSTER' AS TEXT)`])}, '' FROM ${cluster.from}
    WHERE ${all([sql`${cluster.column('configured')} = TRUE`, ...isCluster, ...hasNode])}`;
}

function isProvided(value: SqlValue | null | undefined): value is SqlValue {
  return value !== null && value !== undefined;
}
