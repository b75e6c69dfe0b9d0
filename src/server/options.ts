import type { Registry } from 'prom-client';
import type { ServerTlsConfig, PersistedOperations } from '../config/config.ts';
import type { OidcConfig } from '../config/oidc.ts';
import type { SettingView } from '../graphql/server-state.ts';
import type { Services } from '../graphql/services.ts';
import type { Clock } from '../lib/clock.ts';
import type { Store } from '../store/store.ts';
import type { Logger } from '../telemetry/logger.ts';
import type { Tracing } from '../telemetry/tracing.ts';
import type { RequestLimits, StreamLimits } from './limits.ts';

/** How the server is set up. */
export interface ServerSettings {
  readonly host: string;
  /** 0 chooses a free one. */
  readonly port: number;
  /** The token that every route asks for. */
  readonly apiToken?: string;
  /** Takes the word of an issuer for who somebody is. */
  readonly signOn?: OidcConfig;
  /** Speaks HTTPS with it; without one, HTTP. */
  readonly certificate?: ServerTlsConfig;
  /** Streams at once. Default 1000 of one caller, 2000 of all. */
  readonly streams?: StreamLimits;
  /** Connections at once; further ones are closed. Default 10,000. */
  readonly connections?: number;
  /** What one caller may ask for in a minute. Default 6000 requests, 120 mutations. */
  readonly perMinute?: RequestLimits;
  /** Addresses and networks of proxies, which say who their clients are. Default none. */
  readonly trustProxy?: readonly string[];
  /** Whether the dashboard is served, where it was built. Default true. */
  readonly dashboard?: boolean;
  /** Whether GraphiQL is served. Default true. */
  readonly graphiql?: boolean;
  /** Whether clients may ask for the schema. Default true. */
  readonly introspection?: boolean;
  /** Whether eligible queries are compiled to SQL. If false, resolvers execute every query. Default true. */
  readonly sqlPlanner?: boolean;
  /** Documents that clients may name, and whether only those are executed. */
  readonly persistedOperations?: PersistedOperations;
  /** Bytes of answers that are kept in memory; 0 keeps none. Default 8 MB. */
  readonly cacheBytes?: number;
  /** The configuration as administrators are shown it, without secrets. */
  readonly shown?: readonly SettingView[];
  /** Between two scans of a cluster, milliseconds; 0 (the default) = none. */
  readonly scanInterval?: number;
}

/** What the server is made of. */
export interface HubServerOptions {
  readonly settings: ServerSettings;
  readonly store: Store;
  readonly services: Services;
  readonly logger: Logger;
  readonly clock: Clock;
  /** Where the parts of this process count what they do; default: one of the server's own. */
  readonly registry?: Registry;
  /** Follows requests. Default: nothing. */
  readonly tracing?: Tracing;
}
