import type { ReplicationRun } from '../../../../prisma/generated/sqlite/client.ts';
import { parseId } from '../../ids.ts';
import { builder } from '../builder.ts';
import { inputArgument } from '../inputs.ts';
import { definePayload, requireService, runMutation } from '../payloads.ts';
import { ReplicationRunRef } from './types.ts';

const CancelReplicationRunInput = builder.inputType('CancelReplicationRunInput', {
  description: 'Input for `cancelReplicationRun`.',
  fields: (t) => ({
    runId: t.id({ required: true, description: 'Global ID or database ID of the run.' }),
  }),
});

const RetryReplicationRunInput = builder.inputType('RetryReplicationRunInput', {
  description: 'Input for `retryReplicationRun`.',
  fields: (t) => ({
    runId: t.id({ required: true, description: 'Global ID or database ID of the run.' }),
  }),
});

const CancelPayload = defineRunPayload('CancelReplicationRunPayload', 'The run that is being cancelled.');
const RetryPayload = defineRunPayload('RetryReplicationRunPayload', 'The new run.');

builder.mutationFields((t) => ({
  cancelReplicationRun: t.field({
    type: CancelPayload,
    args: inputArgument(CancelReplicationRunInput, 'The run to cancel.'),
    description: 'Cancels a run, stops its Proxmox tasks and deletes any partially created guests.',
    resolve: (_parent, { input }, context) =>
      runMutation(async () =>
        requireService(context, 'replicator').cancel(parseId('ReplicationRun', input.runId)),
      ),
  }),
  retryReplicationRun: t.field({
    type: RetryPayload,
    args: inputArgument(RetryReplicationRunInput, 'The run to retry.'),
    description: 'Starts a new run that retries the failed and cancelled steps of a finished run.',
    resolve: (_parent, { input }, context) =>
      runMutation(async () =>
        requireService(context, 'replicator').retry(parseId('ReplicationRun', input.runId), context.trigger),
      ),
  }),
}));

function defineRunPayload(name: string, description: string) {
  return definePayload<ReplicationRun>(name, {
    description,
    fields: (t) => ({
      run: t.expose('result', {
        type: ReplicationRunRef,
        nullable: true,
        description: 'The run. Null on error.',
      }),
    }),
  });
}
