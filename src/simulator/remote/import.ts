import type { Storage } from '../engine/cluster.ts';
import { createGuest } from '../engine/guests.ts';
import { serverError } from '../errors.ts';
import { describeChange } from '../guests/config-change.ts';
import { checkValues, normaliseTags } from '../guests/config-update.ts';
import { requireGuest } from '../guests/guest-lock.ts';
import {
  checkContainerOptions,
  checkVmOptions,
  isRootUser,
  requireBridges,
  requirePrivilege,
} from '../guests/privileges.ts';
import { requireUsable } from '../storage/access.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import type { Tunnel, TunnelGuest } from './tunnel.ts';

/** Keys that no caller may set, and that are taken over without a question. */
const uncheckedKeys: ReadonlySet<string> = new Set(['vmgenid', 'meta', 'unprivileged', 'arch']);

/** Writes the configuration of the guest that has come through the tunnel: what its caller may not set is refused. */
export function importConfig(call: StorageCall, tunnel: Tunnel, config: ReadonlyMap<string, string>): void {
  const { cluster, node } = call;
  const { vmid, type } = tunnel.guest;
  const guest = requireGuest(cluster, type, { node, vmid });
  const set = new Map([...config].filter(([key]) => key !== 'lock' && !uncheckedKeys.has(key)));
  checkPrivileges(call, tunnel, { config, keys: [...set.keys()] });
  if (type === 'qemu') for (const line of describeChange(guest, { set, remove: [] })) call.worker.log(line);
  checkValues(cluster, guest, {
    ...tunnel.guest,
    set,
    remove: [],
    revert: [],
    digest: undefined,
    skipLock: true,
  });
  const tags = config.get('tags');
  cluster.guests.change(guest, ({ config: own }) => {
    for (const [key, value] of config) own.set(key, value);
    if (tags !== undefined) own.set('tags', normaliseTags(cluster, tags));
    own.set('lock', 'migrate');
  });
  tunnel.lock = 'migrate';
}

function checkPrivileges(
  { cluster, node }: StorageCall,
  { guest: { vmid, type, identity } }: Tunnel,
  { config, keys }: { readonly config: ReadonlyMap<string, string>; readonly keys: readonly string[] },
): void {
  const asking = { cluster, identity, vmid };
  if (type === 'lxc' && config.get('unprivileged') !== '1')
    requirePrivilege(cluster, identity, '/', 'Sys.Modify');
  if (isRootUser(identity)) return;
  // The real server goes through a hash: which of several missing rights it names is chance.
  const ordered = keys.toSorted().toReversed();
  if (type === 'qemu') checkVmOptions(asking, ordered);
  else checkContainerOptions(asking, createGuest({ vmid, type, node }, config), ordered);
  requireBridges(cluster, identity, config);
}

/** A storage that the volumes of a guest from another cluster may be put on, or its refusal. */
export function requireIncomingStorage(
  { cluster, node }: Pick<StorageCall, 'cluster' | 'node'>,
  { identity, type }: TunnelGuest,
  id: string,
): Storage {
  const storage = requireUsable(cluster, id, node);
  requirePrivilege(cluster, identity, `/storage/${id}`, 'Datastore.AllocateSpace');
  const [content, name] = type === 'qemu' ? ['images', 'vm images'] : ['rootdir', 'CT rootdirs'];
  if (!storage.content.includes(content ?? '')) throw serverError(`storage '${id}' does not support ${name}`);
  return storage;
}
