import { InvalidArgumentError, type Command } from 'commander';
import type { ApiClient } from '../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import { graphql, type ResultOf, type VariablesOf } from '../api/graphql.ts';
import { parseVmidArgument } from '../arguments.ts';
import type { CliContext } from '../context.ts';
import { CommandFailed, UsageError } from '../errors.ts';
import { formatBytes, formatEnum, formatRelative, formatState, pluralize } from '../output/format.ts';
import { createTable, toDateCell, type Cell } from '../output/table.ts';
import { writeBlocks, writeJson, writeLine, type Block } from '../output/writer.ts';
import { assertClusterAndNodeExist } from './clusters/view.ts';

interface ListOptions extends ApiOptions {
  readonly cluster?: string;
  readonly node?: string;
  readonly name?: string;
  readonly vmid?: number;
  readonly role?: 'original' | 'replica' | 'class';
}

/** `hub template …`: where templates are. */
export function registerTemplate(program: Command, surroundings: CliContext): void {
  const group = program.command('template').description('where templates are');
  const list = group
    .command('list')
    .description('all templates, or those that fit')
    .option('--cluster <id>', 'of this cluster')
    .option('--node <name>', 'on this node')
    .option('--name <name>', 'of exactly this name')
    .option('--vmid <number>', 'with this VMID', parseVmidArgument)
    .option('--role <role>', 'original, replica or class', parseRole)
    .addHelpText('after', '\nExample:\n  hub template list --node pve1 --role replica\n');
  addApiOptions(list).action((options: ListOptions) => printList(options, surroundings));
  const show = group
    .command('show')
    .description('everything known of the templates with a VMID')
    .argument('<vmid>', 'VMID', parseVmidArgument)
    .option('--cluster <id>', 'of this cluster');
  addApiOptions(show).action((vmid: number, options: ListOptions) =>
    printTemplate(vmid, options, surroundings),
  );
  const nodes = group
    .command('nodes')
    .description('the nodes that have an original or a replica of it')
    .argument('<vmid>', "the original's VMID", parseVmidArgument)
    .option('--cluster <id>', 'of this cluster');
  addApiOptions(nodes).action((vmid: number, options: ListOptions) =>
    printNodes(vmid, options, surroundings),
  );
  registerResolve(group, surroundings);
}

function parseRole(text: string): string {
  if (/^(original|replica|class)$/.test(text)) return text;
  throw new InvalidArgumentError('It must be original, replica or class.');
}

async function printList(options: ListOptions, surroundings: CliContext): Promise<void> {
  const templates = await findTemplates(options, surroundings);
  if (options.json) return writeJson(surroundings.stdout, templates);
  writeBlocks(surroundings, describeTemplates(templates));
}

/** @throws {CommandFailed} CLUSTER_NOT_FOUND, NODE_NOT_FOUND */
async function findTemplates(options: ListOptions, surroundings: CliContext): Promise<TemplateView[]> {
  return withApi(options, surroundings, async (api) => {
    const templates = await listTemplates(api, buildFilter(options));
    if (templates.length === 0) await assertClusterAndNodeExist(api, options);
    return templates;
  });
}

function buildFilter(options: ListOptions): TemplateFilter {
  const { cluster, node, name, vmid, role } = options;
  return {
    ...(cluster !== undefined && { clusterId: { eq: cluster } }),
    ...(node !== undefined && { node: { eq: node } }),
    ...(name !== undefined && { name: { eq: name } }),
    ...(vmid !== undefined && { vmid: { eq: vmid } }),
    ...(role !== undefined && { isClassTemplate: { eq: role === 'class' } }),
    ...(role !== undefined && role !== 'class' && { isReplica: { eq: role === 'replica' } }),
  };
}

async function printTemplate(vmid: number, options: ListOptions, surroundings: CliContext): Promise<void> {
  const templates = await findTemplates({ ...options, vmid }, surroundings);
  if (templates.length === 0)
    throw new CommandFailed('TEMPLATE_NOT_FOUND', `no template has the VMID ${vmid}`);
  if (options.json) return writeJson(surroundings.stdout, templates);
  const now = surroundings.clock.now();
  writeBlocks(
    surroundings,
    templates.flatMap((template) => describeTemplateDetails(template, now)),
  );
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

async function printNodes(vmid: number, options: ListOptions, surroundings: CliContext): Promise<void> {
  const variables = { vmid, clusterId: options.cluster };
  const answer = await withApi(options, surroundings, async (api) => {
    const found = await api.request(distributionDocument, variables);
    if (!found.nodeDistribution) await assertClusterAndNodeExist(api, options);
    return found;
  });
  const distribution = answer.nodeDistribution;
  if (!distribution) throw new CommandFailed('TEMPLATE_NOT_FOUND', `no original has the VMID ${vmid}`);
  if (options.json) return writeJson(surroundings.stdout, distribution);
  const where = distribution.clusterId ?? distribution.clusterIp ?? 'no cluster';
  const rows = distribution.nodes.map((one) => [
    one.node ?? 'unknown',
    one.vmid,
    one.name,
    one.isOriginal ? 'original' : 'replica',
    toDateCell(one.lastVerifiedAt),
  ]);
  writeBlocks(surroundings, [
    `${distribution.templateName} (${vmid}) of ${where}`,
    createTable(['node', 'vmid', 'name', 'role', 'seen'], rows),
  ]);
  const others = distribution.otherClusters.join(', ');
  if (others)
    writeLine(
      surroundings.stderr,
      `Other clusters have an original ${vmid} as well: ${others} (choose with --cluster)`,
    );
}

interface ResolveOptions extends ApiOptions {
  readonly node?: string;
  readonly cluster?: string;
}

const resolveDocument = graphql(`
  query ($family: String!, $channel: String!, $node: String, $clusterId: String) {
    resolveTemplate(family: $family, channel: $channel, node: $node, clusterId: $clusterId) {
      family
      version
      vmid
      node
      clusterId
      reasonCode
      reason
    }
  }
`);

/** `hub template resolve`: the VMID to clone from, and nothing else. */
function registerResolve(group: Command, surroundings: CliContext): void {
  const resolve = group
    .command('resolve')
    .description('the VMID to clone from, and nothing else')
    .argument('<family@channel>', 'a family with a channel or a version; latest when there is none')
    .option('--node <name>', 'the node where the clone is to be')
    .option('--cluster <id>', 'its cluster')
    .addHelpText(
      'after',
      '\nExample:\n  qm clone $(hub template resolve ubuntu-24.04@stable --node pve3) 1234\n',
    );
  addApiOptions(resolve).action((name: string, options: ResolveOptions) =>
    printVmid(name, options, surroundings),
  );
}

async function printVmid(name: string, options: ResolveOptions, surroundings: CliContext): Promise<void> {
  const { node, cluster: clusterId } = options;
  if (node === undefined && clusterId === undefined)
    throw new UsageError('say where the clone is to be: --node <name> or --cluster <id>');
  const [family = '', ...rest] = name.split('@');
  const channel = rest.join('@') || 'latest';
  const { resolveTemplate: found } = await withApi(options, surroundings, (api) =>
    api.request(resolveDocument, { family, channel, node, clusterId }),
  );
  if (found.vmid === null)
    throw new CommandFailed(found.reasonCode ?? 'TEMPLATE_NOT_FOUND', found.reason ?? 'there is none');
  if (options.json) writeJson(surroundings.stdout, found);
  else writeLine(surroundings.stdout, String(found.vmid));
}

const templateFields = graphql(`
  fragment TemplateFields on Template {
    databaseId
    name
    vmid
    clusterId
    clusterIp
    node
    kind
    state
    isReplica
    sourceVmid
    sourceNode
    sourceClusterId
    isClassTemplate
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
`);

export type TemplateView = ResultOf<typeof templateFields>;

const pageDocument = graphql(
  `
    query ($where: TemplateWhere, $after: String) {
      templates(where: $where, orderBy: [{ field: DATABASE_ID, direction: ASC }], first: 100, after: $after) {
        nodes {
          ...TemplateFields
        }
        pageInfo {
          hasNextPage
          endCursor
        }
      }
    }
  `,
  [templateFields],
);

export type TemplateFilter = VariablesOf<typeof pageDocument>['where'];

/** All templates that fit a filter of the API, page after page. */
async function listTemplates(api: ApiClient, where: TemplateFilter): Promise<TemplateView[]> {
  const templates: TemplateView[] = [];
  let after: string | null = null;
  do {
    const page: ResultOf<typeof pageDocument> = await api.request(pageDocument, { where, after });
    templates.push(...page.templates.nodes);
    after = page.templates.pageInfo.hasNextPage ? page.templates.pageInfo.endCursor : null;
  } while (after !== null);
  return templates;
}

/** Templates for people: a table, and how many of which kind they are. */
function describeTemplates(templates: readonly TemplateView[]): Block[] {
  if (templates.length === 0) return ['No template fits.'];
  return [
    createTable(
      ['vmid', 'name', 'cluster', 'node', 'role', 'state', 'size', 'seen'],
      templates.map(templateRow),
    ),
    summarizeTemplates(templates),
  ];
}

function templateRow(template: TemplateView): Cell[] {
  return [
    template.vmid,
    template.name,
    template.clusterId ?? template.clusterIp,
    template.node ?? 'unknown',
    formatRole(template),
    template.state === 'PRESENT' ? null : formatState(template.state),
    template.diskBytes === null ? null : formatBytes(template.diskBytes),
    toDateCell(template.lastVerifiedAt),
  ];
}

function summarizeTemplates(templates: readonly TemplateView[]): string {
  const roles = { original: 'originals', replica: 'replicas', class: 'of classes' } as const;
  const parts = Object.entries(roles).flatMap(([role, words]) => {
    const amount = templates.filter((template) => getRole(template) === role).length;
    return amount === 0 ? [] : [role === 'class' ? `${amount} ${words}` : pluralize(amount, role, words)];
  });
  const bytes = templates.reduce((sum, { diskBytes }) => sum + (diskBytes ?? 0n), 0n);
  // Of imported templates no size is known before a scan has seen them.
  const size = bytes === 0n ? [] : [formatBytes(bytes)];
  return `${pluralize(templates.length, 'template')}: ${[...parts, ...size].join(', ')}`;
}

/** Everything of a template, one fact a line. */
function describeTemplateDetails(template: TemplateView, now: number): Block[] {
  const size = template.diskBytes === null ? null : formatBytes(template.diskBytes);
  const moment = (time: string | null) =>
    time === null ? null : `${formatRelative(new Date(time), now)} (${time})`;
  const facts: readonly (readonly [string, string | null])[] = [
    ['cluster', template.clusterId ?? template.clusterIp],
    ['node', template.node],
    ['role', formatRole(template)],
    ['source node', template.isReplica ? template.sourceNode : null],
    ['state', formatEnum(template.state)],
    ['kind', template.kind === 'LXC' ? 'container' : 'virtual machine'],
    ['disks', size],
    ['storages', template.storages.join(', ') || null],
    ['linked clones', template.linkedClones === false ? 'not possible' : null],
    ['seen', moment(template.lastVerifiedAt)],
    ['missing since', moment(template.missingSince)],
  ];
  const known = facts.filter(([, value]) => value !== null);
  return [
    `${template.name} (${template.vmid})`,
    ...known.map(([name, value]) => `  ${name.padEnd(14)} ${value ?? ''}`),
  ];
}

type Role = Pick<TemplateView, 'isReplica' | 'isClassTemplate'>;

function getRole({ isReplica, isClassTemplate }: Role): 'original' | 'replica' | 'class' {
  if (isClassTemplate) return 'class';
  return isReplica ? 'replica' : 'original';
}

function formatRole(template: TemplateView): string {
  const role = getRole(template);
  const { classId, sourceClusterId, sourceVmid } = template;
  if (role === 'class') return classId === null ? 'class' : `class ${classId}`;
  if (sourceClusterId !== null) return `from ${sourceClusterId} ${sourceVmid ?? ''}`.trimEnd();
  return role === 'replica' && sourceVmid !== null ? `replica of ${sourceVmid}` : role;
}
