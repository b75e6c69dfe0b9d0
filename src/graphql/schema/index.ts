/** Adds the modules that only mutations and subscriptions need to those of `query-schema.ts`. */
import type { GraphQLSchema } from 'graphql';
import { builder } from './builder.ts';
import { presentSchema } from './presentation.ts';
import './query-schema.ts';
import './access/mutations.ts';
import './classes/mutations.ts';
import './classes/plan.ts';
import './classes/students.ts';
import './clusters/forget.ts';
import './clusters/mutations.ts';
import './families/mutations.ts';
import './links/mutations.ts';
import './links/plan.ts';
import './replication/mutations.ts';
import './replication/plan.ts';
import './replication/policy-mutations.ts';
import './runs/mutations.ts';
import './server/activity.ts';
import './status/mutations.ts';
import './templates/mutations.ts';
import './templates/registration.ts';
import './webhooks/mutations.ts';

let schema: GraphQLSchema | undefined;

/** Builds the schema once per process. It holds no state: resolvers get their dependencies from the context. */
export function createSchema(): GraphQLSchema {
  return (schema ??= presentSchema(builder.toSchema()));
}
