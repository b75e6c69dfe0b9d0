import { createHash } from 'node:crypto';
import { z } from 'zod';
import { getDatamodel } from '../../prisma/generated/pothos/types.ts';
import type { Database } from './database.ts';
import { DatabaseError } from './errors.ts';
import { resolveTableNames, type Tables } from './sql/tables.ts';
import type { Store } from './store.ts';

export interface StoreCopyOptions {
  readonly from: Store;
  readonly to: Store;
  /** Replace what is there already. */
  readonly force: boolean;
  /** Called when all is read and compared, before it is committed. Where it rejects nothing is changed. */
  confirm(): Promise<void>;
}

/** What was copied. */
export interface StoreCopyResult {
  readonly tables: number;
  readonly rows: number;
}

/** Milliseconds. */
const transactionLimits = { maxWait: 30_000, timeout: 3_600_000 };

/**
 * Copies all that a store holds into another one, which may be on the other kind of database, and compares every row. With a
 * fault of any kind the other one stays as it was. Each of the two is silent while the other one works: a PostgreSQL is to be
 * opened without limits.
 *
 * @throws {DatabaseError} DATABASE_NOT_EMPTY, COPY_DIFFERS
 */
export function copyStore({ from, to, force, confirm }: StoreCopyOptions): Promise<StoreCopyResult> {
  const models = listModels(from.tables);
  // What is read is of one moment.
  const reading = { ...transactionLimits, isolationLevel: 'Serializable' } as const;
  return to.prisma.$transaction(async (target) => {
    await lockTables(target, to, models);
    await ensureEmpty(target, models, force);
    const rows = await from.prisma.$transaction(async (source) => {
      await lockTables(source, from, models);
      let copied = 0;
      for (const model of models) copied += await copyTable(model, source, target);
      return copied;
    }, reading);
    if (to.provider === 'postgresql') await resetSequences(target, to, models);
    await confirm();
    return { tables: models.length, rows };
  }, transactionLimits);
}

/** Lets others only read until the transaction is over. One of SQLite does so from its beginning. */
async function lockTables(
  database: Database,
  { provider, tables }: Store,
  models: readonly CopiedModel[],
): Promise<void> {
  if (provider !== 'postgresql') return;
  const names = resolveTableNames(
    tables,
    models.map(({ model }) => model),
  );
  const quoted = names.map((name) => `"${name}"`).join(', ');
  await database.$executeRawUnsafe(`LOCK TABLE ${quoted} IN SHARE ROW EXCLUSIVE MODE`);
}

async function ensureEmpty(target: Database, models: readonly CopiedModel[], force: boolean): Promise<void> {
  for (const model of models.toReversed()) {
    const table = getDelegate(target, model);
    if (force) await table.deleteMany();
    else if ((await table.count()) > 0) throw new DatabaseError('DATABASE_NOT_EMPTY', notEmptyMessage);
  }
}

const notEmptyMessage =
  'There is something in the database that is to be copied to; nothing was changed.\nName another one, or replace what it holds: --force';

/** @returns how many rows there are. */
async function copyTable(model: CopiedModel, source: Database, target: Database): Promise<number> {
  const [read, written] = [new TableDigest(), new TableDigest()];
  for await (const rows of readBatches(source, model)) {
    read.add(rows);
    await getDelegate(target, model).createMany({ data: rows });
  }
  for await (const rows of readBatches(target, model)) written.add(rows);
  if (String(read) === String(written)) return read.count;
  const message = `What was written of ${model.model} is not what was read; nothing was changed.`;
  throw new DatabaseError('COPY_DIFFERS', message);
}

/** PostgreSQL does not look at numbers that it was given: the next row gets one after them. */
async function resetSequences(
  target: Database,
  { tables }: Store,
  models: readonly CopiedModel[],
): Promise<void> {
  for (const { model } of models) {
    const table = tables.get(model);
    if (table?.columns.get('id')?.type !== 'Int') continue;
    await target.$executeRawUnsafe(
      `SELECT setval(pg_get_serial_sequence('${table.name}', 'id'), coalesce(max(id), 0) + 1, false) FROM ${table.name}`,
    );
  }
}

/** A table that is copied, by Prisma's names. */
export interface CopiedModel {
  readonly model: string;
  /** The columns that a row is known by. */
  readonly key: readonly string[];
}

/** Who works at the moment is nothing to be kept. */
const transientModels: ReadonlySet<string> = new Set(['Lease', 'Server']);

const modelKeysSchema = z.record(
  z.string(),
  z.object({
    fields: z.array(z.object({ name: z.string(), isId: z.boolean().optional() })),
    primaryKey: z.object({ fields: z.array(z.string()) }).nullish(),
  }),
);

/** The tables of a store in the order in which they can be filled: a row comes after those that it leads to. */
function listModels(tables: Tables): CopiedModel[] {
  const described = modelKeysSchema.parse(getDatamodel().datamodel.models);
  const ordered = new Set<string>();
  const add = (model: string) => {
    if (ordered.has(model)) return;
    for (const relation of tables.get(model)?.relations.values() ?? [])
      if (relation.from !== 'id' && relation.model !== model) add(relation.model);
    ordered.add(model);
  };
  for (const model of tables.keys()) add(model);
  return [...ordered]
    .filter((model) => !transientModels.has(model))
    .map((model) => {
      const { fields = [], primaryKey } = described[model] ?? {};
      const own = fields.filter(({ isId }) => isId).map(({ name }) => name);
      return { model, key: primaryKey?.fields ?? own };
    });
}

/** A row by Prisma's names. */
export type Row = Readonly<Record<string, unknown>>;

/** What a copy needs of a table, whichever it is. */
interface ModelDelegate {
  findMany(query: object): Promise<Row[]>;
  createMany(query: { data: readonly Row[] }): Promise<unknown>;
  deleteMany(): Promise<unknown>;
  count(): Promise<number>;
}

/** Finds a table in a Prisma client or in one of its transactions. */
function getDelegate(database: object, { model }: CopiedModel): ModelDelegate {
  const delegate: unknown = Reflect.get(database, model.charAt(0).toLowerCase() + model.slice(1));
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Prisma has no common type for its model delegates.
  return delegate as ModelDelegate;
}

/** Rows that are read, and written, at once. */
const batchSize = 500;

/** Reads a table from its beginning to its end, in the order of its key. */
async function* readBatches(database: object, copied: CopiedModel): AsyncGenerator<Row[]> {
  const orderBy = copied.key.map((name) => ({ [name]: 'asc' }));
  let last: Row | undefined;
  do {
    const where = last && whereAfter(last, copied.key);
    const rows = await getDelegate(database, copied).findMany({ where, orderBy, take: batchSize });
    if (rows.length > 0) yield rows;
    last = rows[batchSize - 1];
  } while (last);
}

/** A condition for the rows that come after one. Its first part lets the database begin there in its index. */
function whereAfter(row: Row, key: readonly string[]): object {
  const [first = ''] = key;
  const later = key.map((name, index) => ({
    ...Object.fromEntries(key.slice(0, index).map((before) => [before, row[before]])),
    [name]: { gt: row[name] },
  }));
  return { AND: [{ [first]: { gte: row[first] } }, { OR: later }] };
}

/** Tells whether two tables have the same rows, whatever the order in which a database gives them. */
class TableDigest {
  readonly #rows: string[] = [];

  get count(): number {
    return this.#rows.length;
  }

  add(rows: readonly Row[]): void {
    for (const row of rows)
      this.#rows.push(
        createHash('sha256')
          .update(JSON.stringify(canonicalize(row)))
          .digest('base64'),
      );
  }

  toString(): string {
    return createHash('sha256').update(this.#rows.toSorted().join()).digest('hex');
  }
}

/** Values as JSON has them. PostgreSQL gives the keys of stored JSON in an order of its own. */
function canonicalize(value: unknown): unknown {
  if (typeof value === 'bigint') return String(value);
  if (typeof value !== 'object' || value === null || value instanceof Date) return value;
  if (Array.isArray(value)) return value.map(canonicalize);
  const entries = Object.entries(value).map(([name, inner]) => [name, canonicalize(inner)] as const);
  return Object.fromEntries(entries.toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
