/** The variables with which the Debian package runs every command. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { readEnvironmentFile } from '../config/text-file.ts';
import { HubError, isAccessDenied } from '../lib/hub-error.ts';

/**
 * Adds the variables in the file that `SERVICE_ENVIRONMENT_FILE` names, and the package's paths, to those of the caller.
 * The caller's take precedence.
 *
 * @throws {HubError} if the file is not UTF-8, or if the service and a command would read a value differently.
 */
export function readServiceEnvironment(caller: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const file = caller['SERVICE_ENVIRONMENT_FILE'] ?? '';
  const text = readIfAllowed(file);
  const variables = parseEnv(text);
  const cut = listCutValues(text).find((name) => name in variables && !(name in caller));
  if (cut !== undefined)
    throw new HubError(
      'CONFIG_INVALID',
      `The value of ${cut} in ${file} contains "#".\nPut the value in single quotes.`,
    );
  const environment = { ...variables, ...caller };
  environment['CLUSTERS_FILE'] ||= '/etc/template-hub/clusters.yaml';
  if (!namesDatabase(environment)) environment['DATABASE_URL'] = 'file:/var/lib/template-hub/template-hub.db';
  return environment;
}

function readIfAllowed(file: string): string {
  try {
    return existsSync(file) ? readEnvironmentFile(file) : '';
  } catch (error) {
    // Other users may run commands with --server, and systemd passes the service a file that only root can read.
    if (isAccessDenied(error)) return '';
    throw error;
  }
}

/** Lists the variables such as `TOKEN=ab#cd`. Node takes `#cd` for a comment, and systemd for a part of the value. */
function listCutValues(text: string): string[] {
  return text.match(/(?<=^[ \t]*)\w+(?=[ \t]*=[ \t]*(?![\s"'`])[^#\r\n]*(?<!\s)#)/gm) ?? [];
}

/** The URL is a secret, so it can also come from a file or a systemd credential. */
function namesDatabase(environment: NodeJS.ProcessEnv): boolean {
  const { DATABASE_URL: url, DATABASE_URL_FILE: file, CREDENTIALS_DIRECTORY: credentials } = environment;
  return Boolean(url || file || (credentials && existsSync(join(credentials, 'database_url'))));
}
