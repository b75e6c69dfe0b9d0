import { accessSync, constants, existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { chooseClustersFile } from '../../../config/clusters-file.ts';
import { readSingleCluster } from '../../../config/clusters.ts';
import type { ClusterConfig } from '../../../config/config.ts';
import { appendCluster } from '../../../config/file-editor.ts';
import { loadDatabaseUrl } from '../../../config/loader.ts';
import { planInitialRun, scanForDoctor, withDiagnosticClient } from '../../../features/doctor/index.ts';
import { listOverrideWarnings, validatePolicy } from '../../../features/replication/index.ts';
/** Runs `hub init`. Nothing is written before the last step, so an interrupted setup leaves nothing behind. */
import { readDefaultRange } from '../../../guests/index.ts';
import { previewProof } from '../../../inventory/proof/verification.ts';
import { abortable } from '../../../lib/concurrency.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed, UsageError } from '../../errors.ts';
import { writeBlocks } from '../../output/writer.ts';
import { loadSettings, overrideEnvironment } from '../../settings.ts';
import { createStoreReader, readStoredPolicies } from '../doctor.ts';
import { connectCluster, toClusterConfig, type ConnectionEntry } from './connection.ts';
import {
  choosePolicy,
  chooseTrustedCopies,
  describePlanSize,
  listPlanWarnings,
  type PolicyEntry,
} from './policy.ts';
import { printWarnings, promptChoice, type InitOptions, type SetupContext } from './prompts.ts';
import { findService, startService } from './service.ts';

/** Connects a cluster, reviews its first plan and adds the cluster to the clusters file. */
export async function runSetup(options: InitOptions, cli: CliContext): Promise<void> {
  const isInteractive = !options.yes && !options.paused;
  if (isInteractive && !(cli.stdin?.isTTY && cli.stdout.isTTY))
    throw new UsageError('Cannot prompt without a terminal. Pass --yes or --paused; see: hub init --help');
  const context = { ...cli, options, isInteractive };
  const { file } = chooseClustersFile(overrideEnvironment(cli.environment, options), cli.folder);
  const service = findService(context, file);
  const existing = readExistingClusters(context, file);
  accessSync(dirname(file), constants.W_OK);
  writeBlocks(context, [
    `This setup adds a cluster to ${file}.`,
    'The setup changes nothing in Proxmox. Press Ctrl-C to exit without saving.',
  ]);

  const connection = await connectCluster(context, existing);
  const { trust, trustedCopies, replication, paused } = await withDiagnosticClient(
    toClusterConfig(context, connection),
    context,
    (client) => reviewPolicy(context, client, connection),
  );
  context.signal.throwIfAborted();
  appendCluster(file, {
    ...connection,
    trust,
    trusted_copies: trustedCopies,
    replication: { paused, ...replication },
  });

  writeBlocks(context, [
    '',
    `Saved cluster ${connection.id} in ${file}.`,
    paused
      ? 'Replication is paused. To start it, remove "paused: true" from the file.'
      : 'Replication begins when the server starts.',
  ]);
  if (service) return startService(context, service);
  writeBlocks(context, [
    `Start the server with: hub serve${options.clusters ? ` --clusters ${options.clusters}` : ''}`,
    ...(existing.length > 0 ? ['If the server is already running, restart it or send it SIGHUP.'] : []),
  ]);
}

function readExistingClusters(context: SetupContext, file: string): readonly ClusterConfig[] {
  // Offline mode makes credentials optional: they may exist only in the environment of the service.
  if (existsSync(file)) return loadSettings(context, { clusters: file, offline: true }).clusters;
  if (!readSingleCluster(context.environment)) return [];
  throw new UsageError(
    'PVE_HOST defines a cluster, which a clusters file would replace. Unset PVE_HOST, then run "hub init" for each cluster. Keep the existing cluster ID (PVE_CLUSTER_ID, or cluster1).',
  );
}

/** Collects a policy and shows its plan, until the user accepts or declines the plan. */
async function reviewPolicy(
  context: SetupContext,
  client: ProxmoxClient,
  connection: ConnectionEntry,
): Promise<PolicyEntry & Pick<ClusterConfig, 'trustedCopies'> & { paused: boolean }> {
  const scan = await abortable(scanForDoctor(client), context.signal);
  if (!scan.reachable)
    throw new CommandFailed(
      'UNREACHABLE',
      `Cannot list the templates, so nothing was saved: ${scan.failure?.message ?? 'Proxmox returned no data'}`,
    );
  const entry = await choosePolicy(context, scan, await readDefaultRange(client, context.signal));
  const cluster = toClusterConfig(context, { ...connection, ...entry });
  const readStore = createStoreReader({ databaseUrl: loadDatabaseUrl(context) }, context.folder);
  // The database keeps the stored policy of a cluster that was configured before with the same ID.
  const stored = await readStoredPolicies(readStore);
  const policy = stored.get(cluster.id) ?? validatePolicy(entry.replication);
  const trustedCopies = await chooseTrustedCopies(context, scan, await previewProof(scan, { readStore }));
  const observation = await previewProof({ ...scan, trust: cluster.trust }, { readStore, trustedCopies });
  const plan = await abortable(planInitialRun(client, { observation, policy }), context.signal);
  writeBlocks(context, describePlanSize(plan, observation));
  printWarnings(context, [
    ...listOverrideWarnings(cluster, policy),
    ...listPlanWarnings(plan, observation, entry),
  ]);
  if (!context.isInteractive) return { ...entry, trustedCopies, paused: context.options.paused ?? false };

  const decision = await promptChoice(context, 'Accept this plan?', [
    ['pause', 'No, save the cluster with replication paused'],
    ['accept', 'Yes, replicate when the server starts'],
    ['change', 'Change my choices'],
  ]);
  if (decision === 'change') return reviewPolicy({ ...context, options: {} }, client, connection);
  return { ...entry, trustedCopies, paused: decision === 'pause' };
}
