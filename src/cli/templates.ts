import { graphql, type ResultOf, type VariablesOf } from './api/graphql.ts';
import type { HubApi } from './api/hub-api.ts';
import type { Block } from './output.ts';
import { formatRelative } from './output/relative-time.ts';
import { makeTable, toMoment, type Cell } from './output/table.ts';
import { formatBytes } from './progress/format.ts';
import { count, showState, toWords } from './words.ts';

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

export type TemplateShown = ResultOf<typeof templateFields>;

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
export async function listTemplates(api: HubApi, where: TemplateFilter): Promise<TemplateShown[]> {
  const templates: TemplateShown[] = [];
  let after: string | null = null;
  do {
    const page: ResultOf<typeof pageDocument> = await api.ask(pageDocument, { where, after });
    templates.push(...page.templates.nodes);
    after = page.templates.pageInfo.hasNextPage ? page.templates.pageInfo.endCursor : null;
  } while (after !== null);
  return templates;
}

/** Templates for people: a table, and how many of which kind they are. */
export function describeTemplates(templates: readonly TemplateShown[]): Block[] {
  if (templates.length === 0) return ['No template fits.'];
  return [
    makeTable(
      ['vmid', 'name', 'cluster', 'node', 'role', 'state', 'size', 'seen'],
      templates.map(describeTemplate),
    ),
    sumTemplates(templates),
  ];
}

function describeTemplate(template: TemplateShown): Cell[] {
  return [
    template.vmid,
    template.name,
    template.clusterId ?? template.clusterIp,
    template.node ?? 'unknown',
    nameRole(template),
    template.state === 'PRESENT' ? null : showState(template.state),
    template.diskBytes === null ? null : formatBytes(template.diskBytes),
    toMoment(template.lastVerifiedAt),
  ];
}

function sumTemplates(templates: readonly TemplateShown[]): string {
  const roles = { original: 'originals', replica: 'replicas', class: 'of classes' } as const;
  const parts = Object.entries(roles).flatMap(([role, words]) => {
    const amount = templates.filter((template) => readRole(template) === role).length;
    return amount === 0 ? [] : [role === 'class' ? `${amount} ${words}` : count(amount, role, words)];
  });
  const bytes = templates.reduce((sum, { diskBytes }) => sum + (diskBytes ?? 0n), 0n);
  // Of imported templates no size is known before a scan has seen them.
  const size = bytes === 0n ? [] : [formatBytes(bytes)];
  return `${count(templates.length, 'template')}: ${[...parts, ...size].join(', ')}`;
}

/** Everything of a template, one fact a line. */
export function tellTemplate(template: TemplateShown, now: number): Block[] {
  const size = template.diskBytes === null ? null : formatBytes(template.diskBytes);
  const moment = (time: string | null) =>
    time === null ? null : `${formatRelative(new Date(time), now)} (${time})`;
  const facts: readonly (readonly [string, string | null])[] = [
    ['cluster', template.clusterId ?? template.clusterIp],
    ['node', template.node],
    ['role', nameRole(template)],
    ['source node', template.isReplica ? template.sourceNode : null],
    ['state', toWords(template.state)],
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

type Role = Pick<TemplateShown, 'isReplica' | 'isClassTemplate'>;

function readRole({ isReplica, isClassTemplate }: Role): 'original' | 'replica' | 'class' {
  if (isClassTemplate) return 'class';
  return isReplica ? 'replica' : 'original';
}

function nameRole(template: TemplateShown): string {
  const role = readRole(template);
  const { classId, sourceClusterId, sourceVmid } = template;
  if (role === 'class') return classId === null ? 'class' : `class ${classId}`;
  if (sourceClusterId !== null) return `from ${sourceClusterId} ${sourceVmid ?? ''}`.trimEnd();
  return role === 'replica' && sourceVmid !== null ? `replica of ${sourceVmid}` : role;
}
