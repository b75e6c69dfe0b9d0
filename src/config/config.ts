import type { TeacherLimits } from '../domain/teacher-limits.ts';
import type { TrustRule } from '../domain/trust.ts';
import type { NodeEndpoint, TlsTrust } from '../lib/endpoint.ts';
import type { OidcConfig } from './oidc.ts';
import type { Secret } from './secret.ts';

export const logLevels = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'] as const;
export type LogLevel = (typeof logLevels)[number];

/** Supported log formats. `auto` selects `pretty` on a terminal and `json` otherwise. */
export const logFormats = ['auto', 'json', 'pretty'] as const;
export type LogFormat = (typeof logFormats)[number];

/**
 * The configuration of one Proxmox cluster. The `replication` policy is validated only if the caller passes a
 * policy schema to `loadConfig`.
 */
export interface ClusterConfig {
  /** Stable identifier consisting of letters, digits, `.`, `_` and `-`. */
  readonly id: string;
  readonly name: string;
  /** Address of any cluster node. Exposed as `cluster_ip` in the REST API. */
  readonly host: string;
  readonly port: number;
  /** Fallback nodes, tried in order if `host` is unreachable. */
  readonly alternatives?: readonly NodeEndpoint[];
  /** Whether to skip the check that detects a cluster being configured twice. */
  readonly skipDuplicateCheck?: boolean;
  /** Proxmox user in the form `name@realm`, such as `root@pam`. */
  readonly user?: string;
  readonly password?: Secret;
  /** Proxmox API token (`user@realm!tokenid=secret`). Takes precedence over `user` and `password`. */
  readonly token?: Secret;
  /** Headers for an authenticating reverse proxy, by lowercase name. */
  readonly headers?: Readonly<Record<string, Secret>>;
  readonly tls: TlsTrust;
  /** Limits which originals are replicated and served. If omitted, every original is trusted. */
  readonly trust?: TrustRule;
  /** The only lineage claims that the first scan trusts, as hashes keyed by VMID. Written by `template-hub init`. */
  readonly trustedCopies?: Readonly<Record<string, string>>;
  /** If omitted, the default limits apply. */
  readonly teachers?: TeacherLimits;
  readonly replication?: unknown;
}

/** Default concurrency and rate limits. */
export const defaultLimits = {
  streams: { each: 1000, all: 2000 },
  connections: 10_000,
  /** Default per-minute rate limits, high enough for 20 dashboard tabs and many CI build agents. */
  perMinute: { requests: 6000, mutations: 120 },
} as const;

/** The server's TLS certificate and private key. */
export interface ServerTlsConfig {
  /** PEM certificate chain, leaf first. */
  readonly cert: string;
  readonly key: Secret;
  /** Absolute paths of the certificate and key files. */
  readonly files: readonly string[];
}

/** The validated configuration. Intervals are in milliseconds, and 0 disables the periodic task. */
export interface Config {
  readonly host: string;
  readonly port: number;
  /** A static admin token, accepted in addition to the tokens in the database. */
  readonly apiToken?: Secret;
  readonly oidc?: OidcConfig;
  /** The database URL. It may contain a password, so call `redactUrl` before displaying it. */
  readonly databaseUrl: string;
  /** Encryption keys for stored secrets, with the current key first. */
  readonly secretKeys?: readonly Secret[];
  readonly clusters: readonly ClusterConfig[];
  /** Template family definitions. Each original template belongs to the first matching family. */
  readonly families?: readonly unknown[];
  /** Cross-cluster replication links. */
  readonly links?: readonly LinkConfig[];
  /** Whether to serve stored data without contacting Proxmox. */
  readonly offline: boolean;
  readonly replicateAtStart: boolean;
  /** Audit log retention in milliseconds. 0 keeps events forever. */
  readonly auditRetention: number;
  /** Retention period for finished runs and template changes, in milliseconds. 0 keeps them forever. */
  readonly historyRetention: number;
  readonly scanInterval: number;
  readonly replicationInterval: number;
  readonly log: { readonly level: LogLevel; readonly format: LogFormat };
  /** Whether the dashboard is served. */
  readonly dashboard: boolean;
  /** Whether GraphiQL is served. */
  readonly graphiql: boolean;
  readonly introspection: boolean;
  /** The server's TLS certificate and key. If set, the server uses HTTPS. */
  readonly certificate?: ServerTlsConfig;
  /** Maximum concurrent streams, per client and in total. */
  readonly streams: { readonly each: number; readonly all: number };
  /** Maximum concurrent connections. Excess connections are closed. */
  readonly connections: number;
  /** Per-client rate limits; 0 means unlimited. Defaults to `defaultLimits.perMinute`. */
  readonly perMinute?: { readonly requests: number; readonly mutations: number };
  /** The URL at which users reach the server, ending with a slash. */
  readonly publicUrl?: string;
  /** Whether this is the Debian package, whose server is reached at the machine's own address. */
  readonly isPackaged?: boolean;
  /** Proxy addresses and networks whose forwarding headers are trusted. */
  readonly trustProxy: readonly string[];
  /** Origins whose pages may call the API with a token. Default none. */
  readonly corsOrigins?: readonly string[];
  /** Private addresses, networks and host names that are allowed as webhook targets. */
  readonly webhookAllowedHosts: readonly string[];
  /** Paths of files that contain secrets but are readable by every local user. */
  readonly openFiles?: readonly string[];
  /** Non-fatal problems to log at startup. */
  readonly warnings: readonly string[];
  /**
   * Reads the clusters file again, and describes without secrets how it differs from what was loaded. Never throws: an
   * invalid file is a difference. Undefined if the clusters did not come from a file.
   */
  readonly findFileChanges?: () => readonly string[];
}

/** A replication link from one cluster to another. */
export interface LinkConfig {
  /** Source cluster ID. */
  readonly from: string;
  readonly to: string;
  /** API token for the target cluster: `user@realm!tokenid=secret`. */
  readonly token: Secret;
  /**
   * SHA-256 fingerprints of the target's certificates. Without a fingerprint, the source nodes must trust the
   * CA that signed the certificate.
   */
  readonly fingerprint?: string | readonly string[];
  /** Target node addresses that are reachable from the source nodes. */
  readonly endpoints: readonly NodeEndpoint[];
  /** The link's replication rules: template selection, schedule and limits. */
  readonly rules: unknown;
}

/** Returns the connection settings with plaintext secrets. For use by the Proxmox client only. */
export function revealConnection(cluster: ClusterConfig) {
  const { id, host, port, alternatives, user, password, token, tls } = cluster;
  const secrets = { password: password?.reveal(), token: token?.reveal() };
  const headers =
    cluster.headers &&
    Object.fromEntries(Object.entries(cluster.headers).map(([name, value]) => [name, value.reveal()]));
  return { clusterId: id, host, port, alternatives, user, ...secrets, headers, tls };
}
