import { isDeepStrictEqual } from 'node:util';
import { redactUrl } from '../lib/url-redaction.ts';
import type { ClusterConfig, Config } from './config.ts';
import type { Settings } from './environment.ts';
import type { Secret } from './secret.ts';

/** A setting as it may be shown. */
export interface DescribedSetting {
  /** Name of its variable in the environment. */
  readonly name: string;
  /** Of a secret only `set`; `not set` where there is none. */
  readonly value: string;
}

/** What a setting is shown by: whether there is a secret, or the value itself. */
type SettingValue = { readonly secret: unknown } | string | number | boolean | readonly string[] | undefined;

/** The settings of a server, by name, without secrets. Pure. */
export function describeSettings(config: Config): DescribedSetting[] {
  return Object.entries(settingReaders)
    .map(([name, read]) => ({ name, value: formatValue(read(config)) }))
    .toSorted((a, b) => a.name.localeCompare(b.name));
}

/** Of each setting what of it is in force; the clusters are told by the API itself. */
const settingReaders: { readonly [Name in keyof Settings]: (config: Config) => SettingValue } = {
  HOST: ({ host }) => host,
  PORT: ({ port }) => port,
  API_TOKEN: ({ apiToken }) => ({ secret: apiToken }),
  SECRET_KEY: ({ secretKeys }) => ({ secret: secretKeys?.[0] }),
  SECRET_KEY_FORMER: ({ secretKeys }) => ({ secret: secretKeys?.[1] }),
  DATABASE_URL: ({ databaseUrl }) => redactUrl(databaseUrl),
  DATABASE_READ_URL: ({ databaseReadUrl }) => databaseReadUrl && redactUrl(databaseReadUrl),
  OFFLINE: ({ offline }) => offline,
  REPLICATE_AT_START: ({ replicateAtStart }) => replicateAtStart,
  AUDIT_KEEP: ({ auditKeep }) => formatDuration(auditKeep),
  HISTORY_RETENTION: ({ historyRetention }) => formatDuration(historyRetention),
  SCAN_INTERVAL: ({ scanInterval }) => formatDuration(scanInterval),
  REPLICATION_INTERVAL: ({ replicationInterval }) => formatDuration(replicationInterval),
  LOG_LEVEL: ({ log }) => log.level,
  LOG_FORMAT: ({ log }) => log.format,
  DASHBOARD: ({ dashboard }) => dashboard,
  GRAPHIQL: ({ graphiql }) => graphiql,
  INTROSPECTION: ({ introspection }) => introspection,
  SQL_PLANNER: ({ sqlPlanner }) => sqlPlanner ?? true,
  PERSISTED_OPERATIONS: ({ persistedOperations }) =>
    persistedOperations && `${persistedOperations.documents.size} documents`,
  PERSISTED_ONLY: ({ persistedOperations }) => persistedOperations?.only ?? false,
  TLS_CERT_FILE: ({ certificate }) => certificate?.files[0],
  TLS_KEY_FILE: ({ certificate }) => certificate?.files[1],
  STREAMS_OF_ONE: ({ streams }) => streams.each,
  STREAMS_OF_ALL: ({ streams }) => streams.all,
  CONNECTIONS: ({ connections }) => connections,
  REQUESTS_PER_MINUTE: ({ perMinute }) => perMinute?.requests,
  MUTATIONS_PER_MINUTE: ({ perMinute }) => perMinute?.mutations,
  TRUST_PROXY: ({ trustProxy }) => trustProxy,
  WEBHOOK_ALLOW: ({ webhookAllow }) => webhookAllow,
  OIDC_ISSUER: ({ signOn }) => signOn?.issuer,
  OIDC_AUDIENCE: ({ signOn }) => signOn?.audience,
  OIDC_CLIENT_ID: ({ signOn }) => signOn?.client?.id,
  OIDC_CLIENT_SECRET: ({ signOn }) => ({ secret: signOn?.client?.secret }),
  OIDC_SCOPE: ({ signOn }) => signOn?.client?.scope,
  OIDC_ROLE_CLAIM: ({ signOn }) => signOn?.roleClaim,
  OIDC_ADMINS: ({ signOn }) => signOn?.roles.ADMIN,
  OIDC_OPERATORS: ({ signOn }) => signOn?.roles.OPERATOR,
  OIDC_VIEWERS: ({ signOn }) => signOn?.roles.VIEWER,
  OIDC_CLUSTERS_CLAIM: ({ signOn }) => signOn?.clustersClaim,
};

function formatValue(value: SettingValue): string {
  if (value === undefined) return 'not set';
  if (typeof value !== 'object') return String(value);
  if ('secret' in value) return value.secret === undefined ? 'not set' : 'set';
  return value.length === 0 ? 'not set' : value.join(', ');
}

const units = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['m', 60_000],
  ['s', 1000],
  ['ms', 1],
] as const;

/** As settings have it: `1h30m`; `0` for never. */
function formatDuration(milliseconds: number): string {
  let rest = milliseconds;
  const parts = units.map(([unit, size]) => {
    const amount = Math.floor(rest / size);
    rest -= amount * size;
    return amount === 0 ? '' : `${amount}${unit}`;
  });
  return parts.join('') || '0';
}

/** What is another in a configuration than it was, as far as it can be read again: a sentence each, without secrets. Pure. */
export function describeConfigChanges(before: Config, after: Config): string[] {
  const known = new Map(before.clusters.map((cluster) => [cluster.id, cluster]));
  const ids = new Set(after.clusters.map(({ id }) => id));
  return [
    ...after.clusters.flatMap((cluster) => describeCluster(known.get(cluster.id), cluster)),
    ...before.clusters
      .filter(({ id }) => !ids.has(id))
      .map(({ id }) => `cluster ${id} is no longer named: it is left alone, its rows stay`),
    ...(isDeepStrictEqual(before.families ?? [], after.families ?? []) ? [] : ['other families']),
    ...(isDeepStrictEqual(revealLinks(before), revealLinks(after)) ? [] : ['other links']),
  ];
}

/** Settings that are another, and count only once the server is started anew: a sentence each, without secrets. Pure. */
export function describeRestartRequired(before: Config, after: Config): string[] {
  return startupSettings
    .filter(([, read]) => !isDeepStrictEqual(read(before), read(after)))
    .map(([name]) => `${name}: another from the next start on`);
}

/** What a server is made with, by the names of the settings. */
const startupSettings: readonly (readonly [string, (config: Config) => unknown])[] = [
  ['HOST, PORT', ({ host, port }) => [host, port]],
  ['HTTPS by TLS_CERT_FILE', ({ certificate }) => certificate !== undefined],
  ['API_TOKEN', ({ apiToken }) => reveal(apiToken)],
  ['SECRET_KEY', ({ secretKeys }) => secretKeys?.map(reveal)],
  ['DATABASE_URL', ({ databaseUrl }) => databaseUrl],
  ['DATABASE_READ_URL', ({ databaseReadUrl }) => databaseReadUrl],
  ['PERSISTED_OPERATIONS', ({ persistedOperations }) => persistedOperations],
];

function describeCluster(before: ClusterConfig | undefined, after: ClusterConfig): string[] {
  if (before === undefined) return [`cluster ${after.id} is new`];
  const changed = clusterSettings
    .filter(([, read]) => !isDeepStrictEqual(read(before), read(after)))
    .map(([name]) => name);
  return changed.length === 0 ? [] : [`cluster ${after.id}: another ${changed.join(', ')}`];
}

/** What a cluster's entry says, and what it is called. */
const clusterSettings: readonly (readonly [string, (cluster: ClusterConfig) => unknown])[] = [
  ['name', ({ name }) => name],
  ['address', ({ host, port, alternatives, separate }) => [host, port, alternatives, separate]],
  ['credential', ({ user, password, token }) => [user, reveal(password), reveal(token)]],
  ['certificate', ({ tls }) => tls],
  ['replication policy', ({ replication }) => replication],
];

/** Secrets show nothing of themselves, not even whether they are the same. */
function revealLinks({ links = [] }: Config): unknown[] {
  return links.map((link) => ({ ...link, token: reveal(link.token) }));
}

function reveal(secret: Secret | undefined): string | undefined {
  return secret?.reveal();
}
