import { graphql, type ResultOf } from './api/graphql.ts';

export const removalFields = graphql(`
  fragment RemovalFields on ReplicaRemoval {
    vmid
    name
    node
    sourceVmid
    why
    goesAt
  }
`);
export const keptFields = graphql(`
  fragment KeptFields on KeptReplica {
    vmid
    name
    node
    sourceVmid
    why
    goesAt
    reasonCode
    reason
  }
`);

interface Removals {
  readonly remove: readonly ResultOf<typeof removalFields>[];
  readonly keep: readonly ResultOf<typeof keptFields>[];
}

/** What goes and what stays, line by line. */
export function describeRemovals({ remove, keep }: Removals): string[] {
  return [
    ...remove.map(
      ({ vmid, name, node, why }) => `  remove  ${vmid} ${name} on ${node} (${causes[why] ?? why})`,
    ),
    ...keep.map(
      ({ vmid, name, node, reasonCode, reason }) =>
        `  keep    ${vmid} ${name} on ${node}: ${reasonCode}: ${reason}`,
    ),
  ];
}

const causes: Readonly<Record<string, string>> = {
  REPLACED: 'a newer one takes its place',
  ORPHANED: 'its original is gone',
  RETIRED: 'its version was retired',
  RETIRED_ORIGINAL: 'the ORIGINAL of a version that was retired',
  REQUESTED: 'asked for',
};
