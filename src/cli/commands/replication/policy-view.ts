import { isDeepStrictEqual } from 'node:util';
import { stringify } from 'yaml';
import { z } from 'zod';
import {
  defaultPolicy,
  replicationPolicySchema,
  storedPolicySchema,
  type ReplicationPolicy,
} from '../../../features/placements/index.ts';
import { dropAllNulls } from '../../../lib/validation.ts';
import type { ApiClient } from '../../api/client.ts';
import { graphql, type ResultOf } from '../../api/graphql.ts';
import { formatEnum, formatRelative } from '../../output/format.ts';
import { styled } from '../../output/text.ts';
import type { Block } from '../../output/writer.ts';
import { selectFields, toEnumValue } from '../../rules.ts';

// gql.tada needs a literal type, so the cast hides these fields from it. `toPolicyView` validates them with
// zod instead.
// oxlint-disable-next-line typescript/no-unsafe-type-assertion
const optionSelection = selectFields(replicationPolicySchema.omit({ storage: true })) as '';

/**
 * GraphQL fragment that selects every policy option. The `storage` option is listed by hand, because it is a
 * map in the zod schema but a list in the API.
 */
export const policyFields = graphql(
  `fragment PolicyFields on ReplicationPolicy { source storedAt storage { node storage } limits { scalesWithNodes perCluster } ${optionSelection} }` as const,
);

/** A cluster's effective policy, in the format used by the clusters file and by `--json` output. */
export interface PolicyView {
  readonly clusterId: string;
  readonly source: string;
  readonly storedAt: string | null;
  readonly policy: ReplicationPolicy;
}

const policiesDocument = graphql(
  `
    query {
      clusters {
        clusterId
        replicationPolicy {
          ...PolicyFields
          digest
        }
      }
    }
  `,
  [policyFields],
);

/** Lists each cluster's effective policy, omitting clusters whose policy is unavailable. */
export async function listPolicies(api: ApiClient): Promise<{ view: PolicyView; digest: string }[]> {
  const { clusters } = await api.request(policiesDocument, {});
  return clusters.flatMap(({ clusterId, replicationPolicy }) => {
    if (!replicationPolicy) return [];
    const { digest, ...settings } = replicationPolicy;
    return { view: toPolicyView(clusterId, settings), digest };
  });
}

/** Converts a policy returned by the API to the format used in the clusters file. */
export function toPolicyView(clusterId: string, apiPolicy: ResultOf<typeof policyFields>): PolicyView {
  const { source, storedAt, storage, ...rest } = apiPolicy;
  const { scalesWithNodes, perCluster, ...limits } = apiPolicy.limits;
  const raw = {
    ...Object.fromEntries(Object.entries(rest).map(([name, value]) => [name, fromEnumValue(name, value)])),
    storage: Object.fromEntries(storage.map((choice) => [choice.node, choice.storage])),
    limits: { ...limits, perCluster: scalesWithNodes ? null : perCluster },
  };
  return { clusterId, source, storedAt, policy: storedPolicySchema.parse(dropAllNulls(raw)) };
}

/** Converts a policy from the format used in the clusters file to GraphQL input. */
export function toPolicyInput(policy: ReplicationPolicy) {
  return {
    ...policy,
    storage: Object.entries(policy.storage).map(([node, storage]) => ({ node, storage })),
    sharedStorage: toEnumValue(policy.sharedStorage),
    fullCloneOnly: toEnumValue(policy.fullCloneOnly),
    copyFrom: toEnumValue(policy.copyFrom),
    sameName: toEnumValue(policy.sameName),
    outdated: toEnumValue(policy.outdated),
    orphans: toEnumValue(policy.orphans),
  };
}

/** Converts a GraphQL enum value to its clusters file spelling. Non-enum values are returned as is. */
function fromEnumValue(name: string, value: unknown): unknown {
  const shape: z.ZodRawShape = replicationPolicySchema.shape;
  const field = shape[name];
  const type = field instanceof z.ZodDefault || field instanceof z.ZodOptional ? field.unwrap() : field;
  if (!(type instanceof z.ZodEnum)) return value;
  return type.options.find((option) => String(option).toUpperCase() === value) ?? value;
}

const sourceLabels: Readonly<Record<string, string>> = {
  DEFAULT: 'default policy',
  CLUSTERS_FILE: 'from the clusters file',
  STORED: 'saved',
};

/** Formats a policy as YAML. Default values are omitted unless `all` is set. */
export function describePolicy(view: PolicyView, { all, now }: { all: boolean; now: number }): Block[] {
  const { clusterId, source, storedAt, policy } = view;
  const when = storedAt === null ? '' : ` ${formatRelative(new Date(storedAt), now)}`;
  const entries = Object.entries(policy).filter(([key, value]) => all || !isDefault(key, value));
  const lines = entries.length > 0 ? stringify(Object.fromEntries(entries)).trimEnd().split('\n') : [];
  return [
    [styled('bold', clusterId), `: ${sourceLabels[source] ?? formatEnum(source)}${when}`],
    ...lines.map((line) => `  ${line}`),
  ];
}

function isDefault(key: string, value: unknown): boolean {
  return isDeepStrictEqual(value, Object.entries(defaultPolicy).find(([name]) => name === key)?.[1]);
}
