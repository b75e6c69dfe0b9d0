import type { Random } from '../../../../src/lib/clock.ts';
import type { Simulator } from '../../../../src/simulator/simulator.ts';
import type { Ledger } from './ledger.ts';
import { clusters, writeBuild, type Build } from './world.ts';

interface SimulatedUsersOptions {
  readonly simulator: Simulator;
  readonly ledger: Ledger;
  readonly random: Random;
  now(): number;
}

/** Simulates the changes that users make at the start of each week, while no server is running. */
export class SimulatedUsers {
  readonly #options: SimulatedUsersOptions;
  #stamps = 0;
  /** Log of actions, for failure reports. */
  readonly history: string[] = [];

  constructor(options: SimulatedUsersOptions) {
    this.#options = options;
  }

  async act(week: number): Promise<void> {
    const { random, simulator } = this.#options;
    await this.switchOn();
    for (const { id: cluster, nodes } of clusters) {
      if (week > 4 && random() < 0.5) await this.#removeOldest(cluster);
      if (week > 1 && random() < 0.25) await this.#rebuild(cluster);
      // Some builds fail, so that the version exists in only one cluster.
      if (cluster === 'lab' || random() < 0.8) await this.#build(cluster, week);
      if (nodes.length > 2 && random() < 0.4) {
        const node = this.#pick(nodes);
        await simulator.control({ do: 'fault-on', cluster, fault: { kind: 'node-off', node } });
        this.history.push(`week ${week}: ${node} of ${cluster} is offline`);
      }
    }
  }

  async removeMachine(cluster: string, vmid: number): Promise<void> {
    const { simulator, ledger } = this.#options;
    if (ledger.machines.delete(`${cluster}/${vmid}`))
      await simulator.control({ do: 'remove-guest', cluster, vmid });
  }

  /** Brings every node online. */
  async switchOn(): Promise<void> {
    for (const { id: cluster } of clusters)
      await this.#options.simulator.control({ do: 'fault-off', cluster, kind: 'node-off' });
  }

  /** Builds a new original. Every third week it replaces the oldest original and reuses its VMID. */
  async #build(clusterId: string, week: number): Promise<void> {
    const { ledger, now } = this.#options;
    const version = new Date(now()).toISOString().slice(0, 10);
    const oldest = ledger.builds.find((build) => build.clusterId === clusterId);
    const isReused = week > 3 && week % 3 === 0 && oldest !== undefined;
    if (isReused) await this.#remove(oldest);
    await this.#put({ clusterId, version, vmid: isReused ? oldest.vmid : 9000 + week });
  }

  /** Rebuilds the newest original with the same name and VMID. */
  async #rebuild(clusterId: string): Promise<void> {
    const newest = this.#options.ledger.builds.findLast((build) => build.clusterId === clusterId);
    if (!newest) return;
    await this.#remove(newest);
    await this.#put(newest);
  }

  async #removeOldest(clusterId: string): Promise<void> {
    const builds = this.#options.ledger.builds.filter((build) => build.clusterId === clusterId);
    if (builds.length > 4 && builds[0]) await this.#remove(builds[0]);
  }

  async #put(build: Omit<Build, 'stamp' | 'node'>): Promise<void> {
    const { simulator, ledger, now } = this.#options;
    const { nodes } = clusters.find(({ id }) => id === build.clusterId) ?? clusters[0];
    this.#stamps += 1;
    const created = { ...build, node: this.#pick(nodes), stamp: `build-${this.#stamps}` };
    await simulator.control(writeBuild(created, now()));
    ledger.builds.push(created);
    ledger.allBuilds.push(created);
    ledger.change(created);
    this.history.push(`${created.stamp}: ${build.version} as ${build.clusterId}/${build.vmid}`);
  }

  async #remove(build: Build): Promise<void> {
    const { simulator, ledger } = this.#options;
    const { clusterId: cluster, vmid } = build;
    const { guests = [] } = simulator.state().clusters.find(({ id }) => id === cluster) ?? {};
    // The guest may already be deleted. The audit checks whether that was permitted.
    if (guests.some((guest) => guest.vmid === vmid))
      await simulator.control({ do: 'remove-guest', cluster, vmid });
    ledger.builds = ledger.builds.filter((item) => item !== build);
    ledger.change(build);
    this.history.push(`${build.stamp} is removed`);
  }

  #pick<Item>(list: readonly [Item, ...Item[]]): Item {
    return list[Math.floor(this.#options.random() * list.length)] ?? list[0];
  }
}
