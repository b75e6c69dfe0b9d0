import type { Webhook } from '../../../../prisma/generated/sqlite/client.ts';
import type { DeliveryOutcome } from '../../../webhooks/delivery.ts';
import type { WebhookService } from '../../../webhooks/service.ts';
import type { GraphqlContext } from '../../context.ts';
import { RequestError } from '../../errors.ts';
import { parseId } from '../../ids.ts';
import { builder } from '../builder.ts';
import { ChangeKind, HubEventKind } from '../enums.ts';
import { dropNulls, idempotencyKeyDescription } from '../inputs.ts';
import { definePayload, runMutation } from '../payloads.ts';
import { WebhookRef } from './types.ts';

/** Descriptions of the fields that the inputs about webhooks have in common. */
const webhookFields = {
  id: 'Global id of the webhook, or its number.',
  url: 'Where it is told: http or https, at most 2000 characters, no user and password in it.',
  secret:
    'Signing secret of 16 to 200 characters, preferably in the Standard Webhooks format `whsec_<base64>`. It is never shown again.',
  kinds:
    'Kinds of changes to templates that it is told of; everything when there are neither `kinds` nor `events`.',
  events:
    'Kinds of events of clusters and runs that it is told of; everything when there are neither `kinds` nor `events`.',
  clusterId: 'Id of the only cluster that it is told of; all when absent.',
} as const;

/** The service of webhooks. @throws {RequestError} NOT_AVAILABLE on a server that was put together without. */
function requireWebhooks({ services }: GraphqlContext): WebhookService {
  if (services.webhooks) return services.webhooks;
  throw new RequestError('NOT_AVAILABLE', 'this server has no webhooks');
}

const CreateWebhookInput = builder.inputType('CreateWebhookInput', {
  description: 'Who is to be told of what.',
  fields: (t) => ({
    url: t.string({ required: true, description: webhookFields.url }),
    secret: t.string({ required: true, description: webhookFields.secret }),
    kinds: t.field({ type: [ChangeKind], description: webhookFields.kinds }),
    events: t.field({ type: [HubEventKind], description: webhookFields.events }),
    clusterId: t.string({ description: webhookFields.clusterId }),
    idempotencyKey: t.string({ description: idempotencyKeyDescription }),
  }),
});

const UpdateWebhookInput = builder.inputType('UpdateWebhookInput', {
  description: 'What of a webhook is to change; what is absent stays as it is.',
  fields: (t) => ({
    id: t.id({ required: true, description: webhookFields.id }),
    url: t.string({ description: webhookFields.url }),
    secret: t.string({ description: webhookFields.secret }),
    kinds: t.field({ type: [ChangeKind], description: webhookFields.kinds }),
    events: t.field({ type: [HubEventKind], description: webhookFields.events }),
    clusterId: t.string({ description: `${webhookFields.clusterId} Null for all.` }),
    active: t.boolean({
      description:
        'False gives up what is waiting and tells it nothing more; true begins with what happens then.',
    }),
  }),
});

/** Makes the payload type of a mutation that answers a webhook. */
function addWebhookPayload(name: string, description: string) {
  return definePayload<Webhook>(name, {
    description,
    fields: (t) => ({
      webhook: t.field({
        type: WebhookRef,
        nullable: true,
        description: 'The webhook; null when there are errors.',
        resolve: ({ result }) => result,
      }),
    }),
  });
}

const CreatePayload = addWebhookPayload('CreateWebhookPayload', 'The new webhook.');
const UpdatePayload = addWebhookPayload('UpdateWebhookPayload', 'The webhook as it is now.');

builder.mutationFields((t) => ({
  createWebhook: t.field({
    authScopes: { hubAdmin: true },
    type: CreatePayload,
    args: { input: t.arg({ type: CreateWebhookInput, required: true, description: 'The webhook.' }) },
    description: 'Makes a webhook that is told of what happens from now on.',
    resolve: (_parent, { input }, context) =>
      runMutation(async () => requireWebhooks(context).create(dropNulls(input))),
  }),
  updateWebhook: t.field({
    authScopes: { hubAdmin: true },
    type: UpdatePayload,
    args: { input: t.arg({ type: UpdateWebhookInput, required: true, description: 'What changes.' }) },
    description:
      'Changes a webhook. What is waiting already goes to the new URL, signed with the new secret.',
    resolve: (_parent, { input: { id, clusterId, ...changes } }, context) =>
      runMutation(async () =>
        requireWebhooks(context).update(parseId('Webhook', id), { ...dropNulls(changes), clusterId }),
      ),
  }),
}));

const DeleteWebhookInput = builder.inputType('DeleteWebhookInput', {
  description: 'Which webhook is to be deleted.',
  fields: (t) => ({
    id: t.id({ required: true, description: webhookFields.id }),
  }),
});

const DeleteWebhookPayload = definePayload<number>('DeleteWebhookPayload', {
  description: 'The webhook that is gone.',
  fields: (t) => ({
    deletedId: t.globalID({
      nullable: true,
      description: 'Global id of the webhook that was deleted; null when there are errors.',
      resolve: ({ result }) => (result === null ? null : { type: WebhookRef, id: result }),
    }),
  }),
});

builder.mutationField('deleteWebhook', (t) =>
  t.field({
    authScopes: { hubAdmin: true },
    type: DeleteWebhookPayload,
    args: { input: t.arg({ type: DeleteWebhookInput, required: true, description: 'Which webhook.' }) },
    description: 'Deletes a webhook with its deliveries; what is waiting is not sent.',
    resolve: (_parent, { input }, context) =>
      runMutation(async () => {
        const id = parseId('Webhook', input.id);
        await requireWebhooks(context).remove(id);
        return id;
      }),
  }),
);

const TestWebhookInput = builder.inputType('TestWebhookInput', {
  description: 'Which webhook is to be tested.',
  fields: (t) => ({
    id: t.id({ required: true, description: webhookFields.id }),
  }),
});

const WebhookTest = builder.objectRef<DeliveryOutcome>('WebhookTest').implement({
  description: 'What came of a test message.',
  fields: (t) => ({
    delivered: t.exposeBoolean('delivered', { description: 'Whether the receiver took it (status 2xx).' }),
    status: t.exposeInt('status', {
      nullable: true,
      description: 'HTTP status of the answer; null when there was none.',
    }),
    error: t.exposeString('error', {
      nullable: true,
      description: 'Why it was not delivered, in words; null when it was.',
    }),
  }),
});

const TestWebhookPayload = definePayload<DeliveryOutcome>('TestWebhookPayload', {
  description: 'What came of the test.',
  fields: (t) => ({
    test: t.field({
      type: WebhookTest,
      nullable: true,
      description: 'What the receiver did; null when nothing was sent.',
      resolve: ({ result }) => result,
    }),
  }),
  errorsDescription: 'What the caller can mend; empty when the message was sent.',
});

builder.mutationField('testWebhook', (t) =>
  t.field({
    authScopes: { hubAdmin: true },
    type: TestWebhookPayload,
    args: { input: t.arg({ type: TestWebhookInput, required: true, description: 'Which webhook.' }) },
    description:
      'Sends a signed message of the event TEST at once, active or not, and answers what the receiver did within 5 s.',
    resolve: (_parent, { input }, context) =>
      runMutation(async () => requireWebhooks(context).test(parseId('Webhook', input.id), context.signal)),
  }),
);
