import type { Command } from 'commander';
import { addApiOptions, withApi, type ClusterOptions } from '../api/connection.ts';
import { graphql } from '../api/graphql.ts';
import { parseDurationArgument, parsePositiveInt, parseVmidArgument } from '../arguments.ts';
import type { CliContext } from '../context.ts';
import { formatEnum } from '../output/format.ts';
import { createTable, toDateCell } from '../output/table.ts';
import { writeBlocks, writeJson } from '../output/writer.ts';
import { assertClusterAndNodeExist } from './clusters/view.ts';

interface HistoryOptions extends ClusterOptions {
  readonly limit: number;
  /** Maximum age of the changes to show, in milliseconds. */
  readonly since?: number;
}

export function registerHistory(group: Command, context: CliContext): void {
  const command = group
    .command('history')
    .description('show changes to templates, newest first')
    .argument('[vmid]', 'VMID (default: all templates)', parseVmidArgument)
    .option('--cluster <id>', 'filter by cluster')
    .option('--since <duration>', 'maximum age of the changes, such as 12h or 30d', parseDurationArgument)
    .option('--limit <number>', 'number of changes to show, up to 100', parsePositiveInt, 20);
  addApiOptions(command).action((vmid: number | undefined, options: HistoryOptions) =>
    printHistory(vmid, options, context),
  );
}

const historyDocument = graphql(`
  query ($first: Int, $clusterId: String, $vmid: Int, $since: DateTime) {
    templateChanges(first: $first, clusterId: $clusterId, vmid: $vmid, since: $since) {
      nodes {
        databaseId
        at
        kind
        clusterId
        vmid
        name
        node
        fromNode
        detail
        runId
      }
    }
  }
`);

async function printHistory(
  vmid: number | undefined,
  options: HistoryOptions,
  context: CliContext,
): Promise<void> {
  const since =
    options.since === undefined ? undefined : new Date(context.clock.now() - options.since).toISOString();
  const variables = { first: Math.min(options.limit, 100), clusterId: options.cluster, vmid, since };
  const changes = await withApi(options, context, async (api) => {
    const { nodes } = (await api.request(historyDocument, variables)).templateChanges;
    if (nodes.length === 0) await assertClusterAndNodeExist(api, options);
    return nodes;
  });
  if (options.json) return writeJson(context.stdout, changes);
  const rows = changes.map((change) => [
    toDateCell(change.at),
    change.clusterId,
    change.vmid,
    change.name,
    [change.fromNode, change.node].filter(Boolean).join(' → '),
    [formatEnum(change.kind), change.detail].filter(Boolean).join(': '),
    change.runId,
  ]);
  const headings = ['time', 'cluster', 'vmid', 'name', 'node', 'change', 'run'];
  writeBlocks(context, [rows.length === 0 ? 'No changes found.' : createTable(headings, rows, ['run'])]);
}
