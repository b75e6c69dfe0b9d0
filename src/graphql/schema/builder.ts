import SchemaBuilder, { type EnumRef } from '@pothos/core';
import ComplexityPlugin from '@pothos/plugin-complexity';
import PrismaPlugin from '@pothos/plugin-prisma';
import RelayPlugin from '@pothos/plugin-relay';
import ScopeAuthPlugin from '@pothos/plugin-scope-auth';
import { GraphQLBigInt, GraphQLDateTime, GraphQLJSON } from 'graphql-scalars';
import type PrismaTypes from '../../../prisma/generated/pothos/types.ts';
import { getDatamodel } from '../../../prisma/generated/pothos/types.ts';
import { hasRole, isHubAdmin } from '../../access/caller.ts';
import type { GraphqlContext } from '../context.ts';
import { parseGlobalId } from '../ids.ts';
import { pageSize } from '../reads/pagination.ts';
import {
  auditPlugin,
  budgetPlugin,
  clusterPlugin,
  denyField,
  idempotencyPlugin,
  teacherPlugin,
} from './plugins.ts';

/** Assumed length of an unpaginated list in cost estimates. */
const listCost = 5;

/** The shared Pothos builder. Schema modules register their types on it when imported. */
export const builder = new SchemaBuilder<{
  Context: GraphqlContext;
  AuthScopes: {
    /** Whether the caller is an operator, or a teacher, whom `teacherPlugin` limits to the class mutations. */
    writer: boolean;
    /** Whether the caller is an operator of all clusters, and so may move channels and revoke versions. */
    hubOperator: boolean;
    /** Whether the caller is an administrator, and so may set policies and remove guests. */
    admin: boolean;
    /** Whether the caller is an administrator of all clusters, and so may manage tokens and webhooks. */
    hubAdmin: boolean;
  };
  PrismaTypes: PrismaTypes;
  Connection: { totalCount?: () => number | Promise<number> };
  DefaultFieldNullability: false;
  DefaultEdgesNullability: { list: false; items: false };
  DefaultNodeNullability: false;
  Scalars: {
    BigInt: { Input: bigint; Output: bigint };
    DateTime: { Input: Date; Output: Date };
    JSON: { Input: unknown; Output: unknown };
    ID: { Input: string; Output: string | number };
  };
}>({
  // Each plugin wraps the later ones, so the audit log sees denied mutations and unmodified inputs.
  plugins: [
    budgetPlugin,
    auditPlugin,
    teacherPlugin,
    ScopeAuthPlugin,
    clusterPlugin,
    idempotencyPlugin,
    ComplexityPlugin,
    RelayPlugin,
    PrismaPlugin,
  ],
  defaultFieldNullability: false,
  // Scopes authorize actions. Row visibility is enforced by the caller's scoped store.
  scopeAuth: {
    authScopes: ({ caller }) => ({
      writer: hasRole(caller, 'TEACHER'),
      hubOperator: caller.clusters === null && hasRole(caller, 'OPERATOR'),
      admin: hasRole(caller, 'ADMIN'),
      hubAdmin: isHubAdmin(caller),
    }),
    unauthorizedError: (_parent, context, info) => denyField(context, info),
  },
  prisma: { client: (context) => context.prisma, dmmf: getDatamodel(), onUnusedQuery: null },
  // The plugin only declares costs. execution/limits.ts enforces them before execution.
  complexity: { disabled: true, defaultComplexity: 1, defaultListMultiplier: listCost },
  relay: {
    cursorType: 'String',
    clientMutationId: 'omit',
    decodeGlobalID: parseGlobalId,
    idFieldOptions: { description: 'Global ID.' },
    nodesOnConnection: {
      description: 'The items on this page.',
      complexity: { field: 0, multiplier: 1 },
    },
    edgesFieldOptions: {
      description: 'The items on this page, with their cursors.',
      complexity: { field: 0, multiplier: 1 },
      nullable: { list: false, items: false },
    },
    nodeFieldOptions: { description: 'The item.', nullable: false },
    cursorFieldOptions: { description: 'Cursor of the item, for use with `after` and `before`.' },
    pageInfoFieldOptions: { description: 'Information for fetching adjacent pages.' },
    pageInfoTypeOptions: { description: 'Pagination state of a connection.' },
    hasNextPageFieldOptions: { description: 'Whether more items follow this page.' },
    hasPreviousPageFieldOptions: { description: 'Whether more items precede this page.' },
    startCursorFieldOptions: { description: 'Cursor of the first item on this page.' },
    endCursorFieldOptions: { description: 'Cursor of the last item on this page.' },
    beforeArgOptions: { description: 'Return items before this cursor.' },
    afterArgOptions: { description: 'Return items after this cursor.' },
    firstArgOptions: {
      description: `Return the first n items. Default ${pageSize.default}, maximum ${pageSize.max}.`,
    },
    lastArgOptions: { description: `Return the last n items. Maximum ${pageSize.max}.` },
    nodeTypeOptions: { description: 'An object with a global ID.' },
    nodeQueryOptions: {
      description: 'Returns the object that has the given global ID, or null if not found.',
      args: { id: { description: 'A global ID.' } },
    },
    nodesQueryOptions: false,
  },
});

builder.addScalarType('BigInt', GraphQLBigInt, {
  description:
    'A 64-bit integer, such as a size in bytes. It arrives as a JSON number up to 2^53 - 1 (8 PiB), and as a decimal string beyond that. Input may have either form.',
});
builder.addScalarType('DateTime', GraphQLDateTime);
builder.addScalarType('JSON', GraphQLJSON);
builder.queryType({
  description:
    'Read operations. Begin with `templates` to list the inventory, `template` for one of them, `nodeDistribution` for the nodes that have one, and `stats` for totals. The other fields follow by feature.',
});
builder.mutationType({
  authScopes: { writer: true },
  description:
    'Write operations. Begin with `replicate`, which copies templates to nodes, and `registerClassTemplate`. The other fields follow by feature. Each mutation takes one input object. Errors that the client can correct are returned in `userErrors`.',
});
builder.subscriptionType({
  description:
    'Subscriptions deliver live updates as server-sent events. The current state is sent first, followed by changes. WebSockets and multipart responses are not supported.',
});

/** Defines an enum from a map of its values to their descriptions. GraphQL shows the values in upper case. */
export function defineEnum<Value extends string>(
  name: string,
  { description, values }: { description: string; values: Record<Value, string> },
) {
  const entries = Object.entries<string>(values).map(
    ([value, text]) => [value.toUpperCase(), { value, description: text }] as const,
  );
  const ref = builder.enumType(name, { description, values: Object.fromEntries(entries) });
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Object.entries() widens the keys to string.
  return ref as EnumRef<typeof builder.$inferSchemaTypes, Value>;
}

// The count query runs only if the field is selected.
builder.globalConnectionField('totalCount', (t) =>
  t.int({
    description: 'Total number of matching items across all pages.',
    resolve: (page) => page.totalCount?.() ?? 0,
  }),
);
