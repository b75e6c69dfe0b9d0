/** How to verify the server certificate before sending any request. */
export type TlsTrust =
  /** The certificate must match the host and be signed by this CA (PEM text or file). */
  | { mode: 'ca'; ca: string }
  | { mode: 'ca'; caFile: string }
  /** The certificate must match one of these SHA-256 fingerprints, in any notation. */
  | { mode: 'fingerprint'; sha256: string | readonly string[] }
  /** Uses the CAs that Node.js trusts. */
  | { mode: 'system' }
  /** Disables verification, which allows credentials to be intercepted. */
  | { mode: 'insecure' };

/** An API token, or a user and password. The token takes precedence. */
export interface ProxmoxCredentials {
  /** The user in the format `name@realm`, such as `root@pam`. */
  user?: string;
  password?: string;
  /** The API token in the format `user@realm!tokenid=secret`. */
  token?: string;
}

/** A cluster's address and credentials. `host` can be the address of any node in the cluster. */
export interface ProxmoxConnection extends ProxmoxCredentials {
  clusterId: string;
  host: string;
  /** The Proxmox API port. Default: 8006. */
  port?: number;
  /** Failover nodes, tried in order. */
  alternatives?: readonly { readonly host: string; readonly port: number }[];
  tls: TlsTrust;
  /** Secret headers for an authenticating reverse proxy, sent with every request. */
  headers?: Readonly<Record<string, string>>;
}

export const defaultPort = 8006;
