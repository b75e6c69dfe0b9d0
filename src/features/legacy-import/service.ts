import type { Clock } from '../../lib/clock.ts';
import { chunk } from '../../store/chunk.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { readLegacyTables, type LegacyTables } from './legacy-database.ts';
import { convertLegacy, type ClusterDraft } from './plan/conversion.ts';
import { mergeLegacy, type ImportPlan } from './plan/merge.ts';
import { findReplicaCandidates } from './plan/replica-candidates.ts';
import type { ImportNotes, ImportReport } from './report.ts';
import { readStoredContent } from './stored-content.ts';

export interface ImportOptions {
  /** Path of the `lab_portal.db`. */
  readonly file: string;
  readonly store: Store;
  /** Clusters that hosts in the file are matched with: those of the configuration or of a clusters file. */
  readonly clusters: readonly ClusterDraft[];
  /** Only report what would be done. */
  readonly dryRun?: boolean;
  readonly clock: Clock;
}

/**
 * Takes a database of the Python system over into the store, in one transaction: clusters (without passwords),
 * templates, classes and machine assignments. May be repeated: what is there already is left as it is.
 *
 * @throws {LegacyFileError} when the file cannot be read; the store is untouched then.
 */
export async function importLegacy(options: ImportOptions): Promise<ImportReport> {
  const tables = readLegacyTables(options.file);
  return options.store.transaction((database) => importTables(database, tables, options));
}

async function importTables(
  database: Database,
  tables: LegacyTables,
  options: ImportOptions,
): Promise<ImportReport> {
  const notes: ImportNotes = { mended: [], left: [] };
  const stored = await readStoredContent(database);
  const now = new Date(options.clock.now());
  const content = convertLegacy(tables, { stored: stored.clusters, named: options.clusters, now, notes });
  const plan = mergeLegacy(content, stored, notes);
  if (!options.dryRun) await writeImport(database, plan, options.store.provider);
  return {
    file: options.file,
    dryRun: options.dryRun ?? false,
    taken: plan.taken,
    completed: plan.completed,
    unchanged: plan.unchanged,
    mended: notes.mended,
    left: notes.left,
    candidates: findReplicaCandidates(content.templates),
  };
}

/** Writes a plan; the caller's transaction makes it all or nothing. */
async function writeImport(database: Database, plan: ImportPlan, provider: Store['provider']): Promise<void> {
  await database.cluster.createMany({
    data: plan.clusters.map(({ id, name, host, port }) => ({ id, name, host, port })),
  });
  await database.class.createMany({ data: [...plan.classes] });
  for (const data of chunk(plan.templates)) await database.template.createMany({ data });
  for (const { id, data } of plan.updates) await database.template.update({ where: { id }, data });
  for (const data of chunk(plan.machines)) await database.classMachine.createMany({ data });
  if (plan.templates.length > 0)
    await advanceSequence(database, provider, 'templates', plan.highestIds.templates);
  if (plan.classes.length + plan.templates.length > 0) {
    await advanceSequence(database, provider, 'classes', plan.highestIds.classes);
  }
  if (plan.machines.length > 0) await advanceSequence(database, provider, 'class_machines', 0);
}

/**
 * Lets the database count on from the highest id: PostgreSQL does not notice explicit ids, and an id that only a
 * dangling reference names must not come to life in a new row.
 */
async function advanceSequence(
  database: Database,
  provider: Store['provider'],
  table: 'templates' | 'classes' | 'class_machines',
  lowest: number,
): Promise<void> {
  if (provider === 'postgresql') {
    await database.$queryRawUnsafe(
      `SELECT setval(pg_get_serial_sequence('${table}', 'id'), GREATEST($1::bigint, (SELECT MAX(id) FROM "${table}"), 1))`,
      BigInt(lowest),
    );
    return;
  }
  const updated = await database.$executeRawUnsafe(
    `UPDATE sqlite_sequence SET seq = MAX(seq, ${lowest}) WHERE name = '${table}'`,
  );
  if (updated === 0)
    await database.$executeRawUnsafe(
      `INSERT INTO sqlite_sequence (name, seq) VALUES ('${table}', ${lowest})`,
    );
}
