import type { PendingRemoval } from '../../../../prisma/types.ts';
import { digestRemovals, listPendingRemovals } from '../../../features/removals/index.ts';
import { removalCauseSchema } from '../../../guests/index.ts';
import { readLastCopiesCaution } from '../../../inventory/image-losses.ts';
import { builder } from '../builder.ts';
import { digestField, expectedDigestField } from '../confirmations.ts';
import { confirmDescription, defineInput, dropNulls, dryRunField, inputArgument } from '../inputs.ts';
import { defineMutation, definePayload, requireService } from '../payloads.ts';
import { RemovalCause } from './plan.ts';

const PendingRemovalRef = builder.objectRef<PendingRemoval>('PendingRemoval').implement({
  description: 'A template that a retention rule or a replication policy has selected for removal.',
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', { description: 'Cluster ID, as defined in the clusters file.' }),
    vmid: t.exposeInt('vmid', { description: 'Proxmox VMID.' }),
    name: t.string({
      description: 'Name in Proxmox.',
      resolve: (removal, _args, { loaders }) => loaders.proxmoxName.load(removal),
    }),
    node: t.exposeString('node', { description: 'Node that hosts the template.' }),
    cause: t.field({
      type: RemovalCause,
      description: 'Reason for the removal.',
      resolve: ({ cause }) => removalCauseSchema.parse(cause),
    }),
    needsApproval: t.exposeBoolean('needsApproval', {
      description: 'Whether the removal waits until an administrator calls `approveRemovals`.',
    }),
    reasonCode: t.exposeString('reasonCode', {
      nullable: true,
      description:
        'Code that indicates why the template has not been removed yet, such as RULES_CHANGED. Null if only the deletion checks remain, such as the check for linked clones.',
    }),
    reason: t.exposeString('reason', { nullable: true, description: 'Explanation of `reasonCode`.' }),
  }),
});

builder.queryField('pendingRemovals', (t) =>
  t.field({
    type: [PendingRemovalRef],
    description: 'Lists the automatic removals that are pending, as of the last replication plan or run.',
    args: { clusterId: t.arg.string({ description: 'Cluster ID. Defaults to all configured clusters.' }) },
    resolve: (_parent, { clusterId }, { prisma }) => listPendingRemovals(prisma, clusterId ?? undefined),
  }),
);

const ApproveRemovalsInput = defineInput('approveRemovals', (t) => ({
  clusterId: t.string({ required: true, description: 'Cluster ID, as defined in the clusters file.' }),
  vmids: t.intList({
    description: 'VMIDs of the templates. Defaults to all templates whose removal needs approval.',
  }),
  confirm: t.string({ description: confirmDescription('the cluster') }),
  dryRun: dryRunField(t, 'Whether to list the removals without approving them.'),
  expectedDigest: expectedDigestField(t),
}));

const ApproveRemovalsPayload = definePayload<PendingRemoval[]>('ApproveRemovalsPayload', {
  fields: (t) => ({
    removals: t.field({
      type: [PendingRemovalRef],
      description: 'The approved removals, with the reasons why they needed approval.',
      resolve: ({ result }) => result ?? [],
    }),
    caution: t.string({
      nullable: true,
      description: 'Set if the removals delete the last copies of an image.',
      resolve: ({ result }, _args, { prisma }) => readLastCopiesCaution(prisma, result ?? []),
    }),
    digest: t.field({ ...digestField, resolve: ({ result }) => result && digestRemovals(result) }),
  }),
});

defineMutation('approveRemovals', {
  authScopes: { admin: true },
  type: ApproveRemovalsPayload,
  args: inputArgument(ApproveRemovalsInput, 'The removals to approve.'),
  description:
    'Approves pending removals, which later replication runs carry out. Grace periods and deletion checks still apply.',
  run: ({ input }, context) =>
    requireService(context, 'replicator').approveRemovals({
      ...dropNulls(input),
      dryRun: input.dryRun ?? false,
    }),
});
