import type { ReplicationRun } from '../../../../prisma/generated/sqlite/client.ts';
import { parseId } from '../../ids.ts';
import { builder } from '../builder.ts';
import { definePayload, requireService, runMutation } from '../payloads.ts';
import { ReplicationRunRef } from './types.ts';

const CancelReplicationRunInput = builder.inputType('CancelReplicationRunInput', {
  description: 'Which run is to be cancelled.',
  fields: (t) => ({
    runId: t.id({ required: true, description: 'Global id of the run, or its number.' }),
  }),
});

const RetryReplicationRunInput = builder.inputType('RetryReplicationRunInput', {
  description: 'Which run is to be done again.',
  fields: (t) => ({
    runId: t.id({ required: true, description: 'Global id of the run, or its number.' }),
  }),
});

const CancelPayload = defineRunPayload('CancelReplicationRunPayload', 'The run that is being cancelled.');
const RetryPayload = defineRunPayload('RetryReplicationRunPayload', 'The new run.');

builder.mutationFields((t) => ({
  cancelReplicationRun: t.field({
    type: CancelPayload,
    args: { input: t.arg({ type: CancelReplicationRunInput, required: true, description: 'Which run.' }) },
    description: 'Cancels a run: tasks under way in Proxmox are stopped and what is half made is taken back.',
    resolve: (_parent, { input }, context) =>
      runMutation(async () =>
        requireService(context, 'replicator').cancel(parseId('ReplicationRun', input.runId)),
      ),
  }),
  retryReplicationRun: t.field({
    type: RetryPayload,
    args: { input: t.arg({ type: RetryReplicationRunInput, required: true, description: 'Which run.' }) },
    description: 'Starts a new run for the steps of a finished one that failed or were cancelled.',
    resolve: (_parent, { input }, context) =>
      runMutation(async () =>
        requireService(context, 'replicator').retry(parseId('ReplicationRun', input.runId), context.trigger),
      ),
  }),
}));

/** Makes the payload type of a mutation that answers a run. */
function defineRunPayload(name: string, description: string) {
  return definePayload<ReplicationRun>(name, {
    description,
    fields: (t) => ({
      run: t.field({
        type: ReplicationRunRef,
        nullable: true,
        description: 'The run; null when there are errors.',
        resolve: ({ result }) => result,
      }),
    }),
  });
}
