import type { Webhook } from '../../../../prisma/types.ts';
import type { DeliveryOutcome } from '../../../webhooks/delivery.ts';
import type { WebhookService } from '../../../webhooks/service.ts';
import type { GraphqlContext } from '../../context.ts';
import { RequestError } from '../../errors.ts';
import { parseId } from '../../ids.ts';
import { builder } from '../builder.ts';
import { expectedDescription } from '../confirmations.ts';
import { ChangeKind, HubEventKind } from '../enums.ts';
import { dropNulls, idempotencyKeyDescription, defineInput, inputArgument } from '../inputs.ts';
import { defineMutation, definePayload, exposeResult } from '../payloads.ts';
import { WebhookFormat, WebhookRef } from './types.ts';

const webhookFields = {
  id: 'Global ID or database ID of the webhook.',
  url: 'HTTP or HTTPS URL that receives the deliveries. The URL must not contain a user name or password, or exceed 2000 characters.',
  format:
    'Format of the webhook messages. By default, a Slack, Discord, ntfy.sh or Gotify URL selects its format, and any other new webhook sends JSON.',
  secret:
    'Signing secret of 16 to 200 characters, preferably in the Standard Webhooks format `whsec_<base64>`. The API never returns the secret.',
  kinds:
    'Kinds of template changes to deliver. If both `kinds` and `events` are empty, all changes and events are delivered.',
  events:
    'Types of events to deliver, other than template changes. If both `kinds` and `events` are empty, all changes and events are delivered.',
  clusterId:
    'ID of the cluster that deliveries are restricted to. By default, a new webhook receives events from all clusters.',
} as const;

function requireWebhooks({ services }: GraphqlContext): WebhookService {
  if (services.webhooks) return services.webhooks;
  throw new RequestError('NOT_AVAILABLE', 'Webhooks are not available on this server.');
}

const CreateWebhookInput = defineInput('createWebhook', (t) => ({
  url: t.string({ required: true, description: webhookFields.url }),
  format: t.field({ type: WebhookFormat, description: webhookFields.format }),
  secret: t.string({ required: true, description: webhookFields.secret }),
  kinds: t.field({ type: [ChangeKind], description: webhookFields.kinds }),
  events: t.field({
    type: [HubEventKind],
    description: `${webhookFields.events} If both are omitted, a webhook whose format is not JSON receives \`PROBLEM_OPENED\` and \`PROBLEM_RESOLVED\`.`,
  }),
  clusterId: t.string({ description: webhookFields.clusterId }),
  idempotencyKey: t.string({ description: idempotencyKeyDescription }),
}));

const ExpectedWebhookInput = builder.inputType('ExpectedWebhookInput', {
  description: 'Values that a webhook is expected to have.',
  fields: (t) => ({
    url: t.string({ description: 'The URL as `Webhook.url` shows it.' }),
    format: t.field({ type: WebhookFormat, description: 'Format of the webhook messages.' }),
    kinds: t.field({ type: [ChangeKind], description: 'Kinds of template changes to deliver.' }),
    events: t.field({ type: [HubEventKind], description: 'Types of events to deliver.' }),
    clusterId: t.string({ description: 'Cluster ID, or an empty string for all clusters.' }),
  }),
});

const UpdateWebhookInput = builder.inputType('UpdateWebhookInput', {
  description: 'Input for `updateWebhook`. Omitted fields are unchanged.',
  fields: (t) => ({
    id: t.id({ required: true, description: webhookFields.id }),
    url: t.string({ description: webhookFields.url }),
    format: t.field({ type: WebhookFormat, description: webhookFields.format }),
    secret: t.string({ description: webhookFields.secret }),
    kinds: t.field({ type: [ChangeKind], description: webhookFields.kinds }),
    events: t.field({ type: [HubEventKind], description: webhookFields.events }),
    clusterId: t.string({ description: `${webhookFields.clusterId} Null removes the restriction.` }),
    active: t.boolean({
      description:
        'Whether the webhook receives future events. Disabling a webhook cancels its pending deliveries.',
    }),
    expected: t.field({ type: ExpectedWebhookInput, description: expectedDescription }),
  }),
});

function defineWebhookPayload(name: string, description: string) {
  return definePayload<Webhook>(name, {
    description,
    fields: (t) => ({
      webhook: t.field({
        type: WebhookRef,
        nullable: true,
        description: 'The webhook. Null on error.',
        resolve: ({ result }) => result,
      }),
      warning: t.string({
        nullable: true,
        description:
          'Why messages cannot be delivered, although the webhook was saved. Selecting this field connects to the receiver without sending a message. Null if no problem was found or the webhook is disabled.',
        resolve: ({ result }, _args, context) => result && requireWebhooks(context).check(result),
      }),
    }),
  });
}

const CreatePayload = defineWebhookPayload('CreateWebhookPayload', 'The new webhook.');
const UpdatePayload = defineWebhookPayload('UpdateWebhookPayload', 'The updated webhook.');

defineMutation('createWebhook', {
  authScopes: { hubAdmin: true },
  type: CreatePayload,
  args: inputArgument(CreateWebhookInput, 'The webhook to create.'),
  description: 'Creates a webhook. The webhook receives only events that occur after its creation.',
  run: ({ input }, context) => requireWebhooks(context).create(dropNulls(input)),
});

defineMutation('updateWebhook', {
  authScopes: { hubAdmin: true },
  type: UpdatePayload,
  args: inputArgument(UpdateWebhookInput, 'The webhook to update and the new values of its fields.'),
  description: 'Updates a webhook. Pending deliveries use the new URL, format and secret.',
  run: ({ input: { id, clusterId, ...changes } }, context) =>
    requireWebhooks(context).update(parseId('Webhook', id), { ...dropNulls(changes), clusterId }),
});

const DeleteWebhookInput = defineInput('deleteWebhook', (t) => ({
  id: t.id({ required: true, description: webhookFields.id }),
  expectedUrl: t.string({
    description:
      'The `Webhook.url` that was shown. If it has changed, the mutation fails with `STATE_CHANGED`.',
  }),
}));

const DeleteWebhookPayload = definePayload<number>('DeleteWebhookPayload', {
  fields: (t) => ({
    deletedId: t.globalID({
      nullable: true,
      description: 'Global ID of the webhook that was deleted. Null on error.',
      resolve: ({ result }) => (result === null ? null : { type: WebhookRef, id: result }),
    }),
  }),
});

defineMutation('deleteWebhook', {
  authScopes: { hubAdmin: true },
  type: DeleteWebhookPayload,
  args: inputArgument(DeleteWebhookInput, 'The webhook to delete.'),
  description: 'Deletes a webhook and its delivery history. Pending deliveries are discarded.',
  run: async ({ input }, context) => {
    const id = parseId('Webhook', input.id);
    await requireWebhooks(context).remove(id, input.expectedUrl);
    return id;
  },
});

const TestWebhookInput = defineInput('testWebhook', (t) => ({
  id: t.id({ required: true, description: webhookFields.id }),
}));

const WebhookTest = builder.objectRef<DeliveryOutcome>('WebhookTest').implement({
  description: 'Outcome of a test delivery.',
  fields: (t) => ({
    delivered: t.exposeBoolean('delivered', {
      description: 'Whether the receiver responded with a 2xx status.',
    }),
    status: t.exposeInt('status', {
      nullable: true,
      description: 'HTTP response status. Null if no response was received.',
    }),
    error: t.exposeString('error', {
      nullable: true,
      description: 'Error message. Null on success.',
    }),
  }),
});

const TestWebhookPayload = definePayload<DeliveryOutcome>('TestWebhookPayload', {
  fields: exposeResult('test', WebhookTest, 'Outcome of the test delivery. Null if no test event was sent.'),
  errorsDescription: 'Errors the client can correct. Empty if the test event was sent.',
});

defineMutation('testWebhook', {
  authScopes: { hubAdmin: true },
  type: TestWebhookPayload,
  args: inputArgument(TestWebhookInput, 'The webhook to test.'),
  description:
    'Sends a signed TEST event, even if the webhook is disabled, and waits up to 5 seconds for the response.',
  findFailure: ({ delivered }) => (delivered ? undefined : 'DELIVERY_FAILED'),
  run: ({ input }, context) => requireWebhooks(context).test(parseId('Webhook', input.id), context.signal),
});
