import type { Command } from 'commander';
import type { ClusterStatus } from '../../../prisma/generated/sqlite/enums.ts';
import type { ApiClient } from '../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import { graphql, type ResultOf } from '../api/graphql.ts';
import type { CliContext } from '../context.ts';
import { formatBytes, pluralize } from '../output/format.ts';
import { createTable } from '../output/table.ts';
import { createNote, styled } from '../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../output/writer.ts';

interface StatsOptions extends ApiOptions {
  readonly cluster?: string;
}

const statsDocument = graphql(`
  query ($clusterId: String) {
    stats(clusterId: $clusterId) {
      totalTemplates
      originalTemplates
      replicaTemplates
      classTemplates
      missingTemplates
      totalBytes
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

/** The figures, and how the clusters are that they are of. */
export interface StatsView extends Readonly<StatsResult['stats']> {
  readonly clusters: StatsResult['clusters'];
}

/** `hub stats`: how many templates of which kind, and where. */
export function registerStats(program: Command, surroundings: CliContext): void {
  const command = program
    .command('stats')
    .description('how many templates of which kind, and where')
    .option('--cluster <id>', 'of this cluster');
  addApiOptions(command).action(async (options: StatsOptions) => {
    const stats = await withApi(options, surroundings, (api) => readStats(api, options.cluster));
    if (options.json) writeJson(surroundings.stdout, stats);
    else writeBlocks(surroundings, describeStats(stats));
  });
}

/** The figures of one cluster or all. */
export async function readStats(api: ApiClient, clusterId?: string): Promise<StatsView> {
  const { stats, clusters } = await api.request(statsDocument, { clusterId });
  const counted = clusters.filter((cluster) => clusterId === undefined || cluster.clusterId === clusterId);
  return { ...stats, clusters: counted };
}

/** The figures for people. */
export function describeStats(stats: StatsView): Block[] {
  const { originalTemplates, replicaTemplates, classTemplates, missingTemplates } = stats;
  const parts = [
    pluralize(originalTemplates, 'original'),
    pluralize(replicaTemplates, 'replica'),
    pluralize(classTemplates, 'class template'),
  ];
  const missing = missingTemplates > 0 ? `, ${missingTemplates} of them missing` : '';
  const rows = stats.templatesByNode.map((one) => [one.node ?? 'unknown', one.count, formatSize(one.bytes)]);
  const size = formatSize(stats.totalBytes);
  return [
    createTable(['node', 'templates', 'size'], rows),
    `${pluralize(stats.totalTemplates, 'template')} (${parts.join(', ')})${missing}${size === null ? '' : `, ${size}`}`,
    ...stats.clusters.flatMap(describeStatusWarning),
  ];
}

/** Sizes are known once a scan has seen the disks: imported templates have none yet. */
function formatSize(bytes: bigint): string | null {
  return bytes === 0n ? null : formatBytes(bytes);
}

const statusWarnings: Readonly<Record<ClusterStatus, string | undefined>> = {
  ONLINE: undefined,
  DEGRADED: 'is degraded: of what its last scan did not see, the figures are old.',
  UNREACHABLE: 'is unreachable: its figures are those of before.',
  NEVER_SCANNED: 'was never scanned.',
};

/** Why the figures may be others. */
function describeStatusWarning({ clusterId, status }: StatsResult['clusters'][number]): Block[] {
  const doubt = statusWarnings[status];
  return doubt === undefined ? [] : [createNote(styled('yellow', '!'), `${clusterId} ${doubt}`)];
}
