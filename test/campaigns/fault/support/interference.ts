import type { Random } from '../../../../src/lib/clock.ts';
import { listPrivileges } from '../../../../src/simulator/access/registry.ts';
import { describeVersion } from '../../../../src/simulator/behaviour.ts';
import type { ControlStepInput } from '../../../../src/simulator/control/schema.ts';
import { ControlError } from '../../../../src/simulator/errors.ts';
import type { Simulator } from '../../../../src/simulator/simulator.ts';
import type { ClusterState, GuestState } from '../../../../src/simulator/state.ts';
import type { World } from '../../../../src/simulator/world/schema.ts';
import { user } from '../../../features/replication/support/small-world.ts';
import { isManaged } from './audit.ts';

export interface InterferenceOptions {
  random: Random;
  /** Of so many runs one has a trouble, 0 to 1. */
  share: number;
  cluster: string;
  simulator: Pick<Simulator, 'control' | 'state' | 'snapshot'>;
  /** Told when one begins and when it ends: what was refused before may be possible. */
  onChange: () => void;
}

/** Requests of a server within which a trouble begins, and passes for which it lasts at most. */
const latest = 400;
const longest = 3;

/** Lets people make trouble once in a run, at any moment of it, and undo it some passes later. */
export class InterferenceInjector {
  readonly #options: InterferenceOptions;
  /** Requests until it begins; undefined when there is none in this run, or it has begun. */
  #due: number | undefined;
  #left: number;
  #interference: Interference | undefined;
  /** What was done, in words. */
  readonly history: string[] = [];

  constructor(options: InterferenceOptions) {
    const { random, share } = options;
    this.#options = options;
    // Every third one is there before the server is.
    const at = random() < 1 / 3 ? 0 : Math.floor(random() * latest);
    this.#due = random() < share ? at : undefined;
    this.#left = 1 + Math.floor(random() * longest);
  }

  /** Whether something is still to be undone. */
  get isActive(): boolean {
    return this.#interference !== undefined;
  }

  /** Whether one kept copies of the original on its node: what was placed meanwhile is not moved. */
  get wasConfined(): boolean {
    return this.history.some((name) => confining.has(name));
  }

  /** Called before the first request, and with each one. */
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

  /** Called after each pass: in the end everything is as it should be. True when something has just been undone. */
  async passed(): Promise<boolean> {
    // Whoever has not begun by now does not begin any more.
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
        // A guest or a volume may be gone meanwhile: then there is nothing to undo.
        if (!(error instanceof ControlError)) throw error;
      }
    }
  }
}

/** Something that people did to the cluster and that makes Proxmox refuse, until they undo it. */
export interface Interference {
  readonly name: string;
  readonly begin: readonly ControlStepInput[];
  readonly end: readonly ControlStepInput[];
}

/** What a trouble is chosen from. */
export interface Situation {
  readonly cluster: ClusterState;
  readonly definition: World['clusters'][number];
  readonly random: Random;
}

/** One of the troubles that are possible now; undefined when none is. */
function pickInterference(situation: Situation): Interference | undefined {
  const possible = Object.entries(kinds).flatMap(([name, make]) => {
    const steps = make(situation);
    return steps === undefined ? [] : [{ name, ...steps }];
  });
  return pick(possible, situation.random);
}

/** Troubles with which a guest may be cloned, and not moved to another node. */
const confining: ReadonlySet<string> = new Set(['serial device', 'mapped device']);

type Steps = Omit<Interference, 'name'>;

const kinds: Readonly<Record<string, (situation: Situation) => Steps | undefined>> = {
  'hook script': (situation) => changeOriginal(situation, 'hookscript', 'data:snippets/hook.pl'),
  'usb device': (situation) => changeOriginal(situation, 'usb0', 'host=046d:c52b'),
  'serial device': (situation) => changeOriginal(situation, 'serial0', '/dev/ttyS0'),
  'mapped device': (situation) => changeOriginal(situation, 'hostpci0', 'mapping=gpu'),
  protection: (situation) => changeManagedGuest(situation, { protection: '1' }),
  'high availability': putUnderHa,
  'storage without images': switchContentOff,
  'volume left over': leaveVolumes,
  'right missing': revokePrivilege,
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

/** Templates are never under high availability. */
function putUnderHa({ cluster, random }: Situation): Steps | undefined {
  const chosen = pick(
    cluster.guests.filter((guest) => isManaged(guest) && !guest.template),
    random,
  );
  if (!chosen) return undefined;
  const { vmid } = chosen;
  return { begin: [{ do: 'set-guest', vmid, ha: 'started' }], end: [{ do: 'set-guest', vmid, ha: null }] };
}

function switchContentOff({ definition, random }: Situation): Steps | undefined {
  const storage = pick(definition.storages, random);
  if (!storage) return undefined;
  return {
    begin: [{ do: 'set-storage', storage: { ...storage, content: ['iso'] } }],
    end: [{ do: 'set-storage', storage }],
  };
}

/** A cloud-init drive under each of the next three ids that are free. */
function leaveVolumes({ cluster, definition, random }: Situation): Steps | undefined {
  const storage = pick(definition.storages, random);
  if (!storage) return undefined;
  const taken = new Set(cluster.guests.map(({ vmid }) => vmid));
  const free = Array.from({ length: 100 }, (_, index) => 100 + index).filter((vmid) => !taken.has(vmid));
  const nodes = storage.type === 'nfs' ? [undefined] : definition.nodes.map(({ name }) => name);
  const volumes = free
    .slice(0, 3)
    .flatMap((vmid) =>
      nodes.map((node) => ({ storage: storage.id, node, name: `${vmid}/vm-${vmid}-cloudinit.qcow2`, vmid })),
    );
  const isThere = new Set(cluster.volumes.map(({ volid }) => volid));
  const fresh = volumes.filter(({ name }) => !isThere.has(`${storage.id}:${name}`));
  return {
    begin: fresh.map((volume) => ({ do: 'add-volume', volume: { ...volume, format: 'qcow2', size: '4M' } })),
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
  'Datastore.AllocateSpace',
];

/** The account's role lacks one privilege. */
function revokePrivilege({ definition, random }: Situation): Steps {
  const lacking = pick(dispensable, random);
  const privileges = listPrivileges(describeVersion(definition.version)).filter((one) => one !== lacking);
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
