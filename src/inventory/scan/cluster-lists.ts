import type { Reason } from '../../domain/reason.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { getPermissions, type Permissions } from '../../proxmox/endpoints/access.ts';
import { listClusterResources, type ClusterResources } from '../../proxmox/endpoints/cluster-resources.ts';
import { getClusterStatus, type ClusterStatus } from '../../proxmox/endpoints/cluster.ts';
import { getVersion } from '../../proxmox/endpoints/nodes.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import { toScanFailure } from '../observation.ts';

/** Results of a scan's status, resource and version requests. */
export interface ClusterLists {
  /** The cluster status; undefined if the request was denied or failed. */
  status?: ClusterStatus;
  /** The resource list; undefined if the cluster is unreachable (see `failure`). */
  resources?: ClusterResources;
  version?: string;
  /** When the TLS certificate of the Proxmox API expires, in epoch milliseconds. */
  certificateEnd?: number;
  failure?: Reason;
  visibility?: Visibility;
}

/** Codes of the connection errors that end a scan immediately. */
const connectionErrorCodes = ['UNREACHABLE', 'TLS_UNTRUSTED', 'TIMEOUT'] as const;

/**
 * Requests the cluster status. This must be the first request of a scan: if the responding node has no
 * quorum, its lists are stale, and this request makes the client switch to another node.
 */
export async function requestStatus(
  client: ProxmoxClient,
  signal?: AbortSignal,
): Promise<PromiseSettledResult<ClusterStatus>> {
  const [status] = await Promise.allSettled([getClusterStatus(client, { signal })]);
  signal?.throwIfAborted();
  return status;
}

/**
 * Returns the connection failure that ends the scan. Returns undefined if the cluster sent any response,
 * including an error response.
 */
export function findConnectionFailure(status: PromiseSettledResult<ClusterStatus>): Reason | undefined {
  const isUnreachable =
    status.status === 'rejected' && isProxmoxError(status.reason, ...connectionErrorCodes);
  return isUnreachable ? toScanFailure(status.reason) : undefined;
}

/**
 * Fetches the resource list and version in two requests, regardless of cluster size. Also fetches permissions
 * if a list is empty.
 */
export async function listCluster(
  client: ProxmoxClient,
  status: PromiseSettledResult<ClusterStatus>,
  signal?: AbortSignal,
): Promise<ClusterLists> {
  const [resources, version] = await Promise.allSettled([
    listClusterResources(client, { signal }),
    getVersion(client, { signal }),
  ]);
  if (resources.status === 'rejected') return { failure: toScanFailure(resources.reason, signal) };
  return {
    visibility: await readVisibility(client, resources.value, signal),
    resources: resources.value,
    status: status.status === 'fulfilled' ? status.value : undefined,
    version: version.status === 'fulfilled' ? version.value.version : undefined,
    certificateEnd: client.certificateEnd(),
    failure: status.status === 'rejected' ? toScanFailure(status.reason, signal) : undefined,
  };
}

/** A privilege required for scanning. If `mustPropagate` is true, it must propagate to child paths. */
interface AuditPrivilege {
  readonly path: string;
  readonly privilege: string;
  readonly mustPropagate: boolean;
}

const guestAudit: AuditPrivilege = { path: '/vms', privilege: requiredTo.readGuests, mustPropagate: true };
const storageAudit: AuditPrivilege = {
  path: '/storage',
  privilege: requiredTo.readStorages,
  mustPropagate: true,
};
const clusterAudit: AuditPrivilege = { path: '/', privilege: requiredTo.readCluster, mustPropagate: false };

/** Indicates whether missing privileges may be hiding the cluster's guests or storages. */
export interface Visibility {
  guestsHidden?: Reason;
  storagesHidden?: Reason;
}

/**
 * Checks the account's permissions if the guest or storage list is empty. Proxmox silently omits what the account may
 * not see (`GET /cluster/resources`), so an empty list does not prove that the cluster is empty.
 */
async function readVisibility(
  client: ProxmoxClient,
  resources: ClusterResources,
  signal?: AbortSignal,
): Promise<Visibility> {
  const { nodes, guests, storages } = resources;
  if (nodes.length === 0 || (guests.length > 0 && storages.length > 0)) return {};
  try {
    const permissions = await getPermissions(client, { signal });
    return computeVisibility(resources, permissions, client.clusterId);
  } catch (error) {
    const { code, message } = toScanFailure(error, signal);
    const reason = `and the account's permissions could not be read: ${message}`;
    return guests.length === 0
      ? { guestsHidden: { code, message: `${describeEmptyList('guests', client.clusterId)}, ${reason}` } }
      : {};
  }
}

/** Determines whether a missing audit privilege could explain an empty guest or storage list. */
export function computeVisibility(
  { guests, storages }: Pick<ClusterResources, 'guests' | 'storages'>,
  permissions: Permissions,
  clusterId: string,
): Visibility {
  const missing = [guestAudit, clusterAudit, storageAudit].filter(
    (privilege) => !isGranted(privilege, permissions),
  );
  const advice = 'Run "template-hub doctor" for the commands that grant these privileges';
  const formatMessage = (resource: string) =>
    `${describeEmptyList(resource, clusterId)}: the account does not have ${missing.map(describePrivilege).join(', ')}. ${advice}`;
  if (guests.length === 0 && missing.includes(guestAudit))
    return { guestsHidden: { code: 'NO_GUESTS_VISIBLE', message: formatMessage('guests') } };
  if (storages.length === 0 && missing.includes(storageAudit))
    return { storagesHidden: { code: 'NO_STORAGES_VISIBLE', message: formatMessage('storages') } };
  return {};
}

function isGranted({ path, privilege, mustPropagate }: AuditPrivilege, permissions: Permissions): boolean {
  const propagates = permissions[path]?.[privilege];
  return propagates !== undefined && (propagates || !mustPropagate);
}

function describeEmptyList(resource: string, clusterId: string): string {
  return `No ${resource} are visible to the Proxmox account on cluster ${clusterId}`;
}

function describePrivilege({ path, privilege, mustPropagate }: AuditPrivilege): string {
  return `${privilege} on ${path}${mustPropagate ? ' and below' : ''}`;
}
