import { z } from 'zod';
import { narrow, type RowFilter } from './narrow.ts';
import { cutTable, type Sight } from './sql/sight.ts';
import type { Relation, Tables } from './sql/tables.ts';

/** What Prisma is told of one operation, or of a relation in it. */
const told = z.looseObject({
  select: z.record(z.string(), z.unknown()).nullish(),
  include: z.record(z.string(), z.unknown()).nullish(),
});
type Told = z.output<typeof told>;
const row = z.record(z.string(), z.unknown());

/** What is cut, and for whom. */
export interface Cutting {
  readonly tables: Tables;
  readonly sight: Sight;
}

/** Returns the filter for the rows of a model that the caller may read. @throws {TypeError} if the model is unknown. */
export function findCut(model: string, { tables, sight }: Cutting): RowFilter {
  const table = tables.get(model);
  const [column] = table?.columns.keys() ?? [];
  if (!table || column === undefined) throw new TypeError(`Unknown model ${model}`);
  const cut = cutTable(table, sight);
  // An empty `in` on any column matches nothing. An empty `OR` is unsafe: Prisma ignores it inside `AND`.
  return cut === 'none' ? { column, values: [] } : cut;
}

/** Narrows the relations that an operation reads as well: lists by what Prisma is told, of others the key is read. */
export function cutRelations<Args extends object>(args: Args, model: string, cutting: Cutting): Args {
  const { select, include } = told.parse(args);
  const relations = cutting.tables.get(model)?.relations;
  const cutAll = (wanted: Readonly<Record<string, unknown>>) =>
    Object.fromEntries(
      Object.entries(wanted).map(([name, given]) => {
        const relation = relations?.get(name);
        if (!given) return [name, given];
        if (name === '_count') return [name, cutRelations(told.parse(given), model, cutting)];
        return [name, relation ? cutRelation(relation, given, cutting) : given];
      }),
    );
  return { ...args, ...(select && { select: cutAll(select) }), ...(include && { include: cutAll(include) }) };
}

function cutRelation({ model, isList }: Relation, given: unknown, cutting: Cutting): Told {
  const inner = cutRelations(given === true ? {} : told.parse(given), model, cutting);
  const cut = findCut(model, cutting);
  if (isList) return narrow(inner, cut);
  // Prisma narrows no relation to one row: whether it is there is seen by its column.
  if (cut === 'all' || !inner.select) return inner;
  return { ...inner, select: { ...inner.select, [cut.column]: true } };
}

/** What was found, without the rows that relations to one row lead to though they are not there for the caller. */
export function hideRelated(found: unknown, model: string, cutting: Cutting): unknown {
  if (Array.isArray(found)) return found.map((one) => hideRelated(one, model, cutting));
  const relations = cutting.tables.get(model)?.relations;
  if (typeof found !== 'object' || found === null || !relations) return found;
  const shown = Object.entries(found).map(([name, value]: [string, unknown]) => {
    const relation = relations.get(name);
    if (!relation || value === null) return [name, value];
    const isThere = relation.isList || isWithin(row.parse(value), findCut(relation.model, cutting));
    return [name, isThere ? hideRelated(value, relation.model, cutting) : null];
  });
  return Object.fromEntries(shown);
}

function isWithin(one: Readonly<Record<string, unknown>>, cut: RowFilter): boolean {
  if (cut === 'all') return true;
  return cut.values.some((value) => value === one[cut.column]);
}
