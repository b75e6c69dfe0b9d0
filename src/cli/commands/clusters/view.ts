import { nameRefusal } from '../../../domain/state-names.ts';
import { describeUnknownCluster } from '../../../domain/unknown-cluster.ts';
import { formatEndpoint } from '../../../lib/endpoint.ts';
import { didYouMean } from '../../../lib/suggestions.ts';
import type { ApiClient } from '../../api/client.ts';
import { graphql, type ResultOf } from '../../api/graphql.ts';
import { CommandFailed, noClustersError, UsageError } from '../../errors.ts';
import { pluralize, formatEnum } from '../../output/format.ts';
import { createTable, toDateCell, type Cell } from '../../output/table.ts';
import { createNote, styled } from '../../output/text.ts';
import type { Block } from '../../output/writer.ts';

export const clusterFields = graphql(`
  fragment ClusterFields on Cluster {
    clusterId
    name
    host
    port
    pveName
    version
    quorate
    certificateExpiresAt
    paused
    pausedAt
    pausedBy
    templateCount
    status
    statusSince
    lastScanAt
    lastErrorCode
    lastErrorMessage
    nodes {
      name
      state
      version
    }
  }
`);

export type ClusterView = ResultOf<typeof clusterFields>;

/** Lists the configured clusters as of their last scan. */
export async function listClusters(api: ApiClient): Promise<ClusterView[]> {
  const document = graphql(
    `
      query {
        clusters {
          ...ClusterFields
        }
      }
    `,
    [clusterFields],
  );
  return (await api.request(document, {})).clusters;
}

/** Formats clusters as a table with totals. */
export function describeClusters(clusters: readonly ClusterView[]): Block[] {
  if (clusters.length === 0) return [];
  const nodes = clusters.reduce((sum, cluster) => sum + cluster.nodes.length, 0);
  const templates = clusters.reduce((sum, cluster) => sum + cluster.templateCount, 0);
  return [
    createTable(
      ['cluster', 'host', 'version', 'nodes', 'templates', 'state', 'scanned'],
      clusters.map(clusterRow),
    ),
    `${pluralize(clusters.length, 'cluster')}, ${pluralize(nodes, 'node')}, ${pluralize(templates, 'template')} including replicas`,
  ];
}

/** Formats each cluster's last scan error and, for a paused cluster, who paused it and when. */
export function describeClusterNotes(clusters: readonly ClusterView[]): Block[] {
  return clusters.flatMap(({ clusterId, lastErrorMessage, pausedAt, pausedBy }) => {
    const by = pausedBy === null ? '' : ` by ${pausedBy}`;
    return [
      ...(lastErrorMessage === null
        ? []
        : [createNote(styled('red', '✗'), `${clusterId}: ${lastErrorMessage}`)]),
      ...(pausedAt === null
        ? []
        : [createNote(styled('yellow', '!'), `${clusterId}: paused since ${pausedAt}${by}`)]),
    ];
  });
}

function clusterRow(cluster: ClusterView): Cell[] {
  return [
    cluster.clusterId,
    formatEndpoint(cluster),
    cluster.version,
    describeNodes(cluster),
    cluster.templateCount,
    describeState(cluster),
    toDateCell(cluster.lastScanAt),
  ];
}

/** Formats the number of online nodes, which is unknown for an unreachable cluster. */
function describeNodes({ status, nodes }: ClusterView): Cell {
  if (status === 'UNREACHABLE') return `${nodes.length} unknown`;
  return `${nodes.filter((node) => node.state === 'ONLINE').length}/${nodes.length} online`;
}

/** Formats the state column of the cluster table. Returns null for a healthy cluster. */
function describeState({ status, lastErrorCode, paused, quorate }: ClusterView): Cell {
  if (status === 'UNREACHABLE')
    return styled('red', nameRefusal(lastErrorCode)?.toLowerCase() ?? formatEnum(status));
  if (quorate === false) return styled('red', 'no quorum');
  if (paused) return styled('yellow', 'paused');
  return status === 'ONLINE' ? null : styled('yellow', formatEnum(status));
}

/**
 * Returns the specified cluster, or the only cluster if none is specified.
 *
 * @throws {CommandFailed} `CLUSTER_NOT_FOUND` or `NO_CLUSTERS`.
 * @throws {UsageError} If several clusters exist and none is specified.
 */
export async function selectCluster(api: ApiClient, requestedId: string | undefined): Promise<ClusterView> {
  const clusters = await listClusters(api);
  const ids = clusters.map(({ clusterId }) => clusterId);
  const found =
    requestedId === undefined ? clusters : clusters.filter(({ clusterId }) => clusterId === requestedId);
  const [first, ...more] = found;
  if (clusters.length === 0) throw noClustersError();
  if (first === undefined)
    throw new CommandFailed('CLUSTER_NOT_FOUND', describeUnknownCluster(requestedId ?? '', ids));
  if (more.length > 0) throw new UsageError(`Specify a cluster: ${ids.join(', ')}.`);
  return first;
}

/**
 * Checks that the cluster and node named in a filter exist. Call this only if the query returned no rows,
 * because the database may still have rows for clusters that are no longer configured.
 *
 * @throws {CommandFailed} `CLUSTER_NOT_FOUND` or `NODE_NOT_FOUND`.
 */
export async function assertClusterAndNodeExist(
  api: ApiClient,
  { cluster, node }: { cluster?: string; node?: string },
): Promise<void> {
  if (cluster === undefined && node === undefined) return;
  const clusters = await listClusters(api);
  const ids = clusters.map(({ clusterId }) => clusterId);
  if (cluster !== undefined && !ids.includes(cluster)) {
    throw new CommandFailed('CLUSTER_NOT_FOUND', describeUnknownCluster(cluster, ids));
  }
  const chosen = clusters.filter(({ clusterId }) => cluster === undefined || clusterId === cluster);
  const nodes = chosen.flatMap((entry) => entry.nodes.map(({ name }) => name));
  if (node !== undefined && !nodes.includes(node))
    throw new CommandFailed('NODE_NOT_FOUND', `Unknown node "${node}"${didYouMean(node, nodes)}`);
}
