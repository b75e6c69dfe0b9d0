/**
 * Imports the SQLite database (`lab_portal.db`) of the legacy Python application. `legacy-database.ts` reads a temporary copy
 * of the file, `plan/` converts its rows and compares them with the stored rows, and `service.ts` writes the difference in one
 * transaction. The import is idempotent, keeps legacy IDs if they are free, never imports passwords, and reports the rows that
 * it repaired or skipped.
 */

export type { ImportCounts, ImportNote, ImportReport, ReplicaCandidate } from './report.ts';
export { importLegacy, type ImportOptions } from './service.ts';
