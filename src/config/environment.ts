import { z } from 'zod';
import { defaultServerPort } from '../domain/defaults.ts';
import { isAllowEntry, isLoopbackAddress, isNetwork } from '../lib/address-rule.ts';
import { parseEndpoint } from '../lib/endpoint.ts';
import { findSimilar, didYouMean } from '../lib/suggestions.ts';
import { defaultLimits, logFormats, logLevels } from './config.ts';
import type { ConfigIssue } from './errors.ts';
import { countField, durationField, booleanField, listField, optionalString, portField } from './fields.ts';
import { validateOidcSettings, oidcFields } from './oidc.ts';
import { Secret } from './secret.ts';

/** Environment variables, as in `process.env`. */
export type Environment = Readonly<Record<string, string | undefined>>;

const defaultDatabaseUrl = 'file:./data/template-hub.db';

const minTokenLength = 32;
const minDistinctCharacters = 8;

const environmentSchema = z.object({
  HOST: listenHostField(),
  PORT: portField(defaultServerPort),
  PUBLIC_URL: publicUrlField(),
  API_TOKEN: strongTokenField(),
  SECRET_KEY: strongTokenField(),
  SECRET_KEY_PREVIOUS: strongTokenField(),
  DATABASE_URL: optionalString()
    .transform((url) => url ?? defaultDatabaseUrl)
    .refine(
      (url) => /^file:.+/.test(url) || isPostgresqlUrl(url),
      'must be file:<path> for SQLite or postgresql://… for PostgreSQL',
    ),
  OFFLINE: booleanField(false),
  REPLICATE_AT_START: booleanField(true),
  AUDIT_RETENTION: durationField(400 * 86_400_000),
  HISTORY_RETENTION: durationField(90 * 86_400_000),
  SCAN_INTERVAL: durationField(5 * 60_000),
  REPLICATION_INTERVAL: durationField(30 * 60_000),
  LOG_LEVEL: enumField(logLevels, 'info'),
  LOG_FORMAT: enumField(logFormats, 'auto'),
  DASHBOARD: booleanField(true),
  GRAPHIQL: booleanField(true),
  INTROSPECTION: booleanField(true),
  TLS_CERT_FILE: optionalString(),
  TLS_KEY_FILE: optionalString(),
  MAX_STREAMS_PER_CLIENT: countField(defaultLimits.streams.each),
  MAX_STREAMS: countField(defaultLimits.streams.all),
  MAX_CONNECTIONS: countField(defaultLimits.connections),
  REQUESTS_PER_MINUTE: countField(defaultLimits.perMinute.requests, 0),
  MUTATIONS_PER_MINUTE: countField(defaultLimits.perMinute.mutations, 0),
  TRUST_PROXY: listField(isNetwork, 'a proxy address or network (10.1.0.0/16)'),
  CORS_ORIGINS: originsField(),
  WEBHOOK_ALLOWED_HOSTS: listField(isAllowEntry, 'an address, a network (10.1.0.0/16) or a host name'),
  ...oidcFields,
});

/** Parsed environment settings, excluding clusters. */
export type Settings = z.output<typeof environmentSchema>;

/** Parses the environment and records validation issues. Returns undefined if any field is invalid. */
export function readSettings(environment: Environment, issues: ConfigIssue[]): Settings | undefined {
  const result = environmentSchema.safeParse(environment);
  const zodIssues = result.error?.issues ?? [];
  issues.push(...zodIssues.map((issue) => ({ where: issue.path.join('.'), message: issue.message })));
  // Parse the valid fields separately, so that cross-field issues are also reported.
  const invalidKeys = new Set(zodIssues.map((issue) => issue.path[0]));
  const validFields = Object.entries(environment).filter(([name]) => !invalidKeys.has(name));
  const settings = environmentSchema.parse(Object.fromEntries(validFields));
  validateOidcSettings(settings, issues);
  return result.success ? settings : undefined;
}

/** Returns the configured encryption keys, starting with the current key. */
export function listSecretKeys({ SECRET_KEY: current, SECRET_KEY_PREVIOUS: previous }: Settings): Secret[] {
  return [current, previous].filter((key) => key !== undefined);
}

/** Names of the general environment variables. `PVE_*` variables and secret files are not included. */
export const settingNames: readonly string[] = [...Object.keys(environmentSchema.shape), 'CLUSTERS_FILE'];

/** Environment variables that resemble Template Hub settings but must not be reported as typos. */
const unrelatedVariables: ReadonlySet<string> = new Set(['SSL_CERT_FILE']);

/** Returns a warning for each variable that looks like a mistyped setting. */
export function findUnknownSettings(environment: Environment, others: readonly string[]): string[] {
  const validNames = [...settingNames, ...others];
  return Object.keys(environment)
    .filter((name) => !validNames.includes(name) && !unrelatedVariables.has(name) && name.includes('_'))
    .filter((name) => name.startsWith('PVE_') || isLikelyTypo(name, validNames))
    .map((name) => `${name} is not recognized and was ignored${didYouMean(name, validNames)}`);
}

/**
 * Returns whether a name is within two edits of a valid setting name. Allowing more edits would flag
 * variables that belong to other programs.
 */
function isLikelyTypo(name: string, validNames: readonly string[]): boolean {
  const similar = findSimilar(name, validNames, 2);
  return similar !== undefined && similar.includes('_');
}

export function isLoopback(host: string): boolean {
  return host.toLowerCase() === 'localhost' || isLoopbackAddress(host);
}

/** Returns whether the settings indicate that a proxy forwards requests from other machines. */
export function isBehindProxy(settings: { trustProxy?: readonly string[]; publicUrl?: string }): boolean {
  const { trustProxy = [], publicUrl } = settings;
  if (trustProxy.length > 0) return true;
  return publicUrl !== undefined && !isLoopback(new URL(publicUrl).hostname.replaceAll(/[[\]]/g, ''));
}

/** Parses the public URL and adds a trailing slash. The path needs no escaping in HTML or cookies. */
function publicUrlField(): z.ZodType<string | undefined> {
  return optionalString().transform((text, context) => {
    if (text === undefined) return undefined;
    const href = URL.parse(text.replace(/\/?$/, '/'))?.href ?? '';
    if (/^https?:\/\/[^/@]+\/(?:[\w.~-]+\/)*$/.test(href)) return href;
    const message =
      'must be a URL such as https://example.org/hub, without credentials, a query or special characters in the path';
    context.addIssue({ code: 'custom', message });
    return z.NEVER;
  });
}

/** Parses a list of origins into the form that browsers send in the `Origin` header. */
function originsField(): z.ZodType<readonly string[]> {
  return listField(
    (entry) => /^https?:\/\/[\w.:[\]-]+\/$/.test(URL.parse(entry)?.href ?? ''),
    'an origin without a path or wildcard, such as https://portal.example.org or http://localhost:5173',
  ).transform((entries) => entries.map((entry) => new URL(entry).origin));
}

/** Parses the address to listen on, removing the brackets from an IPv6 address. */
function listenHostField(): z.ZodType<string> {
  return optionalString().transform((text, context) => {
    const endpoint = parseEndpoint(text ?? '127.0.0.1');
    if (endpoint && endpoint.port === undefined) return endpoint.host;
    const message = endpoint
      ? `must not include a port; set PORT=${endpoint.port}`
      : `must be a host name or IP address, not "${text}"`;
    context.addIssue({ code: 'custom', message });
    return z.NEVER;
  });
}

/** Parses a token or key and rejects weak values. Error messages never include the value. */
function strongTokenField() {
  return optionalString()
    .refine((token) => token === undefined || isStrong(token), {
      error: `is too weak: use at least ${minTokenLength} random characters. Generate a value with: openssl rand -hex 32`,
    })
    .transform((token) => (token === undefined ? undefined : new Secret(token)));
}

function isStrong(token: string): boolean {
  return token.length >= minTokenLength && new Set(token).size >= minDistinctCharacters;
}

function isPostgresqlUrl(url: string): boolean {
  return /^postgres(ql)?:\/\/.+/.test(url);
}

function enumField<const Values extends readonly [string, ...string[]]>(
  values: Values,
  fallback: Values[number],
) {
  return optionalString()
    .transform((text) => text?.toLowerCase() ?? fallback)
    .pipe(z.enum(values, { error: `must be one of ${values.join(', ')}` }));
}
