/** Compares SQLite tables, and extends them in place where Prisma would rebuild them. */
import Database from 'better-sqlite3';

/** The SQL of each column, constraint, index and trigger, by table name. */
export type Tables = ReadonlyMap<string, readonly string[]>;

/** Runs a script in an empty database and returns the resulting tables. */
export function readTables(script: string): Tables {
  const database = new Database(':memory:');
  try {
    const objects = database
      .exec(script)
      .prepare<[], { type: string; owner: string; sql: string }>(
        'SELECT type, tbl_name AS owner, sql FROM sqlite_schema WHERE sql IS NOT NULL',
      );
    const tables = new Map<string, string[]>();
    for (const { type, owner, sql } of objects.all()) {
      const line = sql.replaceAll(/\n\s*/g, ' ');
      tables.set(owner, [
        ...(tables.get(owner) ?? []),
        ...(type === 'table' ? splitDefinitions(line) : [line]),
      ]);
    }
    return tables;
  } finally {
    database.close();
  }
}

/** Splits the body of a CREATE TABLE statement at the commas outside of strings and parentheses. */
function splitDefinitions(sql: string): string[] {
  const definitions: string[] = [];
  let start = sql.indexOf('(') + 1;
  let depth = 0;
  for (const { 0: token, index } of sql.matchAll(/'[^']*'|[(),]/g)) {
    if (depth === 1 && (token === ',' || token === ')')) {
      definitions.push(sql.slice(start, index).trim());
      start = index + 1;
    }
    if (token === '(') depth += 1;
    if (token === ')') depth -= 1;
  }
  return definitions;
}

/** Lists the definitions of a table that only `to` has, and those that only `from` has. */
export function compareTable(
  table: string,
  from: Tables,
  to: Tables,
): { added: string[]; removed: string[] } {
  const subtract = (left: Tables, right: Tables) =>
    (left.get(table) ?? []).filter((definition) => !right.get(table)?.includes(definition));
  return { added: subtract(to, from), removed: subtract(from, to) };
}

const rebuildPattern = /^CREATE TABLE "new_(\w+)"[^]*?RENAME TO "\1";\n(?:CREATE (?:UNIQUE )?INDEX .*\n)*/gm;
const indexPattern = /^CREATE (UNIQUE )?INDEX /;
/** A table with rows can get a column that is optional or has a constant default: https://sqlite.org/lang_altertable.html */
const addableColumnPattern = /^"\w+" \w+(( NOT NULL)? DEFAULT (true|false|-?[\d.]+|'.*'))?$/;

/** Replaces each rebuild in Prisma's SQL that only adds columns and indexes with statements that add them. */
export function avoidRebuilds(sql: string, before: Tables, after: Tables): string {
  const result = sql.replaceAll(rebuildPattern, (rebuild, table: string) => {
    const { added, removed } = compareTable(table, before, after);
    const indexes = added.filter((definition) => indexPattern.test(definition));
    const columns = added.filter((definition) => addableColumnPattern.test(definition));
    if (removed.length > 0 || indexes.length + columns.length < added.length) return rebuild;
    const statements = [
      ...columns.map((column) => `ALTER TABLE "${table}" ADD COLUMN ${column}`),
      ...indexes,
    ];
    return statements.map((statement) => `${statement};\n`).join('');
  });
  // Migrations always run with foreign keys turned off (src/store/sqlite/migrations.ts).
  return result.replaceAll(/^(PRAGMA (defer_)?foreign_keys=.*|-- RedefineTables)\n/gm, '');
}
