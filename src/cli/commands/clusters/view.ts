import { formatEndpoint } from '../../../lib/endpoint.ts';
import { describeUnknownCluster, didYouMean } from '../../../lib/suggestions.ts';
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

/** The configured clusters as the last scan saw them. */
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

/** Clusters for people: a table, and how much there is of everything. */
export function describeClusters(clusters: readonly ClusterView[]): Block[] {
  if (clusters.length === 0) return [];
  const nodes = clusters.reduce((sum, cluster) => sum + cluster.nodes.length, 0);
  const templates = clusters.reduce((sum, cluster) => sum + cluster.templateCount, 0);
  return [
    createTable(
      ['cluster', 'host', 'version', 'nodes', 'templates', 'state', 'scanned'],
      clusters.map(clusterRow),
    ),
    `${pluralize(clusters.length, 'cluster')}, ${pluralize(nodes, 'node')}, ${pluralize(templates, 'template')}`,
  ];
}

/** What is to be said of each cluster besides, a line each: what its last scan failed with, and who paused it when. */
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

/** Of a cluster that was not reached nobody knows which nodes are up. */
function describeNodes({ status, nodes }: ClusterView): Cell {
  if (status === 'UNREACHABLE') return `${nodes.length} unknown`;
  return `${nodes.filter((node) => node.state === 'ONLINE').length}/${nodes.length} online`;
}

/** What is out of the ordinary; nothing where all is well. */
function describeState({ status, paused, quorate }: ClusterView): Cell {
  if (status === 'UNREACHABLE') return styled('red', formatEnum(status));
  if (quorate === false) return styled('red', 'no quorum');
  if (paused) return styled('yellow', 'paused');
  return status === 'ONLINE' ? null : styled('yellow', formatEnum(status));
}

/**
 * The cluster that a command is about: the one that is named, or the only one there is.
 *
 * @throws {CommandFailed} CLUSTER_NOT_FOUND, NO_CLUSTERS
 * @throws {UsageError} when there are several and none is named
 */
export async function selectCluster(api: ApiClient, given: string | undefined): Promise<ClusterView> {
  const clusters = await listClusters(api);
  const ids = clusters.map(({ clusterId }) => clusterId);
  const found = given === undefined ? clusters : clusters.filter(({ clusterId }) => clusterId === given);
  const [first, ...more] = found;
  if (clusters.length === 0) throw noClustersError();
  if (first === undefined)
    throw new CommandFailed('CLUSTER_NOT_FOUND', describeUnknownCluster(given ?? '', ids));
  if (more.length > 0) throw new UsageError(`Say which cluster: ${ids.join(', ')}.`);
  return first;
}

/**
 * Whether what was asked about exists: asked where nothing was found, since rows may be left of clusters that nobody
 * configures any more.
 *
 * @throws {CommandFailed} CLUSTER_NOT_FOUND, NODE_NOT_FOUND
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
  const nodes = chosen.flatMap((one) => one.nodes.map(({ name }) => name));
  if (node !== undefined && !nodes.includes(node))
    throw new CommandFailed('NODE_NOT_FOUND', `There is no node "${node}"${didYouMean(node, nodes)}`);
}
