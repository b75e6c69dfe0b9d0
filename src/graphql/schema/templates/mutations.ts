import type { Template } from '../../../../prisma/types.ts';
import { locateTemplate } from '../clusters/arguments.ts';
import { expectedDigestField } from '../confirmations.ts';
import { defineInput, inputArgument, dropNulls } from '../inputs.ts';
import { defineMutation, definePayload, exposeResult, requireService } from '../payloads.ts';
import { TemplateRef } from './types.ts';

const AdoptInput = defineInput('adoptTemplate', (t) => ({
  clusterId: t.string({ description: 'Cluster ID. Needed only if several clusters have the VMID.' }),
  vmid: t.int({ required: true, description: 'VMID of the template.' }),
  asOriginal: t.boolean({
    description:
      'Makes the template an original. A replica takes the place of its deleted original; an unverified template becomes an independent original. Defaults to false.',
  }),
  asCopy: t.boolean({
    description:
      'Makes an unverified template the replica that it claims to be. Lookups then return it in place of its original, and it is deleted like any replica. Requires `confirm`, and is rejected while the replica that its marker names exists. Defaults to false.',
  }),
  confirm: t.string({ description: 'The VMID of the template. Required with `asCopy`.' }),
  expectedDigest: expectedDigestField(t, 'The `Template.digest` that the user saw'),
}));

const AdoptPayload = definePayload<Template>('AdoptTemplatePayload', {
  fields: exposeResult('template', TemplateRef, 'The adopted template. Null on error.'),
});

defineMutation('adoptTemplate', {
  type: AdoptPayload,
  authScopes: { admin: true },
  args: inputArgument(AdoptInput, 'The template to adopt.'),
  description:
    'Trusts an untrusted original in a cluster without a trust rule, accepts an unverified template as a replica, accepts the manual changes to a modified replica, or turns the template into an original. Disk contents are not checked.',
  run: async ({ input }, context) =>
    requireService(context, 'replicator').adoptTemplate({
      asOriginal: false,
      asCopy: false,
      ...dropNulls(input),
      clusterId: await locateTemplate(context.prisma, input.vmid, input.clusterId),
    }),
});
