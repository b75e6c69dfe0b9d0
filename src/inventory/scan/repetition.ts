/**
 * A scan is not atomic: a guest can be deleted, rebuilt or migrated after it was listed. A response that conflicts with
 * the list therefore counts only if it does so again after a new list. A conflict never proves that a guest is gone.
 */
import type { Reason } from '../../domain/reason.ts';

/** One list of guests, and the requests that depend on it. */
export interface Pass<Result> {
  readonly result: Result;
  /** The result of `listConflicts`. */
  readonly conflicts: readonly string[];
}

/** A rebuild can cause conflicts in two passes, by its deletion and its creation. Five passes allow for two rebuilds. */
const maxPasses = 5;

/**
 * Returns a key for each response that conflicts with the guest list.
 *
 * @param reads - The listed guests whose configurations were requested.
 * @param unlisted - The VMIDs that the list omits, and that Proxmox did not confirm as free.
 */
export function listConflicts(
  reads: readonly { vmid: number; node: string; failure?: Reason }[],
  unlisted: readonly number[],
): string[] {
  // A deletion also removes the guest's ACL and pool membership, so an account that relies on them is refused.
  const absent = reads.filter(
    ({ failure }) => failure?.code === 'GUEST_NOT_FOUND' || failure?.code === 'FORBIDDEN',
  );
  return [
    ...absent.map(({ node, vmid }) => `${vmid} not on ${node}`),
    ...unlisted.map((vmid) => `${vmid} not listed`),
  ];
}

/**
 * Repeats a pass until it finds no new conflict, or `maxPasses` is reached, and returns the last one.
 *
 * @param known - The conflicts of the last scan. With them, a guest that stays hidden costs no further requests.
 */
export async function repeatUntilStable<Result>(
  runPass: () => Promise<Pass<Result>>,
  known: readonly string[],
): Promise<Pass<Result>> {
  let previous = new Set(known);
  for (let count = 1; ; count += 1) {
    const pass = await runPass();
    const conflicts = new Set(pass.conflicts);
    if (conflicts.isSubsetOf(previous) || count === maxPasses) return pass;
    previous = conflicts;
  }
}
