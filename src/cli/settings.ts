import type { Command } from 'commander';
import type { ClusterConfig, Config } from '../config/config.ts';
import type { Environment } from '../config/environment.ts';
import { ConfigError } from '../config/errors.ts';
import { loadConfig, loadDatabaseUrl } from '../config/loader.ts';
import { familySchema } from '../features/families/index.ts';
import { linkRulesSchema } from '../features/links/index.ts';
import { replicationPolicySchema } from '../features/replication/index.ts';
import { describeUnknownCluster } from '../lib/suggestions.ts';
import { urlContainsSecret } from '../lib/url-redaction.ts';
import { parseDatabaseUrl, type DatabaseLocation } from '../store/database-url.ts';
import type { CliContext } from './context.ts';
import { CommandFailed, noClustersError, UsageError } from './errors.ts';

/** Options that many commands have in common, by the variable of the environment they stand over. */
const overrides = {
  database: 'DATABASE_URL',
  clusters: 'CLUSTERS_FILE',
  host: 'HOST',
  port: 'PORT',
  logLevel: 'LOG_LEVEL',
} as const;

/** The variables that an option was given for, and how it is written. */
function listOverrides(options: SettingOptions): { variable: string; option: string; value: string }[] {
  const given = new Map<string, unknown>(Object.entries(options));
  return Object.entries(overrides).flatMap(([name, variable]) => {
    const value = given.get(name);
    const option = `--${name.replace(/[A-Z]/, (letter) => `-${letter.toLowerCase()}`)}`;
    return typeof value === 'string' ? [{ variable, option, value }] : [];
  });
}

/** Values given on the command line. */
export type SettingOptions = { readonly [Name in keyof typeof overrides]?: string } & {
  readonly offline?: boolean;
};

const passwordInUrlMessage = `--database must hold no password: the list of processes shows it to everybody.
Set DATABASE_URL instead, or DATABASE_URL_FILE to a file with the address.`;

/** Adds `--database`. */
export function addDatabaseOption(command: Command): Command {
  return command.option('--database <url>', 'the store, instead of DATABASE_URL');
}

/** Adds `--database` and `--clusters`. */
export function addStoreOptions(command: Command): Command {
  return addDatabaseOption(command).option(
    '--clusters <file>',
    'the clusters file, instead of CLUSTERS_FILE',
  );
}

/**
 * The environment, with what the command line says standing over it.
 *
 * @throws {UsageError} when a secret stands on the command line, where every user of the machine can read it.
 */
export function overrideEnvironment(environment: Environment, options: SettingOptions): Environment {
  if (options.database !== undefined && urlContainsSecret(options.database))
    throw new UsageError(passwordInUrlMessage);
  // The file that the variable could come from no longer counts.
  const given = listOverrides(options).flatMap(({ variable, value }) => [
    [variable, value],
    [`${variable}_FILE`, undefined],
  ]);
  return {
    ...environment,
    ...Object.fromEntries(given),
    ...(options.database !== undefined && withoutStandby),
    ...(options.offline && { OFFLINE: 'true' }),
  };
}

/** A standby follows the database of the environment, and no other. */
const withoutStandby = { DATABASE_READ_URL: undefined, DATABASE_READ_URL_FILE: undefined };

/**
 * The configuration from environment, clusters file and command line.
 *
 * @throws {ConfigError} with all faults.
 */
export function loadSettings(surroundings: CliContext, options: SettingOptions = {}): Config {
  const environment = overrideEnvironment(surroundings.environment, options);
  try {
    return loadConfig({
      environment,
      folder: surroundings.folder,
      replication: replicationPolicySchema,
      family: familySchema,
      linkRules: linkRulesSchema,
    });
  } catch (error) {
    throw error instanceof ConfigError ? withOptionNames(error, options) : error;
  }
}

/** The same faults, with the name of an option where it was given instead of the variable. */
function withOptionNames({ faults, warnings }: ConfigError, options: SettingOptions): ConfigError {
  const rename = (text: string) =>
    listOverrides(options).reduce(
      (so, { variable, option }) => so.replace(new RegExp(`\\b${variable}\\b`), option),
      text,
    );
  return new ConfigError(
    faults.map(({ where, message }) => ({ where: rename(where), message: rename(message) })),
    warnings,
  );
}

/**
 * Where the store is, whatever else the configuration says.
 *
 * @throws {ConfigError}
 */
export function findDatabase(
  { environment, folder }: Pick<CliContext, 'environment' | 'folder'>,
  options: SettingOptions,
): DatabaseLocation {
  const given = { environment: overrideEnvironment(environment, options), folder };
  return parseDatabaseUrl(loadDatabaseUrl(given), folder);
}

/** The configured clusters, or the one with this id. */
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
