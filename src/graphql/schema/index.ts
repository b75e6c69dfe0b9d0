import type { GraphQLSchema } from 'graphql';
import { builder } from './builder.ts';
import { presentSchema } from './presentation.ts';
import './access/mutations.ts';
import './access/types.ts';
import './classes/images.ts';
import './classes/mutations.ts';
import './classes/plan.ts';
import './classes/students.ts';
import './classes/types.ts';
import './clusters/forget.ts';
import './clusters/mutations.ts';
import './clusters/types.ts';
import './families/builds.ts';
import './families/definition.ts';
import './families/listing.ts';
import './families/mutations.ts';
import './families/resolution.ts';
import './families/types.ts';
import './links/mutations.ts';
import './links/plan.ts';
import './links/types.ts';
import './replication/mutations.ts';
import './replication/pending-removals.ts';
import './replication/placements.ts';
import './replication/plan.ts';
import './replication/policy-mutations.ts';
import './replication/policy.ts';
import './runs/mutations.ts';
import './runs/progress.ts';
import './runs/types.ts';
import './server/activity.ts';
import './server/types.ts';
import './status/headline.ts';
import './status/mutations.ts';
import './status/types.ts';
import './status/usage.ts';
import './templates/changes.ts';
import './templates/clones.ts';
import './templates/filters.ts';
import './templates/mutations.ts';
import './templates/queries.ts';
import './templates/lookups.ts';
import './templates/recovery.ts';
import './templates/registration.ts';
import './templates/stats.ts';
import './templates/types.ts';
import './webhooks/mutations.ts';
import './webhooks/types.ts';

let schema: GraphQLSchema | undefined;

/** Builds the schema once per process. It holds no state: resolvers get their dependencies from the context. */
export function createSchema(): GraphQLSchema {
  return (schema ??= presentSchema(builder.toSchema()));
}
