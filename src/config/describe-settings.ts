import { hideUrlPassword } from '../lib/hide-url-password.ts';
import type { Config } from './config.ts';
import type { Settings } from './environment.ts';

/** A setting as it may be shown. */
export interface DescribedSetting {
  /** Name of its variable in the environment. */
  readonly name: string;
  /** Of a secret only `set`; `not set` where there is none. */
  readonly value: string;
}

/** What a setting is shown by: whether there is a secret, or the value itself. */
type Shown = { readonly secret: unknown } | string | number | boolean | readonly string[] | undefined;

/** The settings of a server, by name, without secrets. Pure. */
export function describeSettings(config: Config): DescribedSetting[] {
  return Object.entries(shown)
    .map(([name, read]) => ({ name, value: write(read(config)) }))
    .toSorted((a, b) => a.name.localeCompare(b.name));
}

/** Of each setting what of it is in force; the clusters are told by the API itself. */
const shown: { readonly [Name in keyof Settings]: (config: Config) => Shown } = {
  HOST: ({ host }) => host,
  PORT: ({ port }) => port,
  API_TOKEN: ({ apiToken }) => ({ secret: apiToken }),
  SECRET_KEY: ({ secretKeys }) => ({ secret: secretKeys?.[0] }),
  SECRET_KEY_FORMER: ({ secretKeys }) => ({ secret: secretKeys?.[1] }),
  DATABASE_URL: ({ databaseUrl }) => hideUrlPassword(databaseUrl),
  DATABASE_READ_URL: ({ databaseReadUrl }) => databaseReadUrl && hideUrlPassword(databaseReadUrl),
  OFFLINE: ({ offline }) => offline,
  REPLICATE_AT_START: ({ replicateAtStart }) => replicateAtStart,
  AUDIT_KEEP: ({ auditKeep }) => writeDuration(auditKeep),
  HISTORY_RETENTION: ({ historyRetention }) => writeDuration(historyRetention),
  SCAN_INTERVAL: ({ scanInterval }) => writeDuration(scanInterval),
  REPLICATION_INTERVAL: ({ replicationInterval }) => writeDuration(replicationInterval),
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

function write(value: Shown): string {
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
function writeDuration(milliseconds: number): string {
  let rest = milliseconds;
  const parts = units.map(([unit, size]) => {
    const amount = Math.floor(rest / size);
    rest -= amount * size;
    return amount === 0 ? '' : `${amount}${unit}`;
  });
  return parts.join('') || '0';
}
