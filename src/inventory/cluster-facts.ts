import type { VmidRule } from '../domain/vmid-rule.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import { getPermissions, listAcl, readPrivileges, type Permissions } from '../proxmox/endpoints/access.ts';
import { listMappings, listNodesInMaintenance } from '../proxmox/endpoints/cluster.ts';
import {
  findNodeVersion,
  listBridges,
  listCpuFlags,
  listMachineVersions,
} from '../proxmox/endpoints/nodes.ts';
import {
  listStorageContent,
  listStorageDefinitions,
  type StorageVolume,
} from '../proxmox/endpoints/storages.ts';
import { getVmidRule } from '../proxmox/endpoints/vmids.ts';
import { ignoreProxmoxError } from '../proxmox/errors.ts';
import type { AccessReading } from '../proxmox/guest-access.ts';
import type { Disk } from '../proxmox/guests/disks.ts';
import type { HostRequirements } from '../proxmox/guests/host-requirements.ts';
import { requiredTo, toNetworkPath } from '../proxmox/privileges.ts';
import { hasBehavior, type Behavior } from '../proxmox/versions.ts';
import type { ObservedStorage } from './observation.ts';

/**
 * Details about a cluster that `/cluster/resources` does not report. Treat a missing entry as unknown: it was
 * either not requested or could not be read.
 */
export interface ClusterFacts {
  /** The bridges and SDN networks that the account may use, by node. */
  bridges: ReadonlyMap<string, ReadonlySet<string>>;
  /** Those of `bridges` that are configured but not applied, as `node/bridge`. */
  pendingBridges: ReadonlySet<string>;
  /** The guests' bridges that may exist although no node lists them, because the account may not see them. */
  hiddenBridges: ReadonlySet<string>;
  /** The volume IDs of the snippet files, keyed by `node/storage`. Omits the storages that would hide them. */
  files: ReadonlyMap<string, ReadonlySet<string>>;
  /** The ISO images on each storage from which a guest boots, keyed by `node/storage`. */
  isos: ReadonlyMap<string, readonly StorageVolume[]>;
  /** The supported QEMU machine versions by node. */
  machines: ReadonlyMap<string, ReadonlySet<string>>;
  /** The CPU flags by node. */
  cpuFlags: ReadonlyMap<string, ReadonlySet<string>>;
  /** The Proxmox VE versions by node. Unlike a scan's, they are never cached, because an upgrade changes what is allowed. */
  versions: ReadonlyMap<string, string>;
  /** Storages that are confirmed not to exist. */
  missingStorages: ReadonlySet<string>;
  /** The nodes that provide each mapped device, keyed by mapping name (such as `pci/gpu`). */
  mappings: ReadonlyMap<string, ReadonlySet<string>>;
  /** The account's privileges by ACL path. */
  privileges: ReadonlyMap<string, ReadonlySet<string>>;
  /** All permissions of the account; undefined if they could not be read. */
  permissions?: Permissions;
  /** Who may use which guest; undefined if that was not requested. */
  access?: AccessReading;
  /** Whether the client logs in as root@pam with a password. */
  isRoot: boolean;
  /** The rule that the datacenter enforces for new VMIDs, if it is known to have one. */
  vmidRule?: VmidRule;
  /** Nodes in HA maintenance mode. */
  maintenance: ReadonlySet<string>;
}

/** The host resources and disks that a guest's configuration references. */
export interface GuestRequirements {
  needs: HostRequirements;
  disks: readonly Pick<Disk, 'drive' | 'storage' | 'volume' | 'cdrom' | 'hostDrive' | 'size'>[];
}

export const unknownFacts: ClusterFacts = {
  bridges: new Map(),
  pendingBridges: new Set(),
  hiddenBridges: new Set(),
  files: new Map(),
  isos: new Map(),
  machines: new Map(),
  cpuFlags: new Map(),
  versions: new Map(),
  missingStorages: new Set(),
  mappings: new Map(),
  privileges: new Map(),
  isRoot: false,
  maintenance: new Set(),
};

export type BridgeFacts = Pick<ClusterFacts, 'bridges' | 'pendingBridges' | 'hiddenBridges'>;

export interface FactsRequest {
  client: ProxmoxClient;
  guests: readonly GuestRequirements[];
  /** Names of the nodes that the guests will be copied from or to. */
  nodes: readonly string[];
  /** Further nodes that hold the guests. Only their ISO images are listed. */
  sourceNodes?: readonly string[];
  storages: readonly ObservedStorage[];
  /** Returns the name that a guest's bridge will have on `nodes`. By default, it keeps its name. */
  mapBridge?: (bridge: string) => string;
  signal?: AbortSignal;
}

/**
 * Fetches the cluster details needed to check whether the guests can be copied to the given nodes. Details
 * that cannot be fetched are omitted.
 */
export async function readClusterFacts(request: FactsRequest): Promise<ClusterFacts> {
  const { client, guests, nodes, mapBridge = (name) => name, signal } = request;
  const needed = guests.flatMap(({ needs }) => needs.networkDevices.map(({ bridge }) => mapBridge(bridge)));
  const queries = listFactQueries(request);
  const queryNodes = (isNeeded: (needs: HostRequirements) => unknown, list: typeof listCpuFlags) =>
    collect(guests.some(({ needs }) => isNeeded(needs)) ? unique(nodes) : [], (node) =>
      ignoreProxmoxError(list(client, node, { signal })),
    );
  const [bridges, files, missingStorages, mappings, privileges, permissions, maintenance] = await Promise.all(
    [
      readBridgeFacts(request, queries.bridges, needed),
      readSnippetFiles(request, queries.files),
      ignoreProxmoxError(findMissingStorages(request, queries.storages)),
      readMappings(request, queries),
      collect(queries.paths, (path) => ignoreProxmoxError(readPrivileges(client, [path], signal))),
      ignoreProxmoxError(getPermissions(client, { signal })),
      ignoreProxmoxError(listNodesInMaintenance(client, { signal })),
    ],
  );
  const machines = await queryNodes(({ machine }) => machine, listMachineVersions);
  const cpuFlags = await queryNodes(({ cpu }) => cpu?.flags.length, listCpuFlags);
  const versions = await readVersions(request);
  const isos = await readIsos(request);
  const vmidRule = await ignoreProxmoxError(getVmidRule(client, { signal }));
  signal?.throwIfAborted();
  return {
    ...bridges,
    files,
    isos,
    machines,
    cpuFlags,
    versions,
    missingStorages: new Set(missingStorages),
    mappings,
    privileges,
    permissions,
    isRoot: client.isRoot,
    vmidRule,
    maintenance: new Set(maintenance),
  };
}

/** Asks every node that has an active storage, because any of them may hold a copy that can be cloned instead. */
async function readVersions({
  client,
  guests,
  storages,
  signal,
}: FactsRequest): Promise<Map<string, string>> {
  const nodes = guests.length > 0 ? unique(storages.flatMap(({ node, active }) => (active ? node : []))) : [];
  const entries = nodes.map(async (node) => {
    const version = await findNodeVersion(client, node, signal);
    return version === undefined ? [] : [[node, version] as const];
  });
  return new Map((await Promise.all(entries)).flat());
}

/** Returns whether a node does not list a bridge or SDN network that the account could see. */
export function lacksBridge({ bridges, hiddenBridges }: BridgeFacts, node: string, bridge: string): boolean {
  return bridges.get(node)?.has(bridge) === false && !hiddenBridges.has(bridge);
}

async function collect(
  keys: readonly string[],
  load: (key: string) => Promise<Iterable<string> | undefined>,
): Promise<Map<string, ReadonlySet<string>>> {
  const results = await Promise.all(keys.map(async (key) => [key, await load(key)] as const));
  return new Map(results.flatMap(([key, names]) => (names ? [[key, new Set(names)] as const] : [])));
}

/**
 * Lists the bridges of `nodes`, and finds out which of the `needed` ones may be hidden. Proxmox lists only those that the
 * account may see (`index` in pve-manager's `API2/Network.pm`). Privileges are the same on every node, so a bridge that
 * one node lists is hidden on none.
 */
export async function readBridgeFacts(
  { client, signal }: Pick<FactsRequest, 'client' | 'signal'>,
  nodes: readonly string[],
  needed: readonly string[],
): Promise<BridgeFacts> {
  const pendingBridges = new Set<string>();
  const bridges = await collect(nodes, async (node) => {
    const listed = await ignoreProxmoxError(listBridges(client, node, { signal }));
    for (const { name, isPending } of listed ?? []) if (isPending) pendingBridges.add(`${node}/${name}`);
    return listed?.map(({ name }) => name);
  });
  const hiddenBridges = new Set<string>();
  for (const bridge of bridges.size > 0 ? unique(needed) : []) {
    if ([...bridges.values()].some((names) => names.has(bridge))) continue;
    if (!(await ignoreProxmoxError(canListBridge(client, bridge, signal)))) hiddenBridges.add(bridge);
  }
  return { bridges, pendingBridges, hiddenBridges };
}

/** The name may be that of a local bridge, or of an SDN network in any zone. A deeper ACL entry may hide either. */
async function canListBridge(client: ProxmoxClient, bridge: string, signal?: AbortSignal): Promise<boolean> {
  const acl = await listAcl(client, { signal });
  const zones = unique(acl.flatMap(({ path }) => /^\/sdn\/zones\/[^/]+/.exec(path)?.[0] ?? []));
  const paths = unique([toNetworkPath(bridge), '/sdn/zones', ...zones.map((zone) => `${zone}/${bridge}`)]);
  const granted = await Promise.all(paths.map((path) => readPrivileges(client, [path], signal)));
  return granted.every((held) => requiredTo.listBridges.some((privilege) => held.has(privilege)));
}

/** Lists the snippets of storages, each given as `node/storage`. Omits those that cannot be listed. */
export function readSnippetFiles(
  { client, signal }: Pick<FactsRequest, 'client' | 'signal'>,
  keys: readonly string[],
): Promise<ClusterFacts['files']> {
  return collect(keys, (key) => ignoreProxmoxError(listFiles(client, key, signal)));
}

/**
 * Lists a storage's snippets. Returns undefined without Datastore.Allocate, which the standard role lacks, because
 * Proxmox then responds with an empty list (`check_volume_access` in pve-storage).
 */
async function listFiles(
  client: ProxmoxClient,
  key: string,
  signal?: AbortSignal,
): Promise<string[] | undefined> {
  const slash = key.indexOf('/');
  const location = { node: key.slice(0, slash), storage: key.slice(slash + 1) };
  const granted = await readPrivileges(client, [`/storage/${location.storage}`], signal);
  if (!granted.has(requiredTo.manageVolumes)) return undefined;
  const volumes = await listStorageContent(client, location, { content: 'snippets', signal });
  return volumes.map(({ volume }) => volume);
}

async function readIsos(request: FactsRequest): Promise<ClusterFacts['isos']> {
  const { client, guests, nodes, sourceNodes = [], storages, signal } = request;
  const names = new Set(guests.flatMap(listBootIsos).map(({ storage }) => storage));
  const asked = new Set([...nodes, ...sourceNodes]);
  const listings = storages
    .filter(({ node, name, active }) => active && names.has(name) && asked.has(node))
    .map(async ({ node, name: storage }) => {
      const volumes = await ignoreProxmoxError(
        listStorageContent(client, { node, storage }, { content: 'iso', signal }),
      );
      return volumes ? [[`${node}/${storage}`, volumes] as const] : [];
    });
  return new Map((await Promise.all(listings)).flat());
}

/** Lists the ISO images in a guest's boot order. `size` is what the configuration says, in bytes. */
export function listBootIsos({ needs: { bootCds = [] }, disks }: GuestRequirements) {
  return bootCds.flatMap(({ drive, isFirst }) => {
    const { storage, volume, size } = disks.find((disk) => disk.drive === drive) ?? {};
    return storage === undefined || volume === undefined ? [] : { drive, isFirst, storage, volume, size };
  });
}

/** Returns those of the named storages that certainly do not exist. */
export async function findMissingStorages(
  request: Pick<FactsRequest, 'client' | 'signal'>,
  names: readonly string[],
): Promise<string[]> {
  const storageNodes = await readStorageNodes(request, names);
  return unique(names).filter((name) => storageNodes.get(name)?.length === 0);
}

/**
 * Reads the nodes to which the named storages are restricted. A storage that certainly does not exist gets an empty
 * list. A storage is omitted if it is defined for all nodes, or if the account lacks the privilege to see it.
 *
 * @throws {ProxmoxError} If a request fails.
 */
export async function readStorageNodes(
  { client, signal }: Pick<FactsRequest, 'client' | 'signal'>,
  names: readonly string[],
): Promise<Map<string, readonly string[]>> {
  const storageNodes = new Map<string, readonly string[]>();
  if (names.length === 0) return storageNodes;
  const defined = await listStorageDefinitions(client, { signal });
  const candidates = unique(names).filter((name) => !defined.some(({ storage }) => storage === name));
  const privileges = await collect(candidates, (name) =>
    readPrivileges(client, [`/storage/${name}`], signal),
  );
  for (const name of candidates)
    if (privileges.get(name)?.has(requiredTo.readStorages)) storageNodes.set(name, []);
  for (const { storage, nodes = [] } of defined)
    if (names.includes(storage) && nodes.length > 0) storageNodes.set(storage, nodes);
  return storageNodes;
}

/**
 * Reads the nodes that provide each resource mapping. An unlisted mapping gets an empty set if the account would be
 * allowed to see it, because it then does not exist. Otherwise, it may only be hidden, and is omitted as unknown.
 */
async function readMappings(
  request: FactsRequest,
  { mappings }: FactQueries,
): Promise<Map<string, ReadonlySet<string>>> {
  const { client, signal } = request;
  const types = [...new Set(mappings.map((name) => name.slice(0, name.indexOf('/'))))];
  const lists = await Promise.all(
    types.map(async (type) => {
      const found = await ignoreProxmoxError(listMappings(client, type, { signal }));
      if (found === undefined) return [];
      const listed = new Map(found.map(({ id, nodes }) => [`${type}/${id}`, new Set(nodes)]));
      for (const name of mappings.filter((item) => item.startsWith(`${type}/`) && !listed.has(item))) {
        const granted = await ignoreProxmoxError(readPrivileges(client, [`/mapping/${name}`], signal));
        if (granted?.has(requiredTo.useMappings)) listed.set(name, new Set());
      }
      return [...listed];
    }),
  );
  return new Map(lists.flat());
}

/** The cluster details to fetch from Proxmox. Each list is sorted and free of duplicates. */
export interface FactQueries {
  /** Names of the nodes whose network bridges must be listed. */
  bridges: string[];
  /** The storages whose snippet files must be listed, each as `node/storage`. */
  files: string[];
  /** Storages that a guest references but that the scan did not find on any node. */
  storages: string[];
  /** Names of the Proxmox resource mappings to look up, such as `pci/gpu`. */
  mappings: string[];
  /** ACL paths on which the account's privileges must be checked. */
  paths: string[];
}

/** Determines which cluster details `readClusterFacts` must fetch for the given guests and nodes. */
export function listFactQueries({ guests, nodes, storages }: Omit<FactsRequest, 'client'>): FactQueries {
  const needs = guests.map((guest) => guest.needs);
  const mappings = needs.flatMap(({ devices }) => devices.flatMap(({ mapping }) => mapping ?? []));
  const files = needs.flatMap((requirements) => requirements.files.map(({ storage }) => storage));
  const seen = new Set(storages.map(({ name }) => name));
  const isoStorages = guests.flatMap(({ disks }) =>
    disks.flatMap(({ cdrom, storage }) => (cdrom && storage !== undefined ? [storage] : [])),
  );
  return {
    bridges: needs.some(({ networkDevices }) => networkDevices.length > 0) ? unique(nodes) : [],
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

/** An extra privilege needed to clone a guest that has the configuration option `key`. */
export interface ClonePrivilege {
  key: string;
  path: string;
  privilege: string;
  /** The resource that requires the privilege, for use in messages. */
  description: string;
  /** Set if older versions of Proxmox VE do not check the privilege. */
  since?: Behavior;
}

/** Returns whether a Proxmox VE version is known to check a privilege. */
export function isEnforced({ since }: ClonePrivilege, version: string | undefined): boolean {
  return since === undefined || (version !== undefined && hasBehavior(version, since));
}

/**
 * Lists the extra privileges for cloning a guest with mapped devices, a custom CPU or the host's CD drive (`clone_vm`
 * in qemu-server checks them).
 */
export function listClonePrivileges({ needs, disks }: GuestRequirements): ClonePrivilege[] {
  const devices = needs.devices.flatMap(({ key, mapping }) => {
    if (mapping === undefined) return [];
    const description = `the mapped device ${mapping}`;
    return [{ key, path: `/mapping/${mapping}`, privilege: requiredTo.useMappings, description }];
  });
  const drives = disks.flatMap(({ drive, hostDrive }) =>
    hostDrive
      ? [{ key: drive, path: '/', privilege: requiredTo.useHostDrive, description: "the host's CD drive" }]
      : [],
  );
  const model = /^custom-(.+)/.exec(needs.cpu?.type ?? '')?.[1];
  if (model === undefined) return [...devices, ...drives];
  const cpu = { key: 'cpu', path: `/mapping/cpu/${model}`, privilege: requiredTo.useMappings };
  return [
    ...devices,
    ...drives,
    { ...cpu, since: 'cpuModelCheck', description: `the custom CPU model ${model}` },
  ];
}
