/** Describes the schema of a database, so that two databases can be compared. */
import { readTables } from '../../../scripts/migrations/sqlite-tables.ts';
import { querySql, type Provider } from './release-databases.ts';

const postgresqlCatalogs = [
  `SELECT table_name, column_name, udt_name, datetime_precision, is_nullable, column_default, collation_name,
     generation_expression
   FROM information_schema.columns WHERE table_schema = 'public'`,
  `SELECT conrelid::regclass, conname, pg_get_constraintdef(oid) FROM pg_constraint
   WHERE connamespace = 'public'::regnamespace AND contype <> 'n'`,
  "SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'",
  'SELECT sequencename, data_type, start_value, increment_by FROM pg_sequences',
  'SELECT enumtypid::regtype, array_agg(enumlabel::text ORDER BY enumsortorder) FROM pg_enum GROUP BY 1',
  'SELECT pg_get_triggerdef(oid, true) FROM pg_trigger WHERE NOT tgisinternal',
  "SELECT pg_get_functiondef(oid) FROM pg_proc WHERE pronamespace = 'public'::regnamespace",
];

/**
 * Returns one sorted line for each column, constraint, index, trigger, enum, sequence and function. The order of a
 * table's columns depends on its history, and is left out.
 */
export async function readSchema(provider: Provider, url: string): Promise<string[]> {
  const lines = provider === 'sqlite' ? await readSqliteSchema(url) : await readPostgresqlSchema(url);
  return lines.map(sortTriggerCondition).toSorted();
}

/** Uses the stored SQL, because SQLite's pragmas omit collations, checks and generated expressions. */
async function readSqliteSchema(url: string): Promise<string[]> {
  const objects = await querySql(
    url,
    "SELECT sql FROM sqlite_schema WHERE name NOT LIKE 'sqlite_%' ORDER BY type <> 'table'",
  );
  const tables = readTables(objects.map(({ sql }) => sql).join(';\n'));
  const counters = await querySql(url, 'SELECT name FROM write_counts');
  return [
    ...[...tables].flatMap(([table, definitions]) =>
      definitions.flatMap(normalizeForeignKey).map((sql) => `${table}: ${sql}`),
    ),
    ...counters.map(({ name }) => `write counter: ${String(name)}`),
  ];
}

/** SQLite ignores the name of a foreign key, and `ADD COLUMN` can declare one only as part of the column. */
function normalizeForeignKey(definition: string): string[] {
  const [, column, type, target] = /^("\w+") (.*) REFERENCES (.*)$/.exec(definition) ?? [];
  if (column) return [`${column} ${type}`, `FOREIGN KEY (${column}) REFERENCES ${target}`];
  return [definition.replace(/^CONSTRAINT "\w+" (?=FOREIGN KEY)/, '')];
}

async function readPostgresqlSchema(url: string): Promise<string[]> {
  const rows = await Promise.all(postgresqlCatalogs.map((sql) => querySql(url, sql)));
  return rows.flat().map((row) => Object.values(row).join(' | '));
}

/** A change feed trigger compares the columns in table order. */
function sortTriggerCondition(sql: string): string {
  return sql.replaceAll(/(?:old\.[\w"]+ IS DISTINCT FROM new\.[\w"]+(?: OR )?)+/gi, (condition) =>
    condition.split(' OR ').toSorted().join(' OR '),
  );
}
