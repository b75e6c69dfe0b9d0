import type { Clock, Random } from '../../lib/clock.ts';
import { createToken } from '../../lib/token.ts';
import { chunk } from '../../store/chunk.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { allowLongComputation } from '../../store/transaction-limits.ts';
import { readLegacyTables, type LegacyTables } from './legacy-database.ts';
import { convertLegacy, type ClusterDraft } from './plan/conversion.ts';
import { mergeLegacy, type ImportPlan } from './plan/merge.ts';
import { findReplicaCandidates } from './plan/replica-candidates.ts';
import type { ImportNotes, ImportReport } from './report.ts';
import { readStoredContent } from './stored-content.ts';

export interface ImportOptions {
  /** Path to `lab_portal.db`. */
  readonly file: string;
  readonly store: Store;
  /** Configured clusters to match against the hosts in the legacy database. */
  readonly clusters: readonly ClusterDraft[];
  /** Whether to produce the report without writing to the database. */
  readonly dryRun?: boolean;
  readonly clock: Clock;
  /** The source of the imported classes' keys. Default: `Math.random`. */
  readonly random?: Random;
}

/**
 * Imports clusters (without passwords), templates, classes and VM assignments from a legacy database in one
 * transaction. The import is idempotent.
 *
 * @throws {LegacyFileError} If the file cannot be read. Nothing is written in that case.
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
  await allowLongComputation(database, options.store.provider);
  const notes: ImportNotes = { repaired: [], skipped: [] };
  const stored = await readStoredContent(database);
  const now = new Date(options.clock.now());
  const content = convertLegacy(tables, { stored: stored.clusters, named: options.clusters, now, notes });
  const plan = mergeLegacy(content, stored, notes);
  if (!options.dryRun) await writeImport(database, plan, options);
  return {
    file: options.file,
    dryRun: options.dryRun ?? false,
    created: plan.created,
    updated: plan.updated,
    unchanged: plan.unchanged,
    ...notes,
    candidates: findReplicaCandidates(content.templates),
    unmatched: plan.unmatched,
  };
}

/** Applies a plan within the caller's transaction. */
async function writeImport(
  database: Database,
  plan: ImportPlan,
  { store: { provider }, clusters, random = Math.random }: ImportOptions,
): Promise<void> {
  await database.cluster.createMany({ data: plan.clusters });
  // An earlier import may have stored a cluster that has since been added to the clusters file.
  await database.cluster.updateMany({
    where: { id: { in: clusters.map(({ id }) => id) }, configured: false, lastScanAt: null },
    data: { configured: true },
  });
  await database.class.createMany({
    data: plan.classes.map((row) => ({ ...row, markerKey: createToken(random) })),
  });
  for (const data of chunk(plan.templates)) await database.template.createMany({ data });
  for (const { id, data } of plan.updates) await database.template.update({ where: { id }, data });
  for (const data of chunk(plan.machines)) await database.classMachine.createMany({ data });
  await writeConnections(database, plan);
  if (plan.templates.length > 0)
    await advanceSequence(database, provider, 'templates', plan.highestIds.templates);
  if (plan.classes.length + plan.templates.length > 0) {
    await advanceSequence(database, provider, 'classes', plan.highestIds.classes);
  }
  if (plan.machines.length > 0) await advanceSequence(database, provider, 'class_machines', 0);
}

/** Gives unmatched classes their cluster, and deletes the unmatched records that the cluster's own records replace. */
async function writeConnections(database: Database, plan: ImportPlan): Promise<void> {
  for (const { id, clusterId } of plan.connectedClasses) {
    await database.class.update({ where: { id }, data: { clusterId } });
    await database.classMachine.updateMany({ where: { classId: id }, data: { clusterId } });
  }
  for (const { id, replacedBy } of plan.replacedTemplates) {
    await database.class.updateMany({
      where: { sourceTemplateId: id },
      data: { sourceTemplateId: replacedBy },
    });
    await database.template.updateMany({
      where: { originalTemplateId: id },
      data: { originalTemplateId: replacedBy },
    });
    await database.template.delete({ where: { id } });
  }
  for (const id of plan.replacedClusterIds)
    await database.cluster.deleteMany({ where: { id, templates: { none: {} }, classes: { none: {} } } });
}

/**
 * Advances a table's ID sequence. PostgreSQL sequences ignore explicitly inserted IDs, and a new row must not
 * receive an ID that a dangling reference uses.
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
