/** Dumps a database as SQL that a driver can run. */
import { execFileSync } from 'node:child_process';
import Database from 'better-sqlite3';

export function dumpDatabase(url: string): string {
  return url.startsWith('file:') ? dumpSqlite(url.slice('file:'.length)) : dumpPostgresql(url);
}

function dumpPostgresql(url: string): string {
  const options = ['--inserts', '--no-owner', '--no-privileges'];
  const dump = execFileSync('pg_dump', [...options, url], { encoding: 'utf8', maxBuffer: Infinity });
  // Removes comments, psql commands, and settings that older servers do not know.
  return dump.replaceAll(/^(--( .*)?|\\(un)?restrict .*|SET \w+_timeout = 0;)\n+/gm, '');
}

function dumpSqlite(file: string): string {
  const database = new Database(file);
  const select = (sql: string) => database.prepare<[], string>(sql).pluck().all();
  const listRows = (table: string) => {
    const values = select(`SELECT name FROM pragma_table_info('${table}')`).map((name) => `quote("${name}")`);
    const rows = select(`SELECT concat_ws(',', ${values.join()}) FROM "${table}"`);
    return rows.map((row) => `INSERT INTO ${table} VALUES(${row})`);
  };
  const tables = "FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite_%'";
  const statements = [
    'PRAGMA foreign_keys=OFF',
    'BEGIN',
    ...select(`SELECT sql ${tables}`),
    ...select(`SELECT name ${tables}`).flatMap(listRows),
    'DELETE FROM sqlite_sequence',
    ...listRows('sqlite_sequence'),
    ...select("SELECT sql FROM sqlite_schema WHERE type <> 'table' AND sql IS NOT NULL"),
    'COMMIT',
  ];
  database.close();
  return `${statements.join(';\n')};\n`;
}
