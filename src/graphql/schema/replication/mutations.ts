import type { ReplicationRun } from '../../../../prisma/types.ts';
import type { PlanPreview, RemovalResult } from '../../../features/replication/index.ts';
import type { GraphqlContext } from '../../context.ts';
import { builder } from '../builder.ts';
import { digestField, expectedDigestField } from '../confirmations.ts';
import {
  confirmDescription,
  dropNulls,
  dryRunField,
  idempotencyKeyDescription,
  inputArgument,
} from '../inputs.ts';
import { defineMutation, definePayload, MutationError, requireService } from '../payloads.ts';
import { ReplicationRunRef } from '../runs/types.ts';
import { DeferredRemovalRef, RemainingGroupRef, ReplicaRemovalRef, ReplicationPlan } from './plan.ts';

interface ReplicateResult {
  readonly runs: readonly ReplicationRun[];
  readonly plans: readonly PlanPreview[] | null;
}

const ReplicatePayload = definePayload<ReplicateResult>('ReplicatePayload', {
  description:
    'Result of `replicate`. Contains the replication runs or, if `dryRun` is true, the replication plans.',
  fields: (t) => ({
    runs: t.field({
      type: [ReplicationRunRef],
      description:
        'The runs that will perform the replication, one per cluster that is not skipped. Clusters that are known to have the requested VMIDs and nodes come first. A run that was already queued may be reused. Empty in a dry run.',
      resolve: ({ result }) => [...(result?.runs ?? [])],
    }),
    plans: t.field({
      type: [ReplicationPlan],
      nullable: true,
      description:
        'The replication plans, one per cluster that is not skipped. Null unless `dryRun` is true.',
      resolve: ({ result }) => (result?.plans ? [...result.plans] : null),
    }),
  }),
});

const PlacementInput = builder.inputType('PlacementInput', {
  description: 'An original template and the node to replicate it to.',
  fields: (t) => ({
    vmid: t.int({ required: true, description: 'VMID of the original template.' }),
    node: t.string({ required: true, description: 'Name of the node.' }),
  }),
});

const ReplicateInput = builder.inputType('ReplicateInput', {
  description: 'Input for `replicate`. If no fields are set, the mutation creates all missing replicas.',
  fields: (t) => ({
    clusterId: t.string({ description: 'Cluster ID. Defaults to all configured clusters.' }),
    vmids: t.intList({
      description:
        'VMIDs of the original templates to replicate. Defaults to all originals. A cluster is skipped if Proxmox shows, during this request, that none of them is a template there.',
    }),
    nodes: t.stringList({
      description:
        'Target nodes. Defaults to all. A node is refused if every cluster that is not skipped is known to lack it.',
    }),
    placements: t.field({
      type: [PlacementInput],
      description:
        'The specific replicas to create, each given as an original template and a target node. Requires `clusterId` and cannot be combined with `vmids` or `nodes`.',
    }),
    retry: t.boolean({
      defaultValue: false,
      description:
        'Whether to repeat failed copies, updates and transfers now, without waiting for their next attempt.',
    }),
    dryRun: dryRunField(t, 'Whether to return the replication plan without making any changes.'),
    expectedDigest: expectedDigestField(t, 'The `digest` of the plan of a dry run. Requires `clusterId`'),
    idempotencyKey: t.string({ description: idempotencyKeyDescription }),
  }),
});

defineMutation('replicate', {
  type: ReplicatePayload,
  args: inputArgument(ReplicateInput, 'The original templates to replicate and the nodes to copy them to.'),
  description:
    'Creates missing replicas in the background, and returns without waiting for them. Subscribe to `replicationRun` for progress.\n\nUser errors: `INVALID_INPUT`, `CLUSTER_NOT_FOUND`, `TEMPLATE_NOT_FOUND` (also for the VMID of a replica), `NODE_NOT_FOUND`, `IDEMPOTENCY_CONFLICT`, `STATE_CHANGED` and `OFFLINE`. An unreachable cluster or a failed copy is reported in the run or plan instead.',
  run: ({ input }, context) => replicate(input, context),
});

/**
 * Queues a run for each requested cluster or, in a dry run, returns the plans.
 *
 * @throws {MutationError} `OFFLINE`, or `INVALID_INPUT` from `validateScope`
 * @throws {JobError} `CLUSTER_NOT_FOUND`, `TEMPLATE_NOT_FOUND`, `NODE_NOT_FOUND`, `IDEMPOTENCY_CONFLICT`
 * @throws {IdempotencyKeyError} `INVALID_INPUT` if the key is empty or too long
 */
async function replicate(
  input: typeof ReplicateInput.$inferInput,
  context: GraphqlContext,
): Promise<ReplicateResult> {
  const replicator = requireService(context, 'replicator');
  validateScope(input);
  const { placements: places, dryRun, idempotencyKey, expectedDigest, ...filters } = dropNulls(input);
  const request = { ...filters, places };
  if (dryRun) return { runs: [], plans: await replicator.plan(request) };
  const { trigger } = context;
  return {
    runs: await replicator.request({ ...request, trigger, idempotencyKey, expectedDigest }),
    plans: null,
  };
}

/**
 * Validates the fields that apply to one cluster.
 *
 * @throws {MutationError} `INVALID_INPUT` if `clusterId` is missing, or `placements` is used with other filters.
 */
function validateScope(input: typeof ReplicateInput.$inferInput): void {
  const { placements, clusterId, vmids, nodes } = input;
  for (const name of ['placements', 'expectedDigest'] as const)
    if (input[name] && !clusterId)
      throw new MutationError('INVALID_INPUT', `"clusterId" is required with "${name}".`, [
        'input',
        'clusterId',
      ]);
  if (placements && (vmids || nodes))
    throw new MutationError('INVALID_INPUT', '"placements" cannot be combined with "vmids" or "nodes".', [
      'input',
      'placements',
    ]);
}

const RemoveReplicasInput = builder.inputType('RemoveReplicasInput', {
  description:
    'Input for `removeReplicas`. Set exactly one of `vmids`, `sourceVmids`, `excluded`, `storage` and `all`. Only `vmids` removes the last copy of an image that has no intact original online.',
  fields: (t) => ({
    clusterId: t.string({ required: true, description: 'Cluster ID, as defined in the clusters file.' }),
    vmids: t.intList({ description: 'VMIDs of the replicas to remove.' }),
    sourceVmids: t.intList({
      description: 'Removes every replica of the original templates with these VMIDs.',
    }),
    deletedSources: t.stringList({
      description:
        'Removes the replicas of the deleted originals that had these names. Can join or replace `sourceVmids`.',
    }),
    excluded: t.boolean({
      description:
        'Removes the replicas that the replication policy no longer requires, because their template or node is excluded, the original is on shared storage, or another original with the same name is used on the node.',
    }),
    storage: t.string({
      description:
        'Removes the replicas that have a disk on this storage, except previous images. The next run makes them where the policy says.',
    }),
    previewedVmids: t.intList({
      description:
        'Limits the selection to these VMIDs. Pass those in `remove` of a dry run, so that nothing else is removed. Unlike `vmids`, this spares a replica that has since become a last copy.',
    }),
    all: t.boolean({
      description:
        'Removes every replica in the cluster, except previous images and the base templates of classes.',
    }),
    excludeSources: t.boolean({
      description:
        'Whether to exclude the originals of the selected replicas from replication to all nodes. They are excluded by name, so their rebuilds and namesakes are too; a dry run lists the namesakes in `warnings`. This saves a replication policy, which overrides the policy in the clusters file. Unless the originals are excluded, the next run recreates the replicas that the policy requires.',
    }),
    confirm: t.string({ description: confirmDescription('the cluster') }),
    dryRun: dryRunField(t, 'Whether to preview the removal without removing anything.'),
    expectedDigest: expectedDigestField(t, 'The `digest` of a dry run, to send along with `previewedVmids`'),
    idempotencyKey: t.string({ description: idempotencyKeyDescription }),
  }),
});

const RemoveReplicasPayload = definePayload<RemovalResult>('RemoveReplicasPayload', {
  fields: (t) => ({
    run: t.field({
      type: ReplicationRunRef,
      nullable: true,
      description:
        'The background run that removes the replicas. Null in a dry run or if the mutation failed.',
      resolve: ({ result }) => result?.run ?? null,
    }),
    remove: t.field({
      type: [ReplicaRemovalRef],
      description: 'Replicas that can be removed.',
      resolve: ({ result }) => result?.remove ?? [],
    }),
    keep: t.field({
      type: [DeferredRemovalRef],
      description: 'Replicas whose removal is currently blocked. The run skips them.',
      resolve: ({ result }) => result?.keep ?? [],
    }),
    remaining: t.field({
      type: [RemainingGroupRef],
      description:
        'What else stays of the selected templates, on the excluded nodes or on the storage, including last copies.',
      resolve: ({ result }, _args, { caller }) =>
        result?.remaining.filter(({ clusterId }) => caller.clusters?.includes(clusterId) ?? true) ?? [],
    }),
    digest: t.field(digestField),
    caution: t.string({
      nullable: true,
      description:
        'Set if the removal deletes the last copies of an image. It is also the first of `warnings`.',
      resolve: ({ result }) => result?.caution,
    }),
    excludedNames: t.stringList({
      description: 'The names that `excludeSources` excludes, including those of deleted originals.',
      resolve: ({ result }) => result?.excludedNames ?? [],
    }),
    warnings: t.stringList({
      description:
        'Messages about last copies, about the names that tools clone and that the removal deletes from a node, about previous images, about where the replicas of `storage` return, and about what else `excludeSources` affects.',
      resolve: ({ result }) => result?.warnings ?? [],
    }),
  }),
});

defineMutation('removeReplicas', {
  authScopes: { admin: true },
  type: RemoveReplicasPayload,
  args: inputArgument(RemoveReplicasInput, 'The replicas to remove.'),
  description:
    'Removes replicas created by Template Hub. Replicas that are protected or have linked clones are kept.',
  run: ({ input }, context) =>
    requireService(context, 'replicator').removeReplicas({
      ...dropNulls(input),
      trigger: context.trigger,
    }),
});
