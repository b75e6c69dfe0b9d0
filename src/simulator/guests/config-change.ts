import type { Identity } from '../access/permissions.ts';
import { isDriveKey } from '../engine/drives.ts';
import type { Guest } from '../engine/guests.ts';
import { applyChanges, splitList } from '../engine/property-string.ts';
import { serverError } from '../errors.ts';

/** A requested update to a guest's configuration. */
export interface ConfigChange {
  readonly set: ReadonlyMap<string, string>;
  readonly remove: readonly string[];
  /** Options whose pending changes are discarded. */
  readonly revert: readonly string[];
  readonly digest: string | undefined;
  readonly skipLock: boolean;
  /** Whether a removed disk is deleted instead of becoming unused. */
  readonly force?: boolean;
  readonly identity: Identity;
}

/** Parses request parameters into a configuration change. */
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
  return {
    set,
    remove,
    revert,
    digest: all.get('digest'),
    skipLock: all.get('skiplock') === '1',
    force: all.get('force') === '1',
    identity,
  };
}

const unlogged = new Set(['node', 'vmid', 'digest', 'background_delay', 'import-working-storage']);

/** Returns the task log lines for the parameters of a configuration change, with passwords hidden. */
export function describeChange(
  { vmid, config }: Guest,
  parameters: Iterable<readonly [string, string]>,
): string[] {
  const options = new Map([...parameters].filter(([key]) => !unlogged.has(key)));
  if (options.has('cipassword')) options.set('cipassword', '<hidden>');
  const sorted = [...options].toSorted(([left], [right]) => (left < right ? -1 : 1));
  const missing = splitList(options.get('delete') ?? '').filter((key) => !config.has(key));
  return [
    `update VM ${vmid}: ${sorted.map(([key, value]) => `-${key} ${value}`).join(' ')}`,
    ...missing.map((key) => `cannot delete '${key}' - not set in current configuration!`),
  ];
}

/** Matches the options that can be changed on a running VM without a restart. */
const hotplugOptions =
  /^(?:description|hookscript|lock|migrate_\w+|name|onboot|protection|shares|startup|tags|vmstatestorage|cicustom|cipassword|citype|ciuser|ciupgrade|nameserver|searchdomain|sshkeys|ipconfig\d+|net\d+|unused\d+|usb\d+|tablet|cpuunits|cpulimit|hotplug)$/;

/** Sets an option, or removes it if `value` is undefined. Defers changes that cannot be hotplugged. */
export function setOption(guest: Guest, key: string, value: string | undefined): void {
  const { config, pending } = guest;
  pending.delete(key);
  const waits = guest.running && guest.type === 'qemu' && !isDriveKey(key) && !hotplugOptions.test(key);
  if (waits && config.get(key) !== value) pending.set(key, value);
  else if (value === undefined) config.delete(key);
  else config.set(key, value);
}

/** Returns the configuration with pending changes applied. */
export function readPendingConfig({ config, pending }: Guest): Map<string, string> {
  return applyChanges(new Map(config), pending);
}

export function applyPending(guest: Guest): void {
  applyChanges(guest.config, guest.pending);
  guest.pending.clear();
}
