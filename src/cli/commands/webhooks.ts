import { randomBytes } from 'node:crypto';
import { resolve } from 'node:path';
import { InvalidArgumentError, type Command } from 'commander';
import { ChangeKind, HubEventKind } from '../../../prisma/generated/sqlite/enums.ts';
import { requireSecrets } from '../../config/secret-sources.ts';
import { readTextFile } from '../../config/text-file.ts';
import { throwOnUserErrors, type ApiClient } from '../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import { graphql, type InputOf, type ResultOf } from '../api/graphql.ts';
import { parsePositiveInt } from '../arguments.ts';
import type { CliContext } from '../context.ts';
import { CommandFailed, UsageError } from '../errors.ts';
import { pluralize, formatState, formatEnum } from '../output/format.ts';
import { createTable, toDateCell, type Cell } from '../output/table.ts';
import { styled } from '../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../output/writer.ts';

const createHelp = `
The secret signs the messages. It is taken from the file, else from the
environment's WEBHOOK_SECRET, else made up and shown this once.

Examples:
  hub webhook create https://portal.example.org/hub
  hub webhook create https://portal.example.org --kind replicated vanished
  hub webhook create https://chat.example.org --event run_failed
`;

/** `hub webhook …`: who is told of what happens. */
export function registerWebhook(program: Command, surroundings: CliContext): void {
  const group = program.command('webhook').description('who is told of what happens');
  addApiOptions(group.command('list').description('all webhooks')).action((options: ApiOptions) =>
    printWebhooks(options, surroundings),
  );
  const show = group
    .command('show')
    .description('a webhook, and what it was told')
    .argument('<webhook>', 'number of the webhook', parsePositiveInt)
    .option('--limit <number>', 'how many deliveries, at most 100', parsePositiveInt, 20);
  addApiOptions(show).action((id: number, options: WebhookOptions) =>
    printWebhook(id, options, surroundings),
  );
  const create = addWebhookOptions(
    group.command('create').description('tell an address what happens from now on'),
  )
    .argument('<url>', 'http or https, without user and password')
    .addHelpText('after', createHelp);
  addApiOptions(create).action((url: string, options: WebhookOptions) =>
    createWebhook(url, options, surroundings),
  );
  const update = addWebhookOptions(group.command('update').description('change a webhook'))
    .argument('<webhook>', 'number of the webhook', parsePositiveInt)
    .option('--url <url>', 'another address')
    .option('--all-kinds', 'of every kind of change and of event')
    .option('--all-clusters', 'of every cluster')
    .option('--on', 'tell it what happens from now on')
    .option('--off', 'tell it nothing more, nor what waits');
  addApiOptions(update).action((id: number, options: WebhookOptions) =>
    updateWebhook(id, options, surroundings),
  );
  registerTestAndDelete(group, surroundings);
}

function registerTestAndDelete(group: Command, surroundings: CliContext): void {
  const small = [
    ['test', 'send a message at once and show what the receiver did', testWebhook],
    ['delete', 'delete a webhook; what waits is not sent', deleteWebhook],
  ] as const;
  for (const [name, description, run] of small) {
    const command = group
      .command(name)
      .description(description)
      .argument('<webhook>', 'number of the webhook', parsePositiveInt);
    addApiOptions(command).action((id: number, options: ApiOptions) => run(id, options, surroundings));
  }
}

function addWebhookOptions(command: Command): Command {
  return command
    .option(
      '--kind <kind...>',
      'of these kinds of changes, such as replicated',
      collectEnumValues(ChangeKind),
    )
    .option(
      '--event <kind...>',
      'of these kinds of events, such as run_failed',
      collectEnumValues(HubEventKind),
    )
    .option('--cluster <id>', 'only of this cluster')
    .option('--secret-file <path>', 'a file that holds the secret');
}

function collectEnumValues(kinds: object) {
  return (text: string, before: readonly string[] | undefined): string[] => {
    const kind = text.toUpperCase().replaceAll('-', '_');
    if (Object.hasOwn(kinds, kind)) return [...(before ?? []), kind];
    const known = Object.keys(kinds).map((word) => word.toLowerCase());
    throw new InvalidArgumentError(`It must be one of ${known.join(', ')}.`);
  };
}

async function printWebhooks(options: ApiOptions, surroundings: CliContext): Promise<void> {
  const webhooks = await withApi(options, surroundings, listWebhooks);
  if (options.json) return writeJson(surroundings.stdout, webhooks);
  const hint = 'There are no webhooks. Make one: hub webhook create <url>';
  writeBlocks(surroundings, webhooks.length > 0 ? describeWebhooks(webhooks) : [hint]);
}

async function printWebhook(
  webhookId: number,
  options: WebhookOptions,
  surroundings: CliContext,
): Promise<void> {
  const first = Math.min(options.limit ?? 20, 100);
  const found = await withApi(options, surroundings, (api) => findWebhook(api, webhookId, first));
  if (!found)
    throw new CommandFailed('WEBHOOK_NOT_FOUND', `There is no webhook ${webhookId}. See: hub webhook list`);
  if (options.json) writeJson(surroundings.stdout, found);
  else writeBlocks(surroundings, describeWebhookDetails(found));
}

/** The fields that commands print with `--json`. */
export const webhookFields = graphql(`
  fragment WebhookFields on Webhook {
    databaseId
    url
    kinds
    events
    clusterId
    active
    createdAt
  }
`);

export type WebhookView = ResultOf<typeof webhookFields>;
export type WebhookDetails = ResultOf<typeof detailsDocument>['webhooks'][number];

/** All webhooks. */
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

/** One webhook with its latest deliveries; undefined where there is none of this number. */
async function findWebhook(
  api: ApiClient,
  webhookId: number,
  first: number,
): Promise<WebhookDetails | undefined> {
  const { webhooks } = await api.request(detailsDocument, { first });
  return webhooks.find(({ databaseId }) => databaseId === webhookId);
}

/** Webhooks for people. */
function describeWebhooks(webhooks: readonly WebhookView[]): Block[] {
  if (webhooks.length === 0) return [];
  return [
    createTable(
      ['webhook', 'url', 'told of', 'cluster', 'state', 'made'],
      webhooks.map((one) => [
        one.databaseId,
        one.url,
        [...one.kinds, ...one.events].map(formatEnum).join(', ') || 'all',
        one.clusterId ?? 'all',
        one.active ? styled('green', 'on') : styled('yellow', 'off'),
        toDateCell(one.createdAt),
      ]),
    ),
    pluralize(webhooks.length, 'webhook'),
  ];
}

/** A webhook with what it was told. */
function describeWebhookDetails(one: WebhookDetails): Block[] {
  const deliveries = one.deliveries.nodes;
  return [
    ...describeWebhooks([one]).slice(0, 1),
    '',
    createTable(
      ['delivery', 'told', 'of', 'state', 'tries', 'status', 'error', 'queued'],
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
    deliveries.length === 0
      ? 'Nothing was told yet.'
      : pluralize(deliveries.length, 'delivery', 'deliveries'),
  ];
}

/** What was told, and of which template, run or cluster. */
function deliverySubjectCells({
  change,
  event,
}: WebhookDetails['deliveries']['nodes'][number]): [Cell, Cell] {
  if (change) return [formatEnum(change.kind), change.name];
  if (!event) return [null, null];
  return [formatEnum(event.kind), event.runId === null ? event.clusterId : `run ${event.runId}`];
}

/** Options of the commands about webhooks. */
export interface WebhookOptions extends ApiOptions {
  readonly kind?: InputOf<typeof createDocument>['kinds'];
  readonly event?: InputOf<typeof createDocument>['events'];
  readonly cluster?: string;
  readonly secretFile?: string;
  readonly url?: string;
  readonly allKinds?: boolean;
  readonly allClusters?: boolean;
  readonly on?: boolean;
  readonly off?: boolean;
  readonly limit?: number;
}

/** Bytes of a file that holds a secret. */
const maxSecretBytes = 10_000;

const createDocument = graphql(
  `
    mutation ($input: CreateWebhookInput!) {
      payload: createWebhook(input: $input) {
        webhook {
          ...WebhookFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [webhookFields],
);

const updateDocument = graphql(
  `
    mutation ($input: UpdateWebhookInput!) {
      payload: updateWebhook(input: $input) {
        webhook {
          ...WebhookFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [webhookFields],
);

/** Makes a webhook, with a secret that is given or made up. */
async function createWebhook(url: string, options: WebhookOptions, surroundings: CliContext): Promise<void> {
  const given = readSecret(options, surroundings);
  const secret = given ?? `whsec_${randomBytes(24).toString('base64')}`;
  const input = { url, secret, kinds: options.kind, events: options.event, clusterId: options.cluster };
  const { payload } = await withApi(options, surroundings, (api) => api.request(createDocument, { input }));
  throwOnUserErrors(payload.userErrors);
  const made = payload.webhook;
  if (options.json)
    return writeJson(surroundings.stdout, { ...made, ...(given === undefined && { secret }) });
  writeBlocks(surroundings, [
    ...describeWebhooks(made ? [made] : []).slice(0, 1),
    ...(given === undefined ? [`Its secret, shown this once: ${secret}`] : []),
    `Try it: hub webhook test ${made?.databaseId ?? ''}`,
  ]);
}

/** Changes what is given of a webhook. */
async function updateWebhook(
  webhookId: number,
  options: WebhookOptions,
  surroundings: CliContext,
): Promise<void> {
  if (options.on && options.off) throw new UsageError('It is either --on or --off.');
  const changes = {
    url: options.url,
    secret: readSecret(options, surroundings),
    kinds: options.allKinds ? [] : options.kind,
    events: options.allKinds ? [] : options.event,
    clusterId: options.allClusters ? null : options.cluster,
    active: options.on ? true : options.off ? false : undefined,
  };
  if (Object.values(changes).every((value) => value === undefined))
    throw new UsageError(
      'Say what is to change: --url, --kind, --event, --cluster, --secret-file, --on or --off.',
    );
  const input = { id: String(webhookId), ...changes };
  const { payload } = await withApi(options, surroundings, (api) => api.request(updateDocument, { input }));
  throwOnUserErrors(payload.userErrors);
  const changed = payload.webhook;
  if (options.json) writeJson(surroundings.stdout, changed);
  else writeBlocks(surroundings, describeWebhooks(changed ? [changed] : []).slice(0, 1));
}

/** The secret is no argument: those are seen by every user of the machine. */
function readSecret({ secretFile }: WebhookOptions, surroundings: CliContext): string | undefined {
  if (secretFile !== undefined)
    return readTextFile(resolve(surroundings.folder, secretFile), maxSecretBytes).trim();
  return requireSecrets(surroundings)['WEBHOOK_SECRET']?.trim() || undefined;
}

const testDocument = graphql(`
  mutation ($input: TestWebhookInput!) {
    testWebhook(input: $input) {
      test {
        delivered
        status
        error
      }
      userErrors {
        code
        message
      }
    }
  }
`);

/** Sends a test message, and fails when the receiver does not take it. */
async function testWebhook(webhookId: number, options: ApiOptions, surroundings: CliContext): Promise<void> {
  const answer = await withApi(options, surroundings, (api) =>
    api.request(testDocument, { input: { id: String(webhookId) } }),
  );
  throwOnUserErrors(answer.testWebhook.userErrors);
  const outcome = answer.testWebhook.test;
  if (options.json) writeJson(surroundings.stdout, outcome);
  else if (outcome?.delivered)
    writeBlocks(surroundings, [`The receiver took it (${outcome.status ?? 'no status'}).`]);
  if (!outcome?.delivered)
    throw new CommandFailed(
      'NOT_DELIVERED',
      `The receiver did not take it: ${outcome?.error ?? 'no answer'}`,
    );
}

const deleteDocument = graphql(`
  mutation ($input: DeleteWebhookInput!) {
    deleteWebhook(input: $input) {
      deletedId
      userErrors {
        code
        message
      }
    }
  }
`);

/** Deletes a webhook. */
async function deleteWebhook(
  webhookId: number,
  options: ApiOptions,
  surroundings: CliContext,
): Promise<void> {
  const answer = await withApi(options, surroundings, (api) =>
    api.request(deleteDocument, { input: { id: String(webhookId) } }),
  );
  throwOnUserErrors(answer.deleteWebhook.userErrors);
  if (options.json) writeJson(surroundings.stdout, { deleted: webhookId });
  else writeBlocks(surroundings, [`Webhook ${webhookId} is deleted.`]);
}
