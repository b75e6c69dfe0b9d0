import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { z } from 'zod';
import { withAccessTo } from '../lib/data-owner.ts';
import { isWorldReadable } from '../lib/file-permissions.ts';
import { describeError, isAccessDenied } from '../lib/hub-error.ts';
import type { Environment } from './environment.ts';
import { ConfigError, type ConfigIssue } from './errors.ts';
import { readTextFile } from './text-file.ts';

/** Settings that contain a secret. */
const secretNames = [
  'API_TOKEN',
  'DATABASE_URL',
  'OIDC_CLIENT_SECRET',
  'PVE_ADMIN_PASS',
  'PVE_HEADERS',
  'PVE_TOKEN',
  'SECRET_KEY',
  'SECRET_KEY_PREVIOUS',
  'WEBHOOK_SECRET',
];
const clusterSecretPattern = /^PVE_(TOKEN|ADMIN_PASS|HEADERS)_[A-Z0-9_]+$/;
const linkSecretPattern = /^PVE_LINK_TOKEN_[A-Z0-9_]+$/;

const maxSecretBytes = 10_000;

interface SecretsContext {
  readonly environment: Environment;
  /** Base directory for relative paths. */
  readonly folder: string;
  readonly issues: ConfigIssue[];
  readonly openFiles: string[];
}

/**
 * Returns the environment with secrets loaded from files. A secret such as `API_TOKEN` is read from that
 * variable, then from the file in `API_TOKEN_FILE`, then from the systemd credential `api_token`. Trailing
 * newlines are removed.
 *
 * @param openFiles - Receives the paths of world-readable secret files.
 * @throws {ConfigError} If a secret cannot be read. Validating the rest without it would report it as missing.
 */
export function requireSecrets(
  { environment, folder }: Pick<SecretsContext, 'environment' | 'folder'>,
  openFiles: string[] = [],
): Environment {
  const context: SecretsContext = { environment, folder, issues: [], openFiles };
  const credentials = listCredentials(context);
  const named = [clusterSecretPattern, linkSecretPattern].flatMap((kind) =>
    listNames(environment, kind, credentials),
  );
  const names = [...new Set([...secretNames, ...named])];
  const found = names.flatMap((name) => {
    const value = findSecret(name, context, credentials);
    return value === undefined ? [] : [[name, value] as const];
  });
  if (context.issues.length > 0) throw new ConfigError(context.issues);
  return { ...environment, ...Object.fromEntries(found) };
}

/** Returns the names of the variables that hold a cluster's secrets, such as `PVE_TOKEN_LAB_1`. */
export function clusterSecretVariables(
  id: string,
): Readonly<Record<'token' | 'password' | 'headers', string>> {
  const suffix = toSuffix(id);
  return {
    token: `PVE_TOKEN_${suffix}`,
    password: `PVE_ADMIN_PASS_${suffix}`,
    headers: `PVE_HEADERS_${suffix}`,
  };
}

/**
 * Returns the name of the variable that holds a link's token. For example, the link from `lab-1` to `edge`
 * uses `PVE_LINK_TOKEN_LAB_1_EDGE`.
 */
export function linkSecretVariable({ from, to }: { readonly from: string; readonly to: string }): string {
  return `PVE_LINK_TOKEN_${toSuffix(from)}_${toSuffix(to)}`;
}

function toSuffix(id: string): string {
  return id.toUpperCase().replaceAll(/[^A-Z0-9]/g, '_');
}

/** Lists the secret variables and their `_FILE` variants, so that they are not reported as typos. */
export function listSecretSettings(environment: Environment): string[] {
  const named = Object.keys(environment).filter(
    (name) => clusterSecretPattern.test(name) || linkSecretPattern.test(name),
  );
  return [...secretNames, ...named].flatMap((name) => [name, `${name}_FILE`]);
}

function listNames(environment: Environment, kind: RegExp, credentials: readonly string[] = []): string[] {
  const names = [...Object.keys(environment), ...credentials.map((name) => name.toUpperCase())];
  return names.map((name) => name.replace(/_FILE$/, '')).filter((name) => kind.test(name));
}

function findSecret(
  name: string,
  context: SecretsContext,
  credentials: readonly string[],
): string | undefined {
  const { environment, folder, issues } = context;
  const file = environment[`${name}_FILE`]?.trim();
  if (environment[name]?.trim()) {
    if (file) issues.push({ where: `${name}_FILE`, message: `conflicts with ${name}; set only one of them` });
    return undefined;
  }
  if (file) return readSecretFile(resolve(folder, file), `${name}_FILE`, context);
  const credential = credentials.find((candidate) => candidate.toUpperCase() === name);
  if (credential === undefined) return undefined;
  const path = join(environment['CREDENTIALS_DIRECTORY'] ?? '', credential);
  return readSecretFile(path, `the credential ${credential}`, context);
}

function readSecretFile(file: string, where: string, context: SecretsContext): string | undefined {
  try {
    const secret = readTextFile(file, maxSecretBytes).replace(/[\r\n]+$/, '');
    if (isWorldReadable(file)) context.openFiles.push(file);
    if (secret.trim() !== '') return secret;
    context.issues.push({ where, message: `${file} is empty; it must contain the secret` });
  } catch (error) {
    context.issues.push({ where, message: describeError(error), isDenied: isAccessDenied(error) });
  }
  return undefined;
}

/** Lists the credentials provided by systemd's `LoadCredential=`. */
function listCredentials({ environment, issues }: SecretsContext): string[] {
  const folder = environment['CREDENTIALS_DIRECTORY']?.trim();
  if (!folder) return [];
  try {
    return withAccessTo(folder, () => readdirSync(folder));
  } catch (error) {
    issues.push({
      where: 'CREDENTIALS_DIRECTORY',
      message: describeError(error),
      isDenied: isAccessDenied(error),
    });
    return [];
  }
}

const entryWithId = z.looseObject({ id: z.coerce.string() });

/** Adds the credentials and headers from the environment, unless the cluster entry already defines them. */
export function addClusterSecrets(entry: unknown, environment: Environment): unknown {
  const { data } = entryWithId.safeParse(entry);
  if (!data) return entry;
  const names = clusterSecretVariables(data.id);
  const headers = environment[names.headers];
  const completed = headers ? { ...data, headers: data['headers'] ?? headers } : data;
  if ('token' in data || 'password' in data) return completed;
  const token = environment[names.token];
  const password = environment[names.password];
  return { ...completed, ...(token && { token }), ...(password && { password }) };
}

/** Returns a warning for each secret variable whose name refers to an unknown cluster. */
export function findUnusedSecrets(entries: readonly unknown[], environment: Environment): string[] {
  const used = entries.flatMap((entry) =>
    Object.values(clusterSecretVariables(entryWithId.safeParse(entry).data?.id ?? '')),
  );
  return listNames(environment, clusterSecretPattern)
    .filter((name) => environment[name] !== undefined && !used.includes(name))
    .map((name) => `${name} was ignored because it matches no cluster ID`);
}
