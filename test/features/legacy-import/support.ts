import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { importLegacy, type ImportOptions } from '../../../src/features/legacy-import/service.ts';
import type { Store } from '../../../src/store/store.ts';
import { createTestDatabase, openTestStore } from '../../support/database.ts';
import { ManualClock } from '../../support/manual-clock.ts';

/** The clusters of the sample databases. */
const sampleClusters = [
  { id: 'cluster1', name: 'Main', host: '10.220.15.249', port: 8006 },
  { id: 'cluster2', name: 'Second', host: '10.220.12.6', port: 8006 },
];

export const samples = ['lab_portal', 's0_before_tracking', 's3_december', 's5_rebuilt'] as const;

export function findSample(name: (typeof samples)[number]): string {
  return join(import.meta.dirname, '..', '..', 'data', `${name}.db`);
}

/** Creates a temporary directory with an empty database. */
export async function createImportFixture(): Promise<{
  folder: string;
  store: Store;
  close(): Promise<void>;
}> {
  const folder = mkdtempSync(join(tmpdir(), 'hub-import-'));
  const store = await openTestStore({ url: await createTestDatabase(join(folder, 'hub.db')) });
  return {
    folder,
    store,
    close: async () => {
      await store.close();
      rmSync(folder, { recursive: true });
    },
  };
}

/** Runs an import, by default with the sample clusters. */
export function runImport(store: Store, file: string, options: Partial<ImportOptions> = {}) {
  return importLegacy({ store, file, clusters: sampleClusters, clock: new ManualClock(), ...options });
}

/** Creates a database file from SQL statements. */
export function createLegacyDatabase(file: string, sql: string): string {
  const database = new Database(file);
  database.exec(sql);
  database.close();
  return file;
}

/** Reads the raw rows of a table. */
export function readRows(file: string, table: string): Record<string, unknown>[] {
  const database = new Database(file, { readonly: true });
  try {
    return database.prepare<[], Record<string, unknown>>(`SELECT * FROM ${table} ORDER BY rowid`).all();
  } finally {
    database.close();
  }
}

/** Returns all rows of the tables that an import writes. */
export async function dumpStore(store: Store) {
  const orderBy = { id: 'asc' } as const;
  return {
    clusters: await store.prisma.cluster.findMany({ orderBy }),
    templates: await store.prisma.template.findMany({ orderBy }),
    classes: await store.prisma.class.findMany({ orderBy }),
    machines: await store.prisma.classMachine.findMany({ orderBy }),
  };
}
