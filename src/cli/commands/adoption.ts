import type { Command } from 'commander';
import { throwOnUserErrors } from '../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import { graphql } from '../api/graphql.ts';
import { parseVmidArgument } from '../arguments.ts';
import type { CliContext } from '../context.ts';
import { createNote, styled } from '../output/text.ts';
import { writeBlocks, writeJson } from '../output/writer.ts';
import { selectCluster } from './clusters/view.ts';

interface AdoptOptions extends ApiOptions {
  readonly cluster?: string;
  readonly asOriginal?: boolean;
}

const adoptDocument = graphql(`
  mutation ($input: AdoptTemplateInput!) {
    adoptTemplate(input: $input) {
      template {
        vmid
        name
        isReplica
        sourceVmid
        buildId
        integrity
        integrityDetail
      }
      userErrors {
        code
        message
      }
    }
  }
`);

/** Registers `hub template adopt`. */
export function registerAdopt(group: Command, context: CliContext): void {
  const adopt = group
    .command('adopt')
    .description('accept an unverified or modified copy, or make it an original')
    .argument('<vmid>', 'VMID', parseVmidArgument)
    .option('--cluster <id>', 'cluster that hosts the template')
    .option('--as-original', 'make the template an original')
    .addHelpText('after', '\nExample:\n  hub template adopt 100 --as-original\n');
  addApiOptions(adopt).action((vmid: number, options: AdoptOptions) => adoptTemplate(vmid, options, context));
}

async function adoptTemplate(vmid: number, options: AdoptOptions, context: CliContext): Promise<void> {
  const { template, userErrors } = await withApi(
    options,
    { ...context, needsClusters: true },
    async (api) => {
      const { clusterId } = await selectCluster(api, options.cluster);
      const input = { clusterId, vmid, asOriginal: options.asOriginal };
      return (await api.request(adoptDocument, { input })).adoptTemplate;
    },
  );
  throwOnUserErrors(userErrors);
  if (options.json || !template) return writeJson(context.stdout, template);
  const { name, sourceVmid, integrityDetail } = template;
  const role = sourceVmid === null ? 'an original' : `a copy of ${sourceVmid}`;
  writeBlocks(context, [
    `Adopted ${name} (${vmid}) as ${role}.`,
    ...(integrityDetail === null
      ? []
      : [createNote(styled('yellow', '!'), `Lookups do not return the template yet. ${integrityDetail}`)]),
  ]);
}
