import { z } from 'zod';
import type { ProxmoxClient } from '../client.ts';
import { guestPath, type GuestAddress } from '../guests/address.ts';
import { parseDisks, type Disk } from '../guests/disks.ts';
import { get, type CallOptions, type ParameterValue } from '../http/call.ts';
import {
  flag,
  integer,
  maybe,
  maybeFlag,
  maybeNonEmpty,
  names,
  nothing,
  sortKeys,
  text,
} from '../lenient-schemas.ts';

/** A guest's configuration, with commonly used fields parsed and raw values in `options`. */
export interface GuestConfig {
  /** A VM's name or a container's host name. */
  name?: string;
  description?: string;
  template: boolean;
  tags: string[];
  /** SHA-1 of the configuration file. Pass it with an update to detect concurrent changes. */
  digest: string;
  lock?: string;
  /** Whether the guest is protected from deletion. Clones inherit this flag. */
  protection: boolean;
  ostype?: string;
  cores?: number;
  sockets?: number;
  /** The guest's configured memory, in MiB. */
  memory?: number;
  /** Name of the snapshot on which the guest's current state is based. */
  parent?: string;
  /** Creation time, in epoch seconds (VMs only). */
  createdAt?: number;
  /** The VM's UUID, which Proxmox regenerates for every clone. Containers have none. */
  uuid?: string;
  disks: Disk[];
  /** All scalar options in the guest configuration, converted to strings. */
  options: Readonly<Record<string, string>>;
}

const configFields = z.object({
  name: maybeNonEmpty,
  hostname: maybeNonEmpty,
  description: maybe(text),
  template: maybeFlag,
  tags: names,
  digest: text,
  lock: maybeNonEmpty,
  protection: maybeFlag,
  ostype: maybe(text),
  cores: maybe(integer),
  sockets: maybe(integer),
  memory: maybe(text),
  parent: maybeNonEmpty,
  meta: maybe(text),
  smbios1: maybe(text),
});

const configResponse = z
  .record(z.string(), z.unknown())
  .transform(toOptions)
  .transform((options, context): GuestConfig => {
    const parsed = configFields.safeParse(options);
    if (parsed.success) return toConfig(parsed.data, options);
    for (const { message, path } of parsed.error.issues) context.addIssue({ code: 'custom', message, path });
    return z.NEVER;
  });

/** Fetches a guest's configuration, including pending changes. Requires VM.Audit. */
export function getGuestConfig(
  client: ProxmoxClient,
  guest: GuestAddress,
  options?: CallOptions,
): Promise<GuestConfig> {
  return client.call(get(guestPath(guest, 'config'), configResponse, options));
}

export interface GuestConfigChange {
  set?: Readonly<Record<string, ParameterValue>>;
  /** Names of the options to remove from the guest configuration. */
  remove?: readonly string[];
  /** Expected digest. The update fails with `DIGEST_MISMATCH` if the configuration has changed. */
  digest?: string;
}

/**
 * Updates a configuration synchronously. Fails with `LOCK_TIMEOUT` if the guest's lock is not acquired within
 * 10 s.
 */
export function updateGuestConfig(
  client: ProxmoxClient,
  guest: GuestAddress,
  { set, remove, digest, ...options }: GuestConfigChange & CallOptions,
): Promise<void> {
  const removed = remove === undefined || remove.length === 0 ? undefined : remove;
  const parameters = { ...set, delete: removed, digest };
  return client.call({
    method: 'PUT',
    path: guestPath(guest, 'config'),
    parameters,
    schema: nothing,
    ...options,
  });
}

export const features = ['clone', 'copy', 'snapshot'] as const;

/** Whether a guest's storages support a feature. */
export interface FeatureSupport {
  has: boolean;
  /** Nodes that share all of the guest's storages; empty for local disks and containers. */
  nodes: string[];
}

const featureResponse = z
  .object({ hasFeature: flag, nodes: maybe(z.array(text)) })
  .transform(({ hasFeature, nodes = [] }): FeatureSupport => ({ has: hasFeature, nodes }));

/**
 * Checks whether all of a guest's disks support a feature; `clone` means linked clones. Requires VM.Audit.
 */
export function getFeature(
  client: ProxmoxClient,
  guest: GuestAddress,
  { feature, snapname, ...options }: CallOptions & { feature: (typeof features)[number]; snapname?: string },
): Promise<FeatureSupport> {
  const path = guestPath(guest, 'feature');
  return client.call(get(path, featureResponse, { parameters: { feature, snapname }, ...options }));
}

/** Converts options to strings, dropping null and nested values such as a container's `lxc` entries. */
function toOptions(raw: Record<string, unknown>): Record<string, string> {
  const plain = Object.entries(sortKeys(raw)).filter(([, value]) => typeof value !== 'object');
  return Object.fromEntries(plain.map(([key, value]) => [key, String(value)]));
}

function toConfig(found: z.output<typeof configFields>, options: Record<string, string>): GuestConfig {
  const { name, hostname, memory, meta, smbios1, ...rest } = found;
  const createdAt = getProperty(meta, 'ctime');
  return {
    ...rest,
    name: name ?? hostname,
    // Since Proxmox VE 8.0, `memory` may be a property string: `current=2048`.
    memory: memory === undefined ? undefined : Number(getProperty(memory, 'current') ?? memory),
    createdAt: createdAt === undefined ? undefined : Number(createdAt),
    uuid: getProperty(smbios1, 'uuid'),
    disks: parseDisks(options),
    options,
  };
}

function getProperty(properties: string | undefined, key: string): string | undefined {
  const found = properties?.split(',').find((property) => property.startsWith(`${key}=`));
  return found?.slice(key.length + 1);
}
