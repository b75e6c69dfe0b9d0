import type { Command } from 'commander';
import { addApiOptions, withApi, type ClusterOptions } from '../api/connection.ts';
import { graphql } from '../api/graphql.ts';
import {
  parseDurationArgument,
  parsePositiveInt,
  parseTemplateArgument,
  type TemplateReference,
} from '../arguments.ts';
import type { CliContext } from '../context.ts';
import { getTemplateStateLabel } from '../output/format.ts';
import { createTable, toDateCell } from '../output/table.ts';
import { writeBlocks, writeJson } from '../output/writer.ts';
import { resolveOriginal } from './originals.ts';

interface HistoryOptions extends ClusterOptions {
  readonly limit: number;
  /** Maximum age of the changes to show, in milliseconds. */
  readonly since?: number;
}

export function registerHistory(group: Command, context: CliContext): void {
  const command = group
    .command('history')
    .description('show changes to templates, newest first')
    .argument('[template]', "an original's name, or any VMID (default: all)", parseTemplateArgument)
    .option('--cluster <id>', 'filter by cluster')
    .option('--since <duration>', 'maximum age of the changes, such as 12h or 30d', parseDurationArgument)
    .option('--limit <number>', 'number of changes to show, up to 100', parsePositiveInt, 20);
  addApiOptions(command).action((reference: TemplateReference | undefined, options: HistoryOptions) =>
    printHistory(reference, options, context),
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
  reference: TemplateReference | undefined,
  options: HistoryOptions,
  context: CliContext,
): Promise<void> {
  const since =
    options.since === undefined ? undefined : new Date(context.clock.now() - options.since).toISOString();
  const changes = await withApi(options, context, async (api) => {
    const { cluster, limit } = options;
    const filter =
      reference === undefined
        ? { clusterId: cluster }
        : await resolveOriginal(api, reference, { cluster, includeDeleted: true });
    const variables = { ...filter, first: Math.min(limit, 100), since };
    return (await api.request(historyDocument, variables)).templateChanges.nodes;
  });
  if (options.json) {
    writeJson(context.stdout, changes);
    return;
  }
  const rows = changes.map((change) => [
    toDateCell(change.at),
    change.clusterId,
    change.vmid,
    change.name,
    [change.fromNode, change.node].filter(Boolean).join(' → '),
    [getTemplateStateLabel(change.kind), change.detail].filter(Boolean).join(': '),
    change.runId,
  ]);
  const headings = ['time', 'cluster', 'vmid', 'name', 'node', 'change', 'run'];
  writeBlocks(context, [rows.length === 0 ? 'No changes found.' : createTable(headings, rows, ['run'])]);
}
