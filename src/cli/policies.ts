import { isDeepStrictEqual } from 'node:util';
import { stringify } from 'yaml';
import { graphql, type ResultOf } from './api/graphql.ts';
import { checkPolicy } from '../features/replication/policy/check-policy.ts';
import { defaultPolicy, type ReplicationPolicy } from '../features/replication/policy/policy.ts';
import type { HubApi } from './api/hub-api.ts';
import type { Block } from './output.ts';
import { paint } from './output/line.ts';
import { formatRelative } from './output/relative-time.ts';
import { toWords } from './words.ts';

const selectorFields = graphql(`
  fragment SelectorFields on TemplateSelector {
    names
    tags
    pools
    vmids
  }
`);
/** Every field of a policy in a document of the API. */
export const policyFields = graphql(
  `
    fragment PolicyFields on ReplicationPolicy {
      source
      storedAt
      paused
      mode
      templates {
        include {
          ...SelectorFields
        }
        exclude {
          ...SelectorFields
        }
      }
      nodes {
        include
        exclude
      }
      storage {
        node
        storage
      }
      namePattern
      tags {
        copy
        add
        remove
      }
      vmidRange {
        first
        last
      }
      bandwidthLimit
      limits {
        perSource
        perTarget
        perStorage
        perCluster
      }
      schedule
      quietHours {
        from
        to
        days
      }
      timezone
      pool
      sharedStorage
      fullCloneOnly
      overcommit
      sameName
      outdated
      orphans
    }
  `,
  [selectorFields],
);

/** A policy in force, in the form of the clusters file, as commands print it with `--json`. */
export interface PolicyShown {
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
        }
      }
    }
  `,
  [policyFields],
);

/** The policies in force, one a cluster; without those that the server does not know, since it runs offline. */
export async function listPolicies(api: HubApi): Promise<PolicyShown[]> {
  const { clusters } = await api.ask(policiesDocument, {});
  return clusters.flatMap(({ clusterId, replicationPolicy }) =>
    replicationPolicy ? [readPolicy(clusterId, replicationPolicy)] : [],
  );
}

/** A policy of the API in the form of the clusters file. */
export function readPolicy(clusterId: string, told: ResultOf<typeof policyFields>): PolicyShown {
  const { source, storedAt, storage, ...rest } = told;
  const written = {
    ...rest,
    storage: Object.fromEntries(storage.map((choice) => [choice.node, choice.storage])),
    sharedStorage: rest.sharedStorage.toLowerCase(),
    fullCloneOnly: rest.fullCloneOnly.toLowerCase(),
    sameName: rest.sameName.toLowerCase(),
    outdated: rest.outdated.toLowerCase(),
    orphans: rest.orphans.toLowerCase(),
  };
  return { clusterId, source, storedAt, policy: checkPolicy(dropNulls(written)) };
}

/** A policy in the form of the clusters file as input of the API. */
export function toPolicyInput(policy: ReplicationPolicy) {
  return {
    ...policy,
    storage: Object.entries(policy.storage).map(([node, storage]) => ({ node, storage })),
    sharedStorage: toEnumValue(policy.sharedStorage),
    fullCloneOnly: toEnumValue(policy.fullCloneOnly),
    sameName: toEnumValue(policy.sameName),
    outdated: toEnumValue(policy.outdated),
    orphans: toEnumValue(policy.orphans),
  };
}

/** Converts a rule from the clusters file (lowercase) to its GraphQL enum value. */
function toEnumValue<Rule extends string>(rule: Rule): Uppercase<Rule> {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- toUpperCase() is declared to return string.
  return rule.toUpperCase() as Uppercase<Rule>;
}

/** In the API what is absent is null; in the clusters file there is no null. */
function dropNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(dropNulls);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).filter(([, part]) => part !== null);
  return Object.fromEntries(entries.map(([key, part]) => [key, dropNulls(part)]));
}

const sources: Readonly<Record<string, string>> = {
  DEFAULT: 'as by default',
  CLUSTERS_FILE: 'of the clusters file',
  STORED: 'set',
};

/** A policy for people, in the form of the clusters file; without `all` only what is not as by default. */
export function describePolicy(shown: PolicyShown, { all, now }: { all: boolean; now: number }): Block[] {
  const { clusterId, source, storedAt, policy } = shown;
  const when = storedAt === null ? '' : ` ${formatRelative(new Date(storedAt), now)}`;
  const entries = Object.entries(policy).filter(([key, value]) => all || !isDefault(key, value));
  const lines = entries.length > 0 ? stringify(Object.fromEntries(entries)).trimEnd().split('\n') : [];
  return [
    [paint('bold', clusterId), `: ${sources[source] ?? toWords(source)}${when}`],
    ...lines.map((line) => `  ${line}`),
  ];
}

function isDefault(key: string, value: unknown): boolean {
  return isDeepStrictEqual(value, Object.entries(defaultPolicy).find(([name]) => name === key)?.[1]);
}
