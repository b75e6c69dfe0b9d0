import type { Command } from 'commander';
import { graphql } from '../api/graphql.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/open-api.ts';
import type { HubApi } from '../api/hub-api.ts';
import { writeBlocks, writeJson } from '../output.ts';
import { makeTable, toMoment } from '../output/table.ts';
import type { Surroundings } from '../surroundings.ts';
import { count } from '../words.ts';

/** `hub servers`: who shares the clusters of the database. */
export function registerServers(program: Command, surroundings: Surroundings): void {
  const command = program
    .command('servers')
    .description('which servers share the clusters of the database, and who works on which');
  addApiOptions(command).action(async (options: ApiOptions) => {
    const servers = await withApi(options, surroundings, listServers);
    if (options.json) return writeJson(surroundings.stdout, servers);
    const rows = servers.map(({ host, process, startedAt, clusters }) => [
      host,
      process,
      toMoment(startedAt),
      clusters.join(', '),
    ]);
    writeBlocks(surroundings, [
      ...(rows.length > 0 ? [makeTable(['server', 'process', 'since', 'works on'], rows)] : []),
      count(servers.length, 'server'),
    ]);
  });
}

async function listServers(api: HubApi) {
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
  const { servers } = await api.ask(document, {});
  return servers.map(({ clusters, ...server }) => ({
    ...server,
    clusters: clusters.map(({ clusterId }) => clusterId),
  }));
}
