import { InvalidArgumentError, type Command } from 'commander';
import { findHealthyState } from '../../domain/display-state.ts';
import { whereAnyName } from '../../domain/name-search.ts';
import { getTemplateRole } from '../../domain/template-role.ts';
import { compareStrings } from '../../lib/compare.ts';
import { didYouMean } from '../../lib/suggestions.ts';
import { collectPages, type ApiClient } from '../api/client.ts';
import { addApiOptions, withApi, type ClusterOptions } from '../api/connection.ts';
import { graphql, type ResultOf, type VariablesOf } from '../api/graphql.ts';
import { parseTemplateArgument, parseVmidArgument, type TemplateReference } from '../arguments.ts';
import type { CliContext } from '../context.ts';
import { CommandFailed, UsageError } from '../errors.ts';
import { formatExamples } from '../help.ts';
import {
  formatBytes,
  formatRelative,
  formatState,
  getStateLabel,
  getTemplateStateLabel,
  pluralize,
} from '../output/format.ts';
import { createTable, toDateCell, type Cell } from '../output/table.ts';
import { writeBlocks, writeJson, writeLine, type Block } from '../output/writer.ts';
import { registerAdopt, registerDiscardEdits } from './adoption.ts';
import { assertClusterAndNodeExist } from './clusters/view.ts';
import { resolveOriginal } from './originals.ts';
import { registerRecover } from './recovery.ts';
import { registerClones } from './template-clones.ts';
import { registerHistory } from './template-history.ts';
import { registerResolve } from './template-resolve.ts';
import { describeTemplateStatus, fetchTemplateStatus } from './template-status.ts';

interface ListOptions extends ClusterOptions {
  readonly node?: string;
  readonly storage?: string;
  readonly name?: string;
  readonly vmid?: number;
  readonly role?: 'original' | 'replica' | 'class';
  /** Set by `show`, which also explains a VMID that is gone. */
  readonly includeDeleted?: boolean;
}

export function registerTemplate(group: Command, context: CliContext): void {
  const list = group
    .command('list')
    .description('list templates')
    .option('--cluster <id>', 'filter by cluster')
    .option('--node <name>', 'filter by node')
    .option('--storage <id>', 'filter by the storage of any disk')
    .option('--name <name>', 'filter by exact name')
    .option('--vmid <number>', 'filter by VMID', parseVmidArgument)
    .option('--role <role>', 'filter by role: original, replica or class', parseRole)
    .addHelpText('after', formatExamples('template list --node pve1 --role replica'));
  addApiOptions(list).action((options: ListOptions) => printList(options, context));
  const show = group
    .command('show')
    .description('show details of a template')
    .argument('<template>', "an original's name, or any template's VMID", parseTemplateArgument)
    .option('--cluster <id>', 'filter by cluster')
    .addHelpText('after', formatExamples('template show noble', 'template show 9000 --cluster lab'));
  addApiOptions(show).action((reference: TemplateReference, options: ListOptions) =>
    printTemplate(reference, options, context),
  );
  const nodes = group
    .command('nodes')
    .description('list the nodes that store an original template or one of its replicas')
    .argument('<template>', "the original's name or VMID", parseTemplateArgument)
    .option('--cluster <id>', 'filter by cluster');
  addApiOptions(nodes).action((reference: TemplateReference, options: ListOptions) =>
    printNodes(reference, options, context),
  );
  registerClones(group, context);
  registerHistory(group, context);
  registerResolve(group, context);
  registerRecover(group, context);
  registerAdopt(group, context);
  registerDiscardEdits(group, context);
}

function parseRole(text: string): string {
  if (/^(original|replica|class)$/.test(text)) return text;
  throw new InvalidArgumentError('Expected original, replica or class.');
}

async function printList(options: ListOptions, context: CliContext): Promise<void> {
  const templates = await withApi(options, context, (api) => findTemplates(api, options));
  if (options.json) writeJson(context.stdout, templates);
  else writeBlocks(context, describeTemplates(templates));
}

/** Fetches the matching templates. Throws if the filter refers to an unknown cluster, node or storage. */
async function findTemplates(api: ApiClient, options: ListOptions): Promise<TemplateView[]> {
  const templates = await listTemplates(api, buildFilter(options));
  if (templates.length > 0) return templates;
  await assertClusterAndNodeExist(api, options);
  await assertStorageExists(api, options);
  return [];
}

const storagesDocument = graphql(`
  query {
    clusters {
      clusterId
      storages {
        name
      }
    }
  }
`);

/** A misspelled storage must not look empty. */
async function assertStorageExists(api: ApiClient, { cluster, storage }: ListOptions): Promise<void> {
  if (storage === undefined) return;
  const names = (await api.request(storagesDocument, {})).clusters
    .filter(({ clusterId }) => cluster === undefined || clusterId === cluster)
    .flatMap(({ storages }) => storages.map(({ name }) => name));
  if (!names.includes(storage))
    throw new UsageError(`Unknown storage "${storage}"${didYouMean(storage, names)}`);
}

function buildFilter(options: ListOptions): TemplateFilter {
  const { cluster, node, storage, name, vmid, role, includeDeleted } = options;
  return {
    ...(includeDeleted && { OR: [{ state: { eq: 'MISSING' } }, {}] }),
    ...(cluster !== undefined && { clusterId: { eq: cluster } }),
    ...(node !== undefined && { node: { eq: node } }),
    ...(storage !== undefined && { storage: { eq: storage } }),
    ...(name !== undefined && whereAnyName({ eq: name })),
    ...(vmid !== undefined && { vmid: { eq: vmid } }),
    ...(role !== undefined && { isClassTemplate: { eq: role === 'class' } }),
    ...(role !== undefined && role !== 'class' && { isReplica: { eq: role === 'replica' } }),
  };
}

async function printTemplate(
  reference: TemplateReference,
  options: ListOptions,
  context: CliContext,
): Promise<void> {
  const templates = await withApi(options, context, async (api) => {
    const { clusterId, vmid } = await resolveOriginal(api, reference, {
      cluster: options.cluster,
      includeDeleted: true,
    });
    const found = await findTemplates(api, { cluster: clusterId, vmid, includeDeleted: true });
    return Promise.all(
      found.map(async (template) => ({
        ...template,
        ...(await fetchTemplateStatus(api, template)),
        linkCopies: await listLinkCopies(api, template),
      })),
    );
  });
  if (templates.length === 0)
    throw new CommandFailed('TEMPLATE_NOT_FOUND', `No template found with VMID ${reference}.`);
  if (options.json) {
    writeJson(context.stdout, templates);
    return;
  }
  const now = context.clock.now();
  writeBlocks(
    context,
    templates.flatMap((template) => [
      ...describeTemplateDetails(template, now),
      ...describeTemplateStatus(template),
      ...(template.linkCopies.length > 0 ? ['', 'Link copies', tabulate(template.linkCopies, true)] : []),
    ]),
  );
}

/** Lists an original's link copies, including outdated ones that still have its name. */
async function listLinkCopies(api: ApiClient, original: TemplateView): Promise<TemplateView[]> {
  const { clusterId, name, buildId } = original;
  if (getTemplateRole(original) !== 'original' || buildId === null) return [];
  const copies = await listTemplates(api, {
    role: { eq: 'LINK_COPY' },
    OR: [{ buildId: { eq: buildId } }, { name: { eq: name }, state: { eq: 'OUTDATED' } }],
  });
  return copies.filter(({ sourceClusterId }) => sourceClusterId === clusterId);
}

const distributionDocument = graphql(`
  query ($vmid: Int!, $clusterId: String) {
    nodeDistribution(vmid: $vmid, clusterId: $clusterId) {
      templateVmid
      templateName
      clusterId
      clusterIp
      otherClusters
      nodes {
        node
        vmid
        name
        isOriginal
        lastVerifiedAt
      }
    }
  }
`);

async function printNodes(
  reference: TemplateReference,
  options: ListOptions,
  context: CliContext,
): Promise<void> {
  const distribution = await withApi(options, context, async (api) => {
    const original = await resolveOriginal(api, reference, { cluster: options.cluster });
    const { nodeDistribution } = await api.request(distributionDocument, original);
    if (nodeDistribution) return nodeDistribution;
    throw new CommandFailed('TEMPLATE_NOT_FOUND', `No original template found with VMID ${original.vmid}.`);
  });
  if (options.json) {
    writeJson(context.stdout, distribution);
    return;
  }
  const where = distribution.clusterId ?? distribution.clusterIp ?? 'no cluster';
  const rows = distribution.nodes.map((entry) => [
    entry.node ?? 'unknown',
    entry.vmid,
    entry.name,
    entry.isOriginal ? 'original' : 'replica',
    toDateCell(entry.lastVerifiedAt),
  ]);
  writeBlocks(context, [
    `${distribution.templateName} (${distribution.templateVmid}) in ${where}`,
    createTable(['node', 'vmid', 'name', 'role', 'seen'], rows),
  ]);
  const others = distribution.otherClusters.join(', ');
  if (others && typeof reference === 'number')
    writeLine(
      context.stderr,
      `Other clusters also have an original with VMID ${reference}: ${others} (select one with --cluster)`,
    );
}

export type TemplateView = ResultOf<typeof pageDocument>['templates']['nodes'][number];

const pageDocument = graphql(`
  query ($where: TemplateWhere, $after: String) {
    templates(where: $where, first: 100, after: $after) {
      nodes {
        databaseId
        name
        versionedName
        vmid
        clusterId
        clusterIp
        node
        kind
        state
        integrity
        integrityDetail
        displacedByVmid
        buildId
        isReplica
        sourceVmid
        sourceNode
        sourceClusterId
        isClassTemplate
        isBaseCopy
        classId
        diskBytes
        storages
        onSharedStorage
        linkedClones
        generation
        createdAt
        lastVerifiedAt
        missingSince
        imported
      }
      pageInfo {
        hasNextPage
        endCursor
      }
    }
  }
`);

export type TemplateFilter = VariablesOf<typeof pageDocument>['where'];

/** Fetches all templates that match a filter, following pagination. */
function listTemplates(api: ApiClient, where: TemplateFilter): Promise<TemplateView[]> {
  return collectPages(async (after) => (await api.request(pageDocument, { where, after })).templates);
}

/** Formats templates as a table with totals by role. */
function describeTemplates(templates: readonly TemplateView[]): Block[] {
  if (templates.length === 0) return ['No templates found.'];
  const hasClusters = new Set(templates.map(({ clusterId, clusterIp }) => clusterId ?? clusterIp)).size > 1;
  return [tabulate(templates, hasClusters), summarizeTemplates(templates)];
}

function tabulate(templates: readonly TemplateView[], hasClusters: boolean): Block {
  return createTable(
    ['vmid', 'name', 'cluster', 'node', 'role', 'state', 'size', 'seen'],
    templates.toSorted(byClusterAndVmid).map((template) => templateRow(template, hasClusters)),
    ['seen', 'size'],
  );
}

function byClusterAndVmid(a: TemplateView, b: TemplateView): number {
  return compareStrings(a.clusterId ?? '', b.clusterId ?? '') || a.vmid - b.vmid;
}

function templateRow(template: TemplateView, hasClusters: boolean): Cell[] {
  const problem = findProblem(template);
  return [
    template.vmid,
    template.name,
    hasClusters ? (template.clusterId ?? template.clusterIp) : null,
    template.node ?? 'unknown',
    formatRole(template),
    problem ? formatState(problem, getTemplateStateLabel(problem, template)) : null,
    template.diskBytes === null ? null : formatBytes(template.diskBytes),
    toDateCell(template.lastVerifiedAt),
  ];
}

/** Returns the code that says what is wrong with a template, if anything. */
function findProblem({ state, integrity, displacedByVmid }: TemplateView): string | undefined {
  if (state !== 'MISSING' && integrity !== 'VERIFIED') return integrity;
  if (state !== 'PRESENT') return state;
  return displacedByVmid === null ? undefined : 'DISPLACED';
}

function summarizeTemplates(templates: readonly TemplateView[]): string {
  const labels = {
    original: 'original',
    'link-copy': 'original',
    replica: 'replica',
    'class-base': 'class template',
  };
  const parts = [...new Set(Object.values(labels))].flatMap((label) => {
    const amount = templates.filter((template) => labels[getTemplateRole(template)] === label).length;
    return amount === 0 ? [] : [pluralize(amount, label)];
  });
  const bytes = templates.reduce((sum, { diskBytes }) => sum + (diskBytes ?? 0n), 0n);
  // Imported templates have no size until they are scanned.
  const size = bytes === 0n ? [] : [formatBytes(bytes)];
  return [...parts, ...size].join(', ');
}

/** Formats a template with one property per line. */
function describeTemplateDetails(template: TemplateView, now: number): Block[] {
  const size = template.diskBytes === null ? null : formatBytes(template.diskBytes);
  const state = findProblem(template) ?? findHealthyState(template);
  const formatTime = (time: string | null) =>
    time === null ? null : `${formatRelative(new Date(time), now)} (${time})`;
  const properties: readonly (readonly [string, string | null])[] = [
    ['versioned name', template.versionedName === template.name ? null : template.versionedName],
    ['cluster', template.clusterId ?? template.clusterIp],
    ['node', template.node],
    ['role', formatRole(template)],
    ['source node', template.isReplica ? template.sourceNode : null],
    ['state', state === undefined ? null : getTemplateStateLabel(state, template)],
    ['displaced by', template.displacedByVmid?.toString() ?? null],
    ['integrity', template.state === 'MISSING' ? null : getStateLabel(template.integrity)],
    ['reason', template.integrityDetail],
    ['kind', template.kind === 'LXC' ? 'container' : 'VM'],
    ['disks', size],
    ['storages', template.storages.join(', ') || null],
    ['linked clones', template.linkedClones === false ? 'not supported' : null],
    ['seen', formatTime(template.lastVerifiedAt)],
    ['deleted', formatTime(template.missingSince)],
  ];
  const present = properties.filter(([, value]) => value !== null);
  return [
    `${template.name} (${template.vmid})`,
    ...present.map(([name, value]) => `  ${name.padEnd(14)} ${value ?? ''}`),
  ];
}

function formatRole(template: TemplateView): string {
  const role = getTemplateRole(template);
  const { classId, sourceClusterId, sourceVmid } = template;
  if (role === 'class-base') return classId === null ? 'class' : `class ${classId}`;
  if (sourceClusterId !== null) return `from ${sourceClusterId} ${sourceVmid ?? ''}`.trimEnd();
  return role === 'replica' && sourceVmid !== null ? `replica of ${sourceVmid}` : role;
}
