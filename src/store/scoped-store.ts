import { z } from 'zod';
import type { PrismaClient } from '../../prisma/generated/sqlite/client.ts';
import { getTableScope, type TableScope, type AccessScope } from './sql/access-scope.ts';
import type { Relation, Tables } from './sql/tables.ts';
import type { Store } from './store.ts';

/** Operations of Prisma that read, and the ways in which they are told which rows. */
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

/** A store for somebody, to be read: statements that are written for it, and Prisma's, find what there is for them. */
export function createScopedStore(store: Store, scope: AccessScope): Store {
  const { prisma, queries, tables } = store;
  const cutting = { tables, scope };
  return {
    ...store,
    scope,
    prisma: createScopedClient(prisma, cutting),
    queries: queries && { ...queries, prisma: createScopedClient(queries.prisma, cutting) },
  };
}

function createScopedClient(prisma: PrismaClient, cutting: ScopeContext): PrismaClient {
  const cut = prisma.$extends({
    query: {
      $allModels: {
        $allOperations: async ({ model, operation, args, query }) => {
          if (!readOperations.has(operation))
            throw new TypeError(`a cut store is only read, not asked for ${operation}`);
          const narrowed = applyRowFilter(args, getRowFilter(model, cutting));
          // Who sees every cluster sees all that a relation leads to.
          if (cutting.scope.clusters === null) return query(narrowed);
          return hideInaccessibleRelations(
            await query(scopeRelations(narrowed, model, cutting)),
            model,
            cutting,
          );
        },
      },
    },
  });
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- An extended client lacks only `$on`, which is unused.
  return cut as unknown as PrismaClient;
}

/** What Prisma is told of one operation, or of a relation in it. */
const selectionSchema = z.looseObject({
  select: z.record(z.string(), z.unknown()).nullish(),
  include: z.record(z.string(), z.unknown()).nullish(),
});
type SelectionArgs = z.output<typeof selectionSchema>;
const rowSchema = z.record(z.string(), z.unknown());

/** What is cut, and for whom. */
export interface ScopeContext {
  readonly tables: Tables;
  readonly scope: AccessScope;
}

/** Returns the filter for the rows of a model that the caller may read. @throws {TypeError} if the model is unknown. */
function getRowFilter(model: string, { tables, scope }: ScopeContext): RowFilter {
  const table = tables.get(model);
  const [column] = table?.columns.keys() ?? [];
  if (!table || column === undefined) throw new TypeError(`Unknown model ${model}`);
  const cut = getTableScope(table, scope);
  // An empty `in` on any column matches nothing. An empty `OR` is unsafe: Prisma ignores it inside `AND`.
  return cut === 'none' ? { column, values: [] } : cut;
}

/** Narrows the relations that an operation reads as well: lists by what Prisma is told, of others the key is read. */
function scopeRelations<Args extends object>(args: Args, model: string, cutting: ScopeContext): Args {
  const { select, include } = selectionSchema.parse(args);
  const relations = cutting.tables.get(model)?.relations;
  const cutAll = (wanted: Readonly<Record<string, unknown>>) =>
    Object.fromEntries(
      Object.entries(wanted).map(([name, given]) => {
        const relation = relations?.get(name);
        if (!given) return [name, given];
        if (name === '_count') return [name, scopeRelations(selectionSchema.parse(given), model, cutting)];
        return [name, relation ? scopeRelation(relation, given, cutting) : given];
      }),
    );
  return { ...args, ...(select && { select: cutAll(select) }), ...(include && { include: cutAll(include) }) };
}

function scopeRelation({ model, isList }: Relation, given: unknown, cutting: ScopeContext): SelectionArgs {
  const inner = scopeRelations(given === true ? {} : selectionSchema.parse(given), model, cutting);
  const cut = getRowFilter(model, cutting);
  if (isList) return applyRowFilter(inner, cut);
  // Prisma narrows no relation to one row: whether it is there is seen by its column.
  if (cut === 'all' || !inner.select) return inner;
  return { ...inner, select: { ...inner.select, [cut.column]: true } };
}

/** What was found, without the rows that relations to one row lead to though they are not there for the caller. */
function hideInaccessibleRelations(found: unknown, model: string, cutting: ScopeContext): unknown {
  if (Array.isArray(found)) return found.map((one) => hideInaccessibleRelations(one, model, cutting));
  const relations = cutting.tables.get(model)?.relations;
  if (typeof found !== 'object' || found === null || !relations) return found;
  const shown = Object.entries(found).map(([name, value]: [string, unknown]) => {
    const relation = relations.get(name);
    if (!relation || value === null) return [name, value];
    const isThere =
      relation.isList || matchesFilter(rowSchema.parse(value), getRowFilter(relation.model, cutting));
    return [name, isThere ? hideInaccessibleRelations(value, relation.model, cutting) : null];
  });
  return Object.fromEntries(shown);
}

function matchesFilter(one: Readonly<Record<string, unknown>>, cut: RowFilter): boolean {
  if (cut === 'all') return true;
  return cut.values.some((value) => value === one[cut.column]);
}

const whereSchema = z.looseObject({ AND: z.unknown().optional() });

/** A restriction that Prisma can apply. An empty list of values matches no row. */
export type RowFilter = Exclude<TableScope, 'none'>;

/** Adds a restriction to the `where` of a Prisma operation. */
function applyRowFilter<Args extends object>(args: Args, cut: RowFilter): Args {
  if (cut === 'all') return args;
  const given = whereSchema.parse(Reflect.get(args, 'where') ?? {});
  const also = { [cut.column]: { in: [...cut.values] } };
  const before = given.AND === undefined ? [] : [given.AND].flat();
  return { ...args, where: { ...given, AND: [...before, also] } };
}
