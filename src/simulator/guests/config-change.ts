import type { Identity } from '../access/permissions.ts';
import { isDriveKey } from '../engine/drives.ts';
import type { Guest } from '../engine/guests.ts';
import { splitList } from '../engine/property-string.ts';
import { serverError } from '../errors.ts';

/** Options to set and to delete, and the digest the caller has seen. */
export interface ConfigChange {
  readonly set: ReadonlyMap<string, string>;
  readonly remove: readonly string[];
  /** Options whose waiting changes are given up. */
  readonly revert: readonly string[];
  readonly digest: string | undefined;
  readonly skipLock: boolean;
  /** Who wants it. */
  readonly identity: Identity;
}

/** Splits a call's parameters into a change. */
export function readChange(
  identity: Identity,
  entries: readonly (readonly [string, string])[],
): ConfigChange {
  const all = new Map(entries);
  const control = new Set([
    'node',
    'vmid',
    'delete',
    'revert',
    'digest',
    'skiplock',
    'force',
    'background_delay',
  ]);
  const set = new Map(entries.filter(([key]) => !control.has(key)));
  const remove = splitList(all.get('delete') ?? '');
  const revert = splitList(all.get('revert') ?? '');
  if (set.size === 0 && remove.length === 0 && revert.length === 0) throw serverError('no options specified');
  return { set, remove, revert, digest: all.get('digest'), skipLock: all.get('skiplock') === '1', identity };
}

/** What the task's log says of a change: its options by name, passwords hidden, and what is not there to delete. */
export function describeChange(
  { vmid, config }: Guest,
  { set, remove }: Pick<ConfigChange, 'set' | 'remove'>,
): string[] {
  const options = new Map(remove.length > 0 ? [...set, ['delete', remove.join(',')] as const] : set);
  if (options.has('cipassword')) options.set('cipassword', '<hidden>');
  const words = [...options].toSorted(([left], [right]) => (left < right ? -1 : 1));
  const missing = remove.filter((key) => !config.has(key));
  return [
    `update VM ${vmid}: ${words.map(([key, value]) => `-${key} ${value}`).join(' ')}`,
    ...missing.map((key) => `cannot delete '${key}' - not set in current configuration!`),
  ];
}

/** Options that a running VM takes at once; all others wait until it has stopped. */
const hotplugOptions =
  /^(?:description|hookscript|lock|migrate_\w+|name|onboot|protection|shares|startup|tags|vmstatestorage|cicustom|cipassword|citype|ciuser|ciupgrade|nameserver|searchdomain|sshkeys|ipconfig\d+|net\d+|unused\d+|usb\d+|tablet|cpuunits|cpulimit|hotplug)$/;

/** Sets an option of a guest, or removes it (undefined): now, or when it has stopped. */
export function setOption(guest: Guest, key: string, value: string | undefined): void {
  const { config, pending } = guest;
  pending.delete(key);
  const waits = guest.running && guest.type === 'qemu' && !isDriveKey(key) && !hotplugOptions.test(key);
  if (waits && config.get(key) !== value) pending.set(key, value);
  else if (value === undefined) config.delete(key);
  else config.set(key, value);
}

/** The configuration as it will be. */
export function readPendingConfig({ config, pending }: Guest): Map<string, string> {
  const future = new Map(config);
  for (const [key, value] of pending) {
    if (value === undefined) future.delete(key);
    else future.set(key, value);
  }
  return future;
}

/** Makes what waits come true. */
export function applyPending(guest: Guest): void {
  const future = readPendingConfig(guest);
  guest.pending.clear();
  guest.config.clear();
  for (const [key, value] of future) guest.config.set(key, value);
}
