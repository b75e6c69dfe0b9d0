import type { NodeEndpoint } from './cluster-entry.ts';
import type { OidcConfig } from './oidc.ts';
import type { Secret } from './secret.ts';

export const logLevels = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'] as const;
export type LogLevel = (typeof logLevels)[number];

/** Pretty on a terminal and JSON elsewhere, or always one of them. */
export const logFormats = ['auto', 'json', 'pretty'] as const;
export type LogFormat = (typeof logFormats)[number];

/** How a cluster's certificate is judged before anything is sent to it. */
export type TlsTrust =
  /** Signed by this authority (PEM), and names the host. */
  | { readonly mode: 'ca'; readonly ca: string }
  /** Has this SHA-256 fingerprint (or one of these, one a node), as `parseFingerprint` writes it. */
  | { readonly mode: 'fingerprint'; readonly sha256: string | readonly string[] }
  /** Signed by an authority that Node trusts, and names the host. */
  | { readonly mode: 'system' }
  /** Anything goes: who sits on the way can read the password. */
  | { readonly mode: 'insecure' };

/** A cluster to connect to. `Policy` is what the schema given to `loadConfig` makes of its `replication`. */
export interface ClusterConfig<Policy = unknown> {
  /** Stable name of the cluster in Template Hub: letters, digits, `.`, `_` and `-`. */
  readonly id: string;
  /** For people. */
  readonly name: string;
  /** Address of any of its nodes; the REST routes call it `cluster_ip`. */
  readonly host: string;
  readonly port: number;
  /** Further nodes of it, asked in turn while the first does not answer. */
  readonly alternatives?: readonly NodeEndpoint[];
  /** Never taken for the same cluster as another entry. */
  readonly separate?: boolean;
  /** `name@realm`, for instance `root@pam`. */
  readonly user?: string;
  readonly password?: Secret;
  /** `user@realm!tokenid=secret`; goes before user and password. */
  readonly token?: Secret;
  readonly tls: TlsTrust;
  readonly replication?: Policy;
}

/** Documents that clients may name instead of sending them. */
export interface PersistedOperations {
  /** By the name that clients send: any text, usually the SHA-256 of the document. */
  readonly documents: ReadonlyMap<string, string>;
  /** Nothing else is executed. */
  readonly only: boolean;
}

/** How much of itself a server gives at once, unless told. */
export const defaultLimits = {
  streams: { each: 1000, all: 2000 },
  connections: 10_000,
  /** A dashboard with 20 tabs and a fleet of build machines stay below. */
  perMinute: { requests: 6000, mutations: 120 },
} as const;

/** The certificate that this server shows, with its key. */
export interface ServerTlsConfig {
  /** PEM, the server's own first. */
  readonly cert: string;
  readonly key: Secret;
  /** Where both were read; absolute. */
  readonly files: readonly string[];
}

/** Everything Template Hub is told from outside, checked. Intervals are milliseconds, 0 = never. */
export interface Config<Policy = unknown> {
  readonly host: string;
  readonly port: number;
  /** An administrator's token, beside those of the store. */
  readonly apiToken?: Secret;
  readonly signOn?: OidcConfig;
  /** May hold a password: show it through `hideUrlPassword`. */
  readonly databaseUrl: string;
  /** Of a standby that answers queries; the same goes for it. */
  readonly databaseReadUrl?: string;
  /** What the secrets in the store are sealed with, the current one first. */
  readonly secretKeys?: readonly Secret[];
  readonly clusters: readonly ClusterConfig<Policy>[];
  /** Lines of templates, in the order in which they claim originals. */
  readonly families?: readonly unknown[];
  /** From which cluster to which templates are brought. */
  readonly links?: readonly LinkConfig[];
  /** Serve the store and never contact Proxmox. */
  readonly offline: boolean;
  readonly replicateAtStart: boolean;
  /** How long it is kept who did what; 0 = for ever. */
  readonly auditKeep: number;
  /** Retention of finished runs, their steps and template changes, in milliseconds. 0 keeps them forever. */
  readonly historyRetention: number;
  readonly scanInterval: number;
  readonly replicationInterval: number;
  readonly log: { readonly level: LogLevel; readonly format: LogFormat };
  /** Whether the dashboard is served. */
  readonly dashboard: boolean;
  /** GraphiQL and introspection are served. */
  readonly graphiql: boolean;
  readonly introspection: boolean;
  /** Whether eligible queries are compiled to SQL. If false, resolvers execute every query. Default true. */
  readonly sqlPlanner?: boolean;
  readonly persistedOperations?: PersistedOperations;
  /** Set where the server speaks HTTPS itself. */
  readonly certificate?: ServerTlsConfig;
  /** Streams at once: of one caller, and of all. */
  readonly streams: { readonly each: number; readonly all: number };
  /** Connections at once; further ones are closed. */
  readonly connections: number;
  /** Requests and mutations of one caller in a minute, 0 = any number; absent for the usual ones. */
  readonly perMinute?: { readonly requests: number; readonly mutations: number };
  /** Addresses and networks of proxies: what they say of their clients is believed. */
  readonly trustProxy: readonly string[];
  /** Addresses, networks and host names that webhooks may be sent to though they are private. */
  readonly webhookAllow: readonly string[];
  /** Files with secrets that every user of the machine can read. */
  readonly openFiles?: readonly string[];
  /** What is allowed but worth saying aloud at start. */
  readonly warnings: readonly string[];
}

/** How templates of one cluster are brought to another. */
export interface LinkConfig {
  /** Ids of the two clusters. */
  readonly from: string;
  readonly to: string;
  /** An API token of the target: `user@realm!tokenid=secret`. */
  readonly token: Secret;
  /** SHA-256 of the certificate that the source's nodes see; without it they must trust its authority. */
  readonly fingerprint?: string;
  /** Where the source's nodes reach nodes of the target. */
  readonly entries: readonly NodeEndpoint[];
  /** Which templates, when and how: what the schema given to `loadConfig` makes of the entry's other keys. */
  readonly rules: unknown;
}

/** How to connect to a cluster, secrets in clear: for the Proxmox client only. */
export interface RevealedConnection {
  readonly clusterId: string;
  readonly host: string;
  readonly port: number;
  readonly alternatives?: readonly NodeEndpoint[];
  readonly user?: string;
  readonly password?: string;
  readonly token?: string;
  readonly tls: TlsTrust;
}

export function revealConnection(cluster: ClusterConfig): RevealedConnection {
  const { id, host, port, alternatives, user, password, token, tls } = cluster;
  const secrets = { password: password?.reveal(), token: token?.reveal() };
  return { clusterId: id, host, port, alternatives, user, ...secrets, tls };
}
