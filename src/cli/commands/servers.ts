import type { Command } from 'commander';
import type { ApiClient } from '../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import { graphql } from '../api/graphql.ts';
import type { CliContext } from '../context.ts';
import { pluralize } from '../output/format.ts';
import { createTable, toDateCell } from '../output/table.ts';
import { writeBlocks, writeJson } from '../output/writer.ts';

export function registerServers(command: Command, context: CliContext): void {
  addApiOptions(command).action(async (options: ApiOptions) => {
    const servers = await withApi(options, context, listServers);
    if (options.json) {
      writeJson(context.stdout, servers);
      return;
    }
    const rows = servers.map(({ host, pid, startedAt, clusters }) => [
      host,
      pid,
      toDateCell(startedAt),
      clusters.join(', '),
    ]);
    writeBlocks(context, [
      ...(rows.length > 0 ? [createTable(['server', 'pid', 'started', 'clusters'], rows)] : []),
      pluralize(servers.length, 'server'),
    ]);
  });
}

async function listServers(api: ApiClient) {
  const document = graphql(`
    {
      servers {
        host
        pid
        startedAt
        clusters {
          clusterId
        }
      }
    }
  `);
  const { servers } = await api.request(document, {});
  return servers.map(({ clusters, ...server }) => ({
    ...server,
    clusters: clusters.map(({ clusterId }) => clusterId),
  }));
}
