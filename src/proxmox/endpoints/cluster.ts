import { z } from 'zod';
import { compareStrings } from '../../lib/compare.ts';
import type { ProxmoxClient } from '../client.ts';
import { parseProperties } from '../guests/host-requirements.ts';
import { buildPath, get, type CallOptions } from '../http/call.ts';
import {
  flag,
  integer,
  listOf,
  maybe,
  maybeFlag,
  maybeNonEmpty,
  names,
  sortedListOf,
  text,
} from '../lenient-schemas.ts';

export interface ClusterMember {
  name: string;
  /** The node's ID in the cluster, or 0 on a standalone node. */
  nodeId: number;
  /** The node's IP address. Undefined until the node has announced it to the cluster. */
  ip?: string;
  online: boolean;
  /** Whether this is the node that handled the request. */
  local: boolean;
}

export interface ClusterStatus {
  /** The cluster's name; undefined on a standalone node. */
  name?: string;
  /** Whether the cluster has quorum and accepts writes. Always true on a standalone node. */
  quorate: boolean;
  members: ClusterMember[];
}

const statusRow = z.object({
  type: z.string(),
  name: text,
  nodeid: maybe(integer),
  ip: maybe(text),
  online: maybeFlag,
  local: maybeFlag,
  quorate: maybeFlag,
});

export const statusResponse = z.array(statusRow).transform((rows): ClusterStatus => {
  const cluster = rows.find((row) => row.type === 'cluster');
  const members = rows
    .filter((row) => row.type === 'node')
    .map(toMember)
    .sort((a, b) => compareStrings(a.name, b.name));
  return { name: cluster?.name, quorate: cluster?.quorate ?? true, members };
});

/** Fetches the cluster's quorum status and member nodes. Requires the Sys.Audit privilege on `/`. */
export function getClusterStatus(client: ProxmoxClient, options?: CallOptions): Promise<ClusterStatus> {
  return client.call(get('/cluster/status', statusResponse, options));
}

function toMember({ name, nodeid, ip, online, local }: z.output<typeof statusRow>): ClusterMember {
  return { name, nodeId: nodeid ?? 0, ip, online, local };
}

/**
 * The HA status response. An `lrm` row has a status such as `pve1 (maintenance mode, Fri Nov 27 22:31:42
 * 2026)`.
 */
const haStatusResponse = listOf(
  z.object({ type: maybe(text), node: maybe(text), status: maybe(text) }),
).transform((rows) =>
  rows.flatMap(({ type, node, status }) =>
    type === 'lrm' && node !== undefined && status?.includes('maintenance') ? [node] : [],
  ),
);

/** Lists the nodes in HA maintenance mode. Requires Sys.Audit on /. */
export function listNodesInMaintenance(client: ProxmoxClient, options?: CallOptions): Promise<string[]> {
  return client.call(get('/cluster/ha/status/current', haStatusResponse, options));
}

const haResourcesResponse = listOf(z.object({ sid: text })).transform((rows) =>
  rows.map(({ sid }) => Number(sid.split(':')[1])),
);

/**
 * Lists the VMIDs of all HA resources. Proxmox refuses to delete any of them, although a guest's status reports
 * a resource in the state `ignored` as unmanaged. Requires Sys.Audit on /.
 */
export function listHaResources(client: ProxmoxClient, options?: CallOptions): Promise<number[]> {
  return client.call(get('/cluster/ha/resources', haResourcesResponse, options));
}

/** A cluster-wide name for a host device or directory, and the nodes that provide that resource. */
export interface Mapping {
  id: string;
  nodes: string[];
}

const mappingsResponse = sortedListOf(
  z.object({ id: text, map: maybe(z.array(text)) }).transform(({ id, map = [] }): Mapping => ({
    id,
    nodes: map.flatMap((entry) => parseProperties(entry, '').get('node') ?? []),
  })),
  ({ id }) => id,
);

/**
 * Lists the device or directory mappings visible to the caller. Fails with `NOT_IMPLEMENTED` before Proxmox
 * VE 8.0.
 */
export function listMappings(client: ProxmoxClient, type: string, options?: CallOptions): Promise<Mapping[]> {
  return client.call(get(buildPath('cluster', 'mapping', type), mappingsResponse, options));
}

/** A Proxmox storage replication job. */
export interface ReplicationJob {
  /** The job ID, in the format `<vmid>-<number>`. */
  id: string;
}

const replicationJobsResponse = listOf(z.object({ id: text }));

/**
 * Lists the storage replication jobs of guests that the caller may audit. Such a job blocks deletion of its
 * guest.
 */
export function listReplicationJobs(client: ProxmoxClient, options?: CallOptions): Promise<ReplicationJob[]> {
  return client.call(get('/cluster/replication', replicationJobsResponse, options));
}

const vmidList = names.transform((list) => list.map(Number));

const backupJobSchema = z
  .object({
    id: text,
    enabled: maybe(flag).transform((enabled) => enabled ?? true),
    node: maybeNonEmpty,
    pool: maybeNonEmpty,
    vmid: vmidList,
    all: maybeFlag,
    exclude: vmidList,
  })
  // For vzdump, `exclude` implies `all`.
  .transform((job) => ({ ...job, all: !job.pool && (job.all || job.exclude.length > 0) }));

/** A job selects the guests in `pool`, those in `vmid`, or `all` but `exclude`. `node` narrows any of these. */
export type BackupJob = z.output<typeof backupJobSchema>;

const backupJobsResponse = sortedListOf(backupJobSchema, ({ id }) => id);

/** Lists the scheduled backup jobs. Requires Sys.Audit on `/`. */
export function listBackupJobs(client: ProxmoxClient): Promise<BackupJob[]> {
  return client.call(get('/cluster/backup', backupJobsResponse));
}
