import type { TlsTrust } from '../../lib/endpoint.ts';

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
