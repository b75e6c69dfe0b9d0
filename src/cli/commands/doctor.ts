import type { Command } from 'commander';
import type { Config } from '../../config/config.ts';
import {
  checkLeftoverGuests,
  checkLinks,
  diagnoseCluster,
  withDiagnosticClient,
  withDuplicateClusterGuard,
  type Diagnosis,
  type DoctorCheck,
} from '../../features/doctor/index.ts';
import { replicationPolicySchema, type ReplicationPolicy } from '../../features/replication/index.ts';
import { describeWorldReadable } from '../../lib/file-permissions.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { DatabaseError } from '../../store/errors.ts';
import type { Store } from '../../store/store.ts';
import { withApi } from '../api/connection.ts';
import { graphql } from '../api/graphql.ts';
import type { CliContext } from '../context.ts';
import { CommandFailed } from '../errors.ts';
import { createTable } from '../output/table.ts';
import { styled } from '../output/text.ts';
import { writeBlocks, writeJson } from '../output/writer.ts';
import { addStoreOptions, loadSettings, selectConfiguredClusters, type SettingOptions } from '../settings.ts';
import { fetchLinkPlans, type LinkPlanView } from './links.ts';

interface DoctorOptions extends SettingOptions {
  readonly cluster?: string;
  readonly json?: boolean;
}

const marks = { ok: styled('green', '✓'), warn: styled('yellow', '!'), fail: styled('red', '✗') } as const;

/** `hub doctor`: what keeps replication from working, and the commands that put it right. */
export function registerDoctor(program: Command, surroundings: CliContext): void {
  const command = program
    .command('doctor')
    .description('find what keeps replication from working, and what puts it right')
    .option('--cluster <id>', 'only this cluster')
    .option('--json', 'print JSON');
  addStoreOptions(command).action((options: DoctorOptions) => runDoctor(options, surroundings));
}

async function runDoctor(options: DoctorOptions, surroundings: CliContext): Promise<void> {
  const config = loadSettings(surroundings, options);
  const clusters = selectConfiguredClusters(config, options.cluster);
  const privacy = checkFilePermissions(config.openFiles ?? []);
  const judgeBooks = await checkDatabaseState(options, surroundings);
  const policies = await readStoredPolicies(config, surroundings.folder);
  const links = config.links?.length ? await tryFetchLinkPlans(options, surroundings) : [];
  const diagnoses = await withDuplicateClusterGuard(config.clusters, surroundings, (guard) =>
    Promise.all(
      clusters.map(async (cluster): Promise<Diagnosis> => {
        const look = (client: ProxmoxClient) => diagnoseCluster(cluster, client, policies.get(cluster.id));
        const checks = await withDiagnosticClient(cluster, { ...surroundings, guard }, look);
        const leading = checkLinks(links.filter(({ fromClusterId }) => fromClusterId === cluster.id));
        return {
          clusterId: cluster.id,
          checks: [...checks, ...leading, ...judgeBooks(cluster.id), ...privacy],
        };
      }),
    ),
  );
  if (options.json) writeJson(surroundings.stdout, diagnoses);
  else for (const diagnosis of diagnoses) printDiagnosis(diagnosis, surroundings);
  const failed = diagnoses.flatMap(({ checks }) => checks).filter((check) => check.level === 'fail').length;
  if (failed > 0) throw new CommandFailed('NOT_WELL', `${failed} of the checks failed`);
}

function printDiagnosis({ clusterId, checks }: Diagnosis, surroundings: CliContext): void {
  const commands = [...new Set(checks.flatMap((check) => check.commands ?? []))];
  const rows = checks.map(({ level, subject, message }) => [marks[level], subject, message]);
  writeBlocks(surroundings, [
    [styled('bold', clusterId)],
    createTable(['', 'check', 'finding'], rows),
    // Whole, however long they are: they are to be copied.
    ...(commands.length > 0 ? ['To put it right:', ...commands.map((command) => `  ${command}`)] : []),
  ]);
}

const databaseStateDocument = graphql(`
  {
    families {
      name
      remarks
    }
    clusters {
      clusterId
      looseGuests {
        vmid
        name
        node
        state
        classId
        number
        reasonCode
        reason
      }
    }
  }
`);

/**
 * Returns the leftover guests and family warnings in the database as checks for each cluster. A missing database is not a
 * failure, because the first scan creates it.
 */
async function checkDatabaseState(
  options: SettingOptions,
  surroundings: CliContext,
): Promise<(clusterId: string) => DoctorCheck[]> {
  try {
    const { clusters, families } = await withApi(options, surroundings, (api) =>
      api.request(databaseStateDocument, {}),
    );
    const guests = new Map(clusters.map(({ clusterId, looseGuests }) => [clusterId, looseGuests]));
    const warnings = families.flatMap(({ name, remarks }) =>
      remarks.map((message): DoctorCheck => ({ level: 'warn', subject: `family ${name}`, message })),
    );
    return (clusterId) => [...checkLeftoverGuests(clusterId, guests.get(clusterId) ?? []), ...warnings];
  } catch (error) {
    if (!(error instanceof DatabaseError)) throw error;
    const level = error.code === 'DATABASE_MISSING' ? 'ok' : 'fail';
    const [message = ''] = error.message.split('\n');
    return () => [{ level, subject: 'database', message }];
  }
}

/** Has both ends of all links looked at. That takes a store; one that is not there is not made for a look. */
async function tryFetchLinkPlans(options: SettingOptions, surroundings: CliContext): Promise<LinkPlanView[]> {
  try {
    await withApi(options, surroundings, (api) =>
      api.request(
        graphql(`
          {
            __typename
          }
        `),
        {},
      ),
    );
    return await fetchLinkPlans(options, surroundings);
  } catch (error) {
    if (error instanceof DatabaseError) return [];
    throw error;
  }
}

/**
 * The policies that were set by `hub replicate policy set` or the API, by cluster id: they hold instead of those of the clusters
 * file. None where there is no database to read; `examineBooks` tells of that.
 */
async function readStoredPolicies(
  { databaseUrl: url }: Pick<Config, 'databaseUrl'>,
  folder: string,
): Promise<ReadonlyMap<string, ReplicationPolicy>> {
  // Only here: no other command is to load the store for it.
  const { openStore } = await import('../../store/store.ts');
  let store: Store;
  try {
    store = await openStore({ url, folder, mustExist: true });
  } catch (error) {
    if (error instanceof DatabaseError) return new Map();
    throw error;
  }
  try {
    const rows = await store.prisma.replicationPolicy.findMany();
    return new Map(
      rows.flatMap(({ clusterId, policy }) => {
        const parsed = replicationPolicySchema.safeParse(JSON.parse(policy));
        return parsed.success ? [[clusterId, parsed.data]] : [];
      }),
    );
  } finally {
    await store.close();
  }
}

/** Warns of files with secrets that every user of this machine can read. */
function checkFilePermissions(openFiles: readonly string[]): DoctorCheck[] {
  return openFiles.map((file) => ({
    level: 'warn',
    subject: 'files',
    message: describeWorldReadable(file),
    commands: [`chmod 600 ${file}`],
  }));
}
