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
/** A moment when a run is under way. */
const clock: Clock = { now: () => Date.UTC(2026, 0, 15, 11), sleep: () => new Promise(() => undefined) };

/**
 * What became of a query: the planner answered it, left it to the resolvers, or they refuse it as well; or it is the
 * business of the resolvers alone.
 */
export type ExecutionPath = 'planned' | 'left' | 'refused' | 'resolved';

/** Whether a document asks for fields of Query that are the business of their resolvers alone, by their own word. */
function isForResolvers(document: DocumentNode): boolean {
  const info = new TypeInfo(schema);
  let found = false;
  const look = () => {
    const field = info.getFieldDef();
    if (info.getParentType() !== schema.getQueryType() || !field || field.name.startsWith('__')) return;
    found ||= field.extensions.rootRead === undefined;
  };
  visit(document, visitWithTypeInfo(info, { Field: look }));
  return found;
}

export interface Comparison {
  /** Answers by the resolvers alone. */
  resolve(document: DocumentNode, variables?: Record<string, unknown>, store?: Store): Promise<QueryResult>;
  /** Answers both ways, and expects the same text. */
  compare(
    query: string | DocumentNode,
    variables?: Record<string, unknown>,
    store?: Store,
  ): Promise<ExecutionPath>;
}

type QueryResult = Awaited<ReturnType<typeof execute>>;

/** Compares the planner with the resolvers on a store, or on what a caller may see of it. */
export function createComparison(whole: Store): Comparison {
  const planner = createPlanner(schema, whole);
  async function resolve(document: DocumentNode, variables = {}, store = whole): Promise<QueryResult> {
    const contextValue = createContext({
      store,
      services: {},
      clock,
      server: createServerState({ store: whole, clock }),
      caller: localAdmin,
      origin: null,
      unlimited: false,
      trigger: 'MUTATION',
      requestId: 'test',
    });
    return execute({ schema, document, variableValues: variables, contextValue });
  }
  return {
    resolve,
    compare: async (query, variables = {}, store = whole) => {
      const document = typeof query === 'string' ? parse(query) : query;
      // Fields of several kinds of nodes may not be merged: such a document is refused before anybody executes it.
      if (validate(schema, document).length > 0) return 'refused';
      const request = { document, variables, store, unlimited: false, now: clock.now };
      const planned = await planner.execute(request);
      const general = await resolve(document, variables, store);
      if (store !== whole) expect(JSON.stringify(general.data)).not.toMatch(/cluster1|10\.220\.15\.249/);
      if (general.errors) {
        expect(planned).toBeUndefined();
        return 'refused';
      }
      if (planned === undefined) return isForResolvers(document) ? 'resolved' : 'left';
      expect(planned).toBe(JSON.stringify(general));
      expect(await planner.execute(request)).toBe(planned);
      return 'planned';
    },
  };
}
