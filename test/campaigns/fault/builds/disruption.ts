import type { ClusterState, GuestState } from '../../../../src/simulator/state.ts';
import { machine } from '../../../features/replication/support/small-world.ts';
import type { TestEnvironment } from '../../../support/environment/environment.ts';
import type { BuildOracle } from './oracle.ts';
import { identify } from './world.ts';

export const disruptionKinds = ['cancel', 'stop', 'delete', 'take-vmid', 'reboot', 'outage'] as const;

/** One event that happens during a build. `reboot` and `outage` differ in how long the node is off. */
export interface Disruption {
  readonly kind: (typeof disruptionKinds)[number];
  /** How far the build has progressed, from 0 to 1. */
  readonly at: number;
}

interface Surroundings {
  readonly environment: TestEnvironment;
  readonly oracle: BuildOracle;
  /** The number of guests that a build boots. */
  readonly boots: number;
  /** Cancels the unfinished builds. */
  readonly cancel: () => void;
  readonly log: (event: string) => void;
}

/** The approximate number of changes to guests and volumes in a build, apart from its boots, and in each boot. */
const changes = { build: 8, boot: 5 } as const;
const downtimeMs = { reboot: 20_000, outage: 420_000 } as const;

/** Watches a build and disrupts it once. */
export class Disruptor {
  readonly #disruption: Disruption;
  readonly #surroundings: Surroundings;
  readonly #states = new Set<string>();
  readonly #booted = new Set<string | undefined>();
  #action: Promise<void> | undefined;

  constructor(disruption: Disruption, surroundings: Surroundings) {
    this.#disruption = disruption;
    this.#surroundings = surroundings;
  }

  /** Resolves when the disruption, if it has started, is over. */
  async settled(): Promise<void> {
    await this.#action;
  }

  /** Begins the disruption if it is due. Call this before each advance of the clock. */
  observe(cluster: ClusterState): void {
    if (this.#action) return;
    const { kind, at } = this.#disruption;
    const { boots } = this.#surroundings;
    const guests = cluster.guests.filter(isBuildGuest);
    if (kind === 'stop' || kind === 'reboot') {
      const guest = guests.find(({ running }) => running);
      if (guest && this.#booted.add(identify(guest)).size > at * boots)
        this.#action = kind === 'stop' ? this.#stop(guest) : this.#cutPower(guest.node, downtimeMs.reboot);
      return;
    }
    this.#states.add(JSON.stringify([guests, cluster.volumes.map(({ volid }) => volid)]));
    if (this.#states.size < 2 + at * (changes.build + boots * changes.boot)) return;
    if (kind === 'cancel') this.#action = this.#cancel();
    else if (kind === 'outage') this.#action = this.#cutPower(guests[0]?.node ?? 'pve1', downtimeMs.outage);
    else {
      // Proxmox does not let a user delete a guest while a task holds its lock.
      const isBusy = cluster.tasks.some(({ status }) => status === 'running');
      const guest = guests.at(Math.floor(at * 100) % 2 === 0 ? 0 : -1);
      if (guest && !isBusy && guest.lock === undefined) this.#action = this.#delete(guest);
    }
  }

  #cancel(): Promise<void> {
    this.#surroundings.log('cancel');
    this.#surroundings.cancel();
    return Promise.resolve();
  }

  async #stop({ vmid, node, name }: GuestState): Promise<void> {
    const { environment, log } = this.#surroundings;
    const { control } = environment.simulator;
    const now = Math.floor(environment.clock.now() / 1000);
    log(`stop ${name}`);
    const task = { node, type: 'qmstop', id: String(vmid), startTime: now, endTime: now, exitStatus: 'OK' };
    await control({ do: 'add-task', task });
    await control({ do: 'set-guest', vmid, running: false });
  }

  async #delete(guest: GuestState): Promise<void> {
    const { environment, oracle, log } = this.#surroundings;
    const { control } = environment.simulator;
    const { vmid, node, name } = guest;
    if (guest.running) await this.#stop(guest);
    log(`${this.#disruption.kind} ${name}`);
    await control({ do: 'remove-guest', vmid, task: true });
    if (this.#disruption.kind !== 'take-vmid') return;
    const { config } = machine(vmid, node);
    oracle.foreign.add(config?.['smbios1']);
    const disks = [{ key: 'scsi0', storage: 'data', size: '1G', image: "a user's data" }];
    await control({ do: 'add-guest', guest: { vmid, node, name, config, disks } });
  }

  async #cutPower(node: string, ms: number): Promise<void> {
    const { environment, log } = this.#surroundings;
    const { control } = environment.simulator;
    log(`${this.#disruption.kind} of ${node}`);
    await control({ do: 'fault-on', fault: { kind: 'node-off', node } });
    await environment.clock.sleep(ms);
    await control({ do: 'fault-off', kind: 'node-off' });
  }
}

function isBuildGuest({ vmid, template, config }: GuestState): boolean {
  return (
    !template && new RegExp(`^template-hub-build: .* vmid=${vmid}$`, 'm').test(config['description'] ?? '')
  );
}
