import { copyFileSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Command } from 'commander';
import { loadStoreConfig } from '../../config/loader.ts';
import type {
  ImportCounts,
  ImportNote,
  ImportReport,
  ReplicaCandidate,
} from '../../features/legacy-import/index.ts';
import { parseDatabaseUrl } from '../../store/database-url.ts';
import type { CliContext } from '../context.ts';
import { pluralize } from '../output/format.ts';
import { writeJson, writeLine } from '../output/writer.ts';
import { addStoreOptions, overrideEnvironment, type SettingOptions } from '../settings.ts';

interface ImportCommandOptions extends SettingOptions {
  readonly dryRun?: boolean;
  readonly json?: boolean;
}

/** `hub import <file>`: takes over a database of the Python system. */
export function registerImport(program: Command, surroundings: CliContext): void {
  const command = program
    .command('import')
    .description('take over the database of the Python system (lab_portal.db)')
    .argument('<file>', 'the database; it is only read')
    .option('--dry-run', 'only say what would be taken')
    .option('--json', 'print the report as JSON');
  addStoreOptions(command).action((file: string, options: ImportCommandOptions) =>
    importFile(resolve(surroundings.folder, file), options, surroundings),
  );
}

async function importFile(
  file: string,
  options: ImportCommandOptions,
  surroundings: CliContext,
): Promise<void> {
  const environment = overrideEnvironment(surroundings.environment, options);
  const { databaseUrl, clusters } = loadStoreConfig({ environment, folder: surroundings.folder });
  const { importLegacy } = await import('../../features/legacy-import/index.ts');
  const { openStore } = await import('../../store/store.ts');
  const place = options.dryRun ? copyDatabase(databaseUrl, surroundings.folder) : { url: databaseUrl };
  try {
    const store = await openStore({ url: place.url, folder: surroundings.folder });
    try {
      const { clock } = surroundings;
      const report = await importLegacy({ file, store, clusters, dryRun: options.dryRun ?? false, clock });
      if (options.json) writeJson(surroundings.stdout, report);
      else for (const line of describeImport(report)) writeLine(surroundings.stdout, line);
    } finally {
      await store.close();
    }
  } finally {
    if (place.folder) rmSync(place.folder, { recursive: true });
  }
}

/** A dry run must not even create or migrate the store: it looks at a copy. */
function copyDatabase(url: string, folder: string): { url: string; folder?: string } {
  const location = parseDatabaseUrl(url, folder);
  if (location.provider !== 'sqlite') return { url };
  const copies = mkdtempSync(join(tmpdir(), 'template-hub-dry-run-'));
  const copy = join(copies, 'store.db');
  for (const suffix of ['', '-wal']) {
    if (existsSync(location.file + suffix)) copyFileSync(location.file + suffix, copy + suffix);
  }
  return { url: `file:${copy}`, folder: copies };
}

/** Rows of one kind of note that are shown before the rest is only counted. */
const maxNotes = 20;

/** An import's report for people, line by line. */
function describeImport(report: ImportReport): string[] {
  const verb = report.dryRun ? 'Would take' : 'Took';
  return [
    `${verb} from ${report.file}: ${listCounts(report.taken)}`,
    ...describeCounts('Completed in the store', report.completed),
    ...describeCounts('There already', report.unchanged),
    ...describeNotes('Mended', report.mended),
    ...describeNotes('Left', report.left),
    ...describeCandidates(report.candidates),
    ...(report.dryRun ? ['Nothing was written (--dry-run).'] : []),
  ];
}

function listCounts({ clusters, templates, classes, machines }: ImportCounts): string {
  return [
    pluralize(clusters, 'cluster'),
    pluralize(templates, 'template'),
    pluralize(classes, 'class', 'classes'),
    pluralize(machines, 'machine'),
  ].join(', ');
}

function describeCounts(title: string, counts: ImportCounts): string[] {
  const isEmpty = Object.values(counts).every((amount) => amount === 0);
  return isEmpty ? [] : [`${title}: ${listCounts(counts)}`];
}

function describeNotes(title: string, notes: readonly ImportNote[]): string[] {
  if (notes.length === 0) return [];
  const lines = notes.map(
    (note) => `  ${note.table}${note.id === undefined ? '' : ` ${note.id}`}: ${note.reason}`,
  );
  const rest = lines.length - maxNotes;
  return [
    `${title}:`,
    ...lines.slice(0, maxNotes),
    ...(rest > 0 ? [`  … and ${rest} more (--json has all)`] : []),
  ];
}

function describeCandidates(candidates: readonly ReplicaCandidate[]): string[] {
  if (candidates.length === 0) return [];
  return [
    'Copies made by the old naming, to be adopted or removed (they are never cloned again):',
    ...candidates.map(
      (one) =>
        `  ${one.vmid} on ${one.node ?? 'unknown'} of ${one.clusterIp ?? 'unknown'}: ${one.chain.join(' ← ')}`,
    ),
  ];
}
