import type { AdoptionResult } from '../../../features/replication/index.ts';
import { locateTemplate } from '../clusters/arguments.ts';
import { digestField, expectedDigestField } from '../confirmations.ts';
import { defineInput, inputArgument, dropNulls, dryRunField } from '../inputs.ts';
import { defineMutation, definePayload, requireService } from '../payloads.ts';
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
  dryRun: dryRunField(t, 'Whether to return the effects without adopting the template.'),
  expectedDigest: expectedDigestField(
    t,
    'The `digest` of a dry run, or the `Template.digest` that the user saw',
  ),
}));

const AdoptPayload = definePayload<AdoptionResult>('AdoptTemplatePayload', {
  fields: (t) => ({
    template: t.field({
      type: TemplateRef,
      nullable: true,
      description: 'The adopted template, which a dry run leaves unchanged. Null on error.',
      resolve: ({ result }) => result?.template,
    }),
    effect: t.string({
      nullable: true,
      description: 'What becomes of the template and its name. Null unless it is an original afterwards.',
      resolve: ({ result }) => result?.effect,
    }),
    caution: t.string({
      nullable: true,
      description: 'Set if a family with `removeOriginals` may delete the template afterwards.',
      resolve: ({ result }) => result?.caution,
    }),
    digest: t.field(digestField),
  }),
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
