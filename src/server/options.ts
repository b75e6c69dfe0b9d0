import type { Registry } from 'prom-client';
import type { ServerTlsConfig } from '../config/config.ts';
import type { OidcConfig } from '../config/oidc.ts';
import type { SettingView } from '../graphql/server-state.ts';
import type { Services } from '../graphql/services.ts';
import type { Clock } from '../lib/clock.ts';
import type { Store } from '../store/store.ts';
import type { Logger } from '../telemetry/logger.ts';
import type { IdentifyLocalUser } from './auth/local-user.ts';
import type { GraphiqlExample } from './graphql/graphiql-examples.ts';
import type { RequestLimits, StreamLimits } from './limits.ts';

export interface ServerSettings {
  readonly host: string;
  /** TCP port to listen on. Use 0 to pick a free port. */
  readonly port: number;
  /** The URL at which users reach the server, ending with a slash. */
  readonly publicUrl?: string;
  /** A static token that grants the administrator role. */
  readonly apiToken?: string;
  /** OIDC settings. If omitted, single sign-on is disabled. */
  readonly oidc?: OidcConfig;
  /** TLS certificate and key. If omitted, the server uses plain HTTP. */
  readonly certificate?: ServerTlsConfig;
  /** Maximum concurrent streams. Default 1000 per caller and 2000 in total. */
  readonly streams?: StreamLimits;
  /** Maximum concurrent connections. Excess connections are closed. Default 10,000. */
  readonly connections?: number;
  /** Rate limits per caller. Default 6000 requests and 120 mutations per minute. */
  readonly perMinute?: RequestLimits;
  /** Addresses and networks of proxies whose forwarding headers are trusted. Default none. */
  readonly trustProxy?: readonly string[];
  /** Origins whose pages may call the API with a token. Default none. */
  readonly corsOrigins?: readonly string[];
  /** Whether to serve the dashboard, if it has been built. Default true. */
  readonly dashboard?: boolean;
  /** Whether GraphiQL is served. Default true. */
  readonly graphiql?: boolean;
  /** Set only by the demo: the values for GraphiQL's tabs, which otherwise come from the database. */
  readonly demoExample?: GraphiqlExample;
  /** Whether schema introspection is allowed. Default true. */
  readonly introspection?: boolean;
  /** Maximum size of the response cache, in bytes. A value of 0 disables the cache. Default: 24 MB. */
  readonly cacheBytes?: number;
  /** The configuration shown to administrators, with secrets redacted. */
  readonly displayedSettings?: readonly SettingView[];
}

export interface HubServerOptions {
  readonly settings: ServerSettings;
  readonly store: Store;
  readonly services: Services;
  readonly logger: Logger;
  readonly clock: Clock;
  /** Shared Prometheus registry. Defaults to a new registry. */
  readonly registry?: Registry;
  /** Identifies callers while authentication is off. Defaults to asking the operating system. */
  readonly identifyLocalUser?: IdentifyLocalUser;
}
