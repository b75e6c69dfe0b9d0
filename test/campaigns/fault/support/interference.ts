import type { Random } from '../../../../src/lib/clock.ts';
import { listPrivileges } from '../../../../src/simulator/access/registry.ts';
import { describeVersion } from '../../../../src/simulator/behaviour.ts';
import type { ControlStepInput } from '../../../../src/simulator/control/schema.ts';
import { ControlError } from '../../../../src/simulator/errors.ts';
import type { Simulator } from '../../../../src/simulator/simulator.ts';
import type { ClusterState, GuestState } from '../../../../src/simulator/state.ts';
import { findKind } from '../../../../src/simulator/storage/kinds.ts';
import { formatVolumeName } from '../../../../src/simulator/storage/volume-names.ts';
import type { World } from '../../../../src/simulator/world/schema.ts';
import { user } from '../../../features/replication/support/small-world.ts';
import { isManaged } from './audit.ts';

export interface InterferenceOptions {
  random: Random;
  /** Fraction of runs with interference, from 0 to 1. */
  share: number;
  cluster: string;
  simulator: Pick<Simulator, 'control' | 'state' | 'snapshot'>;
  /** Called when the interference starts and when it ends. */
  onChange: () => void;
}

/** Interference starts within `maxDelayRequests` requests and lasts up to `maxDurationRounds` rounds. */
const maxDelayRequests = 400;
const maxDurationRounds = 3;

/** Simulates a user who makes a disruptive change at a random time and reverts it a few rounds later. */
export class InterferenceInjector {
  readonly #options: InterferenceOptions;
  /** Requests until the interference starts. Undefined if none is pending. */
  #due: number | undefined;
  #left: number;
  #interference: Interference | undefined;
  /** Names of the applied changes. */
  readonly history: string[] = [];

  constructor(options: InterferenceOptions) {
    const { random, share } = options;
    this.#options = options;
    // In a third of the cases, the change precedes the server's start.
    const at = random() < 1 / 3 ? 0 : Math.floor(random() * maxDelayRequests);
    this.#due = random() < share ? at : undefined;
    this.#left = 1 + Math.floor(random() * maxDurationRounds);
  }

  /** Whether a change still has to be reverted. */
  get isActive(): boolean {
    return this.#interference !== undefined;
  }

  /**
   * Whether a change bound the copies of an original to its node. Guests placed during that time are not
   * moved.
   */
  get wasConfined(): boolean {
    return this.history.some((name) => confining.has(name));
  }

  /** Advances the countdown. Call this once at the start and then for each request. */
  async tick(): Promise<void> {
    if (this.#due === undefined) return;
    this.#due -= 1;
    if (this.#due >= 0) return;
    this.#due = undefined;
    const { simulator, random, cluster, onChange } = this.#options;
    const state = simulator.state().clusters.find(({ id }) => id === cluster);
    const definition = simulator.snapshot().clusters.find(({ id }) => id === cluster);
    this.#interference = state && definition && pickInterference({ cluster: state, definition, random });
    if (!this.#interference) return;
    this.history.push(this.#interference.name);
    onChange();
    await this.#execute(this.#interference.begin);
  }

  /** Ends a round and reverts the change when it is due. Returns whether it was reverted. */
  async passed(): Promise<boolean> {
    // Cancel interference that has not started yet.
    this.#due = undefined;
    if (!this.#interference) return false;
    this.#left -= 1;
    if (this.#left > 0) return false;
    const { end } = this.#interference;
    this.#interference = undefined;
    this.#options.onChange();
    await this.#execute(end);
    return true;
  }

  async #execute(steps: Interference['begin']): Promise<void> {
    for (const step of steps) {
      try {
        await this.#options.simulator.control(step);
      } catch (error) {
        // The guest or volume may have been deleted, in which case there is nothing to revert.
        if (!(error instanceof ControlError)) throw error;
      }
    }
  }
}

/** A cluster change that makes Proxmox reject requests until it is reverted. */
export interface Interference {
  readonly name: string;
  readonly begin: readonly ControlStepInput[];
  readonly end: readonly ControlStepInput[];
}

export interface Situation {
  readonly cluster: ClusterState;
  readonly definition: World['clusters'][number];
  readonly random: Random;
}

/** Picks a random change that applies to the current cluster, if any. */
function pickInterference(situation: Situation): Interference | undefined {
  const possible = Object.entries(kinds).flatMap(([name, create]) => {
    const steps = create(situation);
    return steps === undefined ? [] : [{ name, ...steps }];
  });
  return pick(possible, situation.random);
}

/** Changes that allow a guest to be cloned but not migrated. */
const confining: ReadonlySet<string> = new Set(['serial device', 'mapped device']);

type Steps = Omit<Interference, 'name'>;

const kinds: Readonly<Record<string, (situation: Situation) => Steps | undefined>> = {
  'hook script': (situation) => changeOriginal(situation, 'hookscript', 'nas:snippets/hook.pl'),
  'usb device': (situation) => changeOriginal(situation, 'usb0', 'host=046d:c52b'),
  'serial device': (situation) => changeOriginal(situation, 'serial0', '/dev/ttyS0'),
  'mapped device': (situation) => changeOriginal(situation, 'hostpci0', 'mapping=gpu'),
  protection: (situation) => changeManagedGuest(situation, { protection: '1' }),
  'high availability': putUnderHa,
  'storage without images': switchContentOff,
  'volume left over': leaveVolumes,
  'privilege missing': revokePrivilege,
};

function changeOriginal({ cluster, random }: Situation, key: string, value: string): Steps | undefined {
  const originals = cluster.guests.filter((guest) => guest.template && !isManaged(guest));
  const chosen = pick(originals, random);
  return chosen && changeConfig(chosen, { [key]: value });
}

function changeManagedGuest(
  { cluster, random }: Situation,
  config: Record<string, string>,
): Steps | undefined {
  const chosen = pick(cluster.guests.filter(isManaged), random);
  return chosen && changeConfig(chosen, config);
}

function changeConfig({ vmid }: GuestState, config: Record<string, string>): Steps {
  const none = Object.fromEntries(Object.keys(config).map((key) => [key, null]));
  return {
    begin: [{ do: 'set-guest', vmid, config }],
    end: [{ do: 'set-guest', vmid, config: none }],
  };
}

/** Puts a managed VM under high availability, which templates cannot use. */
function putUnderHa({ cluster, random }: Situation): Steps | undefined {
  const chosen = pick(
    cluster.guests.filter((guest) => isManaged(guest) && !guest.template),
    random,
  );
  if (!chosen) return undefined;
  const { vmid } = chosen;
  return { begin: [{ do: 'set-guest', vmid, ha: 'started' }], end: [{ do: 'set-guest', vmid, ha: null }] };
}

function pickImageStorage({ storages }: Situation['definition'], random: Random) {
  return pick(
    storages.filter(({ content }) => content.includes('images')),
    random,
  );
}

function switchContentOff({ definition, random }: Situation): Steps | undefined {
  const storage = pickImageStorage(definition, random);
  if (!storage) return undefined;
  return {
    begin: [{ do: 'set-storage', storage: { ...storage, content: ['iso'] } }],
    end: [{ do: 'set-storage', storage }],
  };
}

/** Leaves an orphaned cloud-init volume for each of the next three free VMIDs. */
function leaveVolumes({ cluster, definition, random }: Situation): Steps | undefined {
  const storage = pickImageStorage(definition, random);
  if (!storage) return undefined;
  const taken = new Set(cluster.guests.map(({ vmid }) => vmid));
  const free = Array.from({ length: 100 }, (_, index) => 100 + index).filter((vmid) => !taken.has(vmid));
  const nodes = storage.type === 'nfs' ? [undefined] : definition.nodes.map(({ name }) => name);
  const format = findKind(storage.type).layout === 'file' ? 'qcow2' : 'raw';
  const volumes = free.slice(0, 3).flatMap((vmid) =>
    nodes.map((node) => ({
      storage: storage.id,
      node,
      name: formatVolumeName(storage.type, { vmid, suffix: 'cloudinit', format }),
      vmid,
    })),
  );
  const existing = new Set(cluster.volumes.map(({ volid }) => volid));
  const fresh = volumes.filter(({ name }) => !existing.has(`${storage.id}:${name}`));
  return {
    begin: fresh.map((volume) => ({ do: 'add-volume', volume: { ...volume, format, size: '4M' } })),
    end: fresh.map(({ storage: id, name, node }) => ({ do: 'remove-volume', storage: id, name, node })),
  };
}

const dispensable = [
  'VM.Clone',
  'VM.Migrate',
  'VM.Allocate',
  'VM.Config.Options',
  'VM.Config.Disk',
  'VM.PowerMgmt',
  'VM.Config.Network',
  'Datastore.AllocateSpace',
];

/** Removes one privilege from the account. */
function revokePrivilege({ definition, random }: Situation): Steps {
  const lacking = pick(dispensable, random);
  const privileges = listPrivileges(describeVersion(definition.version)).filter((item) => item !== lacking);
  const whole = { path: '/', type: 'user' as const, id: user, role: 'Administrator' };
  const less = { ...whole, role: 'Lacking' };
  return {
    begin: [
      { do: 'set-role', role: { id: 'Lacking', privileges } },
      { do: 'set-acl', acl: less },
      { do: 'remove-acl', acl: whole },
    ],
    end: [
      { do: 'set-acl', acl: whole },
      { do: 'remove-acl', acl: less },
    ],
  };
}

function pick<Item>(list: readonly Item[], random: Random): Item | undefined {
  return list[Math.floor(random() * list.length)];
}
