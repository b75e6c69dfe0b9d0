/** The defaults that several modules apply or show. Any other default is defined beside its setting. */

/** The port of the Proxmox API. */
export const defaultProxmoxPort = 8006;

/** The port on which the server and the demo listen. */
export const defaultServerPort = 8080;

/**
 * The range for new copies if none is configured, far above the VMIDs that Proxmox offers for new guests. If the
 * datacenter enforces another range, see `listCopyRanges`.
 */
export const defaultVmidRange = { first: 90_000, last: 99_999 } as const;

/** The lifetime of an API token that is created in the CLI or the dashboard. */
export const defaultTokenDays = 90;

/** The number of versions that a new family keeps if it is built from a cloud image. */
export const defaultKeptVersions = 3;

/** Days between scheduling an original for removal and removing it. */
export const defaultGraceDays = 30;
