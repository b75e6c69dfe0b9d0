import { z } from 'zod';
import { compareStrings } from '../../lib/compare.ts';
import { digest } from '../../lib/digest.ts';
import type { ProxmoxClient } from '../client.ts';
import type { GuestKind } from '../guests/address.ts';
import { get, type CallOptions } from '../http/call.ts';
import {
  flag,
  integer,
  listOf,
  maybe,
  maybeFlag,
  maybeNonEmpty,
  names,
  number,
  sortedNames,
} from '../lenient-schemas.ts';
import { expandContent } from '../storage-types.ts';

/**
 * A guest in `/cluster/resources`. Node, lock, tags and pool are live. Other fields are up to about 14 s old,
 * and absent if the guest is new or its node has not reported for 5 minutes.
 */
export interface GuestResource {
  kind: GuestKind;
  vmid: number;
  node: string;
  /** The guest's status: `running`, `stopped`, another QEMU state, or `unknown` if not reported. */
  status: string;
  name?: string;
  /** Whether the guest is a template, or undefined if that is unknown. */
  template?: boolean;
  tags: string[];
  lock?: string;
  pool?: string;
  cores?: number;
  /** The guest's configured memory, in bytes. */
  memory?: number;
  /** Boot disk size, in bytes. */
  diskSize?: number;
}

export interface NodeResource {
  node: string;
  /**
   * The node's status. `offline` means that the node has dropped out of the cluster, and `unknown` that it is
   * a member but reports no statistics.
   */
  status: string;
  cores?: number;
  /** Used and total memory, in bytes. */
  memoryUsed?: number;
  memory?: number;
}

/** The status of a storage on one node, as listed in `/cluster/resources`. */
export interface StorageResource {
  storage: string;
  node: string;
  available: boolean;
  shared: boolean;
  type?: string;
  /** See `expandContent`. */
  content: string[];
  /** Used space in bytes. */
  used?: number;
  total?: number;
}

export interface ClusterResources {
  guests: GuestResource[];
  nodes: NodeResource[];
  storages: StorageResource[];
}

const row = z.object({
  type: z.string(),
  node: maybeNonEmpty,
  vmid: maybe(integer),
  storage: maybeNonEmpty,
  status: maybeNonEmpty,
  name: maybeNonEmpty,
  template: maybe(flag),
  tags: names,
  lock: maybeNonEmpty,
  pool: maybeNonEmpty,
  maxcpu: maybe(number),
  mem: maybe(number),
  maxmem: maybe(number),
  disk: maybe(number),
  maxdisk: maybe(number),
  shared: maybeFlag,
  plugintype: maybeNonEmpty,
  content: sortedNames,
});

type Row = z.output<typeof row>;

// Every scan parses a row for each guest, which a compiled schema does several times faster.
const resourcesResponse = listOf(z.compile(row)).transform((rows): ClusterResources => ({
  guests: rows.flatMap(toGuest),
  nodes: rows.flatMap(toNode).sort((a, b) => compareStrings(a.node, b.node)),
  storages: rows
    .flatMap(toStorage)
    .sort((a, b) => compareStrings(a.storage, b.storage) || compareStrings(a.node, b.node)),
}));

/**
 * Lists the cluster's guests, nodes and storages, optionally filtered by `type`. Proxmox silently omits
 * resources that the caller may not audit.
 */
export function listClusterResources(
  client: ProxmoxClient,
  { type, ...options }: CallOptions & { type?: 'vm' | 'node' | 'storage' } = {},
): Promise<ClusterResources> {
  return client.call(get('/cluster/resources', resourcesResponse, { parameters: { type }, ...options }));
}

/**
 * Lists the nodes, the storages and the templates. Most rows of a large cluster are regular guests, which are dropped
 * without being validated.
 *
 * @param options.vmids - Further guests to include, whatever they are listed as.
 */
export function listTemplateResources(
  client: ProxmoxClient,
  { vmids, ...options }: CallOptions & { vmids: ReadonlySet<number> },
): Promise<ClusterResources> {
  const response = z.preprocess((rows) => selectTemplateRows(rows, vmids), resourcesResponse);
  return client.call(get('/cluster/resources', response, options));
}

/**
 * Works like `listTemplateResources`, and adds a digest of the response without its usage figures and content types.
 * If that is `knownDigest`, nothing is validated and `resources` is undefined.
 *
 * @param options.guestNames - Also includes the guests that have one of these names.
 */
export async function pollTemplateResources(
  client: ProxmoxClient,
  {
    vmids,
    guestNames,
    knownDigest,
    ...options
  }: CallOptions & { vmids: ReadonlySet<number>; guestNames?: readonly string[]; knownDigest?: string },
): Promise<{ digest?: string; resources?: ClusterResources }> {
  let found: string | undefined;
  const isKnown = () => found !== undefined && found === knownDigest;
  const response = z.preprocess((all) => {
    const rows = selectTemplateRows(all, vmids, guestNames);
    found = Array.isArray(rows) ? digest(rows.map(formatSteadyValues).sort()) : undefined;
    return isKnown() ? [] : rows;
  }, resourcesResponse);
  const resources = await client.call(get('/cluster/resources', response, options));
  return { digest: found, resources: isKnown() ? undefined : resources };
}

function selectTemplateRows(
  rows: unknown,
  vmids: ReadonlySet<number>,
  guestNames: readonly unknown[] = [],
): unknown {
  const isNeeded = (found: unknown) => {
    if (typeof found !== 'object' || found === null || !('vmid' in found)) return true;
    if ('name' in found && guestNames.includes(found.name)) return true;
    // `template` is 0 or 1, as a number or a string.
    return vmids.has(Number(found.vmid)) || ('template' in found && Number(found.template) !== 0);
  };
  return Array.isArray(rows) ? rows.filter(isNeeded) : rows;
}

/** Content types come in random order, as do the rows. A ZFS storage's size varies with the use of its pool. */
const guestFields = Object.keys(row.omit({ mem: true, disk: true, content: true }).shape);
const otherFields = guestFields.filter((field) => field !== 'maxdisk');

function formatSteadyValues(found: unknown): string {
  if (typeof found !== 'object' || found === null) return '';
  const fields = 'vmid' in found ? guestFields : otherFields;
  return JSON.stringify(fields.map((field): unknown => Reflect.get(found, field)));
}

function toGuest(found: Row): GuestResource[] {
  const { type, vmid, node, status = 'unknown', name, template, tags, lock, pool } = found;
  if ((type !== 'qemu' && type !== 'lxc') || vmid === undefined || node === undefined) return [];
  const figures = { cores: found.maxcpu, memory: found.maxmem, diskSize: found.maxdisk };
  return [{ kind: type, vmid, node, status, name, template, tags, lock, pool, ...figures }];
}

function toNode({ type, node, status = 'unknown', maxcpu, mem, maxmem }: Row): NodeResource[] {
  if (type !== 'node' || node === undefined) return [];
  return [{ node, status, cores: maxcpu, memoryUsed: mem, memory: maxmem }];
}

function toStorage(found: Row): StorageResource[] {
  const { type, storage, node, status, shared, plugintype, disk, maxdisk } = found;
  if (type !== 'storage' || storage === undefined || node === undefined) return [];
  const available = status === 'available';
  const content = expandContent(found.content);
  return [{ storage, node, available, shared, type: plugintype, content, used: disk, total: maxdisk }];
}
