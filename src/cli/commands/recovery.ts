import type { Command } from 'commander';
import {
  describeDeletedImages,
  describeRecovery,
  describeUnrecoverableImages,
} from '../../domain/recovery.ts';
import { endSentence } from '../../domain/sentence.ts';
import { mutate, type ApiClient } from '../api/client.ts';
import { addApiOptions, withApi, type ClusterOptions } from '../api/connection.ts';
import { graphql, mutation, type ResultOf } from '../api/graphql.ts';
import { parseVmidArgument } from '../arguments.ts';
import { ask, confirmByName } from '../confirmation.ts';
import type { CliContext } from '../context.ts';
import { CommandFailed } from '../errors.ts';
import { formatExamples } from '../help.ts';
import { formatBytes } from '../output/format.ts';
import { createTable } from '../output/table.ts';
import { createNote, describeCommands, styled } from '../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../output/writer.ts';
import { clusterOption, hasOwnImage, ignoreNotFound, locateCluster } from './clusters/locate.ts';
import { listRollbackCommands } from './families/rollback-hint.ts';
import { followOwnTemplate } from './replication/own-template.ts';
import { runFields } from './replication/run-view.ts';
import { addWatchOptions, type WatchOptions } from './replication/run-watcher.ts';

interface RecoverOptions extends ClusterOptions, WatchOptions {
  readonly from?: number;
  readonly vmid?: number;
  readonly node?: string;
  readonly pool?: string;
  readonly dryRun?: boolean;
  readonly yes?: boolean;
}

const imageFields = graphql(`
  fragment ImageFields on KeptImage {
    name
    since
    until
    keptUntil
    isDeletedBuild
    unrecoverableReason
    copy {
      vmid
      node
      pool
      diskBytes
    }
  }
`);

type ImageView = ResultOf<typeof imageFields>;

export const keptImagesDocument = graphql(
  `
    query ($clusterId: String!, $name: String, $vmid: Int) {
      keptImages(clusterId: $clusterId, name: $name, vmid: $vmid) {
        ...ImageFields
      }
    }
  `,
  [imageFields],
);

const recoverDocument = graphql(
  mutation(
    'recoverTemplate',
    'plan { image { ...ImageFields } source { vmid node } name vmid node pool tags storages warnings } digest run { ...RunFields }',
  ),
  [imageFields, runFields],
);

const examples = formatExamples(
  'template recover noble',
  'template recover noble --from 90002 --vmid 9001 --yes',
);

/** Registers `template-hub template recover`. */
export function registerRecover(group: Command, context: CliContext): void {
  const command = group
    .command('recover')
    .description('undo a bad rebuild or a deletion: make the original again from a kept copy')
    .argument('<name>', 'name of the original')
    .option('--from <vmid>', 'VMID of the kept copy, if there are several images', parseVmidArgument)
    .option('--vmid <number>', 'use this VMID instead of the former one', parseVmidArgument)
    .option('--node <name>', 'use this node instead of the former one')
    .option('--pool <name>', "use this pool instead of the former one ('' for none)")
    .option(...clusterOption)
    .option('--dry-run', 'show which copy would become what, without changing anything')
    .option('--yes', 'skip confirmation (required without a terminal)')
    .addHelpText('after', examples);
  addApiOptions(addWatchOptions(command)).action((name: string, options: RecoverOptions) =>
    withApi(options, { ...context, runsJobs: !options.dryRun, needsClusters: true }, (api) =>
      recoverTemplate(api, name, { options, context }),
    ),
  );
}

interface Invocation {
  readonly options: RecoverOptions;
  readonly context: CliContext;
}

async function recoverTemplate(api: ApiClient, name: string, invocation: Invocation): Promise<void> {
  const { options, context } = invocation;
  const { cluster } = options;
  // If only a link copy is left, its cluster explains that no image is kept.
  const clusterId =
    (await locateCluster(api, [name], { cluster, has: hasOwnImage, scan: true }).catch(ignoreNotFound)) ??
    (await locateCluster(api, [name], { cluster }));
  const input = { clusterId, name, vmid: options.vmid, node: options.node, pool: options.pool };
  const preview = (from?: number) => mutate(api, recoverDocument, { ...input, from, dryRun: true });
  const { plan, digest } = await preview(options.from).catch(async (error: unknown) => {
    if (!(error instanceof CommandFailed) || error.code !== 'IMAGE_AMBIGUOUS' || options.json) throw error;
    const { keptImages } = await api.request(keptImagesDocument, { clusterId, name });
    writeBlocks(context, describeKeptImages(keptImages));
    const answer = await ask('VMID of the copy to recover:', options, context);
    if (!/^\d{1,9}$/.test(answer)) throw error;
    return preview(Number(answer));
  });
  if (!plan || (options.json && options.dryRun)) {
    writeJson(context.stdout, plan);
    return;
  }
  if (!options.json)
    writeBlocks(context, [
      `In cluster ${clusterId}:`,
      ...describeKeptImages([plan.image]),
      describeRecovery(plan.source, plan),
      ...plan.warnings.map((warning) => createNote(styled('yellow', '!'), endSentence(warning))),
    ]);
  if (options.dryRun) return;
  await confirmByName({ options, action: `give the nodes this image as ${name}`, names: [name] }, context);
  const { run } = await mutate(api, recoverDocument, {
    ...input,
    from: plan.source.vmid,
    expectedDigest: digest,
  });
  if (run) await followOwnTemplate(api, run, { clusterId, vmid: plan.vmid }, invocation);
  if (options.json) return;
  const rollbacks = await listRollbackCommands(api, { clusterId, vmid: plan.vmid });
  if (rollbacks.length > 0)
    writeBlocks(context, [`To move the family back to ${name}:`, ...describeCommands(rollbacks)]);
}

/** Formats kept images as a table, and says which cannot be recovered and whether the bad build may be among them. */
export function describeKeptImages(images: readonly ImageView[]): Block[] {
  const hasPools = new Set(images.map(({ copy }) => copy.pool)).size > 1;
  const rows = images.map(({ copy, since, until, keptUntil, isDeletedBuild }) => [
    copy.vmid,
    copy.node,
    hasPools ? copy.pool : null,
    since ? formatMinute(since) : 'unknown',
    until ? `${isDeletedBuild ? 'deleted' : 'replaced'} ${formatMinute(until)}` : null,
    copy.diskBytes === null ? null : formatBytes(copy.diskBytes),
    keptUntil?.slice(0, 10) ?? null,
  ]);
  const table = createTable(['copy', 'node', 'pool', 'since (UTC)', 'until', 'size', 'last day'], rows);
  const cautions = describeUnrecoverableImages(images).concat(describeDeletedImages(images) ?? []);
  return [table, ...cautions.map((caution) => createNote(styled('yellow', '!'), caution))];
}

/** Shortens an ISO 8601 time to the form `Jan 31 02:00`. */
function formatMinute(time: string): string {
  const day = new Date(time).toLocaleDateString('en-US', { month: 'short', day: 'numeric', timeZone: 'UTC' });
  return `${day} ${time.slice(11, 16)}`;
}
