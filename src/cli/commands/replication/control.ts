import type { Command } from 'commander';
import { mutate, type ApiClient } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql, mutation } from '../../api/graphql.ts';
import { parsePositiveInt } from '../../arguments.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed, UsageError } from '../../errors.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { clusterFields, selectCluster } from '../clusters/view.ts';
import { runFields } from './run-view.ts';
import {
  addWatchOptions,
  followReplication,
  followRuns,
  assertRunsSucceeded,
  printRuns,
  type WatchOptions,
} from './run-watcher.ts';

const runCommands = {
  cancel: {
    document: graphql(mutation('cancelReplicationRun', 'run { ...RunFields }'), [runFields]),
    description: 'cancel a run and delete its partially created guests',
  },
  retry: {
    document: graphql(mutation('retryReplicationRun', 'run { ...RunFields }'), [runFields]),
    description: 'retry the failed steps of a run',
  },
} as const;

/** Registers `template-hub replicate cancel` or `template-hub replicate retry`. */
export function registerRunControl(
  group: Command,
  verb: keyof typeof runCommands,
  context: CliContext,
): void {
  const { document, description } = runCommands[verb];
  const command = group.command(verb).description(description).argument('<run>', 'run ID', parsePositiveInt);
  addApiOptions(addWatchOptions(command)).action((runId: number, options: ApiOptions & WatchOptions) =>
    withApi(options, { ...context, runsJobs: true }, async (api) => {
      const { run } = await mutate(api, document, { id: String(runId) });
      const queued = run ? [run] : [];
      const follow = verb === 'retry' ? followReplication : followRuns;
      const runs = await follow(api, queued, { options, context });
      printRuns(runs, { options, context });
      if (verb === 'retry') assertRunsSucceeded(runs);
    }),
  );
}

const pauseCommands = {
  pause: {
    document: graphql(mutation('pauseReplication', 'cluster { ...ClusterFields }'), [clusterFields]),
    description: 'pause replication after active steps finish',
    describeResult: (id: string) => [
      `Paused replication on ${id}. Active steps will finish; no new steps will start.`,
      `Resume with: template-hub replicate resume ${id}`,
    ],
  },
  resume: {
    document: graphql(mutation('resumeReplication', 'cluster { ...ClusterFields }'), [clusterFields]),
    description: 'resume replication on a cluster',
    describeResult: (id: string) => [
      `Resumed replication on ${id}. See: template-hub replicate plan --cluster ${id}`,
    ],
  },
} as const;

/** Registers `template-hub replicate pause` or `template-hub replicate resume`. */
export function registerPause(group: Command, verb: keyof typeof pauseCommands, context: CliContext): void {
  const { document, description, describeResult } = pauseCommands[verb];
  const command = group
    .command(verb)
    .description(description)
    .argument('[cluster]', 'cluster ID (required if there are multiple clusters)')
    .option('--cluster <id>', 'same as the cluster argument');
  addApiOptions(command).action(
    async (argument: string | undefined, options: ApiOptions & { cluster?: string }) => {
      const requestedId = options.cluster ?? argument;
      if (argument !== undefined && argument !== requestedId)
        throw new UsageError(`Specify one cluster: ${argument} or ${requestedId}.`);
      const cluster = await withApi(options, { ...context, needsClusters: true }, async (api) => {
        const { clusterId } = await selectCluster(api, requestedId);
        const payload = await mutate(api, document, { clusterId });
        if (verb === 'resume') await assertNoPolicyPause(api, clusterId);
        return payload.cluster;
      });
      if (options.json) writeJson(context.stdout, cluster);
      else if (cluster) writeBlocks(context, describeResult(cluster.clusterId));
    },
  );
}

const policyPauseDocument = graphql(`
  query ($clusterId: String!) {
    cluster(clusterId: $clusterId) {
      policy: replicationPolicy {
        paused
      }
    }
  }
`);

async function assertNoPolicyPause(api: ApiClient, clusterId: string): Promise<void> {
  const { cluster } = await api.request(policyPauseDocument, { clusterId });
  if (!cluster?.policy?.paused) return;
  throw new CommandFailed(
    'PAUSED',
    `Replication of ${clusterId} is still paused by its policy.\nRemove "paused: true" from the clusters file and from any stored policy.\nSee: template-hub replicate policy ${clusterId}`,
  );
}
