import type { Clock, Random } from '../../lib/clock.ts';
import { Permissions } from '../access/permissions.ts';
import { AccessRegistry } from '../access/registry.ts';
import { TicketIssuer } from '../access/tickets.ts';
import { type Behaviour, compareVersions, describeVersion } from '../behaviour.ts';
import { serverError } from '../errors.ts';
import { FaultRegistry, findPartition } from '../faults.ts';
import { findKind } from '../storage/kinds.ts';
import type { WorldCluster, WorldNode, WorldStorage } from '../world/schema.ts';
import { keepIdentity } from './guest-identity.ts';
import { GuestRegistry } from './guests.ts';
import { LockTable } from './locks.ts';
import { ResponseOrder } from './response-order.ts';
import { Statistics } from './statistics-cache.ts';
import { TaskRegistry } from './tasks.ts';
import { Transfers } from './transfers.ts';
import { VolumeRegistry } from './volumes.ts';

/** A node definition with its runtime state. */
export interface Node extends WorldNode {
  readonly id: number;
  /** The node's boot time in epoch milliseconds. */
  bootedAt: number;
  lastPid: number;
}

export interface Storage extends WorldStorage {
  readonly shared: boolean;
}

export interface Pool {
  readonly id: string;
  comment: string | undefined;
  readonly guests: Set<number>;
  readonly storages: Set<string>;
}

/** The number of operations of each type since the simulator started. */
export interface Counts {
  clones: number;
  linkedClones: number;
  fullClones: number;
  migrations: number;
  conversions: number;
  deletions: number;
  /** The number of guests successfully received from other clusters. */
  arrivals: number;
  receivedBytes: number;
}

export interface ClusterOptions {
  readonly world: WorldCluster;
  readonly clock: Clock;
  readonly random: Random;
  /** A callback that brings the cached statistics up to date before a guest is modified. */
  readonly refresh: (cluster: Cluster) => void;
}

/** The state of one simulated Proxmox VE cluster or standalone node. */
export class Cluster {
  readonly id: string;
  readonly name: string | null;
  readonly world: WorldCluster;
  readonly clock: Clock;
  readonly random: Random;
  readonly nodes = new Map<string, Node>();
  readonly storages = new Map<string, Storage>();
  readonly options: Map<string, string>;
  firewall: WorldCluster['firewall'];
  readonly usedVmids: Set<number>;
  readonly pools = new Map<string, Pool>();
  readonly access: AccessRegistry;
  readonly permissions: Permissions;
  readonly order: ResponseOrder;
  readonly tickets: TicketIssuer;
  readonly faults = new FaultRegistry();
  readonly guests: GuestRegistry;
  readonly volumes = new VolumeRegistry();
  readonly tasks = new TaskRegistry();
  readonly locks: LockTable;
  readonly transfers = new Transfers();
  readonly statistics: Statistics;
  readonly counts: Counts = {
    clones: 0,
    linkedClones: 0,
    fullClones: 0,
    migrations: 0,
    conversions: 0,
    deletions: 0,
    arrivals: 0,
    receivedBytes: 0,
  };
  /** SHA-256 certificate fingerprints by node name. Populated when the HTTPS servers start. */
  readonly fingerprints = new Map<string, string>();
  /** The cluster CA certificate in PEM format. */
  authority: string | undefined;
  readonly #behaviours = new Map<string, Behaviour>();
  #oldest: Behaviour;

  constructor({ world, clock, random, refresh }: ClusterOptions) {
    this.id = world.id;
    this.name = world.name;
    this.world = world;
    this.clock = clock;
    this.random = random;
    for (const { name, version = world.version } of world.nodes)
      this.#behaviours.set(name, describeVersion(version));
    this.#oldest = this.#findOldest();
    this.usedVmids = new Set(world.usedVmids);
    this.firewall = world.firewall;
    this.options = new Map(Object.entries(world.options));
    this.access = new AccessRegistry(this.behaviour);
    this.permissions = new Permissions(this.access, (path) => this.findPool(path));
    const seed = random();
    this.order = new ResponseOrder(seed);
    this.tickets = new TicketIssuer(`${world.id} ${seed}`);
    this.locks = new LockTable(clock);
    this.statistics = new Statistics(clock.now());
    this.guests = new GuestRegistry({
      beforeChange: () => refresh(this),
      afterWrite: (guest, stored) => keepIdentity(this, guest, stored),
    });
  }

  /** The behaviour of the oldest node, for what all nodes share, such as the built-in roles. */
  get behaviour(): Behaviour {
    return this.#oldest;
  }

  behaviourOn(node: string): Behaviour {
    return this.#behaviours.get(node) ?? this.#oldest;
  }

  /** Installs another Proxmox VE version on a node. Its guests and tasks keep running. */
  upgrade(node: Node, version: string): void {
    node.version = version;
    this.#behaviours.set(node.name, describeVersion(version));
    this.#oldest = this.#findOldest();
    this.access.upgrade(this.#oldest);
  }

  #findOldest(): Behaviour {
    return [...this.#behaviours.values()].reduce((oldest, other) =>
      compareVersions(other.version, oldest.version) < 0 ? other : oldest,
    );
  }

  setStorage(storage: WorldStorage): void {
    const shared = storage.shared || findKind(storage.type).alwaysShared;
    this.storages.set(storage.id, { ...storage, shared });
  }

  /** Removes a storage's definition, ACL entries and pool membership. Its volumes return if it is added again. */
  removeStorage(id: string): void {
    this.storages.delete(id);
    this.access.clearPath(`/storage/${id}`);
    for (const pool of this.pools.values()) pool.storages.delete(id);
  }

  nowSeconds(): number {
    return Math.floor(this.clock.now() / 1000);
  }

  /** Returns the named node, or throws Proxmox's `no such cluster node` error. */
  requireNode(name: string): Node {
    const node = this.nodes.get(name);
    if (!node) throw serverError(`no such cluster node '${name}'`);
    return node;
  }

  requireStorage(id: string): Storage {
    const storage = this.storages.get(id);
    if (!storage) throw serverError(`storage '${id}' does not exist`);
    return storage;
  }

  isUp(node: string): boolean {
    return this.nodes.has(node) && !this.faults.find('node-off', (fault) => fault.node === node);
  }

  /** Returns whether the target node is up and no network partition separates the two nodes. */
  canReach(from: string, to: string): boolean {
    return this.isUp(to) && findPartition(this.faults, from, to) === undefined;
  }

  /** Returns whether the node can reach a majority of nodes and no `no-quorum` fault is active. */
  isQuorate(node: string): boolean {
    if (this.faults.find('no-quorum')) return false;
    const reached = [...this.nodes.keys()].filter((other) => this.canReach(node, other)).length;
    return this.name === null || reached * 2 > this.nodes.size;
  }

  requireQuorum(node: string): void {
    if (!this.isQuorate(node)) throw serverError('cluster not ready - no quorum?');
  }

  /** Throws Proxmox's `Permission denied` error for a write to /etc/pve if the node has no quorum. */
  requireWritable(node: string, path: string): void {
    if (this.isQuorate(node)) return;
    throw serverError(`unable to open file '/etc/pve/${path}.tmp.${this.nextPid('')}' - Permission denied`);
  }

  /** Returns the pool that contains the guest or storage at an ACL path. */
  findPool(path: string): string | undefined {
    const match = /^\/(vms|storage)\/([^/]+)$/.exec(path);
    if (!match) return undefined;
    const [, kind, id = ''] = match;
    for (const pool of this.pools.values()) {
      if (kind === 'vms' ? pool.guests.has(Number(id)) : pool.storages.has(id)) return pool.id;
    }
    return undefined;
  }

  nextPid(nodeName: string): number {
    const node = this.nodes.get(nodeName);
    if (!node) return 1000 + Math.floor(this.random() * 30_000);
    node.lastPid += 1 + Math.floor(this.random() * 20);
    return node.lastPid;
  }

  randomHex(digits: number): string {
    return Array.from({ length: digits }, () => Math.floor(this.random() * 16).toString(16)).join('');
  }

  randomUuid(): string {
    const hex = this.randomHex(30);
    return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(12, 15)}-a${hex.slice(15, 18)}-${hex.slice(18, 30)}`;
  }
}
