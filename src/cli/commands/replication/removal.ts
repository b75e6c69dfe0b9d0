import type { Command } from 'commander';
import { throwOnUserErrors, type ApiClient } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql, type InputOf, type ResultOf } from '../../api/graphql.ts';
import { collectVmids } from '../../arguments.ts';
import { confirmByName } from '../../confirmation.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed } from '../../errors.ts';
import { pluralize } from '../../output/format.ts';
import { createNote, type Note } from '../../output/text.ts';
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
    cause
    removeAfter
  }
`);
export const deferredRemovalFields = graphql(`
  fragment KeptFields on DeferredRemoval {
    vmid
    name
    node
    sourceVmid
    cause
    removeAfter
    reasonCode
    reason
  }
`);

interface Removals {
  readonly remove: readonly ResultOf<typeof removalFields>[];
  readonly keep: readonly ResultOf<typeof deferredRemovalFields>[];
}

/** Formats one note for each template that will be removed or whose removal is postponed. */
export function describeRemovals({ remove, keep }: Removals): Note[] {
  return [
    ...remove.map(({ vmid, name, node, cause }) =>
      createNote('  remove ', `${vmid} ${name} on ${node} (${removalCauses[cause] ?? cause})`),
    ),
    ...keep.map(({ vmid, name, node, reasonCode, reason }) =>
      createNote('  keep   ', `${vmid} ${name} on ${node}: ${reasonCode}: ${reason}`),
    ),
  ];
}

export const removalCauses: Readonly<Record<string, string>> = {
  REPLACED: 'replaced by a newer replica',
  ORPHANED: 'its original no longer exists',
  RETIRED: 'its version was retired',
  RETIRED_ORIGINAL: 'ORIGINAL of a retired version',
  REQUESTED: 'requested',
};

interface RemoveOptions extends ApiOptions, WatchOptions {
  readonly cluster?: string;
  readonly dryRun?: boolean;
  readonly yes?: boolean;
}

export function registerRemove(group: Command, context: CliContext): void {
  const command = group
    .command('remove')
    .description('remove managed replicas (never originals)')
    .argument('<vmid...>', 'VMIDs of the replicas to remove', collectVmids)
    .option('--cluster <id>', 'cluster ID (required if there are multiple clusters)')
    .option('--dry-run', 'show which replicas would be removed or kept, without removing any')
    .option('--yes', 'skip confirmation (required without a terminal)');
  addApiOptions(addWatchOptions(command)).action((vmids: number[], options: RemoveOptions) =>
    removeReplicas(vmids, options, context),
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

async function removeReplicas(vmids: number[], options: RemoveOptions, context: CliContext): Promise<void> {
  await withApi(options, { ...context, runsJobs: !options.dryRun, needsClusters: true }, async (api) => {
    const { clusterId } = await selectCluster(api, options.cluster);
    const preview = await requestRemoval(api, { clusterId, vmids, dryRun: true });
    const { remove, keep } = preview;
    if (!options.json) writeBlocks(context, describeRemovals(preview));
    if (options.dryRun) {
      if (options.json) writeJson(context.stdout, { remove, keep });
      return;
    }
    if (remove.length === 0)
      throw new CommandFailed(
        'NOTHING_TO_REMOVE',
        'None of these replicas can be removed. Nothing was changed.',
      );
    const action = `remove ${pluralize(remove.length, 'replica')} from cluster ${clusterId}`;
    await confirmByName({ options, action, names: [clusterId] }, context);
    const { run } = await requestRemoval(api, { clusterId, vmids, confirm: clusterId });
    const runs = run ? await followRuns(api, [run], { options, context }) : [];
    printRuns(runs, { options, context });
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
