import type { ReplicationRun } from '../../../../prisma/generated/sqlite/client.ts';
import { parseId } from '../../ids.ts';
import { defineInput, inputArgument } from '../inputs.ts';
import { defineMutation, definePayload, exposeResult, requireService } from '../payloads.ts';
import { ReplicationRunRef } from './types.ts';

const CancelReplicationRunInput = defineInput('cancelReplicationRun', (t) => ({
  runId: t.id({ required: true, description: 'Global ID or database ID of the run.' }),
}));

const RetryReplicationRunInput = defineInput('retryReplicationRun', (t) => ({
  runId: t.id({ required: true, description: 'Global ID or database ID of the run.' }),
}));

const CancelPayload = defineRunPayload('CancelReplicationRunPayload', 'The run that is being cancelled.');
const RetryPayload = defineRunPayload('RetryReplicationRunPayload', 'The new run.');

defineMutation('cancelReplicationRun', {
  type: CancelPayload,
  args: inputArgument(CancelReplicationRunInput, 'The run to cancel.'),
  description: 'Cancels a run, stops its Proxmox tasks and deletes any partially created guests.',
  run: ({ input }, context) =>
    requireService(context, 'replicator').cancel(parseId('ReplicationRun', input.runId)),
});

defineMutation('retryReplicationRun', {
  type: RetryPayload,
  args: inputArgument(RetryReplicationRunInput, 'The run to retry.'),
  description: 'Starts a new run that retries the failed and cancelled steps of a finished run.',
  run: ({ input }, context) =>
    requireService(context, 'replicator').retry(parseId('ReplicationRun', input.runId), context.trigger),
});

function defineRunPayload(name: string, description: string) {
  return definePayload<ReplicationRun>(name, {
    description,
    fields: exposeResult('run', ReplicationRunRef, 'The run. Null on error.'),
  });
}
