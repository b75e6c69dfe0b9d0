import { initGraphQLTada } from 'gql.tada';
import type { Introspection } from '../generated/introspection.ts';

export type { FragmentOf, ResultOf, VariablesOf } from 'gql.tada';
export { mutation } from '../../domain/mutation.ts';

/** Parses a GraphQL document and infers its variable and result types from the schema. */
export const graphql = initGraphQLTada<{
  introspection: Introspection;
  /** Makes fragment fields directly accessible on results. */
  disableMasking: true;
  /** JSON types of the custom scalars. A BigInt is a string if it is not a safe integer. */
  scalars: { DateTime: string; BigInt: number | string; JSON: Record<string, unknown> };
}>();
