import { z } from 'zod';
import type { ProxmoxClient } from '../client.ts';
import { buildPath, type CallOptions } from '../http/call.ts';
import { integer, listOf, maybe, maybeFlag, names, number, text } from '../lenient-schemas.ts';

/** A storage as the cluster defines it. */
export interface StorageDefinition {
  storage: string;
  type: string;
  content: string[];
  shared: boolean;
  disabled: boolean;
  /** Nodes it is limited to; undefined means all. */
  nodes?: string[];
}

/** A volume on a storage. */
export interface StorageVolume {
  volume: string;
  content?: string;
  format?: string;
  /** Bytes. */
  size?: number;
  vmid?: number;
  /** What a linked clone stands on, in the storage type's own spelling. */
  parent?: string;
}

const definition = z
  .object({
    storage: text,
    type: text,
    content: names,
    shared: maybeFlag,
    disable: maybeFlag,
    nodes: names,
  })
  .transform(({ disable, nodes, ...rest }): StorageDefinition => ({
    ...rest,
    disabled: disable,
    nodes: nodes.length === 0 ? undefined : nodes,
  }));

const volume = z
  .object({
    volid: text,
    content: maybe(text),
    format: maybe(text),
    size: maybe(number),
    vmid: maybe(integer),
    parent: maybe(text),
  })
  .transform(({ volid, ...rest }): StorageVolume => ({ volume: volid, ...rest }));

/** The volumes of a storage on one node. Images need Datastore.Audit and rights on their guests. */
export function listStorageContent(
  client: ProxmoxClient,
  { node, storage }: { node: string; storage: string },
  { content, vmid, ...options }: CallOptions & { content?: string; vmid?: number } = {},
): Promise<StorageVolume[]> {
  const path = buildPath('nodes', node, 'storage', storage, 'content');
  return client.call({
    method: 'GET',
    path,
    parameters: { content, vmid },
    schema: listOf(volume),
    ...options,
  });
}

/** The definitions of all storages the caller may see. */
export function listStorageDefinitions(
  client: ProxmoxClient,
  options?: CallOptions,
): Promise<StorageDefinition[]> {
  return client.call({ method: 'GET', path: '/storage', schema: listOf(definition), ...options });
}
