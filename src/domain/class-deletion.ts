/**
 * A class is deleted from the moment that its deletion is accepted, which `deletedAt` records. Its state only says how
 * far the removal of its guests has come: DELETING, DEGRADED or DELETED.
 *
 * The bases that remain keep their role and their class, so that nothing replicates them. No lookup returns them.
 */

/** Returns whether the deletion of a class was accepted. */
export function isClassDeleted({ deletedAt }: { deletedAt: Date | null }): boolean {
  return deletedAt !== null;
}

/** Matches the bases of deleted classes, and the copies of those bases. */
export const whereOfDeletedClass = { isClassTemplate: true, class: { deletedAt: { not: null } } } as const;

/** Matches all other templates. */
export const whereNotOfDeletedClass = {
  OR: [{ isClassTemplate: false }, { classId: null }, { class: { deletedAt: null } }],
};
