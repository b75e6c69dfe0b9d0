import type { ProxmoxClient } from '../proxmox/client.ts';
import { getPermissions, type Permissions } from '../proxmox/endpoints/access.ts';
import { listMappings, listNodesInMaintenance } from '../proxmox/endpoints/cluster.ts';
import { listBridges } from '../proxmox/endpoints/nodes.ts';
import { listStorageContent, listStorageDefinitions } from '../proxmox/endpoints/storages.ts';
import { isProxmoxError } from '../proxmox/errors.ts';
import type { Disk } from '../proxmox/guests/disks.ts';
import type { HostRequirements } from '../proxmox/guests/host-requirements.ts';
import type { ObservedStorage } from './observation.ts';

/**
 * Cluster data that the resource lists do not include. A missing entry was not requested or could not be
 * read, so it must be treated as unknown.
 */
export interface ClusterFacts {
  /** Bridge and SDN network names by node. */
  bridges: ReadonlyMap<string, ReadonlySet<string>>;
  /** Volume IDs of snippet files by `node/storage`. */
  files: ReadonlyMap<string, ReadonlySet<string>>;
  /** Storages that are confirmed not to exist. */
  missingStorages: ReadonlySet<string>;
  /** Nodes that provide each resource mapping, such as `pci/gpu`. */
  mappings: ReadonlyMap<string, ReadonlySet<string>>;
  /** The account's privileges by ACL path. */
  privileges: ReadonlyMap<string, ReadonlySet<string>>;
  /** All permissions of the account; undefined if they could not be read. */
  permissions?: Permissions;
  /** True if the client logs in as root@pam with a password. */
  isRoot: boolean;
  /** Nodes in HA maintenance mode. */
  maintenance: ReadonlySet<string>;
}

/** The host resources and disks that a guest's configuration references. */
export interface GuestRequirements {
  needs: HostRequirements;
  disks: readonly Pick<Disk, 'drive' | 'storage' | 'volume' | 'cdrom' | 'hostDrive'>[];
}

export const unknownFacts: ClusterFacts = {
  bridges: new Map(),
  files: new Map(),
  missingStorages: new Set(),
  mappings: new Map(),
  privileges: new Map(),
  isRoot: false,
  maintenance: new Set(),
};

export interface FactsRequest {
  client: ProxmoxClient;
  guests: readonly GuestRequirements[];
  /** Source and target nodes. */
  nodes: readonly string[];
  storages: readonly ObservedStorage[];
  signal?: AbortSignal;
}

/**
 * Fetches only the facts needed to place the guests on the nodes. A failed request leaves its fact unknown.
 */
export async function readClusterFacts(request: FactsRequest): Promise<ClusterFacts> {
  const { client, signal } = request;
  const queries = listFactQueries(request);
  const [bridges, files, missingStorages, mappings, privileges, permissions, maintenance] = await Promise.all(
    [
      collect(queries.bridges, (node) => tryRequest(listBridges(client, node, { signal }), signal)),
      collect(queries.files, (key) => tryRequest(listFiles(client, key, signal), signal)),
      findMissingStorages(request, queries),
      readMappings(request, queries),
      collect(queries.paths, (path) => tryRequest(readPrivileges(client, path, signal), signal)),
      tryRequest(getPermissions(client, { signal }), signal),
      tryRequest(listNodesInMaintenance(client, { signal }), signal),
    ],
  );
  return {
    bridges: new Map([...bridges].filter(([, names]) => names.size > 0)),
    files,
    missingStorages,
    mappings,
    privileges,
    permissions,
    isRoot: client.isRoot,
    maintenance: new Set(maintenance),
  };
}

/** Resolves to undefined on a Proxmox error. */
async function tryRequest<Value>(request: Promise<Value>, signal?: AbortSignal): Promise<Value | undefined> {
  try {
    return await request;
  } catch (error) {
    signal?.throwIfAborted();
    if (isProxmoxError(error)) return undefined;
    throw error;
  }
}

async function collect(
  keys: readonly string[],
  load: (key: string) => Promise<readonly string[] | undefined>,
): Promise<Map<string, ReadonlySet<string>>> {
  const results = await Promise.all(keys.map(async (key) => [key, await load(key)] as const));
  return new Map(results.flatMap(([key, names]) => (names ? [[key, new Set(names)] as const] : [])));
}

async function listFiles(client: ProxmoxClient, key: string, signal?: AbortSignal): Promise<string[]> {
  const slash = key.indexOf('/');
  const location = { node: key.slice(0, slash), storage: key.slice(slash + 1) };
  const volumes = await listStorageContent(client, location, { content: 'snippets', signal });
  return volumes.map(({ volume }) => volume);
}

async function readPrivileges(client: ProxmoxClient, path: string, signal?: AbortSignal): Promise<string[]> {
  const permissions = await getPermissions(client, { path, signal });
  return Object.keys(permissions[path] ?? {});
}

/** Finds storages that are not listed even though the account is allowed to audit them. */
async function findMissingStorages(
  request: FactsRequest,
  { storages }: FactQueries,
): Promise<ReadonlySet<string>> {
  if (storages.length === 0) return new Set();
  const { client, signal } = request;
  const defined = await tryRequest(listStorageDefinitions(client, { signal }), signal);
  const definedNames = new Set(defined?.map(({ storage }) => storage));
  const candidates = defined === undefined ? [] : storages.filter((name) => !definedNames.has(name));
  const privileges = await collect(candidates, (name) =>
    tryRequest(readPrivileges(client, `/storage/${name}`, signal), signal),
  );
  return new Set(candidates.filter((name) => privileges.get(name)?.has('Datastore.Audit')));
}

async function readMappings(
  request: FactsRequest,
  { mappings }: FactQueries,
): Promise<Map<string, ReadonlySet<string>>> {
  const { client, signal } = request;
  const types = [...new Set(mappings.map((name) => name.slice(0, name.indexOf('/'))))];
  const lists = await Promise.all(
    types.map(async (type) => {
      const found = await tryRequest(listMappings(client, type, { signal }), signal);
      return found?.map(({ id, nodes }) => [`${type}/${id}`, new Set(nodes)] as const) ?? [];
    }),
  );
  return new Map(lists.flat());
}

/** The facts to fetch. Each list is sorted and free of duplicates. */
export interface FactQueries {
  /** Nodes whose bridges are needed. */
  bridges: string[];
  /** `node/storage` keys whose files are needed. */
  files: string[];
  /** Referenced storages that the scan found on no node. */
  storages: string[];
  /** Resource mappings, such as `pci/gpu`. */
  mappings: string[];
  /** ACL paths on which the account's privileges must be checked. */
  paths: string[];
}

/** Determines which facts are needed to place the guests on the nodes. */
export function listFactQueries({ guests, nodes, storages }: Omit<FactsRequest, 'client'>): FactQueries {
  const needs = guests.map((guest) => guest.needs);
  const mappings = needs.flatMap(({ devices }) => devices.flatMap(({ mapping }) => mapping ?? []));
  const files = needs.flatMap((requirements) => requirements.files.map(({ storage }) => storage));
  const seen = new Set(storages.map(({ name }) => name));
  const isoStorages = guests.flatMap(({ disks }) =>
    disks.flatMap(({ cdrom, storage }) => (cdrom && storage !== undefined ? [storage] : [])),
  );
  return {
    bridges: needs.some(({ cards }) => cards.length > 0) ? unique(nodes) : [],
    files: unique(
      storages
        .filter(({ node, name, active }) => active && files.includes(name) && nodes.includes(node))
        .map(({ node, name }) => `${node}/${name}`),
    ),
    storages: unique([...files, ...isoStorages].filter((name) => !seen.has(name))),
    mappings: unique(mappings),
    paths: unique(guests.flatMap(listClonePrivileges).map(({ path }) => path)),
  };
}

function unique(values: readonly string[]): string[] {
  return [...new Set(values)].sort();
}

/** A privilege required for cloning because of one configuration option. */
export interface ClonePrivilege {
  key: string;
  path: string;
  privilege: string;
  /** The resource that requires the privilege, for use in messages. */
  description: string;
}

/**
 * Lists the extra privileges required to clone this guest. They do not apply to a root@pam password login.
 */
export function listClonePrivileges({ needs, disks }: GuestRequirements): ClonePrivilege[] {
  const devices = needs.devices.flatMap(({ key, mapping }) => {
    if (mapping === undefined) return [];
    const description = `the mapped device ${mapping}`;
    return [{ key, path: `/mapping/${mapping}`, privilege: 'Mapping.Use', description }];
  });
  const drives = disks.flatMap(({ drive, hostDrive }) =>
    hostDrive
      ? [{ key: drive, path: '/', privilege: 'Sys.Console', description: "the host's CD drive" }]
      : [],
  );
  return [...devices, ...drives];
}
