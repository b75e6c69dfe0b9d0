import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { z } from 'zod';
import { isWorldReadable } from '../lib/file-permissions.ts';
import { describeError } from '../lib/hub-error.ts';
import type { Environment } from './environment.ts';
import { ConfigError, type ConfigFault } from './errors.ts';
import { readTextFile } from './text-file.ts';

/** Settings that are, or hold, a secret. */
const secretNames = [
  'API_TOKEN',
  'DATABASE_READ_URL',
  'DATABASE_URL',
  'OIDC_CLIENT_SECRET',
  'PVE_ADMIN_PASS',
  'PVE_TOKEN',
  'SECRET_KEY',
  'SECRET_KEY_FORMER',
  'WEBHOOK_SECRET',
];
/** Those of one cluster, by its id. */
const clusterSecretPattern = /^PVE_(TOKEN|ADMIN_PASS)_[A-Z0-9_]+$/;
/** Those of links, by the ids of both clusters. */
const linkSecretPattern = /^PVE_LINK_TOKEN_[A-Z0-9_]+$/;

/** Bytes of a file that holds one secret. */
const maxSecretBytes = 10_000;

/** Where secrets are looked for, and what is found beside them. */
export interface SecretsContext {
  readonly environment: Environment;
  /** Folder that relative files count from. */
  readonly folder: string;
  readonly faults: ConfigFault[];
  /** Told of the files that every user of the machine can read. */
  readonly openFiles: string[];
}

/**
 * The environment with the secrets that it does not hold itself: `NAME` goes before the file that `NAME_FILE` names, and
 * both before the systemd credential `name` (in small letters). A line end after the secret is not a part of it.
 */
export function withSecrets(reading: SecretsContext): Environment {
  const credentials = listCredentials(reading);
  const named = [clusterSecretPattern, linkSecretPattern].flatMap((kind) =>
    listNames(reading.environment, kind, credentials),
  );
  const names = [...new Set([...secretNames, ...named])];
  const found = names.flatMap((name) => {
    const value = findSecret(name, { reading, credentials });
    return value === undefined ? [] : [[name, value] as const];
  });
  return { ...reading.environment, ...Object.fromEntries(found) };
}

/**
 * The same for commands that need no more of the configuration.
 *
 * @throws {ConfigError} when a file cannot be read.
 */
export function requireSecrets(place: Pick<SecretsContext, 'environment' | 'folder'>): Environment {
  const faults: ConfigFault[] = [];
  const environment = withSecrets({ ...place, faults, openFiles: [] });
  if (faults.length > 0) throw new ConfigError(faults);
  return environment;
}

/** The variables of a cluster's own secrets: `lab-1` has `PVE_TOKEN_LAB_1` and `PVE_ADMIN_PASS_LAB_1`. */
function clusterSecretVariables(id: string): { readonly token: string; readonly password: string } {
  const suffix = toSuffix(id);
  return { token: `PVE_TOKEN_${suffix}`, password: `PVE_ADMIN_PASS_${suffix}` };
}

/** The variable of a link's token: the one from `lab-1` to `edge` has `PVE_LINK_TOKEN_LAB_1_EDGE`. */
export function linkSecretVariable({ from, to }: { readonly from: string; readonly to: string }): string {
  return `PVE_LINK_TOKEN_${toSuffix(from)}_${toSuffix(to)}`;
}

function toSuffix(id: string): string {
  return id.toUpperCase().replaceAll(/[^A-Z0-9]/g, '_');
}

/** Names of settings that say where a secret is; none of them is a typing error. */
export function listSecretSettings(environment: Environment): string[] {
  const named = Object.keys(environment).filter(
    (name) => clusterSecretPattern.test(name) || linkSecretPattern.test(name),
  );
  return [...secretNames, ...named].flatMap((name) => [name, `${name}_FILE`]);
}

/** Names of the clusters' own secrets that are set in some way. */
function listClusterSecrets(environment: Environment): string[] {
  return listNames(environment, clusterSecretPattern);
}

function listNames(environment: Environment, kind: RegExp, credentials: readonly string[] = []): string[] {
  const names = [...Object.keys(environment), ...credentials.map((name) => name.toUpperCase())];
  return names.map((name) => name.replace(/_FILE$/, '')).filter((name) => kind.test(name));
}

interface SecretLookup {
  readonly reading: SecretsContext;
  readonly credentials: readonly string[];
}

function findSecret(name: string, { reading, credentials }: SecretLookup): string | undefined {
  const { environment, folder, faults } = reading;
  const file = environment[`${name}_FILE`]?.trim();
  if (environment[name]?.trim()) {
    if (file)
      faults.push({ where: `${name}_FILE`, message: `is set, and so is ${name}: leave one of them out` });
    return undefined;
  }
  if (file) return readSecretFile(resolve(folder, file), { where: `${name}_FILE`, reading });
  const credential = credentials.find((one) => one.toUpperCase() === name);
  if (credential === undefined) return undefined;
  const path = join(environment['CREDENTIALS_DIRECTORY'] ?? '', credential);
  return readSecretFile(path, { where: `the credential ${credential}`, reading });
}

function readSecretFile(
  file: string,
  { where, reading }: { where: string; reading: SecretsContext },
): string | undefined {
  try {
    const secret = readTextFile(file, maxSecretBytes).replace(/[\r\n]+$/, '');
    if (isWorldReadable(file)) reading.openFiles.push(file);
    if (secret.trim() !== '') return secret;
    reading.faults.push({ where, message: `${file} is empty: write the secret into it` });
  } catch (error) {
    reading.faults.push({ where, message: describeError(error) });
  }
  return undefined;
}

/** What systemd's LoadCredential= put there for this service alone. */
function listCredentials({ environment, faults }: SecretsContext): string[] {
  const folder = environment['CREDENTIALS_DIRECTORY']?.trim();
  if (!folder) return [];
  try {
    return readdirSync(folder);
  } catch (error) {
    faults.push({ where: 'CREDENTIALS_DIRECTORY', message: describeError(error) });
    return [];
  }
}

const entryWithId = z.looseObject({ id: z.coerce.string() });

/** An entry of the clusters file with its token or password from the environment, where it holds neither. */
export function addClusterSecrets(entry: unknown, environment: Environment): unknown {
  const { data } = entryWithId.safeParse(entry);
  if (!data || 'token' in data || 'password' in data) return entry;
  const names = clusterSecretVariables(data.id);
  const token = environment[names.token];
  const password = environment[names.password];
  return { ...data, ...(token && { token }), ...(password && { password }) };
}

/** Warnings of secrets that are of no cluster. */
export function findUnusedSecrets(entries: readonly unknown[], environment: Environment): string[] {
  const used = entries.flatMap((entry) =>
    Object.values(clusterSecretVariables(entryWithId.safeParse(entry).data?.id ?? '')),
  );
  return listClusterSecrets(environment)
    .filter((name) => environment[name] !== undefined && !used.includes(name))
    .map((name) => `${name} was ignored: no cluster has such an id`);
}
