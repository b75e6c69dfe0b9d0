import { graphql, type ResultOf } from './api/graphql.ts';
import type { HubApi } from './api/hub-api.ts';
import type { Block } from './output.ts';
import { paint } from './output/line.ts';
import { makeTable, toMoment, type Cell } from './output/table.ts';
import { count, showState, toWords } from './words.ts';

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

export type WebhookShown = ResultOf<typeof webhookFields>;
export type WholeWebhookShown = ResultOf<typeof wholeDocument>['webhooks'][number];

/** All webhooks. */
export async function listWebhooks(api: HubApi): Promise<WebhookShown[]> {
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
  return (await api.ask(document, {})).webhooks;
}

const wholeDocument = graphql(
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
export async function findWebhook(
  api: HubApi,
  webhookId: number,
  first: number,
): Promise<WholeWebhookShown | undefined> {
  const { webhooks } = await api.ask(wholeDocument, { first });
  return webhooks.find(({ databaseId }) => databaseId === webhookId);
}

/** Webhooks for people. */
export function describeWebhooks(webhooks: readonly WebhookShown[]): Block[] {
  if (webhooks.length === 0) return [];
  return [
    makeTable(
      ['webhook', 'url', 'told of', 'cluster', 'state', 'made'],
      webhooks.map((one) => [
        one.databaseId,
        one.url,
        [...one.kinds, ...one.events].map(toWords).join(', ') || 'all',
        one.clusterId ?? 'all',
        one.active ? paint('green', 'on') : paint('yellow', 'off'),
        toMoment(one.createdAt),
      ]),
    ),
    count(webhooks.length, 'webhook'),
  ];
}

/** A webhook with what it was told. */
export function tellWebhook(one: WholeWebhookShown): Block[] {
  const deliveries = one.deliveries.nodes;
  return [
    ...describeWebhooks([one]).slice(0, 1),
    '',
    makeTable(
      ['delivery', 'told', 'of', 'state', 'tries', 'status', 'error', 'queued'],
      deliveries.map((delivery) => [
        delivery.databaseId,
        ...describeTold(delivery),
        showState(delivery.state),
        delivery.attempts,
        delivery.lastStatus,
        delivery.lastError,
        toMoment(delivery.createdAt),
      ]),
    ),
    deliveries.length === 0 ? 'Nothing was told yet.' : count(deliveries.length, 'delivery', 'deliveries'),
  ];
}

/** What was told, and of which template, run or cluster. */
function describeTold({ change, event }: WholeWebhookShown['deliveries']['nodes'][number]): [Cell, Cell] {
  if (change) return [toWords(change.kind), change.name];
  if (!event) return [null, null];
  return [toWords(event.kind), event.runId === null ? event.clusterId : `run ${event.runId}`];
}
