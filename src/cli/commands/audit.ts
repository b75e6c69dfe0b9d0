import { InvalidArgumentError, type Command } from 'commander';
import { AuditOutcome } from '../../../prisma/generated/sqlite/enums.ts';
import type { ApiClient } from '../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import { graphql, type ResultOf } from '../api/graphql.ts';
import { parsePositiveInt, parseDurationArgument } from '../arguments.ts';
import type { CliContext } from '../context.ts';
import { pluralize, formatEnum } from '../output/format.ts';
import { createTable, toDateCell } from '../output/table.ts';
import { styled, type Text } from '../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../output/writer.ts';

interface AuditOptions extends ApiOptions {
  readonly limit: number;
  /** Milliseconds before now. */
  readonly since?: number;
  readonly who?: string;
  readonly what?: string;
  readonly outcome?: AuditOutcome;
}

/** `hub audit`: who did what. */
export function registerAudit(program: Command, surroundings: CliContext): void {
  const command = program
    .command('audit')
    .description('who did what, or was refused it, the newest first')
    .option('--limit <number>', 'how many, at most 100', parsePositiveInt, 20)
    .option('--since <duration>', 'only of the last time, such as 12h or 30d', parseDurationArgument)
    .option('--who <name>', 'only of a token of this name')
    .option('--what <word>', 'only this, such as replicate')
    .option('--outcome <word>', 'done, failed, refused or begun', parseOutcome);
  addApiOptions(command).action((options: AuditOptions) => printAudit(options, surroundings));
}

function parseOutcome(text: string): AuditOutcome {
  const outcome = Object.values(AuditOutcome).find((one) => one === text.toUpperCase());
  if (outcome) return outcome;
  throw new InvalidArgumentError('It must be done, failed, refused or begun.');
}

type AuditEventView = ResultOf<typeof auditDocument>['auditEvents']['nodes'][number];

const auditDocument = graphql(`
  query ($first: Int, $who: String, $what: String, $outcome: AuditOutcome, $since: DateTime) {
    auditEvents(first: $first, who: $who, what: $what, outcome: $outcome, since: $since) {
      nodes {
        databaseId
        at
        who
        tokenId
        role
        origin
        what
        input
        outcome
        code
        runId
        count
      }
    }
  }
`);

async function printAudit(options: AuditOptions, surroundings: CliContext): Promise<void> {
  const events = await withApi(options, surroundings, (api) => readEvents(api, options, surroundings));
  if (options.json) return writeJson(surroundings.stdout, events);
  writeBlocks(surroundings, describeEvents(events));
}

async function readEvents(
  api: ApiClient,
  { limit, since, who, what, outcome }: AuditOptions,
  { clock }: CliContext,
): Promise<AuditEventView[]> {
  const from = since === undefined ? undefined : new Date(clock.now() - since).toISOString();
  const variables = { first: Math.min(limit, 100), who, what, outcome, since: from };
  return (await api.request(auditDocument, variables)).auditEvents.nodes;
}

function describeEvents(events: readonly AuditEventView[]): Block[] {
  if (events.length === 0) return ['Nothing of the kind was done.'];
  const rows = events.map((one) => [
    toDateCell(one.at),
    one.who,
    one.origin,
    one.count === 1 ? one.what : `${one.what} (${one.count} times)`,
    formatOutcome(one),
    one.runId,
  ]);
  return [
    createTable(['when', 'who', 'from', 'what', 'outcome', 'run'], rows),
    pluralize(events.length, 'event'),
  ];
}

function formatOutcome({ outcome, code }: AuditEventView): Text {
  const words = formatEnum(code ?? outcome);
  return outcome === 'DONE' ? styled('green', words) : styled(outcome === 'BEGUN' ? 'yellow' : 'red', words);
}
