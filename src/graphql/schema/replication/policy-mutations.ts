import { previewPolicyEffects } from '../../../features/previews/index.ts';
import type { PolicyChangeResult } from '../../../features/replication/index.ts';
import { dropAllNulls } from '../../../lib/validation.ts';
import type { GraphqlContext } from '../../context.ts';
import { readCluster } from '../clusters/arguments.ts';
import { ClusterRef } from '../clusters/types.ts';
import { expectedDigestField } from '../confirmations.ts';
import { EffectRef, effectsDescription } from '../effects.ts';
import { defineInput, dryRunField, idempotencyKeyDescription, inputArgument } from '../inputs.ts';
import {
  definePayload,
  MutationError,
  requireService,
  defineMutation,
  type MutationResult,
} from '../payloads.ts';
import { ReplicationPlan } from './plan.ts';
import { ReplicationPolicyInput, ReplicationPolicyRef } from './policy.ts';

type PolicyInput = typeof ReplicationPolicyInput.$inferInput;

const policyPath = ['input', 'policy'];

/**
 * Converts a policy from its GraphQL input format to the format of the clusters file.
 *
 * @throws {MutationError} `INVALID_INPUT` if a node is listed twice.
 */
function toPolicyConfig({ storage, ...rest }: PolicyInput): unknown {
  const nodes = new Set<unknown>();
  for (const [index, { node }] of (storage ?? []).entries()) {
    if (nodes.has(node)) {
      const field = [...policyPath, 'storage', String(index), 'node'];
      throw new MutationError(
        'INVALID_INPUT',
        `Node ${String(node)} is listed twice. Remove the duplicate.`,
        field,
      );
    }
    nodes.add(node);
  }
  const mappings = storage?.map(({ node, storage: name }) => [String(node), name] as const);
  return dropAllNulls({ ...rest, storage: mappings && Object.fromEntries(mappings) });
}

/** Converts the path of a validation issue to a GraphQL input path, in which `storage` is a list. */
function toInputPath(path: readonly string[], { storage }: PolicyInput): string[] {
  const index = path[0] === 'storage' ? (storage?.findIndex(({ node }) => node === path[1]) ?? -1) : -1;
  return [...policyPath, ...(index >= 0 ? ['storage', String(index)] : path)];
}

const digestSource = 'The `digest` of the `Cluster.replicationPolicy` that the user saw';

const SetReplicationPolicyInput = defineInput('setReplicationPolicy', (t) => ({
  clusterId: t.string({ required: true, description: 'Cluster ID, as defined in the clusters file.' }),
  policy: t.field({ type: ReplicationPolicyInput, required: true, description: 'The complete policy.' }),
  dryRun: dryRunField(
    t,
    'Whether to preview the effects of the new policy and its replication plan, without saving it.',
  ),
  expectedDigest: expectedDigestField(t, digestSource),
  idempotencyKey: t.string({ description: idempotencyKeyDescription }),
}));

const effectsField = {
  type: [EffectRef] satisfies [unknown],
  nullable: true,
  description: effectsDescription,
  resolve: ({ result }: MutationResult<PolicyChangeResult>, _args: object, context: GraphqlContext) =>
    result?.trial && previewPolicyEffects(context, result.trial),
} as const;

const SetReplicationPolicyPayload = definePayload<PolicyChangeResult>('SetReplicationPolicyPayload', {
  fields: (t) => ({
    cluster: t.field({
      type: ClusterRef,
      nullable: true,
      description: 'The current state of the cluster. Null on error.',
      resolve: ({ result }, _args, context) => result && readCluster(result.clusterId, context),
    }),
    policy: t.expose('result', {
      type: ReplicationPolicyRef,
      nullable: true,
      description: 'The new policy with defaults applied. Null on error.',
    }),
    plan: t.field({
      type: ReplicationPlan,
      nullable: true,
      description: 'The replication plan under the new policy. Set only in a dry run.',
      resolve: ({ result }) => result?.plan,
    }),
    effects: t.field(effectsField),
    warnings: t.stringList({
      description:
        'Warnings about the policy, for example that it refers to a name that does not exist in the cluster.',
      resolve: ({ result }) => result?.warnings ?? [],
    }),
  }),
  errorsDescription:
    'Errors that the client can correct. All invalid policy fields are reported together. Empty on success.',
});

const ResetReplicationPolicyPayload = definePayload<PolicyChangeResult>('ResetReplicationPolicyPayload', {
  fields: (t) => ({
    cluster: t.field({
      type: ClusterRef,
      nullable: true,
      description: 'The cluster. Null on error.',
      resolve: ({ result }, _args, context) => result && readCluster(result.clusterId, context),
    }),
    policy: t.expose('result', {
      type: ReplicationPolicyRef,
      nullable: true,
      description: 'The policy now in effect. Null on error.',
    }),
    effects: t.field(effectsField),
    warnings: t.stringList({
      description:
        'Warnings about the policy that would apply, such as a missing pool. Set only in a dry run.',
      resolve: ({ result }) => result?.warnings ?? [],
    }),
  }),
});

const ResetInput = defineInput('resetReplicationPolicy', (t) => ({
  clusterId: t.string({ required: true, description: 'Cluster ID, as defined in the clusters file.' }),
  dryRun: dryRunField(t, 'Whether to preview the effects without resetting the policy.'),
  expectedDigest: expectedDigestField(t, digestSource),
}));

defineMutation('setReplicationPolicy', {
  authScopes: { admin: true },
  type: SetReplicationPolicyPayload,
  args: inputArgument(SetReplicationPolicyInput, 'The cluster to update and its new replication policy.'),
  description:
    "Sets the replication policy of a cluster, overriding the cluster's entire `replication` section in the clusters file. The policy takes effect the next time a run is planned and persists across restarts.",
  run: ({ input: { clusterId, policy, dryRun, idempotencyKey, expectedDigest } }, context) =>
    requireService(context, 'replicator').setPolicy({
      clusterId,
      policy: toPolicyConfig(policy),
      dryRun: dryRun ?? false,
      expectedDigest,
      idempotencyKey: idempotencyKey ?? undefined,
    }),
  locateIssue: (path, { input }) => toInputPath(path, input.policy),
});

defineMutation('resetReplicationPolicy', {
  authScopes: { admin: true },
  type: ResetReplicationPolicyPayload,
  args: inputArgument(ResetInput, 'The cluster whose policy will be reset.'),
  description:
    'Removes the stored policy. The cluster reverts to the policy in the clusters file or, if there is none, to the default policy.',
  run: ({ input }, context) => requireService(context, 'replicator').resetPolicy(input.clusterId, input),
});
