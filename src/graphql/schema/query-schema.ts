/** Imports every module that adds a field which a query can select. `index.ts` imports the others. */
import { GraphQLSchema } from 'graphql';
import { builder } from './builder.ts';
import './access/types.ts';
import './classes/images.ts';
import './classes/roster.ts';
import './classes/types.ts';
import './clusters/types.ts';
import './families/builds.ts';
import './families/definition.ts';
import './families/listing.ts';
import './families/resolution.ts';
import './families/types.ts';
import './links/types.ts';
import './replication/pending-removals.ts';
import './replication/placements.ts';
import './replication/policy.ts';
import './runs/progress.ts';
import './runs/types.ts';
import './server/types.ts';
import './status/headline.ts';
import './status/types.ts';
import './status/usage.ts';
import './templates/changes.ts';
import './templates/clones.ts';
import './templates/filters.ts';
import './templates/queries.ts';
import './templates/lookups.ts';
import './templates/recovery.ts';
import './templates/stats.ts';
import './templates/types.ts';
import './webhooks/types.ts';

let schema: GraphQLSchema | undefined;

/**
 * Builds a schema that executes only queries, which is much quicker than `createSchema`. It is meant for the CLI's own
 * documents, and is therefore neither sorted for introspection nor validated.
 */
export function createQuerySchema(): GraphQLSchema {
  if (schema) return schema;
  const { query, types } = builder.toSchema({ sortSchema: false }).toConfig();
  return (schema = new GraphQLSchema({ query, types, assumeValid: true }));
}
