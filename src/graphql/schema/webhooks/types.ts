import type { Prisma } from '../../../../prisma/types.ts';
import * as stored from '../../../../prisma/types.ts';
import { displayWebhookUrl } from '../../../webhooks/input.ts';
import { newestFirst, pageComplexity, resolvePage } from '../../reads/pagination.ts';
import { builder, defineEnum } from '../builder.ts';
import { splitList } from '../conversions.ts';
import { ChangeKind, HubEventKind, RunOutcome } from '../enums.ts';
import { nodeOptions } from '../fields.ts';
import { TemplateChangeRef } from '../templates/changes.ts';

export const WebhookFormat = defineEnum<stored.WebhookFormat>('WebhookFormat', {
  description: 'Format of the requests that a webhook sends.',
  values: {
    JSON: 'Structured JSON for programs.',
    SLACK: 'A short notification with a link, formatted for a Slack-compatible incoming webhook.',
    DISCORD: 'A short notification with a link, formatted for a Discord webhook.',
    NTFY: 'A short notification with a link, formatted for an ntfy topic.',
    GOTIFY: 'A short notification with a link, for a Gotify URL that ends with `/message?token=<token>`.',
  },
});

const WebhookDeliveryState = defineEnum('WebhookDeliveryState', {
  description: 'State of a webhook delivery.',
  values: {
    PENDING: 'The delivery is queued or waiting for a retry.',
    DELIVERED: 'The receiver accepted the delivery.',
    FAILED: 'The delivery failed and will not be retried.',
  },
});

type State = typeof WebhookDeliveryState.$inferType;

const HubEventRef = builder.prismaObject('HubEvent', {
  authScopes: { hubAdmin: true },
  description:
    'An event that concerns a cluster, a run or a template family. Events are retained for 30 days.',
  select: {},
  fields: (t) => ({
    databaseId: t.exposeInt('id', { description: 'Database ID. IDs increase in chronological order.' }),
    at: t.expose('at', { type: 'DateTime', description: 'When the event occurred or was detected.' }),
    kind: t.expose('kind', { type: HubEventKind, description: 'Type of event.' }),
    clusterId: t.exposeString('clusterId', {
      nullable: true,
      description: 'Cluster ID, as defined in the clusters file.',
    }),
    runId: t.exposeInt('runId', {
      nullable: true,
      description: 'Database ID of the run, if the event reports that a run has finished.',
    }),
    outcome: t.expose('outcome', {
      type: RunOutcome,
      nullable: true,
      description: 'How the run ended.',
    }),
    code: t.exposeString('code', { nullable: true, description: 'Machine-readable reason code.' }),
    message: t.exposeString('message', { nullable: true, description: 'Human-readable reason.' }),
    family: t.exposeString('family', {
      nullable: true,
      description: 'Name of the template family that the event concerns, if any.',
    }),
    version: t.exposeString('version', {
      nullable: true,
      description: 'Name of the template version that the event concerns, if any.',
    }),
    channel: t.exposeString('channel', {
      nullable: true,
      description: 'Name of the release channel that was moved to a different version.',
    }),
  }),
});

const WebhookDeliveryRef = builder.prismaNode('WebhookDelivery', {
  ...nodeOptions,
  select: {},
  authScopes: { hubAdmin: true },
  description: 'The delivery of one change or event to a webhook. Retained for 30 days after completion.',
  fields: (t) => ({
    databaseId: t.exposeInt('id', { description: 'Database ID, sent in the `webhook-id` header.' }),
    changeId: t.exposeInt('changeId', {
      description: 'Database ID of the delivered `TemplateChange`, or 0 if the delivery is for a `HubEvent`.',
    }),
    change: t.field({
      type: TemplateChangeRef,
      nullable: true,
      select: { changeId: true },
      description:
        'The delivered template change. Null if the delivery is for a `HubEvent` or the change was deleted.',
      resolve: ({ changeId }, _args, { loaders }) => loaders.change.load(changeId),
    }),
    event: t.field({
      type: HubEventRef,
      nullable: true,
      select: { eventId: true },
      description:
        'The delivered event. Null if this delivery is for a template change or the event was deleted.',
      resolve: ({ eventId }, _args, { loaders }) => (eventId === 0 ? null : loaders.event.load(eventId)),
    }),
    state: t.field({
      type: WebhookDeliveryState,
      select: { deliveredAt: true, failedAt: true },
      description: 'State of the delivery.',
      resolve: (delivery) => readState(delivery),
    }),
    attempts: t.exposeInt('attempts', { description: 'Number of delivery attempts so far.' }),
    notBefore: t.expose('notBefore', {
      type: 'DateTime',
      nullable: true,
      description:
        'Earliest time of the next attempt. Null if the delivery is due immediately or has finished.',
    }),
    deliveredAt: t.expose('deliveredAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When the receiver accepted the delivery.',
    }),
    failedAt: t.expose('failedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When the delivery failed permanently.',
    }),
    lastStatus: t.exposeInt('lastStatus', {
      nullable: true,
      description: 'HTTP status of the last attempt. Null if no response was received.',
    }),
    lastError: t.exposeString('lastError', {
      nullable: true,
      description: 'Error message of the most recent delivery attempt.',
    }),
    createdAt: t.expose('createdAt', { type: 'DateTime', description: 'When the delivery was queued.' }),
  }),
});

function readState(delivery: { readonly deliveredAt: Date | null; readonly failedAt: Date | null }): State {
  if (delivery.deliveredAt) return 'DELIVERED';
  return delivery.failedAt ? 'FAILED' : 'PENDING';
}

const stateConditions: Record<State, Prisma.WebhookDeliveryWhereInput> = {
  PENDING: { deliveredAt: null, failedAt: null },
  DELIVERED: { deliveredAt: { not: null } },
  FAILED: { deliveredAt: null, failedAt: { not: null } },
};

export const WebhookRef = builder.prismaNode('Webhook', {
  ...nodeOptions,
  select: {},
  authScopes: { hubAdmin: true },
  description:
    'An HTTP endpoint that receives template changes and events as signed POST requests. The API never returns the signing secret.',
  fields: (t) => ({
    databaseId: t.exposeInt('id', { description: 'Database ID of the webhook.' }),
    url: t.string({
      select: { url: true, format: true },
      description:
        'Delivery URL. Any query, and the path of a notification URL, may be a credential and is shown as `***`.',
      resolve: (webhook) => displayWebhookUrl(webhook),
    }),
    format: t.expose('format', { type: WebhookFormat, description: 'Format of the webhook messages.' }),
    kinds: t.field({
      type: [ChangeKind],
      select: { kinds: true },
      description:
        'Kinds of template changes to deliver. If both `kinds` and `events` are empty, all changes and events are delivered.',
      resolve: ({ kinds }) => splitList(kinds).filter(isKind),
    }),
    events: t.field({
      type: [HubEventKind],
      select: { events: true },
      description:
        'Types of events to deliver. If both `kinds` and `events` are empty, all changes and events are delivered.',
      resolve: ({ events }) => splitList(events).filter(isEventKind),
    }),
    clusterId: t.exposeString('clusterId', {
      nullable: true,
      description:
        'ID of the only cluster whose events are delivered to the webhook. Null if events from all clusters are delivered.',
    }),
    active: t.exposeBoolean('active', {
      description:
        'Whether the webhook receives events. False if it was disabled or the receiver responded with HTTP 410 (Discord: also 404).',
    }),
    createdAt: t.expose('createdAt', { type: 'DateTime', description: 'Creation time.' }),
    updatedAt: t.expose('updatedAt', { type: 'DateTime', description: 'Last modification time.' }),
    deliveries: t.connection(
      {
        type: WebhookDeliveryRef,
        select: { id: true },
        complexity: pageComplexity,
        args: { state: t.arg({ type: WebhookDeliveryState, description: 'Filter by delivery state.' }) },
        description: 'Past and pending deliveries, newest first.',
        resolve: ({ id }, args, context, info) => {
          const where = { webhookId: id, ...(args.state && stateConditions[args.state]) };
          return resolvePage(
            { model: 'WebhookDelivery', where, orders: newestFirst },
            { args, context, info },
          );
        },
      },
      { name: 'WebhookDeliveryConnection', description: 'A page of deliveries.' },
      { name: 'WebhookDeliveryEdge', description: 'A delivery and its cursor.' },
    ),
  }),
});

function isKind(value: string): value is stored.ChangeKind {
  return Object.hasOwn(stored.ChangeKind, value);
}

function isEventKind(value: string): value is stored.HubEventKind {
  return Object.hasOwn(stored.HubEventKind, value);
}

builder.queryField('webhooks', (t) =>
  t.prismaField({
    type: ['Webhook'],
    authScopes: { hubAdmin: true },
    description: 'Lists webhooks, oldest first.',
    resolve: (query, _parent, _args, { prisma }) =>
      prisma.webhook.findMany({ ...query, orderBy: { id: 'asc' } }),
  }),
);
