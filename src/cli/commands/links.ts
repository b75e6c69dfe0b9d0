import type { Command } from 'commander';
import { throwOnUserErrors } from '../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import { graphql, type ResultOf } from '../api/graphql.ts';
import type { CliContext } from '../context.ts';
import { CommandFailed } from '../errors.ts';
import { formatBytes, formatEnum, formatState } from '../output/format.ts';
import { createTable } from '../output/table.ts';
import { createNote, styled } from '../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../output/writer.ts';

interface PlanOptions extends LinkPlanOptions {
  readonly all?: boolean;
}

/** `hub link …`: templates that go from cluster to cluster. */
export function registerLink(program: Command, surroundings: CliContext): void {
  const group = program.command('link').description('templates that go from cluster to cluster');
  addApiOptions(
    group.command('list').description('all links, what came over them, and what is on its way'),
  ).action((options: ApiOptions) => printLinks(options, surroundings));
  addLinkFilterOptions(group.command('plan').description('what the next pass would send, and why not more'))
    .option('--all', 'show what is in place or not wanted as well')
    .action((options: PlanOptions) => printPlans(options, surroundings));
  addLinkFilterOptions(
    group
      .command('check')
      .description('whether links could send: ways in, rights, storages; nothing is copied'),
  ).action((options: PlanOptions) => checkLinks(options, surroundings));
}

function addLinkFilterOptions(command: Command): Command {
  return addApiOptions(
    command
      .option('--from <id>', 'only links from this cluster')
      .option('--to <id>', 'only links to this cluster'),
  );
}

async function printLinks(options: ApiOptions, surroundings: CliContext): Promise<void> {
  const document = graphql(
    `
      {
        links {
          ...LinkFields
        }
      }
    `,
    [linkFields],
  );
  const { links } = await withApi(options, { ...surroundings, needsClusters: true }, (api) =>
    api.request(document, {}),
  );
  if (options.json) writeJson(surroundings.stdout, links);
  else writeBlocks(surroundings, describeLinks(links));
}

async function printPlans(options: PlanOptions, surroundings: CliContext): Promise<void> {
  const plans = await fetchLinkPlans(options, surroundings);
  if (options.json) writeJson(surroundings.stdout, plans);
  else
    writeBlocks(
      surroundings,
      plans.flatMap((plan) => describeLinkPlan(plan, options.all ?? false)),
    );
}

async function checkLinks(options: PlanOptions, surroundings: CliContext): Promise<void> {
  const plans = await fetchLinkPlans(options, surroundings);
  if (options.json) writeJson(surroundings.stdout, plans);
  else writeBlocks(surroundings, plans.flatMap(describeEndpoints));
  const closed = plans.filter(isBlocked);
  if (closed.length > 0) throw new CommandFailed('NOT_WELL', `${closed.length} of the links cannot send now`);
}

function isBlocked({ errorCode, entries }: LinkPlanView): boolean {
  return errorCode !== null || entries.every(({ fault }) => fault !== null);
}

/** The fields that commands print with `--json`. */
const linkFields = graphql(`
  fragment LinkFields on ClusterLink {
    fromClusterId
    toClusterId
    entries
    copies {
      vmid
    }
    transfers {
      databaseId
    }
    leftovers {
      vmid
      reason
    }
  }
`);

/** The fields that commands print with `--json`. */
export const linkPlanFields = graphql(`
  fragment LinkPlanFields on LinkPlan {
    fromClusterId
    toClusterId
    errorCode
    errorMessage
    entries {
      address
      node
      fault
    }
    lines {
      sourceVmid
      sourceName
      state
      vmid
      node
      bytes
      reasonCode
      reason
      warnings {
        code
        message
      }
    }
  }
`);

export type LinkPlanView = ResultOf<typeof linkPlanFields>;

/** All links, and what only an administrator can clear away. */
function describeLinks(links: readonly ResultOf<typeof linkFields>[]): Block[] {
  if (links.length === 0) return ['No links: write them into the clusters file (docs/links.md).'];
  const rows = links.map(({ fromClusterId, toClusterId, entries, copies, transfers }) => [
    fromClusterId,
    toClusterId,
    entries.join(', '),
    copies.length,
    transfers.length,
  ]);
  const left = new Set(links.flatMap(({ leftovers }) => leftovers.flatMap(({ reason }) => reason ?? [])));
  return [
    createTable(['from', 'to', 'by', 'copies', 'on the way'], rows),
    ...[...left].map((reason) => createNote(styled('yellow', '!'), reason)),
  ];
}

/** What would be sent, and why not more. `all` = also what is in place or not wanted. */
function describeLinkPlan(plan: LinkPlanView, all: boolean): Block[] {
  const { lines, errorMessage } = plan;
  const isWork = ({ bytes, state }: LinkPlanView['lines'][number]) =>
    bytes !== null || state === 'BEING_MADE';
  const shown = lines.filter((line) => all || isWork(line));
  const bytes = lines.reduce((sum, line) => sum + (line.bytes ?? 0n), 0n);
  const work = lines.filter(isWork).length;
  const sum =
    errorMessage ?? (work > 0 ? `${work} to send, ${formatBytes(bytes)}` : 'everything is in place');
  const quiet = new Set(['NOT_WANTED', 'PRESENT']);
  const stuck = lines.filter((line) => line.reason !== null && (all || !quiet.has(line.state)));
  const warnings = new Set(lines.flatMap((line) => line.warnings.map(({ message }) => message)));
  return [
    [styled('bold', formatLinkName(plan)), `: ${sum}`],
    createTable(
      ['vmid', 'name', 'state', 'there', 'node', 'size'],
      shown.map(({ sourceVmid, sourceName, state, vmid, node, bytes: size }) => [
        sourceVmid,
        sourceName,
        formatState(state),
        vmid,
        node,
        size === null ? null : formatBytes(size),
      ]),
    ),
    ...(errorMessage === null || all ? stuck : []).map(({ state, sourceName, sourceVmid, reason }) =>
      createNote(
        styled('yellow', '!'),
        `${formatEnum(state)}: ${sourceName} (${sourceVmid}): ${reason ?? ''}`,
      ),
    ),
    ...[...warnings].map((message) => createNote(styled('yellow', '!'), `warning: ${message}`)),
  ];
}

/** Whether a link could send, and what is to be done where it could not. */
function describeEndpoints(plan: LinkPlanView): Block[] {
  const { entries, errorMessage } = plan;
  return [
    [styled('bold', formatLinkName(plan)), errorMessage === null ? '' : `: ${errorMessage}`],
    ...entries.map(({ address, node, fault }) =>
      fault === null
        ? createNote(styled('green', '✓'), `${address} (${node ?? ''}) can be entered`)
        : createNote(styled('red', '✗'), `${address}: ${fault}`),
    ),
  ];
}

function formatLinkName({ fromClusterId, toClusterId }: LinkPlanView): string {
  return `${fromClusterId} → ${toClusterId}`;
}

/** The ends of links; all where none is given. */
export interface LinkPlanOptions extends ApiOptions {
  readonly from?: string;
  readonly to?: string;
}

const planLinksDocument = graphql(
  `
    mutation ($input: PlanLinksInput!) {
      planLinks(input: $input) {
        plans {
          ...LinkPlanFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [linkPlanFields],
);

/** Has both ends of links looked at, and answers what the next pass would send. @throws CommandFailed */
export async function fetchLinkPlans(
  { from, to, ...options }: LinkPlanOptions,
  surroundings: CliContext,
): Promise<LinkPlanView[]> {
  const input = { fromClusterId: from, toClusterId: to };
  const { planLinks } = await withApi(options, { ...surroundings, needsClusters: true }, (api) =>
    api.request(planLinksDocument, { input }),
  );
  throwOnUserErrors(planLinks.userErrors);
  return planLinks.plans;
}
