import type { ProxmoxClient } from '../../proxmox/client.ts';
import { getPermissions, type Permissions } from '../../proxmox/endpoints/access.ts';
import { listClusterResources, type ClusterResources } from '../../proxmox/endpoints/cluster-resources.ts';
import { getClusterStatus, type ClusterStatus } from '../../proxmox/endpoints/cluster.ts';
import { getVersion } from '../../proxmox/endpoints/nodes.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import { toScanFailure, type ScanFailure } from '../observation.ts';

/** What the three list calls of a scan said. */
export interface ClusterLists {
  /** Undefined when we may not ask, or were not answered. */
  status?: ClusterStatus;
  /** Undefined: the cluster counts as unreachable, and `failure` says why. */
  resources?: ClusterResources;
  version?: string;
  /** End of the certificate that was shown, epoch milliseconds. */
  certificateEnd?: number;
  failure?: ScanFailure;
  /** What the account is not shown. */
  visibility?: Visibility;
}

/** Nobody answers one question, so nobody is asked the next. */
const connectionErrorCodes = ['UNREACHABLE', 'TLS_UNTRUSTED', 'TIMEOUT'] as const;

/**
 * Asks a cluster for its status, before anything else: of several addresses this question leaves the one whose node has no
 * quorum, and so no true lists.
 */
export async function requestStatus(
  client: ProxmoxClient,
  signal?: AbortSignal,
): Promise<PromiseSettledResult<ClusterStatus>> {
  const [status] = await Promise.allSettled([getClusterStatus(client, { signal })]);
  signal?.throwIfAborted();
  return status;
}

/** Why nothing else is asked; undefined where the cluster answered, if only to refuse. */
export function findConnectionFailure(status: PromiseSettledResult<ClusterStatus>): ScanFailure | undefined {
  const isSilent = status.status === 'rejected' && isProxmoxError(status.reason, ...connectionErrorCodes);
  return isSilent ? toScanFailure(status.reason) : undefined;
}

/**
 * Besides the status, the only two calls that a scan makes whatever the number of nodes and guests; another asks for our
 * rights where a list is empty.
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

/** A right that looking at a cluster needs; `below`: on everything below the path as well. */
interface AuditPrivilege {
  readonly path: string;
  readonly privilege: string;
  readonly below: boolean;
}

const guestAudit: AuditPrivilege = { path: '/vms', privilege: 'VM.Audit', below: true };
const storageAudit: AuditPrivilege = { path: '/storage', privilege: 'Datastore.Audit', below: true };
const clusterAudit: AuditPrivilege = { path: '/', privilege: 'Sys.Audit', below: false };

/** What an account cannot see, though its rights and not the cluster may be why. */
export interface Visibility {
  /** No guest at all is shown: nothing of this cluster is known. */
  guestsHidden?: ScanFailure;
  /** Something else is hidden. */
  storagesHidden?: ScanFailure;
}

/**
 * Lists are cut to what an account may see, without a word. Where one that is never empty (or seldom) is, the account's
 * rights tell whether there is nothing, or nothing that it may see; they are asked for only then.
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
    const why = `and what it may see could not be asked for: ${message}`;
    return guests.length === 0
      ? { guestsHidden: { code, message: `${describeEmptyList('guests', client.clusterId)}, ${why}` } }
      : {};
  }
}

/** The rule of `readVisibility`: what is not shown is hidden unless the right to see it is held. */
export function computeVisibility(
  { guests, storages }: Pick<ClusterResources, 'guests' | 'storages'>,
  permissions: Permissions,
  clusterId: string,
): Visibility {
  const missing = [guestAudit, clusterAudit, storageAudit].filter((right) => !isGranted(right, permissions));
  const advice = `hub doctor --cluster ${clusterId} names the commands that give what is missing`;
  const tell = (what: string) =>
    `${describeEmptyList(what, clusterId)}: ${missing.map(describePrivilege).join(', ')} missing. ${advice}`;
  if (guests.length === 0 && missing.includes(guestAudit))
    return { guestsHidden: { code: 'NO_GUESTS_VISIBLE', message: tell('guests') } };
  if (storages.length === 0 && missing.includes(storageAudit))
    return { storagesHidden: { code: 'NO_STORAGES_VISIBLE', message: tell('storages') } };
  return {};
}

function isGranted({ path, privilege, below }: AuditPrivilege, permissions: Permissions): boolean {
  const propagates = permissions[path]?.[privilege];
  return propagates !== undefined && (propagates || !below);
}

function describeEmptyList(what: string, clusterId: string): string {
  return `The account sees no ${what} on cluster ${clusterId}`;
}

function describePrivilege({ path, privilege, below }: AuditPrivilege): string {
  return `${privilege} on ${path}${below ? ' and below' : ''}`;
}
