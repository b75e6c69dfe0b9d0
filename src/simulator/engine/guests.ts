import { hash } from 'node:crypto';
import { serverError } from '../errors.ts';
import type { Firewall } from '../world/firewall.ts';
import type { HaState, WorldSnapshot } from '../world/schema.ts';
import { readIdentity } from './guest-identity.ts';

export type GuestType = 'qemu' | 'lxc';

/** The configuration and runtime state of a VM or container. */
export interface Guest {
  readonly vmid: number;
  readonly type: GuestType;
  node: string;
  readonly config: GuestConfig;
  /** Option changes to apply when the guest stops. Options set to undefined will be removed. */
  readonly pending: Map<string, string | undefined>;
  readonly snapshots: Map<string, WorldSnapshot>;
  /** Its file is separate from the configuration, and is not part of a snapshot. Undefined if there is none. */
  firewall?: Firewall;
  running: boolean;
  /** The time at which the guest started, in epoch seconds, or 0 if the guest is stopped. */
  startedAt: number;
  pid: number;
  /** The requested HA state, or undefined if the guest is not an HA resource. */
  ha: HaState | undefined;
}

export interface GuestHooks {
  beforeChange(): void;
  /** Called after a node has written a guest's configuration. `stored` is the previous `meta` option. */
  afterWrite(guest: Guest, stored: string | undefined): void;
}

/** The guests of a cluster. Modify guests only through this class, so that caches stay correct. */
export class GuestRegistry {
  readonly #guests = new Map<number, Guest>();
  readonly #hooks: GuestHooks;
  #revision = 0;

  constructor(hooks: GuestHooks) {
    this.#hooks = hooks;
  }

  /** A counter that is incremented whenever a guest is added, modified or removed. */
  get revision(): number {
    return this.#revision;
  }

  get(vmid: number): Guest | undefined {
    return this.#guests.get(vmid);
  }

  find(vmid: number, type: GuestType, node: string): Guest | undefined {
    const guest = this.#guests.get(vmid);
    return guest?.type === type && guest.node === node ? guest : undefined;
  }

  findByUid(uid: string): Guest | undefined {
    return this.list().find(({ config }) => readIdentity(config.get('meta'))?.uid === uid);
  }

  list(): Guest[] {
    return [...this.#guests.values()];
  }

  add(guest: Guest): void {
    this.#touch();
    this.#guests.set(guest.vmid, guest);
  }

  remove(vmid: number): void {
    this.#touch();
    this.#guests.delete(vmid);
  }

  change(guest: Guest, apply: (guest: Guest) => void): void {
    this.#touch();
    apply(guest);
  }

  /** Like `change`, for a change that the guest's node writes to the configuration file. */
  write(guest: Guest, apply: (guest: Guest) => void): void {
    const stored = guest.config.get('meta');
    this.change(guest, apply);
    this.#hooks.afterWrite(guest, stored);
  }

  #touch(): void {
    this.#hooks.beforeChange();
    this.#revision += 1;
  }

  replaceConfig(guest: Guest, config: ReadonlyMap<string, string>): void {
    this.write(guest, () => {
      guest.config.clear();
      for (const [key, value] of config) guest.config.set(key, value);
    });
  }

  /** Sets the guest's configuration lock, or clears it if `lock` is undefined. */
  setLock(guest: Guest, lock: string | undefined): void {
    this.write(guest, ({ config }) => {
      if (lock === undefined) config.delete('lock');
      else config.set('lock', lock);
    });
  }
}

/** Creates a stopped guest. */
export function createGuest(
  location: Pick<Guest, 'vmid' | 'type' | 'node'>,
  config: Iterable<readonly [string, string]>,
): Guest {
  return {
    ...location,
    config: new Map(config),
    pending: new Map(),
    snapshots: new Map(),
    running: false,
    startedAt: 0,
    pid: 0,
    ha: undefined,
  };
}

export function isTemplate(guest: Guest): boolean {
  return guest.config.get('template') === '1';
}

/** Throws an error that starts with `prefix` if the guest is protected. */
export function requireUnprotected(guest: Guest, prefix: string): void {
  if (guest.config.get('protection') === '1') throw serverError(`${prefix} - protection mode enabled`);
}

/** Returns the SHA-1 digest of the guest's configuration file, which also holds its pending changes and snapshots. */
export function digestGuest({ config, pending, snapshots }: Guest): string {
  const sections = [...pending, ...snapshots.keys()].map((section) => JSON.stringify(section));
  return hash('sha1', renderConfig(config) + sections.join('\n'));
}

/** Returns the path of the configuration file relative to /etc/pve. */
export function describeConfigPath(type: GuestType, node: string, vmid: number): string {
  return `nodes/${node}/${type === 'qemu' ? 'qemu-server' : 'lxc'}/${vmid}.conf`;
}

export type GuestConfig = Map<string, string>;

/** Renders a configuration file: the description as comment lines, then the options sorted by key. */
export function renderConfig(config: ReadonlyMap<string, string>): string {
  const description = config.get('description');
  const comments = description === undefined ? '' : renderComments(description);
  const lines = [...config]
    .filter(([key]) => key !== 'description')
    .toSorted(([left], [right]) => (left < right ? -1 : 1))
    .map(([key, value]) => `${key}: ${value}\n`);
  return comments + lines.join('');
}

function renderComments(description: string): string {
  return `${description.toWellFormed().trimEnd()}\n`
    .split('\n')
    .slice(0, -1)
    .map((line) => `#${line.replaceAll(/[^ -$&-9;-~]+/g, encodeURIComponent)}\n`)
    .join('');
}
