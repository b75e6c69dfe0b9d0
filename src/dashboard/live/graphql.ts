import { initGraphQLTada } from 'gql.tada';
import type { Introspection } from '../generated/introspection.ts';

export type { FragmentOf, ResultOf, VariablesOf } from 'gql.tada';

/** Parses a GraphQL document and infers its variable and result types from the schema. */
export const graphql = initGraphQLTada<{
  introspection: Introspection;
  /** Makes fragment fields directly accessible on results. */
  disableMasking: true;
  /** BigInt values are sent as numbers if they are safe integers, and as strings otherwise. */
  scalars: { DateTime: string; BigInt: number | string };
}>();
