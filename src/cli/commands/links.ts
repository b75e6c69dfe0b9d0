import type { Command } from 'commander';
import { inCluster } from '../../domain/host-commands.ts';
import { mutate } from '../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import { graphql, mutation, type ResultOf } from '../api/graphql.ts';
import type { CliContext } from '../context.ts';
import { CommandFailed } from '../errors.ts';
import { createTable } from '../output/table.ts';
import { createNote, describeCommands, styled } from '../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../output/writer.ts';
import { describeLinkPlan, formatLinkName, linkPlanFields, type LinkPlanView } from './link-plan.ts';

interface PlanOptions extends ApiOptions {
  readonly from?: string;
  readonly to?: string;
  readonly all?: boolean;
}

const pauseCommands = [
  {
    name: 'pause',
    description: 'stop planning transfers over a link until it is resumed',
    document: graphql(
      mutation('pauseLink', 'link { fromClusterId toClusterId paused transfers { run { databaseId } } }'),
    ),
    done: 'Paused',
  },
  {
    name: 'resume',
    description: 'resume a paused link',
    document: graphql(
      mutation('resumeLink', 'link { fromClusterId toClusterId paused transfers { run { databaseId } } }'),
    ),
    done: 'Resumed',
  },
];

export function registerLink(group: Command, context: CliContext): void {
  addApiOptions(
    group
      .command('list')
      .description('list cross-cluster links with their copied templates and active transfers'),
  ).action((options: ApiOptions) => printLinks(options, context));
  addLinkFilterOptions(
    group
      .command('plan')
      .description(
        'show which templates would be transferred between clusters and which transfers are blocked',
      ),
  )
    .option('--all', 'also list templates that are already synced or are excluded from the link')
    .action((options: PlanOptions) => printPlans(options, context));
  addLinkFilterOptions(
    group
      .command('check')
      .description("check each link's endpoints, privileges and storages without copying templates"),
  ).action((options: PlanOptions) => checkLinks(options, context));
  for (const { name, description, document, done } of pauseCommands) {
    const command = group.command(name).description(description);
    addApiOptions(
      command.argument('<from>', 'source cluster ID').argument('<to>', 'target cluster ID'),
    ).action(async (fromClusterId: string, toClusterId: string, options: ApiOptions) => {
      const input = { fromClusterId, toClusterId };
      const { link } = await withApi(options, { ...context, needsClusters: true }, (api) =>
        mutate(api, document, input),
      );
      const { transfers = [], ...state } = link ?? {};
      const continuing = link?.paused ? describeQueuedTransfers(transfers) : [];
      if (options.json) writeJson(context.stdout, state);
      else writeBlocks(context, [`${done} the link ${formatLinkName(input)}.`, ...continuing]);
    });
  }
}

function describeQueuedTransfers(transfers: readonly { run: { databaseId: number } }[]): string[] {
  if (transfers.length === 0) return [];
  const runs = new Set(transfers.map(({ run }) => run.databaseId));
  return [
    'Queued transfers continue. To stop them, cancel their run:',
    ...[...runs].map((number) => `  template-hub replicate cancel ${number}`),
  ];
}

function addLinkFilterOptions(command: Command): Command {
  return addApiOptions(
    command.option('--from <id>', 'filter by source cluster').option('--to <id>', 'filter by target cluster'),
  );
}

async function printLinks(options: ApiOptions, context: CliContext): Promise<void> {
  const { links } = await withApi(options, { ...context, needsClusters: true }, (api) =>
    api.request(linksDocument, {}),
  );
  if (options.json) writeJson(context.stdout, links);
  else writeBlocks(context, describeLinks(links));
}

async function printPlans(options: PlanOptions, context: CliContext): Promise<void> {
  const plans = await fetchLinkPlans(options, context);
  if (options.json) {
    writeJson(context.stdout, plans);
    return;
  }
  const blocks = plans.flatMap((plan) => describeLinkPlan(plan, options.all ?? false));
  writeBlocks(context, blocks);
}

async function checkLinks(options: PlanOptions, context: CliContext): Promise<void> {
  const plans = await fetchLinkPlans(options, context);
  if (options.json) writeJson(context.stdout, plans);
  else writeBlocks(context, plans.flatMap(describeEndpoints));
  const failed = plans.filter(hasError);
  if (failed.length > 0)
    throw new CommandFailed('CHECKS_FAILED', `${failed.length} of the links failed the check`);
}

function hasError({ errorCode, sourceError, endpoints }: LinkPlanView): boolean {
  return errorCode !== null || sourceError !== null || endpoints.some(({ error }) => error !== null);
}

/** The link fields printed by `template-hub link list --json`. */
const linksDocument = graphql(`
  {
    links {
      fromClusterId
      toClusterId
      paused
      endpoints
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
  }
`);

/** Formats links as a table, with warnings about leftover guests that need manual cleanup. */
function describeLinks(links: ResultOf<typeof linksDocument>['links']): Block[] {
  if (links.length === 0) return ['No links are configured. See docs/guides/cross-cluster-replication.md.'];
  const rows = links.map(({ fromClusterId, toClusterId, paused, endpoints, copies, transfers }) => [
    fromClusterId,
    toClusterId,
    paused ? 'paused' : 'enabled',
    endpoints.join(', '),
    copies.length,
    transfers.length,
  ]);
  const left = new Set(links.flatMap(({ leftovers }) => leftovers.flatMap(({ reason }) => reason ?? [])));
  return [
    createTable(['from', 'to', 'state', 'endpoints', 'copies', 'copying'], rows),
    ...[...left].map((reason) => createNote(styled('yellow', '!'), reason)),
  ];
}

/** Formats the check result for each endpoint of a link. */
function describeEndpoints(plan: LinkPlanView): Block[] {
  const { endpoints, errorMessage, sourceError } = plan;
  const commands = [...new Set(endpoints.flatMap((endpoint) => endpoint.commands))];
  return [
    [styled('bold', formatLinkName(plan)), errorMessage === null ? '' : `: ${errorMessage}`],
    ...endpoints.map(({ address, node, error }) =>
      error === null
        ? createNote(styled('green', '✓'), `${address} (${node ?? ''}) is accessible from Template Hub`)
        : createNote(styled('red', '✗'), `${address}: ${error}`),
    ),
    'The source nodes must reach these addresses too, which this check cannot test.',
    ...describeCommands(commands.map((command) => inCluster(plan.toClusterId, command))),
    ...(sourceError === null ? [] : [createNote(styled('red', '✗'), sourceError)]),
    ...describeCommands(plan.sourceCommands.map((command) => inCluster(plan.fromClusterId, command))),
  ];
}

const planLinksDocument = graphql(mutation('planLinks', 'plans { ...LinkPlanFields }'), [linkPlanFields]);

/** Inspects both clusters of each link and returns the transfers planned for the next run. */
export async function fetchLinkPlans(
  { from, to, ...options }: PlanOptions,
  context: CliContext,
): Promise<LinkPlanView[]> {
  const input = { fromClusterId: from, toClusterId: to };
  const { plans } = await withApi(options, { ...context, needsClusters: true }, (api) =>
    mutate(api, planLinksDocument, input),
  );
  return plans;
}
