import { hash } from 'node:crypto';
import { copyLimits, type CopySource } from './copy-source.ts';
import type { Database } from './database.ts';
import { DatabaseError } from './errors.ts';
import type { Store } from './store.ts';
import { toDelegateName, type Table, type Tables } from './tables.ts';

export interface StoreCopyOptions {
  readonly from: CopySource;
  readonly to: Store;
  /** Whether to overwrite existing data in the target database. */
  readonly force: boolean;
  /** A final check that runs before the commit. If the promise rejects, the copy is rolled back. */
  confirm(): Promise<void>;
}

/**
 * Copies a database to another, possibly of a different provider, and verifies every row. On failure, the
 * target is unchanged. Each connection idles while the other works, so open PostgreSQL with
 * `withoutTimeouts`.
 *
 * @throws {DatabaseError} `DATABASE_NOT_EMPTY` or `COPY_DIFFERS`.
 */
export function copyStore({ from, to, force, confirm }: StoreCopyOptions) {
  const models = listModels(from.tables);
  return to.prisma.$transaction(async (target) => {
    await lockTables(target, to, models);
    await ensureEmpty(target, models, force);
    const rows = await from.read(async (source) => {
      await lockTables(source, from, models);
      let copied = 0;
      for (const model of models) copied += await copyTable(model, source, target);
      return copied;
    });
    if (to.provider === 'postgresql') await resetSequences(target, models);
    await confirm();
    return { tables: models.length, rows };
  }, copyLimits);
}

/** Blocks other writers until the transaction ends. SQLite transactions already hold the write lock. */
async function lockTables(
  database: Database,
  { provider }: Pick<Store, 'provider'>,
  models: readonly Table[],
): Promise<void> {
  if (provider !== 'postgresql') return;
  const quoted = models.map(({ name }) => `"${name}"`).join(', ');
  await database.$executeRawUnsafe(`LOCK TABLE ${quoted} IN SHARE ROW EXCLUSIVE MODE`);
}

async function ensureEmpty(target: Database, models: readonly Table[], force: boolean): Promise<void> {
  for (const model of models.toReversed()) {
    const table = getDelegate(target, model);
    if (force) await table.deleteMany();
    else if ((await table.count()) > 0) throw new DatabaseError('DATABASE_NOT_EMPTY', notEmptyMessage);
  }
}

const notEmptyMessage =
  'The target database is not empty; nothing was changed.\nChoose another database, or pass --force to overwrite it.';

/** Copies and verifies a table. Returns its row count. */
async function copyTable(model: Table, source: Database, target: Database): Promise<number> {
  const read: string[] = [];
  const written: string[] = [];
  for await (const rows of readBatches(source, model)) {
    read.push(...rows.map(hashRow));
    await getDelegate(target, model).createMany({ data: rows });
  }
  for await (const rows of readBatches(target, model)) written.push(...rows.map(hashRow));
  // The two databases may order their rows differently.
  if (read.toSorted().join() === written.toSorted().join()) return read.length;
  const message = `Verification failed: the copied ${model.model} rows differ from the source. Nothing was changed.`;
  throw new DatabaseError('COPY_DIFFERS', message);
}

/** Advances ID sequences past the copied rows. PostgreSQL does not do this for explicitly inserted IDs. */
async function resetSequences(target: Database, models: readonly Table[]): Promise<void> {
  for (const table of models) {
    if (table.columns.get('id')?.type !== 'Int') continue;
    await target.$executeRawUnsafe(
      `SELECT setval(pg_get_serial_sequence('${table.name}', 'id'), coalesce(max(id), 0) + 1, false) FROM ${table.name}`,
    );
  }
}

/** The models that are not copied, because they describe running processes. */
const transientModels: ReadonlySet<string> = new Set(['Lease', 'Server']);

/** Lists the models in foreign key order, with referenced models first. */
function listModels(tables: Tables): Table[] {
  const ordered = new Set<string>();
  const add = (model: string) => {
    if (ordered.has(model)) return;
    for (const relation of tables.get(model)?.relations.values() ?? [])
      if (relation.hasForeignKey && relation.model !== model) add(relation.model);
    ordered.add(model);
  };
  for (const model of tables.keys()) add(model);
  return [...ordered]
    .filter((model) => !transientModels.has(model))
    .flatMap((model) => tables.get(model) ?? []);
}

/** A row keyed by Prisma field names. */
export type Row = Readonly<Record<string, unknown>>;

interface ModelDelegate {
  findMany(query: object): Promise<Row[]>;
  createMany(query: { data: readonly Row[] }): Promise<unknown>;
  deleteMany(): Promise<unknown>;
  count(): Promise<number>;
}

function getDelegate(database: object, { model }: Table): ModelDelegate {
  const delegate: unknown = Reflect.get(database, toDelegateName(model));
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Prisma has no common type for its model delegates.
  return delegate as ModelDelegate;
}

const batchSize = 500;

/** The columns that the database computes, by model. They cannot be written. */
const generatedColumns: Readonly<Record<string, object>> = {
  Template: { proxmoxName: true },
  ReplicationStep: { hasLeftVolumes: true, hasSkippedVolumes: true },
};

/** Reads a whole table in batches, ordered by primary key. */
async function* readBatches(database: object, copied: Table): AsyncGenerator<Row[]> {
  const orderBy = copied.key.map((name) => ({ [name]: 'asc' }));
  const omit = generatedColumns[copied.model];
  let last: Row | undefined;
  do {
    const where = last && whereAfter(last, copied.key);
    const rows = await getDelegate(database, copied).findMany({ where, orderBy, omit, take: batchSize });
    if (rows.length > 0) yield rows;
    last = rows[batchSize - 1];
  } while (last);
}

/** Builds a keyset pagination filter. The redundant `gte` condition enables an index seek. */
function whereAfter(row: Row, key: readonly string[]): object {
  const [first = ''] = key;
  const later = key.map((name, index) => ({
    ...Object.fromEntries(key.slice(0, index).map((before) => [before, row[before]])),
    [name]: { gt: row[name] },
  }));
  return { AND: [{ [first]: { gte: row[first] } }, { OR: later }] };
}

function hashRow(row: Row): string {
  return hash('sha256', JSON.stringify(canonicalize(row)), 'base64');
}

/**
 * Makes a value JSON-serializable and sorts its keys, because PostgreSQL reorders the keys of stored JSON.
 */
function canonicalize(value: unknown): unknown {
  if (typeof value === 'bigint') return String(value);
  if (typeof value !== 'object' || value === null || value instanceof Date) return value;
  if (Array.isArray(value)) return value.map(canonicalize);
  const entries = Object.entries(value).map(([name, inner]) => [name, canonicalize(inner)] as const);
  return Object.fromEntries(entries.toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
