import { randomBytes } from 'node:crypto';
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { ChangeKind, HubEventKind, WebhookFormat } from '../../../prisma/types.ts';
import { requireSecrets } from '../../config/secret-sources.ts';
import { readTextFile } from '../../config/text-file.ts';
import { mutate, type ApiClient } from '../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import { graphql, mutation, type InputOf, type ResultOf } from '../api/graphql.ts';
import { createEnumParser, parsePositiveInt } from '../arguments.ts';
import type { CliContext } from '../context.ts';
import { CommandFailed, UsageError } from '../errors.ts';
import { pluralize, formatState, formatEnum, getTemplateStateLabel } from '../output/format.ts';
import { createTable, toDateCell, type Cell } from '../output/table.ts';
import { createNote, styled } from '../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../output/writer.ts';

const createHelp = `
Messages are signed with the secret from --secret-file or WEBHOOK_SECRET. If
neither is set, a secret is generated and shown only once. Without --kind
or --event, every format except json reports problems and their end.

Examples:
  template-hub webhook create https://portal.example.org/hub
  template-hub webhook create https://example.org --kind replicated missing
  template-hub webhook create https://ntfy.sh/my-topic
  template-hub webhook create 'https://gotify.example.org/message?token=TOKEN'
`;

export function registerWebhook(group: Command, context: CliContext): void {
  addApiOptions(group.command('list').description('list webhooks')).action((options: ApiOptions) =>
    printWebhooks(options, context),
  );
  const show = group
    .command('show')
    .description('show a webhook and its recent deliveries')
    .argument('<webhook>', 'webhook ID', parsePositiveInt)
    .option('--limit <number>', 'number of deliveries to show, up to 100', parsePositiveInt, 20);
  addApiOptions(show).action((id: number, options: WebhookOptions) => printWebhook(id, options, context));
  const create = addWebhookOptions(group.command('create').description('create a webhook'))
    .argument('<url>', 'HTTP or HTTPS URL, without a user name or password')
    .addHelpText('after', createHelp);
  addApiOptions(create).action((url: string, options: WebhookOptions) =>
    createWebhook(url, options, context),
  );
  const update = addWebhookOptions(group.command('update').description('update a webhook'))
    .argument('<webhook>', 'webhook ID', parsePositiveInt)
    .option('--url <url>', 'new URL')
    .option('--all-kinds', 'send notifications for all template changes and events')
    .option('--all-clusters', 'send notifications for all clusters')
    .option('--enable', 'enable the webhook')
    .option('--disable', 'disable the webhook and cancel pending deliveries');
  addApiOptions(update).action((id: number, options: WebhookOptions) => updateWebhook(id, options, context));

  const commands = [
    ['test', 'send a test message and show the result', testWebhook],
    ['delete', 'delete a webhook and its pending deliveries', deleteWebhook],
  ] as const;
  for (const [name, description, run] of commands) {
    const command = group
      .command(name)
      .description(description)
      .argument('<webhook>', 'webhook ID', parsePositiveInt);
    addApiOptions(command).action((id: number, options: ApiOptions) => run(id, options, context));
  }
}

function addWebhookOptions(command: Command): Command {
  return command
    .option(
      '--format <format>',
      'json, or slack, discord, ntfy or gotify for a short notification (default: detected from the URL, otherwise json)',
      createEnumParser(Object.values(WebhookFormat)),
    )
    .option(
      '--kind <kind...>',
      'kinds of template change that trigger the webhook, such as "replicated"',
      collectEnumValues(ChangeKind),
    )
    .option(
      '--event <kind...>',
      'events that trigger the webhook, such as run_failed',
      collectEnumValues(HubEventKind),
    )
    .option('--cluster <id>', 'send notifications only for the cluster with this ID')
    .option('--secret-file <path>', 'read the signing secret from this file');
}

function collectEnumValues(kinds: Readonly<Record<string, string>>) {
  const parse = createEnumParser(Object.values(kinds));
  return (text: string, before: readonly string[] | undefined) => [...(before ?? []), parse(text)];
}

async function printWebhooks(options: ApiOptions, context: CliContext): Promise<void> {
  const webhooks = await withApi(options, context, listWebhooks);
  if (options.json) {
    writeJson(context.stdout, webhooks);
    return;
  }
  const hint = 'No webhooks found. Create one with: template-hub webhook create <url>';
  writeBlocks(context, webhooks.length > 0 ? describeWebhooks(webhooks) : [hint]);
}

async function printWebhook(webhookId: number, options: WebhookOptions, context: CliContext): Promise<void> {
  const first = Math.min(options.limit ?? 20, 100);
  const { webhooks } = await withApi(options, context, (api) => api.request(detailsDocument, { first }));
  const found = webhooks.find(({ databaseId }) => databaseId === webhookId);
  if (!found)
    throw new CommandFailed(
      'WEBHOOK_NOT_FOUND',
      `Webhook ${webhookId} not found. See: template-hub webhook list`,
    );
  if (options.json) writeJson(context.stdout, found);
  else writeBlocks(context, describeWebhookDetails(found));
}

/** The webhook fields printed by `template-hub webhook` commands with `--json`. */
export const webhookFields = graphql(`
  fragment WebhookFields on Webhook {
    databaseId
    url
    format
    kinds
    events
    clusterId
    active
    createdAt
  }
`);

export type WebhookView = ResultOf<typeof webhookFields>;
export type WebhookDetails = ResultOf<typeof detailsDocument>['webhooks'][number];

async function listWebhooks(api: ApiClient): Promise<WebhookView[]> {
  const document = graphql(
    `
      query {
        webhooks {
          ...WebhookFields
        }
      }
    `,
    [webhookFields],
  );
  return (await api.request(document, {})).webhooks;
}

const detailsDocument = graphql(
  `
    query ($first: Int!) {
      webhooks {
        ...WebhookFields
        deliveries(first: $first) {
          nodes {
            databaseId
            state
            attempts
            lastStatus
            lastError
            createdAt
            change {
              kind
              name
              node
            }
            event {
              kind
              clusterId
              runId
            }
          }
        }
      }
    }
  `,
  [webhookFields],
);

function describeWebhooks(webhooks: readonly WebhookView[]): Block[] {
  if (webhooks.length === 0) return [];
  return [
    createTable(
      ['webhook', 'url', 'format', 'events', 'cluster', 'state', 'created'],
      webhooks.map((webhook) => [
        webhook.databaseId,
        webhook.url,
        formatEnum(webhook.format),
        [...webhook.kinds, ...webhook.events].map(formatEnum).join(', ') || 'all',
        webhook.clusterId ?? 'all',
        webhook.active ? styled('green', 'enabled') : styled('yellow', 'disabled'),
        toDateCell(webhook.createdAt),
      ]),
    ),
    pluralize(webhooks.length, 'webhook'),
  ];
}

/** Formats a webhook with a table of its deliveries. */
function describeWebhookDetails(webhook: WebhookDetails): Block[] {
  const deliveries = webhook.deliveries.nodes;
  return [
    ...describeWebhooks([webhook]).slice(0, 1),
    '',
    createTable(
      ['delivery', 'event', 'subject', 'state', 'attempts', 'status', 'error', 'queued'],
      deliveries.map((delivery) => [
        delivery.databaseId,
        ...deliverySubjectCells(delivery),
        formatState(delivery.state),
        delivery.attempts,
        delivery.lastStatus,
        delivery.lastError,
        toDateCell(delivery.createdAt),
      ]),
    ),
    deliveries.length === 0 ? 'No deliveries yet.' : pluralize(deliveries.length, 'delivery', 'deliveries'),
  ];
}

/** Returns the "event" and "subject" table cells for a webhook delivery. */
function deliverySubjectCells({
  change,
  event,
}: WebhookDetails['deliveries']['nodes'][number]): [Cell, Cell] {
  if (change) return [getTemplateStateLabel(change.kind), change.name];
  if (!event) return [null, null];
  return [formatEnum(event.kind), event.runId === null ? event.clusterId : `run ${event.runId}`];
}

export interface WebhookOptions extends ApiOptions {
  readonly kind?: InputOf<typeof createDocument>['kinds'];
  readonly event?: InputOf<typeof createDocument>['events'];
  readonly format?: WebhookFormat;
  readonly cluster?: string;
  readonly secretFile?: string;
  readonly url?: string;
  readonly allKinds?: boolean;
  readonly allClusters?: boolean;
  readonly enable?: boolean;
  readonly disable?: boolean;
  readonly limit?: number;
}

const maxSecretBytes = 10_000;

const createDocument = graphql(mutation('createWebhook', 'warning webhook { ...WebhookFields }'), [
  webhookFields,
]);

const updateDocument = graphql(mutation('updateWebhook', 'warning webhook { ...WebhookFields }'), [
  webhookFields,
]);

/** Creates a webhook, generating a secret if none is provided. */
async function createWebhook(url: string, options: WebhookOptions, context: CliContext): Promise<void> {
  const providedSecret = readSecret(options, context);
  const secret = providedSecret ?? `whsec_${randomBytes(24).toString('base64')}`;
  const input = {
    url,
    secret,
    format: options.format,
    kinds: options.kind,
    events: options.event,
    clusterId: options.cluster,
  };
  const { webhook: created, warning } = await withApi(options, context, (api) =>
    mutate(api, createDocument, input),
  );
  if (options.json) {
    writeJson(context.stdout, {
      ...created,
      warning,
      ...(providedSecret === undefined && { secret }),
    });
    return;
  }
  writeBlocks(context, [
    ...describeSaved(created, warning),
    ...(providedSecret === undefined && created?.format === 'JSON'
      ? [`Secret (shown only once): ${secret}`]
      : []),
    `Test it with: template-hub webhook test ${created?.databaseId ?? ''}`,
  ]);
}

async function updateWebhook(webhookId: number, options: WebhookOptions, context: CliContext): Promise<void> {
  if (options.enable && options.disable)
    throw new UsageError('Specify either --enable or --disable, not both.');
  const changes = {
    url: options.url,
    format: options.format,
    secret: readSecret(options, context),
    kinds: options.allKinds ? [] : options.kind,
    events: options.allKinds ? [] : options.event,
    clusterId: options.allClusters ? null : options.cluster,
    active: options.enable ? true : options.disable ? false : undefined,
  };
  if (Object.values(changes).every((value) => value === undefined))
    throw new UsageError(
      'Specify at least one change: --url, --format, --kind, --event, --cluster, --secret-file, --enable or --disable.',
    );
  const input = { id: String(webhookId), ...changes };
  const { webhook: changed, warning } = await withApi(options, context, (api) =>
    mutate(api, updateDocument, input),
  );
  if (options.json) writeJson(context.stdout, { ...changed, warning });
  else writeBlocks(context, describeSaved(changed, warning));
}

function describeSaved(webhook: WebhookView | null, warning: string | null): Block[] {
  const table = describeWebhooks(webhook ? [webhook] : []).slice(0, 1);
  return warning ? [...table, createNote(styled('yellow', '!'), warning)] : table;
}

/** Reads the signing secret from a file or the environment, keeping it out of the process list. */
function readSecret({ secretFile }: WebhookOptions, context: CliContext): string | undefined {
  if (secretFile !== undefined)
    return readTextFile(resolve(context.folder, secretFile), maxSecretBytes).trim();
  return requireSecrets(context)['WEBHOOK_SECRET']?.trim() || undefined;
}

const testDocument = graphql(mutation('testWebhook', 'test { delivered status error }'));

/** Sends a test message. @throws {CommandFailed} `NOT_DELIVERED` if delivery fails. */
async function testWebhook(webhookId: number, options: ApiOptions, context: CliContext): Promise<void> {
  const input = { id: String(webhookId) };
  const { test: outcome } = await withApi(options, context, (api) => mutate(api, testDocument, input));
  if (options.json) writeJson(context.stdout, outcome);
  else if (outcome?.delivered)
    writeBlocks(context, [`Test message delivered (${outcome.status ?? 'no status'}).`]);
  if (!outcome?.delivered)
    throw new CommandFailed('NOT_DELIVERED', `Test delivery failed: ${outcome?.error ?? 'no response'}`);
}

const deleteDocument = graphql(mutation('deleteWebhook', 'deletedId'));

async function deleteWebhook(webhookId: number, options: ApiOptions, context: CliContext): Promise<void> {
  await withApi(options, context, (api) => mutate(api, deleteDocument, { id: String(webhookId) }));
  if (options.json) writeJson(context.stdout, { deleted: webhookId });
  else writeBlocks(context, [`Deleted webhook ${webhookId}.`]);
}
