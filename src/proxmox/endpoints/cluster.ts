import { z } from 'zod';
import type { ProxmoxClient } from '../client.ts';
import { parseProperties } from '../guests/host-requirements.ts';
import { buildPath, type CallOptions } from '../http/call.ts';
import { integer, listOf, maybe, maybeFlag, text } from '../lenient-schemas.ts';

export interface ClusterMember {
  name: string;
  /** 0 on a stand-alone node. */
  nodeId: number;
  /** Missing until the node has announced it. */
  ip?: string;
  online: boolean;
  /** The node that answers. */
  local: boolean;
}

export interface ClusterStatus {
  /** The cluster's own name; undefined on a stand-alone node. */
  name?: string;
  /** Whether the cluster may write. A stand-alone node always may. */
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

const statusResponse = z.array(statusRow).transform((rows): ClusterStatus => {
  const cluster = rows.find((one) => one.type === 'cluster');
  const members = rows.filter((one) => one.type === 'node').map(toMember);
  return { name: cluster?.name, quorate: cluster?.quorate ?? true, members };
});

/** Quorum and members. Needs Sys.Audit on /. */
export function getClusterStatus(client: ProxmoxClient, options?: CallOptions): Promise<ClusterStatus> {
  return client.call({ method: 'GET', path: '/cluster/status', schema: statusResponse, ...options });
}

function toMember({ name, nodeid, ip, online, local }: z.output<typeof statusRow>): ClusterMember {
  return { name, nodeId: nodeid ?? 0, ip, online, local };
}

/**
 * The lowest free vmid, or `vmid` itself when it is free. Nothing is reserved by asking.
 * Fails with VMID_TAKEN when `vmid` is not free, NO_FREE_VMID when the range is full.
 */
export function getNextId(
  client: ProxmoxClient,
  { vmid, ...options }: CallOptions & { vmid?: number } = {},
): Promise<number> {
  return client.call({
    method: 'GET',
    path: '/cluster/nextid',
    parameters: { vmid },
    schema: integer,
    ...options,
  });
}

/** `lrm:pve1` says `pve1 (maintenance mode, Fri Nov 27 22:31:42 2026)`. */
const haStatusResponse = listOf(
  z.object({ type: maybe(text), node: maybe(text), status: maybe(text) }),
).transform((rows) =>
  rows.flatMap(({ type, node, status }) =>
    type === 'lrm' && node !== undefined && status?.includes('maintenance') ? [node] : [],
  ),
);

/** Nodes that HA keeps in maintenance mode. Needs Sys.Audit on /. */
export function listNodesInMaintenance(client: ProxmoxClient, options?: CallOptions): Promise<string[]> {
  return client.call({
    method: 'GET',
    path: '/cluster/ha/status/current',
    schema: haStatusResponse,
    ...options,
  });
}

/** What a name stands for on each node that has something under it. */
export interface Mapping {
  id: string;
  nodes: string[];
}

const mappingsResponse = listOf(
  z.object({ id: text, map: maybe(z.array(text)) }).transform(({ id, map = [] }): Mapping => ({
    id,
    nodes: map.flatMap((entry) => parseProperties(entry, '').get('node') ?? []),
  })),
);

/** The mapped devices (or folders) that the caller may see or use. Versions before 8.0 have none (NOT_IMPLEMENTED). */
export function listMappings(client: ProxmoxClient, type: string, options?: CallOptions): Promise<Mapping[]> {
  return client.call({
    method: 'GET',
    path: buildPath('cluster', 'mapping', type),
    schema: mappingsResponse,
    ...options,
  });
}

/** A job of Proxmox's own storage replication. */
export interface ReplicationJob {
  /** `<vmid>-<number>`. */
  id: string;
}

const replicationJobsResponse = listOf(z.object({ id: text }));

/** The cluster's replication jobs, of guests that the caller may audit. A guest with one cannot be deleted. */
export function listReplicationJobs(client: ProxmoxClient, options?: CallOptions): Promise<ReplicationJob[]> {
  return client.call({
    method: 'GET',
    path: '/cluster/replication',
    schema: replicationJobsResponse,
    ...options,
  });
}
