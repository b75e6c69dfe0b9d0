import { z } from 'zod';
import { asList, decodeColumn, encodeColumns, type ColumnValue } from '../../store/sql/json-codec.ts';
import { RowRef, type SqlTarget } from '../../store/sql/row-ref.ts';
import { raw, sql, type Sql } from '../../store/sql/sql.ts';
import type { Store } from '../../store/store.ts';
import type { AggregateRead } from './descriptors.ts';
import type { RowList } from './rows.ts';

interface AggregateOptions<Args, Values, Row, Source> {
  /** Prisma names of the columns to read. */
  readonly columns: readonly (keyof Row & string)[];
  /** Additional boolean properties of each row, computed in SQL. */
  readonly conditions?: Readonly<Record<string, (row: RowRef, values: Values) => Sql>>;
  /**
   * Parses the field's arguments.
   *
   * @throws {RequestError} `BAD_USER_INPUT` if an argument is invalid.
   */
  read(args: Args): Values;
  needsResolver?(rows: readonly Row[], values: Values): boolean;
  aggregate(rows: readonly Row[], values: Values): Source | null;
}

/** Defines a root field whose value is computed from a list of rows sorted by ID. */
export function defineAggregate<Args, Values, Row extends { readonly id: number }, Source>(
  list: RowList<Values>,
  { columns, conditions = {}, read, needsResolver, aggregate }: AggregateOptions<Args, Values, Row, Source>,
): AggregateRead<Args, Values, Row, Source> {
  const names = [...columns, ...Object.keys(conditions)];
  return {
    kind: 'aggregate',
    read,
    needsResolver,
    select: (values, target, { write }) => {
      const row = new RowRef(target, list.model, 't');
      const flags = Object.values(conditions).map((condition) => condition(row, values));
      return sql`SELECT ${encodeColumns(row, columns, flags)} AS facts, ${write(row)} AS written
        FROM ${row.from} WHERE ${list.where(values, row)}`;
    },
    parse: (facts, { tables }) => {
      const table = tables.get(list.model);
      const row: Record<string, ColumnValue> = {};
      for (const [index, value] of asList(facts).entries()) {
        const name = names[index] ?? '';
        row[name] = decodeColumn(table?.columns.get(name) ?? { type: 'Boolean' }, value);
      }
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the columns and conditions are the keys of Row
      return row as Row;
    },
    // Sort in JavaScript: in SQLite, setting up the sort costs more than the rest of the query.
    aggregate: (rows, values) => aggregate(rows.toSorted(byId), values),
  };
}

function byId(left: { readonly id: number }, right: { readonly id: number }): number {
  return left.id - right.id;
}

export const aggregateResultSchema = z.tuple([
  z.object({ facts: z.string(), written: z.string().nullable() }),
]);

const everyField = { selects: () => true, write: () => sql`''` };

/** Resolves an aggregate field with a single SQL statement. */
export async function resolveAggregate<Args, Values, Row, Source>(
  read: AggregateRead<Args, Values, Row, Source>,
  args: Args,
  store: Store,
): Promise<Source | null> {
  const values = read.read(args);
  const statement = collectRows(read.select(values, store, everyField));
  const [{ facts }] = aggregateResultSchema.parse(await store.prisma.$queryRaw(statement));
  return read.aggregate(parseAggregateRows(read, facts, store), values);
}

/** Parses the rows to aggregate from the JSON array that `collectRows` returns in the `facts` column. */
export function parseAggregateRows<Row>(
  read: Pick<AggregateRead<never, unknown, Row>, 'parse'>,
  facts: string,
  target: SqlTarget,
): Row[] {
  return asList(JSON.parse(facts)).map((item) => read.parse(item, target));
}

/** Separates serialized rows. This control character cannot occur unescaped in JSON. */
export const rowSeparator = '\u0003';

/**
 * Wraps a SELECT so that it returns a single row. The values of the `facts` column are combined into a JSON
 * array, and the values of the `written` column are joined with `rowSeparator`.
 */
export function collectRows(select: Sql): Sql {
  return sql`SELECT concat('[', string_agg(facts, ','), ']') AS facts, string_agg(written, '${raw(rowSeparator)}') AS written FROM (${select}) AS found`;
}
