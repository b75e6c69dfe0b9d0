import type { Command } from 'commander';
import { clonesQuery, describeEvidence, describeGuestState, groupClones } from '../../domain/clone-groups.ts';
import { whereAnyName } from '../../domain/name-search.ts';
import type { ApiClient } from '../api/client.ts';
import { addApiOptions, withApi, type ClusterOptions } from '../api/connection.ts';
import { graphql, type ResultOf } from '../api/graphql.ts';
import { parseTemplateArgument, type TemplateReference } from '../arguments.ts';
import type { CliContext } from '../context.ts';
import { formatExamples } from '../help.ts';
import { formatRelative } from '../output/format.ts';
import { createTable } from '../output/table.ts';
import { styled } from '../output/text.ts';
import { writeBlocks, writeJson, writeLine, type Block } from '../output/writer.ts';
import { clusterOption, hasTemplateOrCopies, ignoreNotFound, locateCluster } from './clusters/locate.ts';
import { resolveOriginal } from './originals.ts';

export function registerClones(group: Command, context: CliContext): void {
  const command = group
    .command('clones')
    .description('list the guests that were cloned from a template or its replicas')
    .argument(
      '<template>',
      "an original's or family's name, an alias, or any template's VMID",
      parseTemplateArgument,
    )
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
    const { clusterId, vmid } = await findTemplate(api, reference, options.cluster);
    // With --json, scripts parse stderr for the error.
    if (!options.json) writeLine(context.stderr, `Reading the guests of ${clusterId}…`);
    return (await api.request(clonesDocument, { clusterId, vmid })).templateClones;
  });
  if (options.json) writeJson(context.stdout, report);
  else if (report) writeBlocks(context, describeReport(report, context.clock.now()));
}

/** Finds the template to ask about. A name means an existing original, else a family, else a deleted original. */
async function findTemplate(api: ApiClient, reference: TemplateReference, cluster: string | undefined) {
  const findOriginal = async (includeDeleted: boolean) => {
    const { clusterId, vmid } = await resolveOriginal(api, reference, { cluster, includeDeleted });
    const search = { cluster: clusterId, has: hasTemplateOrCopies };
    return { clusterId: await locateCluster(api, [reference], search), vmid };
  };
  if (typeof reference === 'number') return findOriginal(true);
  return (
    (await findOriginal(false).catch(ignoreNotFound)) ??
    (await findFamily(api, reference, cluster).catch(ignoreNotFound)) ??
    findOriginal(true)
  );
}

/** Finds a template of the family with a name or alias. Any version stands for the whole family. */
async function findFamily(api: ApiClient, name: string, cluster: string | undefined) {
  const clusterId = await locateCluster(api, [name], {
    cluster,
    has: async (_api, id) => (await findFamilyMember(api, id, name)) !== undefined,
  });
  const vmid = await findFamilyMember(api, clusterId, name);
  return vmid === undefined ? undefined : { clusterId, vmid };
}

const membersDocument = graphql(`
  query ($where: TemplateWhere!, $name: String!) {
    templates(where: $where, first: 100) {
      nodes {
        vmid
        family {
          name
        }
      }
    }
    family(name: $name) {
      versions {
        originals {
          clusterId
          vmid
        }
      }
    }
  }
`);

/** Returns the VMID of a template in the family with a name or alias. Unlike a lookup, it accepts revoked versions. */
async function findFamilyMember(
  api: ApiClient,
  clusterId: string,
  name: string,
): Promise<number | undefined> {
  const where = { clusterId: { eq: clusterId }, ...whereAnyName({ eq: name }) };
  const { templates, family } = await api.request(membersDocument, { where, name });
  const aliased = templates.nodes.find((template) => template.family !== null);
  const originals = family?.versions.flatMap((version) => version.originals) ?? [];
  return (aliased ?? originals.find((original) => original.clusterId === clusterId))?.vmid;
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
