import type { Command } from 'commander';
import { mutate } from '../api/client.ts';
import { addApiOptions, withApi, type ClusterOptions } from '../api/connection.ts';
import { graphql, mutation, type ResultOf } from '../api/graphql.ts';
import { collectTemplates, type TemplateReference } from '../arguments.ts';
import { confirmByName } from '../confirmation.ts';
import type { CliContext } from '../context.ts';
import { pluralize } from '../output/format.ts';
import { createNote, styled } from '../output/text.ts';
import { writeBlocks, writeJson, writeLine, type Block } from '../output/writer.ts';
import { clusterOption, locateCluster } from './clusters/locate.ts';
import { selectCluster } from './clusters/view.ts';
import { resolveOriginals } from './originals.ts';
import { removalCauses } from './replication/removal.ts';

interface RemovalOptions extends ClusterOptions {
  readonly yes?: boolean;
}

export function registerRemoval(group: Command, context: CliContext): void {
  const list = group
    .command('list')
    .description('list pending removals as of the last plan or run')
    .option('--cluster <id>', 'list only this cluster');
  addApiOptions(list).action((options: RemovalOptions) => listRemovals(options, context));
  const approve = group
    .command('approve')
    .description('approve pending removals')
    .argument('[template...]', 'VMIDs, or names of originals (default: all in the cluster)', collectTemplates)
    .option(...clusterOption)
    .option('--yes', 'skip confirmation (required without a terminal)');
  addApiOptions(approve).action((references: TemplateReference[], options: RemovalOptions) =>
    approveRemovals(references, options, context),
  );
}

const pendingFields = graphql(`
  fragment PendingRemovalFields on PendingRemoval {
    clusterId
    vmid
    name
    node
    cause
    needsApproval
    reasonCode
    reason
  }
`);

const listDocument = graphql(
  `
    query ($clusterId: String) {
      pendingRemovals(clusterId: $clusterId) {
        ...PendingRemovalFields
      }
    }
  `,
  [pendingFields],
);

const approveDocument = graphql(
  mutation('approveRemovals', 'removals { ...PendingRemovalFields } caution digest'),
  [pendingFields],
);

function describe(removals: readonly ResultOf<typeof pendingFields>[]): Block[] {
  return removals.flatMap(({ clusterId, vmid, name, node, cause, reason }) => [
    `${clusterId}: ${vmid} ${name} on ${node} (${removalCauses[cause] ?? cause})`,
    createNote(' ', reason ?? 'The template will be removed once the deletion checks pass.'),
  ]);
}

async function listRemovals(options: RemovalOptions, context: CliContext): Promise<void> {
  await withApi(options, context, async (api) => {
    const cluster = options.cluster === undefined ? undefined : await selectCluster(api, options.cluster);
    const { pendingRemovals } = await api.request(listDocument, { clusterId: cluster?.clusterId });
    if (options.json) return writeJson(context.stdout, pendingRemovals);
    if (pendingRemovals.length === 0) return writeLine(context.stdout, 'No removals are pending.');
    const waiting = new Set(pendingRemovals.flatMap((item) => (item.needsApproval ? item.clusterId : [])));
    return writeBlocks(context, [
      ...describe(pendingRemovals),
      ...[...waiting].map((id) => `To approve, run: template-hub removal approve --cluster ${id}`),
    ]);
  });
}

async function approveRemovals(
  references: TemplateReference[],
  options: RemovalOptions,
  context: CliContext,
): Promise<void> {
  await withApi(options, { ...context, needsClusters: true }, async (api) => {
    const clusterId = await locateCluster(api, references, { cluster: options.cluster, scan: true });
    const { vmids } = await resolveOriginals(api, references, { cluster: clusterId, scan: true });
    const { removals, caution, digest } = await mutate(api, approveDocument, {
      clusterId,
      vmids,
      dryRun: true,
    });
    const subject = `the removal of ${pluralize(removals.length, 'template or replica', 'templates or replicas')} from cluster ${clusterId}`;
    if (removals.length > 0) {
      if (!options.json)
        writeBlocks(context, [
          ...describe(removals),
          ...(caution ? [createNote(styled('yellow', '!'), caution)] : []),
        ]);
      await confirmByName({ options, action: `approve ${subject}`, names: [clusterId] }, context);
      const confirmed = removals.map(({ vmid }) => vmid);
      await mutate(api, approveDocument, {
        clusterId,
        vmids: confirmed,
        confirm: clusterId,
        expectedDigest: digest,
      });
    }
    if (options.json) writeJson(context.stdout, removals);
    else
      writeLine(
        context.stdout,
        removals.length > 0
          ? `Approved ${subject}.\nIt takes effect with the next run.`
          : 'No removals need approval.',
      );
  });
}
