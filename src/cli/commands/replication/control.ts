import type { Command } from 'commander';
import { throwOnUserErrors } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql } from '../../api/graphql.ts';
import { parsePositiveInt } from '../../arguments.ts';
import type { CliContext } from '../../context.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { clusterFields, selectCluster } from '../clusters/view.ts';
import { encodeRunId, runFields } from './run-view.ts';
import {
  addWatchOptions,
  followRuns,
  assertRunsSucceeded,
  printRuns,
  type WatchOptions,
} from './run-watcher.ts';

const runCommands = {
  cancel: {
    document: graphql(
      `
        mutation ($input: CancelReplicationRunInput!) {
          payload: cancelReplicationRun(input: $input) {
            run {
              ...RunFields
            }
            userErrors {
              code
              message
            }
          }
        }
      `,
      [runFields],
    ),
    description: 'stop a run and take back what is half made',
  },
  retry: {
    document: graphql(
      `
        mutation ($input: RetryReplicationRunInput!) {
          payload: retryReplicationRun(input: $input) {
            run {
              ...RunFields
            }
            userErrors {
              code
              message
            }
          }
        }
      `,
      [runFields],
    ),
    description: 'do again what failed in a run, showing progress',
  },
} as const;

/** `hub replicate cancel` and `hub replicate retry`. */
export function registerRunControl(
  group: Command,
  verb: keyof typeof runCommands,
  surroundings: CliContext,
): void {
  const { document, description } = runCommands[verb];
  const command = group
    .command(verb)
    .description(description)
    .argument('<run>', 'number of the run', parsePositiveInt);
  addApiOptions(addWatchOptions(command)).action((runId: number, options: ApiOptions & WatchOptions) =>
    withApi(options, { ...surroundings, runsJobs: true }, async (api) => {
      const { payload } = await api.request(document, { input: { runId: encodeRunId(runId) } });
      throwOnUserErrors(payload.userErrors);
      const asked = payload.run ? [payload.run] : [];
      const runs = await followRuns(api, asked, { options, surroundings });
      printRuns(runs, { options, surroundings });
      if (verb === 'retry') assertRunsSucceeded(runs);
    }),
  );
}

const pauseCommands = {
  pause: {
    document: graphql(
      `
        mutation ($input: PauseReplicationInput!) {
          payload: pauseReplication(input: $input) {
            cluster {
              ...ClusterFields
            }
            userErrors {
              code
              message
            }
          }
        }
      `,
      [clusterFields],
    ),
    description: 'hold the replication of a cluster: what is under way is finished, nothing begins',
    say: (id: string) => [
      `Replication of ${id} is paused: what is under way is finished, nothing begins.`,
      `Let it go on with: hub replicate resume ${id}`,
    ],
  },
  resume: {
    document: graphql(
      `
        mutation ($input: ResumeReplicationInput!) {
          payload: resumeReplication(input: $input) {
            cluster {
              ...ClusterFields
            }
            userErrors {
              code
              message
            }
          }
        }
      `,
      [clusterFields],
    ),
    description: 'let the replication of a cluster go on',
    say: (id: string) => [`Replication of ${id} goes on. See: hub replicate plan --cluster ${id}`],
  },
} as const;

/** `hub replicate pause` and `hub replicate resume`. */
export function registerPause(
  group: Command,
  verb: keyof typeof pauseCommands,
  surroundings: CliContext,
): void {
  const { document, description, say } = pauseCommands[verb];
  const command = group
    .command(verb)
    .description(description)
    .argument('[cluster]', 'id of the cluster, where there are several');
  addApiOptions(command).action(async (given: string | undefined, options: ApiOptions) => {
    const cluster = await withApi(options, { ...surroundings, needsClusters: true }, async (api) => {
      const { clusterId } = await selectCluster(api, given);
      const { payload } = await api.request(document, { input: { clusterId } });
      throwOnUserErrors(payload.userErrors);
      return payload.cluster;
    });
    if (options.json) writeJson(surroundings.stdout, cluster);
    else if (cluster) writeBlocks(surroundings, say(cluster.clusterId));
  });
}
