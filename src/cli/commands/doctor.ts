import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Command } from 'commander';
import type { ClusterConfig, Config } from '../../config/config.ts';
import { isCode, parseProblemCode } from '../../domain/problem-codes.ts';
import {
  applyAcknowledgements,
  checkHosts,
  checkLinks,
  checkProblems,
  diagnoseCluster,
  explainCheck,
  findRemedyText,
  reportOn,
  withDiagnosticClient,
  withDuplicateClusterGuard,
  type CheckResult,
  type Finding,
} from '../../features/doctor/index.ts';
import { familySchema } from '../../features/families/index.ts';
import { storedPolicySchema, type ReplicationPolicy } from '../../features/placements/index.ts';
import type { StoreReader } from '../../inventory/proof/verification.ts';
import { describeWorldReadable } from '../../lib/file-permissions.ts';
import { quoteShell } from '../../lib/shell.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { DatabaseError } from '../../store/errors.ts';
import type { Store } from '../../store/store.ts';
import { openApplication, withApi } from '../api/connection.ts';
import { graphql } from '../api/graphql.ts';
import type { CliContext } from '../context.ts';
import { CommandFailed } from '../errors.ts';
import { formatExamples } from '../help.ts';
import { createTable } from '../output/table.ts';
import { createNote, describeCommands, styled } from '../output/text.ts';
import { writeBlocks, writeJson } from '../output/writer.ts';
import { addStoreOptions, loadSettings, selectConfiguredClusters, type SettingOptions } from '../settings.ts';
import { listSources } from './families/builds.ts';
import type { LinkPlanView } from './link-plan.ts';
import { fetchLinkPlans } from './links.ts';
import { fetchProblems, selectProblems, type ProblemView } from './status.ts';

interface DoctorOptions extends SettingOptions {
  readonly cluster?: string;
}

interface Diagnosis {
  readonly clusterId: string;
  readonly checks: readonly CheckResult[];
}

const levels = { OK: 'ok', INFO: 'ok', WARNING: 'warn', ERROR: 'fail' } as const;
const marks = {
  OK: styled('green', '✓'),
  INFO: styled('yellow', '–'),
  WARNING: styled('yellow', '!'),
  ERROR: styled('red', '✗'),
} as const;

export function registerDoctor(command: Command, context: CliContext): void {
  command
    .option('--cluster <id>', 'check only the cluster with this ID')
    .option('--json', 'print JSON')
    .addHelpText('after', formatExamples('doctor', 'doctor --cluster lab'));
  addStoreOptions(command).action((options: DoctorOptions) => runDoctor(options, context));
}

async function runDoctor(options: DoctorOptions, context: CliContext): Promise<void> {
  const config = loadSettings(context, options);
  const clusters = selectConfiguredClusters(config, options.cluster);
  const fileChecks = checkFilePermissions(config.openFiles ?? []);
  const database = await checkDatabaseState(options, context);
  // The checks of links and builds open the application, which writes to the database.
  const canWrite = database.views.every(({ code }) => !isCode(code, 'DATABASE_NOT_WRITABLE'));
  const links = canWrite && config.links?.length ? await tryFetchLinkPlans(options, context) : [];
  const live = await withStoreReader(config, context.folder, (readStore) =>
    checkClusters(clusters, { config, context, readStore }),
  );
  const general = live.map(({ clusterId, checks }): Diagnosis => {
    const linkChecks = checkLinks(links.filter(({ fromClusterId }) => fromClusterId === clusterId));
    const problems = selectProblems(database.views, clusterId).map(toFinding);
    const recorded = [...checkProblems(problems), ...database.checks];
    return {
      clusterId,
      checks: [...applyAcknowledgements(checks, problems), ...linkChecks, ...recorded, ...fileChecks],
    };
  });
  const connected = general.filter(
    ({ checks }) => !checks.some(({ subject, severity }) => subject === 'connection' && severity === 'ERROR'),
  );
  const builds = await diagnoseBuilds(canWrite ? connected.map(({ clusterId }) => clusterId) : [], {
    config,
    options,
    context,
  });
  const diagnoses = general.map(({ clusterId, checks }) => ({
    clusterId,
    checks: [...checks, ...(builds.get(clusterId) ?? [])],
  }));
  if (options.json) writeJson(context.stdout, diagnoses.map(toJson));
  else for (const diagnosis of diagnoses) printDiagnosis(diagnosis, context);
  const failed = diagnoses.flatMap(({ checks }) => checks).filter(({ severity }) => severity === 'ERROR');
  if (failed.length > 0) throw new CommandFailed('CHECKS_FAILED', `${failed.length} of the checks failed`);
}

/** Runs the checks that read each cluster's present state from Proxmox. */
async function checkClusters(
  clusters: readonly ClusterConfig[],
  { config, context, readStore }: { config: Config; context: CliContext; readStore: StoreReader },
): Promise<Diagnosis[]> {
  const policies = await readStoredPolicies(readStore);
  return withDuplicateClusterGuard(config.clusters, context, (guard) =>
    Promise.all(
      clusters.map(async (cluster): Promise<Diagnosis> => {
        const diagnose = (client: ProxmoxClient) =>
          diagnoseCluster(cluster, client, policies.get(cluster.id), readStore);
        const hosts = await checkHosts(cluster, context, readStore);
        // The other checks might describe the wrong cluster.
        const checks = hosts.some(({ severity }) => severity === 'ERROR')
          ? hosts
          : [...(await withDiagnosticClient(cluster, { ...context, guard }, diagnose)), ...hosts];
        return { clusterId: cluster.id, checks };
      }),
    ),
  );
}

/**
 * Checks the preconditions of the families that the clusters build, keyed by cluster ID. If the database is
 * unavailable, a temporary database allows checking the families in the clusters file.
 */
async function diagnoseBuilds(
  clusterIds: readonly string[],
  { config, options, context }: { config: Config; options: SettingOptions; context: CliContext },
): Promise<ReadonlyMap<string, CheckResult[]>> {
  const stored = await withApi(options, context, listSources).catch((error: unknown) => {
    if (error instanceof DatabaseError) return undefined;
    throw error;
  });
  const builders = new Set([
    ...(stored ?? []).map(({ clusterId }) => clusterId),
    ...(config.families ?? []).map((family) => familySchema.parse(family).source?.cluster),
  ]);
  const selected = clusterIds.filter((clusterId) => builders.has(clusterId));
  const checks = new Map<string, CheckResult[]>();
  if (selected.length === 0) return checks;
  const folder = stored ? undefined : mkdtempSync(join(tmpdir(), 'template-hub-doctor-'));
  try {
    const database = folder ? `file:${join(folder, 'template-hub.db')}` : options.database;
    const hub = await openApplication({ ...options, database }, context);
    try {
      for (const id of selected) checks.set(id, (await hub.services.builds?.diagnose(id)) ?? []);
    } finally {
      await hub.stop();
    }
  } finally {
    if (folder) rmSync(folder, { recursive: true, force: true });
  }
  return checks;
}

function toJson({ clusterId, checks }: Diagnosis) {
  return {
    clusterId,
    checks: checks.map((check) => {
      const { severity, subject, commands } = check;
      const message = explainCheck(check);
      return { level: levels[severity], subject, message, ...(commands.length > 0 && { commands }) };
    }),
  };
}

/** Prints a cluster's checks and the commands that fix them. Each problem's remedy stands apart, because it may have a condition. */
export function printDiagnosis({ clusterId, checks }: Diagnosis, context: CliContext): void {
  const remedies = listRemedies(checks);
  const commands = [...new Set(checks.flatMap((check) => (findRemedyText(check) ? [] : check.commands)))];
  const rows = checks.map((check) => {
    const { severity, subject, message } = check;
    const number = remedies.findIndex((remedy) => remedy.checks.includes(check)) + 1;
    return [marks[severity], subject, number > 0 ? `${message} See remedy ${number}.` : message];
  });
  writeBlocks(context, [
    [styled('bold', clusterId)],
    createTable(['', 'check', 'finding'], rows),
    ...describeCommands(commands, ''),
    ...remedies.flatMap(({ label, caution, steps }, index) => [
      '',
      createNote(`Remedy ${index + 1}:`, label),
      ...(caution === null ? [] : [createNote(' ', `Caution: ${caution}`)]),
      ...describeCommands(steps),
    ]),
  ]);
}

/** Lists each distinct remedy once, with the checks that it resolves. */
function listRemedies(checks: readonly CheckResult[]) {
  const groups = Map.groupBy(checks, (check) => JSON.stringify([findRemedyText(check), check.commands]));
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    const text = first && findRemedyText(first);
    return text ? { ...text, steps: first.commands, checks: group } : [];
  });
}

function toFinding(view: ProblemView): Finding {
  return { ...view, code: parseProblemCode(view.code), remedy: view.remedies[0] };
}

/** Reads the recorded problems. A missing SQLite database is not a failure, because the first scan creates it. */
async function checkDatabaseState(
  options: SettingOptions,
  context: CliContext,
): Promise<{ views: ProblemView[]; checks: CheckResult[] }> {
  try {
    // The selected cluster may not be in the database yet.
    return { views: await fetchProblems({ ...options, cluster: undefined }, context), checks: [] };
  } catch (error) {
    if (!(error instanceof DatabaseError)) throw error;
    const [reason = ''] = error.message.split('\n');
    const isSqlite = loadSettings(context, options).databaseUrl.startsWith('file:');
    const isPending = isCode(error.code, 'DATABASE_MISSING') && isSqlite;
    const { pass, fail } = reportOn('database');
    const check = isPending
      ? pass('the database will be created on first use')
      : fail(parseProblemCode(error.code), reason);
    return { views: [], checks: [check] };
  }
}

/**
 * Fetches the transfer plan of every link. Returns an empty list if the database is missing or cannot be
 * opened.
 */
async function tryFetchLinkPlans(options: SettingOptions, context: CliContext): Promise<LinkPlanView[]> {
  try {
    await withApi(options, context, (api) =>
      api.request(
        graphql(`
          {
            __typename
          }
        `),
        {},
      ),
    );
    return await fetchLinkPlans(options, context);
  } catch (error) {
    if (error instanceof DatabaseError) return [];
    throw error;
  }
}

type DatabaseSettings = Pick<Config, 'databaseUrl'> & Partial<Pick<Config, 'secretKeys'>>;

/** Creates a reader that opens the database for each read. */
export function createStoreReader(settings: DatabaseSettings, folder: string): StoreReader {
  return (read) => withStoreReader(settings, folder, (readStore) => readStore(read));
}

/** Runs `work` with a reader that opens the database once, on its first read. Never creates or migrates the database. */
async function withStoreReader<Result>(
  { databaseUrl: url, secretKeys }: DatabaseSettings,
  folder: string,
  work: (readStore: StoreReader) => Promise<Result>,
): Promise<Result> {
  // Imported lazily so that other commands do not load the database driver.
  const { openStore } = await import('../../store/store.ts');
  const keys = secretKeys?.map((key) => key.reveal());
  let opening: Promise<Store> | undefined;
  const readStore: StoreReader = (read) => {
    opening ??= openStore({ url, folder, mustExist: true, migrate: false, secretKeys: keys });
    // A configuration can be checked before its database is ready. The doctor reports database errors separately.
    return opening.then(read).catch(() => undefined);
  };
  try {
    return await work(readStore);
  } finally {
    const store = await opening?.catch(() => undefined);
    await store?.close();
  }
}

/**
 * Returns the replication policies saved in the database, keyed by cluster ID. Saved policies override the
 * clusters file. Returns an empty map if the database is unavailable.
 */
export async function readStoredPolicies(
  readStore: StoreReader,
): Promise<ReadonlyMap<string, ReplicationPolicy>> {
  const entries = await readStore(async ({ prisma }) =>
    (await prisma.replicationPolicy.findMany()).flatMap(({ clusterId, policy }) => {
      const parsed = storedPolicySchema.safeParse(JSON.parse(policy));
      return parsed.success ? [[clusterId, parsed.data] as const] : [];
    }),
  );
  return new Map(entries);
}

/** Warns about world-readable files that contain secrets. */
function checkFilePermissions(openFiles: readonly string[]): CheckResult[] {
  const { warn } = reportOn('files');
  return openFiles.map((file) =>
    warn('WORLD_READABLE', describeWorldReadable(file), [`chmod 600 ${quoteShell(file)}`]),
  );
}
