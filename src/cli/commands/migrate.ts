import type { Command } from 'commander';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import type { CliContext } from '../context.ts';
import { writeBlocks, writeJson } from '../output/writer.ts';
import { listUnverifiedClusters, offerPin } from './clusters/offer-pins.ts';
import { printScan, scanClusters } from './clusters/scan.ts';
import {
  addWatchOptions,
  followReplication,
  assertRunsSucceeded,
  requestRuns,
} from './replication/run-watcher.ts';
import { describeStats, readStats } from './stats.ts';

interface MigrateOptions extends ApiOptions {
  readonly scanOnly?: boolean;
  readonly timeout?: number;
}

/** Registers `template-hub migrate`, which replaces the legacy application's migration script. */
export function registerMigrate(command: Command, context: CliContext): void {
  command
    .option('--scan-only', 'skip replication')
    .addHelpText('after', '\nThis command is safe to repeat. Synced replicas are left unchanged.\n');
  addApiOptions(addWatchOptions(command)).action((options: MigrateOptions) => migrate(options, context));
}

async function migrate(options: MigrateOptions, context: CliContext): Promise<void> {
  // This comes first, because the scan sends the credentials. With --server, the clusters file is the server's.
  if (options.server === undefined)
    for (const id of listUnverifiedClusters(options, context)) await offerPin(id, options, context);
  await withApi(options, { ...context, runsJobs: true, upgrade: true }, async (api) => {
    const scans = await scanClusters(api);
    const succeeded = scans.filter((scan) => scan.error === undefined);
    const failed = scans.filter((scan) => scan.error !== undefined);
    if (!options.json) printScan(succeeded, options, context);
    const runs = options.scanOnly
      ? []
      : await followReplication(api, await requestRuns(api, {}), { options, context });
    const stats = await readStats(api);
    if (options.json) writeJson(context.stdout, { scans, runs, stats });
    else writeBlocks(context, describeStats(stats));
    assertRunsSucceeded(runs);
    printScan(failed, { ...options, json: false }, context);
  });
}
