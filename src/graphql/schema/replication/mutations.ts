import type { ReplicationRun } from '../../../../prisma/generated/sqlite/client.ts';
import type { PlanPreview, RemovalResult } from '../../../features/replication/index.ts';
import type { GraphqlContext } from '../../context.ts';
import { builder } from '../builder.ts';
import { confirmDescription, idempotencyKeyDescription } from '../inputs.ts';
import { definePayload, MutationError, requireService, runMutation } from '../payloads.ts';
import { ReplicationRunRef } from '../runs/types.ts';
import { DeferredRemovalRef, ReplicaRemovalRef, ReplicationPlan } from './plan.ts';

/** What `replicate` did, or would do. */
interface ReplicateResult {
  readonly runs: readonly ReplicationRun[];
  readonly plans: readonly PlanPreview[] | null;
}

const ReplicatePayload = definePayload<ReplicateResult>('ReplicatePayload', {
  description: 'The runs that were asked for, or the plans of a dry run.',
  fields: (t) => ({
    runs: t.field({
      type: [ReplicationRunRef],
      description: 'One run a cluster; a queued run of the cluster may be joined. Empty in a dry run.',
      resolve: ({ result }) => [...(result?.runs ?? [])],
    }),
    run: t.field({
      type: ReplicationRunRef,
      nullable: true,
      description: 'The first of `runs`; null when there is none.',
      resolve: ({ result }) => result?.runs[0] ?? null,
    }),
    plans: t.field({
      type: [ReplicationPlan],
      nullable: true,
      description: 'Of a dry run: what would be done, one plan a cluster. Null otherwise.',
      resolve: ({ result }) => (result?.plans ? [...result.plans] : null),
    }),
  }),
});

const PlacementInput = builder.inputType('PlaceInput', {
  description: 'An original, and a node that it is to be on.',
  fields: (t) => ({
    vmid: t.int({ required: true, description: 'VMID of the original.' }),
    node: t.string({ required: true, description: 'Name of the node.' }),
  }),
});

const ReplicateInput = builder.inputType('ReplicateInput', {
  description: 'Which templates are to be copied where. With nothing given: all that is missing.',
  fields: (t) => ({
    clusterId: t.string({ description: 'Id of the clusters file; every configured cluster when absent.' }),
    vmids: t.intList({ description: 'Only these originals; all when absent.' }),
    nodes: t.stringList({ description: 'Only to these nodes; to all when absent.' }),
    places: t.field({
      type: [PlacementInput],
      description:
        'Only these originals on these nodes, of the cluster that `clusterId` names; in place of `vmids` and `nodes`.',
    }),
    retry: t.boolean({
      defaultValue: false,
      description: 'Also what Proxmox refused before, and nothing that matters has changed about.',
    }),
    dryRun: t.boolean({ defaultValue: false, description: 'Only answer what would be done.' }),
    idempotencyKey: t.string({ description: idempotencyKeyDescription }),
  }),
});

builder.mutationField('replicate', (t) =>
  t.field({
    type: ReplicatePayload,
    args: {
      input: t.arg({ type: ReplicateInput, required: true, description: 'What is to be copied where.' }),
    },
    description:
      'Makes the replicas that are missing, in the background. The answer comes at once; watch `replicationRun`.',
    resolve: (_parent, { input }, context) => runMutation(() => replicate(input, context)),
  }),
);

async function replicate(
  input: typeof ReplicateInput.$inferInput,
  context: GraphqlContext,
): Promise<ReplicateResult> {
  const replicator = requireService(context, 'replicator');
  validatePlacements(input);
  const request = {
    clusterId: input.clusterId ?? undefined,
    vmids: input.vmids ?? undefined,
    nodes: input.nodes ?? undefined,
    places: input.places ?? undefined,
    retry: input.retry ?? undefined,
  };
  if (input.dryRun) return { runs: [], plans: await replicator.plan(request) };
  const { trigger } = context;
  const idempotencyKey = input.idempotencyKey ?? undefined;
  return { runs: await replicator.request({ ...request, trigger, idempotencyKey }), plans: null };
}

/** Places are of one cluster, and say all there is to say. @throws {MutationError} INVALID_INPUT */
function validatePlacements({ places, clusterId, vmids, nodes }: typeof ReplicateInput.$inferInput): void {
  if (!places) return;
  if (!clusterId)
    throw new MutationError('INVALID_INPUT', 'Say which cluster the places are of.', ['input', 'clusterId']);
  if (vmids || nodes)
    throw new MutationError('INVALID_INPUT', 'Name places, or vmids and nodes, not both.', [
      'input',
      'places',
    ]);
}

const RemoveReplicasInput = builder.inputType('RemoveReplicasInput', {
  description: 'Which replicas are to be removed.',
  fields: (t) => ({
    clusterId: t.string({ required: true, description: 'Id of the clusters file.' }),
    vmids: t.intList({ required: true, description: 'VMIDs of the replicas.' }),
    confirm: t.string({ description: confirmDescription('the cluster') }),
    dryRun: t.boolean({ defaultValue: false, description: 'Only answer what would go and what would stay.' }),
    idempotencyKey: t.string({ description: idempotencyKeyDescription }),
  }),
});

const RemoveReplicasPayload = definePayload<RemovalResult>('RemoveReplicasPayload', {
  description: 'The run that removes the replicas, and what it will leave.',
  fields: (t) => ({
    run: t.field({
      type: ReplicationRunRef,
      nullable: true,
      description: 'The run; null in a dry run and when there are errors.',
      resolve: ({ result }) => result?.run ?? null,
    }),
    remove: t.field({
      type: [ReplicaRemovalRef],
      description: 'Replicas that nothing keeps from being removed.',
      resolve: ({ result }) => result?.remove ?? [],
    }),
    keep: t.field({
      type: [DeferredRemovalRef],
      description: 'Replicas that stay, unless what stands in the way is gone when the run comes to them.',
      resolve: ({ result }) => result?.keep ?? [],
    }),
  }),
});

builder.mutationField('removeReplicas', (t) =>
  t.field({
    authScopes: { admin: true },
    type: RemoveReplicasPayload,
    args: { input: t.arg({ type: RemoveReplicasInput, required: true, description: 'Which replicas.' }) },
    description:
      'Removes replicas that Template Hub made. What a person has protected, and what linked clones hang on, stays.',
    resolve: (_parent, { input }, context) =>
      runMutation(async () =>
        requireService(context, 'replicator').removeReplicas({
          clusterId: input.clusterId,
          vmids: input.vmids,
          trigger: context.trigger,
          confirm: input.confirm ?? undefined,
          dryRun: input.dryRun ?? false,
          idempotencyKey: input.idempotencyKey ?? undefined,
        }),
      ),
  }),
);
