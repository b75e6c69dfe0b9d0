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

/**
 * Compiles GraphQL queries into SQL that builds the JSON response. Every selected field must have a read
 * descriptor.
 */
export interface Planner {
  /**
   * Executes a query and returns the response as JSON. Returns undefined if the query is unsupported or
   * invalid; the caller must then execute it with the resolvers.
   */
  execute(request: PlannedRequest): Promise<string | undefined>;
}

export interface PlannedRequest {
  /** A single query operation and its fragments. */
  readonly document: DocumentNode;
  readonly variables: Record<string, unknown>;
  /** The database, restricted to the caller's access scope. */
  readonly store: Store;
  /** Whether to skip the page size limit. */
  readonly unlimited: boolean;
  /** Returns the current time in epoch milliseconds. Called only for time-dependent fields. */
  readonly now: () => number;
}

export function createPlanner(
  schema: GraphQLSchema,
  cacheStore: Pick<Store, 'revision' | 'tables'>,
): Planner {
  const cache = new WeakMap<DocumentNode, CachedOperation>();
  const plans = createPlanCache();
  const resultCache = new ResultCache(cacheStore);
  return {
    execute: async ({ document, variables, store, unlimited, now }) => {
      let operation = cache.get(document);
      if (!operation) cache.set(document, (operation = new CachedOperation(document, { schema, plans })));
      try {
        const boundPlan = operation.prepare(variables, { target: store, unlimited });
        return boundPlan && (await execute(boundPlan, { store, resultCache, now }));
      } catch (error) {
        // The resolvers will hit the same error and report it properly.
        if (error instanceof ResolverFallback || error instanceof GraphQLError) return undefined;
        throw error;
      }
    },
  };
}

interface Execution {
  readonly store: Store;
  readonly resultCache: ResultCache;
  readonly now: () => number;
}

async function execute({ plan, request }: BoundPlan, execution: Execution): Promise<string> {
  const members = await Promise.all(
    plan.fields.map(async (field, index) => {
      const { values, bindValues = [] } = request[index] ?? {};
      return `"${field.key}":${field.write(await queryField(field, bindValues, execution), values)}`;
    }),
  );
  return plan.placeholders.finish(`{"data":{${members.join(',')}}}`, execution.now);
}

async function queryField(
  { statement, cacheKey }: PlannedField,
  bindValues: readonly unknown[],
  { store, resultCache }: Execution,
): Promise<readonly ResultRow[]> {
  if (!statement) return [];
  const values = statement.bind(bindValues);
  // Move the large rows out of Prisma's result array. A getter on Prisma's promise keeps that array alive
  // until V8's next full garbage collection.
  const query = async () =>
    (await store.prisma.$queryRawUnsafe<ResultRow[]>(statement.text, ...values)).splice(0);
  return cacheKey
    ? resultCache.read(`${cacheKey.statement}${JSON.stringify(values)}`, cacheKey.models, query)
    : query();
}

/** Maximum number of combinations of `@skip` and `@include` values to cache per operation. */
const maxDirectiveVariants = 20;

/** A compiled plan together with the argument values of one request. */
export interface BoundPlan {
  readonly plan: Plan;
  /** The parsed arguments and bind values of each root field, in plan order. */
  readonly request: readonly { readonly values: unknown; readonly bindValues: readonly BindValue[] }[];
}

/**
 * Maximum size of the whole plan cache and of a single plan, in characters. The limits matter for `in`
 * filters, because each list length produces a different, possibly long statement.
 */
const [maxPlanCacheSize, maxCachedPlanSize] = [5_000_000, 50_000];
/** Fixed size overhead per cached plan, in characters. */
const planOverhead = 2000;

/** A cache of compiled queries, keyed by operation, directive values, access scope and argument shape. */
export type PlanCache = LRUCache<string, { plan: Plan | undefined }>;

export function createPlanCache(): PlanCache {
  return new LRUCache({
    maxSize: maxPlanCacheSize,
    maxEntrySize: maxCachedPlanSize,
    sizeCalculation: ({ plan }, key) =>
      (plan?.fields ?? []).reduce((sum, field) => sum + (field.statement?.text.length ?? 0), key.length) +
      planOverhead,
  });
}

/** Caches the root fields and plans of one operation across requests. */
export class CachedOperation {
  readonly #schema: GraphQLSchema;
  /** Prefix of this operation's plan cache keys. */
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
   * Returns the cached or newly compiled plan for a request. Returns undefined if the operation must be
   * executed by resolvers.
   *
   * @throws {GraphQLError | ResolverFallback} If a variable or argument is invalid.
   */
  prepare(rawVariables: Record<string, unknown>, reader: PageReader): BoundPlan | undefined {
    if (!this.#operation) return undefined;
    const { definition, fragments, directiveVariables } = this.#operation;
    const { variableValues: variables } = getVariableValues(
      this.#schema,
      definition.variableDefinitions ?? [],
      rawVariables,
    );
    if (!variables) throw new ResolverFallback();
    const selectionContext = { schema: this.#schema, fragments, variables };
    const variantKey = directiveVariables.map((name) => String(variables.coerced[name])).join();
    const { roots } = getOrCreate(this.#variants, variantKey, () => ({
      roots: this.#operation && selectRoots(this.#operation, selectionContext),
    }));
    if (!roots) return undefined;
    const parsedRoots = roots.map((root) => ({
      ...root,
      request: this.#parseRequest(root, variables, reader),
    }));
    let shape = `${this.#name}\n${variantKey}\n${JSON.stringify(reader.target.scope)}`;
    const request = parsedRoots.map(({ request: { form, values } }) => {
      const bindValues: BindValue[] = [];
      shape += `\n${JSON.stringify(form)}${extractShape(values, bindValues)}`;
      return { values, bindValues };
    });
    const { plan } = getOrCreate(this.#plans, shape, () => ({
      plan: planOperation(parsedRoots, { selectionContext, target: reader.target }),
    }));
    return plan && { plan, request };
  }

  #parseRequest(
    { descriptor, selected }: SelectedRoot,
    variables: VariableValues,
    reader: PageReader,
  ): RootRequest {
    if (!descriptor) return { form: null, values: null };
    const args = getArgumentValues(descriptor.field, selected.nodes[0], variables);
    return parseRootRequest(descriptor.read, args, { ...reader, schema: this.#schema });
  }
}

function getOrCreate<Value extends object>(
  cache: LRUCache<string, Value>,
  key: string,
  create: () => Value,
): Value {
  let value = cache.get(key);
  if (!value) cache.set(key, (value = create()));
  return value;
}
