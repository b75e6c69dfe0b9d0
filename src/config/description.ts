import { isDeepStrictEqual } from 'node:util';
import { redactUrl } from '../lib/url-redaction.ts';
import { revealConnection, type ClusterConfig, type Config } from './config.ts';
import type { Settings } from './environment.ts';
import { durationUnits } from './fields.ts';

/** A setting that is safe to display. */
export interface DescribedSetting {
  /** Environment variable name. */
  readonly name: string;
  /** The formatted value. Secrets appear only as `set` or `not set`. */
  readonly value: string;
}

/** The value of a setting. Secrets are wrapped so that the output shows only whether they are set. */
type SettingValue = { readonly secret: unknown } | string | number | boolean | readonly string[] | undefined;

/** Lists the server's settings, sorted by name and with secrets redacted. */
export function describeSettings(config: Config): DescribedSetting[] {
  return Object.entries(settingReaders)
    .map(([name, read]) => ({ name, value: formatValue(read(config)) }))
    .toSorted((a, b) => a.name.localeCompare(b.name));
}

/** Maps each environment variable to a function that reads its effective value from the config. */
const settingReaders: { readonly [Name in keyof Settings]: (config: Config) => SettingValue } = {
  HOST: ({ host }) => host,
  PORT: ({ port }) => port,
  PUBLIC_URL: ({ publicUrl }) => publicUrl,
  API_TOKEN: ({ apiToken }) => ({ secret: apiToken }),
  SECRET_KEY: ({ secretKeys }) => ({ secret: secretKeys?.[0] }),
  SECRET_KEY_PREVIOUS: ({ secretKeys }) => ({ secret: secretKeys?.[1] }),
  DATABASE_URL: ({ databaseUrl }) => redactUrl(databaseUrl),
  OFFLINE: ({ offline }) => offline,
  REPLICATE_AT_START: ({ replicateAtStart }) => replicateAtStart,
  AUDIT_RETENTION: ({ auditRetention }) => formatDuration(auditRetention),
  HISTORY_RETENTION: ({ historyRetention }) => formatDuration(historyRetention),
  SCAN_INTERVAL: ({ scanInterval }) => formatDuration(scanInterval),
  REPLICATION_INTERVAL: ({ replicationInterval }) => formatDuration(replicationInterval),
  LOG_LEVEL: ({ log }) => log.level,
  LOG_FORMAT: ({ log }) => log.format,
  DASHBOARD: ({ dashboard }) => dashboard,
  GRAPHIQL: ({ graphiql }) => graphiql,
  INTROSPECTION: ({ introspection }) => introspection,
  TLS_CERT_FILE: ({ certificate }) => certificate?.files[0],
  TLS_KEY_FILE: ({ certificate }) => certificate?.files[1],
  MAX_STREAMS_PER_CLIENT: ({ streams }) => streams.each,
  MAX_STREAMS: ({ streams }) => streams.all,
  MAX_CONNECTIONS: ({ connections }) => connections,
  REQUESTS_PER_MINUTE: ({ perMinute }) => perMinute?.requests,
  MUTATIONS_PER_MINUTE: ({ perMinute }) => perMinute?.mutations,
  CORS_ORIGINS: ({ corsOrigins }) => corsOrigins,
  TRUST_PROXY: ({ trustProxy }) => trustProxy,
  WEBHOOK_ALLOWED_HOSTS: ({ webhookAllowedHosts }) => webhookAllowedHosts,
  OIDC_ISSUER: ({ oidc }) => oidc?.issuer,
  OIDC_AUDIENCE: ({ oidc }) => oidc?.audience,
  OIDC_CLIENT_ID: ({ oidc }) => oidc?.client?.id,
  OIDC_CLIENT_SECRET: ({ oidc }) => ({ secret: oidc?.client?.secret }),
  OIDC_SCOPE: ({ oidc }) => oidc?.client?.scope,
  OIDC_ROLE_CLAIM: ({ oidc }) => oidc?.roleClaim,
  OIDC_ADMINS: ({ oidc }) => oidc?.roles.ADMIN,
  OIDC_OPERATORS: ({ oidc }) => oidc?.roles.OPERATOR,
  OIDC_TEACHERS: ({ oidc }) => oidc?.roles.TEACHER,
  OIDC_VIEWERS: ({ oidc }) => oidc?.roles.VIEWER,
  OIDC_CLUSTERS_CLAIM: ({ oidc }) => oidc?.clustersClaim,
};

function formatValue(value: SettingValue): string {
  if (value === undefined) return 'not set';
  if (typeof value !== 'object') return String(value);
  if ('secret' in value) return value.secret === undefined ? 'not set' : 'set';
  return value.length === 0 ? 'not set' : value.join(', ');
}

/** Formats a duration in configuration syntax, such as `1h30m` or `0`. */
function formatDuration(milliseconds: number): string {
  let rest = milliseconds;
  const parts = Object.entries(durationUnits).map(([unit, size]) => {
    const amount = Math.floor(rest / size);
    rest -= amount * size;
    return amount === 0 ? '' : `${amount}${unit}`;
  });
  return parts.join('') || '0';
}

/** Describes the cluster, family and link changes between two configurations, omitting secrets. */
export function describeConfigChanges(before: Config, after: Config): string[] {
  const previous = new Map(before.clusters.map((cluster) => [cluster.id, cluster]));
  const ids = new Set(after.clusters.map(({ id }) => id));
  return [
    ...after.clusters.flatMap((cluster) => describeCluster(previous.get(cluster.id), cluster)),
    ...before.clusters
      .filter(({ id }) => !ids.has(id))
      .map(({ id }) => `cluster ${id} was removed from the configuration; its data is kept`),
    ...(isDeepStrictEqual(before.families ?? [], after.families ?? []) ? [] : ['families changed']),
    ...(isDeepStrictEqual(revealLinks(before), revealLinks(after)) ? [] : ['links changed']),
  ];
}

/** Returns a message for each changed setting that takes effect only after a restart. */
export function describeRestartRequired(before: Config, after: Config): string[] {
  return startupSettings
    .filter(([, read]) => !isDeepStrictEqual(read(before), read(after)))
    .map(([name]) => `${name}: restart required to apply the change`);
}

/** Settings that are read only at startup. */
const startupSettings: readonly (readonly [string, (config: Config) => unknown])[] = [
  ['HOST, PORT', ({ host, port }) => [host, port]],
  ['HTTPS (TLS_CERT_FILE)', ({ certificate }) => certificate !== undefined],
  ['API_TOKEN', ({ apiToken }) => apiToken?.reveal()],
  ['SECRET_KEY', ({ secretKeys }) => secretKeys?.map((key) => key.reveal())],
  ['DATABASE_URL', ({ databaseUrl }) => databaseUrl],
];

function describeCluster(before: ClusterConfig | undefined, after: ClusterConfig): string[] {
  if (before === undefined) return [`cluster ${after.id} was added`];
  const changed = clusterSettings
    .filter(([, read]) => !isDeepStrictEqual(read(before), read(after)))
    .map(([name]) => name);
  return changed.length === 0 ? [] : [`cluster ${after.id}: changed ${changed.join(', ')}`];
}

/** Labels and getters for the cluster settings that are compared on reload. */
const clusterSettings: readonly (readonly [string, (cluster: ClusterConfig) => unknown])[] = [
  ['name', ({ name }) => name],
  [
    'address',
    ({ host, port, alternatives, skipDuplicateCheck }) => [host, port, alternatives, skipDuplicateCheck],
  ],
  ['credential', ({ user, password, token }) => [user, password?.reveal(), token?.reveal()]],
  ['headers', (cluster) => revealConnection(cluster).headers],
  ['certificate', ({ tls }) => tls],
  ['trust rule', ({ trust }) => trust],
  ['trusted copies', ({ trustedCopies }) => trustedCopies],
  ['teacher limits', ({ teachers }) => teachers],
  ['replication policy', ({ replication }) => replication],
];

/** Returns the links with plaintext tokens, because deep equality cannot compare `Secret` values. */
function revealLinks({ links = [] }: Config): unknown[] {
  return links.map((link) => ({ ...link, token: link.token.reveal() }));
}
