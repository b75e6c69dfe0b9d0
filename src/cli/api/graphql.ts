import { initGraphQLTada, type VariablesOf } from 'gql.tada';
import type { Introspection } from '../generated/introspection.ts';

export type { ResultOf, VariablesOf } from 'gql.tada';
export { mutation } from '../../domain/mutation.ts';

/** The type of a mutation's `$input` variable. */
export type InputOf<Document> = VariablesOf<Document> extends { input: infer Input } ? Input : never;

interface Setup {
  introspection: Introspection;
  disableMasking: true;
  scalars: { DateTime: string; BigInt: bigint };
}

/** Parses a document, and infers its result and variable types from `schema.graphql`. */
export const graphql: initGraphQLTada<Setup> = initGraphQLTada<Setup>();

/**
 * Names of the schema's `BigInt` fields. Queries must not alias these fields, because `parseResponse`
 * recognizes them by name. A test checks this list against the schema.
 */
const bigIntFields = new Set([
  'availableBytes',
  'bytes',
  'bytesDone',
  'bytesTotal',
  'classBytes',
  'diskBytes',
  'memoryBytes',
  'memoryTotal',
  'memoryUsed',
  'originalBytes',
  'plannedBytes',
  'previousImageBytes',
  'replicaBytes',
  'reserveBytes',
  'spaceBytes',
  'templateBytes',
  'totalBytes',
  'trafficBytes',
]);

/** Parses a JSON response. `BigInt` fields arrive as numbers or strings and are converted to `bigint`. */
export function parseResponse(json: string): unknown {
  return JSON.parse(json, (key, value: unknown) =>
    bigIntFields.has(key) && (typeof value === 'number' || typeof value === 'string') ? BigInt(value) : value,
  );
}
