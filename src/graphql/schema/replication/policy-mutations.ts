import {
  InvalidPolicyError,
  type PolicyChangeResult,
  type PolicyIssue,
} from '../../../features/replication/index.ts';
import type { GraphqlContext } from '../../context.ts';
import { builder } from '../builder.ts';
import { defineClusterInput, readCluster } from '../clusters/arguments.ts';
import { ClusterRef } from '../clusters/types.ts';
import { dropAllNulls, idempotencyKeyDescription } from '../inputs.ts';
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

/** The policy in the form of the clusters file, unchecked. @throws {MutationError} INVALID_INPUT: a node twice */
function toPolicyConfig({ storage, ...rest }: PolicyInput): unknown {
  const nodes = new Set<unknown>();
  for (const [index, { node }] of (storage ?? []).entries()) {
    if (nodes.has(node)) {
      const field = [...policyPath, 'storage', String(index), 'node'];
      throw new MutationError('INVALID_INPUT', `node ${String(node)} is there twice: name it once`, field);
    }
    nodes.add(node);
  }
  const choices = storage?.map(({ node, storage: name }) => [String(node), name] as const);
  return dropAllNulls({ ...rest, storage: choices && Object.fromEntries(choices) });
}

/** What is wrong with a policy as errors of the input that it came from. */
function toUserErrors(faults: readonly PolicyIssue[], { storage }: PolicyInput): UserErrorShape[] {
  return faults.map(({ path: [key, ...rest], message }) => {
    const [node] = rest;
    const index = storage?.findIndex(({ node: name }) => name === node) ?? -1;
    const inside = key === 'storage' && index >= 0 ? [String(index)] : rest;
    const path = key === undefined ? [] : [key, ...inside];
    return { code: 'INVALID_INPUT', field: [...policyPath, ...path], message };
  });
}

const SetReplicationPolicyInput = builder.inputType('SetReplicationPolicyInput', {
  description: 'Which policy is to hold for which cluster.',
  fields: (t) => ({
    clusterId: t.string({ required: true, description: 'Id of the clusters file.' }),
    policy: t.field({ type: ReplicationPolicyInput, required: true, description: 'The whole policy.' }),
    dryRun: t.boolean({
      defaultValue: false,
      description: 'Set nothing, and answer the plan that the policy would lead to.',
    }),
    idempotencyKey: t.string({ description: idempotencyKeyDescription }),
  }),
});

const SetReplicationPolicyPayload = definePayload<PolicyChangeResult>('SetReplicationPolicyPayload', {
  description: 'The policy that was set, or of a dry run what it would lead to.',
  fields: (t) => ({
    cluster: t.field({
      type: ClusterRef,
      nullable: true,
      description: 'The cluster as it is now; null when there are errors.',
      resolve: ({ result }, _args, context) => result && readCluster(result.clusterId, context),
    }),
    policy: t.field({
      type: ReplicationPolicyRef,
      nullable: true,
      description: 'The policy with its defaults, as it holds or would hold; null when there are errors.',
      resolve: ({ result }) => result,
    }),
    plan: t.field({
      type: ReplicationPlan,
      nullable: true,
      description: 'Of a dry run: what a replication would do under this policy. Null otherwise.',
      resolve: ({ result }) => result?.plan,
    }),
    remarks: t.stringList({
      description: 'What deserves a look although it was set: names that the cluster does not have.',
      resolve: ({ result }) => result?.remarks ?? [],
    }),
  }),
  errorsDescription: 'What the caller can mend, every fault of the policy; empty when it was done.',
});

const ResetReplicationPolicyPayload = definePayload<PolicyChangeResult>('ResetReplicationPolicyPayload', {
  description: 'The policy that holds again.',
  fields: (t) => ({
    cluster: t.field({
      type: ClusterRef,
      nullable: true,
      description: 'The cluster; null when there are errors.',
      resolve: ({ result }, _args, context) => result && readCluster(result.clusterId, context),
    }),
    policy: t.field({
      type: ReplicationPolicyRef,
      nullable: true,
      description: 'The policy that holds now; null when there are errors.',
      resolve: ({ result }) => result,
    }),
  }),
});

const ResetInput = defineClusterInput(
  'ResetReplicationPolicyInput',
  'Which cluster is to follow the file again.',
);

builder.mutationFields((t) => ({
  setReplicationPolicy: t.field({
    authScopes: { admin: true },
    type: SetReplicationPolicyPayload,
    args: { input: t.arg({ type: SetReplicationPolicyInput, required: true, description: 'The policy.' }) },
    description:
      'Sets how the templates of a cluster are replicated, in place of the whole `replication` of the clusters file. It holds from the next plan on and survives restarts.',
    resolve: (_parent, { input }, context) => setPolicy(input, context),
  }),
  resetReplicationPolicy: t.field({
    authScopes: { admin: true },
    type: ResetReplicationPolicyPayload,
    args: { input: t.arg({ type: ResetInput, required: true, description: 'Which cluster.' }) },
    description:
      'Takes a policy that was set away: the one of the clusters file, or the default, holds again.',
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
    return { result: null, userErrors: toUserErrors(error.faults, policy) };
  }
}
