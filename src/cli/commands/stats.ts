import type { Command } from 'commander';
import type { ClusterStatus } from '../../../prisma/types.ts';
import type { ApiClient } from '../api/client.ts';
import { addApiOptions, withApi, type ClusterOptions } from '../api/connection.ts';
import { graphql, type ResultOf } from '../api/graphql.ts';
import type { CliContext } from '../context.ts';
import { formatBytes, pluralize } from '../output/format.ts';
import { createTable } from '../output/table.ts';
import { createNote, styled } from '../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../output/writer.ts';

const statsDocument = graphql(`
  query ($clusterId: String) {
    stats(clusterId: $clusterId) {
      totalTemplates
      originalTemplates
      replicaTemplates
      classTemplates
      missingTemplates
      totalBytes
      replicaBytes
      previousImageBytes
      templatesByNode {
        node
        count
        bytes
      }
    }
    clusters {
      clusterId
      status
      statusSince
    }
  }
`);

type StatsResult = ResultOf<typeof statsDocument>;

/** Template statistics, with the status of each cluster included in the counts. */
export interface StatsView extends Readonly<StatsResult['stats']> {
  readonly clusters: StatsResult['clusters'];
}

export function registerStats(command: Command, context: CliContext): void {
  command.option('--cluster <id>', 'filter by cluster');
  addApiOptions(command).action(async (options: ClusterOptions) => {
    const stats = await withApi(options, context, (api) => readStats(api, options.cluster));
    if (options.json) writeJson(context.stdout, stats);
    else writeBlocks(context, describeStats(stats));
  });
}

/** Fetches statistics for one cluster or all clusters. */
export async function readStats(api: ApiClient, clusterId?: string): Promise<StatsView> {
  const { stats, clusters } = await api.request(statsDocument, { clusterId });
  const counted = clusters.filter((cluster) => clusterId === undefined || cluster.clusterId === clusterId);
  return { ...stats, clusters: counted };
}

export function describeStats(stats: StatsView): Block[] {
  const { originalTemplates, replicaTemplates, classTemplates, missingTemplates } = stats;
  const parts = [
    pluralize(originalTemplates, 'original'),
    pluralize(replicaTemplates, 'replica'),
    pluralize(classTemplates, 'class template'),
  ];
  const missing = missingTemplates > 0 ? [`Not counted: ${missingTemplates} deleted`] : [];
  const rows = stats.templatesByNode.map((entry) => [
    entry.node ?? 'unknown',
    entry.count,
    formatSize(entry.bytes),
  ]);
  const size = formatSize(stats.totalBytes);
  return [
    createTable(['node', 'templates and replicas', 'size'], rows),
    `${pluralize(stats.totalTemplates, 'template')} (${parts.join(', ')})${size === null ? '' : `, ${size}`}`,
    ...describeReplicaSpace(stats),
    ...missing,
    ...stats.clusters.flatMap(describeStatusWarning),
  ];
}

function describeReplicaSpace({ replicaBytes, previousImageBytes }: StatsView): Block[] {
  if (replicaBytes + previousImageBytes === 0n) return [];
  return [
    `Provisioned: ${formatBytes(replicaBytes)} for replicas, ${formatBytes(previousImageBytes)} for previous images`,
  ];
}

/** Formats a size, or returns null if it is unknown. Imported templates have no size until scanned. */
function formatSize(bytes: bigint): string | null {
  return bytes === 0n ? null : formatBytes(bytes);
}

const statusWarnings: Readonly<Record<ClusterStatus, string | undefined>> = {
  ONLINE: undefined,
  DEGRADED: 'is degraded; some counts may be out of date.',
  UNREACHABLE: 'could not be scanned; showing the last known counts.',
  NEVER_SCANNED: 'has never been scanned.',
};

/** Warns if a cluster's statistics may be out of date. */
function describeStatusWarning({ clusterId, status }: StatsResult['clusters'][number]): Block[] {
  const warning = statusWarnings[status];
  return warning === undefined ? [] : [createNote(styled('yellow', '!'), `${clusterId} ${warning}`)];
}
