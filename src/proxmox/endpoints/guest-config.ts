import { z } from 'zod';
import type { ProxmoxClient } from '../client.ts';
import { guestPath, type GuestAddress } from '../guests/address.ts';
import { parseDisks, type Disk } from '../guests/disks.ts';
import { parseProperties } from '../guests/host-requirements.ts';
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
  /** The guest's configured memory, in MiB. */
  memory?: number;
  /** Name of the snapshot on which the guest's current state is based. */
  parent?: string;
  /** Creation time, in epoch seconds (VMs only). */
  createdAt?: number;
  disks: Disk[];
  /** All scalar options in the guest configuration, converted to strings. */
  options: Readonly<Record<string, string>>;
  /** A container's raw `lxc.*` lines, if it has any. The API cannot set them, so `options` omits them. */
  rawLxcLines?: [key: string, value: string][];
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
  memory: maybe(text),
  parent: maybeNonEmpty,
  meta: maybe(text),
});

/** Proxmox lists raw lines as pairs of key and value, and a key may repeat. */
const rawLxcLines = z.array(z.tuple([text, text]));

const configResponse = z.record(z.string(), z.unknown()).transform((raw, context): GuestConfig => {
  const options = toOptions(raw);
  const parsed = configFields.safeParse(options);
  if (parsed.success)
    return { ...toConfig(parsed.data, options), rawLxcLines: rawLxcLines.safeParse(raw['lxc']).data };
  for (const { message, path } of parsed.error.issues) context.addIssue({ code: 'custom', message, path });
  return z.NEVER;
});

/**
 * Fetches the configuration that a guest has now and that a clone would get. Requires VM.Audit.
 *
 * @param options.withPending - Includes the pending changes, which a clone drops. Proxmox applies them when it
 * starts a guest, stops a VM or edits a stopped guest, but not when a guest powers itself off or is converted.
 */
export function getGuestConfig(
  client: ProxmoxClient,
  guest: GuestAddress,
  { withPending = false, ...options }: CallOptions & { withPending?: boolean } = {},
): Promise<GuestConfig> {
  const parameters = { current: !withPending };
  return client.call(get(guestPath(guest, 'config'), configResponse, { parameters, ...options }));
}

/**
 * Fetches a VM's cloud-init password as it is stored, which the configuration masks. Returns undefined if there is none,
 * or if the user data masks it too. It does so without VM.Config.Cloudinit (`cloudinit_userdata` in qemu-server).
 */
export async function getCloudInitPassword(
  client: ProxmoxClient,
  guest: GuestAddress,
  options?: CallOptions,
): Promise<string | undefined> {
  const path = guestPath(guest, 'cloudinit', 'dump');
  const userData = await client.call(get(path, text, { parameters: { type: 'user' }, ...options }));
  const password = /^password: (.*)$/m.exec(userData)?.[1];
  return password === '**********' ? undefined : password;
}

export interface GuestConfigChange {
  set?: Readonly<Record<string, ParameterValue>>;
  /** Names of the options to remove from the guest configuration. */
  remove?: readonly string[];
  /**
   * Expected digest. The update fails with `DIGEST_MISMATCH` if the configuration has changed. Use it only once: even a
   * refused update may leave some options pending (`update_vm_api` in qemu-server), which changes the digest.
   */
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

const featureResponse = z.object({ hasFeature: flag }).transform(({ hasFeature }) => hasFeature);

/** Checks whether all of a guest's disks support linked clones. Requires VM.Audit. */
export function hasCloneFeature(
  client: ProxmoxClient,
  guest: GuestAddress,
  options?: CallOptions,
): Promise<boolean> {
  const path = guestPath(guest, 'feature');
  return client.call(get(path, featureResponse, { parameters: { feature: 'clone' }, ...options }));
}

/** Converts options to strings, dropping null and nested values such as a container's `lxc` entries. */
function toOptions(raw: Record<string, unknown>): Record<string, string> {
  const plain = Object.entries(sortKeys(raw)).filter(([, value]) => typeof value !== 'object');
  return Object.fromEntries(plain.map(([key, value]) => [key, String(value)]));
}

function toConfig(found: z.output<typeof configFields>, options: Record<string, string>): GuestConfig {
  const { name, hostname, memory, meta, ...rest } = found;
  const createdAt = parseProperties(meta ?? '', '').get('ctime');
  return {
    ...rest,
    name: name ?? hostname,
    // Since Proxmox VE 8.0, `memory` may be a property string: `current=2048`.
    memory: memory === undefined ? undefined : Number(parseProperties(memory, '').get('current') ?? memory),
    createdAt: createdAt === undefined ? undefined : Number(createdAt),
    disks: parseDisks(options),
    options,
  };
}
