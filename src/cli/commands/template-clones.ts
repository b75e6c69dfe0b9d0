import type { Command } from 'commander';
import { clonesQuery, describeEvidence, describeGuestState, groupClones } from '../../domain/clone-groups.ts';
import { addApiOptions, withApi, type ClusterOptions } from '../api/connection.ts';
import { graphql, type ResultOf } from '../api/graphql.ts';
import { parseTemplateArgument, type TemplateReference } from '../arguments.ts';
import type { CliContext } from '../context.ts';
import { formatExamples } from '../help.ts';
import { formatRelative } from '../output/format.ts';
import { createTable } from '../output/table.ts';
import { styled } from '../output/text.ts';
import { writeBlocks, writeJson, writeLine, type Block } from '../output/writer.ts';
import { clusterOption, hasTemplateOrCopies, locateCluster } from './clusters/locate.ts';
import { resolveOriginal } from './originals.ts';

export function registerClones(group: Command, context: CliContext): void {
  const command = group
    .command('clones')
    .description('list the guests that were cloned from a template or its replicas')
    .argument('<template>', "an original's name, or any template's VMID", parseTemplateArgument)
    .option(...clusterOption)
    .addHelpText('after', formatExamples('template clones noble'));
  addApiOptions(command).action((reference: TemplateReference, options: ClusterOptions) =>
    printClones(reference, options, context),
  );
}

const clonesDocument = graphql(clonesQuery);

async function printClones(
  reference: TemplateReference,
  options: ClusterOptions,
  context: CliContext,
): Promise<void> {
  const report = await withApi(options, { ...context, needsClusters: true }, async (api) => {
    const original = await resolveOriginal(api, reference, {
      cluster: options.cluster,
      includeDeleted: true,
    });
    const clusterId = await locateCluster(api, [reference], {
      cluster: original.clusterId,
      has: hasTemplateOrCopies,
    });
    // With --json, scripts parse stderr for the error.
    if (!options.json) writeLine(context.stderr, `Reading the guests of ${clusterId}…`);
    return (await api.request(clonesDocument, { clusterId, vmid: original.vmid })).templateClones;
  });
  if (options.json) writeJson(context.stdout, report);
  else if (report) writeBlocks(context, describeReport(report, context.clock.now()));
}

/** The field is null only with an error, which the client throws. */
type Report = NonNullable<ResultOf<typeof clonesDocument>['templateClones']>;

function describeReport(report: Report, now: number): Block[] {
  const groups = groupClones(report).flatMap(({ title, note, clones }) => [
    [styled('bold', title)],
    ...(note ? [note] : []),
    createTable(
      ['vmid', 'name', 'node', 'state', 'relation'],
      clones.map((clone) => [
        clone.vmid,
        clone.name,
        clone.node,
        describeGuestState(clone),
        describeEvidence(clone),
      ]),
    ),
    '',
  ]);
  return [...groups, ...report.caveats, `Read from Proxmox ${formatRelative(new Date(report.readAt), now)}.`];
}
