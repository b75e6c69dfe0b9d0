import { execute, parse, TypeInfo, validate, visit, visitWithTypeInfo, type DocumentNode } from 'graphql';
import { expect } from 'vitest';
import { localAdmin } from '../../../../src/access/caller.ts';
import { createContext } from '../../../../src/graphql/context.ts';
import { createSchema } from '../../../../src/graphql/schema/index.ts';
import { createServerState } from '../../../../src/graphql/server-state.ts';
import { createPlanner } from '../../../../src/graphql/sql/planner/planner.ts';
import type { Clock } from '../../../../src/lib/clock.ts';
import type { Store } from '../../../../src/store/store.ts';

export const schema = createSchema();
/** Fixed at a time when a seeded run is in progress. */
const clock: Clock = { now: () => Date.UTC(2026, 0, 15, 11), sleep: () => new Promise(() => undefined) };

/**
 * How a query was handled:
 * - `planned`: the planner executed it.
 * - `fallback`: the planner fell back to the resolvers.
 * - `rejected`: validation or the resolvers reported an error.
 * - `resolved`: it selects a root field that only the resolvers support.
 */
export type ExecutionPath = 'planned' | 'fallback' | 'rejected' | 'resolved';

/** Returns whether the document selects a Query field that has no `rootRead` extension. */
function isForResolvers(document: DocumentNode): boolean {
  const info = new TypeInfo(schema);
  let found = false;
  const checkField = () => {
    const field = info.getFieldDef();
    if (info.getParentType() !== schema.getQueryType() || !field || field.name.startsWith('__')) return;
    found ||= field.extensions.rootRead === undefined;
  };
  visit(document, visitWithTypeInfo(info, { Field: checkField }));
  return found;
}

export interface Comparison {
  /** Executes a query with the resolvers only. */
  resolve(document: DocumentNode, variables?: Record<string, unknown>, store?: Store): Promise<QueryResult>;
  /** Executes a query with both the planner and the resolvers, and asserts that the JSON is identical. */
  compare(
    query: string | DocumentNode,
    variables?: Record<string, unknown>,
    store?: Store,
  ): Promise<ExecutionPath>;
}

type QueryResult = Awaited<ReturnType<typeof execute>>;

/** Creates helpers that compare the planner with the resolvers on a store or a scoped view of it. */
export function createComparison(unscoped: Store): Comparison {
  const planner = createPlanner(schema, unscoped);
  async function resolve(document: DocumentNode, variables = {}, store = unscoped): Promise<QueryResult> {
    const contextValue = createContext({
      store,
      services: {},
      clock,
      server: createServerState({ store: unscoped, clock }),
      caller: localAdmin,
      clientAddress: null,
      unlimited: false,
      trigger: 'MUTATION',
      requestId: 'test',
    });
    return execute({ schema, document, variableValues: variables, contextValue });
  }
  return {
    resolve,
    compare: async (query, variables = {}, store = unscoped) => {
      const document = typeof query === 'string' ? parse(query) : query;
      // A generated document is invalid if fields of different node types cannot be merged.
      if (validate(schema, document).length > 0) return 'rejected';
      const request = { document, variables, store, unlimited: false, now: clock.now };
      const planned = await planner.execute(request);
      const general = await resolve(document, variables, store);
      if (store !== unscoped) expect(JSON.stringify(general.data)).not.toMatch(/cluster1|10\.220\.15\.249/);
      if (general.errors) {
        expect(planned).toBeUndefined();
        return 'rejected';
      }
      if (planned === undefined) return isForResolvers(document) ? 'resolved' : 'fallback';
      expect(planned).toBe(JSON.stringify(general));
      expect(await planner.execute(request)).toBe(planned);
      return 'planned';
    },
  };
}
