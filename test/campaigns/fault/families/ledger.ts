import type { ClusterState, SimulatorState } from '../../../../src/simulator/state.ts';
import type { Build } from './world.ts';

/** Records the actions of the simulated users, as the reference for checking Template Hub. */
export class Ledger {
  /** Existing originals. */
  builds: Build[] = [];
  /** Every build, including those whose original was removed. */
  readonly allBuilds: Build[] = [];
  /** Builds whose promotion was requested and not rejected. */
  promoted = new Set<Build>();
  /** Other user-owned guests, as `cluster/vmid`. */
  readonly machines = new Set<string>();
  /** Versions that `stable` may point to: the last acknowledged promotion and any requested since. */
  stable = new Set<string>();
  /** The value of `stable` at the start of the week. */
  previousStable = new Set<string>();
  /** Versions whose revocation was requested. A killed server may have applied it without responding. */
  readonly revocationRequested = new Set<string>();
  /** Versions whose revocation was acknowledged. */
  readonly revoked = new Set<string>();
  /** Number of originals that retention removed. */
  removedOriginals = 0;
  readonly #released = new Set<string>();
  /** Originals that users changed and no scan has observed yet, by `cluster/vmid`. */
  readonly #unseen = new Map<string, { readonly node: string; isListed: boolean }>();

  /**
   * Records that an original was created, removed or replaced. The server cannot know until the next scan.
   */
  change({ clusterId, vmid, node }: Build): void {
    this.#unseen.set(`${clusterId}/${vmid}`, { node, isListed: false });
  }

  /** Records a cluster scan. For guests on offline nodes, a scan reveals only the location. */
  see({ id, nodes }: ClusterState): void {
    for (const [key, change] of this.#unseen) {
      if (!key.startsWith(`${id}/`)) continue;
      change.isListed = true;
      if (nodes.some(({ name, online }) => online && name === change.node)) this.#unseen.delete(key);
    }
  }

  /**
   * Returns whether a change to an original is still unobserved. With `node`, considers only its presence on
   * that node.
   */
  isUnseen({ clusterId, vmid }: Pick<Build, 'clusterId' | 'vmid'>, node?: string): boolean {
    const change = this.#unseen.get(`${clusterId}/${vmid}`);
    return change !== undefined && (!change.isListed || node === undefined || node === change.node);
  }

  /** Returns whether the original of a build exists, or no scan has observed its removal yet. */
  isCurrent(build: Build): boolean {
    return this.builds.includes(build) || this.isUnseen(build);
  }

  /** Returns whether `stable` certainly points to a version, which then accepts no other builds. */
  isPinned(version: string): boolean {
    return this.stable.size === 1 && this.stable.has(version);
  }

  /** Records that a permitted removal of an original has started. */
  release({ clusterId, vmid }: Pick<Build, 'clusterId' | 'vmid'>): void {
    this.#released.add(`${clusterId}/${vmid}`);
  }

  /**
   * Lists user-owned guests that were deleted neither by their owner nor by a permitted retention removal.
   */
  findDeleted({ clusters }: SimulatorState): string[] {
    const existing = new Set(clusters.flatMap(({ id, guests }) => guests.map(({ vmid }) => `${id}/${vmid}`)));
    this.builds = this.builds.filter(({ clusterId, vmid }) => {
      const key = `${clusterId}/${vmid}`;
      const isGone = !existing.has(key) && this.#released.delete(key);
      if (isGone) this.removedOriginals += 1;
      return !isGone;
    });
    const originals = this.builds.map(({ clusterId, vmid }) => `${clusterId}/${vmid}`);
    return [...originals, ...this.machines].filter((key) => !existing.has(key));
  }
}
