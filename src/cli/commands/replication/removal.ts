import type { Command } from 'commander';
import { describeExclusion } from '../../../domain/exclusion.ts';
import { mutate, type ApiClient } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql, mutation, type ResultOf } from '../../api/graphql.ts';
import { collectTemplates, collectVmids, type TemplateReference } from '../../arguments.ts';
import { confirmByName } from '../../confirmation.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed, UsageError } from '../../errors.ts';
import { formatExamples } from '../../help.ts';
import { pluralize } from '../../output/format.ts';
import { createNote, describeCommands, styled, type Note } from '../../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../../output/writer.ts';
import { clusterOption, hasTemplateOrCopies, locateCluster } from '../clusters/locate.ts';
import { scanClusters } from '../clusters/scan.ts';
import { isDeletedName, resolveOriginals } from '../originals.ts';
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
  REPLACED: 'another template replaces it',
  EXPIRED: 'its retention period has ended',
  ORPHANED: 'its original was deleted',
  RETIRED: 'its version was retired',
  RETIRED_ORIGINAL: 'ORIGINAL of a retired version',
  REQUESTED: 'requested',
};

interface RemoveOptions extends ApiOptions, WatchOptions {
  readonly cluster?: string;
  readonly source?: TemplateReference[];
  readonly excluded?: boolean;
  readonly storage?: string;
  readonly all?: boolean;
  readonly excludeSources?: boolean;
  readonly dryRun?: boolean;
  readonly yes?: boolean;
}

const examples = formatExamples(
  'replicate remove 90000 90001',
  'replicate remove --source noble --exclude-sources',
  'replicate remove --storage old',
  'replicate remove --all --dry-run',
);

export function registerRemove(group: Command, context: CliContext): void {
  const command = group
    .command('remove')
    .description('remove managed replicas (never originals)')
    .argument('[vmid...]', 'VMIDs of the replicas to remove', collectVmids)
    .option(
      '--source <template...>',
      'remove every replica of the originals with these names or VMIDs',
      collectTemplates,
    )
    .option('--excluded', 'remove the replicas that the policy excludes')
    .option('--storage <id>', 'remove the replicas on this storage, and list what stays on it')
    .option('--all', 'remove every replica except previous images and last copies')
    .option(
      '--exclude-sources',
      'stop copying the originals and their rebuilds, by excluding their names in the policy',
    )
    .option(...clusterOption)
    .option('--dry-run', 'show which replicas would be removed or kept, without removing any')
    .option('--yes', 'skip confirmation (required without a terminal)')
    .addHelpText('after', examples);
  addApiOptions(addWatchOptions(command)).action((vmids: number[], options: RemoveOptions) =>
    removeReplicas(vmids, options, context),
  );
}

const removeDocument = graphql(
  mutation(
    'removeReplicas',
    'run { ...RunFields } remove { ...RemovalFields } keep { ...KeptFields } remaining { code clusterId guests { vmid name node } reason commands } warnings excludedNames digest',
  ),
  [runFields, removalFields, deferredRemovalFields],
);

async function removeReplicas(vmids: number[], options: RemoveOptions, context: CliContext): Promise<void> {
  const { source, excluded, storage, all, excludeSources } = options;
  if ([vmids.length > 0, source, excluded, storage, all].filter(Boolean).length !== 1)
    throw new UsageError('Specify exactly one of: replica VMIDs, --source, --excluded, --storage or --all.');
  await withApi(options, { ...context, runsJobs: !options.dryRun, needsClusters: true }, async (api) => {
    const has = source && hasTemplateOrCopies;
    const clusterId = await locateCluster(api, source ?? vmids, {
      cluster: options.cluster,
      has,
      scan: true,
    });
    const sources = source && (await resolveSources(api, clusterId, source));
    const selection = { vmids: vmids.length > 0 ? vmids : undefined, ...sources, excluded, storage, all };
    const { remove, keep, remaining, warnings, excludedNames, digest } = await mutate(api, removeDocument, {
      clusterId,
      ...selection,
      excludeSources,
      dryRun: true,
    });
    if (!options.json)
      writeBlocks(context, [
        `In cluster ${clusterId}:`,
        ...describePreview({ remove, keep, warnings, excludedNames }, options),
        ...remaining.flatMap(describeRemaining),
      ]);
    if (options.dryRun) {
      if (options.json) writeJson(context.stdout, { clusterId, remove, keep, remaining, warnings });
      return;
    }
    if (remove.length === 0 && !stopsCopying(options)) {
      if (keep.length > 0 || excludeSources || selection.vmids)
        throw new CommandFailed(
          'NOTHING_TO_REMOVE',
          'None of these replicas can be removed. Nothing was changed.',
        );
      if (options.json) writeJson(context.stdout, []);
      return;
    }
    const removal = `remove ${pluralize(remove.length, 'replica')} from cluster ${clusterId}`;
    const action = stopsCopying(options) ? `stop copying ${source?.join(', ')} and ${removal}` : removal;
    await confirmByName({ options, action, names: [clusterId] }, context);
    const { run } = await mutate(api, removeDocument, {
      clusterId,
      ...selection,
      previewedVmids: remove.map(({ vmid }) => vmid),
      expectedDigest: digest,
      excludeSources,
      confirm: clusterId,
    });
    const runs = run ? await followRuns(api, [run], { options, context }) : [];
    printRuns(runs, { options, context });
    assertRunsSucceeded(runs);
  });
}

/** Selects a deleted original by its name, because it may have had several VMIDs, which others may have taken. */
async function resolveSources(api: ApiClient, cluster: string, references: readonly TemplateReference[]) {
  const names = references.filter((reference) => typeof reference === 'string');
  if (names.length > 0) await scanClusters(api, cluster);
  const deletedSources: string[] = [];
  for (const name of names) if (await isDeletedName(api, cluster, name)) deletedSources.push(name);
  const existing = references.filter((reference) => !deletedSources.some((name) => name === reference));
  const { vmids: sourceVmids } = await resolveOriginals(api, existing, { cluster });
  return { sourceVmids, ...(deletedSources.length > 0 && { deletedSources }) };
}

type RemainingGroup = ResultOf<typeof removeDocument>['payload']['remaining'][number];

function describeRemaining({ guests, reason, commands }: RemainingGroup): Block[] {
  return [
    '',
    ...guests.map(({ vmid, name, node }) => createNote('  stays  ', `${vmid} ${name} on ${node}`)),
    createNote('   ', reason),
    ...describeCommands(commands, '    '),
  ];
}

/** Returns whether the command is about given originals, which are excluded whatever replicas they have by then. */
function stopsCopying({ source, excludeSources }: RemoveOptions): boolean {
  return source !== undefined && excludeSources === true;
}

interface Preview extends Removals {
  readonly warnings: readonly string[];
  readonly excludedNames: readonly string[];
}

function describePreview(preview: Preview, options: RemoveOptions): Block[] {
  const { warnings, excludedNames } = preview;
  const { excluded, storage, excludeSources } = options;
  const removals = describeRemovals(preview);
  const notes = [
    ...(removals.length > 0 ? removals : ['No replicas to remove.']),
    ...warnings.map((text) => createNote(styled('yellow', '!'), text)),
  ];
  if (preview.remove.length === 0 && !stopsCopying(options)) return notes;
  if ((excluded || storage) && !excludeSources) return notes;
  const consequence = excludeSources
    ? describeExclusion(excludedNames)
    : 'Replicas whose original is deleted or damaged cannot be made again. Others come back if the policy requires them, unless you add --exclude-sources.';
  return [...notes, createNote(styled('yellow', '!'), consequence)];
}
