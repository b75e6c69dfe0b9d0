import type { ProxmoxClient } from '../../proxmox/client.ts';
import { getPermissions, type Permissions } from '../../proxmox/endpoints/access.ts';
import type { BridgeFacts, ClusterFacts } from '../cluster-facts.ts';
import type { ClusterObservation } from '../observation.ts';
import { countGuests, readSizes } from '../storage-sizes.ts';
import { addAccess, renewAccess } from './access.ts';
import { createTemplateCache, noteEvent, type EventScope } from './cache.ts';
import { confirmObservation, type ConfirmOptions } from './confirmation.ts';
import { facts as freshness, type ClusterEvent } from './freshness.ts';
import { KeptReading } from './kept-reading.ts';
import { observeCluster, type ObserveOptions } from './scanner.ts';
import { haveVolumesChanged } from './volume-changes.ts';
import { detectChange } from './watch.ts';

export type ReadOptions = Omit<ObserveOptions, 'client' | 'clusterId' | 'cache' | 'clock'>;

/**
 * Reads one cluster, and alone keeps what it has read. `freshness.ts` says how old each fact may be. Other code never
 * expires a reading, but reports what has happened with `note`.
 *
 * The last checks before a step writes or deletes do not use the reader: they ask Proxmox directly.
 */
export class ClusterReader {
  readonly #client: ProxmoxClient;
  readonly #cache = createTemplateCache();
  readonly bridges = new KeptReading<BridgeFacts>(freshness.bridges);
  readonly snippets = new KeptReading<ClusterFacts['files']>(freshness.bridges);

  constructor(client: ProxmoxClient) {
    this.#client = client;
  }

  /** While this is true, neither the timer nor the watch starts a scan. */
  get isScanning(): boolean {
    return this.#cache.activeScans > 0;
  }

  /** The length of the resource list at the last scan, which determines the cost of a poll. */
  get listLength(): number {
    return this.#cache.lastScan?.rows ?? 0;
  }

  /** Expires the facts that the event can have changed. */
  note(event: ClusterEvent, scope?: EventScope): void {
    noteEvent(this.#cache, event, scope);
  }

  /** See `detectChange`. */
  poll(pollIndex: number, signal?: AbortSignal): Promise<boolean> {
    return detectChange(this.#client, { cache: this.#cache, pollIndex, signal });
  }

  /** Runs a scan with its later stages. */
  async whileScanning<Result>(scan: () => Promise<Result>): Promise<Result> {
    this.#cache.activeScans += 1;
    try {
      return await scan();
    } finally {
      this.#cache.activeScans -= 1;
    }
  }

  /**
   * Runs a scan that reads the given templates, whatever the list says. So does every scan that starts meanwhile,
   * because it may be recorded in place of this one. Later scans read them because they have rows.
   */
  async withNewTemplates<Result>(vmids: readonly number[], scan: () => Promise<Result>): Promise<Result> {
    const { requested } = this.#cache;
    this.note('reading-outdated', { vmids });
    for (const vmid of vmids) requested.add(vmid);
    try {
      return await scan();
    } finally {
      for (const vmid of vmids) requested.delete(vmid);
    }
  }

  /** Reads the facts that are due, and returns them with the others. See `observeCluster`. */
  async observe(options: ReadOptions): Promise<ClusterObservation> {
    const client = this.#client;
    const context = { ...options, client, cache: this.#cache };
    const observation = await observeCluster({
      ...context,
      clusterId: client.clusterId,
      clock: client.clock,
    });
    return observation.reachable && !options.isSurvey ? addAccess(observation, context) : observation;
  }

  /** See `confirmObservation`. */
  confirm(
    observation: ClusterObservation,
    options: Pick<ConfirmOptions, 'sources' | 'signal'>,
  ): Promise<ClusterObservation> {
    const nodes = observation.nodes.map(({ name }) => name);
    return confirmObservation({ ...options, client: this.#client, cache: this.#cache, observation, nodes });
  }

  /** Returns whether a scan that starts now would rely on an earlier listing of volumes. */
  hasOlderVolumes(): boolean {
    return this.#cache.listings.hasReusable(this.#client.clock.now());
  }

  /** See `haveVolumesChanged`. */
  haveVolumesChanged(observation: ClusterObservation, signal?: AbortSignal): Promise<boolean> {
    return haveVolumesChanged(observation, { client: this.#client, cache: this.#cache, signal });
  }

  /** Adds who may use which guest. Every plan that puts a copy into a pool needs it. */
  async addGuestAccess(facts: ClusterFacts, signal?: AbortSignal): Promise<ClusterFacts> {
    const access = await renewAccess({ client: this.#client, cache: this.#cache, signal }, facts.permissions);
    return { ...facts, access: access?.guests ?? 'unavailable' };
  }

  /** Returns the permissions of Template Hub's own account, as of a scan or later. */
  async readOwnPermissions({ access }: ClusterObservation, signal?: AbortSignal): Promise<Permissions> {
    return access && !access.isStale ? access.permissions : getPermissions(this.#client, { signal });
  }

  /** See `readSizes`. */
  addSizes(
    observation: ClusterObservation,
    options: { vmids: readonly number[]; signal?: AbortSignal },
  ): Promise<ClusterObservation> {
    return readSizes(this.#client, observation, { ...options, listings: this.#cache.listings });
  }

  /** See `countGuests`. */
  addGuestCounts(observation: ClusterObservation, signal?: AbortSignal): Promise<ClusterObservation> {
    return countGuests(this.#client, observation, { listings: this.#cache.listings, signal });
  }
}
