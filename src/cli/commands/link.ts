import type { Command } from 'commander';
import { graphql } from '../api/graphql.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/open-api.ts';
import { askLinkPlans, type LinkPlanOptions } from '../ask-link-plans.ts';
import { CommandFailed } from '../cli-error.ts';
import {
  describeEntries,
  describeLinkPlan,
  describeLinks,
  linkFields,
  type LinkPlanShown,
} from '../links.ts';
import { writeBlocks, writeJson } from '../output.ts';
import type { Surroundings } from '../surroundings.ts';

interface PlanOptions extends LinkPlanOptions {
  readonly all?: boolean;
}

/** `hub link …`: templates that go from cluster to cluster. */
export function registerLink(program: Command, surroundings: Surroundings): void {
  const group = program.command('link').description('templates that go from cluster to cluster');
  addApiOptions(
    group.command('list').description('all links, what came over them, and what is on its way'),
  ).action((options: ApiOptions) => printLinks(options, surroundings));
  addEnds(group.command('plan').description('what the next pass would send, and why not more'))
    .option('--all', 'show what is in place or not wanted as well')
    .action((options: PlanOptions) => printPlans(options, surroundings));
  addEnds(
    group
      .command('check')
      .description('whether links could send: ways in, rights, storages; nothing is copied'),
  ).action((options: PlanOptions) => checkLinks(options, surroundings));
}

function addEnds(command: Command): Command {
  return addApiOptions(
    command
      .option('--from <id>', 'only links from this cluster')
      .option('--to <id>', 'only links to this cluster'),
  );
}

async function printLinks(options: ApiOptions, surroundings: Surroundings): Promise<void> {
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
  const { links } = await withApi(options, { ...surroundings, deciding: true }, (api) =>
    api.ask(document, {}),
  );
  if (options.json) writeJson(surroundings.stdout, links);
  else writeBlocks(surroundings, describeLinks(links));
}

async function printPlans(options: PlanOptions, surroundings: Surroundings): Promise<void> {
  const plans = await askLinkPlans(options, surroundings);
  if (options.json) writeJson(surroundings.stdout, plans);
  else
    writeBlocks(
      surroundings,
      plans.flatMap((plan) => describeLinkPlan(plan, options.all ?? false)),
    );
}

async function checkLinks(options: PlanOptions, surroundings: Surroundings): Promise<void> {
  const plans = await askLinkPlans(options, surroundings);
  if (options.json) writeJson(surroundings.stdout, plans);
  else writeBlocks(surroundings, plans.flatMap(describeEntries));
  const closed = plans.filter(isClosed);
  if (closed.length > 0) throw new CommandFailed('NOT_WELL', `${closed.length} of the links cannot send now`);
}

function isClosed({ errorCode, entries }: LinkPlanShown): boolean {
  return errorCode !== null || entries.every(({ fault }) => fault !== null);
}
