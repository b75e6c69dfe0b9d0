/** How to verify a cluster's TLS certificate before sending any request. */
export type TlsTrust =
  /** The certificate must be signed by this CA (PEM) and match the host name. */
  | { readonly mode: 'ca'; readonly ca: string }
  /** The certificate must match one of these SHA-256 fingerprints, in any notation. */
  | { readonly mode: 'fingerprint'; readonly sha256: string | readonly string[] }
  /** The certificate must be signed by a CA that Node trusts and match the host name. */
  | { readonly mode: 'system' }
  /** The certificate is not verified, so credentials can be intercepted. */
  | { readonly mode: 'insecure' };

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
