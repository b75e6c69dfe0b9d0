import { z } from 'zod';
import type { PrismaClient } from '../../prisma/types.ts';
import { getTableScope, getRowCondition, type TableScope, type AccessScope } from './access-scope.ts';
import type { Store } from './store.ts';
import { toDelegateName, type Relation, type Tables } from './tables.ts';

const readOperations: ReadonlySet<string> = new Set([
  'aggregate',
  'count',
  'findFirst',
  'findFirstOrThrow',
  'findMany',
  'findUnique',
  'findUniqueOrThrow',
  'groupBy',
]);

/** Creates a read-only store whose Prisma queries return only rows within the access scope. Raw SQL is not restricted. */
export function createScopedStore(store: Store, scope: AccessScope): Store {
  const { prisma, tables } = store;
  const context = { tables, scope };
  return {
    ...store,
    scope,
    unscoped: store.unscoped ?? store,
    prisma: createScopedClient(prisma, context),
  };
}

/** The methods that would return a client without the scope. */
const clientFactories: ReadonlySet<string | symbol> = new Set(['$extends', '$transaction']);

/** Replaces each model of a client. A client extension could intercept the same calls, but slows down every row. */
function createScopedClient(prisma: PrismaClient, context: ScopeContext): PrismaClient {
  const delegates = new Map<string | symbol, object>();
  for (const model of context.tables.keys()) {
    const name = toDelegateName(model);
    const handler: ProxyHandler<object> = {
      get:
        (_target, operation) =>
        (args: object = {}) => {
          const query: Query = (scopedArgs) => Reflect.get(prisma, name)[operation](scopedArgs);
          return runInScope({ model, operation: String(operation), args, query }, context);
        },
    };
    delegates.set(name, new Proxy({}, handler));
  }
  return new Proxy(prisma, {
    get: (client, name): unknown => {
      if (clientFactories.has(name)) throw createReadOnlyError(String(name));
      return delegates.get(name) ?? Reflect.get(client, name);
    },
  });
}

type Query = (args: object) => Promise<unknown>;

/** A call such as `template.findMany(args)`. `query` makes the same call without the scope. */
interface ModelCall {
  readonly model: string;
  readonly operation: string;
  readonly args: object;
  readonly query: Query;
}

async function runInScope(
  { model, operation, args, query }: ModelCall,
  context: ScopeContext,
): Promise<unknown> {
  if (!readOperations.has(operation)) throw createReadOnlyError(operation);
  const filter = getRowFilter(model, context);
  const { clusters, ownerId } = context.scope;
  // Except for a teacher, a caller with access to all clusters may read every related row.
  if (clusters === null && ownerId === undefined) return query(applyRowFilter(args, filter));
  const nested = addCondition(scopeRelations(args, model, context), getRowCondition(model, context.scope));
  // Prisma batches `findUnique` calls only if they filter by key alone, so check the row afterwards.
  // An inaccessible row falls through to the filtered query, which reports it as missing.
  if (operation.startsWith('findUnique')) {
    const row = await query(selectScopeColumn(nested, filter));
    if (row === null || matchesFilter(row, filter)) return hideInaccessibleRelations(row, model, context);
  }
  return hideInaccessibleRelations(await query(applyRowFilter(nested, filter)), model, context);
}

function createReadOnlyError(operation: string): TypeError {
  return new TypeError(
    `Cannot run ${operation}: a store that is restricted to a caller's access scope is read-only`,
  );
}

/**
 * Returns the conditions that restrict a model to the accessible rows. The scoped client adds them to queries
 * and selections itself, but a relation filter in `where` must include them.
 */
export function getScopeCondition({ tables, scope }: Store, model: string): object[] {
  if (!scope) return [];
  const conditions = [toCondition(getRowFilter(model, { tables, scope })), getRowCondition(model, scope)];
  return conditions.filter((condition) => condition !== undefined);
}

const selectionSchema = z.looseObject({
  select: z.record(z.string(), z.unknown()).nullish(),
  include: z.record(z.string(), z.unknown()).nullish(),
});
type SelectionArgs = z.output<typeof selectionSchema>;

export interface ScopeContext {
  readonly tables: Tables;
  readonly scope: AccessScope;
}

/** Returns the filter for the rows of a model that the caller may read. @throws {TypeError} if the model is unknown. */
function getRowFilter(model: string, { tables, scope }: ScopeContext): RowFilter {
  const table = tables.get(model);
  const [column] = table?.columns.keys() ?? [];
  if (!table || column === undefined) throw new TypeError(`Unknown model ${model}`);
  const filter = getTableScope(table, scope);
  // An empty `in` on any column matches nothing. An empty `OR` is unsafe: Prisma ignores it inside `AND`.
  return filter === 'none' ? { column, values: [] } : filter;
}

/**
 * Applies the access scope to nested selections. Adds a filter to each to-many relation. For each to-one
 * relation, selects the column that determines access.
 */
function scopeRelations<Args extends object>(args: Args, model: string, context: ScopeContext): Args {
  const { select, include } = selectionSchema.parse(args);
  const relations = context.tables.get(model)?.relations;
  const scopeAll = (selection: Readonly<Record<string, unknown>>) =>
    Object.fromEntries(
      Object.entries(selection).map(([name, requested]) => {
        const relation = relations?.get(name);
        if (!requested) return [name, requested];
        if (name === '_count')
          return [name, scopeRelations(selectionSchema.parse(requested), model, context)];
        return [name, relation ? scopeRelation(relation, requested, context) : requested];
      }),
    );
  return {
    ...args,
    ...(select && { select: scopeAll(select) }),
    ...(include && { include: scopeAll(include) }),
  };
}

function scopeRelation(
  { model, isList, nullable }: Relation,
  requested: unknown,
  context: ScopeContext,
): SelectionArgs {
  const inner = addCondition(
    scopeRelations(requested === true ? {} : selectionSchema.parse(requested), model, context),
    isList || nullable ? getRowCondition(model, context.scope) : undefined,
  );
  const filter = getRowFilter(model, context);
  if (isList) return applyRowFilter(inner, filter);
  // Prisma cannot filter required to-one relations, so select the column that `hideInaccessibleRelations` checks.
  return selectScopeColumn(inner, filter);
}

function selectScopeColumn<Args extends object>(args: Args, filter: RowFilter): Args {
  const { select } = selectionSchema.parse(args);
  return filter === 'all' || !select ? args : { ...args, select: { ...select, [filter.column]: true } };
}

/** Replaces to-one relations outside the access scope with null. Modifies the rows, to avoid copying long lists. */
function hideInaccessibleRelations(found: unknown, model: string, context: ScopeContext): unknown {
  if (Array.isArray(found)) return found.map((row) => hideInaccessibleRelations(row, model, context));
  if (typeof found !== 'object' || found === null) return found;
  for (const [name, relation] of context.tables.get(model)?.relations ?? []) {
    const related: unknown = Reflect.get(found, name);
    if (!related) continue;
    if (relation.isList || matchesFilter(related, getRowFilter(relation.model, context)))
      hideInaccessibleRelations(related, relation.model, context);
    else Reflect.set(found, name, null);
  }
  return found;
}

function matchesFilter(row: unknown, filter: RowFilter): boolean {
  return filter === 'all' || filter.values.some((value) => value === Reflect.get(Object(row), filter.column));
}

const whereSchema = z.looseObject({ AND: z.unknown().optional() });

/** A filter that limits a query to accessible rows. An empty `values` list matches no rows. */
export type RowFilter = Exclude<TableScope, 'none'>;

function toCondition(filter: RowFilter): object | undefined {
  return filter === 'all' ? undefined : { [filter.column]: { in: [...filter.values] } };
}

function applyRowFilter<Args extends object>(args: Args, filter: RowFilter): Args {
  return addCondition(args, toCondition(filter));
}

/** Adds a condition to the `where` clause of a Prisma query. */
function addCondition<Args extends object>(args: Args, restriction: object | undefined): Args {
  if (!restriction) return args;
  const requested = whereSchema.parse(Reflect.get(args, 'where') ?? {});
  const before = requested.AND === undefined ? [] : [requested.AND].flat();
  return { ...args, where: { ...requested, AND: [...before, restriction] } };
}
