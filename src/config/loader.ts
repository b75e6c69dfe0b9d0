import { basename, dirname } from 'node:path';
import type { z } from 'zod';
import { describeWorldReadable, isWorldReadable } from '../lib/file-permissions.ts';
import { clusterEntrySchema, listNodeEndpoints } from './cluster-entry.ts';
import {
  chooseClustersFile,
  readClusterEntries,
  readClustersFile,
  type ClustersFile,
} from './clusters-file.ts';
import {
  findDuplicateClusters,
  readCluster,
  readSingleCluster,
  singleClusterVariables,
  variableForEntryKey,
} from './clusters.ts';
import type { ClusterConfig, Config } from './config.ts';
import { describeConfigChanges } from './description.ts';
import {
  findUnknownSettings,
  listSecretKeys,
  readSettings,
  type Environment,
  type Settings,
} from './environment.ts';
import { ConfigError, type ConfigIssue } from './errors.ts';
import { readFamilies } from './families.ts';
import { readLinks } from './links.ts';
import { locateWithin } from './locations.ts';
import { buildOidcConfig } from './oidc.ts';
import {
  addClusterSecrets,
  findUnusedSecrets,
  listSecretSettings,
  requireSecrets,
} from './secret-sources.ts';
import { readServerTls } from './server-tls.ts';
import { reportUnknownKeys } from './unknown-keys.ts';
import { validate, type IssueContext } from './validation.ts';

export interface LoadOptions {
  readonly environment: Environment;
  /** Base directory for relative paths. Defaults to the working directory. */
  readonly folder?: string;
  /** Schema for each cluster's `replication` policy. */
  readonly replication?: z.ZodType;
  /** Schema for each entry in `families`. */
  readonly family?: z.ZodType;
  /** Schema for the replication rules of each entry in `links`. */
  readonly linkRules?: z.ZodObject;
}

interface LoadContext extends LoadOptions {
  readonly folder: string;
  readonly issues: ConfigIssue[];
  readonly warnings: string[];
  readonly openFiles: string[];
  readonly offline?: boolean;
}

/**
 * Loads and validates the configuration from the environment and the clusters file.
 *
 * @throws {ConfigError} Listing the secrets that cannot be read, or else every validation issue.
 */
export function loadConfig(options: LoadOptions): Config {
  const { folder = process.cwd() } = options;
  const issues: ConfigIssue[] = [];
  const openFiles: string[] = [];
  const environment = requireSecrets({ environment: options.environment, folder }, openFiles);
  const others = ['TEMPLATE_HUB_URL', ...singleClusterVariables, ...listSecretSettings(options.environment)];
  const warnings = findUnknownSettings(options.environment, others);
  const context: LoadContext = { ...options, environment, folder, issues, openFiles, warnings };
  const settings = readSettings(environment, issues);
  const file = openClustersFile(context);
  const clusters = readClusters(file, { ...context, offline: settings?.OFFLINE ?? false });
  const families = file ? readFamilies({ file, schema: options.family, clusters, issues }) : [];
  const hasEarlierIssues = issues.length > 0;
  const links = file
    ? readLinks({ file, environment, clusters, hasEarlierIssues, rules: options.linkRules, issues })
    : [];
  const certificate = settings && readServerTls(settings, context);
  if (!settings || issues.length > 0) throw new ConfigError(issues, warnings);
  warnings.push(...openFiles.map(describeWorldReadable));
  const config = {
    ...buildConfig(settings, clusters, warnings),
    families,
    links,
    openFiles,
    certificate,
    ...(environment['SERVICE_ENVIRONMENT_FILE'] && { isPackaged: true }),
  };
  // An embedding program may change its working directory or its environment later.
  const source = { ...options, folder, environment: { ...options.environment } };
  return file ? { ...config, findFileChanges: () => findFileChanges(config, source) } : config;
}

function findFileChanges(loaded: Config, source: LoadOptions): string[] {
  try {
    return describeConfigChanges(loaded, loadConfig(source));
  } catch {
    // The error can quote paths and keys, which may be misplaced secrets.
    return ['the configuration is invalid; run "template-hub config check"'];
  }
}

function buildConfig(settings: Settings, clusters: ClusterConfig[], warnings: string[]): Config {
  return {
    host: settings.HOST,
    port: settings.PORT,
    publicUrl: settings.PUBLIC_URL,
    apiToken: settings.API_TOKEN,
    oidc: buildOidcConfig(settings),
    databaseUrl: settings.DATABASE_URL,
    secretKeys: listSecretKeys(settings),
    clusters,
    offline: settings.OFFLINE,
    replicateAtStart: settings.REPLICATE_AT_START,
    auditRetention: settings.AUDIT_RETENTION,
    historyRetention: settings.HISTORY_RETENTION,
    scanInterval: settings.SCAN_INTERVAL,
    replicationInterval: settings.REPLICATION_INTERVAL,
    log: { level: settings.LOG_LEVEL, format: settings.LOG_FORMAT },
    dashboard: settings.DASHBOARD,
    graphiql: settings.GRAPHIQL,
    introspection: settings.INTROSPECTION,
    webhookAllowedHosts: settings.WEBHOOK_ALLOWED_HOSTS,
    trustProxy: settings.TRUST_PROXY,
    corsOrigins: settings.CORS_ORIGINS,
    streams: { each: settings.MAX_STREAMS_PER_CLIENT, all: settings.MAX_STREAMS },
    connections: settings.MAX_CONNECTIONS,
    perMinute: { requests: settings.REQUESTS_PER_MINUTE, mutations: settings.MUTATIONS_PER_MINUTE },
    warnings,
  };
}

/** Reads the clusters file, if there is one, and checks its top-level keys. */
function openClustersFile(context: LoadContext): ClustersFile | undefined {
  const { file, required, ignored } = chooseClustersFile(context.environment, context.folder);
  if (ignored)
    context.warnings.push(
      `${basename(ignored)} is ignored because ${basename(file)} exists; merge the files or set CLUSTERS_FILE`,
    );
  const parsed = readClustersFile({ file, required }, context.issues);
  if (!parsed) return undefined;
  if (isWorldReadable(file)) context.openFiles.push(file);
  const { sections, anchorKeys, where } = parsed;
  const checked = Object.entries(sections).filter(([key]) => !anchorKeys.includes(key));
  reportUnknownKeys(Object.fromEntries(checked), 'file', { ...context, where });
  return parsed;
}

/** Reads the clusters. As in the legacy application, the clusters file takes precedence over `PVE_HOST`. */
function readClusters(file: ClustersFile | undefined, context: LoadContext): ClusterConfig[] {
  const single = readSingleCluster(context.environment);
  if (!file && single) {
    const cluster = readCluster(single, { ...context, where: variableForEntryKey });
    return cluster ? [cluster] : [];
  }
  const entries = file ? readClusterEntries(file, context.issues) : [];
  context.warnings.push(...findUnusedSecrets(entries, context.environment));
  if (!file) return [];
  if (single)
    context.warnings.push(`PVE_HOST is ignored because ${basename(file.path)} defines the clusters`);
  const where = locateWithin(file.where, 'clusters');
  const clusters = entries.map((entry, index) =>
    readCluster(addClusterSecrets(entry, context.environment), {
      ...context,
      folder: dirname(file.path),
      where: locateWithin(where, index),
    }),
  );
  context.issues.push(...findDuplicateClusters(entries, where));
  return clusters.filter((cluster) => cluster !== undefined);
}

/** A cluster's identity and addresses, without credentials. */
type NamedCluster = Pick<ClusterConfig, 'id' | 'name' | 'host' | 'port' | 'alternatives'>;

const namedClusterSchema = clusterEntrySchema.pick({ id: true, name: true, host: true, port: true });

/**
 * Loads the settings for database-only commands, without requiring cluster credentials.
 *
 * @throws {ConfigError} Listing every validation issue.
 */
export function loadStoreConfig(options: { environment: Environment; folder: string }) {
  const issues: ConfigIssue[] = [];
  const environment = requireSecrets(options);
  const variables = {
    DATABASE_URL: environment['DATABASE_URL'],
    OFFLINE: environment['OFFLINE'],
    PUBLIC_URL: environment['PUBLIC_URL'],
    WEBHOOK_ALLOWED_HOSTS: environment['WEBHOOK_ALLOWED_HOSTS'],
    SECRET_KEY: environment['SECRET_KEY'],
    SECRET_KEY_PREVIOUS: environment['SECRET_KEY_PREVIOUS'],
  };
  const settings = readSettings(variables, issues);
  const clusters = readNamedClusters(options, issues);
  if (!settings || issues.length > 0) throw new ConfigError(issues);
  const {
    DATABASE_URL: databaseUrl,
    WEBHOOK_ALLOWED_HOSTS: webhookAllowedHosts,
    PUBLIC_URL: publicUrl,
    OFFLINE: offline,
  } = settings;
  return {
    databaseUrl,
    offline,
    publicUrl,
    webhookAllowedHosts,
    secretKeys: listSecretKeys(settings),
    clusters,
  };
}

/** Loads the database URL without validating other settings. @throws {ConfigError} */
export function loadDatabaseUrl(options: { environment: Environment; folder: string }): string {
  const issues: ConfigIssue[] = [];
  const environment = requireSecrets(options);
  const settings = readSettings({ DATABASE_URL: environment['DATABASE_URL'] }, issues);
  if (!settings || issues.length > 0) throw new ConfigError(issues);
  return settings.DATABASE_URL;
}

function readNamedClusters(
  options: { environment: Environment; folder: string },
  issues: ConfigIssue[],
): readonly NamedCluster[] {
  const file = readClustersFile(chooseClustersFile(options.environment, options.folder), issues);
  const single = readSingleCluster(options.environment);
  if (!file) return single ? readNamedCluster(single, { where: variableForEntryKey, issues }) : [];
  return readClusterEntries(file, issues).flatMap((entry, index) =>
    readNamedCluster(entry, { where: locateWithin(file.where, 'clusters', index), issues }),
  );
}

function readNamedCluster(entry: unknown, context: IssueContext): NamedCluster[] {
  const result = validate(namedClusterSchema, entry, context);
  if (!result.success) return [];
  const { id, name = id } = result.data;
  const [endpoint, ...alternatives] = listNodeEndpoints(result.data);
  return [{ id, name, ...endpoint, alternatives }];
}
