import type { Command } from 'commander';
import { AuditOutcome } from '../../../prisma/types.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import { graphql, type ResultOf } from '../api/graphql.ts';
import { createEnumParser, parsePositiveInt, parseDurationArgument } from '../arguments.ts';
import type { CliContext } from '../context.ts';
import { pluralize, formatEnum } from '../output/format.ts';
import { createTable, toDateCell } from '../output/table.ts';
import { styled, type Text } from '../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../output/writer.ts';

interface AuditOptions extends ApiOptions {
  readonly limit: number;
  /** Maximum age of the events to show, in milliseconds. */
  readonly since?: number;
  readonly includeDryRuns?: boolean;
  readonly actor?: string;
  readonly action?: string;
  readonly outcome?: AuditOutcome;
}

const parseOutcome = createEnumParser(Object.values(AuditOutcome));

export function registerAudit(command: Command, context: CliContext): void {
  command
    .option('--limit <number>', 'number of events to show, up to 100', parsePositiveInt, 20)
    .option(
      '--since <duration>',
      'maximum age of the events to show, such as 12h or 30d',
      parseDurationArgument,
    )
    .option('--include-dry-runs', 'also show dry runs, which only previewed a change')
    .option('--actor <name>', 'filter by token or user name')
    .option('--action <name>', 'filter by action, such as replicate')
    .option('--outcome <outcome>', 'filter by outcome: done, failed, denied or started', parseOutcome);
  addApiOptions(command).action((options: AuditOptions) => printAudit(options, context));
}

type AuditEventView = ResultOf<typeof auditDocument>['auditEvents']['nodes'][number];

const auditDocument = graphql(`
  query (
    $first: Int
    $actor: String
    $action: String
    $outcome: AuditOutcome
    $since: DateTime
    $includeDryRuns: Boolean
  ) {
    auditEvents(
      first: $first
      actor: $actor
      action: $action
      outcome: $outcome
      since: $since
      includeDryRuns: $includeDryRuns
    ) {
      nodes {
        databaseId
        at
        actor
        tokenId
        role
        clientAddress
        action
        target
        dryRun
        input
        outcome
        code
        runId
        count
      }
    }
  }
`);

async function printAudit(options: AuditOptions, context: CliContext): Promise<void> {
  const { limit, since, actor, action, outcome, includeDryRuns } = options;
  const events = await withApi(options, context, async (api) => {
    const from = since === undefined ? undefined : new Date(context.clock.now() - since).toISOString();
    const variables = { first: Math.min(limit, 100), actor, action, outcome, includeDryRuns, since: from };
    return (await api.request(auditDocument, variables)).auditEvents.nodes;
  });
  if (options.json) writeJson(context.stdout, events);
  else writeBlocks(context, describeEvents(events));
}

function describeEvents(events: readonly AuditEventView[]): Block[] {
  if (events.length === 0) return ['No audit events found.'];
  const rows = events.map((entry) => [
    toDateCell(entry.at),
    entry.actor,
    entry.clientAddress,
    entry.count === 1 ? entry.action : `${entry.action} (${entry.count} times)`,
    formatOutcome(entry),
    entry.target,
    entry.runId,
  ]);
  return [
    createTable(['time', 'actor', 'address', 'action', 'outcome', 'target', 'run'], rows, ['run', 'address']),
    pluralize(events.length, 'event'),
  ];
}

function formatOutcome({ outcome, code, dryRun }: AuditEventView): Text {
  if (dryRun && outcome === 'DONE') return 'dry run';
  const label = formatEnum(code ?? outcome);
  return outcome === 'DONE'
    ? styled('green', label)
    : styled(outcome === 'STARTED' ? 'yellow' : 'red', label);
}
