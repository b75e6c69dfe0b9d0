import { copyFileSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Command } from 'commander';
import { loadStoreConfig } from '../../config/loader.ts';
import {
  connectionAdvice,
  formatForgetCommand,
  formatUnmatched,
  type UnmatchedAddress,
} from '../../domain/unmatched-records.ts';
import type {
  ImportCounts,
  ImportNote,
  ImportReport,
  ReplicaCandidate,
} from '../../features/legacy-import/index.ts';
import { HubError } from '../../lib/hub-error.ts';
import { quoteShell } from '../../lib/shell.ts';
import { redactUrl } from '../../lib/url-redaction.ts';
import { parseDatabaseUrl, type DatabaseLocation } from '../../store/database-url.ts';
import type { CliContext } from '../context.ts';
import { pluralize } from '../output/format.ts';
import { createNote } from '../output/text.ts';
import { writeBlocks, writeJson } from '../output/writer.ts';
import { formatServerFlags } from '../server-flags.ts';
import { addStoreOptions, overrideEnvironment, type SettingOptions } from '../settings.ts';

interface ImportCommandOptions extends SettingOptions {
  readonly dryRun?: boolean;
}

export function registerImport(command: Command, context: CliContext): void {
  command
    .argument('<file>', 'legacy database file (opened read-only)')
    .option('--dry-run', 'show what would be imported')
    .option('--json', 'print the report as JSON');
  addStoreOptions(command).action((file: string, options: ImportCommandOptions) =>
    importFile(resolve(context.folder, file), options, context),
  );
}

async function importFile(file: string, options: ImportCommandOptions, context: CliContext): Promise<void> {
  const environment = overrideEnvironment(context.environment, options);
  const { databaseUrl, clusters } = loadStoreConfig({ environment, folder: context.folder });
  const { importLegacy } = await import('../../features/legacy-import/index.ts');
  const { openStore } = await import('../../store/store.ts');
  const location = parseDatabaseUrl(databaseUrl, context.folder);
  const target = options.dryRun ? copyDatabase(location) : { url: databaseUrl };
  try {
    const store = await openStore({ url: target.url, folder: context.folder });
    try {
      const { clock } = context;
      const report = await importLegacy({
        file,
        store,
        clusters,
        dryRun: options.dryRun ?? false,
        clock,
        random: context.random,
      });
      if (options.json) writeJson(context.stdout, report);
      else writeBlocks(context, describeImport(report));
    } finally {
      await store.close();
    }
  } finally {
    if (target.folder) rmSync(target.folder, { recursive: true });
  }
  if (options.json) return;
  await offerPins(options, context);
  writeBlocks(context, ['', ...describeDestination(location, { dryRun: options.dryRun ?? false })]);
}

/** Offers a pin for each cluster whose certificate is not checked, and prints the command for those that remain. */
async function offerPins(options: ImportCommandOptions, context: CliContext): Promise<void> {
  const { listUnverifiedClusters, offerPin } = await import('./clusters/offer-pins.ts');
  for (const id of options.dryRun ? [] : listUnverifiedClusters(options, context))
    await offerPin(id, options, context).catch((error: unknown) => {
      // The import itself has succeeded.
      if (!(error instanceof HubError) || error.code !== 'UNREACHABLE') throw error;
      writeBlocks(context, [createNote('warning:', error.message)]);
    });
  const remaining = listUnverifiedClusters(options, context);
  if (remaining.length === 0) return;
  const flags = formatServerFlags({ clusters: options.clusters });
  writeBlocks(context, [
    '',
    'Warning: with "verify_ssl: false", whoever answers at a cluster\'s address gets',
    'its credentials. Pin the certificates before any other command connects:',
    ...remaining.map((id) => `  template-hub cluster pin ${quoteShell(id)}${flags}`),
  ]);
}

/**
 * Copies a SQLite database to a temporary directory, so that a dry run never creates or changes the real
 * database.
 */
function copyDatabase(location: DatabaseLocation): { url: string; folder?: string } {
  if (location.provider !== 'sqlite') return { url: location.url };
  const copies = mkdtempSync(join(tmpdir(), 'template-hub-dry-run-'));
  const copy = join(copies, 'store.db');
  for (const suffix of ['', '-wal']) {
    if (existsSync(location.file + suffix)) copyFileSync(location.file + suffix, copy + suffix);
  }
  return { url: `file:${copy}`, folder: copies };
}

/** Maximum number of entries printed in each "Repaired" or "Skipped" section of the import report. */
const maxNotes = 20;

function describeImport(report: ImportReport): string[] {
  const verb = report.dryRun ? 'Would import' : 'Imported';
  return [
    `${verb} from ${report.file}: ${listCounts(report.created)}`,
    ...describeCounts('Updated', report.updated),
    ...describeCounts('Unchanged', report.unchanged),
    ...describeNotes('Repaired', report.repaired),
    ...describeNotes('Skipped', report.skipped),
    ...describeCandidates(report.candidates),
    ...describeUnmatched(report.unmatched),
  ];
}

/** Names the database without its secrets, and says what to do next. */
export function describeDestination(
  location: DatabaseLocation,
  { dryRun }: Pick<ImportReport, 'dryRun'>,
): string[] {
  const database = `  ${location.provider === 'sqlite' ? location.file : redactUrl(location.url)}`;
  if (dryRun) return ['Nothing was imported (--dry-run). The records would go into this database:', database];
  return [
    'The records are in this database:',
    database,
    'Before you run "template-hub serve", review what it would copy:',
    '  template-hub replicate plan',
  ];
}

function describeUnmatched(addresses: readonly UnmatchedAddress[]): string[] {
  if (addresses.length === 0) return [];
  return [
    '',
    'Warning: the records of these addresses match no configured cluster:',
    ...addresses.map((address) => `  ${formatUnmatched(address)}`),
    connectionAdvice,
    'If a cluster no longer exists, delete its records:',
    ...addresses.map((address) => `  ${formatForgetCommand(address)}`),
  ];
}

function listCounts({ clusters, templates, classes, machines }: ImportCounts): string {
  return [
    pluralize(clusters, 'cluster'),
    `${pluralize(templates, 'template')} including replicas`,
    pluralize(classes, 'class', 'classes'),
    pluralize(machines, 'VM'),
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
    ...(rest > 0 ? [`  … and ${rest} more (use --json to see all)`] : []),
  ];
}

function describeCandidates(candidates: readonly ReplicaCandidate[]): string[] {
  if (candidates.length === 0) return [];
  return [
    'These templates are named like legacy replicas but have no recorded original, so they will not be replicated.',
    'Check them. See "template-hub template adopt --help", or delete them in Proxmox:',
    ...candidates.map(
      (candidate) =>
        `  ${candidate.vmid} on ${candidate.node ?? 'unknown'} of ${candidate.clusterIp ?? 'unknown'}: ${candidate.chain.join(' ← ')}`,
    ),
  ];
}
