import type { Command } from 'commander';
import { mutate } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql, mutation } from '../../api/graphql.ts';
import { confirmByName } from '../../confirmation.ts';
import type { CliContext } from '../../context.ts';
import { formatExamples } from '../../help.ts';
import { pluralize } from '../../output/format.ts';
import { createTable } from '../../output/table.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';

interface ForgetOptions extends ApiOptions {
  readonly yes?: boolean;
}

const forgetDocument = graphql(mutation('forgetCluster', 'records { kind name vmid node } digest'));

export function registerForget(group: Command, context: CliContext): void {
  const command = group
    .command('forget')
    .description('delete imported records that match no configured cluster')
    .argument('<cluster>', 'cluster ID or address of the records')
    .option('--yes', 'skip confirmation (required without a terminal)')
    .addHelpText('after', formatExamples('cluster forget 192.0.2.10'));
  addApiOptions(command).action((cluster: string, options: ForgetOptions) =>
    forget(cluster, options, context),
  );
}

async function forget(cluster: string, options: ForgetOptions, context: CliContext): Promise<void> {
  const describe = (count: number) => `${pluralize(count, 'imported record')} of ${cluster}`;
  const { records } = await withApi(options, context, async (api) => {
    const preview = await mutate(api, forgetDocument, { cluster, dryRun: true });
    const rows = preview.records.map(({ kind, vmid, name, node }) => [kind.toLowerCase(), vmid, name, node]);
    if (!options.json) writeBlocks(context, [createTable(['record', 'vmid', 'name', 'node'], rows)]);
    await confirmByName({ options, action: `delete ${describe(rows.length)}`, names: [cluster] }, context);
    return mutate(api, forgetDocument, { cluster, confirm: cluster, expectedDigest: preview.digest });
  });
  if (options.json) writeJson(context.stdout, records);
  else writeBlocks(context, [`Deleted ${describe(records.length)}. Nothing was changed in Proxmox.`]);
}
