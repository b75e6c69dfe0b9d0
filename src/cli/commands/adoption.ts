import { InvalidArgumentError, type Command } from 'commander';
import { isCode } from '../../domain/problem-codes.ts';
import { mutate, throwOnUserErrors } from '../api/client.ts';
import { addApiOptions, withApi, type ClusterOptions } from '../api/connection.ts';
import { graphql, mutation } from '../api/graphql.ts';
import { parseTemplateArgument, parseVmidArgument, type TemplateReference } from '../arguments.ts';
import { confirmByName } from '../confirmation.ts';
import type { CliContext } from '../context.ts';
import { formatExamples } from '../help.ts';
import { createNote, styled } from '../output/text.ts';
import { writeBlocks, writeJson } from '../output/writer.ts';
import { clusterOption, locateCluster } from './clusters/locate.ts';
import { resolveOriginal } from './originals.ts';
import { followOwnTemplate } from './replication/own-template.ts';
import { runFields } from './replication/run-view.ts';
import { addWatchOptions, type WatchOptions } from './replication/run-watcher.ts';

interface AdoptOptions extends ClusterOptions {
  readonly asOriginal?: boolean;
  readonly asCopy?: boolean;
  readonly yes?: boolean;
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
      effect
      caution
      userErrors {
        code
        message
        field
      }
    }
  }
`);

const problemsDocument = graphql(`
  query ($clusterId: String) {
    problems(clusterId: $clusterId) {
      code
      vmid
      message
    }
  }
`);

const copyDocument = graphql(`
  query ($clusterId: String!, $vmid: Int!) {
    template(clusterId: $clusterId, vmid: $vmid) {
      isReplica
      sourceVmid
      digest
    }
  }
`);

const discardEditsDocument = graphql(mutation('discardTemplateEdits', 'run { ...RunFields }'), [runFields]);

/** Registers `template-hub template discard-edits`. */
export function registerDiscardEdits(group: Command, context: CliContext): void {
  const command = group
    .command('discard-edits')
    .description('discard the edits to a copy, so that it matches its original again')
    .argument('<vmid>', 'VMID of the copy', parseCopyArgument)
    .option(...clusterOption)
    .addHelpText('after', '\nTo undo a rebuild or a deletion, use: template-hub template recover <name>\n');
  addApiOptions(addWatchOptions(command)).action((vmid: number, options: AdoptOptions & WatchOptions) =>
    withApi(options, { ...context, runsJobs: true }, async (api) => {
      const clusterId = await locateCluster(api, [vmid], { cluster: options.cluster, scan: true });
      const { template: copy } = await api.request(copyDocument, { clusterId, vmid });
      const own = { clusterId, vmid: copy?.isReplica ? (copy.sourceVmid ?? vmid) : vmid };
      const { run } = await mutate(api, discardEditsDocument, { clusterId, vmid });
      if (run) await followOwnTemplate(api, run, own, { options, context });
    }),
  );
}

/** Someone who gives a name probably wants an earlier image back. */
function parseCopyArgument(text: string): number {
  if (/^\d+$/.test(text)) return parseVmidArgument(text);
  throw new InvalidArgumentError('Expected a VMID. To undo a rebuild or a deletion, use "template recover".');
}

/** Registers `template-hub template adopt`. */
export function registerAdopt(group: Command, context: CliContext): void {
  const adopt = group
    .command('adopt')
    .description('trust a template, make it an original or a copy, or accept its edits')
    .argument('<template>', "a VMID, or an original's name", parseTemplateArgument)
    .option(...clusterOption)
    .option('--as-original', 'make the template an original')
    .option('--as-copy', 'make an unverified template a replica, which is used and deleted like any other')
    .option('--yes', 'skip confirmation (required without a terminal)')
    .addHelpText('after', formatExamples('template adopt 500', 'template adopt 100 --as-original'));
  addApiOptions(adopt).action((reference: TemplateReference, options: AdoptOptions) =>
    adoptTemplate(reference, options, context),
  );
}

async function adoptTemplate(
  reference: TemplateReference,
  options: AdoptOptions,
  context: CliContext,
): Promise<void> {
  await withApi(options, { ...context, needsClusters: true }, async (api) => {
    const clusterId = await locateCluster(api, [reference], { cluster: options.cluster, scan: true });
    const { vmid } = await resolveOriginal(api, reference, { cluster: clusterId, scan: true });
    const input = { clusterId, vmid, asOriginal: options.asOriginal, asCopy: options.asCopy };
    let response = await api.request(adoptDocument, { input });
    if (response.adoptTemplate.userErrors[0]?.code === 'CONFIRMATION_NEEDED') {
      const action = `use template ${vmid} of cluster ${clusterId} in place of its original, and delete it without approval when the original changes or is retired`;
      const confirm = String(vmid);
      const { template: shown } = await api.request(copyDocument, { clusterId, vmid });
      await confirmByName({ options, action, names: [confirm] }, context);
      response = await api.request(adoptDocument, {
        input: { ...input, confirm, expectedDigest: shown?.digest },
      });
    }
    const { template, effect, caution, userErrors } = response.adoptTemplate;
    throwOnUserErrors(userErrors);
    if (options.json || !template) {
      writeJson(context.stdout, template);
      return;
    }
    const { name, isReplica, sourceVmid, integrityDetail } = template;
    const { problems } = await api.request(problemsDocument, { clusterId });
    const warnings = problems
      .filter((problem) => isCode(problem.code, 'ADOPTED_NOT_SELECTED') && problem.vmid === vmid)
      .map(({ message }) => message);
    if (integrityDetail !== null) warnings.push(`${name} (${vmid}) cannot be cloned yet. ${integrityDetail}`);
    if (caution !== null) warnings.push(caution);
    const isCopy = isReplica || sourceVmid !== null;
    const role = isCopy ? `a copy of ${sourceVmid ?? 'a previous image'}` : 'an original';
    writeBlocks(context, [
      `Adopted ${name} (${vmid}) as ${role}.`,
      ...(effect === null ? [] : [createNote(' ', effect)]),
      ...warnings.map((warning) => createNote(styled('yellow', '!'), warning)),
    ]);
  });
}
