/** Runs `template-hub init`. Nothing is written before the last step, so an interrupted setup leaves nothing behind. */
import { accessSync, constants, existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { chooseClustersFile } from '../../../config/clusters-file.ts';
import { readSingleCluster } from '../../../config/clusters.ts';
import type { Config } from '../../../config/config.ts';
import { appendCluster, writeHosts, writeToken } from '../../../config/file-editor.ts';
import { clusterSecretVariables } from '../../../config/secret-sources.ts';
import { reloadHint } from '../../../domain/reload.ts';
import {
  checkSideEffects,
  checkSnippets,
  planInitialRun,
  scanForDoctor,
  withDiagnosticClient,
} from '../../../features/doctor/index.ts';
import { familySchema, type FamilySpec } from '../../../features/families/index.ts';
import { validatePolicy, type ReplicationPolicy } from '../../../features/placements/index.ts';
import { listOverrideWarnings } from '../../../features/replication/index.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import { previewProof, previewVerdicts, type StoreReader } from '../../../inventory/proof/verification.ts';
import { countGuests } from '../../../inventory/storage-sizes.ts';
import { createPermissionReader } from '../../../inventory/trust/permissions.ts';
import { abortable } from '../../../lib/concurrency.ts';
import { quoteShell } from '../../../lib/shell.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed, UsageError } from '../../errors.ts';
import { createNote, describeCommands, styled } from '../../output/text.ts';
import { writeBlocks } from '../../output/writer.ts';
import { loadSettings, overrideEnvironment } from '../../settings.ts';
import { readStoredPolicies } from '../doctor.ts';
import { describeNameToClone, listSavedFamilies } from './aliases.ts';
import { checkFamilies } from './build-checks.ts';
import {
  connectCluster,
  printCommandsOnly,
  toClusterConfig,
  type Connection,
  type ConnectionEntry,
} from './connection.ts';
import { chooseFamilies, saveFamilies } from './images.ts';
import { createSetupStoreReader, followOnlyHost } from './known-clusters.ts';
import { describePlanSize } from './plan-size.ts';
import { chooseLookup, choosePolicy, chooseTrustedCopies, listPlanWarnings } from './policy.ts';
import {
  printWarnings,
  promptChoice,
  type Goal,
  type InitOptions,
  type Lookup,
  type SetupContext,
} from './prompts.ts';
import { findService, startService } from './service.ts';

/** The user's choices. */
interface Choices {
  /** The entry for the clusters file. Undefined if the file already has the cluster. */
  readonly entry?: { readonly replication: object; readonly [key: string]: unknown };
  readonly families: readonly FamilySpec[];
  readonly policy: ReplicationPolicy;
}

/** Connects a cluster, reviews its first plan, and adds it to the clusters file and its families to the database. */
export async function runSetup(options: InitOptions, cli: CliContext): Promise<void> {
  const isInteractive = !options.yes && !options.paused && !options.printCommands;
  if (isInteractive && !(cli.stdin?.isTTY && cli.stdout.isTTY))
    throw new UsageError(
      'Cannot prompt without a terminal. Pass --yes or --paused.\nSee: template-hub init --help',
    );
  const context = { ...cli, options, isInteractive };
  if (options.printCommands) {
    await printCommandsOnly(context);
    return;
  }
  const { file } = chooseClustersFile(overrideEnvironment(cli.environment, options), cli.folder);
  const service = findService(context, file);
  const existing = readExistingEntries(context, file);
  accessSync(dirname(file), constants.W_OK);
  writeBlocks(context, [
    `This setup ${existsSync(file) ? 'adds to' : 'creates'} ${file}.`,
    'It changes nothing in Proxmox. Press Ctrl-C to exit without saving.',
  ]);

  const connection = await connectCluster(context, existing.clusters);
  const { entry, families, policy } = await withDiagnosticClient(connection.cluster, context, (client) =>
    collectChoices(context, client, { ...connection, existing: parseFamilies(existing.families) }),
  );
  context.signal.throwIfAborted();
  if (entry) appendCluster(file, entry);
  const { cluster, moved } = connection;
  const isMoved = moved !== undefined && writeHosts(file, cluster.id, moved.hosts, moved.pins);
  await followOnlyHost(context, cluster);
  const isChanged = saveToken(context, file, connection) || isMoved || entry !== undefined;

  writeBlocks(context, [
    '',
    isChanged ? `Saved cluster ${connection.cluster.id} in ${file}.` : 'The clusters file needs no change.',
  ]);
  await saveFamilies(context, families);
  writeBlocks(context, [
    ...describeNextSteps(connection, families, policy),
    // With systemd, the setup restarts the service itself.
    ...(isChanged && existing.clusters.length > 0 && !service?.systemctl ? [reloadHint] : []),
  ]);
  if (service) {
    await startService(context, service);
    return;
  }
  writeBlocks(context, [
    '',
    `Start the server with: template-hub serve${options.clusters ? ` --clusters ${quoteShell(options.clusters)}` : ''}`,
  ]);
}

/** Saves a replaced token, or says where it belongs. Returns whether the file changed. */
function saveToken(context: SetupContext, file: string, { cluster, newToken }: Connection): boolean {
  if (newToken === undefined) return false;
  const isSaved = writeToken(file, cluster.id, newToken);
  const { token: variable } = clusterSecretVariables(cluster.id);
  if (isSaved) writeBlocks(context, ['', `Replaced the API token of cluster ${cluster.id}.`]);
  else
    printWarnings(context, [
      `The token was not saved, because the clusters file holds no credentials of ${cluster.id}. If it is new, put it into ${variable} or its secret file, and restart the server.`,
    ]);
  return isSaved;
}

function describeNextSteps(
  { goals, entry }: Connection,
  families: readonly FamilySpec[],
  { paused, mode, namePattern }: ReplicationPolicy,
): string[] {
  const lines = paused
    ? ['Replication and builds are paused until you remove "paused: true" from the file.']
    : [];
  if (entry && !paused && mode !== 'ON_DEMAND' && goals.has('templates'))
    lines.push(
      'The server replicates your templates when it starts.',
      `The copies are named ${namePattern}.`,
    );
  if (families.length > 0)
    lines.push(
      'The server downloads, builds and tests each image, and checks daily for a',
      'newer one. After a few minutes, clone this name:',
      ...families.map(describeNameToClone),
      `To see the progress, run: template-hub family show ${families[0]?.name}`,
    );
  if (goals.has('classes')) lines.push('Create a class in the dashboard, or with: template-hub class create');
  return lines;
}

function parseFamilies(entries: readonly unknown[] = []): FamilySpec[] {
  return entries.map((entry) => familySchema.parse(entry));
}

function readExistingEntries(context: SetupContext, file: string): Pick<Config, 'clusters' | 'families'> {
  // Offline mode makes credentials optional: they may exist only in the environment of the service.
  if (existsSync(file)) return loadSettings(context, { clusters: file, offline: true });
  if (!readSingleCluster(context.environment)) return { clusters: [] };
  throw new UsageError(
    'PVE_HOST defines a cluster, which a clusters file would replace. Unset PVE_HOST, then run "template-hub init" for each cluster. Pass the existing cluster ID as --id (PVE_CLUSTER_ID, or cluster1).',
  );
}

async function collectChoices(
  context: SetupContext,
  client: ProxmoxClient,
  { cluster, entry, goals, existing }: Connection & { existing: readonly FamilySpec[] },
): Promise<Choices> {
  const scan = await countGuests(client, await abortable(scanForDoctor(client), context.signal), {
    signal: context.signal,
  });
  if (!scan.reachable)
    throw new CommandFailed(
      'UNREACHABLE',
      `Cannot list the templates, so nothing was saved: ${scan.failure?.message ?? 'Proxmox returned no data'}`,
    );
  // Without templates, no tool has a way to find them yet.
  const isAsked =
    scan.templates.length > 0 && (goals.has('images') || (entry !== undefined && goals.has('templates')));
  const lookup = await chooseLookup({ ...context, isInteractive: context.isInteractive && isAsked });
  const readStore = createSetupStoreReader(context);
  const families = goals.has('images')
    ? await chooseFamilies(context, {
        client,
        scan,
        lookup,
        existing: [...existing, ...(await listSavedFamilies(readStore))],
      })
    : [];
  const { user, sshKey, bridge, storage, package: packages, mirror } = context.options;
  if (families.length === 0 && (user ?? sshKey ?? bridge ?? storage ?? packages ?? mirror) !== undefined) {
    const message =
      '--user, --ssh-key, --bridge, --storage, --package and --mirror apply only to new cloud images.';
    if (!goals.has('images')) throw new UsageError(`${message} Add --image, or omit them.`);
    printWarnings(context, [
      `${message} To change a family, pass them to "template-hub family add <family>", or edit it in the dashboard.`,
    ]);
  }
  // The database keeps the stored policy of a cluster that was configured before with the same ID.
  const stored = (await readStoredPolicies(readStore)).get(cluster.id);
  if (entry)
    return reviewPolicy(context, client, {
      connection: entry,
      scan,
      goals,
      lookup,
      families,
      readStore,
      stored,
    });
  const policy = stored ?? validatePolicy(cluster.replication ?? {});
  const { images } = await checkFamilies(context, client, {
    families,
    policy,
    trust: cluster.trust,
    canExclude: false,
  });
  writeBlocks(context, describePlanSize({ images }, scan));
  return { families, policy };
}

interface PolicyInput {
  readonly connection: ConnectionEntry;
  readonly scan: ClusterObservation;
  readonly goals: ReadonlySet<Goal>;
  readonly lookup: Lookup;
  readonly families: readonly FamilySpec[];
  readonly readStore: StoreReader;
  readonly stored: ReplicationPolicy | undefined;
}

/** Collects a policy and shows its plan, until the user accepts or declines the plan. */
async function reviewPolicy(
  context: SetupContext,
  client: ProxmoxClient,
  input: PolicyInput,
): Promise<Choices> {
  const { connection, scan, families, readStore, stored } = input;
  const sources = { readStore, readPermissions: createPermissionReader({ client, signal: context.signal }) };
  const proven = await previewProof(scan, { readStore });
  const judged = await abortable(previewVerdicts(proven, sources), context.signal);
  const entry = await choosePolicy(context, scan, { ...input, judged });
  const cluster = toClusterConfig(context, { ...connection, ...entry });
  const { images, exclude } = await checkFamilies(context, client, {
    families,
    policy: stored ?? validatePolicy(entry.replication),
    trust: cluster.trust,
    canExclude: stored === undefined,
  });
  const chosen = { ...entry.replication, ...(exclude.length > 0 && { nodes: { exclude } }) };
  const policy = stored ?? validatePolicy(chosen);
  const trustedCopies = await chooseTrustedCopies(context, scan, proven);
  const accepted = await previewProof({ ...scan, trust: cluster.trust }, { readStore, trustedCopies });
  const observation = await previewVerdicts(accepted, sources);
  const plan = await abortable(planInitialRun(client, { observation, policy }), context.signal);
  const sideEffects = await abortable(checkSideEffects(client, plan, policy), context.signal);
  writeBlocks(context, describePlanSize({ plan, images }, observation));
  printWarnings(context, [
    ...listOverrideWarnings(cluster, policy),
    ...sideEffects.flatMap(({ severity, message }) => (severity === 'OK' ? [] : message)),
    ...listPlanWarnings(plan, observation, entry),
  ]);
  for (const { message, commands } of checkSnippets(plan))
    writeBlocks(context, [createNote(styled('yellow', '–'), message), ...describeCommands(commands)]);
  const decision =
    plan.steps.length === 0 && !plan.blocker
      ? 'accept'
      : await promptChoice(context, 'Accept this plan?', [
          ['accept', 'Yes, replicate when the server starts'],
          ['pause', 'No, save the cluster with replication paused'],
          ['change', 'Change my choices'],
        ]);
  // No question replaces --vmid-range, so it outlasts the other options.
  const { vmidRange } = context.options;
  if (decision === 'change') return reviewPolicy({ ...context, options: { vmidRange } }, client, input);
  const paused = context.options.paused ?? decision === 'pause';
  const replication = { paused, ...chosen };
  return {
    entry: { ...connection, trust: entry.trust, trusted_copies: trustedCopies, replication },
    policy: { ...policy, paused },
    families,
  };
}
