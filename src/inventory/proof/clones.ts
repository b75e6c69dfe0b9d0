/**
 * Distinguishes a user's clone from a restored backup. Both have the notes of another guest, and with them its lineage
 * marker. A clone is an ordinary original, whichever copy it was cloned from. A backup stays unverified.
 */

import { isPublished } from '../lineage/publication.ts';
import type { LineageProof } from '../observation.ts';
import { endsWithRestore, readLifecycle } from './lifecycle.ts';
import type { LineageClaim, EvidenceRow } from './rules.ts';

/**
 * Returns whether a template with an inherited marker looks like a clone rather than a restored backup. Cloning gives a
 * guest a new UUID or new MAC addresses (`clone_vm` in qemu-server and pve-container), whereas a restore keeps them.
 * Always false for a clone of content that a teacher has published, because that content may become an original only
 * with an administrator's consent.
 *
 * @param isShared - Returns whether another template has, or once had, the given machine ID.
 */
export function hasOwnIdentity(
  { marker, inherited, identity }: LineageClaim,
  machineId: string | undefined,
  isShared: (machineId: string) => boolean,
): boolean {
  if (marker !== undefined || inherited === undefined || machineId === undefined) return false;
  return (
    inherited.guest !== identity &&
    !isShared(machineId) &&
    !isPublished({ sourceGeneration: inherited.generation })
  );
}

export type GuestOrigin = 'clone' | 'backup';

/**
 * Checks the task history to find out whether a template is a clone or a restored backup. This
 * recognizes two cases that the machine ID cannot: the backup of a copy that has no row any more, and a backup that got
 * a new UUID from `qmrestore --unique` (`restore_update_config_line` in qemu-server). Returns undefined if the request
 * fails.
 */
export async function findOrigin(
  ...request: Parameters<typeof readLifecycle>
): Promise<GuestOrigin | undefined> {
  const lifecycle = await readLifecycle(...request);
  return lifecycle && (endsWithRestore(lifecycle.tasks) ? 'backup' : 'clone');
}

/**
 * The proof for a backup that only the task history reveals. The guest may be a user's own template, so Template Hub
 * does not rename it, as it does a template with `restoredProof`.
 */
export const backupProof: LineageProof = {
  evidence: 'none',
  problem: 'It was restored from the backup of a copy, or of a guest that was cloned from one',
  problemCode: 'RESTORE_LOGGED',
};

/**
 * Returns whether an earlier scan has recognized a backup. The stored result is needed because old tasks expire from
 * the history.
 */
export function isKnownBackup({ generation }: LineageClaim, row: EvidenceRow | undefined): boolean {
  return row?.generation === generation && row.integrityCode === 'RESTORE_LOGGED';
}
