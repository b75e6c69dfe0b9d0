import { basename, dirname, resolve } from 'node:path';
import { z } from 'zod';
import { describeWorldReadable, isWorldReadable } from '../lib/file-permissions.ts';
import { describeError } from '../lib/hub-error.ts';
import { clusterEntrySchema, listNodeEndpoints, type NodeEndpoint } from './cluster-entry.ts';
import { readClustersFile } from './clusters-file.ts';
import {
  findDuplicateClusters,
  readCluster,
  readSingleCluster,
  singleClusterVariables,
  variableForEntryKey,
} from './clusters.ts';
import type { ClusterConfig, Config, PersistedOperations } from './config.ts';
import {
  chooseClustersFile,
  findUnknownSettings,
  listSecretKeys,
  readSettings,
  type Environment,
  type Settings,
} from './environment.ts';
import { ConfigError, toConfigIssues, type ConfigFault } from './errors.ts';
import { readFamilies } from './families.ts';
import { readLinks } from './links.ts';
import { buildOidcConfig } from './oidc.ts';
import { addClusterSecrets, findUnusedSecrets, listSecretSettings, withSecrets } from './secret-sources.ts';
import type { Secret } from './secret.ts';
import { readServerTls } from './server-tls.ts';
import { readTextFile } from './text-file.ts';

export interface LoadOptions<Policy = unknown> {
  readonly environment: Environment;
  /** Folder that relative files count from; default: the working directory. */
  readonly folder?: string;
  /** Checks each cluster's `replication`. */
  readonly replication?: z.ZodType<Policy>;
  /** Checks each of the clusters file's `families`. */
  readonly family?: z.ZodType;
  /** Checks which templates each of its `links` brings along, when and how. */
  readonly linkRules?: z.ZodObject;
}

interface LoadContext<Policy> extends LoadOptions<Policy> {
  readonly folder: string;
  readonly faults: ConfigFault[];
  readonly warnings: string[];
  readonly openFiles: string[];
  readonly offline?: boolean;
}

/**
 * Reads the environment and the clusters file into one checked configuration.
 *
 * @throws {ConfigError} with every fault at once.
 */
export function loadConfig<Policy = unknown>(options: LoadOptions<Policy>): Config<Policy> {
  const { folder = process.cwd() } = options;
  const faults: ConfigFault[] = [];
  const openFiles: string[] = [];
  const environment = withSecrets({ environment: options.environment, folder, faults, openFiles });
  const others = [...singleClusterVariables, ...listSecretSettings(options.environment)];
  const warnings = findUnknownSettings(options.environment, others);
  const reading: LoadContext<Policy> = { ...options, environment, folder, faults, openFiles, warnings };
  const settings = readSettings(environment, faults);
  const clusters = readClusters({ ...reading, offline: settings?.OFFLINE ?? false });
  const file = resolve(folder, chooseClustersFile(environment).file);
  const families = readFamilies({ file, schema: options.family, faults });
  const hasEarlierIssues = faults.length > 0;
  const links = readLinks({
    file,
    environment,
    clusters,
    hasEarlierIssues,
    rules: options.linkRules,
    faults,
  });
  const persistedOperations = settings && readPersistedOperations(settings, reading);
  const certificate = settings && readServerTls(settings, reading);
  if (!settings || faults.length > 0) throw new ConfigError(faults, warnings);
  warnings.push(...openFiles.map(describeWorldReadable));
  return {
    ...buildConfig(settings, clusters, warnings),
    families,
    links,
    openFiles,
    persistedOperations,
    certificate,
  };
}

function buildConfig<Policy>(
  settings: Settings,
  clusters: ClusterConfig<Policy>[],
  warnings: string[],
): Config<Policy> {
  return {
    host: settings.HOST,
    port: settings.PORT,
    apiToken: settings.API_TOKEN,
    signOn: buildOidcConfig(settings),
    databaseUrl: settings.DATABASE_URL,
    databaseReadUrl: settings.DATABASE_READ_URL,
    secretKeys: listSecretKeys(settings),
    clusters,
    offline: settings.OFFLINE,
    replicateAtStart: settings.REPLICATE_AT_START,
    auditKeep: settings.AUDIT_KEEP,
    historyRetention: settings.HISTORY_RETENTION,
    scanInterval: settings.SCAN_INTERVAL,
    replicationInterval: settings.REPLICATION_INTERVAL,
    log: { level: settings.LOG_LEVEL, format: settings.LOG_FORMAT },
    dashboard: settings.DASHBOARD,
    graphiql: settings.GRAPHIQL,
    introspection: settings.INTROSPECTION,
    sqlPlanner: settings.SQL_PLANNER,
    webhookAllow: settings.WEBHOOK_ALLOW,
    trustProxy: settings.TRUST_PROXY,
    streams: { each: settings.STREAMS_OF_ONE, all: settings.STREAMS_OF_ALL },
    connections: settings.CONNECTIONS,
    perMinute: { requests: settings.REQUESTS_PER_MINUTE, mutations: settings.MUTATIONS_PER_MINUTE },
    warnings,
  };
}

/** The clusters file replaces the single cluster of the environment, as it did in the Python system. */
function readClusters<Policy>(reading: LoadContext<Policy>): ClusterConfig<Policy>[] {
  const single = readSingleCluster(reading.environment);
  const chosen = chooseClustersFile(reading.environment);
  const file = resolve(reading.folder, chosen.file);
  const entries = readClustersFile({ file, required: chosen.required }, reading.faults);
  if (entries && single)
    reading.warnings.push(`PVE_HOST is ignored because ${basename(file)} names the clusters`);
  if (!entries && single) {
    const cluster = readCluster(single, { ...reading, where: variableForEntryKey });
    return cluster ? [cluster] : [];
  }
  if (isWorldReadable(file)) reading.openFiles.push(file);
  const nameEntry = (index: number) => `${basename(file)}: [${index}]`;
  const clusters = (entries ?? []).map((entry, index) =>
    readCluster(addClusterSecrets(entry, reading.environment), {
      ...reading,
      folder: dirname(file),
      where: (key) => (key ? `${nameEntry(index)}.${key}` : nameEntry(index)),
    }),
  );
  reading.warnings.push(...findUnusedSecrets(entries ?? [], reading.environment));
  reading.faults.push(...findDuplicateClusters(entries ?? [], nameEntry));
  return clusters.filter((cluster) => cluster !== undefined);
}

const persistedOperationsSchema = z.record(z.string().min(1), z.string().min(1));

/** Reads the file of persisted operations, a JSON object of documents by name, where one is set. */
function readPersistedOperations(
  settings: Settings,
  reading: { readonly folder: string; readonly faults: ConfigFault[] },
): PersistedOperations | undefined {
  const { PERSISTED_OPERATIONS: file, PERSISTED_ONLY: only } = settings;
  if (file === undefined) return undefined;
  try {
    const documents = persistedOperationsSchema.parse(
      JSON.parse(readTextFile(resolve(reading.folder, file))),
    );
    return { documents: new Map(Object.entries(documents)), only };
  } catch (error) {
    const why =
      error instanceof z.ZodError ? 'it must be a JSON object of documents by name' : describeError(error);
    reading.faults.push({ where: 'PERSISTED_OPERATIONS', message: `${file} cannot be used: ${why}` });
    return undefined;
  }
}

/** What is needed of a cluster where nobody connects to it. */
export interface NamedCluster {
  readonly id: string;
  readonly name: string;
  readonly host: string;
  readonly port: number;
  /** Its other hosts. */
  readonly alternatives: readonly NodeEndpoint[];
}

const namedClusterSchema = clusterEntrySchema.pick({ id: true, name: true, host: true, port: true });

/**
 * The store's URL, what webhooks may reach, and the clusters' names and hosts, without asking for anybody's credentials.
 *
 * @throws {ConfigError} with all faults.
 */
export function loadStoreConfig(options: { environment: Environment; folder: string }): {
  readonly databaseUrl: string;
  readonly webhookAllow: readonly string[];
  readonly secretKeys: readonly Secret[];
  readonly clusters: readonly NamedCluster[];
} {
  const faults: ConfigFault[] = [];
  const environment = withSecrets({ ...options, faults, openFiles: [] });
  const given = {
    DATABASE_URL: environment['DATABASE_URL'],
    WEBHOOK_ALLOW: environment['WEBHOOK_ALLOW'],
    SECRET_KEY: environment['SECRET_KEY'],
    SECRET_KEY_FORMER: environment['SECRET_KEY_FORMER'],
  };
  const settings = readSettings(given, faults);
  const clusters = readNamedClusters(options, faults);
  if (!settings || faults.length > 0) throw new ConfigError(faults);
  const { DATABASE_URL: databaseUrl, WEBHOOK_ALLOW: webhookAllow } = settings;
  return { databaseUrl, webhookAllow, secretKeys: listSecretKeys(settings), clusters };
}

/**
 * The store's URL alone, whatever else is set.
 *
 * @throws {ConfigError}
 */
export function loadDatabaseUrl(options: { environment: Environment; folder: string }): string {
  const faults: ConfigFault[] = [];
  const environment = withSecrets({ ...options, faults, openFiles: [] });
  const settings = readSettings({ DATABASE_URL: environment['DATABASE_URL'] }, faults);
  if (!settings || faults.length > 0) throw new ConfigError(faults);
  return settings.DATABASE_URL;
}

function readNamedClusters(
  options: { environment: Environment; folder: string },
  faults: ConfigFault[],
): readonly NamedCluster[] {
  const chosen = chooseClustersFile(options.environment);
  const file = resolve(options.folder, chosen.file);
  const single = readSingleCluster(options.environment);
  const entries = readClustersFile({ file, required: chosen.required }, faults);
  if (!entries) return single ? readNamedCluster(single, variableForEntryKey, faults) : [];
  return entries.flatMap((entry, index) =>
    readNamedCluster(entry, (key) => `${basename(file)}: [${index}].${key}`, faults),
  );
}

function readNamedCluster(
  entry: unknown,
  where: (key: string) => string,
  faults: ConfigFault[],
): NamedCluster[] {
  const result = namedClusterSchema.safeParse(entry);
  if (!result.success) {
    faults.push(...toConfigIssues(result.error, { schema: namedClusterSchema, where }));
    return [];
  }
  const { id, name = id } = result.data;
  const [place, ...alternatives] = listNodeEndpoints(result.data);
  return [{ id, name, ...place, alternatives }];
}
