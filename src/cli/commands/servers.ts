import type { Command } from 'commander';
import type { ApiClient } from '../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import { graphql } from '../api/graphql.ts';
import type { CliContext } from '../context.ts';
import { pluralize } from '../output/format.ts';
import { createTable, toDateCell } from '../output/table.ts';
import { writeBlocks, writeJson } from '../output/writer.ts';

/** `hub servers`: who shares the clusters of the database. */
export function registerServers(program: Command, surroundings: CliContext): void {
  const command = program
    .command('servers')
    .description('which servers share the clusters of the database, and who works on which');
  addApiOptions(command).action(async (options: ApiOptions) => {
    const servers = await withApi(options, surroundings, listServers);
    if (options.json) return writeJson(surroundings.stdout, servers);
    const rows = servers.map(({ host, process, startedAt, clusters }) => [
      host,
      process,
      toDateCell(startedAt),
      clusters.join(', '),
    ]);
    writeBlocks(surroundings, [
      ...(rows.length > 0 ? [createTable(['server', 'process', 'since', 'works on'], rows)] : []),
      pluralize(servers.length, 'server'),
    ]);
  });
}

async function listServers(api: ApiClient) {
  const document = graphql(`
    {
      servers {
        host
        process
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
