import { randomUUID } from 'node:crypto';
import {
  getArgumentValues,
  getVariableValues,
  GraphQLError,
  type DocumentNode,
  type GraphQLSchema,
  type VariableValues,
} from 'graphql';
import { LRUCache } from 'lru-cache';
import type { Store } from '../../../store/store.ts';
import type { PageReader } from '../pagination.ts';
import { ResolverFallback } from './json-parts.ts';
import {
  extractShape,
  planOperation,
  readOperation,
  selectRoots,
  type BindValue,
  type Operation,
  type Plan,
  type PlannedField,
  type SelectedRoot,
} from './operation.ts';
import { ResultCache } from './result-cache.ts';
import { parseRootRequest } from './root-fields.ts';
import type { ResultRow, RootRequest } from './types.ts';

/** Answers queries by SQL that writes the answer, where every field that they select says how it is read. */
export interface Planner {
  /**
   * Answers a query: the whole result as JSON. undefined when it is left alone, as a whole: its resolvers answer it, and
   * tell what is wrong with it.
   */
  execute(request: PlannedRequest): Promise<string | undefined>;
}

/** A query as it was prepared. */
export interface PlannedRequest {
  /** One operation, which is a query, and its fragments. */
  readonly document: DocumentNode;
  readonly variables: Record<string, unknown>;
  /** Where it is read, and for whom. */
  readonly store: Store;
  /** Whether any number of rows may be asked for. */
  readonly unlimited: boolean;
  /** Gives epoch milliseconds; asked only where the answer depends on it. */
  readonly now: () => number;
}

/** Makes the planner of a server. */
export function createPlanner(schema: GraphQLSchema, kept: Pick<Store, 'revision' | 'tables'>): Planner {
  const known = new WeakMap<DocumentNode, CachedOperation>();
  const plans = createPlanCache();
  const resultCache = new ResultCache(kept);
  return {
    execute: async ({ document, variables, store, unlimited, now }) => {
      let operation = known.get(document);
      if (!operation) known.set(document, (operation = new CachedOperation(document, { schema, plans })));
      try {
        const ready = operation.prepare(variables, { target: store, unlimited });
        return ready && (await execute(ready, { store, resultCache, now }));
      } catch (error) {
        // What is wrong is found again, and told, by the resolvers.
        if (error instanceof ResolverFallback || error instanceof GraphQLError) return undefined;
        throw error;
      }
    },
  };
}

/** What a plan is executed with. */
interface Execution {
  readonly store: Store;
  readonly resultCache: ResultCache;
  readonly now: () => number;
}

async function execute({ plan, request }: BoundPlan, execution: Execution): Promise<string> {
  const answers = await Promise.all(
    plan.fields.map(async (field, place) => {
      const { values, bindValues = [] } = request[place] ?? {};
      return `"${field.key}":${field.write(await queryField(field, bindValues, execution), values)}`;
    }),
  );
  return plan.placeholders.finish(`{"data":{${answers.join(',')}}}`, execution.now);
}

async function queryField(
  { statement, cacheKey }: PlannedField,
  bindValues: readonly unknown[],
  { store, resultCache }: Execution,
): Promise<readonly ResultRow[]> {
  if (!statement) return [];
  const values = statement.bind(bindValues);
  // Taken out of what Prisma found: V8 keeps that until its next full collection, for the sake of a getter of
  // Prisma's promise, and an answer is large.
  const ask = async () =>
    (await store.prisma.$queryRawUnsafe<ResultRow[]>(statement.text, ...values)).splice(0);
  return cacheKey
    ? resultCache.read(`${cacheKey.statement}${JSON.stringify(values)}`, cacheKey.models, ask)
    : ask();
}

/** Choices of `@skip` and `@include` that are remembered of one operation. */
const maxDirectiveVariants = 20;

/** A plan, and what this request gives it. */
export interface BoundPlan {
  readonly plan: Plan;
  /** Of each field of the plan: what it was asked, and the values of its parameters. */
  readonly request: readonly { readonly values: unknown; readonly bindValues: readonly BindValue[] }[];
}

/**
 * Characters of all kept plans together, and of the longest: a filter by thousands of values makes a statement as long, and
 * another one for each number of them.
 */
const [maxPlanCacheSize, maxCachedPlanSize] = [5_000_000, 50_000];
/** What a plan takes besides its statements, in characters. */
const planOverhead = 2000;

/** The plans of all operations: one for each shape of an operation's variables, and each choice of what there is. */
export type PlanCache = LRUCache<string, { plan: Plan | undefined }>;

/** Makes room for plans. */
export function createPlanCache(): PlanCache {
  return new LRUCache({
    maxSize: maxPlanCacheSize,
    maxEntrySize: maxCachedPlanSize,
    sizeCalculation: ({ plan }, key) =>
      (plan?.fields ?? []).reduce((sum, field) => sum + (field.statement?.text.length ?? 0), key.length) +
      planOverhead,
  });
}

/** An operation that was asked before, with what is known of it. */
export class CachedOperation {
  readonly #schema: GraphQLSchema;
  /** Begins the keys of its plans. */
  readonly #name: string;
  readonly #operation: Operation | undefined;
  readonly #variants = new LRUCache<string, { roots: readonly SelectedRoot[] | undefined }>({
    max: maxDirectiveVariants,
  });
  readonly #plans: PlanCache;

  constructor(document: DocumentNode, { schema, plans }: { schema: GraphQLSchema; plans: PlanCache }) {
    this.#schema = schema;
    this.#plans = plans;
    this.#name = randomUUID();
    this.#operation = readOperation(document);
  }

  /**
   * Finds the plan for a request, or makes it. undefined when the operation is left alone with these variables.
   *
   * @throws {GraphQLError | LeaveAlone} when something that is given does not fit.
   */
  prepare(given: Record<string, unknown>, reader: PageReader): BoundPlan | undefined {
    if (!this.#operation) return undefined;
    const { definition, fragments, directiveVariables } = this.#operation;
    const { variableValues: variables } = getVariableValues(
      this.#schema,
      definition.variableDefinitions ?? [],
      given,
    );
    if (!variables) throw new ResolverFallback();
    const selectionContext = { schema: this.#schema, fragments, variables };
    const choice = directiveVariables.map((name) => String(variables.coerced[name])).join();
    const { roots } = getOrCreate(this.#variants, choice, () => ({
      roots: this.#operation && selectRoots(this.#operation, selectionContext),
    }));
    if (!roots) return undefined;
    const askedRoots = roots.map((root) => ({
      ...root,
      request: this.#parseRequest(root, variables, reader),
    }));
    let shape = `${this.#name}\n${choice}\n${JSON.stringify(reader.target.scope)}`;
    const request = askedRoots.map(({ request: { form, values } }) => {
      const bindValues: BindValue[] = [];
      shape += `\n${JSON.stringify(form)}${extractShape(values, bindValues)}`;
      return { values, bindValues };
    });
    const { plan } = getOrCreate(this.#plans, shape, () => ({
      plan: planOperation(askedRoots, { selectionContext, target: reader.target }),
    }));
    return plan && { plan, request };
  }

  #parseRequest(
    { described, selected }: SelectedRoot,
    variables: VariableValues,
    reader: PageReader,
  ): RootRequest {
    if (!described) return { form: null, values: null };
    const args = getArgumentValues(described.field, selected.nodes[0], variables);
    return parseRootRequest(described.read, args, { ...reader, schema: this.#schema });
  }
}

function getOrCreate<Value extends object>(
  known: LRUCache<string, Value>,
  key: string,
  make: () => Value,
): Value {
  let value = known.get(key);
  if (!value) known.set(key, (value = make()));
  return value;
}
