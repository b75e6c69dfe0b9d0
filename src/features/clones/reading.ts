/**
 * Reads the configuration of every guest in a cluster, with one request per guest and three others. A template that may
 * have an old volume takes one more per node.
 */
import { findBaseVmid, isBackedBy } from '../../guests/index.ts';
import { sleepUnlessAborted } from '../../lib/clock.ts';
import { createLimiter } from '../../lib/concurrency.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { getPermissions, listAcl } from '../../proxmox/endpoints/access.ts';
import { listClusterResources, type GuestResource } from '../../proxmox/endpoints/cluster-resources.ts';
import { getGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { listNodeTasks, type TaskStatus } from '../../proxmox/endpoints/tasks.ts';
import { ignoreProxmoxError, isProxmoxError } from '../../proxmox/errors.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import type { ClusterReading } from './plan/report.ts';

/** The limit on concurrent configuration requests. A client allows five, so two remain for running copies. */
const maxInFlight = 3;

const clusterFailures = ['UNREACHABLE', 'TIMEOUT', 'TLS_UNTRUSTED', 'UNAUTHENTICATED'] as const;

/** How long a reading is reused after it has finished. */
const reuseMs = 60_000;

/**
 * Returns a function whose callers share one reading. A reading continues if its callers give up, so that the next one
 * gets its result. A failure is not reused.
 */
export function shareReading(client: ProxmoxClient, signal?: AbortSignal): () => Promise<ClusterReading> {
  let shared: Promise<ClusterReading> | undefined;
  const drop = () => {
    shared = undefined;
  };
  return () => {
    if (shared) return shared;
    shared = readCluster(client, signal);
    // A timer frees the configurations, of which there may be thousands, even if nobody asks again.
    void shared.then(() => sleepUnlessAborted(client.clock, reuseMs, signal)).then(drop, drop);
    return shared;
  };
}

/** @throws {ProxmoxError} If the cluster is unreachable or rejects the account, even halfway through. */
async function readCluster(client: ProxmoxClient, signal?: AbortSignal): Promise<ClusterReading> {
  const readAt = new Date(client.clock.now());
  const { guests, nodes, storages } = await listClusterResources(client, { signal });
  const seesAllGuests = client.isRoot || (await canSeeAllGuests(client, signal));
  const offline = new Set(nodes.filter(({ status }) => status === 'offline').map(({ node }) => node));
  const limiter = createLimiter(maxInFlight);
  let failure: unknown;
  const readGuest = async (guest: GuestResource) => {
    if (failure || offline.has(guest.node)) return guest;
    try {
      return { ...guest, config: await getGuestConfig(client, guest, { signal }) };
    } catch (error) {
      if (isProxmoxError(error, 'NODE_UNREACHABLE')) offline.add(guest.node);
      else if (isProxmoxError(error, ...clusterFailures) || !isProxmoxError(error)) failure = error;
      // A guest that was not found counts as unreadable too, because it may have migrated.
      return guest;
    }
  };
  const sorted = guests.toSorted((a, b) => a.vmid - b.vmid);
  const read = await Promise.all(sorted.map((guest) => limiter.run(() => readGuest(guest))));
  if (failure) throw failure;
  const online = nodes.filter(({ node }) => !offline.has(node));
  const histories = new Map<number, TaskStatus[]>();
  for (const vmid of listTemplatesWithOldVolumes(read)) {
    const lists = online.map(({ node }) => limiter.run(() => listNodeTasks(client, node, { vmid, signal })));
    histories.set(vmid, (await ignoreProxmoxError(Promise.all(lists)))?.flat() ?? []);
  }
  return { readAt, guests: read, storages, offlineNodes: [...offline].sort(), seesAllGuests, histories };
}

/** Returns the VMIDs of the templates that lack a base volume which is named after them and backs a linked clone. */
function listTemplatesWithOldVolumes(guests: ClusterReading['guests']): number[] {
  const linkedDisks = Map.groupBy(
    guests.flatMap(({ config }) => config?.disks ?? []),
    findBaseVmid,
  );
  return guests.flatMap(({ vmid, config }) => {
    if (!config?.template) return [];
    const linked = linkedDisks.get(vmid) ?? [];
    return linked.every((disk) => config.disks.some((base) => isBackedBy(disk, base))) ? [] : vmid;
  });
}

/** An ACL entry on a guest replaces the privileges from `/vms`, and NoAccess on its pool cancels them. */
async function canSeeAllGuests(client: ProxmoxClient, signal?: AbortSignal): Promise<boolean> {
  const held = await getPermissions(client, { signal });
  if (!held['/vms']?.[requiredTo.readGuests]) return false;
  // The permissions omit a path on which the account has no privilege, so only the ACL shows it.
  const entries = (await ignoreProxmoxError(listAcl(client, { signal }), 'FORBIDDEN')) ?? [];
  const hasHiddenPool = entries.some(
    ({ path, role }) =>
      path.startsWith('/pool') && role === 'NoAccess' && Object.keys(held[path] ?? {}).length === 0,
  );
  const hasHiddenGuest = [...Object.keys(held), ...entries.map(({ path }) => path)].some(
    (path) => path.startsWith('/vms/') && held[path]?.[requiredTo.readGuests] === undefined,
  );
  return !hasHiddenPool && !hasHiddenGuest;
}
