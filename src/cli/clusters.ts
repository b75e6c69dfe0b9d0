import { graphql, type ResultOf } from './api/graphql.ts';
import { formatEndpoint } from '../lib/endpoint.ts';
import type { HubApi } from './api/hub-api.ts';
import type { Block } from './output.ts';
import { paint } from './output/line.ts';
import { makeNote } from './output/note.ts';
import { makeTable, toMoment, type Cell } from './output/table.ts';
import { count, toWords } from './words.ts';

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

export type ClusterShown = ResultOf<typeof clusterFields>;

/** The configured clusters as the last scan saw them. */
export async function listClusters(api: HubApi): Promise<ClusterShown[]> {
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
  return (await api.ask(document, {})).clusters;
}

/** Clusters for people: a table, and how much there is of everything. */
export function describeClusters(clusters: readonly ClusterShown[]): Block[] {
  if (clusters.length === 0) return [];
  const nodes = clusters.reduce((sum, cluster) => sum + cluster.nodes.length, 0);
  const templates = clusters.reduce((sum, cluster) => sum + cluster.templateCount, 0);
  return [
    makeTable(
      ['cluster', 'host', 'version', 'nodes', 'templates', 'state', 'scanned'],
      clusters.map(describeCluster),
    ),
    `${count(clusters.length, 'cluster')}, ${count(nodes, 'node')}, ${count(templates, 'template')}`,
  ];
}

/** What is to be said of each cluster besides, a line each: what its last scan failed with, and who paused it when. */
export function describeClusterNotes(clusters: readonly ClusterShown[]): Block[] {
  return clusters.flatMap(({ clusterId, lastErrorMessage, pausedAt, pausedBy }) => {
    const by = pausedBy === null ? '' : ` by ${pausedBy}`;
    return [
      ...(lastErrorMessage === null
        ? []
        : [makeNote(paint('red', '✗'), `${clusterId}: ${lastErrorMessage}`)]),
      ...(pausedAt === null
        ? []
        : [makeNote(paint('yellow', '!'), `${clusterId}: paused since ${pausedAt}${by}`)]),
    ];
  });
}

function describeCluster(cluster: ClusterShown): Cell[] {
  return [
    cluster.clusterId,
    formatEndpoint(cluster),
    cluster.version,
    describeNodes(cluster),
    cluster.templateCount,
    describeState(cluster),
    toMoment(cluster.lastScanAt),
  ];
}

/** Of a cluster that was not reached nobody knows which nodes are up. */
function describeNodes({ status, nodes }: ClusterShown): Cell {
  if (status === 'UNREACHABLE') return `${nodes.length} unknown`;
  return `${nodes.filter((node) => node.state === 'ONLINE').length}/${nodes.length} online`;
}

/** What is out of the ordinary; nothing where all is well. */
function describeState({ status, paused, quorate }: ClusterShown): Cell {
  if (status === 'UNREACHABLE') return paint('red', toWords(status));
  if (quorate === false) return paint('red', 'no quorum');
  if (paused) return paint('yellow', 'paused');
  return status === 'ONLINE' ? null : paint('yellow', toWords(status));
}
