import type { FamilyLookup } from '../../inventory/lineage/successor.ts';

/** An original as it was when it was settled that it goes. */
export interface GivenUp {
  readonly name: string;
  /** As `fingerprintGeneration` tells it: uuid, time of creation and disks. */
  readonly generation: string;
  readonly family: string;
  readonly version: string;
}

/** An original that its family gives up, and from when on it goes. */
export interface LeavingOriginal extends GivenUp {
  readonly vmid: number;
  /** As the last scan saw them, sorted, parted by semicolons. */
  readonly tags: string;
  readonly goesAt: Date;
}

/**
 * Tells which originals are to be removed. They carry no marker of ours: this is the one exception to "nothing is removed
 * that Template Hub did not make", and whoever knows no retention removes none.
 */
export interface Retention {
  /** Loads the families, which decide whether a template may replace the copies of another. */
  loadFamilyLookup(clusterId: string): Promise<FamilyLookup>;
  /** The originals of a cluster that are to go, as far as was written down. */
  list(clusterId: string): Promise<readonly LeavingOriginal[]>;
  /** Judges everything anew; undefined when the original is not to go, or not yet. */
  confirm(original: {
    readonly clusterId: string;
    readonly vmid: number;
  }): Promise<LeavingOriginal | undefined>;
}
