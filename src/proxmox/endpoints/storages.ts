import { z } from 'zod';
import type { ProxmoxClient } from '../client.ts';
import { buildPath, get, type CallOptions } from '../http/call.ts';
import {
  integer,
  listOf,
  maybe,
  maybeFlag,
  number,
  sortedListOf,
  sortedNames,
  text,
} from '../lenient-schemas.ts';

/** A storage's cluster-wide configuration. */
export interface StorageDefinition {
  storage: string;
  type: string;
  content: string[];
  shared: boolean;
  disabled: boolean;
  /** Nodes to which the storage is restricted; undefined means all nodes. */
  nodes?: string[];
}

export interface StorageVolume {
  volume: string;
  content?: string;
  format?: string;
  /** Size of the volume, in bytes. */
  size?: number;
  vmid?: number;
  /** Base volume of a linked clone. The format depends on the storage type. */
  parent?: string;
  /** Creation time in epoch seconds. Not every storage type reports it. */
  ctime?: number;
}

const definition = z
  .object({
    storage: text,
    type: text,
    content: sortedNames,
    shared: maybeFlag,
    disable: maybeFlag,
    nodes: sortedNames,
  })
  .transform(({ disable, nodes, ...rest }): StorageDefinition => ({
    ...rest,
    disabled: disable,
    nodes: nodes.length === 0 ? undefined : nodes,
  }));

const definitionsResponse = sortedListOf(definition, ({ storage }) => storage);

const volume = z
  .object({
    volid: text,
    content: maybe(text),
    format: maybe(text),
    size: maybe(number),
    vmid: maybe(integer),
    parent: maybe(text),
    ctime: maybe(integer),
  })
  .transform(({ volid, ...rest }): StorageVolume => ({ volume: volid, ...rest }));

/**
 * Lists a storage's volumes on one node. Listing disk images requires Datastore.Audit and privileges on the
 * guests that own them.
 */
export function listStorageContent(
  client: ProxmoxClient,
  { node, storage }: { node: string; storage: string },
  { content, vmid, ...options }: CallOptions & { content?: string; vmid?: number } = {},
): Promise<StorageVolume[]> {
  const path = buildPath('nodes', node, 'storage', storage, 'content');
  return client.call(get(path, listOf(volume), { parameters: { content, vmid }, ...options }));
}

/** Lists the configuration of all storages visible to the caller. */
export function listStorageDefinitions(
  client: ProxmoxClient,
  options?: CallOptions,
): Promise<StorageDefinition[]> {
  return client.call(get('/storage', definitionsResponse, options));
}
