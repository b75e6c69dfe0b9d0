import {
  InvalidPolicyError,
  type PolicyChangeResult,
  type PolicyIssue,
} from '../../../features/replication/index.ts';
import type { GraphqlContext } from '../../context.ts';
import { builder } from '../builder.ts';
import { defineClusterInput, readCluster } from '../clusters/arguments.ts';
import { ClusterRef } from '../clusters/types.ts';
import { dropAllNulls, idempotencyKeyDescription, defineInput, inputArgument } from '../inputs.ts';
import {
  definePayload,
  MutationError,
  requireService,
  runMutation,
  type MutationResult,
  type UserErrorShape,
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

/** Converts validation issues to user errors with GraphQL input paths. */
function toUserErrors(issues: readonly PolicyIssue[], { storage }: PolicyInput): UserErrorShape[] {
  return issues.map(({ path: [key, ...rest], message }) => {
    const [node] = rest;
    const index = storage?.findIndex(({ node: name }) => name === node) ?? -1;
    const subpath = key === 'storage' && index >= 0 ? [String(index)] : rest;
    const path = key === undefined ? [] : [key, ...subpath];
    return { code: 'INVALID_INPUT', field: [...policyPath, ...path], message };
  });
}

const SetReplicationPolicyInput = defineInput('setReplicationPolicy', (t) => ({
  clusterId: t.string({ required: true, description: 'Cluster ID, as defined in the clusters file.' }),
  policy: t.field({ type: ReplicationPolicyInput, required: true, description: 'The complete policy.' }),
  dryRun: t.boolean({
    defaultValue: false,
    description: 'Whether to preview the replication plan under the new policy without saving that policy.',
  }),
  idempotencyKey: t.string({ description: idempotencyKeyDescription }),
}));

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
  }),
});

const ResetInput = defineClusterInput('resetReplicationPolicy');

builder.mutationFields((t) => ({
  setReplicationPolicy: t.field({
    authScopes: { admin: true },
    type: SetReplicationPolicyPayload,
    args: inputArgument(SetReplicationPolicyInput, 'The cluster to update and its new replication policy.'),
    description:
      "Sets the replication policy of a cluster, overriding the cluster's entire `replication` section in the clusters file. The policy takes effect the next time a run is planned and persists across restarts.",
    resolve: (_parent, { input }, context) => setPolicy(input, context),
  }),
  resetReplicationPolicy: t.field({
    authScopes: { admin: true },
    type: ResetReplicationPolicyPayload,
    args: inputArgument(ResetInput, 'The cluster whose policy will be reset.'),
    description:
      'Removes the stored policy. The cluster reverts to the policy in the clusters file or, if there is none, to the default policy.',
    resolve: (_parent, { input }, context) =>
      runMutation(async () => requireService(context, 'replicator').resetPolicy(input.clusterId)),
  }),
}));

async function setPolicy(
  { clusterId, policy, dryRun, idempotencyKey }: typeof SetReplicationPolicyInput.$inferInput,
  context: GraphqlContext,
): Promise<MutationResult<PolicyChangeResult>> {
  try {
    return await runMutation(async () =>
      requireService(context, 'replicator').setPolicy({
        clusterId,
        policy: toPolicyConfig(policy),
        dryRun: dryRun ?? false,
        idempotencyKey: idempotencyKey ?? undefined,
      }),
    );
  } catch (error) {
    if (!(error instanceof InvalidPolicyError)) throw error;
    return { result: null, userErrors: toUserErrors(error.issues, policy) };
  }
}
