import type { Command } from 'commander';
import type { ClusterConfig, Config } from '../config/config.ts';
import type { Environment } from '../config/environment.ts';
import { ConfigError } from '../config/errors.ts';
import { loadConfig, loadDatabaseUrl } from '../config/loader.ts';
import { describeUnknownCluster } from '../domain/unknown-cluster.ts';
import { familySchema } from '../features/families/index.ts';
import { linkRulesSchema } from '../features/links/index.ts';
import { replicationPolicySchema } from '../features/placements/index.ts';
import { urlContainsSecret } from '../lib/url-redaction.ts';
import { DatabaseUrlError, parseDatabaseUrl, type DatabaseLocation } from '../store/database-url.ts';
import type { CliContext } from './context.ts';
import { CommandFailed, noClustersError, UsageError } from './errors.ts';
import { createConnectionOption } from './help.ts';

/** Maps common options to the environment variables that they override. */
const overrides = {
  database: 'DATABASE_URL',
  clusters: 'CLUSTERS_FILE',
  host: 'HOST',
  port: 'PORT',
  logLevel: 'LOG_LEVEL',
} as const;

/** Lists the environment variables that the given command-line options override. */
function listOverrides(options: SettingOptions): { variable: string; option: string; value: string }[] {
  const values = new Map<string, unknown>(Object.entries(options));
  return Object.entries(overrides).flatMap(([name, variable]) => {
    const value = values.get(name);
    const option = `--${name.replace(/[A-Z]/, (letter) => `-${letter.toLowerCase()}`)}`;
    return typeof value === 'string' ? [{ variable, option, value }] : [];
  });
}

export type SettingOptions = { readonly [Name in keyof typeof overrides]?: string } & {
  readonly offline?: boolean;
  readonly json?: boolean;
};

const passwordInUrlMessage = `--database must not contain a password, because it is visible in the process list.\nSet DATABASE_URL or DATABASE_URL_FILE instead.`;

export function addDatabaseOption(command: Command): Command {
  return command.addOption(
    createConnectionOption('--database <url>', 'database URL (overrides DATABASE_URL)'),
  );
}

/** Adds the `--database` and `--clusters` options to a command. */
export function addStoreOptions(command: Command): Command {
  return addDatabaseOption(command).addOption(
    createConnectionOption('--clusters <file>', 'clusters file (overrides CLUSTERS_FILE)'),
  );
}

/**
 * Returns the environment with command-line overrides applied.
 *
 * @throws {UsageError} If `--database` contains a secret, which the process list would expose.
 */
export function overrideEnvironment(environment: Environment, options: SettingOptions): Environment {
  if (options.database !== undefined && urlContainsSecret(options.database))
    throw new UsageError(passwordInUrlMessage);
  // An option also overrides the variable's `_FILE` variant.
  const values = listOverrides(options).flatMap(({ variable, value }) => [
    [variable, value],
    [`${variable}_FILE`, undefined],
  ]);
  return {
    ...environment,
    ...Object.fromEntries(values),
    ...(options.offline && { OFFLINE: 'true' }),
  };
}

/**
 * Loads the configuration from the environment, clusters file and command line.
 *
 * @throws {ConfigError} Listing every validation issue.
 */
export function loadSettings(
  context: CliContext,
  options: SettingOptions = {},
  family = familySchema,
): Config {
  const environment = overrideEnvironment(context.environment, options);
  try {
    return loadConfig({
      environment,
      folder: context.folder,
      replication: replicationPolicySchema,
      family,
      linkRules: linkRulesSchema,
    });
  } catch (error) {
    throw error instanceof ConfigError ? withOptionNames(error, options) : error;
  }
}

/**
 * Rewrites validation issues so that they name the command-line option that the user passed, rather than the
 * corresponding environment variable.
 */
function withOptionNames({ issues, warnings }: ConfigError, options: SettingOptions): ConfigError {
  const rename = (text: string) =>
    listOverrides(options).reduce(
      (result, { variable, option }) => result.replace(new RegExp(`\\b${variable}\\b`), option),
      text,
    );
  return new ConfigError(
    issues.map((issue) => ({ ...issue, where: rename(issue.where), message: rename(issue.message) })),
    warnings,
  );
}

/** Resolves the database location without validating other settings. @throws {ConfigError} */
export function findDatabase(
  { environment, folder }: Pick<CliContext, 'environment' | 'folder'>,
  options: SettingOptions,
): DatabaseLocation {
  const values = { environment: overrideEnvironment(environment, options), folder };
  return parseDatabaseUrl(loadDatabaseUrl(values), folder);
}

/** Makes a command that was started as root work as the owner of its SQLite database's directory. */
export function enterDataDirectory(context: CliContext, options: SettingOptions): void {
  try {
    const location = findDatabase(context, options);
    if (location.provider === 'sqlite') context.workAsOwnerOf?.(location.file);
  } catch (error) {
    // The command reports these together with all other issues, and cannot open the database either.
    if (!(error instanceof ConfigError || error instanceof DatabaseUrlError)) throw error;
  }
}

/** Returns the cluster with the given ID, or all clusters if `id` is undefined. */
export function selectConfiguredClusters(
  { clusters }: Config,
  id: string | undefined,
): readonly ClusterConfig[] {
  const chosen = id === undefined ? clusters : clusters.filter((cluster) => cluster.id === id);
  if (chosen.length > 0) return chosen;
  if (id === undefined) throw noClustersError();
  const known = clusters.map((cluster) => cluster.id);
  throw new CommandFailed('CLUSTER_NOT_FOUND', describeUnknownCluster(id, known));
}
