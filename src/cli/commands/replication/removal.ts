import type { Command } from 'commander';
import { throwOnUserErrors, type ApiClient } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql, type InputOf, type ResultOf } from '../../api/graphql.ts';
import { collectVmids } from '../../arguments.ts';
import { confirmByName } from '../../confirmation.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed } from '../../errors.ts';
import { pluralize } from '../../output/format.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { selectCluster } from '../clusters/view.ts';
import { runFields } from './run-view.ts';
import {
  addWatchOptions,
  followRuns,
  assertRunsSucceeded,
  printRuns,
  type WatchOptions,
} from './run-watcher.ts';

export const removalFields = graphql(`
  fragment RemovalFields on ReplicaRemoval {
    vmid
    name
    node
    sourceVmid
    why
    goesAt
  }
`);
export const deferredRemovalFields = graphql(`
  fragment KeptFields on KeptReplica {
    vmid
    name
    node
    sourceVmid
    why
    goesAt
    reasonCode
    reason
  }
`);

interface Removals {
  readonly remove: readonly ResultOf<typeof removalFields>[];
  readonly keep: readonly ResultOf<typeof deferredRemovalFields>[];
}

/** What goes and what stays, line by line. */
export function describeRemovals({ remove, keep }: Removals): string[] {
  return [
    ...remove.map(
      ({ vmid, name, node, why }) => `  remove  ${vmid} ${name} on ${node} (${removalCauses[why] ?? why})`,
    ),
    ...keep.map(
      ({ vmid, name, node, reasonCode, reason }) =>
        `  keep    ${vmid} ${name} on ${node}: ${reasonCode}: ${reason}`,
    ),
  ];
}

const removalCauses: Readonly<Record<string, string>> = {
  REPLACED: 'a newer one takes its place',
  ORPHANED: 'its original is gone',
  RETIRED: 'its version was retired',
  RETIRED_ORIGINAL: 'the ORIGINAL of a version that was retired',
  REQUESTED: 'asked for',
};

interface RemoveOptions extends ApiOptions, WatchOptions {
  readonly cluster?: string;
  readonly dryRun?: boolean;
  readonly yes?: boolean;
}

/** `hub replicate remove`: replicas that are not wanted any more. */
export function registerRemove(group: Command, surroundings: CliContext): void {
  const command = group
    .command('remove')
    .description('remove replicas that Template Hub made; originals are never removed')
    .argument('<vmid...>', 'VMIDs of the replicas', collectVmids)
    .option('--cluster <id>', 'their cluster, where there are several')
    .option('--dry-run', 'only say what would go and what would stay')
    .option('--yes', 'do not ask; needed where there is no terminal');
  addApiOptions(addWatchOptions(command)).action((vmids: number[], options: RemoveOptions) =>
    removeReplicas(vmids, options, surroundings),
  );
}

const removeDocument = graphql(
  `
    mutation ($input: RemoveReplicasInput!) {
      payload: removeReplicas(input: $input) {
        run {
          ...RunFields
        }
        remove {
          ...RemovalFields
        }
        keep {
          ...KeptFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [runFields, removalFields, deferredRemovalFields],
);

async function removeReplicas(
  vmids: number[],
  options: RemoveOptions,
  surroundings: CliContext,
): Promise<void> {
  await withApi(options, { ...surroundings, runsJobs: !options.dryRun, needsClusters: true }, async (api) => {
    const { clusterId } = await selectCluster(api, options.cluster);
    const looked = await requestRemoval(api, { clusterId, vmids, dryRun: true });
    const { remove, keep } = looked;
    if (!options.json) writeBlocks(surroundings, describeRemovals(looked));
    if (options.dryRun) {
      if (options.json) writeJson(surroundings.stdout, { remove, keep });
      return;
    }
    if (remove.length === 0)
      throw new CommandFailed('NOTHING_TO_REMOVE', 'None of these can be removed; nothing was done.');
    const action = `remove ${pluralize(remove.length, 'replica')} of cluster ${clusterId}`;
    await confirmByName({ options, action, names: [clusterId] }, surroundings);
    const { run } = await requestRemoval(api, { clusterId, vmids, confirm: clusterId });
    const runs = run ? await followRuns(api, [run], { options, surroundings }) : [];
    printRuns(runs, { options, surroundings });
    assertRunsSucceeded(runs);
  });
}

async function requestRemoval(
  api: ApiClient,
  input: InputOf<typeof removeDocument>,
): Promise<ResultOf<typeof removeDocument>['payload']> {
  const { payload } = await api.request(removeDocument, { input });
  throwOnUserErrors(payload.userErrors);
  return payload;
}
