import type { ClusterState, SimulatorState } from '../../../../src/simulator/state.ts';
import type { Build } from './world.ts';

/** What people have made and wished, against which everything is held that Template Hub does and says. */
export class Ledger {
  /** The originals that are there. */
  builds: Build[] = [];
  /** Other guests of people, as `cluster/vmid`. */
  readonly machines = new Set<string>();
  /** Versions that `stable` may point to: the one that was answered as done, and those that were asked for since. */
  stable = new Set<string>();
  /** Versions whose revocation was asked for; where the server died it may have been done without an answer. */
  readonly unwanted = new Set<string>();
  /** Versions whose revocation was answered as done. */
  readonly revoked = new Set<string>();
  /** Originals that went because their family has given them up. */
  removedOriginals = 0;
  readonly #released = new Set<string>();
  /** Originals that people have taken away or made anew, by `cluster/vmid`, until somebody can have seen it. */
  readonly #unseen = new Map<string, { readonly node: string; isListed: boolean }>();

  /** An original was taken away, or put in the place of another one. Nobody can know before the next scan. */
  change({ clusterId, vmid, node }: Build): void {
    this.#unseen.set(`${clusterId}/${vmid}`, { node, isListed: false });
  }

  /** A cluster was scanned. Of what is on a node that is off only the place is known. */
  see({ id, nodes }: ClusterState): void {
    for (const [place, change] of this.#unseen) {
      if (!place.startsWith(`${id}/`)) continue;
      change.isListed = true;
      if (nodes.some(({ name, online }) => online && name === change.node)) this.#unseen.delete(place);
    }
  }

  /** Whether nobody can know how an original is; with a node: whether it is there. */
  isUnseen({ clusterId, vmid }: Pick<Build, 'clusterId' | 'vmid'>, node?: string): boolean {
    const change = this.#unseen.get(`${clusterId}/${vmid}`);
    return change !== undefined && (!change.isListed || node === undefined || node === change.node);
  }

  /** The removal of an original was begun, and its family allows that. */
  release({ clusterId, vmid }: Pick<Build, 'clusterId' | 'vmid'>): void {
    this.#released.add(`${clusterId}/${vmid}`);
  }

  /** Guests of people that are gone although they have not taken them away, nor a family has given them up. */
  findDeleted({ clusters }: SimulatorState): string[] {
    const there = new Set(clusters.flatMap(({ id, guests }) => guests.map(({ vmid }) => `${id}/${vmid}`)));
    this.builds = this.builds.filter(({ clusterId, vmid }) => {
      const place = `${clusterId}/${vmid}`;
      const isGone = !there.has(place) && this.#released.delete(place);
      if (isGone) this.removedOriginals += 1;
      return !isGone;
    });
    const originals = this.builds.map(({ clusterId, vmid }) => `${clusterId}/${vmid}`);
    return [...originals, ...this.machines].filter((place) => !there.has(place));
  }
}
