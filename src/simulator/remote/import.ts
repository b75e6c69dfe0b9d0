import { isUnsupportedOption } from '../api/schema.ts';
import type { Storage } from '../engine/cluster.ts';
import { createGuest } from '../engine/guests.ts';
import { serverError } from '../errors.ts';
import { describeChange } from '../guests/config-change.ts';
import { checkValues, normaliseTags } from '../guests/config-update.ts';
import { rewriteFirewall } from '../guests/firewall.ts';
import { requireGuest } from '../guests/guest-lock.ts';
import { storePassword } from '../guests/password.ts';
import {
  checkContainerOptions,
  checkFeatureChange,
  checkVmOptions,
  isRootUser,
  requireBridges,
  requirePrivilege,
} from '../guests/privileges.ts';
import { requireUsable } from '../storage/access.ts';
import { holdsDisks } from '../storage/content.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import type { Firewall } from '../world/firewall.ts';
import type { Tunnel, TunnelGuest } from './tunnel.ts';

/** Restricted options that are imported without a privilege check. */
const uncheckedKeys: ReadonlySet<string> = new Set(['vmgenid', 'meta', 'unprivileged']);

interface SentConfig {
  readonly config: ReadonlyMap<string, string>;
  readonly firewall: Firewall | undefined;
}

/** Writes the configuration received through the tunnel. Rejects options that the caller may not set. */
export function importConfig(call: StorageCall, tunnel: Tunnel, sent: SentConfig): void {
  // A container loses its raw lines without a warning (observed on Proxmox VE 9.2).
  const config = new Map([...sent.config].filter(([key]) => !key.startsWith('lxc.')));
  const { cluster, node } = call;
  const { vmid, type } = tunnel.guest;
  const guest = requireGuest(cluster, type, { node, vmid });
  const set = new Map([...config].filter(([key]) => key !== 'lock' && !uncheckedKeys.has(key)));
  const unknown = [...set.keys()].find((key) =>
    isUnsupportedOption(type, key, cluster.behaviourOn(node).schema),
  );
  if (unknown !== undefined)
    throw serverError(`vm ${vmid} - unable to parse value of '${unknown}' - unknown setting '${unknown}'`);
  checkPrivileges(call, tunnel, { config, keys: [...set.keys()] });
  if (type === 'qemu') for (const line of describeChange(guest, set)) call.worker.log(line);
  checkValues(cluster, guest, {
    ...tunnel.guest,
    set,
    remove: [],
    revert: [],
    digest: undefined,
    skipLock: true,
  });
  const tags = config.get('tags');
  const password = config.get('cipassword');
  if (password !== undefined)
    config.set('cipassword', storePassword(cluster, password, config.get('ostype')));
  guest.firewall = sent.firewall && rewriteFirewall(sent.firewall);
  cluster.guests.write(guest, ({ config: own }) => {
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
  const access = { cluster, identity, vmid };
  if (type === 'lxc' && config.get('unprivileged') !== '1' && cluster.behaviourOn(node).major >= 9)
    requirePrivilege(cluster, identity, '/', 'Sys.Modify');
  if (isRootUser(identity)) return;
  // Proxmox iterates over a Perl hash, so it reports an arbitrary one of several missing privileges.
  const ordered = keys.toSorted().toReversed();
  if (type === 'qemu') checkVmOptions(access, ordered, node);
  else checkContainerOptions(access, createGuest({ vmid, type, node }, config), ordered);
  checkFeatureChange(undefined, config.get('features'));
  requireBridges(cluster, identity, config);
}

/** Returns the storage, or throws if the caller cannot import the guest's volumes into it. */
export function requireIncomingStorage(
  { cluster, node }: Pick<StorageCall, 'cluster' | 'node'>,
  { identity, type }: TunnelGuest,
  id: string,
): Storage {
  const storage = requireUsable(cluster, id, node);
  requirePrivilege(cluster, identity, `/storage/${id}`, 'Datastore.AllocateSpace');
  const name = type === 'qemu' ? 'vm images' : 'CT rootdirs';
  if (!holdsDisks(storage, type)) throw serverError(`storage '${id}' does not support ${name}`);
  return storage;
}
