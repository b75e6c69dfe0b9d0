import type { ReplicationRun } from '../../../../prisma/types.ts';
import { parseId } from '../../ids.ts';
import { locateTemplate } from '../clusters/arguments.ts';
import { expectedDigestField } from '../confirmations.ts';
import { defineInput, inputArgument, type InputFields } from '../inputs.ts';
import { defineMutation, definePayload, exposeResult, requireService } from '../payloads.ts';
import { ReplicationRunRef } from './types.ts';

const runKeyFields = (t: InputFields) => ({
  id: t.id({ required: true, description: 'Global ID or database ID of the run.' }),
});

const CancelReplicationRunInput = defineInput('cancelReplicationRun', runKeyFields);
const RetryReplicationRunInput = defineInput('retryReplicationRun', runKeyFields);
const CancelPayload = defineRunPayload('CancelReplicationRunPayload', 'The run that is being cancelled.');
const RetryPayload = defineRunPayload('RetryReplicationRunPayload', 'The new run.');

defineMutation('cancelReplicationRun', {
  type: CancelPayload,
  args: inputArgument(CancelReplicationRunInput, 'The run to cancel.'),
  description: 'Cancels a run, stops its Proxmox tasks and deletes any partially created guests.',
  run: ({ input }, context) => requireService(context, 'jobs').cancel(parseId('ReplicationRun', input.id)),
});

defineMutation('retryReplicationRun', {
  type: RetryPayload,
  args: inputArgument(RetryReplicationRunInput, 'The run to retry.'),
  description:
    'Starts a new run that retries the failed and cancelled steps and the blocked copies of a finished run. If the run was already retried, returns that retry while it is unfinished, and retries it otherwise.',
  run: ({ input }, context) =>
    requireService(context, 'jobs').retry(parseId('ReplicationRun', input.id), context.trigger),
});

const DiscardTemplateEditsInput = defineInput('discardTemplateEdits', (t) => ({
  clusterId: t.string({ description: 'Cluster ID. Needed only if several clusters have the VMID.' }),
  vmid: t.int({ required: true, description: 'VMID of the replica or link copy.' }),
  expectedDigest: expectedDigestField(t, 'The `Template.digest` that the user saw'),
}));

defineMutation('discardTemplateEdits', {
  type: defineRunPayload('DiscardTemplateEditsPayload', 'The run that repairs the copy.'),
  authScopes: { admin: true },
  args: inputArgument(DiscardTemplateEditsInput, 'The edited copy.'),
  description:
    'Discards the manual changes to a `MODIFIED` copy. A run resets its settings or, if that is not possible, replaces it. A replaced copy is kept while linked clones depend on it.',
  run: async ({ input: { vmid, clusterId: given, expectedDigest } }, context) => {
    const clusterId = await locateTemplate(context.prisma, vmid, given);
    return requireService(context, 'replicator').discardTemplateEdits({
      clusterId,
      vmid,
      expectedDigest,
      trigger: context.trigger,
    });
  },
});

function defineRunPayload(name: string, description: string) {
  return definePayload<ReplicationRun>(name, {
    description,
    fields: exposeResult('run', ReplicationRunRef, 'The run. Null on error.'),
  });
}
