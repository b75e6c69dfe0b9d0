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
 * What a cluster says of itself beyond its lists. Whatever is missing here was not asked for or not answered: it is not
 * known, and nothing follows from it.
 */
export interface ClusterFacts {
  /** Bridges and networks by node. */
  bridges: ReadonlyMap<string, ReadonlySet<string>>;
  /** Volume ids of files by `node/storage`. */
  files: ReadonlyMap<string, ReadonlySet<string>>;
  /** Storages that do not exist, for certain. */
  missingStorages: ReadonlySet<string>;
  /** Nodes that have something under a mapped name such as `pci/gpu`. */
  mappings: ReadonlyMap<string, ReadonlySet<string>>;
  /** Our privileges by path. */
  privileges: ReadonlyMap<string, ReadonlySet<string>>;
  /** All that we may do; undefined when it could not be read. */
  permissions?: Permissions;
  /** We log in as root@pam itself. */
  isRoot: boolean;
  /** Nodes in maintenance. */
  maintenance: ReadonlySet<string>;
}

/** What a guest's configuration says of the node that it is to run on. */
export interface GuestRequirements {
  needs: HostRequirements;
  disks: readonly Pick<Disk, 'drive' | 'storage' | 'volume' | 'cdrom' | 'hostDrive'>[];
}

/** Nothing is known. */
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
  /** Guests that something is to be made of. */
  guests: readonly GuestRequirements[];
  /** Nodes that it is to be made on, or to come from. */
  nodes: readonly string[];
  storages: readonly ObservedStorage[];
  signal?: AbortSignal;
}

/** Asks for what these guests need to know of these nodes, and no more. What is not answered stays unknown. */
export async function readClusterFacts(request: FactsRequest): Promise<ClusterFacts> {
  const { client } = request;
  const ask = createOptionalRequest(request);
  const questions = listFactQueries(request);
  const [bridges, files, missingStorages, mappings, privileges, permissions, maintenance] = await Promise.all(
    [
      collect(questions.bridges, (node) => ask((options) => listBridges(client, node, options))),
      collect(questions.files, (key) => ask((options) => listFiles(client, key, options))),
      findMissingStorages(request, questions),
      readMappings(request, questions),
      collect(questions.paths, (path) => ask((options) => readPrivileges(client, path, options))),
      ask((options) => getPermissions(client, options)),
      ask((options) => listNodesInMaintenance(client, options)),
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

type RequestOptions = { signal?: AbortSignal };
type OptionalRequest = <Answer>(
  call: (options: RequestOptions) => Promise<Answer>,
) => Promise<Answer | undefined>;

/** A question that is refused, or not answered, stays open. */
function createOptionalRequest({ signal }: Pick<FactsRequest, 'signal'>): OptionalRequest {
  return async (call) => {
    try {
      return await call({ signal });
    } catch (error) {
      signal?.throwIfAborted();
      if (isProxmoxError(error)) return undefined;
      throw error;
    }
  };
}

async function collect(
  keys: readonly string[],
  ask: (key: string) => Promise<readonly string[] | undefined>,
): Promise<Map<string, ReadonlySet<string>>> {
  const answers = await Promise.all(keys.map(async (key) => [key, await ask(key)] as const));
  return new Map(answers.flatMap(([key, names]) => (names ? [[key, new Set(names)] as const] : [])));
}

async function listFiles(client: ProxmoxClient, key: string, options: RequestOptions): Promise<string[]> {
  const slash = key.indexOf('/');
  const place = { node: key.slice(0, slash), storage: key.slice(slash + 1) };
  const volumes = await listStorageContent(client, place, { content: 'snippets', ...options });
  return volumes.map(({ volume }) => volume);
}

async function readPrivileges(
  client: ProxmoxClient,
  path: string,
  options: RequestOptions,
): Promise<string[]> {
  const held = await getPermissions(client, { path, ...options });
  return Object.keys(held[path] ?? {});
}

/** A storage is gone when it is in no list, although we may see it. */
async function findMissingStorages(
  request: FactsRequest,
  { storages }: FactQueries,
): Promise<ReadonlySet<string>> {
  if (storages.length === 0) return new Set();
  const { client } = request;
  const ask = createOptionalRequest(request);
  const defined = await ask((options) => listStorageDefinitions(client, options));
  const known = new Set(defined?.map(({ storage }) => storage));
  const suspects = defined === undefined ? [] : storages.filter((name) => !known.has(name));
  const privileges = await collect(suspects, (name) =>
    ask((options) => readPrivileges(client, `/storage/${name}`, options)),
  );
  return new Set(suspects.filter((name) => privileges.get(name)?.has('Datastore.Audit')));
}

async function readMappings(
  request: FactsRequest,
  { mappings }: FactQueries,
): Promise<Map<string, ReadonlySet<string>>> {
  const ask = createOptionalRequest(request);
  const types = [...new Set(mappings.map((name) => name.slice(0, name.indexOf('/'))))];
  const lists = await Promise.all(
    types.map(async (type) => {
      const found = await ask((options) => listMappings(request.client, type, options));
      return found?.map(({ id, nodes }) => [`${type}/${id}`, new Set(nodes)] as const) ?? [];
    }),
  );
  return new Map(lists.flat());
}

/** What is to be asked of a cluster, each thing once, sorted. */
export interface FactQueries {
  /** Nodes whose bridges matter. */
  bridges: string[];
  /** `node/storage` whose files matter. */
  files: string[];
  /** Storages that no node has, as far as was seen. */
  storages: string[];
  /** `pci/gpu`. */
  mappings: string[];
  /** Paths of rights. */
  paths: string[];
}

/** What these guests need to know of these nodes. Pure. */
export function listFactQueries({ guests, nodes, storages }: Omit<FactsRequest, 'client'>): FactQueries {
  const needs = guests.map((guest) => guest.needs);
  const mappings = needs.flatMap(({ devices }) => devices.flatMap(({ mapping }) => mapping ?? []));
  const files = needs.flatMap((one) => one.files.map(({ storage }) => storage));
  const seen = new Set(storages.map(({ name }) => name));
  const named = guests.flatMap(({ disks }) =>
    disks.flatMap(({ cdrom, storage }) => (cdrom && storage !== undefined ? [storage] : [])),
  );
  return {
    bridges: needs.some(({ cards }) => cards.length > 0) ? unique(nodes) : [],
    files: unique(
      storages
        .filter(({ node, name, active }) => active && files.includes(name) && nodes.includes(node))
        .map(({ node, name }) => `${node}/${name}`),
    ),
    storages: unique([...files, ...named].filter((name) => !seen.has(name))),
    mappings: unique(mappings),
    paths: unique(guests.flatMap(listClonePrivileges).map(({ path }) => path)),
  };
}

function unique(values: readonly string[]): string[] {
  return [...new Set(values)].sort();
}

/** A privilege that a clone needs because of one line of the configuration. */
export interface ClonePrivilege {
  key: string;
  path: string;
  privilege: string;
  /** What the line says of the guest. */
  description: string;
}

/** Rights that cloning this guest needs beyond those that every clone needs; root's own login needs none. */
export function listClonePrivileges({ needs, disks }: GuestRequirements): ClonePrivilege[] {
  const devices = needs.devices.flatMap(({ key, mapping }) =>
    mapping === undefined
      ? []
      : [
          {
            key,
            path: `/mapping/${mapping}`,
            privilege: 'Mapping.Use',
            description: `the mapped device ${mapping}`,
          },
        ],
  );
  const drives = disks.flatMap(({ drive, hostDrive }) =>
    hostDrive
      ? [{ key: drive, path: '/', privilege: 'Sys.Console', description: "the host's CD drive" }]
      : [],
  );
  return [...devices, ...drives];
}
