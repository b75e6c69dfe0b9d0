/** Runs Prisma's schema engine, which needs no database to compare two versions of the models. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { PrismaBetterSqlite3 } from '@prisma/adapter-better-sqlite3';
import {
  bindMigrationAwareSqlAdapterFactory,
  type SqlDriverAdapter,
  type SqlMigrationAwareDriverAdapterFactory,
} from '@prisma/driver-adapter-utils';
import * as engineModule from '@prisma/schema-engine-wasm/schema_engine_bg';

const providers = {
  sqlite: () => new PrismaBetterSqlite3({ url: ':memory:' }),
  postgresql: describePostgres,
};

await startEngine();

/** Returns Prisma's SQL for a change of the models, given as text. If `previous` is empty, it creates all tables. */
export async function diffModels(
  provider: keyof typeof providers,
  previous: string,
  models: string,
): Promise<string> {
  const datasource = `datasource db {\n  provider = "${provider}"\n}\n`;
  const target = (text: string) => ({
    tag: 'schemaDatamodel' as const,
    files: [{ path: 'schema.prisma', content: `${datasource}\n${text}` }],
  });
  const adapter = bindMigrationAwareSqlAdapterFactory(providers[provider]());
  const engine = await engineModule.SchemaEngine.new({ datamodels: undefined }, () => undefined, adapter);
  const result = await engine.diff({
    from: previous === '' ? { tag: 'empty' } : target(previous),
    to: target(models),
    script: true,
    exitCode: null,
    filters: { externalTables: [], externalEnums: [] },
  });
  const sql = (result.stdout ?? '').replace(/-- CreateSchema\nCREATE SCHEMA IF NOT EXISTS "public";\n+/, '');
  // Prisma omits the quotes around a JSON default. SQLite would reject `{}`, and read `[]` as an empty string.
  if (provider === 'sqlite')
    return sql.replaceAll(
      /(?<= JSONB (?:NOT NULL )?DEFAULT )[^'].*?(?=[,;]?$)/gm,
      (json) => `'${json.replaceAll("'", "''")}'`,
    );
  // Prisma cannot express collations. "C" compares strings by code point, like SQLite, regardless of the
  // database locale.
  return sql.replaceAll(/ TEXT\b/g, ' TEXT COLLATE "C"');
}

/** Instantiates the engine's WebAssembly module. The package's own loader requires a bundler. */
async function startEngine(): Promise<void> {
  const file = createRequire(import.meta.url)
    .resolve('@prisma/schema-engine-wasm')
    .replace('schema_engine.js', 'schema_engine_bg.wasm');
  const { instance } = await WebAssembly.instantiate(readFileSync(file), {
    './schema_engine_bg.js': { ...engineModule },
  });
  engineModule.__wbg_set_wasm(instance.exports);
  const start = instance.exports['__wbindgen_start'];
  if (typeof start === 'function') start();
}

/** Creates a stub PostgreSQL adapter that only reports a version, which is all that a schema diff needs. */
function describePostgres(): SqlMigrationAwareDriverAdapterFactory {
  const nothing = async () => undefined;
  const connection: SqlDriverAdapter = {
    provider: 'postgres',
    adapterName: 'none',
    executeScript: nothing,
    dispose: nothing,
    executeRaw: async () => 0,
    queryRaw: async () => ({
      columnNames: ['version', 'numeric_version'],
      columnTypes: [7, 0],
      rows: [['PostgreSQL 16.0', 160000]],
    }),
    startTransaction: async () => {
      throw new Error('The stub PostgreSQL adapter does not support transactions');
    },
  };
  const connect = async () => connection;
  return { provider: 'postgres', adapterName: 'none', connect, connectToShadowDb: connect };
}
