import { z } from 'zod';
import { isAllowEntry, isLoopbackAddress, isNetwork } from '../lib/address-rule.ts';
import { parseEndpoint } from '../lib/endpoint.ts';
import { findSimilar, didYouMean } from '../lib/suggestions.ts';
import { defaultLimits, logFormats, logLevels } from './config.ts';
import type { ConfigFault } from './errors.ts';
import { countField, durationField, booleanField, listField, optionalString, portField } from './fields.ts';
import { validateOidcSettings, oidcFields } from './oidc.ts';
import { Secret } from './secret.ts';

/** The variables of a process, as in `process.env`. */
export type Environment = Readonly<Record<string, string | undefined>>;

const defaultDatabaseUrl = 'file:./data/template-hub.db';
const defaultClustersFile = 'clusters.json';

/** Shorter tokens of the environment are refused, characters. */
const minTokenLength = 32;
/** And those of fewer different characters. */
const minDistinctCharacters = 8;

const environmentSchema = z.object({
  HOST: listenHostField(),
  PORT: portField(8080, true),
  API_TOKEN: strongTokenField(),
  SECRET_KEY: strongTokenField(),
  SECRET_KEY_FORMER: strongTokenField(),
  DATABASE_URL: optionalString()
    .transform((url) => url ?? defaultDatabaseUrl)
    .refine(
      (url) => /^file:.+/.test(url) || isPostgresqlUrl(url),
      'must be file:<path> for SQLite or postgresql://… for PostgreSQL',
    ),
  DATABASE_READ_URL: optionalString().refine(
    (url) => url === undefined || isPostgresqlUrl(url),
    'must be postgresql://… of a standby',
  ),
  OFFLINE: booleanField(false),
  REPLICATE_AT_START: booleanField(true),
  AUDIT_KEEP: durationField(400 * 86_400_000),
  HISTORY_RETENTION: durationField(90 * 86_400_000),
  SCAN_INTERVAL: durationField(5 * 60_000),
  REPLICATION_INTERVAL: durationField(30 * 60_000),
  LOG_LEVEL: enumField(logLevels, 'info'),
  LOG_FORMAT: enumField(logFormats, 'auto'),
  DASHBOARD: booleanField(true),
  GRAPHIQL: booleanField(true),
  INTROSPECTION: booleanField(true),
  SQL_PLANNER: booleanField(true),
  PERSISTED_OPERATIONS: optionalString(),
  PERSISTED_ONLY: booleanField(false),
  TLS_CERT_FILE: optionalString(),
  TLS_KEY_FILE: optionalString(),
  STREAMS_OF_ONE: countField(defaultLimits.streams.each),
  STREAMS_OF_ALL: countField(defaultLimits.streams.all),
  CONNECTIONS: countField(defaultLimits.connections),
  REQUESTS_PER_MINUTE: countField(defaultLimits.perMinute.requests, 0),
  MUTATIONS_PER_MINUTE: countField(defaultLimits.perMinute.mutations, 0),
  TRUST_PROXY: listField(isNetwork, 'an address or a network (10.1.0.0/16) of a proxy'),
  WEBHOOK_ALLOW: listField(isAllowEntry, 'an address, a network (10.1.0.0/16) or a host name'),
  ...oidcFields,
});

/** The settings of the environment, apart from the clusters. */
export type Settings = z.output<typeof environmentSchema>;

/** Reads the settings; faults are added to `faults`, and the result is undefined when there are any. */
export function readSettings(environment: Environment, faults: ConfigFault[]): Settings | undefined {
  const result = environmentSchema.safeParse(environment);
  const issues = result.error?.issues ?? [];
  faults.push(...issues.map((issue) => ({ where: issue.path.join('.'), message: issue.message })));
  // With what is well, the rules between several settings can be checked all the same.
  const bad = new Set(issues.map((issue) => issue.path[0]));
  const good = Object.entries(environment).filter(([name]) => !bad.has(name));
  const settings = environmentSchema.parse(Object.fromEntries(good));
  checkPersisted(settings, faults);
  if (!bad.has('DATABASE_URL')) checkStandby(settings, faults);
  validateOidcSettings(settings, faults);
  return result.success ? settings : undefined;
}

/** The current key, and the former one. */
export function listSecretKeys({ SECRET_KEY: current, SECRET_KEY_FORMER: former }: Settings): Secret[] {
  return [current, former].filter((key) => key !== undefined);
}

/** The variables that are settings, apart from those of a single cluster and of secrets' files. */
export const settingNames: readonly string[] = [...Object.keys(environmentSchema.shape), 'CLUSTERS_FILE'];

/** Variables of OpenSSL that are near to settings. */
const unrelatedVariables: ReadonlySet<string> = new Set(['SSL_CERT_FILE']);

/** Variables that look like settings and are none, with what was probably meant. */
export function findUnknownSettings(environment: Environment, others: readonly string[]): string[] {
  const known = [...settingNames, ...others];
  return Object.keys(environment)
    .filter((name) => !known.includes(name) && !unrelatedVariables.has(name) && name.includes('_'))
    .filter((name) => name.startsWith('PVE_') || isLikelyTypo(name, known))
    .map((name) => `${name} is not known and was ignored${didYouMean(name, known)}`);
}

/** One or two letters away: a longer way leads to other programs' variables. */
function isLikelyTypo(name: string, known: readonly string[]): boolean {
  const similar = findSimilar(name, known, 2);
  return similar !== undefined && similar.includes('_');
}

/** The file that names the clusters, and whether somebody asked for it. */
export function chooseClustersFile(environment: Environment): { file: string; required: boolean } {
  const file = environment['CLUSTERS_FILE']?.trim();
  return file ? { file, required: true } : { file: defaultClustersFile, required: false };
}

/** True for addresses that only this machine reaches. */
export function isLoopback(host: string): boolean {
  return host.toLowerCase() === 'localhost' || isLoopbackAddress(host);
}

/** Where to listen: a name or an address, without brackets in the end. */
function listenHostField(): z.ZodType<string> {
  return optionalString().transform((text, context) => {
    const endpoint = parseEndpoint(text ?? '127.0.0.1');
    if (endpoint && endpoint.port === undefined) return endpoint.host;
    const message = endpoint
      ? `must be an address alone: set PORT=${endpoint.port}`
      : `must be a name or an address, not "${text}"`;
    context.addIssue({ code: 'custom', message });
    return z.NEVER;
  });
}

/** The token of an administrator; its value is repeated nowhere. */
function strongTokenField() {
  return optionalString()
    .refine((token) => token === undefined || isStrong(token), {
      error: `is too weak: it must have ${minTokenLength} random characters at least; make one with: openssl rand -hex 32`,
    })
    .transform((token) => (token === undefined ? undefined : new Secret(token)));
}

function isStrong(token: string): boolean {
  return token.length >= minTokenLength && new Set(token).size >= minDistinctCharacters;
}

function checkPersisted(settings: Settings, faults: ConfigFault[]): void {
  if (!settings.PERSISTED_ONLY || settings.PERSISTED_OPERATIONS) return;
  faults.push({
    where: 'PERSISTED_ONLY',
    message: 'needs PERSISTED_OPERATIONS, the file of the operations that are allowed',
  });
}

function isPostgresqlUrl(url: string): boolean {
  return /^postgres(ql)?:\/\/.+/.test(url);
}

function checkStandby(
  { DATABASE_URL: url, DATABASE_READ_URL: standby }: Settings,
  faults: ConfigFault[],
): void {
  if (standby === undefined || isPostgresqlUrl(url)) return;
  faults.push({
    where: 'DATABASE_READ_URL',
    message:
      'is for PostgreSQL, and DATABASE_URL is a SQLite file: leave it out, or set DATABASE_URL=postgresql://… to the server that the standby follows',
  });
}

function enumField<const Values extends readonly [string, ...string[]]>(
  values: Values,
  otherwise: Values[number],
) {
  return optionalString()
    .transform((text) => text?.toLowerCase() ?? otherwise)
    .pipe(z.enum(values, { error: `must be one of ${values.join(', ')}` }));
}
